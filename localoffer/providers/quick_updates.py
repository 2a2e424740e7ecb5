"""What is done in two taps: a date cancelled or put back, full, space, closed for now, open again."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from localoffer.lib import clusters
from localoffer.models import Service, Status
from localoffer.providers.editable_fields import TIMES, Value
from localoffer.schedules.occurrences import SchoolCalendar, planned
from search.lib import dates as date_utils

MOST_DATES = 100  # more than a term of a daily club
MOST_WEEKS = 520


@dataclass(frozen=True, slots=True)
class Date:
    """One date to come. `code` tells it from all others of the listing."""

    code: str
    schedule: int
    starts: datetime
    place: str
    is_cancelled: bool


def dates(service: Service, *, now: datetime, calendar: SchoolCalendar) -> list[Date]:
    """The next dates of `service` (with its parts), those that are cancelled among them."""
    places = clusters.parts(service, "places")
    found = []
    for schedule in TIMES.parts(service):
        place = schedule.service_at_location if schedule.service_at_location_id and len(places) > 1 else None
        name = (place.location.public_name or place.location.label) if place else ""
        for each in planned(schedule, on=now.date(), calendar=calendar)[:MOST_DATES]:
            if each.starts >= now:
                code = f"{schedule.pk}:{each.starts.date().isoformat()}"
                found.append(Date(code, schedule.pk, each.starts, name, each.is_cancelled))
    return sorted(found, key=lambda date: (date.starts, date.place, date.schedule))[:MOST_DATES]


def cancelled(service: Service, date: Date, *, is_on: bool = False) -> dict[str, Value]:
    """Cancels `date`, or puts it back (`is_on`). Pressed twice it is the same, since phones send a tap twice."""
    schedule = next(each for each in TIMES.parts(service) if each.pk == date.schedule)
    day, others = date.starts.date().isoformat(), set(schedule.except_dates or [])
    return {f"dates-{date.schedule}": sorted(others - {day} if is_on else others | {day})}


def closed() -> dict[str, Value]:
    return {"status": Status.TEMPORARILY_CLOSED.value}


def _places(is_open: bool) -> Callable[[int | None], dict[str, Value]]:
    def said(weeks: int | None) -> dict[str, Value]:
        today = date_utils.today().isoformat()
        return {"waiting_open": is_open, "waiting_weeks": weeks, "waiting_as_of": today}

    return said


# What the buttons of “Full / space” do, given the weeks to wait.
PLACES: dict[str, Callable[[int | None], dict[str, Value]]] = {
    "full": _places(is_open=False),
    "space": _places(is_open=True),
    "open": lambda weeks: {"status": Status.ACTIVE.value},
}


# What the buttons of each page change.
OF_DATES = ("dates", "status")
OF_PLACES = ("waiting_open", "waiting_weeks", "waiting_as_of")
