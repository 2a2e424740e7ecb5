"""Find public places to go by distance, age, access, cost and day."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from math import inf
from typing import TypeVar
from uuid import UUID

from localoffer.cards.hours import has_closed
from localoffer.cards.text import build_card_text, build_venue_text
from localoffer.listings.cards import format_cost
from localoffer.listings.facets import VenueAccess, get_access_by_venue, get_cost_codes, get_schedules
from localoffer.listings.loading import SUMMARY_FIELDS, load_text_maskers, load_with_content
from localoffer.models import Flag, Kind, LocationType, Schedule, Service, ServiceAtLocation
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.privacy.masking import masked
from localoffer.schedules.descriptions import is_upcoming
from localoffer.schedules.details import includes_age
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.openings import Opening, find_openings, has_open_days
from localoffer.schedules.school_calendar import school_calendar
from search.documents import Point
from search.query import SearchRequest
from signpost import settable_clock
from signpost.caching.lookups import cache_each_until_changed, cache_until_changed
from signpost.geo import miles_between

_Item = TypeVar("_Item")


@dataclass(frozen=True, slots=True)
class _Details:
    listing: Service
    costs: set[str]
    access: dict[int | None, VenueAccess]  # by `PlaceToGo.venue_id`


@dataclass(frozen=True, slots=True, eq=False)
class PlaceToGo:
    """A listing at one of its venues, if it has any. Finding it by day, age or distance needs only these fields.

    The properties need the whole listing. Call `load_details()` before reading them for many places.
    """

    summary: Service  # has only `SUMMARY_FIELDS`, and is not masked
    name: str  # masked
    schedules: list[Schedule]  # not masked
    venue_id: int | None = None
    location_id: UUID | None = None
    point: Point | None = None

    @property
    def _details(self) -> _Details:
        return _load_details([self.summary.pk], settable_clock.today())[self.summary.pk]

    @property
    def listing(self) -> Service:
        """The masked listing, with the parts that a card reads."""
        return self._details.listing

    @property
    def venue(self) -> ServiceAtLocation | None:
        return next((venue for venue in self.listing.places.all() if venue.pk == self.venue_id), None)

    @property
    def costs(self) -> set[str]:
        return self._details.costs

    @property
    def access(self) -> VenueAccess:
        return self._details.access.get(self.venue_id, VenueAccess())

    @property
    def card(self) -> Mapping[str, str]:
        return _build_card(self, settable_clock.today())


@dataclass(frozen=True, slots=True)
class Match:
    """A place that no filter rules out. It is unsure if a filtered fact is unknown, or only partly true."""

    place: PlaceToGo
    miles: float | None
    is_unsure: bool
    day: date | None = None  # the day that the family chose
    suits_every_child: bool = True
    is_open_today: bool = False  # set only if the family chose no day


def has_places() -> bool:
    return _has_places(settable_clock.today())


def get_places() -> list[PlaceToGo]:
    if not has_places():  # the menu has already asked
        return []
    return _load_places(settable_clock.today())


def load_details(places: Iterable[PlaceToGo]) -> None:
    """Load the places' whole listings together."""
    _load_details((place.summary.pk for place in places), settable_clock.today())


def find_venues(request: SearchRequest, days: Sequence[date] = ()) -> list[Match]:
    """Return sure matches first. Each group is nearest first if there is a location, and otherwise by name."""
    matches = _match_venues(request)
    if days:
        matches = _keep_first_open_day(_group_by_open_day(matches, days))
    return sorted(matches, key=_get_rank)


def _keep_first_open_day(by_day: Mapping[date, list[Match]]) -> list[Match]:
    """Return each venue once, on the first day that it is sure to be open, or else may be."""
    every_day = [match for matches in by_day.values() for match in matches]
    first: dict[PlaceToGo, Match] = {}
    for match in sorted(every_day, key=lambda match: match.is_unsure):
        first.setdefault(match.place, match)
    return list(first.values())


def find_places(request: SearchRequest, days: Sequence[date] = ()) -> list[Match]:
    """Return each listing once, at its best venue. Without days, the places that are open today come first."""
    venues = find_venues(request, days)
    if days:
        return _keep_best_venues(venues)
    return _keep_best_venues([*_find_open_today(venues), *venues])


def _find_open_today(venues: Iterable[Match]) -> list[Match]:
    """Places that suit the family equally well take turns to lead, unless they have a waiting list."""
    today = settable_clock.today()
    sure = [match for match in _group_by_open_day(venues, [today])[today] if not match.is_unsure]
    matches = [replace(match, day=None, is_open_today=True) for match in rotate_by_day(sure, today)]
    return sorted(matches, key=lambda match: (_get_fit(match), match.place.summary.availability.must_wait))


def rotate_by_day(items: Sequence[_Item], day: date, step: int = 1) -> list[_Item]:
    """Return the items from a starting point that moves on by `step` each day."""
    if not items:
        return []
    start = day.toordinal() * step % len(items)
    return [*items[start:], *items[:start]]


def find_places_by_day(request: SearchRequest, days: Sequence[date]) -> dict[date, list[Match]]:
    """Return `find_places()` for each of the days, reading each place's hours once."""
    by_day = _group_by_open_day(_match_venues(request), days) if days else {}
    return {day: _keep_best_venues(sorted(matches, key=_get_rank)) for day, matches in by_day.items()}


def count_closed_today() -> int:
    """Count the openings that have ended today. The time of day changes the matches in no other way."""
    now = settable_clock.now()
    return sum(has_closed(opening, now) for opening in _get_openings(now.date()))


@cache_until_changed
def _get_openings(day: date) -> list[Opening]:
    schedules = [schedule for place in get_places() for schedule in place.schedules]
    return find_openings(schedules, day, 0, school_calendar())


