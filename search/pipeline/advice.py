"""Lead the results page with a guide when the query asks for advice."""

from dataclasses import replace

from search.backends import embedded_engine
from search.documents import PLACE_KINDS
from search.pipeline.urgent_results import NO_LEISURE, put_first
from search.query import Advice, Cutoff, Hit, Intent, SearchRequest, SearchResult


def find_advice(request: SearchRequest) -> Advice:
    if request.intent != Intent.ADVICE:
        return Advice()
    return embedded_engine().find_advice(request)


def lead_with_guide(result: SearchResult, request: SearchRequest, advice: Advice) -> SearchResult:
    """Put the guide first, unless a selected filter rules it out or the user has chosen another order."""
    if request.sort != "best" or result.page > 1:
        return result
    if not advice.guide_ids:
        return put_first(_find_guide_below_places(result, request), result)
    return put_first(load_guides(advice.guide_ids, result, request), result)


def load_guides(ids: frozenset[str], result: SearchResult, request: SearchRequest) -> list[Hit]:
    """Return the guides' hits. One that is not on the page is loaded only if no filter is selected."""
    guides = [hit for hit in result.hits if hit.id in ids]
    missing = ids - {hit.id for hit in guides}
    has_selected_filter = request.filters or request.age is not None or set(request.demands) - set(NO_LEISURE)
    if missing and not has_selected_filter:
        only_the_guides = Cutoff(missing, missing, is_guess=False)
        guides += embedded_engine().search(replace(request, cutoff=only_the_guides, page=1)).hits
    return guides


def _find_guide_below_places(result: SearchResult, request: SearchRequest) -> list[Hit]:
    """Return the first result if it is a guide, and a place that only partly matches is above it."""
    if request.intent != Intent.ADVICE or request.cutoff is None:
        return []
    for at, hit in enumerate(result.hits):
        if not hit.only_fills:
            is_below_a_place = any(earlier_hit.kind in PLACE_KINDS for earlier_hit in result.hits[:at])
            return [hit] if hit.kind == "guide" and is_below_a_place else []
    return []
