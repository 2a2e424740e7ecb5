"""Which documents are near duplicates of each other, as arrays: a pair for each document and each of its keys
(`search.twins`)."""

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray


@dataclass(frozen=True, slots=True)
class Alike:
    """The pairs, by key. And for each row the keys that another document has too, numbered: those in `shared` from
    where the row `begins` to where the next does."""

    row: NDArray[np.int64]
    key: NDArray[np.int64]
    shared: NDArray[np.int64]
    begins: NDArray[np.int64]
    is_twin: NDArray[np.bool_]  # by row

    @classmethod
    def of(cls, row: NDArray[np.int64], key: NDArray[np.int64], size: int) -> "Alike":
        """Of pairs in any order, for documents whose rows are below `size`."""
        order = np.argsort(key, kind="stable")
        row, key = row[order], key[order]
        repeats = _repeats(key)
        is_shared = repeats | np.append(repeats[1:], False)[: len(key)]
        twin, shared = row[is_shared], np.cumsum(~repeats[is_shared])
        numbers = np.bincount(twin, minlength=size)
        begins = np.concatenate([[0], np.cumsum(numbers)])
        return cls(row, key, shared[np.argsort(twin, kind="stable")], begins, numbers > 0)

    def updated(self, changed: NDArray[np.int64], row: NDArray[np.int64], key: NDArray[np.int64], size: int) -> "Alike":
        """These with the pairs of `row` and `key` in place of those that the `changed` rows had."""
        kept = ~np.isin(self.row, changed)
        return self.of(np.concatenate([self.row[kept], row]), np.concatenate([self.key[kept], key]), size)

    def later(self, rows: NDArray[np.int64], score: NDArray[np.float64], tie: NDArray[np.int64]) -> NDArray[np.bool_]:
        """Which of `rows` have a near duplicate among them that stands before them: by score, then by `tie`. Only the keys
        of `rows` are looked at, however many others there are."""
        later = np.zeros(len(rows), bool)
        twins = np.flatnonzero(self.is_twin[rows])
        if len(twins) < 2:
            return later
        in_order = twins[np.lexsort((tie[twins], -score[twins]))]
        begins = self.begins[rows[in_order]]
        numbers = self.begins[rows[in_order] + 1] - begins
        place = np.repeat(np.arange(len(in_order)), numbers)
        shared = self.shared[np.arange(len(place)) + np.repeat(begins - np.cumsum(numbers) + numbers, numbers)]
        # As one number each, by key and then by place: that is the quickest to sort.
        shared, place = np.divmod(np.sort(shared * len(in_order) + place), len(in_order))
        later[in_order[place[_repeats(shared)]]] = True
        return later


def _repeats(ascending: NDArray[np.int64]) -> NDArray[np.bool_]:
    """Which of the numbers are the same as the one before."""
    repeats = np.zeros(len(ascending), bool)
    repeats[1:] = ascending[1:] == ascending[:-1]
    return repeats