def _keep_best_venues(ranked: Iterable[Match]) -> list[Match]:
    best: dict[UUID, Match] = {}
    for match in ranked:
        best.setdefault(match.place.summary.pk, match)
    return list(best.values())


def _match_venues(request: SearchRequest) -> list[Match]:
    places = get_places()
    if request.filters.keys() & {"cost", "access"}:
        load_details(places)
    matches = []
    for place in places:
        miles = None
        if request.near and place.point:
            miles = miles_between(request.near.point, place.point)
        limits = (place.summary.minimum_age, place.summary.widest_age)
        suited = [includes_age(limits, age) for age in request.ages]
        if suited and not any(suited):
            continue
        answers = set(_check_filters(place, miles, request))
        if False not in answers:
            matches.append(Match(place, miles, is_unsure=None in answers, suits_every_child=all(suited)))
    return matches


def _group_by_open_day(matches: Iterable[Match], days: Sequence[date]) -> dict[date, list[Match]]:
    now = settable_clock.now()
    calendar = school_calendar()
    by_day: dict[date, list[Match]] = {day: [] for day in days}
    for match in matches:
        if match.place.summary.is_closed:
            continue
        for day, is_open in check_days(match.place.schedules, days, now, calendar).items():
            if is_open is not False:
                is_unsure = match.is_unsure or is_open is None
                by_day[day].append(Match(match.place, match.miles, is_unsure, day, match.suits_every_child))
    return by_day


def _check_filters(place: PlaceToGo, miles: float | None, request: SearchRequest) -> Iterator[bool | None]:
    """Yield whether the place passes each filter, or None if that is unsure."""
    if request.radius is not None:
        yield None if miles is None else miles <= request.radius
    if costs := request.filters.get("cost"):
        yield _check_cost(place, costs)
    for code in request.filters.get("access", ()):
        yield place.access.meets(code)


def _check_cost(place: PlaceToGo, codes: tuple[str, ...]) -> bool | None:
    if place.costs.intersection(codes):
        return True
    return False if format_cost(place.listing, settable_clock.today()) else None


def _get_rank(match: Match) -> tuple[bool, bool, bool, float, str]:
    return *_get_fit(match), match.place.name.casefold()


def _get_fit(match: Match) -> tuple[bool, bool, bool, float]:
    miles = inf if match.miles is None else match.miles
    return match.is_unsure, match.place.summary.is_closed, not match.suits_every_child, miles


def _get_running() -> ServiceQuerySet:
    ended = Flag.objects.reported_closed().values("service")
    return Service.objects.published().filter(is_place_to_go=True).exclude(pk__in=ended)


@cache_until_changed
def _has_places(today: date) -> bool:
    # Every page's menu asks after an edit. Only an event can be over, and that part of the query is slow to build.
    kinds = set(_get_running().order_by().values_list("kind", flat=True).distinct())
    if kinds == {Kind.EVENT}:
        return _get_running().not_over(today).exists()
    return bool(kinds)


@cache_until_changed
def _load_places(today: date) -> list[PlaceToGo]:
    summaries = _get_running().not_over(today).only(*SUMMARY_FIELDS).order_by("name", "pk")
    listings = list(summaries.prefetch_related("schedules", "places__schedules", "places__location"))
    maskers = load_text_maskers([listing.pk for listing in listings])
    return [place for listing in listings for place in _build_places(listing, maskers[listing.pk](listing.name))]


def _build_places(listing: Service, name: str) -> Iterator[PlaceToGo]:
    venues = [venue for venue in listing.places.all() if venue.location.location_type == LocationType.PHYSICAL]
    if not venues:
        yield PlaceToGo(listing, name, get_schedules(listing))
    for venue in venues:
        point = venue.location.get_distance_point()
        yield PlaceToGo(listing, name, get_schedules(listing, [venue]), venue.pk, venue.location_id, point)


@cache_each_until_changed
def _load_details(keys: list[UUID], today: date) -> dict[UUID, _Details]:
    details = {}
    for listing in map(masked, load_with_content(Service.objects.filter(pk__in=keys).select_related("school"))):
        by_venue = get_access_by_venue(listing, today)
        access: dict[int | None, VenueAccess] = {venue.pk: answers for venue, answers in by_venue.items()}
        details[listing.pk] = _Details(listing, get_cost_codes(listing, today), access)
    return details


@cache_until_changed
def _build_card(place: PlaceToGo, today: date) -> Mapping[str, str]:
    listing = place.listing
    card = build_card_text(listing, on=today)
    if venue := place.venue:
        return {**card, **build_venue_text(listing, [venue], on=today)}
    return card


def check_days(
    schedules: Sequence[Schedule], days: Sequence[date], now: datetime, calendar: SchoolCalendar
) -> dict[date, bool | None]:
    """Return whether a place is open on each of the days, or None if that is unsure. Today counts until it closes."""
    first = min(days)
    length = (max(days) - first).days
    current = [schedule for schedule in schedules if is_upcoming(schedule, first)]
    dated = list(filter(has_open_days, current))
    openings = [opening for opening in find_openings(dated, first, length, calendar) if not has_closed(opening, now)]
    open_days = {opening.starts.date() for opening in openings}
    certain_days = {opening.starts.date() for opening in openings if opening.never_closes}

    has_unknown_hours = not schedules or len(dated) < len(current)
    seasons = {schedule.season for schedule in dated}
    answers: dict[date, bool | None] = {}
    for day in days:
        if day in open_days:
            # Many places close on a bank holiday without saying so.
            answers[day] = None if calendar.is_public_holiday(day) and day not in certain_days else True
        elif has_unknown_hours or not all(calendar.is_certain(season, day) for season in seasons):
            answers[day] = None
        else:
            answers[day] = False
    return answers
