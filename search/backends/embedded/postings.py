"""An in-memory inverted index, built from the term frequencies in the index file. Scores equal FTS5's bm25."""

import math
import sqlite3
from collections.abc import Iterable
from dataclasses import dataclass, field

import numpy as np
from numpy.typing import NDArray

from search.ranking import weights

# The stored format: each token's number and its frequency in each of the four text fields.
POSTING_DTYPE = np.dtype([("token", "<u4"), ("times", "u1", 4)])
MAX_FREQUENCY = 255
# The first three fields (title, other names and terms) are the naming fields.
NAMING_FIELDS = 3
# The BM25 parameters that FTS5 uses.
K1 = 1.2
B = 0.75
MIN_IDF = 1e-6
# Merge the recent segment into the main one when it exceeds this share of it.
MERGE_THRESHOLD = 0.02
CHUNK_SIZE = 100_000


@dataclass(frozen=True, slots=True)
class PostingList:
    """One token's postings: ascending rows, field-weighted term frequencies, and whether it is in a naming field."""

    rows: NDArray[np.int32]
    worth: NDArray[np.float16]  # Exact up to 2,048, well past BM25 saturation.
    named: NDArray[np.bool_]

    @classmethod
    def by_token(cls, kept: NDArray[np.void], rows: NDArray[np.int32]) -> "PostingList":
        """Group stored postings by token. Work in chunks, because the intermediate arrays are much larger than the
        result.
        """
        postings = cls(np.empty_like(rows), np.empty(len(rows), np.float16), np.empty(len(rows), bool))
        order = np.argsort(kept["token"], kind="stable")
        for start in range(0, len(rows), CHUNK_SIZE):
            part = slice(start, start + CHUNK_SIZE)
            frequencies = kept["times"][order[part]]
            postings.rows[part] = rows[order[part]]
            postings.worth[part] = frequencies @ np.array(weights().texts, np.float32)
            postings.named[part] = frequencies[:, :NAMING_FIELDS].any(axis=1)
        return postings


@dataclass(frozen=True, slots=True)
class Segment:
    """Concatenated posting lists, ordered by token number."""

    starts: NDArray[np.int64]  # Token number -> offset of its postings, with a final end offset.
    held: PostingList

    @classmethod
    def empty(cls) -> "Segment":
        return cls(
            np.zeros(1, np.int64), PostingList(np.zeros(0, np.int32), np.zeros(0, np.float16), np.zeros(0, bool))
        )

    @property
    def tokens(self) -> int:
        return len(self.starts) - 1

    def of(self, number: int) -> PostingList:
        span = slice(self.starts[number], self.starts[number + 1]) if number < self.tokens else slice(0, 0)
        return PostingList(self.held.rows[span], self.held.worth[span], self.held.named[span])

    def merge(self, others: "Segment", replaced: NDArray[np.integer], size: int) -> "Segment":
        """Return this segment with the `replaced` rows removed and `others` added.

        `others` must contain none of the remaining rows, and `size` must exceed every row number.
        """
        tokens = max(self.tokens, others.tokens)
        is_replaced = np.zeros(size, bool)
        is_replaced[replaced] = True
        stay = ~is_replaced[self.held.rows]
        own_tokens = np.repeat(np.arange(self.tokens), np.diff(self.starts))[stay]
        other_tokens = np.repeat(np.arange(others.tokens), np.diff(others.starts))
        rows = self.held.rows[stay]
        at = np.searchsorted(own_tokens * size + rows, other_tokens * size + others.held.rows)
        merged = PostingList(
            rows=np.insert(rows, at, others.held.rows),
            worth=np.insert(self.held.worth[stay], at, others.held.worth),
            named=np.insert(self.held.named[stay], at, others.held.named),
        )
        return Segment(
            _offsets(np.bincount(own_tokens, minlength=tokens) + np.bincount(other_tokens, minlength=tokens)), merged
        )


