"""Match and score concepts in the embedded index. Single tokens are looked up in memory, and phrases in SQLite."""

import json
import sqlite3
from collections.abc import Iterable, Sequence
from functools import cached_property, reduce

import numpy as np
from numpy.typing import NDArray

from search.backends.embedded.columns import Bits, Columns, count, packed, row_bits, unpacked
from search.backends.embedded.postings import idf
from search.lib.request_cache import cache_per_request
from search.query import Concept, Variant
from search.ranking import weights

_SCORED = "SELECT rowid, -bm25(text, ?, ?, ?, ?) FROM text WHERE text MATCH ?"
# The unary plus makes SQLite filter in one pass before bm25, instead of looking up each row.
_AMONG = " AND +rowid IN (SELECT value FROM json_each(?))"
# A phrase in this many documents or fewer is scored for all of them at once.
_FEW = 50
# The weight of an optional word, relative to a required one.
OPTIONAL_WEIGHT = 0.5
# The naming fields, which say what a document is called and what it is about.
_NAMING = "{title other_names terms}"


class ConceptMatcher:
    """Matches and scores `concepts` against one snapshot of the index.

    `hints` (words) and `asides` (concepts) add to the score but are not required. `themes` are words for the query's
    topic, and `verbatim` is the whole query as a phrase.
    """

    def __init__(
        self,
        db: sqlite3.Connection,
        columns: Columns,
        concepts: Sequence[Concept],
        hints: Sequence[str] = (),
        asides: Sequence[Concept] = (),
        themes: Sequence[Concept] = (),
        verbatim: Variant | None = None,
    ) -> None:
        self.db = db
        self.columns = columns
        self.concepts = concepts
        self.asides = [*(Concept((Variant((hint,)),)) for hint in hints), *asides]
        self.themes = themes
        self.number = len(concepts)
        self.documents = count(columns.alive)
        self._having = _known_matches(columns)
        # A page is ordered in up to three passes, each of which scores different rows.
        self._weights: dict[Concept, list[tuple[Variant, float]]] = {}
        self._phrase_scores: dict[Variant, NDArray[np.float64]] = {}
        self._token_scores: dict[str, tuple[NDArray[np.int32], NDArray[np.float64]]] = {}
        self.verbatim = verbatim
        self.saying_it = self._verbatim_matches(verbatim)
        if verbatim and self.saying_it.any():
            self.asides.append(Concept((verbatim,)))

    def _verbatim_matches(self, verbatim: Variant | None) -> Bits:
        """Return the documents that contain the whole query as a phrase."""
        return self._having_way(verbatim) & self.columns.alive if verbatim else self.columns.nobody

    def __bool__(self) -> bool:
        return bool(self.concepts or self.asides)

    def with_all(self, *, naming: bool = False) -> Bits:
        """Return the documents with every concept, or all documents if there are no concepts.

        With `naming`, only the naming fields count. A loose variant never matches in the body.
        """
        matches = (self._surely_having(concept, naming) for concept in self.concepts)
        return reduce(np.bitwise_and, matches, self.columns.alive)

    def with_typed_words(self) -> Bits:
        """Return the documents with every concept as it was typed, and not just a synonym."""
        matches = (self._having_way(concept.ways[0]) for concept in self.concepts)
        return reduce(np.bitwise_and, matches, self.columns.alive)

    def named_directly(self) -> Bits:
        """Return the documents whose naming fields have every concept, or a direct synonym or narrower term."""
        having = self.columns.alive
        for concept in self.concepts:
            direct = (way for way in concept.ways if way.weight >= weights().synonym)
            matches = (self._having_way(way, naming=True) for way in direct)
            having = having & reduce(np.bitwise_or, matches, self.columns.nobody)
        return having

    def named_verbatim(self) -> Bits:
        """Return the documents with the whole query as a phrase in their naming fields."""
        return self._having_way(self.verbatim, naming=True) if self.verbatim else self.columns.nobody

    def about_all(self) -> Bits:
        """Return the documents with every concept in their naming fields, or with the verbatim query."""
        return self.with_all(naming=True) | self.saying_it

    def with_some(self, *, naming: bool = False) -> Bits:
        """Return the documents with at least one concept. With `naming`, only the naming fields count."""
        return reduce(
            np.bitwise_or,
            (self._having_concept(concept, naming) for concept in self.concepts),
            self.columns.nobody,
        )

    def with_a_synonym(self) -> Bits:
        """Return the documents with a synonym of some concept. A loose one never matches in the body."""
        matches = (self._having_way(way, way.is_loose) for concept in self.concepts for way in concept.ways[1:])
        return reduce(np.bitwise_or, matches, self.columns.nobody)

    def with_a_theme(self) -> Bits:
        """Return the documents with a word for the query's topic."""
        return packed(self._by_theme > 0) & self.columns.alive

    def scores(self, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        """Return each row's field-weighted BM25 score, using the best variant of each concept."""
        total = np.zeros(len(rows))
        if not len(rows):
            return total
        for concept in self.concepts:
            total += concept.weight * self._score(concept, rows)
        for aside in self.asides:
            total += OPTIONAL_WEIGHT * self._score(aside, rows)
        return total

    def theme_scores(self, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        """Return each row's score for the query's topic words."""
        return self._by_theme[rows]

    @cached_property
    def _by_theme(self) -> NDArray[np.float64]:
        """Every document's topic score. Themes are single words with no variants."""
        total = np.zeros(self.columns.size)
        postings = self.columns.postings
        for theme in self.themes:
            posting_list = postings.of(theme.ways[0].tokens[0])
            total[posting_list.rows] += theme.weight * postings.scores(posting_list, self.documents)
        return total

    def _score(self, concept: Concept, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        typed, *others = concept.ways
        if not others:
            return self._scored(typed, rows)
        best = np.zeros(len(rows))
        if (weighted := self._weights.get(concept)) is None:
            weighted = self._weights[concept] = self._weigh_variants(concept)
        for variant, weight in weighted:
            best = np.maximum(best, weight * self._scored(variant, rows))
        return best

    def _weigh_variants(self, concept: Concept) -> list[tuple[Variant, float]]:
        """Return the variants that some document has, with their weights.

        The typed variant keeps its own IDF. Synonyms take the concept's IDF, or the rarest would always win.
        """
        typed = concept.ways[0]
        concept_idf = self._concept_idf(concept)
        return [
            (variant, 1 if variant is typed else variant.weight * concept_idf / self._variant_idf(variant))
            for variant in concept.ways
            if np.count_nonzero(self._having_way(variant))
        ]

    def _scored(self, variant: Variant, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        """Return each row's score for one variant."""
        if len(variant.tokens) == 1:
            return self._scored_token(variant.tokens[0], rows)
        if variant.apart:
            summed = sum(self._scored_token(token, rows) for token in variant.tokens)
            return np.where(unpacked(self._having_way(variant))[rows], summed, 0.0)
        having = self._having_way(variant)
        if not np.count_nonzero(unpacked(having)[rows]):
            return np.zeros(len(rows))
        if count(having) > max(_FEW, 2 * len(rows)):
            return self._score_phrase(variant, among=rows)[rows]
        if variant not in self._phrase_scores:
            self._phrase_scores[variant] = self._score_phrase(variant)
        return self._phrase_scores[variant][rows]

    def _score_phrase(self, variant: Variant, among: NDArray[np.int64] | None = None) -> NDArray[np.float64]:
        """Return every document's score for a phrase. With `among`, the other rows score 0."""
        sql = _SCORED
        values = [*weights().texts, _phrase(variant)]
        if among is not None:
            sql = sql + _AMONG
            values = [*values, json.dumps(among.tolist())]
        scored = np.array(self.db.execute(sql, values).fetchall(), np.float64).reshape(-1, 2)
        scores = np.zeros(self.columns.size)
        scores[scored[:, 0].astype(np.int64)] = scored[:, 1]
        return scores

    def _scored_token(self, token: str, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        if token not in self._token_scores:
            posting_list = self.columns.postings.of(token)
            self._token_scores[token] = posting_list.rows, self.columns.postings.scores(posting_list, self.documents)
        return self._of_rows(*self._token_scores[token], rows)

    def _of_rows(
        self, holding: NDArray[np.integer], scores: NDArray[np.float64], rows: NDArray[np.int64]
    ) -> NDArray[np.float64]:
        """Select the scores for `rows` from those of the documents in `holding`, with 0 for the rest."""
        if np.array_equal(holding, rows):
            return scores
        of_all = np.zeros(self.columns.size)
        of_all[holding] = scores
        return of_all[rows]

    def _having_concept(self, concept: Concept, naming: bool = False) -> Bits:
        return reduce(np.bitwise_or, [self._having_way(variant, naming) for variant in concept.ways])

    def _surely_having(self, concept: Concept, naming: bool) -> Bits:
        return reduce(
            np.bitwise_or, [self._having_way(variant, naming or variant.is_loose) for variant in concept.ways]
        )

    def _having_way(self, variant: Variant, naming: bool = False) -> Bits:
        having = self._having.get((variant, naming))
        if having is None:
            having = self._having[variant, naming] = (
                having_all(self.columns, variant.tokens, naming=naming)
                if variant.apart or len(variant.tokens) == 1
                else self._having_phrase(variant, naming)
            )
        return having

    def _having_phrase(self, variant: Variant, naming: bool) -> Bits:
        if not np.count_nonzero(having_all(self.columns, variant.tokens, naming=naming)):
            return self.columns.nobody
        # A phrase that is in no field is not in the naming fields.
        if (anywhere := self._having.get((variant, False))) is not None and not np.count_nonzero(anywhere):
            return anywhere
        query = f"{_NAMING} : ({_phrase(variant)})" if naming else _phrase(variant)
        # Fetching one long string is much faster than fetching many rows.
        rows = self.db.execute("SELECT group_concat(rowid) FROM text WHERE text MATCH ?", (query,)).fetchone()[0]
        return row_bits(np.fromstring(rows or "", np.int64, sep=","), self.columns.size)

    def _concept_idf(self, concept: Concept) -> float:
        """Return the summed IDF of several typed words, or for one word the IDF of all its variants together."""
        typed = concept.ways[0]
        if typed.apart and len(typed.tokens) > 1:
            return self._variant_idf(typed)
        return idf(count(self._having_concept(concept)), self.documents)

    def _variant_idf(self, variant: Variant) -> float:
        if variant.apart:
            frequencies = (len(self.columns.postings.of(token).rows) for token in variant.tokens)
            return sum(idf(number, self.documents) for number in frequencies)
        return idf(count(self._having_way(variant)), self.documents)


@cache_per_request
def _known_matches(columns: Columns) -> dict[tuple[Variant, bool], Bits]:
    """Return the documents found so far for each variant, to share between a search and its relaxations."""
    return {}


def having_all(columns: Columns, tokens: Iterable[str], *, naming: bool = False) -> Bits:
    """Return the documents with all the tokens. With `naming`, only the naming fields count."""
    having = columns.alive
    for posting_list in map(columns.postings.of, tokens):
        if not len(posting_list.rows):
            return columns.nobody
        having = having & row_bits(posting_list.rows[posting_list.named] if naming else posting_list.rows, columns.size)
    return having


def _phrase(variant: Variant) -> str:
    """An FTS5 query. Tokens hold letters and digits only, so quoting them is enough."""
    return f'"{" ".join(variant.tokens)}"'
