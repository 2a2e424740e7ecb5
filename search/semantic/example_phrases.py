"""Infer a query's topic from example phrases: "up half the night" is about sleep.

`data/example_phrases.csv` lists phrases by topic. A topic's score combines its nearest phrase (by TF-IDF and embedding
similarity) with the evidence of the query's words across all its phrases. No input text causes an exception.
"""

import csv
import math
from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache

import numpy as np
from numpy.typing import NDArray

from search.lib import analysis
from search.lib.data_files import lines
from search.query import Concept, Variant
from search.ranking import weights
from search.semantic import embeddings

# The most topics returned, and the score expected by chance.
MAX_TOPICS = 3
CHANCE = 0.33
# The weights of the nearest phrase and of the word evidence.
NEAREST_WEIGHT = 0.6
EVIDENCE_WEIGHT = 0.24
# The log-likelihood ratio at which word evidence saturates: about two distinctive words.
EVIDENCE_SCALE = 4.0
# Smoothing, as a number of pseudo-phrases per topic.
SMOOTHING = 2.5
# Topics get full weight from this many unparsed words, and none for one word, which names the topic itself.
FULL_WEIGHT_WORDS = 7


@dataclass(frozen=True, slots=True)
class _PhraseIndex:
    """All the example phrases, grouped by topic."""

    topics: tuple[tuple[str, ...], ...]  # The tokens of each topic's name, without stop words.
    starts: NDArray[np.intp]  # The index of each topic's first phrase.
    vectors: NDArray[np.float32]
    postings: dict[str, NDArray[np.intp]]  # Token -> the phrases that contain it.
    evidence: dict[str, NDArray[np.float64]]  # Token -> its evidence for each topic.
    idf: dict[str, float]
    lengths: NDArray[np.float64]

    def nearest(self, text: str) -> list[tuple[int, float]]:
        """Return the most likely topics, each with its score above chance."""
        similarity = np.zeros(len(self.lengths))
        known = [token for token in dict.fromkeys(analysis.query_tokens(text)) if token in self.postings]
        for token in known:
            similarity[self.postings[token]] += self.idf[token] ** 2
        if known:
            similarity /= self.lengths * math.sqrt(sum(self.idf[token] ** 2 for token in known))
        if (query_vector := embeddings.word_vector(text)) is not None:
            similarity += embeddings.dot_products(self.vectors, query_vector)
        evidence = sum((self.evidence[token] for token in known), np.zeros(len(self.starts)))
        nearest = np.maximum.reduceat(similarity / 2, self.starts)
        scores = NEAREST_WEIGHT * nearest + EVIDENCE_WEIGHT * (1 - np.exp(-evidence / EVIDENCE_SCALE)) - CHANCE
        return [(int(at), float(scores[at])) for at in np.argsort(-scores)[:MAX_TOPICS] if scores[at] > 0]


def themes(text: str, unexplained: float) -> tuple[Concept, ...]:
    """Return topic words for `text`, weighted by confidence and by the number of `unexplained` words."""
    share = min(1, (unexplained - 1) / (FULL_WEIGHT_WORDS - 1))
    if share <= 0:
        return ()
    index = _phrase_index()
    token_weights = defaultdict[str, float](float)
    for topic, score in index.nearest(text):
        for token in index.topics[topic]:
            token_weights[token] += score
    return tuple(
        Concept((Variant((token,)),), weight=weights().theme * share * weight)
        for token, weight in token_weights.items()
    )


def about(names: Iterable[str]) -> tuple[Concept, ...]:
    """Return the words of `names` as topic words at full weight."""
    return tuple(
        Concept((Variant((token,)),), weight=weights().theme) for token in analysis.query_terms(" ".join(names))
    )


@cache
def known_words() -> frozenset[str]:
    """Return the words of all the phrases, which spelling correction must leave alone."""
    return frozenset(word for row in rows() for text in row for word in analysis.plain(text))


def rows() -> list[list[str]]:
    """Return one row per topic: its name, then its example phrases."""
    return list(csv.reader(lines("example_phrases.csv")))


def _evidence(phrase_ids: NDArray[np.intp], starts: NDArray[np.intp], numbers: NDArray[np.intp]) -> NDArray[np.float64]:
    """Return a token's smoothed log-likelihood ratio for each topic, clipped at 0."""
    base_rate = len(phrase_ids) / numbers.sum()
    counts = np.bincount(np.searchsorted(starts, phrase_ids, side="right") - 1, minlength=len(starts))
    return np.maximum(np.log((counts + SMOOTHING * base_rate) / (numbers + SMOOTHING) / base_rate), 0)


@cache
def _phrase_index() -> _PhraseIndex:
    by_topic = rows()
    phrases = [frozenset(analysis.tokens(text)) for row in by_topic for text in row]
    frequencies = Counter(token for tokens in phrases for token in tokens)
    idf = {token: math.log(len(phrases) / number) for token, number in frequencies.items()}
    zero = np.zeros(embeddings.DIMENSIONS, np.float32)
    vectors = [embeddings.word_vector(text) for row in by_topic for text in row]
    postings = defaultdict(list)
    for at, tokens in enumerate(phrases):
        for token in tokens:
            postings[token].append(at)
    starts = np.cumsum([0, *(len(row) for row in by_topic[:-1])])
    numbers = np.array([len(row) for row in by_topic])
    return _PhraseIndex(
        topics=tuple(
            analysis.remove_stop_words(tuple(dict.fromkeys(analysis.tokens(topic)))) for topic, *_ in by_topic
        ),
        starts=starts,
        vectors=np.array([zero if vector is None else vector for vector in vectors]),
        postings={token: np.array(phrase_ids) for token, phrase_ids in postings.items()},
        evidence={token: _evidence(np.array(phrase_ids), starts, numbers) for token, phrase_ids in postings.items()},
        idf=idf,
        lengths=np.array([math.sqrt(sum(idf[token] ** 2 for token in tokens)) or 1 for tokens in phrases]),
    )
