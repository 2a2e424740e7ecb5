"""Read days and times as people write them in spreadsheets, feeds and forms."""

from collections.abc import Collection
from contextlib import suppress
from datetime import date, time

from django.utils.text import capfirst

from localoffer.when.dates import add_next_year, resolve_dates
from localoffer.when.grammar import find_parts, get_clocks
from localoffer.when.groups import group_cells, select
from localoffer.when.hours import list_times
from localoffer.when.sessions import SessionBuilder
from localoffer.when.tokens import tokenise
from localoffer.when.types import Doubt, Kind, Part, Reading
from signpost.tables.dates import parse_uk_date

MAX_LENGTH = 1_000
_DOUBT_IF_UNUSED = {
    Kind.EXCEPTION: Doubt.DAYS_OFF,
    Kind.HOLIDAY: Doubt.PART_OF_YEAR,
    Kind.MONTH: Doubt.PART_OF_YEAR,
    Kind.MONTH_RANGE: Doubt.PART_OF_YEAR,
}


def read_when(*cells: str, other_dates: Collection[date] = (), likely_hours: range | None = None) -> Reading:
    """Read one text, such as “Mon 10-12; Sat 2-4pm”, or several cells about the same sessions.

    The source's `other_dates` can confirm a missing year, and `likely_hours` a missing am or pm.
    """
    if sum(map(len, cells)) > MAX_LENGTH:
        return Reading([], (Doubt.UNREAD,))
    sessions = []
    unread: list[Part] = []
    doubts: list[Doubt] = []
    for group in group_cells([cell for cell in cells if cell] or [""], doubts):
        builder = SessionBuilder(group, doubts, other_dates, likely_hours)
        built = builder.build()
        notes = select(builder.parts, Kind.LABEL, Kind.WORD, Kind.EXCEPTION, Kind.HOLIDAY, Kind.MONTH_RANGE)
        description = "\n".join(capfirst(part.text) for part in notes)
        sessions += [session | {"description": description} if notes else session for session in built]
        unread += filter(_needs_reading, builder.parts)
    doubts += [_DOUBT_IF_UNUSED.get(part.kind, Doubt.UNREAD) for part in unread]
    if len(sessions) > 1 and not all(session.keys() & {"byday", "dtstart"} for session in sessions):
        doubts.append(Doubt.NO_DAYS)
    return Reading(sessions, tuple(dict.fromkeys(doubts)))


def _needs_reading(part: Part) -> bool:
    return part.kind.is_about_time or part.kind in (Kind.WORD, Kind.UNTIL)


def parse_days(text: str) -> tuple[str, str] | None:
    """Return Open Referral UK's (freq, byday), such as ("WEEKLY", "MO,TU"), if the text gives days and nothing else."""
    reading = read_when(text)
    if reading.is_sure and [session.keys() for session in reading.sessions] == [{"freq", "byday"}]:
        return reading.sessions[0]["freq"], reading.sessions[0]["byday"]
    return None


def read_date(text: str, *, is_upcoming: bool = False) -> tuple[date | None, Doubt | None]:
    """Read a field that holds one date, such as “2 Jan 2027” or “Saturday 30 January”. Return it, or else a doubt.

    “8 Jan” is in doubt, unless the date `is_upcoming`.
    """
    with suppress(ValueError):
        return parse_uk_date(text), None
    parts = find_parts(text[:MAX_LENGTH].removesuffix("."))
    if len(parts) != 1 or parts[0].kind != Kind.DATES or len(parts[0].value) != 1:
        return None, Doubt.UNREAD
    (written,) = parts[0].value
    if is_upcoming and not written.year and not written.weekday:
        written = add_next_year(written)
    days, doubt = resolve_dates([written])
    if doubt:
        return None, doubt
    return days[0], None


def parse_time(text: str) -> time | None:
    """Parse a field that holds one time, such as “16:00”, “4pm” or “noon”. Return None for “4” or “4.30”."""
    tokens = tokenise(text.strip().removesuffix("."))
    if len(tokens) != 1 or not select(tokens, Kind.CLOCK, Kind.YEAR):
        return None
    (clock,) = get_clocks(tokens)
    times = list_times(clock)
    if len(times) > 1:
        may_be_afternoon = clock.hour < 7 and not clock.is_padded
        return None if may_be_afternoon else time(clock.hour, clock.minute)
    return next(iter(times), None)
