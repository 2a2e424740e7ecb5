"""The page's cards, its list of days and its chips."""

from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.utils.text import capfirst

from localoffer.cards.card import ListingCard, Tag, set_badges
from localoffer.cards.listings import Subject, present_listing
from localoffer.cards.text import DISTANCE_UNKNOWN
from localoffer.places_to_go.filters import PlaceFilters, get_named_days
from localoffer.places_to_go.selectors import Match
from localoffer.search.filter_form import Chip, iter_chips
from search.lib.formatting import miles
from search.query import SearchRequest
from signpost.dates import format_weekday_days


@dataclass(frozen=True, slots=True)
class _PlaceCard:
    match: Match
    card: ListingCard


def present_place(match: Match, request: SearchRequest) -> _PlaceCard:
    place = match.place
    distance = ""
    if request.near:
        distance = miles(match.miles) or DISTANCE_UNKNOWN
    card = present_listing(
        Subject.from_service(place.listing, place.card),
        distance=distance,
        schedules=place.schedules,
        day=match.day,
        asked_access=request.filters.get("access", ()),
    )
    if not match.suits_every_child:
        card = set_badges(card, card.badges, [Tag("Suits only some of the ages")])
    return _PlaceCard(match, card._replace(type_name=""))


def list_day_choices(filters: PlaceFilters, today: date) -> list[dict[str, Any]]:
    """Return the items of the Day list: the next 7 days, and any other days that are in use."""
    choices: dict[tuple[date, date], str] = {}
    for code, day in get_named_days(today).items():
        choices.setdefault((day, day), code)
    if filters.span:
        choices[filters.span] = dict(filters.query_string.parameters)["day"]
    items = [
        {"value": code, "text": capfirst(_name_days(*span, today)), "selected": span == filters.span}
        for span, code in choices.items()
    ]
    return [{"value": "", "text": "Any day"}, *items]


def list_chips(filters: PlaceFilters, today: date) -> list[Chip]:
    chips = list(iter_chips(filters.search, filters.query_string))
    if filters.span:
        chips.append(Chip("day", f"Open {_name_days(*filters.span, today)}", filters.query_string.without("day")))
    return chips


def _name_days(first: date, last: date, today: date) -> str:
    if first == last == today:
        return "today"
    if first == last == today + timedelta(days=1):
        return "tomorrow"
    return format_weekday_days(first, last, today)
