"""Suggest a listing's type, topics, needs and statutory requirements, and whether it is a place to go.

Topics come from known phrases, and from similarity to the names and synonyms of the site's own topics, so they follow
editors' changes.
"""

import re
from functools import cached_property

import numpy as np

from localoffer.coverage.selectors import get_row_names
from localoffer.models import Kind
from localoffer.models.services.choices import PLACE_KINDS
from localoffer.suggestions.kinds import (
    EARLY_YEARS,
    FAMILIES,
    SCHOOLS,
    THINGS_TO_DO,
    is_filed_as_event,
    is_likely_place,
    suggest_kind,
)
from localoffer.suggestions.statutory import ABOUT_OTHERS, suggest_statutory
from localoffer.suggestions.types import Clues, Evidence, Suggestion
from localoffer.taxonomy.subjects import SENTENCE_END, find_subjects
from search import registry
from search.parser import vocabulary
from search.parser.listing_text import find_term_codes
from search.semantic.embeddings import Vector, word_vector

USUAL_TOPICS: dict[str, str] = {
    Kind.ACTIVITY: THINGS_TO_DO,
    Kind.EVENT: THINGS_TO_DO,
    Kind.CHILDCARE: EARLY_YEARS,
    Kind.SETTING: SCHOOLS,
    Kind.SUPPORT_GROUP: FAMILIES,
}
SHORT_BREAKS = "short-breaks-and-respite"
USUAL_TOPIC_BOOST = 0.3
NAME_BOOST = 0.35
TEXT_BOOST = 0.2
# A provider checks each suggestion, but an import's are accepted together.
MIN_SCORE = 0.25
MIN_IMPORT_SCORE = 0.45
# The score needed to add to the topics that a source gave.
MIN_EXTRA_SCORE = 0.7
# Later sentences mention other things in passing.
OPENING_SENTENCES = 2
MAX_CHARACTERS = 1_000
ABOUT_CARING = re.compile(r"\b(?:respite|care|caring|disab|autis|needs|child|young)", re.IGNORECASE)
VENUE = re.compile(r"\s(?:at|@)\s.*|\s\(.*", re.IGNORECASE)
_AUDIENCE = re.compile(r"\b(?:for|supports?|supporting) .*", re.IGNORECASE)
_OTHERS_WELCOME = re.compile(
    r"\b(?:includ\w+|such as|e\.?g|(?:or|and) other|any|all(?! ages)|also|not|(?:un)?suitable|access\w*|parking)\b",
    re.IGNORECASE,
)
# A multi-sensory room or story is not for deafblind children alone.
_NOT_A_NEED = re.compile(r"multi.?sensory(?! impair)", re.IGNORECASE)


