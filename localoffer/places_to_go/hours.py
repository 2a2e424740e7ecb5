"""Work out whether a place is open on a day."""

from collections.abc import Sequence
from datetime import date, datetime

from localoffer.cards.hours import has_closed
from localoffer.models import Schedule
from localoffer.schedules.descriptions import is_upcoming
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.openings import find_openings, has_open_days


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
