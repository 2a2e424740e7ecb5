"""Near-duplicate demotion in the embedded backend."""

import tracemalloc

import numpy as np
import pytest

from search.backends.duplicates import DuplicateIndex


def reference(pairs: set[tuple[int, int]], rows: list[int], score: list[float], tie: list[int]) -> list[bool]:
    seen: set[int] = set()
    later = {}
    for at in sorted(range(len(rows)), key=lambda at: (-score[at], tie[at])):
        keys = {key for row, key in pairs if row == rows[at]}
        later[at] = not seen.isdisjoint(keys)
        seen |= keys
    return [later[at] for at in range(len(rows))]


@pytest.mark.parametrize("seed", range(20))
def test_result_sharing_a_key_with_a_better_one_is_flagged(seed):
    rng = np.random.default_rng(seed)
    pairs = set(zip(rng.integers(0, 64, 70).tolist(), rng.integers(0, 40, 70).tolist(), strict=True))
    rows = np.sort(rng.choice(64, 30, replace=False))
    score, tie = rng.integers(0, 4, 30).astype(float), rng.permutation(30)

    later = DuplicateIndex.of(*np.array(list(pairs)).T, 64).later(rows, score, tie)

    assert later.tolist() == reference(pairs, rows.tolist(), score.tolist(), tie.tolist())


def test_memory_use_does_not_grow_with_the_index():
    size = 64_000
    alike = DuplicateIndex.of(np.arange(size), np.arange(size) // 2, size)
    rows = np.array([10, 11, 500])
    tracemalloc.start()

    later = alike.later(rows, np.ones(3), np.arange(3))

    _, most = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert later.tolist() == [False, True, False]
    assert most < size  # Less than one byte per document.
