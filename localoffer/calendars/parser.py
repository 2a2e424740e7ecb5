"""Turn an iCalendar file into dates and times, and nothing else.

`reader` runs this as a script, so it imports nothing of ours. A short rule can take hours to expand, and only a process
can be stopped. `icalendar` also remembers a file's time zones, which must not reach the next provider's calendar.
"""

import json
import sys
from collections import defaultdict
from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import icalendar
import recurring_ical_events

LONDON = ZoneInfo("Europe/London")
DAY = timedelta(days=1)
MAX_DATES = 400
FREQUENCIES = {"DAILY", "WEEKLY", "MONTHLY", "YEARLY"}
# Outlook writes the second in a title, and people write the first.
CANCELLED_WORDS = ("cancelled", "canceled")

# The day, the start and the end, in ISO format. An unknown end is empty.
Times = tuple[str, str, str]


class TooManyDatesError(Exception):
    """The calendar has more dates than one session could."""


def parse_calendar(content: bytes, words: str, first: date, last: date) -> list[dict[str, Any]]:
    """Return the dates from `first` to `last` inclusive, in the form of `Schedule.calendar_dates`."""
    calendar = icalendar.Calendar.from_ical(content)
    calendar.subcomponents = [*calendar.timezones, *_select_events(calendar, words)]
    for component in calendar.walk():
        _check_rules(component)
    held = {times for event, times in _expand(calendar, words, first, last) if not _is_cancelled(event)}
    # Calendar apps cancel one date of a series by excluding it.
    for event in calendar.events:
        event.pop("EXDATE", None)
    held_starts = {times[:2] for times in held}
    cancelled = {times for _, times in _expand(calendar, words, first, last) if times[:2] not in held_starts}
    return [
        {"day": day, "opens": opens, "closes": closes, "is_cancelled": (day, opens, closes) in cancelled}
        for day, opens, closes in sorted(held | cancelled)
    ]


def _select_events(calendar: Any, words: str) -> Iterator[Any]:
    """Yield whole series, because a changed date replaces the usual one even if it is then left out."""
    by_uid = defaultdict(list)
    for event in calendar.events:
        by_uid[event.get("UID", id(event))].append(event)
    for series in by_uid.values():
        is_private = any(_is_private(event) for event in series if "RECURRENCE-ID" not in event)
        if not is_private and any(_is_wanted(event, words) for event in series):
            yield from series


def _is_private(event: Any) -> bool:
    return bool(event.get("CLASS", "PUBLIC").upper() != "PUBLIC")


def _get_title(event: Any) -> str:
    return str(event.get("SUMMARY", "")).casefold().replace("’", "'")


def _is_wanted(event: Any, words: str) -> bool:
    has_words = all(word in _get_title(event) for word in words.casefold().replace("’", "'").split())
    is_tentative = event.get("STATUS", "").upper() == "TENTATIVE"
    return has_words and not is_tentative and not _is_private(event)


def _is_cancelled(event: Any) -> bool:
    says_so = any(word in _get_title(event) for word in CANCELLED_WORDS)
    return says_so or event.get("STATUS", "").upper() == "CANCELLED"


def _check_rules(component: Any) -> None:
    """Refuse a rule that repeats within a day, before any time is spent on it."""
    if "RRULE" not in component:
        return
    for rule in component.rrules:
        has_several_times = any(len(rule.get(part, ())) > 1 for part in ("BYHOUR", "BYMINUTE", "BYSECOND"))
        if has_several_times or rule["FREQ"][0] not in FREQUENCIES:
            raise TooManyDatesError


def _expand(calendar: Any, words: str, first: date, last: date) -> list[tuple[Any, Times]]:
    found = []
    period = (datetime.combine(day, time.min, LONDON) for day in (first, last + DAY))
    for event in recurring_ical_events.of(calendar).between(*period):
        if _is_wanted(event, words):
            found += [(event, times) for times in _iter_times(event.start, event.end, first, last)]
        if len(found) > MAX_DATES:
            raise TooManyDatesError
    return found


def _iter_times(start: date, end: date, first: date, last: date) -> Iterator[Times]:
    """Yield each day of an all-day event, or the one day on which a timed event starts."""
    if isinstance(start, datetime) and isinstance(end, datetime):
        starts = _to_local(start)
        ends = _to_local(end)
        has_end = timedelta(0) < ends - starts < DAY
        yield starts.date().isoformat(), f"{starts:%H:%M}", f"{ends:%H:%M}" if has_end else ""
        return
    final_day = max(start, end - DAY)
    for ordinal in range(max(start, first).toordinal(), min(final_day, last).toordinal() + 1):
        yield date.fromordinal(ordinal).isoformat(), "00:00", "23:59"


def _to_local(moment: datetime) -> datetime:
    return moment.astimezone(LONDON) if moment.tzinfo else moment


if __name__ == "__main__":
    request = json.loads(sys.stdin.buffer.readline())
    first_day, last_day = map(date.fromisoformat, request["period"])
    try:
        answer: Any = {"dates": parse_calendar(sys.stdin.buffer.read(), request["words"], first_day, last_day)}
    except TooManyDatesError:
        answer = {"error": "too_many_dates"}
    json.dump(answer, sys.stdout)
