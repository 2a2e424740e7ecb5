"""A listing's schedules by venue, its cancellations, and those of them that a card warns of."""

import json
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date, time, timedelta

from localoffer.models import Location, LocationType, Schedule, Service, ServiceAtLocation
from localoffer.schedules.calendar_dates import split_dates
from localoffer.schedules.occurrences import weekdays
from search.query import Hit, SearchRequest
from signpost.dates import format_time, format_weekday_date, format_weekday_day_month

# Without its year, a later date reads as one that has passed.
FAR_AHEAD = timedelta(weeks=26)
_SOON = timedelta(weeks=3)
_DAYS_SHOWN = 2


@dataclass(frozen=True, slots=True)
class Cancellation:
    """A cancelled date. `opens` identifies the session if the listing has more than one schedule."""

    day: date
    opens: time | None
    place: str
    needs_year: bool = False

    def __str__(self) -> str:
        """Format as `Saturday 3 January, 10am, Moat House`."""
        day = format_weekday_date(self.day) if self.needs_year else format_weekday_day_month(self.day)
        opens = format_time(self.opens) if self.opens else ""
        return ", ".join(filter(None, (day, opens, self.place)))


def get_cancellations(
    service: Service, today: date, *, places: Collection[ServiceAtLocation] | None = None
) -> tuple[Cancellation, ...]:
    """Return a listing's upcoming cancellations in order, optionally only at `places`.

    `service` must be loaded `with_parts()` and masked.
    """
    times = get_timetable(service, places)
    cancellations = {
        Cancellation(day, item.opens_at if len(times) > 1 else None, place, needs_year=day - today > FAR_AHEAD)
        for item, place in times
        for day in map(date.fromisoformat, item.except_dates or ())
        if day >= today and _falls_on(item, day)
    }
    return tuple(sorted(cancellations, key=lambda item: (item.day, str(item.opens))))


def _falls_on(schedule: Schedule, day: date) -> bool:
    """Check the weekday, because a schedule keeps its cancelled dates when it moves from Saturday to Sunday."""
    named = weekdays(schedule.byday)
    return not named or day.weekday() in named


def get_timetable(service: Service, places: Collection[ServiceAtLocation] | None = None) -> list[tuple[Schedule, str]]:
    """Return (schedule, venue name) pairs, optionally only for `places`. The name is empty unless there are several
    venues.
    """
    at = service.places.all() if places is None else places
    return [(schedule, "") for schedule in split_dates(service.schedules.all())] + [
        (schedule, _short_name(place.location) if len(at) > 1 else "")
        for place in at
        for schedule in split_dates(place.schedules.all())
    ]


def _short_name(location: Location) -> str:
    if location.location_type == LocationType.VIRTUAL:
        return location.public_name or "online or by phone"
    return location.public_name or location.label


def describe_imminent_closures(cancellations: Iterable[Cancellation], today: date) -> str:
    return _join([str(cancellation) for cancellation in cancellations if cancellation.day <= today + _SOON])


def serialize_closures(cancellations: Sequence[Cancellation]) -> str:
    """Return the card's "closures" field, which the index stores as text."""
    if not cancellations:
        return ""
    return json.dumps([(cancellation.day.isoformat(), str(cancellation)) for cancellation in cancellations])


def with_requested_closures(hit: Hit, request: SearchRequest) -> Hit:
    """If the search names dates, warn of the closures on those dates instead of the imminent ones."""
    periods = [period for condition in (*request.preferences, *request.demands) for period in condition.dates]
    if not (periods and hit.card.get("closures")):
        return hit
    labels = []
    for day, label in json.loads(hit.card["closures"]):
        if any(first <= date.fromisoformat(day) <= last for first, last in periods):
            labels.append(label)
    return hit._replace(card={**hit.card, "not_on": _join(labels)})


def _join(labels: Sequence[str]) -> str:
    text = "; ".join(labels[:_DAYS_SHOWN])
    if len(labels) > _DAYS_SHOWN:
        text += " and other days"
    return text
