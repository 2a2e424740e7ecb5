"""Decide which documents are about the query, and so count as results.

A word match alone also finds the bus service that stops at the swimming pool, and a ranking always has a first place.
The thresholds were chosen on the development sets in `tests/search/data/`.
"""

import json
import sqlite3
from functools import reduce

import numpy as np
from numpy.typing import NDArray

from search.backends.embedded.columns import Bits, Columns, count, packed, row_bits, rows_of
from search.backends.embedded.evaluation import Evaluation
from search.backends.embedded.matching import ConceptMatcher, having_all
from search.documents import NO_SPACES
from search.lib import analysis
from search.query import Concept, Intent, SearchRequest
from search.semantic import embeddings

# Each check embeds a text, so only the most similar documents are checked.
MAX_CHECKED = 40
_TEXTS = """
SELECT row, document.title || ' ' || summary, other_names || ' ' || terms, body
FROM document JOIN text ON text.rowid = row WHERE row IN (SELECT value FROM json_each(?))
"""
# The similarity that a result needs, as a share of the best in the directory, by where it has the query's words.
NAMED_SHARE = 0.5
BODY_SHARE = 0.6
SOME_WORDS_SHARE = 0.75
# A synonym in a name needs only enough similarity to show that it has the same sense.
SYNONYM_SIMILARITY = 0.12
# A near miss, or a result without the words in its name, needs this share of the best score.
MIN_SCORE_SHARE = 0.2
# Without the words in its name, a document below the first similarity is a guess, and below the second is unrelated.
CONFIDENT_SIMILARITY = 0.33
MIN_SIMILARITY = 0.23
# A result with only some of the words needs this similarity.
SOME_WORDS_SIMILARITY = 0.45
# The query's topic is clear if some document scores this much for it.
CLEAR_TOPIC_SCORE = 5
# The shares of that best score from which a document is on the topic, and below which it is off it.
ON_TOPIC_SHARE = 0.4
OFF_TOPIC_SHARE = 0.12


class Assessment:
    """The relevance of each document to one request."""

    def __init__(self, db: sqlite3.Connection, columns: Columns, request: SearchRequest) -> None:
        self.db = db
        self.columns = columns
        self.request = request
        self.evaluation = evaluation = Evaluation(db, columns, request)
        vector = embeddings.embed_query(request.meant) if request.meant else None
        self.similarity = None if vector is None else embeddings.cosine_similarity(vector, columns.meanings)
        ages = (fit.fits for fit in evaluation.fits if fit.preference.ages)
        self.right_age = reduce(np.bitwise_and, ages, evaluation.scope & ~evaluation.pages)
        self.best = 0 if self.similarity is None else self.similarity[rows_of(self.right_age)].max(initial=0)
        self.on_topic, self.off_topic = self._divide_by_topic()
        # The words are the whole subject, as in "swimming on Saturday" but not "dyslexia test".
        self.is_a_name = request.names_a_topic and not request.asides
        self.unavailable = packed(columns.closed) | columns.having("focus", (NO_SPACES,), all_of_them=False)
        self.accidental = self._find_accidental()
        relevant = self._find_relevant() & ~self.accidental
        # Independent of the selected filters, so that a filter's count is the number of results that it gives.
        self.relevant = (relevant | evaluation.pages) & evaluation.base & evaluation.scope
        self.leaves_some_out = count(self.relevant) < count(evaluation.base & evaluation.scope)

    def _divide_by_topic(self) -> tuple[Bits, Bits]:
        """Return the documents that are on the query's topic and those that are off it, if the topic is clear."""
        matcher = self.evaluation.matcher
        nobody = self.columns.nobody
        if not matcher.themes:
            return nobody, nobody
        scores = matcher.theme_scores(np.arange(self.columns.size))
        best = scores[rows_of(self.right_age)].max(initial=0)
        if best < CLEAR_TOPIC_SCORE:
            return nobody, nobody
        return packed(scores >= ON_TOPIC_SHARE * best), packed(scores < OFF_TOPIC_SHARE * best)

    def _find_accidental(self) -> Bits:
        """Return the documents that have the query's words by chance. They are not even near misses."""
        if self.similarity is None:
            return self.columns.nobody
        needed = max(BODY_SHARE * self.best, CONFIDENT_SIMILARITY)
        found = _find_coincidences(self.db, self.columns, self.request, self.evaluation, self.similarity, needed)
        return found & ~self.on_topic

    def _find_relevant(self) -> Bits:
        request = self.request
        matcher = self.evaluation.matcher
        full = self.evaluation.full
        if self.similarity is None:
            return full
        if not matcher.number:
            if request.is_only_a_need or not request.says_more_than_filters:
                return full
            return self.find_similar(NAMED_SHARE) | self.find_similar(0, CONFIDENT_SIMILARITY)
        named = matcher.with_all(naming=True)
        relevant = (
            (named & self.find_similar(NAMED_SHARE))
            | matcher.named_verbatim()
            | (full & self.find_similar(BODY_SHARE, CONFIDENT_SIMILARITY))
            | self.find_similar(SOME_WORDS_SHARE, SOME_WORDS_SIMILARITY)
            | (self.on_topic & self.find_similar(SOME_WORDS_SHARE))
        ) & self.evaluation.base
        relevant = self._follow_scores(relevant & ~self.accidental, named, self.similarity)
        if self.is_a_name or request.names_a_type:
            # A synonym may be there in another sense, as "acting" is in "acting for an adult".
            same_sense = matcher.with_typed_words() | self.find_similar(0, SYNONYM_SIMILARITY)
            relevant |= matcher.named_directly() & same_sense & ~self.off_topic
        if self.is_a_name and request.intent != Intent.ADVICE and not (relevant & self.evaluation.scope).any():
            # Nothing is about it, so a mention is the best answer. Common words must be together to be a mention.
            has_common_word = matcher.number > 1 and any(concept.weight < 1 for concept in matcher.concepts)
            if has_common_word and self.best >= SOME_WORDS_SIMILARITY:
                return matcher.saying_it
            return matcher.with_typed_words() | (full & self.find_similar(SOME_WORDS_SHARE))
        return relevant

    def _follow_scores(self, relevant: Bits, named: Bits, similarity: NDArray[np.float64]) -> Bits:
        """Drop the weak documents from `relevant`, and add any full match that scores higher than them all."""
        matcher = self.evaluation.matcher
        rows = rows_of(relevant | (self.evaluation.full & ~self.accidental))
        scores = np.zeros(self.columns.size)
        scores[rows] = embeddings.hybrid_score(matcher.scores(rows), np.ones(len(rows)), similarity[rows])
        best = scores[rows_of(relevant & self.right_age)].max(initial=0)

        scoring_well = packed(scores >= MIN_SCORE_SHARE * best)
        if self.request.intent == Intent.ADVICE or not self.request.names_a_topic:
            scoring_well &= ~self.unavailable
        kept = relevant & (named | scoring_well)
        if best:
            kept |= packed(scores >= best)
        return (kept & ~self.off_topic) | (relevant & matcher.named_verbatim())

    def find_similar(self, share: float, at_least: float = 0) -> Bits:
        """Return the documents whose similarity reaches both this share of the best and `at_least`."""
        if self.similarity is None:
            return self.columns.nobody
        return packed(self.similarity >= max(share * self.best, at_least))


