"""Say when nothing mentions the main word of a search, so that the closest results are not taken for matches."""

from dataclasses import replace

from search.backends import embedded_engine
from search.crisis.classifiers import classifier
from search.documents import ADVICE_KINDS, GUIDE_KINDS, PAGE_KINDS
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.query import MAX_NEAR_MISSES, MAX_TOPIC_CONCEPTS, Concept, Intent, Preference, SearchRequest, SearchResult

_LEADERS = 3
_MAX_CONCEPTS = 3
_ONLY_LISTINGS = Preference("kind", (*GUIDE_KINDS, "decision"), refused=True)


def find_unlisted_word(request: SearchRequest, result: SearchResult) -> str:
    """Return the main word, if no listing has it or a synonym, and no guide or page answers the search.

    The main word is the first that is not an everyday word. A story has none, and an upset word is never repeated.
    Filters do not count.
    """
    is_question = request.intent == Intent.ADVICE
    most_concepts = MAX_TOPIC_CONCEPTS if is_question else _MAX_CONCEPTS
    if request.language != ENGLISH or not 0 < len(request.concepts) <= most_concepts:
        return ""
    leaders = result.hits[:_LEADERS] if is_question else result.hits[:1]
    if any(hit.kind in (*ADVICE_KINDS, *PAGE_KINDS) and (is_question or not hit.only_fills) for hit in leaders):
        return ""
    main = max(request.concepts, key=lambda concept: concept.weight)
    mention = SearchRequest(concepts=(main,), demands=(_ONLY_LISTINGS,), page_ids=request.page_ids)
    if _is_upsetting(main) or embedded_engine().totals([mention])[0]:
        return ""
    if request.words in request.corrected_question.lower():  # "laser tag"
        return request.words
    return " ".join(word for word in request.words.split() if analysis.stem(word) in main.ways[0].tokens)


def _is_upsetting(concept: Concept) -> bool:
    return not classifier.concepts().keys().isdisjoint(concept.ways[0].tokens)


def keep_as_suggestions(result: SearchResult) -> SearchResult:
    """Return the first few hits, with listings before guides. None counts as a result."""
    closest = sorted(result.hits[:MAX_NEAR_MISSES], key=lambda hit: hit.kind in ADVICE_KINDS)
    hits = tuple(hit._replace(only_fills=True) for hit in closest)
    return replace(result, total=0, page=1, pages=1, hits=hits, facets={})