@dataclass(frozen=True, slots=True)
class Postings:
    """An immutable inverted index. Changes go into a small recent segment, which is merged when it grows."""

    numbers: dict[str, int]  # token -> its number in the file
    settled: Segment
    lately: Segment
    replaced: NDArray[np.int32]  # Ascending rows for which the recent segment overrides the main one.
    length: NDArray[np.float64]  # Each row's length in tokens, or 0 if there is no document.
    _saturation: list[NDArray[np.float64]] = field(default_factory=list)

    @classmethod
    def empty(cls) -> "Postings":
        return cls({}, Segment.empty(), Segment.empty(), np.zeros(0, np.int32), np.zeros(64))

    def updated(
        self,
        db: sqlite3.Connection,
        size: int,
        changed: NDArray[np.int64],
        kept: bytearray,
        lengths: NDArray[np.int64],
    ) -> "Postings":
        """Return a copy with the `changed` rows replaced.

        `kept` holds their concatenated stored postings, and `lengths` the bytes of each (0 for a deleted document).
        """
        known = max(self.settled.tokens, self.lately.tokens)
        unknown = dict(db.execute("SELECT token, number FROM token WHERE number >= ?", (known,)))
        numbers = self.numbers | unknown if unknown else self.numbers
        new = np.frombuffer(kept, POSTING_DTYPE)
        new_rows = np.repeat(changed.astype(np.int32), lengths // POSTING_DTYPE.itemsize)
        length = np.zeros(size)
        length[: min(size, len(self.length))] = self.length[:size]
        length[changed] = 0
        length += np.bincount(new_rows, new["times"].sum(axis=1, dtype=np.float64), minlength=size)
        held = PostingList.by_token(new, new_rows)
        tokens = max(known, *(number + 1 for number in unknown.values())) if unknown else known
        run = Segment(_offsets(np.bincount(new["token"], minlength=tokens)), held)
        if not len(self.settled.held.rows):
            return Postings(numbers, run, Segment.empty(), np.zeros(0, np.int32), length)

        replaced = np.union1d(self.replaced, changed.astype(np.int32))
        settled = self.settled
        lately = self.lately.merge(run, changed, size)
        if len(lately.held.rows) > MERGE_THRESHOLD * len(settled.held.rows):
            settled = settled.merge(lately, replaced, size)
            lately = Segment.empty()
            replaced = np.zeros(0, np.int32)
        return Postings(numbers, settled, lately, replaced, length)

    def of(self, token: str) -> PostingList:
        """Return a token's posting list."""
        if (number := self.numbers.get(token)) is None:
            return Segment.empty().held
        settled = self.settled.of(number)
        if not len(self.replaced):
            return settled
        lately = self.lately.of(number)
        # Few rows are replaced, so search for them in the posting list and not the reverse.
        at = np.searchsorted(settled.rows, self.replaced)
        at = at[at < len(settled.rows)]
        gone = at[settled.rows[at] == self.replaced[: len(at)]]
        if not len(gone) and not len(lately.rows):
            return settled
        rows = np.delete(settled.rows, gone)
        at = np.searchsorted(rows, lately.rows)
        return PostingList(
            rows=np.insert(rows, at, lately.rows),
            worth=np.insert(np.delete(settled.worth, gone), at, lately.worth),
            named=np.insert(np.delete(settled.named, gone), at, lately.named),
        )

    def scores(self, held: PostingList, documents: int) -> NDArray[np.float64]:
        """Return the BM25 score of each posting, in an index of `documents` documents."""
        if not self._saturation:
            average = self.length.sum() / max(documents, 1) or 1.0
            self._saturation.append(K1 * (1 - B + B * self.length / average))
        frequency = held.worth.astype(np.float64)
        return idf(len(held.rows), documents) * frequency * (K1 + 1) / (frequency + self._saturation[0].take(held.rows))


def _offsets(lengths: NDArray[np.int64]) -> NDArray[np.int64]:
    """Convert posting list lengths to start offsets."""
    return np.concatenate([np.zeros(1, np.int64), np.cumsum(lengths)])


def idf(number: int, documents: int) -> float:
    """Return the inverse document frequency of a term that occurs in `number` of `documents`."""
    return max(math.log((documents - number + 0.5) / (number + 0.5)), MIN_IDF)


def encode_postings(texts: Iterable[Iterable[int]]) -> bytes:
    """Encode the token numbers of a document's four text fields for storage."""
    frequencies: dict[int, list[int]] = {}
    for field_index, numbers in enumerate(texts):
        for number in numbers:
            counts = frequencies.setdefault(number, [0, 0, 0, 0])
            counts[field_index] = min(counts[field_index] + 1, MAX_FREQUENCY)
    return b"".join(number.to_bytes(4, "little") + bytes(counts) for number, counts in frequencies.items())
