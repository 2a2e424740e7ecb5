"""Say whether a place is open on a day, and if not, when it next is."""

from collections.abc import Sequence
from copy import copy
from datetime import date, datetime, time, timedelta

from localoffer.listings.cards import SCHOOL_DATES, summarise
from localoffer.models import Schedule
from localoffer.schedules.descriptions import is_upcoming, join_with_and
from localoffer.schedules.occurrences import Occurrence, SchoolCalendar, get_horizon, occurrences_of
from signpost.caching.expiry import has_passed
from signpost.dates import format_hours, format_time, format_weekday_day_month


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
            if not _has_closed(session, now):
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


def describe_hours(
    schedules: Sequence[Schedule], now: datetime, calendar: SchoolCalendar, chosen_day: date | None = None
) -> str:
    """Return text such as "Open today, 9am to 5pm". Times that give no dates are shown as they were written."""
    today = now.date()
    first = chosen_day or today
    current = [schedule for schedule in schedules if is_upcoming(schedule, first)]
    sessions = []
    for schedule in current:
        sessions += occurrences_of(schedule, on=first, calendar=calendar, days=get_horizon([schedule], first))
    upcoming = [session for session in sessions if not _has_closed(session, now)]
    if first > today:
        upcoming = [session for session in upcoming if session.starts.date() >= first]
    if not upcoming:
        written = "; ".join(schedule.description for schedule in current if schedule.description)
        return summarise(written) or "Check opening times before you go"

    if still_open := [_get_end(session) for session in upcoming if session.starts.date() < today]:
        return f"Open now, until {format_time(max(still_open))}"

    day = min(session.starts for session in upcoming).date()
    hours = _list_hours([session for session in upcoming if session.starts.date() == day])
    text = f"{_describe_day(day, today, chosen_day)}, {join_with_and(hours)}"
    if calendar.is_public_holiday(day):
        return f"{text}. Bank holiday hours may differ"
    if not all(calendar.is_certain(schedule.season, day) for schedule in current):
        return f"{text}. {SCHOOL_DATES}"
    return text


def _has_closed(session: Occurrence, now: datetime) -> bool:
    return session.ends is not None and has_passed(session.ends, now)


def _describe_day(day: date, today: date, chosen_day: date | None) -> str:
    if day == today:
        return "Open today"
    opening = "Open" if day == chosen_day else "Next open"
    if day == today + timedelta(days=1):
        return f"{opening} tomorrow"
    return f"{opening} {format_weekday_day_month(day)}"


def _list_hours(sessions: list[Occurrence]) -> list[str]:
    """Leave out a session that falls within another, as a quiet hour does within the opening hours."""
    latest_end_first = sorted(sessions, key=_get_end, reverse=True)
    shown: list[Occurrence] = []
    for session in sorted(latest_end_first, key=lambda session: session.starts):
        if not shown or _get_end(session) > _get_end(shown[-1]):
            shown.append(session)
    return [_format_hours(session) for session in shown]


def _get_end(session: Occurrence) -> datetime:
    return session.ends or session.starts


def _format_hours(session: Occurrence) -> str:
    if session.ends is None:
        return f"from {format_time(session.starts)}"
    return format_hours(session.starts.time(), session.ends.time())
