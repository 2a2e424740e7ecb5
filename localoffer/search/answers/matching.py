"""Choose the excerpt that answers a query, or none when unsure."""

import math
import re
from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from localoffer.search.answers.excerpts import Excerpt, split_into_excerpts
from search.lib import analysis
from search.query import Concept
from search.semantic.embeddings import DIMENSIONS, Vector, word_vector

# Confidence is the best excerpt's score plus its lead over the next, or over what unrelated text would score.
MIN_CONFIDENCE = 1.0
MIN_LEAD = 0.05
CHANCE_SCORE = 0.2
# An excerpt with the right type of answer and all the query's words needs only this score.
MIN_TYPED_SCORE = 0.55
# The title's words chose the guide, so they say little about which part of it is wanted.
TITLE_WORD_WEIGHT = 0.3
COVERAGE_WEIGHT = 0.5

HOW_LONG = re.compile(r"\b(?:how (?:long|soon|quickly)|time ?scales?|time limits?)\b", re.IGNORECASE)
DURATION = re.compile(
    r"\b(?:\d+|one|two|three|four|five|six|eight|ten|twelve|twenty|several|few) (?:\w+ )?(?:day|week|month|year)"
)
# A time, a price or the next step after a refusal rarely repeats the question's words. Each pair is a kind of
# question and the text that its answer must have.
_ANSWER_TYPES = (
    (HOW_LONG, DURATION),
    (
        re.compile(r"\b(?:how much (?:is|are|does|do|will|can|money)|costs?)\b", re.IGNORECASE),
        re.compile(r"£\d[.,]?\d|\b(?:is|are) free\b|\bhave to pay\b"),
    ),
    (
        re.compile(r"\b(?:refused|rejected|declined|turned (?:\w+ )?down|(?:said|says?) no)\b", re.IGNORECASE),
        re.compile(r"\b(?:refus\w+|turned down|(?:says?|is|still) no[,.]|appeal|look again)"),
    ),
)
QUESTION_FILLER = "take wait now next usually"
_LIST_SEPARATOR = re.compile(r",| (?:and|or) ", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class _Candidate:
    excerpt: Excerpt
    text: str
    line_tokens: tuple[frozenset[str], ...]
    line_vectors: Vector

    def mentions(self, concept: Concept) -> bool:
        return any(tokens.issuperset(way.tokens) for tokens in self.line_tokens for way in concept.ways)


class AnswerFinder:
    """One guide, analysed once so that it can answer any number of queries. No query is stored."""

    def __init__(self, title: str, html: str) -> None:
        self._title_tokens = frozenset(analysis.tokens(title))
        self._subject_lists = [_split_subjects(part) for part in title.split(":")]
        self._title_vector = word_vector(title)
        self._candidates = [self._analyse(excerpt) for excerpt in split_into_excerpts(html)]

    def find(self, query: str, concepts: Sequence[Concept]) -> Excerpt | None:
        """Return the excerpt that matches well, and clearly better than any other."""
        title_words = self._find_title_words(concepts)
        concepts = [self._narrow(concept) for concept in concepts]
        candidates = self._select_candidates(query, concepts)
        if not (candidates and concepts):
            return None
        scores = self._score(candidates, query, concepts)
        best, *others = sorted(scores, reverse=True)
        lead = best - max([*others, CHANCE_SCORE])
        winner = candidates[scores.index(best)]
        excerpt = winner.excerpt
        if lead < MIN_LEAD or not excerpt.is_quotable or self._has_other_subject(winner, title_words):
            return None
        confidence = best + lead
        is_sure = best >= MIN_TYPED_SCORE if has_answer_type(query) else confidence >= MIN_CONFIDENCE
        return excerpt if is_sure else None

    def _find_title_words(self, concepts: Sequence[Concept]) -> set[str]:
        """Return the title's tokens that the query has, as typed or else by a synonym."""
        found: set[str] = set()
        for concept in concepts:
            shared = (self._title_tokens.intersection(way.tokens) for way in concept.ways)
            found.update(next(filter(None, shared), ()))
        return found

    def _has_other_subject(self, candidate: _Candidate, title_words: set[str]) -> bool:
        """Return whether the query and the excerpt name different subjects of a title such as "Autism or ADHD"."""
        tokens = set(analysis.tokens(candidate.text))
        for subjects in self._subject_lists:
            wanted = {subject for subject in subjects if subject & title_words}
            covered = {subject for subject in subjects if subject & tokens}
            if wanted and covered and wanted.isdisjoint(covered):
                return True
        return False

    def _select_candidates(self, query: str, concepts: Sequence[Concept]) -> list[_Candidate]:
        """Return the excerpts that could answer. A query that only names the guide is best met by its summary."""
        subjects = [concept for concept in concepts if not self._names_guide(concept)]
        for question, answer in _ANSWER_TYPES:
            if asked := question.search(query):
                # A time limit or price for something else would mislead, so every other word must match.
                wording = frozenset(analysis.tokens(f"{asked[0]} {QUESTION_FILLER}"))
                required = [subject for subject in subjects if not _is_in(subject, wording)]
                of_type = [candidate for candidate in self._candidates if answer.search(candidate.text)]
                return [candidate for candidate in of_type if all(map(candidate.mentions, required))]
        return self._candidates if subjects else []

    def _names_guide(self, concept: Concept) -> bool:
        """Return whether the concept is in the guide's title.

        If the guide also uses the typed words, they are a narrower subject, so their synonyms do not count.
        """
        typed = Concept(concept.ways[:1])
        is_used = any(candidate.mentions(typed) for candidate in self._candidates)
        return _is_in(typed if is_used else concept, self._title_tokens)

    def _narrow(self, concept: Concept) -> Concept:
        """Drop synonyms that are in the title, which would match throughout: "complain" for "ombudsman"."""
        if self._names_guide(concept):
            return concept
        return Concept(tuple(way for way in concept.ways if not self._title_tokens.issuperset(way.tokens)))

    def _score(self, candidates: Sequence[_Candidate], query: str, concepts: Sequence[Concept]) -> list[float]:
        """Add the similarity of each excerpt's closest line to the share of the query's words that it has."""
        vector = self._embed(query)
        weights = [self._weigh(concept) for concept in concepts]
        scores = []
        for candidate in candidates:
            similarity = (candidate.line_vectors @ vector).max()
            coverage = np.average([candidate.mentions(concept) for concept in concepts], weights=weights)
            scores.append(float(similarity + COVERAGE_WEIGHT * coverage))
        return scores

    def _analyse(self, excerpt: Excerpt) -> _Candidate:
        lines = [f"{excerpt.heading} {text}" for text in excerpt.texts]
        return _Candidate(
            excerpt=excerpt,
            text=" ".join(lines).lower(),
            line_tokens=tuple(frozenset(analysis.tokens(line)) for line in lines),
            line_vectors=np.array([self._embed(line) for line in lines]),
        )

    def _embed(self, text: str) -> Vector:
        """Return the text's embedding without the guide's subject, which every excerpt shares."""
        vector = word_vector(text)
        if vector is None:
            return np.zeros(DIMENSIONS, np.float32)
        if self._title_vector is not None:
            title_component = np.float32(vector @ self._title_vector) * self._title_vector
            vector = vector - title_component
        length = np.float32(np.linalg.norm(vector) + 1e-3)
        return vector / length

    def _weigh(self, concept: Concept) -> float:
        """Return the inverse document frequency among this guide's excerpts."""
        count = sum(candidate.mentions(concept) for candidate in self._candidates)
        idf = math.log(1 + len(self._candidates) / max(count, 1))
        return idf * TITLE_WORD_WEIGHT if self._names_guide(concept) else idf


def has_answer_type(query: str) -> bool:
    """Return whether the query asks how long, how much or what to do about a refusal."""
    return any(question.search(query) for question, _ in _ANSWER_TYPES)


def _split_subjects(text: str) -> list[frozenset[str]]:
    """Return the tokens of each item in a list such as "Blue Badge, Motability car or bus pass"."""
    return [frozenset(analysis.query_terms(item)) for item in _LIST_SEPARATOR.split(text)]


def _is_in(concept: Concept, tokens: frozenset[str]) -> bool:
    return any(tokens.issuperset(variant.tokens) for variant in concept.ways)
