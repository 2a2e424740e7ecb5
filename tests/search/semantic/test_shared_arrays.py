"""Model weights are memory-mapped once per machine."""

import numpy as np
import pytest

from search.semantic import long_query_topics, shared_arrays, shared_layers
from search.semantic.shared_arrays import load_shared


@pytest.fixture
def packed(settings, tmp_path):
    settings.DATA_DIR = tmp_path / "data"
    settings.DATA_DIR.mkdir()
    source = tmp_path / "numbers.npz"
    np.savez_compressed(source, small=np.arange(6, dtype=np.int8))
    return source


def build():
    return {"odd": np.arange(5, dtype=np.int8), "large": np.arange(6, dtype=np.float32).reshape(2, 3)}


def never():
    raise AssertionError("made once more")


def is_mapped(array) -> bool:
    """Return whether an array is backed by a memory-mapped file."""
    while isinstance(array, np.ndarray):
        if isinstance(array, np.memmap):
            return True
        array = array.base
    return False


def test_second_load_maps_the_cache_file(packed):
    load_shared(packed, build)
    again = load_shared(packed, never)
    assert {name: array.tolist() for name, array in again.items()} == {
        name: array.tolist() for name, array in build().items()
    }
    assert all(is_mapped(array) and array.flags.aligned for array in again.values())


def test_changed_source_replaces_the_cache_file(packed, settings):
    load_shared(packed, build)
    np.savez_compressed(packed, small=np.arange(7, dtype=np.int8))
    assert load_shared(packed, lambda: {"new": np.ones(2)})["new"].tolist() == [1, 1]
    assert len(list(settings.DATA_DIR.iterdir())) == 1


def test_cache_file_is_world_readable(packed, settings):
    load_shared(packed, build)
    [written] = settings.DATA_DIR.iterdir()
    assert written.stat().st_mode & 0o444 == 0o444


def test_unreadable_cache_falls_back_to_private_copy(packed, monkeypatch):
    load_shared(packed, build)

    def refused(*_, **__):
        raise PermissionError("Permission denied")

    monkeypatch.setattr(shared_arrays.np, "load", refused)
    assert load_shared(packed, build)["odd"].tolist() == [0, 1, 2, 3, 4]


def test_unwritable_cache_falls_back_to_private_copy(packed, monkeypatch, settings):
    def full(*_):
        raise OSError("No space left on device")

    monkeypatch.setattr(shared_arrays.os, "fsync", full)
    assert load_shared(packed, build)["odd"].tolist() == [0, 1, 2, 3, 4]
    assert not list(settings.DATA_DIR.iterdir())


def test_encoder_weights_are_memory_mapped():
    _, heard = shared_layers.load_model()
    large = [array for array in (*heard.values(), *long_query_topics._weights().values()) if array.nbytes > 1_000_000]
    assert sum(array.nbytes for array in large if is_mapped(array)) > 0.95 * sum(array.nbytes for array in large)
