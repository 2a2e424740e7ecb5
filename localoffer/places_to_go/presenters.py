"""The page's cards, its list of days and its chips."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.utils.text import capfirst

from localoffer.listings.facets import VenueAccess
from localoffer.places_to_go.filters import PlaceFilters, get_named_days
from localoffer.places_to_go.hours import describe_hours
from localoffer.places_to_go.selectors import Match
from localoffer.schedules.school_calendar import school_calendar
from localoffer.search.filter_form import Chip, iter_chips
from search import registry
from search.lib import dates
from search.query import SearchRequest
from signpost.dates import format_weekday_day_month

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


def list_day_choices(filters: PlaceFilters, today: date) -> list[dict[str, Any]]:
    """Return the items of the Day list: the next 7 days, and a later one that is in use."""
    choices: dict[date, str] = {}
    for code, day in get_named_days(today).items():
        choices.setdefault(day, code)
    if filters.day:
        choices[filters.day] = dict(filters.query_string.parameters)["day"]
    items = [
        {"value": code, "text": capfirst(_name_day(day, today)), "selected": day == filters.day}
        for day, code in choices.items()
    ]
    return [{"value": "", "text": "Any day"}, *items]


def list_chips(filters: PlaceFilters, today: date) -> list[Chip]:
    chips = list(iter_chips(filters.search, filters.query_string))
    if filters.day:
        chips.append(Chip("day", f"Open {_name_day(filters.day, today)}", filters.query_string.without("day")))
    return chips


def _name_day(day: date, today: date) -> str:
    if day == today:
        return "today"
    if day == today + timedelta(days=1):
        return "tomorrow"
    return format_weekday_day_month(day)
