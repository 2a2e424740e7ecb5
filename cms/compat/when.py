"""Adapters for the readers of days and times in releases 3 and 4."""

from calendar import monthrange
from collections.abc import Collection, Sequence
from datetime import date, time

from localoffer.when.dates import resolve_dates
from localoffer.when.grammar import find_parts
from localoffer.when.reader import read_when
from localoffer.when.types import Kind, Session
from search.lib.dates import today
from signpost.dates import format_date


def parse_sessions(text: str) -> list[Session]:
    reading = read_when(text)
    return reading.sessions if reading.is_sure else []


def parse_start_and_end(opens: str, closes: str) -> dict[str, str]:
    text = " to ".join(filter(None, (opens, closes)))
    reading = read_when(text[1:] if closes and text.startswith("07:") else text)
    sessions = reading.sessions
    if len(sessions) != 1 or sessions[0].keys() - {"opens_at", "closes_at"}:
        return {}
    hours = sessions[0]
    is_overnight = closes and hours.get("closes_at", "24:00") < "12:00" < hours["opens_at"]
    if not (reading.is_sure or is_overnight):
        return {}
    return hours if opens or "closes_at" in hours else {"closes_at": hours["opens_at"]}


def parse_times(text: str, parts_of_day: Sequence[str] = ()) -> tuple[time, ...] | None:
    hours = parse_start_and_end(" ".join((*parts_of_day, text)), "")
    return tuple(map(time.fromisoformat, hours.values())) or None


def parse_hours(text: str) -> tuple[time, time] | None:
    hours = parse_times(text) or ()
    return (hours[0], hours[1]) if len(hours) > 1 else None


def parse_period(text: str) -> Session | None:
    parts = [part for part in find_parts(text) if part.kind != Kind.FROM]
    if [part.kind for part in parts] != [Kind.PERIOD]:
        return None
    ends = {name: end for name, end in zip(("valid_from", "valid_to"), parts[0].value, strict=True) if end}
    days, doubt = resolve_dates(list(ends.values()))
    return None if doubt else dict(zip(ends, map(str, days), strict=True))


def spell_out_dates(text: str, other_dates: Collection[date]) -> list[str]:
    parts = find_parts(text)
    if len(parts) != 1 or parts[0].kind not in (Kind.DATES, Kind.PERIOD) or None in parts[0].value:
        return []
    days, doubt = resolve_dates(parts[0].value, other_dates=other_dates)
    if doubt:
        return []
    written = [format_date(day) for day in days]
    return [" to ".join(written)] if parts[0].kind == Kind.PERIOD else written


def find_next_months(first_month: int, last_month: int) -> tuple[date, date]:
    """Return the first and last days of the current or next run of these months."""
    last_year = today().year + (last_month < today().month)
    first_year = last_year - (first_month > last_month)
    _, last_day = monthrange(last_year, last_month)
    return date(first_year, first_month, 1), date(last_year, last_month, last_day)
