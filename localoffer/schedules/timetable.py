"""When a listing is on and where, and on which of these days it is not."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date, time

from localoffer.lib.formatting import clock
from localoffer.models import Location, LocationType, Schedule, Service, ServiceAtLocation
from localoffer.schedules.occurrences import weekdays
from signpost.dates import format_weekday_day_month


@dataclass(frozen=True, slots=True)
class NotOn:
    """A cancelled day. Where the listing is on at several times, with the one that is cancelled: others may be on."""

    day: date
    opens: time | None
    place: str

    def __str__(self) -> str:
        """`Saturday 3 January, 10am, Moat House`."""
        return ", ".join(
            filter(None, (format_weekday_day_month(self.day), clock(self.opens) if self.opens else "", self.place))
        )


def cancelled(
    service: Service, today: date, *, places: Collection[ServiceAtLocation] | None = None
) -> tuple[NotOn, ...]:
    """The days to come on which a listing (fetched `with_parts`, masked) would be on and is not, in order, everywhere or
    only at `places`."""
    times = timetable(service, places)
    found = {
        NotOn(day, each.opens_at if len(times) > 1 else None, place)
        for each, place in times
        for day in map(date.fromisoformat, each.except_dates or ())
        if day >= today and _is_a_day_of(each, day)
    }
    return tuple(sorted(found, key=lambda each: (each.day, str(each.opens))))


def _is_a_day_of(schedule: Schedule, day: date) -> bool:
    """Whether it could be on then: days that were cancelled stay with it when it moves from Saturday to Sunday."""
    named = weekdays(schedule.byday)
    return not named or day.weekday() in named


def timetable(service: Service, places: Collection[ServiceAtLocation] | None = None) -> list[tuple[Schedule, str]]:
    """The schedules of a listing, everywhere or only at `places`, each with the name of its place where there is more
    than one."""
    at = service.places.all() if places is None else places
    return [(each, "") for each in service.schedules.all()] + [
        (each, _short_name(place.location) if len(at) > 1 else "") for place in at for each in place.schedules.all()
    ]


def _short_name(location: Location) -> str:
    """What to call a place beside a time."""
    if location.location_type == LocationType.VIRTUAL:
        return location.public_name or "online or by phone"
    return location.public_name or location.label
