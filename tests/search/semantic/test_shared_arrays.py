"""What is reckoned with is in memory once a machine, however many processes reckon with it."""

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


def made():
    return {"odd": np.arange(5, dtype=np.int8), "large": np.arange(6, dtype=np.float32).reshape(2, 3)}


def never():
    raise AssertionError("made once more")


def is_mapped(array) -> bool:
    """Whether an array's numbers stand in a file, not in this process."""
    while isinstance(array, np.ndarray):
        if isinstance(array, np.memmap):
            return True
        array = array.base
    return False


def test_what_one_process_made_the_next_maps(packed):
    load_shared(packed, made)
    again = load_shared(packed, never)
    assert {name: array.tolist() for name, array in again.items()} == {
        name: array.tolist() for name, array in made().items()
    }
    assert all(is_mapped(array) and array.flags.aligned for array in again.values())


def test_another_file_is_made_anew_and_takes_the_place_of_the_old(packed, settings):
    load_shared(packed, made)
    np.savez_compressed(packed, small=np.arange(7, dtype=np.int8))
    assert load_shared(packed, lambda: {"new": np.ones(2)})["new"].tolist() == [1, 1]
    assert len(list(settings.DATA_DIR.iterdir())) == 1


def test_every_account_of_the_machine_may_read_what_one_wrote(packed, settings):
    load_shared(packed, made)
    [written] = settings.DATA_DIR.iterdir()
    assert written.stat().st_mode & 0o444 == 0o444


def test_what_cannot_be_read_is_no_trouble(packed, monkeypatch):
    load_shared(packed, made)

    def refused(*_, **__):
        raise PermissionError("Permission denied")

    monkeypatch.setattr(shared_arrays.np, "load", refused)
    assert load_shared(packed, made)["odd"].tolist() == [0, 1, 2, 3, 4]


def test_where_nothing_can_be_written_each_process_holds_its_own(packed, monkeypatch, settings):
    def full(*_):
        raise OSError("No space left on device")

    monkeypatch.setattr(shared_arrays.os, "fsync", full)
    assert load_shared(packed, made)["odd"].tolist() == [0, 1, 2, 3, 4]
    assert not list(settings.DATA_DIR.iterdir())


def test_the_readers_of_long_questions_hold_no_copy_of_their_own():
    _, heard = shared_layers.load_model()
    large = [array for array in (*heard.values(), *long_query_topics._weights().values()) if array.nbytes > 1_000_000]
    assert sum(array.nbytes for array in large if is_mapped(array)) > 0.95 * sum(array.nbytes for array in large)
