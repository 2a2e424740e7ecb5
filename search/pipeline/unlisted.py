"""Say when nothing mentions the main word of a search, so that the closest results are not taken for matches."""

from collections.abc import Collection
from dataclasses import replace

from search.backends import embedded_engine
from search.crisis.classifiers import classifier
from search.documents import ADVICE_KINDS, GUIDE_KINDS, PAGE_KINDS
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.parser.intent import is_bookable_name
from search.query import (
    MAX_NEAR_MISSES,
    MAX_TOPIC_CONCEPTS,
    Concept,
    Cutoff,
    Intent,
    Preference,
    SearchRequest,
    SearchResult,
)

_LEADERS = 3
_MAX_CONCEPTS = 3
_READING_KINDS = (*ADVICE_KINDS, *PAGE_KINDS)
_ONLY_LISTINGS = Preference("kind", (*GUIDE_KINDS, "decision"), refused=True)


def find_unlisted_word(request: SearchRequest, result: SearchResult) -> str:
    """Return the main word, if no listing has it or a synonym, and no guide or page answers the search.

    A story has no main word, and an upset word is never repeated. Filters do not count.
    """
    most_concepts = MAX_TOPIC_CONCEPTS if request.intent == Intent.ADVICE else _MAX_CONCEPTS
    if request.language != ENGLISH or not 0 < len(request.concepts) <= most_concepts:
        return ""
    main = _find_main_concept(request)
    name = _get_typed_words(main, request)
    if is_bookable_name(name) and request.intent != Intent.ADVICE:
        is_answered = _leads(PAGE_KINDS, result) or _is_offered(main, request, result)
    else:
        is_answered = _is_answered_by_reading(request, result) or _is_upsetting(main) or _is_mentioned(main, request)
    if is_answered:
        return ""
    if request.words in request.corrected_question.lower():  # "laser tag"
        return request.words
    return name


def _find_main_concept(request: SearchRequest) -> Concept:
    """Return the first concept that is not an everyday word. In a name ("baby yoga"), an activity comes first."""
    heaviest = max(concept.weight for concept in request.concepts)
    concepts = [concept for concept in request.concepts if concept.weight == heaviest]
    activities = [concept for concept in concepts if is_bookable_name(_get_typed_words(concept, request))]
    return activities[0] if activities and request.names_a_topic else concepts[0]


def _get_typed_words(concept: Concept, request: SearchRequest) -> str:
    return " ".join(word for word in request.words.split() if analysis.stem(word) in concept.ways[0].tokens)


def _leads(kinds: Collection[str], result: SearchResult) -> bool:
    return any(hit.kind in kinds and not hit.only_fills for hit in result.hits[:1])


def _is_answered_by_reading(request: SearchRequest, result: SearchResult) -> bool:
    if request.intent == Intent.ADVICE:
        return any(hit.kind in _READING_KINDS for hit in result.hits[:_LEADERS])
    return _leads(_READING_KINDS, result)


def _is_offered(concept: Concept, request: SearchRequest, result: SearchResult) -> bool:
    """Return whether a listing has something to book. A guide or helpline that mentions haircuts is no hairdresser.

    A synonym, or the typed words apart, count only in a listing's names and terms, or in the best result.
    """
    as_typed = concept.ways[0]._replace(apart=False)
    in_names = [way._replace(is_loose=True) for way in concept.ways]
    best_result = Cutoff.only(frozenset(hit.id for hit in result.hits[:1]))
    return _is_mentioned(Concept((as_typed, *in_names)), request) or _is_mentioned(concept, request, best_result)


def _is_mentioned(concept: Concept, request: SearchRequest, among: Cutoff | None = None) -> bool:
    mention = SearchRequest(concepts=(concept,), demands=(_ONLY_LISTINGS,), page_ids=request.page_ids, cutoff=among)
    return embedded_engine().totals([mention])[0] > 0


def _is_upsetting(concept: Concept) -> bool:
    return not classifier.concepts().keys().isdisjoint(concept.ways[0].tokens)


def keep_as_suggestions(result: SearchResult) -> SearchResult:
    """Return the first few hits, with listings before guides. None counts as a result."""
    closest = sorted(result.hits[:MAX_NEAR_MISSES], key=lambda hit: hit.kind in ADVICE_KINDS)
    hits = tuple(hit._replace(only_fills=True) for hit in closest)
    return replace(result, total=0, page=1, pages=1, hits=hits, facets={})
