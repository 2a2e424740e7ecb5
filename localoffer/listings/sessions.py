"""Upcoming sessions of open local activities and events, calculated from their current schedules."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from types import MappingProxyType
from uuid import UUID

from django.db.models import Prefetch, Q

from localoffer.lib.formatting import format_age_range
from localoffer.listings.cards import FLAGGED_WARNING, SCHOOL_DATES, format_cost, is_in_or_near_area
from localoffer.listings.facets import GRANTED, get_cost_codes
from localoffer.models import Flag, Kind, Location, Reach, Schedule, Service, Status
from localoffer.models.services import ServiceQuerySet
from localoffer.privacy.masking import get_text_masker
from localoffer.schedules.occurrences import HORIZON, SchoolCalendar, planned_occurrences
from search.query import Near
from signpost.geo import miles_between

ACTIVITY_KINDS = (Kind.ACTIVITY, Kind.EVENT)
DAYS_IN_WEEK = 7


@dataclass(frozen=True, slots=True)
class ListingSession:
    """One session of a listing.

    `place` is empty unless there is exactly one venue. `miles` is the distance to the nearest venue, if the user
    gave a location and the listing is venue-based.
    """

    starts: datetime
    ends: datetime | None
    title: str
    href: str
    place: str = ""
    ages: str = ""
    cost: str = ""
    is_full: bool = False
    miles: float | None = None
    is_public_holiday: bool = False  # many venues close without saying so
    doubt: str = ""
    is_cancelled: bool = False
    service_id: UUID | None = field(default=None, compare=False)
    location_ids: tuple[UUID, ...] = field(default=(), compare=False)


@dataclass(frozen=True, slots=True)
class Day:
    """The sessions on one day."""

    on: date
    sessions: tuple[ListingSession, ...]

    @property
    def is_public_holiday(self) -> bool:
        return any(session.is_public_holiday for session in self.sessions)


@dataclass(frozen=True, slots=True)
class SessionFilters:
    """Filters for sessions. `filters` maps "need", "cost" and "access" to facet codes, as in a search request."""

    near: Near | None = None
    miles: float | None = None
    age: float | None = None
    filters: Mapping[str, tuple[str, ...]] = field(default_factory=lambda: MappingProxyType({}))


NO_FILTERS = SessionFilters()


def get_week(now: datetime, calendar: SchoolCalendar) -> tuple[Day, ...]:
    """Return the days with sessions, from today to six days ahead."""
    first = now.date()
    sessions = get_sessions(first, first + timedelta(days=DAYS_IN_WEEK - 1), now=now, calendar=calendar)
    return group_by_day(sessions)


def get_weekend_sessions(days: Iterable[Day], today: date) -> tuple[ListingSession, ...]:
    """Return each listing's next session this weekend, from the `days` that `get_week()` returned."""
    first, last = get_weekend_dates(today)
    return tuple(first_per_listing(session for day in days if first <= day.on <= last for session in day.sessions))


def get_weekend_dates(today: date) -> tuple[date, date]:
    """Return the first and last day of the coming weekend, or of what is left of it."""
    first = today + timedelta(days=max(0, 5 - today.weekday()))
    return first, first + timedelta(days=6 - first.weekday())


def get_sessions(
    first: date, last: date, *, now: datetime, calendar: SchoolCalendar, narrowed: SessionFilters = NO_FILTERS
) -> list[ListingSession]:
    """Return the sessions from `first` to `last` inclusive that are not cancelled and have not ended."""
    sessions = get_sessions_with_cancelled(first, last, now=now, calendar=calendar, narrowed=narrowed)
    return [session for session in sessions if not session.is_cancelled]


def get_sessions_with_cancelled(
    first: date, last: date, *, now: datetime, calendar: SchoolCalendar, narrowed: SessionFilters = NO_FILTERS
) -> list[ListingSession]:
    """Like `get_sessions()`, but include cancelled sessions, which calendar clients need."""
    services = _apply_filters(_get_open_listings().filter(kind__in=ACTIVITY_KINDS), narrowed)
    cost_codes = narrowed.filters.get("cost", ())
    sessions = {
        session
        for service in _with_schedules(services, first, last)
        if not cost_codes or get_cost_codes(service, first) & set(cost_codes)
        for session in _iter_nearby_sessions(service, first, last, now, calendar, narrowed)
    }
    return sorted(sessions, key=lambda item: (item.starts, item.title, item.place, not item.is_cancelled))


def get_listing_sessions(service: Service, *, now: datetime, calendar: SchoolCalendar) -> list[ListingSession]:
    """Return one listing's upcoming sessions, including cancelled ones, whatever its type or area.

    The list is empty if the listing is closed or reported as closed.
    """
    first = now.date()
    last = first + timedelta(days=HORIZON)
    services = _with_schedules(_get_open_listings().filter(pk=service.pk), first, last)
    sessions = {
        session
        for item in services
        for schedule, locations in _iter_schedules(item)
        for session in _expand_schedule(item, schedule, locations, first, last, now, calendar, None)
    }
    return sorted(sessions, key=lambda item: (item.starts, item.place, not item.is_cancelled))


