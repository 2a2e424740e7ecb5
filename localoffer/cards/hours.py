"""Say whether a place is open on a day, and if not, when it next is."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from localoffer.listings.cards import SCHOOL_DATES
from localoffer.models import Schedule
from localoffer.schedules.descriptions import is_upcoming, join_with_and
from localoffer.schedules.occurrences import SchoolCalendar, get_horizon
from localoffer.schedules.openings import Opening, find_openings
from signpost.caching.expiry import has_passed
from signpost.dates import format_time, format_weekday_day_month

CHECK_HOURS = "Check opening times before you go"
_SOON_DAYS = 3


def describe_opening(
    schedules: Sequence[Schedule], now: datetime, calendar: SchoolCalendar, chosen_day: date | None = None
) -> str:
    """Return text such as "Open today, 9am to 5pm", or "" if the times give no dates."""
    today = now.date()
    first = chosen_day or today
    current = [schedule for schedule in schedules if is_upcoming(schedule, first)]
    upcoming = _find_upcoming(current, first, now, calendar)
    if not upcoming:
        return ""

    if still_open := [_get_end(session) for session in upcoming if session.starts.date() < today]:
        return f"Open now, until {format_time(max(still_open))}"

    day = min(session.starts for session in upcoming).date()
    that_day = [session for session in upcoming if session.starts.date() == day]
    hours = _list_hours(that_day)
    text = f"{_describe_day(day, today, chosen_day)}, {join_with_and(hours)}"
    if calendar.is_public_holiday(day) and not any(session.never_closes for session in that_day):
        return f"{text}. Bank holiday hours may differ"
    if not all(calendar.is_certain(schedule.season, day) for schedule in current):
        return f"{text}. {SCHOOL_DATES}"
    return text


def describe_hours_on(schedules: Sequence[Schedule], day: date, calendar: SchoolCalendar) -> str:
    """Return text such as "Open 9am to 5pm", which is true whenever it is read, or "" if the day has no times."""
    sessions = find_openings(schedules, day, 0, calendar)
    hours = _list_hours([session for session in sessions if session.hours and session.starts.date() == day])
    if not hours:
        return ""
    text = f"Open {join_with_and(hours)}"
    if not all(calendar.is_certain(schedule.season, day) for schedule in schedules if is_upcoming(schedule, day)):
        return f"{text}. {SCHOOL_DATES}"
    return text


def _find_upcoming(
    schedules: Sequence[Schedule], first: date, now: datetime, calendar: SchoolCalendar
) -> list[Opening]:
    """Return the sessions from `first`. Most places open within days, so look further ahead only if none does."""
    for days in (_SOON_DAYS, get_horizon(schedules, first)):
        sessions = find_openings(schedules, first, days, calendar)
        upcoming = [session for session in sessions if session.hours and not has_closed(session, now)]
        if first > now.date():
            upcoming = [session for session in upcoming if session.starts.date() >= first]
        if upcoming:
            return upcoming
    return []


def has_closed(session: Opening, now: datetime) -> bool:
    return session.ends is not None and has_passed(session.ends, now)


def _describe_day(day: date, today: date, chosen_day: date | None) -> str:
    if day == today:
        return "Open today"
    opening = "Open" if day == chosen_day else "Next open"
    if day == today + timedelta(days=1):
        return f"{opening} tomorrow"
    return f"{opening} {format_weekday_day_month(day)}"


def _list_hours(sessions: list[Opening]) -> list[str]:
    """Leave out a session that falls within another, as a quiet hour does within the opening hours."""
    latest_end_first = sorted(sessions, key=_get_end, reverse=True)
    shown: list[Opening] = []
    for session in sorted(latest_end_first, key=lambda session: session.starts):
        if not shown or _get_end(session) > _get_end(shown[-1]):
            shown.append(session)
    return [session.hours for session in shown]


def _get_end(session: Opening) -> datetime:
    return session.ends or session.starts
