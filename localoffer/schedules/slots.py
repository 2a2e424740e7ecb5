"""The times and venues of listings' sessions, as plain rows that are cheap to count, filter and sort."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import date, datetime
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import F, QuerySet

from localoffer.models import Location, Schedule, Service
from localoffer.schedules.occurrences import SchoolCalendar, planned_occurrences

TIMETABLE_FIELDS = (
    "valid_from", "valid_to", "dtstart", "freq", "interval", "byday", "bymonthday", "opens_at", "closes_at", "season",
    "except_dates",
)  # fmt: skip


class Slot(NamedTuple):
    """One session. `name` and `venue` are not masked, so they are for sorting and comparing, never for display."""

    starts: datetime
    ends: datetime | None
    service_id: UUID
    name: str
    venue: str  # empty unless there is exactly one
    locations: tuple[Location, ...]
    reach: str
    is_certain: bool  # false if it depends on unconfirmed school dates
    is_cancelled: bool
    miles: float | None = None


def load_slots(services: QuerySet[Service], first: date, last: date, calendar: SchoolCalendar) -> list[Slot]:
    """Return the sessions of `services` from `first` to `last` inclusive, with cancelled ones, in display order."""
    slots = []
    for schedule, service_id, name, reach, locations in _iter_schedules(services, first, last):
        venue = _format_venue(locations[0]) if len(locations) == 1 else ""
        for session in planned_occurrences(schedule, on=first, calendar=calendar, days=(last - first).days):
            is_certain = calendar.is_certain(schedule.season, session.starts.date())
            slots.append(
                Slot(
                    session.starts,
                    session.ends,
                    service_id,
                    name,
                    venue,
                    locations,
                    reach,
                    is_certain,
                    session.is_cancelled,
                )
            )
    return sorted(slots, key=lambda slot: (slot.starts, slot.name, slot.venue, not slot.is_cancelled, slot.service_id))


def _iter_schedules(
    services: QuerySet[Service], first: date, last: date
) -> Iterator[tuple[Any, UUID, str, str, tuple[Location, ...]]]:
    """Yield each schedule in the date range, with its listing's ID, name and reach and the locations it applies to."""
    listings = {pk: (name, reach) for pk, name, reach in services.order_by().values_list("pk", "name", "reach")}
    keys = services.order_by().values("pk")
    venues = (
        Location.objects.filter(services__service__in=keys)
        .annotate(place_id=F("services"), service_id=F("services__service"))
        .only("location_type", "name", "city", "postal_code", "latitude", "longitude", "mask_exact_address")
        .order_by("place_id")
    )
    by_place: dict[int, Any] = {}
    by_service = defaultdict(list)
    for location in venues:
        by_place[location.place_id] = location
        by_service[location.service_id].append(location)
    schedules = Schedule.objects.between(first, last).of_services(services)
    for row in schedules.values_list("service_id", "service_at_location_id", *TIMETABLE_FIELDS, named=True):
        place = by_place.get(row.service_at_location_id)
        service_id = place.service_id if place else row.service_id
        if service_id in listings:  # it may have been published between the queries
            yield row, service_id, *listings[service_id], (place,) if place else tuple(by_service[service_id])


def _format_venue(location: Location) -> str:
    return ", ".join(filter(None, (location.public_name, location.label)))
