"""Concepts against the embedded index: which documents have them, and how well they fit. Single tokens are looked
up in memory; only words that have to stand side by side are asked of SQLite."""

import json
import sqlite3
from collections.abc import Iterable, Sequence
from functools import cached_property, reduce

import numpy as np
from numpy.typing import NDArray

from search.backends.embedded.columns import Bits, Columns, count, packed, row_bits, unpacked
from search.backends.embedded.postings import rarity
from search.query import Concept, Way
from search.ranking import weights

_SCORED = "SELECT rowid, -bm25(text, ?, ?, ?, ?) FROM text WHERE text MATCH ?"
# The plus keeps SQLite from looking up row by row what it can filter in one pass, before bm25.
_AMONG = " AND +rowid IN (SELECT value FROM json_each(?))"
_FEW = 200
# What a word that is not missed is worth beside one that is.
HINT = 0.5
# The texts that say what a document is called and what it is about.
_NAMING = "{title other_names terms}"


class Sought:
    """`concepts` in one snapshot of the index. `hints` are words, and `asides` concepts, that count where they
    are, and are not missed; `themes` are concepts for what all of it is about; `verbatim` is the whole question."""

    def __init__(
        self,
        link: sqlite3.Connection,
        columns: Columns,
        concepts: Sequence[Concept],
        hints: Sequence[str] = (),
        asides: Sequence[Concept] = (),
        themes: Sequence[Concept] = (),
        verbatim: Way | None = None,
    ) -> None:
        self.link = link
        self.columns = columns
        self.concepts = concepts
        self.asides = [*(Concept((Way((hint,)),)) for hint in hints), *asides]
        self.themes = themes
        self.number = len(concepts)
        self.documents = count(columns.alive)
        self._having: dict[tuple[Way, bool], Bits] = {}
        self.saying_it = self._saying(verbatim)
        if verbatim and self.saying_it.any():
            self.asides.append(Concept((verbatim,)))

    def _saying(self, verbatim: Way | None) -> Bits:
        """The documents that say the whole question, word for word."""
        return self._having_way(verbatim) & self.columns.alive if verbatim else self.columns.nobody

    def __bool__(self) -> bool:
        return bool(self.concepts or self.asides)

    def with_all(self, *, naming: bool = False) -> Bits:
        """The documents that have every concept, or with `naming` say it in what they are called or about, not only in
        their long text, where a loose way never is enough; all of them when none is sought."""
        surely = (self._surely_having(each, naming) for each in self.concepts)
        return reduce(np.bitwise_and, surely, self.columns.alive)

    def about_all(self) -> Bits:
        """The documents that are about every concept, or say the very question."""
        return self.with_all(naming=True) | self.saying_it

    def with_some(self, *, naming: bool = False) -> Bits:
        """The documents that have at least one concept, or say it in what they are called or about."""
        return reduce(
            np.bitwise_or,
            (self._having_concept(each, naming) for each in self.concepts),
            self.columns.nobody,
        )

    def with_a_theme(self) -> Bits:
        """The documents that have a word for what the question is about."""
        return packed(self._by_theme > 0) & self.columns.alive

    def scores(self, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        """How well each of `rows` fits, by BM25 over weighted texts; of a concept the best way counts."""
        total = np.zeros(len(rows))
        for concept in self.concepts:
            total += concept.weight * self._score(concept, rows)
        for aside in self.asides:
            total += HINT * self._score(aside, rows)
        return total

    def theme_scores(self, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        """How much each of `rows` says of what the question is about."""
        return self._by_theme[rows]

    @cached_property
    def _by_theme(self) -> NDArray[np.float64]:
        """What each document says of what the question is about. Themes are single words, said in no other way."""
        total, postings = np.zeros(self.columns.size), self.columns.postings
        for theme in self.themes:
            held = postings.of(theme.ways[0].tokens[0])
            total[held.rows] += theme.weight * postings.scores(held, self.documents)
        return total

    def _score(self, concept: Concept, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        typed, *others = concept.ways
        if not others:
            return self._scored(typed, rows)
        best = np.zeros(len(rows))
        concepts_rarity = self._rarity_of(concept)
        for way in concept.ways:
            if self._having_way(way).any():
                # What was typed is as rare as it is. Every other way counts as if all were equally rare: the
                # rarest would win otherwise.
                worth = 1 if way is typed else way.weight * concepts_rarity / self._rarity(way)
                best = np.maximum(best, worth * self._scored(way, rows))
        return best

    def _scored(self, way: Way, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        """What a way is worth to each of `rows`."""
        if len(way.tokens) == 1:
            return self._scored_token(way.tokens[0], rows)
        if way.apart:
            summed = sum(self._scored_token(token, rows) for token in way.tokens)
            return np.where(unpacked(self._having_way(way))[rows], summed, 0.0)
        sql, values = _SCORED, [*weights().texts, _phrase(way)]
        if len(rows) < _FEW or 2 * len(rows) < count(self._having_way(way)):
            sql, values = sql + _AMONG, [*values, json.dumps(rows.tolist())]
        scored = np.array(self.link.execute(sql, values).fetchall(), np.float64).reshape(-1, 2)
        return self._of_rows(scored[:, 0].astype(np.int64), scored[:, 1], rows)

    def _scored_token(self, token: str, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        held = self.columns.postings.of(token)
        return self._of_rows(held.rows, self.columns.postings.scores(held, self.documents), rows)

    def _of_rows(
        self, holding: NDArray[np.integer], scores: NDArray[np.float64], rows: NDArray[np.int64]
    ) -> NDArray[np.float64]:
        """Of the `scores` of the documents `holding` something, that of each of `rows`; 0 where it holds nothing."""
        if np.array_equal(holding, rows):
            return scores
        of_all = np.zeros(self.columns.size)
        of_all[holding] = scores
        return of_all[rows]

    def _having_concept(self, concept: Concept, naming: bool = False) -> Bits:
        return reduce(np.bitwise_or, [self._having_way(way, naming) for way in concept.ways])

    def _surely_having(self, concept: Concept, naming: bool) -> Bits:
        return reduce(np.bitwise_or, [self._having_way(way, naming or way.is_loose) for way in concept.ways])

    def _having_way(self, way: Way, naming: bool = False) -> Bits:
        if (way, naming) not in self._having:
            self._having[way, naming] = (
                having_all(self.columns, way.tokens, naming=naming)
                if way.apart or len(way.tokens) == 1
                else self._having_phrase(way, naming)
            )
        return self._having[way, naming]

    def _having_phrase(self, way: Way, naming: bool) -> Bits:
        if not having_all(self.columns, way.tokens, naming=naming).any():
            return self.columns.nobody
        query = f"{_NAMING} : ({_phrase(way)})" if naming else _phrase(way)
        # One long string is much quicker to hand over than many rows.
        rows = self.link.execute("SELECT group_concat(rowid) FROM text WHERE text MATCH ?", (query,)).fetchone()[0]
        return row_bits(np.fromstring(rows or "", np.int64, sep=","), self.columns.size)

    def _rarity_of(self, concept: Concept) -> float:
        """What having the concept is worth: of several typed words, what these are; of one, how rare it is
        to have it in any way."""
        typed = concept.ways[0]
        if typed.apart and len(typed.tokens) > 1:
            return self._rarity(typed)
        return rarity(count(self._having_concept(concept)), self.documents)

    def _rarity(self, way: Way) -> float:
        if way.apart:
            each = (len(self.columns.postings.of(token).rows) for token in way.tokens)
            return sum(rarity(number, self.documents) for number in each)
        return rarity(count(self._having_way(way)), self.documents)


def having_all(columns: Columns, tokens: Iterable[str], *, naming: bool = False) -> Bits:
    """The documents that have all `tokens`, or with `naming` say them in what they are called or about."""
    having = columns.alive
    for held in map(columns.postings.of, tokens):
        having = having & row_bits(held.rows[held.named] if naming else held.rows, columns.size)
    return having


def _phrase(way: Way) -> str:
    """An FTS5 query. Tokens hold letters and digits only, so quoting them is enough."""
    return f'"{" ".join(way.tokens)}"'
