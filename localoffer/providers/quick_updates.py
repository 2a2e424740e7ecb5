"""Quick updates: cancel or reinstate a date, mark a listing as full or with spaces, and close or reopen it."""

from copy import copy
from dataclasses import dataclass
from datetime import datetime

from localoffer.exceptions import ActionError
from localoffer.lib import clusters
from localoffer.lib.values.waits import read_wait
from localoffer.models import Schedule, Service, Status
from localoffer.providers.editable_fields import TIMES, Value
from localoffer.schedules.calendar_dates import split_dates
from localoffer.schedules.occurrences import SchoolCalendar, get_horizon, planned_occurrences
from signpost import settable_clock as date_utils

MAX_DATES = 100  # more than a term of a daily club
MAX_WEEKS = 520
AVAILABILITY_ACTIONS = ("space", "waiting", "full", "open")
STATUS_VALUES = {"open": {"status": Status.ACTIVE.value}, "closed": {"status": Status.TEMPORARILY_CLOSED.value}}
# The fields that each page of buttons changes.
DATE_FIELDS = ("dates", "status")
AVAILABILITY_FIELDS = ("waiting_open", "waiting_weeks", "waiting_as_of")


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
    schedules = split_dates(map(_drop_calendar_cancellations, TIMES.parts(service)))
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


def _drop_calendar_cancellations(schedule: Schedule) -> Schedule:
    """Return a copy without the dates that its calendar cancels, which only the calendar can reinstate."""
    trimmed = copy(schedule)
    trimmed.calendar_dates = [entry for entry in schedule.calendar_dates if not entry["is_cancelled"]]
    return trimmed


def get_cancellation_values(service: Service, date: UpcomingDate, *, is_on: bool = False) -> dict[str, Value]:
    """Return the values that cancel `date`, or reinstate it with `is_on`. Idempotent, in case of a double tap."""
    schedule = next(row for row in TIMES.parts(service) if row.pk == date.schedule)
    day = date.starts.date().isoformat()
    others = set(schedule.except_dates or [])
    return {f"dates-{date.schedule}": sorted(others - {day} if is_on else others | {day})}


def get_availability_values(service: Service, action: str, typed: str) -> dict[str, Value]:
    """Return the values for one of `AVAILABILITY_ACTIONS`. Raises ActionError if the typed weeks do not fit it."""
    if action == "open":
        return STATUS_VALUES["open"]
    weeks = _parse_weeks(typed)
    if action == "space" and weeks:
        message = "You entered a wait. Select “We have a waiting list”, or leave the box empty if you have spaces now"
        raise ActionError(message, code="spaces_with_wait")
    if action == "waiting" and not weeks:
        raise ActionError("Enter about how many weeks families wait", code="required")
    if action == "full" and weeks == 0:
        raise ActionError("If you are full, enter the wait or leave the box empty", code="full_with_no_wait")
    if action == "space" and read_wait(service.wait_time).is_stated:
        weeks = 0  # Only new weeks replace a wait that is in the note.
    today = date_utils.today().isoformat()
    return {"waiting_open": action != "full", "waiting_weeks": weeks, "waiting_as_of": today}


def _parse_weeks(typed: str) -> int | None:
    if typed and not (typed.isascii() and typed.isdigit() and int(typed) <= MAX_WEEKS):
        message = f"Enter the weeks as a number from 0 to {MAX_WEEKS}, or leave the box empty"
        raise ActionError(message, code="invalid")
    return int(typed) if typed else None
