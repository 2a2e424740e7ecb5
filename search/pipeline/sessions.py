"""Make the age, cost, day, time of day, distance and accessibility hold for the same session at the same venue.

Facet codes describe a whole listing, so on their own they would match "Saturday morning within 1 mile" to a club
that meets nearby on Monday mornings and across town on Saturday afternoons.
"""

from collections import Counter
from collections.abc import Hashable, Iterable
from dataclasses import replace
from functools import lru_cache
from typing import cast

from search.backends import embedded_engine, engine, local_engine
from search.backends.sessions import SessionTable, asks_about_sessions
from search.backends.venues import VenueChooser, is_met_unevenly, meets
from search.documents import (
    FACETS,
    HAPPENING,
    MIXED_ACCESS,
    SCHEDULE_FACETS,
    SESSION_CODES,
    SEVERAL_VENUES,
    VARIED_SESSIONS,
)
from search.pipeline.pages import iter_hits
from search.query import AccessNeed, FacetCount, Hit, Preference, SearchRequest, SearchResult, StoredPlace

_AT_SEVERAL_VENUES = Preference("venues", (SEVERAL_VENUES,))
_WITH_MIXED_ACCESS = Preference("venues", (MIXED_ACCESS,))
_WITH_VARIED_SESSIONS = Preference("sessions", (VARIED_SESSIONS,))
_MAX_LOADED_PAGES = 500
_TIED_FACETS = {"day": "time", "time": "day"}


def require_same_session(request: SearchRequest) -> SearchRequest:
    """Make the age, cost, day, time of day and season hold for one session."""
    request = _tie_time_to_day(request)
    if not _depends_on_session(request):
        return replace(request, without_session=frozenset(), session_gaps={})
    choice = _get_varied_sessions().choose(request)
    return replace(request, without_session=choice.without_session, session_gaps=choice.session_gaps)


def _depends_on_session(request: SearchRequest) -> bool:
    return asks_about_sessions(request) and bool(_get_varied_sessions())


def _get_varied_sessions() -> SessionTable:
    """Return the sessions of every listing where some have their own ages or price."""
    index = local_engine()
    return _load_varied_sessions(cast(Hashable, index), index.version())


@lru_cache(maxsize=1)
def _load_varied_sessions(index: Hashable, version: Hashable) -> SessionTable:
    hits = iter_hits(SearchRequest(demands=(_WITH_VARIED_SESSIONS,), sort="az"), _MAX_LOADED_PAGES)
    return SessionTable({hit.id: hit.sessions for hit in hits})


def _tie_time_to_day(request: SearchRequest) -> SearchRequest:
    """Tie the time of day to the day when either is a selected filter. The parser ties those that are both typed."""
    days = request.wanted_codes("day")
    times = request.wanted_codes("time")
    if not (days and times):
        return request
    together = Preference("time", times, on_days=days)
    if request.filters.get("time"):
        return replace(request, demands=(*request.demands, together))
    return replace(request, preferences=(*request.preferences, together)) if request.filters.get("day") else request


def require_same_venue(request: SearchRequest) -> SearchRequest:
    """Exclude listings that run at the requested time only at venues outside the radius, and find access gaps."""
    request = require_access_at_venue(request)
    radius = request.radius
    names_a_time = request.wanted_codes("day") or request.wanted_codes("time")
    if radius is None or not (names_a_time or _depends_on_session(request)):
        return request
    candidates = _AT_SEVERAL_VENUES if names_a_time else _WITH_VARIED_SESSIONS
    # A hit's distance is to its nearest venue that has a matching session.
    hits = iter_hits(replace(request, demands=(*request.demands, candidates), sort="az"))
    return replace(request, excluded=frozenset(hit.id for hit in hits if (hit.distance_miles or 0) > radius))


def require_access_at_venue(request: SearchRequest) -> SearchRequest:
    """Set `access_gaps`, so that a need is met only by the venue that has the requested session and other needs."""
    if not (needs := request.access_needs):
        return request
    chooser = VenueChooser(request)
    gaps: dict[AccessNeed, set[str]] = {}
    for hit in _get_mixed_access_hits():
        if uneven := [need for need in needs if is_met_unevenly(hit.places, need)]:
            venue = chooser.choose(hit.places, hit.reach)[0]
            for need in uneven:
                if not meets(venue, need):
                    gaps.setdefault(need, set()).add(hit.id)
    return replace(request, access_gaps={need: frozenset(ids) for need, ids in gaps.items()})


