"""The Places to go page."""

from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.text import capfirst
from django.views.decorators.http import require_safe
from wagtail.views import serve

from localoffer.cards.card import ListingCard, Tag, set_badges
from localoffer.cards.listings import Subject, present_listing
from localoffer.cards.text import DISTANCE_UNKNOWN
from localoffer.places_to_go.filters import PlaceFilters, get_named_days, parse_place_filters
from localoffer.places_to_go.links import is_path_taken
from localoffer.places_to_go.selectors import Match, find_places, get_places, load_details
from localoffer.search.carried import CARRIED, get_carried
from localoffer.search.filter_form import Chip, build_filter_form, iter_chips
from search.lib.formatting import miles
from search.lib.request_cache import request_cache_scope
from search.query import PAGE_SIZE, SearchRequest
from signpost import settable_clock
from signpost.dates import format_weekday_days


@require_safe
@request_cache_scope()
def places_to_go(request: HttpRequest) -> HttpResponse:
    asks_for_list = any(name in request.GET for name in (*CARRIED, "day", "page"))
    if is_path_taken() and not asks_for_list:
        response: HttpResponse = serve(request, request.path_info)
        return response

    filters = parse_place_filters(request.GET)
    query = filters.search.request
    matches = find_places(query, filters.days)
    results = Paginator(matches, PAGE_SIZE).get_page(request.GET.get("page"))
    load_details(match.place for match in results)
    context = {
        "is_empty": not get_places(),
        "filters": filters,
        "results": results,
        "total": sum(not match.is_unsure for match in matches),
        "open_today": sum(match.is_open_today for match in matches),
        "cards": [_present_place(match, query) for match in results],
        "form": build_filter_form(filters.search),
        "days": _list_day_choices(filters, settable_clock.today()),
        "chosen": _list_chips(filters, settable_clock.today()),
        "carried": get_carried(filters.search),
    }
    return render(request, "localoffer/places_to_go/index.html", context)


@dataclass(frozen=True, slots=True)
class _PlaceCard:
    match: Match
    card: ListingCard


def _present_place(match: Match, request: SearchRequest) -> _PlaceCard:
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


def _list_day_choices(filters: PlaceFilters, today: date) -> list[dict[str, Any]]:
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


def _list_chips(filters: PlaceFilters, today: date) -> list[Chip]:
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