def group_by_day(sessions: Iterable[ListingSession]) -> tuple[Day, ...]:
    """Group sorted sessions by date."""
    days: dict[date, list[ListingSession]] = {}
    for session in sessions:
        days.setdefault(session.starts.date(), []).append(session)
    return tuple(Day(day, tuple(day_sessions)) for day, day_sessions in days.items())


def first_per_listing(sessions: Iterable[ListingSession]) -> Iterator[ListingSession]:
    """Yield the first session of each listing."""
    seen: set[str] = set()
    for session in sessions:
        if session.href not in seen:
            seen.add(session.href)
            yield session


def _get_open_listings() -> ServiceQuerySet:
    """Return open public listings, except those whose provider has reported them closed."""
    ended = Flag.objects.reported_closed().values("service")
    return Service.objects.published().filter(status=Status.ACTIVE).exclude(pk__in=ended)


def _apply_filters(services: ServiceQuerySet, narrowed: SessionFilters) -> ServiceQuerySet:
    if narrowed.age is not None:
        services = services.for_age(narrowed.age)
    if needs := narrowed.filters.get("need"):
        services = services.about("need", needs)
    return services.with_access(narrowed.filters.get("access", ()), GRANTED)


def _with_schedules(services: ServiceQuerySet, first: date, last: date) -> ServiceQuerySet:
    """Filter to listings with a schedule in the date range, and prefetch the data for their sessions."""
    schedules = Schedule.objects.between(first, last)
    return (
        services.with_secrets()
        .filter(Q(pk__in=schedules.values("service")) | Q(pk__in=schedules.values("service_at_location__service")))
        .prefetch_related(
            Prefetch("schedules", queryset=schedules),
            "cost_options",
            Prefetch("places__schedules", queryset=schedules),
            "places__cost_options",
        )
    )


def _iter_schedules(service: Service) -> Iterator[tuple[Schedule, list[Location]]]:
    """Yield each schedule with the locations it applies to."""
    places = list(service.places.all())
    for schedule in service.schedules.all():
        yield schedule, [place.location for place in places]
    for place in places:
        for schedule in place.schedules.all():
            yield schedule, [place.location]


def _iter_nearby_sessions(
    service: Service, first: date, last: date, now: datetime, calendar: SchoolCalendar, narrowed: SessionFilters
) -> Iterator[ListingSession]:
    """Yield sessions in or next to the area and within the radius. As in search, the radius applies only to
    venue-based listings.
    """
    is_anywhere = service.reach != Reach.PLACE
    for schedule, locations in _iter_schedules(service):
        known = [location for location in locations if location.outcode]
        if known and not any(is_in_or_near_area(location) for location in known):
            continue
        miles = None if is_anywhere else _get_nearest_distance(locations, narrowed.near)
        limited = narrowed.near is not None and narrowed.miles is not None and not is_anywhere
        if limited and (miles is None or miles > (narrowed.miles or 0)):
            continue
        yield from _expand_schedule(service, schedule, locations, first, last, now, calendar, miles)


def _expand_schedule(
    service: Service,
    schedule: Schedule,
    locations: list[Location],
    first: date,
    last: date,
    now: datetime,
    calendar: SchoolCalendar,
    miles: float | None,
) -> Iterator[ListingSession]:
    mask = get_text_masker(service)
    warning = FLAGGED_WARNING if service.flagged_on else ""
    title, href = mask(service.name), service.get_absolute_url()
    for session in planned_occurrences(schedule, on=first, calendar=calendar, days=(last - first).days):
        if (session.ends or session.starts) > now:
            yield ListingSession(
                session.starts,
                session.ends,
                title,
                href,
                place=mask(_format_venue(locations[0])) if len(locations) == 1 else "",
                ages=format_age_range(service.minimum_age, service.maximum_age, service.maximum_age_with_plan),
                cost=mask(format_cost(service, session.starts.date())),
                is_full=service.waiting_open is False,
                miles=miles,
                is_public_holiday=calendar.is_public_holiday(session.starts.date()),
                doubt=warning or ("" if calendar.is_certain(schedule.season, session.starts.date()) else SCHOOL_DATES),
                is_cancelled=session.is_cancelled,
                service_id=service.pk,
                location_ids=tuple(location.pk for location in locations),
            )


def _get_nearest_distance(locations: list[Location], near: Near | None) -> float | None:
    points = [location.get_distance_point() for location in locations]
    return min((miles_between(near.point, point) for point in points if near and point), default=None) if near else None


def _format_venue(location: Location) -> str:
    return ", ".join(filter(None, (location.public_name, location.label)))