class Suggester:
    """Suggestions from the site's current categories. Create one for each import."""

    def __init__(self) -> None:
        self._needs = vocabulary.names("need", registry.vocabulary("need"))
        self._current_codes: dict[str, str] = {}
        self._centres: dict[str, Vector] = {}
        for term in registry.vocabulary("topic"):
            self._current_codes |= dict.fromkeys((term.code, *term.formerly), term.code)
            vectors = [vector for vector in map(word_vector, (term.name, *term.aliases)) if vector is not None]
            if vectors:
                centre = np.mean(vectors, axis=0)
                self._centres[term.code] = centre / np.linalg.norm(centre)

    def suggest(self, evidence: Evidence) -> Suggestion:
        """Return the additions that are safe to accept without checking each one."""
        clues = self._find_clues(evidence)
        kind = evidence.kind or suggest_kind(evidence, clues)
        is_place = is_likely_place(evidence, clues, kind)
        if is_place and kind not in PLACE_KINDS:
            kind = Kind.SERVICE.value
        topics = self._choose_topics(evidence, clues, kind)
        # A place's words suggest its theme, such as travel for a transport museum, and not its topic.
        if is_place and not clues.source_topics and THINGS_TO_DO in self._current_codes:
            topics = [self._current_codes[THINGS_TO_DO]]
        statutory = []
        if not evidence.statutory:
            statutory = suggest_statutory(evidence, clues, kind=kind, topics=topics)
        return Suggestion(
            kind="" if kind in (evidence.kind, Kind.SERVICE) else kind,
            topics=tuple(code for code in topics if code not in evidence.topics),
            statutory=tuple(code for code in statutory if code in self._requirements),
            needs=self._choose_needs(evidence, clues),
            is_place_to_go=is_place,
        )

    def suggest_for_review(self, evidence: Evidence) -> dict[str, list[str]]:
        """Return codes by vocabulary: the best topic, if any is close enough, and the needs that the text names."""
        topics = self._find_best_topic(self._find_clues(evidence), evidence.kind, MIN_SCORE)
        return {"topic": topics, "need": self._find_needs(f"{evidence.name}.\n{evidence.description}")}

    def match_category(self, name: str) -> tuple[str, str] | None:
        """Return the (vocabulary, code) that a source's unknown category means, or None if that is unclear."""
        if topic := self._match_topic(name):
            return "topic", topic
        needs = self._find_needs(name)
        # "Sight or hearing loss" is wider than the one need that it names in full.
        if len(needs) == 1 and not re.search(r"\b(?:or|and)\b|[/&]", name):
            return "need", needs[0]
        return None

    @cached_property
    def _requirements(self) -> set[str]:
        return set(get_row_names())

    def _find_needs(self, text: str) -> list[str]:
        return sorted(find_term_codes(text, self._needs))

    def _choose_needs(self, evidence: Evidence, clues: Clues) -> tuple[str, ...]:
        """Return the needs that a listing is named after, or says that it is for.

        A need that is only mentioned does not count, because it would hide the listing from families with other needs.
        """
        if evidence.needs:
            return ()
        phrases = [clues.title]
        for sentence in SENTENCE_END.split(clues.opening):
            audience = _AUDIENCE.search(sentence)
            if audience and not _OTHERS_WELCOME.search(sentence):
                phrases.append(audience[0])
        return tuple(self._find_needs(_NOT_A_NEED.sub("", "\n".join(phrases))))

    def _match_topic(self, category: str) -> str | None:
        topics = {subject.topic for subject in find_subjects(category, "category") if subject.topic}
        if len(topics) != 1:
            return None
        return self._current_codes.get(topics.pop())

    def _find_clues(self, evidence: Evidence) -> Clues:
        title = VENUE.sub("", evidence.name)
        description = evidence.description[:MAX_CHARACTERS]
        opening = ". ".join(SENTENCE_END.split(description)[:OPENING_SENTENCES])
        similarity = {}
        vector = word_vector(f"{title}.\n{description}")
        if vector is not None:
            similarity = {code: float(vector @ centre) for code, centre in self._centres.items()}
        return Clues(
            title=title,
            opening=opening,
            in_name=find_subjects(title, "name"),
            in_text=find_subjects(opening, "text"),
            in_categories=find_subjects("\n".join(evidence.categories), "category"),
            source_topics=[*evidence.topics, *filter(None, map(self._match_topic, evidence.categories))],
            similarity=similarity,
        )

    def _choose_topics(self, evidence: Evidence, clues: Clues, kind: str) -> list[str]:
        min_score = MIN_EXTRA_SCORE if clues.source_topics else MIN_IMPORT_SCORE
        best = self._find_best_topic(clues, kind, min_score)
        topics = clues.source_topics + [code for code in best if code != SHORT_BREAKS]
        # Few directories have a category for short breaks, and a club or agency of any topic can offer them.
        description = evidence.description[:MAX_CHARACTERS] if SHORT_BREAKS in best else clues.opening
        if _offers_short_breaks(f"{evidence.name}. {description}"):
            topics.append(SHORT_BREAKS)
        if not clues.source_topics and kind in (Kind.ACTIVITY, Kind.CHILDCARE, Kind.SETTING):
            topics.append(USUAL_TOPICS[kind])
        if not topics and is_filed_as_event(evidence):
            topics.append(THINGS_TO_DO)
        current = [self._current_codes[code] for code in topics if code in self._current_codes]
        return list(dict.fromkeys(current))

    def _find_best_topic(self, clues: Clues, kind: str, min_score: float) -> list[str]:
        """Return the topic with the highest boosted similarity, or none if it scores too little."""
        boosts = {subject.topic: TEXT_BOOST for subject in clues.in_text}
        boosts |= {subject.topic: NAME_BOOST for subject in clues.in_name}
        if usual := USUAL_TOPICS.get(kind):
            boosts[usual] = boosts.get(usual, 0) + USUAL_TOPIC_BOOST
        scores = dict(clues.similarity)
        for topic, boost in boosts.items():
            if code := self._current_codes.get(topic):
                scores[code] = scores.get(code, 0) + boost
        close = [code for code, score in scores.items() if score >= min_score]
        return sorted(close, key=lambda code: -scores[code])[:1]


def _offers_short_breaks(text: str) -> bool:
    """Return whether the text offers a break from caring, rather than a holiday or a bed in a care home."""
    is_mentioned = any(subject.topic == SHORT_BREAKS for subject in find_subjects(text, "text"))
    return is_mentioned and bool(ABOUT_CARING.search(text)) and not ABOUT_OTHERS.search(text)


def suggest_categories(*, name: str, description: str, kind: str) -> dict[str, list[str]]:
    """Return topic and need codes by vocabulary, for a provider to confirm."""
    return Suggester().suggest_for_review(Evidence(name, description, kind))