def _find_coincidences(
    db: sqlite3.Connection,
    columns: Columns,
    request: SearchRequest,
    evaluation: Evaluation,
    similarity: NDArray[np.float64],
    min_similarity: float,
) -> Bits:
    """Return the documents that lack the query's phrase, and fall below `min_similarity` without its words.

    Embeddings average their words, so "Blue Stars FC" is very similar to "blue badge". A document that does not have
    the query's phrase must therefore be related to it in its other words too.
    """
    concepts = _get_subject(request)
    phrase = tuple(token for concept in concepts for token in concept.ways[0].tokens)
    vector = embeddings.embed_query(request.meant)
    is_typed_together = " ".join(phrase) in " ".join(analysis.query_tokens(request.meant))
    if len(phrase) < 2 or not is_typed_together or vector is None:
        return columns.nobody

    suspects = _find_suspects(ConceptMatcher(db, columns, concepts), phrase) & evaluation.scope
    suspects &= ~evaluation.matcher.saying_it
    for fit in evaluation.fits:
        if fit.preference.filter in ("need", "topic"):
            suspects &= ~fit.as_filter().fits
    rows = rows_of(suspects)
    rows = rows[np.argsort(-similarity[rows], kind="stable")][:MAX_CHECKED]

    typed = {*phrase, *analysis.query_terms(request.meant)}
    found = []
    for row, text, category_tokens, body_tokens in db.execute(_TEXTS, (json.dumps(rows.tolist()),)):
        if _has_phrase(body_tokens.split(), phrase):
            continue
        words = analysis.plain(text)
        other_words = [word for word in words if analysis.stem(word) not in typed]
        if other_words == words:
            remaining = similarity[row]
        else:
            remaining = embeddings.measure_similarity(vector, other_words + category_tokens.split())
        if remaining < min_similarity:
            found.append(row)
    return row_bits(np.array(found, np.int64), columns.size)


def _get_subject(request: SearchRequest) -> tuple[Concept, ...]:
    """Return a short query's keywords, or the phrase that became its filter, such as "school holidays"."""
    if request.names_a_topic:
        return request.concepts
    if request.says_more_than_filters and not request.concepts and len(request.asides) == 1:
        return request.asides
    return ()


def _find_suspects(matcher: ConceptMatcher, phrase: tuple[str, ...]) -> Bits:
    """Return the documents with a common word from the phrase, but no name or synonym that vouches for them."""
    columns = matcher.columns
    common = analysis.common_stems().intersection(phrase)
    is_known_phrase = matcher.number == 1
    if not is_known_phrase and not len(common) == len(phrase) == matcher.number:
        return columns.nobody

    suspects = columns.nobody
    for token in common:
        suspects = suspects | having_all(columns, [token])
    for token in set(phrase) - common:
        suspects = suspects & ~having_all(columns, [token], naming=True)
    return suspects & ~matcher.with_some(naming=True) & ~matcher.with_a_synonym()


def _has_phrase(tokens: list[str], phrase: tuple[str, ...]) -> bool:
    """Ignore stop words and direction, so that "transport to school" has "school transport"."""
    text = f" {' '.join(analysis.remove_stop_words(tokens))} "
    content = analysis.remove_stop_words(phrase)
    return any(f" {' '.join(order)} " in text for order in (content, content[::-1]))
