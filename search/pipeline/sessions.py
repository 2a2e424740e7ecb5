"""Make the day, time of day and distance hold for the same session at the same venue.

Facet codes describe a whole listing, so on their own they would match "Saturday morning within 1 mile" to a club
that meets nearby on Monday mornings and across town on Saturday afternoons.
"""

from dataclasses import replace

from search.backends import engine
from search.documents import DAY_PARTS, DAYS, FACETS, SEVERAL_VENUES
from search.pipeline.pages import iter_hits
from search.query import FacetCount, Preference, SearchRequest, SearchResult

_AT_SEVERAL_VENUES = Preference("venues", (SEVERAL_VENUES,))


def require_same_session(request: SearchRequest) -> SearchRequest:
    """Tie the time of day to the day when either is a selected filter. The parser ties those that are both typed."""
    days, times = request.wanted_codes("day"), request.wanted_codes("time")
    if not (days and times):
        return request
    together = Preference("time", times, on_days=days)
    if request.filters.get("time"):
        return replace(request, demands=(*request.demands, together))
    return replace(request, preferences=(*request.preferences, together)) if request.filters.get("day") else request


def require_same_venue(request: SearchRequest) -> SearchRequest:
    """Exclude listings that run at the requested time only at venues outside the radius."""
    radius = request.radius
    if radius is None or not (request.wanted_codes("day") or request.wanted_codes("time")):
        return request
    # A hit's distance is to its nearest venue that runs at the requested time.
    hits = iter_hits(replace(request, demands=(*request.demands, _AT_SEVERAL_VENUES), sort="az"))
    return replace(request, excluded=frozenset(hit.id for hit in hits if (hit.distance_miles or 0) > radius))


def recount_facets(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Count each time of day on the selected days only, and each day at the selected times.

    `request` has not been through `require_same_session`.
    """
    facets = dict(result.facets)
    for facet, other, codes in (("day", "time", DAYS), ("time", "day", tuple(DAY_PARTS))):
        if not request.wanted_codes(other) or not (request.filters.get(facet) or request.filters.get(other)):
            continue
        kept = tuple(item for item in request.preferences if not item.is_overridden_by_facet(facet))
        choices = [replace(request, filters={**request.filters, facet: (code,)}, preferences=kept) for code in codes]
        totals = engine().totals([require_same_session(choice) for choice in choices])
        ordered = sorted((-total, code) for code, total in zip(codes, totals, strict=True) if total)
        facets[facet] = tuple(FacetCount(code, -total) for total, code in ordered)
    return replace(result, facets={facet: facets[facet] for facet in FACETS if facets.get(facet)})
