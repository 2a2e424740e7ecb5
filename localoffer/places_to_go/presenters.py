"""The page's cards, its filter choices, and the links that remove a filter."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from localoffer.listings.facets import VenueAccess
from localoffer.places_to_go.filters import PlaceFilters
from localoffer.places_to_go.hours import describe_hours
from localoffer.places_to_go.selectors import Match, get_places
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schools.presenters import build_distance_choices
from localoffer.search.query_string import SearchLink
from search import registry
from search.lib import dates
from search.lib.formatting import age_label, miles
from search.query import SearchRequest

# These decide whether a family can go at all, so they are always offered, and cards show them unasked.
_MAIN_ACCESS = frozenset({"step_free", "changing_places", "low_sensory_times", "secure_site"})


@dataclass(frozen=True, slots=True)
class _PlaceCard:
    match: Match
    hours: str
    access: list[tuple[str, str]]  # the text and colour of each tag


def present_place(match: Match, request: SearchRequest) -> _PlaceCard:
    place = match.place
    hours = "Temporarily closed"
    if not place.listing.is_closed:
        hours = describe_hours(place.schedules, dates.now(), school_calendar(), match.day)
    access = _iter_access_tags(place.access, request.filters.get("access", ()))
    return _PlaceCard(match, hours, list(access))


def _iter_access_tags(access: VenueAccess, chosen: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    shown = _MAIN_ACCESS.union(chosen)
    for term in registry.vocabulary("access"):
        if term.code not in shown:
            continue
        if term.code in access.yes:
            yield term.name, "green"
        elif term.code in access.no:
            yield f"{term.name}: no", "grey"
        elif term.code in access.partly:
            yield f"{term.name}: partly", "yellow"
        elif term.code in chosen:
            yield f"{term.name}: not known", "grey"


def build_choices(request: SearchRequest) -> dict[str, list[dict[str, Any]]]:
    """Return each field's items for the Design System's macros, leaving out most that no place has."""
    access = set(_MAIN_ACCESS)
    costs = {"free"}
    for place in get_places():
        access |= place.access.yes
        costs |= place.costs
    access_items = _build_checkboxes("access", access, request)
    return {
        "access": sorted(access_items, key=lambda item: item["value"] not in _MAIN_ACCESS),
        "cost": _build_checkboxes("cost", costs, request),
        "miles": build_distance_choices(request.miles),
    }


def _build_checkboxes(facet: str, offered: set[str], request: SearchRequest) -> list[dict[str, Any]]:
    chosen = request.filters.get(facet, ())
    return [
        {"value": term.code, "text": term.name, "checked": term.code in chosen}
        for term in registry.vocabulary(facet)
        if term.code in offered or term.code in chosen
    ]


def iter_removal_links(filters: PlaceFilters) -> Iterator[SearchLink]:
    request = filters.search.request
    query_string = filters.query_string
    if request.near:
        yield SearchLink(f"Near {request.near.label}", query_string.without("near").without("miles").href)
    if request.radius is not None:
        yield SearchLink(f"Within {miles(request.radius)}", query_string.without("miles").href)
    if request.age is not None:
        yield SearchLink(age_label(request.age), query_string.without("age").href)
    for facet in ("access", "cost"):
        for term in registry.vocabulary(facet):
            if term.code in request.filters.get(facet, ()):
                yield SearchLink(term.name, query_string.without(facet, term.code).href)
