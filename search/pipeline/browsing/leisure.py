"""Shape the results page when the query asks for something to do."""

from collections.abc import Sequence
from dataclasses import replace

from search.backends import embedded_engine
from search.documents import ADVICE_KINDS, PAGE_KINDS, SCHEDULE_FACETS
from search.lib import analysis
from search.parser import HAPPENING
from search.pipeline.urgent_results import put_first
from search.query import Hit, Intent, SearchRequest, SearchResult

# The ranking resumes after this many places, so that a guide or an event is not buried under them all.
LEADING_PLACES = 4
# Without a cutoff the ranking runs on into passing mentions, so only this many results can overtake a full listing.
_CLOSE_RESULTS = 3


def find_ended(request: SearchRequest) -> frozenset[str]:
    """Return the IDs of past events and, if the query asks what is on, of activities with no sessions left."""
    names_a_time = any(request.wanted_codes(facet) for facet in SCHEDULE_FACETS)
    kinds = HAPPENING if request.wants_leisure or names_a_time else ("event",)
    return embedded_engine().find_ended(kinds)


def lead_with_attendable(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Put places to go first if they were asked for, and what has room above what is full or has a wait.

    A listing that the query names exactly stays first.
    """
    if request.sort != "best" or result.page > 1 or request.intent == Intent.ADVICE or not request.question:
        return result
    matches = [hit for hit in result.hits if not (hit.lacks or hit.closed or hit.kind in ADVICE_KINDS)]
    if not matches:
        return result
    first = result.hits[0]
    if first.kind not in PAGE_KINDS and analysis.plain(first.title) == analysis.plain(request.question):
        return result
    listings = embedded_engine().classify_leisure([hit.id for hit in matches])
    close = result.hits if request.cutoff else result.hits[:_CLOSE_RESULTS]
    leisure = [hit for hit in close if hit.id in listings.leisure_ids]
    ordered = iter(_put_unavailable_last(leisure, listings.unavailable_ids, request))
    leisure_ids = {hit.id for hit in leisure}
    hits = tuple(next(ordered) if hit.id in leisure_ids else hit for hit in result.hits)

    open_place_ids = listings.place_ids - listings.unavailable_ids
    places = [hit for hit in hits if hit.id in open_place_ids and not hit.only_fills and _wants_place(hit, request)]
    return put_first(places[:LEADING_PLACES], replace(result, hits=hits))


def _put_unavailable_last(hits: Sequence[Hit], unavailable_ids: frozenset[str], request: SearchRequest) -> list[Hit]:
    """Move each unavailable listing below the available ones that could take its place."""
    ordered = list(hits)
    for hit in reversed([hit for hit in hits if hit.id in unavailable_ids]):
        position = ordered.index(hit)
        available = (other for other in ordered[position:] if other.id not in unavailable_ids)
        alternatives = [other for other in available if _could_replace(other, hit, request)]
        ordered[position:] = [*alternatives, *(other for other in ordered[position:] if other not in alternatives)]
    return ordered


def _could_replace(other: Hit, hit: Hit, request: SearchRequest) -> bool:
    """The only swimming lessons stay above a pool, and a climbing club above a youth club, even when they are full."""
    if _rate_match(other, request) < _rate_match(hit, request):
        return False
    # A sentence has words that even a good answer lacks.
    return request.is_a_story or hit.only_fills or not other.only_fills


def _wants_place(place: Hit, request: SearchRequest) -> bool:
    """Return whether the query asks for any outing, or for what the place is, as "library" and "soft play" do."""
    if request.wants_outing:
        return _count_terms(place, request) == len(request.concepts)
    asks_for_more = request.hints or request.asides or request.names_a_type
    typed = set(analysis.query_terms(request.words))
    return bool(typed) and not asks_for_more and typed <= set(analysis.tokens(place.title))


def _rate_match(hit: Hit, request: SearchRequest) -> tuple[int, int]:
    """Return the count of terms, then of phrases as typed, because a phrase's synonyms are often broader."""
    phrases = (concept.ways[0].tokens for concept in request.concepts if len(concept.ways[0].tokens) > 1)
    words = set(analysis.tokens(f"{hit.title} {hit.summary}"))
    return _count_terms(hit, request), sum(words.issuperset(phrase) for phrase in phrases)


def _count_terms(hit: Hit, request: SearchRequest) -> int:
    """Count the search terms that are in the title or summary, as typed or as a synonym."""
    words = set(analysis.tokens(f"{hit.title} {hit.summary}"))
    return sum(any(words.issuperset(way.tokens) for way in concept.ways) for concept in request.concepts)


def find_non_leisure(request: SearchRequest) -> frozenset[str]:
    """Return the IDs to leave out. A subject, as in "sleep activities", may want any of them unless it is an outing."""
    has_conditions = any(
        preference.is_about_attending or preference.is_access_need for preference in request.preferences
    )
    is_an_outing = request.wants_outing or has_conditions
    if not request.wants_leisure or (request.words and not is_an_outing):
        return frozenset()
    return embedded_engine().find_non_leisure()


def lead_with_activity(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Put the activities that fully match above a leading guide, and above those that miss a filter."""
    if request.cutoff is None or request.sort != "best" or result.page > 1:
        return result
    if request.intent != Intent.ATTEND or "activity" not in request.wanted_codes("kind"):
        return result
    matches = [hit for hit in result.hits if not (hit.only_fills or hit.closed or hit.kind in ADVICE_KINDS)]
    # With no subject, the filters are all that was asked for.
    if not request.words and any(hit.lacks for hit in result.hits):
        return put_first(matches, result)
    if result.hits and result.hits[0].kind == "guide":
        activities = [hit for hit in matches if hit.kind in HAPPENING]
        return put_first(activities[:1], result)
    return result
