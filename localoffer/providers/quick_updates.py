"""Quick updates: cancel or reinstate a date, mark a listing as full or with spaces, and close or reopen it."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime

from localoffer.lib import clusters
from localoffer.models import Service, Status
from localoffer.providers.editable_fields import TIMES, Value
from localoffer.schedules.occurrences import SchoolCalendar, get_horizon, planned_occurrences
from search.lib import dates as date_utils

MAX_DATES = 100  # more than a term of a daily club
MAX_WEEKS = 520


@dataclass(frozen=True, slots=True)
class UpcomingDate:
    """One upcoming session. `code` is unique within the listing."""

    code: str
    schedule: int
    starts: datetime
    place: str
    is_cancelled: bool


def get_upcoming_dates(service: Service, *, now: datetime, calendar: SchoolCalendar) -> list[UpcomingDate]:
    """Return the next dates of `service` (fetched `with_parts`), including cancelled ones."""
    places = clusters.parts(service, "places")
    schedules = TIMES.parts(service)
    days = get_horizon(schedules, now.date())
    upcoming = []
    for schedule in schedules:
        place = schedule.service_at_location if schedule.service_at_location_id and len(places) > 1 else None
        name = (place.location.public_name or place.location.label) if place else ""
        for session in planned_occurrences(schedule, on=now.date(), calendar=calendar, days=days)[:MAX_DATES]:
            if session.starts >= now:
                code = f"{schedule.pk}:{session.starts.date().isoformat()}"
                upcoming.append(UpcomingDate(code, schedule.pk, session.starts, name, session.is_cancelled))
    return sorted(upcoming, key=lambda date: (date.starts, date.place, date.schedule))[:MAX_DATES]


def get_cancellation_values(service: Service, date: UpcomingDate, *, is_on: bool = False) -> dict[str, Value]:
    """Return the values that cancel `date`, or reinstate it with `is_on`. Idempotent, in case of a double tap."""
    schedule = next(row for row in TIMES.parts(service) if row.pk == date.schedule)
    day = date.starts.date().isoformat()
    others = set(schedule.except_dates or [])
    return {f"dates-{date.schedule}": sorted(others - {day} if is_on else others | {day})}


def get_closure_values() -> dict[str, Value]:
    return {"status": Status.TEMPORARILY_CLOSED.value}


def _availability_update(is_open: bool) -> Callable[[int | None], dict[str, Value]]:
    def get_values(weeks: int | None) -> dict[str, Value]:
        today = date_utils.today().isoformat()
        return {"waiting_open": is_open, "waiting_weeks": weeks, "waiting_as_of": today}

    return get_values


# For each button, a function from the weeks to wait to the values to save.
AVAILABILITY_UPDATES: dict[str, Callable[[int | None], dict[str, Value]]] = {
    "full": _availability_update(is_open=False),
    "space": _availability_update(is_open=True),
    "open": lambda weeks: {"status": Status.ACTIVE.value},
}


# The fields that each page of buttons changes.
DATE_FIELDS = ("dates", "status")
AVAILABILITY_FIELDS = ("waiting_open", "waiting_weeks", "waiting_as_of")
