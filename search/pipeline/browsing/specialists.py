"""Rank a query that only names a need: its topic page, guide and main service, then the other specialists."""

from collections.abc import Sequence
from dataclasses import replace

from search.backends import local_engine
from search.documents import ADVICE_KINDS, ALL_NEEDS, PAGE_KINDS, TOPIC
from search.lib import analysis
from search.pipeline.browsing import get_focus_preferences
from search.pipeline.urgent_results import put_first
from search.query import Cutoff, Hit, Preference, SearchRequest, SearchResult

MIN_GENERAL_SHARE = 1 / 2
_TOP_PLACES = 10
_LEADING_KINDS = (TOPIC, "guide", "service")


def rank_for_need(request: SearchRequest) -> tuple[SearchRequest, list[Hit]]:
    """Return the request with a preference for specialists, and the results to pass to `lead_with_need`."""
    if not request.is_only_a_need or request.sort != "best":
        return request, []
    signs = get_focus_preferences("need", request.wanted_codes("need"), audiences=(False, True))
    request = replace(request, preferences=(*request.preferences, *signs))
    hits = local_engine().search(replace(request, page=1)).hits
    if _is_crowded(hits[:_TOP_PLACES], request):
        # A terse listing that ticks every need is mostly the names of needs, so it is more similar to "autism" than
        # a college for autistic students is.
        request = replace(request, meant="", themes=())
    return request, _choose_leaders(hits, request)


def lead_with_need(result: SearchResult, leaders: Sequence[Hit]) -> SearchResult:
    """Move the leaders to the top of page 1. One that comes from a later page is still a full match."""
    if result.page == 1:
        result = replace(result, hits=(*leaders, *result.hits))
    return put_first(leaders, result)


def _choose_leaders(hits: Sequence[Hit], request: SearchRequest) -> list[Hit]:
    """Return any exact titles, then the best result of each leading kind whose title names the need."""
    name = analysis.plain(request.question)
    matches = [hit for hit in hits if hit.fits_all and not hit.closed]
    leaders = [hit for hit in matches if analysis.plain(hit.title) == name]
    for kind in _LEADING_KINDS:
        if not any(hit.kind == kind for hit in leaders):
            named = [hit for hit in matches if hit.kind == kind and _names_need(hit.title, request)]
            leaders += named[:1]
    return leaders


def _is_crowded(hits: Sequence[Hit], request: SearchRequest) -> bool:
    """Return whether most of the hits are listings for all needs that do not describe this one."""
    listings = [hit for hit in hits if hit.kind not in (*ADVICE_KINDS, *PAGE_KINDS)]
    only_ticked = frozenset(hit.id for hit in listings if not _names_need(f"{hit.title} {hit.summary}", request))
    general = SearchRequest(
        demands=(Preference("focus", (ALL_NEEDS,)),),
        cutoff=Cutoff(only_ticked, frozenset(), is_guess=False),
    )
    return local_engine().totals([general])[0] > MIN_GENERAL_SHARE * len(hits)


def _names_need(text: str, request: SearchRequest) -> bool:
    """Return whether the text has the typed name or a synonym of it."""
    words = set(analysis.tokens(text))
    return all(any(words.issuperset(way.tokens) for way in concept.ways) for concept in request.asides)
