"""Work out whether a place is open on a day."""

from collections.abc import Sequence
from copy import copy
from datetime import date, datetime, time

from localoffer.cards.hours import has_closed
from localoffer.models import Schedule
from localoffer.schedules.descriptions import is_upcoming
from localoffer.schedules.occurrences import SchoolCalendar, occurrences_of


def check_days(
    schedules: Sequence[Schedule], days: Sequence[date], now: datetime, calendar: SchoolCalendar
) -> dict[date, bool | None]:
    """Return whether a place is open on each of the days, or None if that is unsure. Today counts until it closes."""
    first = min(days)
    length = (max(days) - first).days
    current = [schedule for schedule in schedules if is_upcoming(schedule, first)]
    dated = [schedule for schedule in current if _has_dates(schedule)]
    open_days = set()
    for schedule in dated:
        for session in occurrences_of(_with_start_time(schedule), on=first, calendar=calendar, days=length):
            if not has_closed(session, now):
                open_days.add(session.starts.date())

    has_unknown_hours = not schedules or len(dated) < len(current)
    seasons = {schedule.season for schedule in dated}
    answers: dict[date, bool | None] = {}
    for day in days:
        if day in open_days:
            # Many places close on a bank holiday without saying so.
            answers[day] = None if calendar.is_public_holiday(day) else True
        elif has_unknown_hours or not all(calendar.is_certain(season, day) for season in seasons):
            answers[day] = None
        else:
            answers[day] = False
    return answers


def _has_dates(schedule: Schedule) -> bool:
    if schedule.freq:
        return bool(schedule.byday or schedule.bymonthday or schedule.dtstart)
    return bool(schedule.opens_at and (schedule.valid_from or schedule.dtstart))


def _with_start_time(schedule: Schedule) -> Schedule:
    """Give "Every day, dawn to dusk" a start time, without which it has no sessions."""
    if schedule.opens_at is not None:
        return schedule
    timed = copy(schedule)
    timed.opens_at = time.min
    return timed