def _get_mixed_access_hits() -> tuple[Hit, ...]:
    """Return every listing whose venues differ in their accessibility."""
    return _load_mixed_access_hits(local_engine().version())


@lru_cache(maxsize=1)
def _load_mixed_access_hits(version: Hashable) -> tuple[Hit, ...]:
    return tuple(iter_hits(SearchRequest(demands=(_WITH_MIXED_ACCESS,), sort="az"), _MAX_LOADED_PAGES))


def recount_facets(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Count each day, time of day, season and cost among the sessions that pass the other filters.

    Access needs are counted at the venue of the session. `request` has not been through `require_same_session`.
    """
    facets = dict(result.facets)
    chooser = VenueChooser(request)
    depends_on_venue = bool(request.access_needs and _get_mixed_access_hits())
    if chooser.has_conditions and facets.get("access"):
        facets["access"] = _recount_access(facets["access"], request, chooser)
    depends_on_session = _depends_on_session(request)
    relevant = request.cutoff.relevant if request.cutoff else None
    for facet, codes in SESSION_CODES.items():
        counts = {item.value: item.count for item in facets.get(facet, ())}
        other = _TIED_FACETS.get(facet, "")
        is_tied = request.wanted_codes(other) and (request.filters.get(facet) or request.filters.get(other))
        if is_tied or (depends_on_venue and facet != "cost"):
            stale = list(codes)
        elif depends_on_session:
            # An irrelevant listing is in no count. But selecting a day ties it to a typed time, for every listing.
            among = None if request.wanted_codes(other) else relevant
            stale = _get_varied_sessions().find_uneven_codes(request, facet, among)
            if not _uses_facet(request, facet):
                # Selecting a code can then only narrow the results, so a count of zero is already right.
                stale = [code for code in stale if code in counts]
        else:
            continue
        if stale:
            counts.update(_count_codes(request, facet, stale))
        facets[facet] = _order_counts(counts.items())
    return replace(result, facets={facet: facets[facet] for facet in FACETS if facets.get(facet)})


def _uses_facet(request: SearchRequest, facet: str) -> bool:
    return bool(request.filters.get(facet)) or any(item.filter == facet for item in request.preferences)


def _count_codes(request: SearchRequest, facet: str, codes: list[str]) -> Iterable[tuple[str, int]]:
    """Return the total that selecting each code would give."""
    kept = tuple(item for item in request.preferences if not item.is_overridden_by_facet(facet))
    choices = [replace(request, filters={**request.filters, facet: (code,)}, preferences=kept) for code in codes]
    totals = engine().totals([require_access_at_venue(require_same_session(choice)) for choice in choices])
    return zip(codes, totals, strict=True)


def _recount_access(
    counts: Iterable[FacetCount], request: SearchRequest, chooser: VenueChooser
) -> tuple[FacetCount, ...]:
    """Subtract the results that have an access code only at a venue that does not match."""
    request = require_access_at_venue(require_same_session(request))
    elsewhere: Counter[str] = Counter()
    for hit in iter_hits(replace(request, demands=(*request.demands, _WITH_MIXED_ACCESS), sort="az")):
        elsewhere.update(_get_access_codes(hit.places) - _get_access_codes(chooser.choose(hit.places, hit.reach)))
    return _order_counts((item.value, item.count - elsewhere[item.value]) for item in counts)


def _get_access_codes(places: Iterable[StoredPlace]) -> set[str]:
    return {code for place in places for code in place["access"]}


def _order_counts(totals: Iterable[tuple[str, int]]) -> tuple[FacetCount, ...]:
    ordered = sorted((-total, code) for code, total in totals if total > 0)
    return tuple(FacetCount(code, -total) for total, code in ordered)


def find_ended(request: SearchRequest) -> frozenset[str]:
    """Return the IDs of past events and, if the query asks what is on, of activities with no sessions left."""
    names_a_time = any(request.wanted_codes(facet) for facet in SCHEDULE_FACETS)
    return embedded_engine().find_ended(HAPPENING if request.wants_leisure or names_a_time else ("event",))
