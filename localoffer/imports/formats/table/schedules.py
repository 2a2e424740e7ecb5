"""Read the days, dates, times and frequency in a table's row. Anything unsure goes to Check times."""

import re
from dataclasses import replace
from datetime import timedelta

from localoffer.imports.formats.table.cautions import add_row_context
from localoffer.imports.formats.table.cells import PLACEHOLDERS, split_list
from localoffer.imports.formats.table.dates import ONGOING, parse_single_date, read_date_cell, read_period
from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.formats.table.extra_sessions import split_extra_sessions
from localoffer.imports.formats.unsure import SOURCE_WORDS, unsure_session
from localoffer.when.claims import find_claims
from localoffer.when.grammar import find_parts, get_values
from localoffer.when.groups import get_weekdays
from localoffer.when.reader import MAX_LENGTH, read_when
from localoffer.when.types import Doubt, Kind, Reading, Session
from localoffer.when.words import find_likely_hours
from signpost.settable_clock import today

# An older start date is when a service opened, not the day of an event.
_RECENT = timedelta(days=365)
_DATE_DOUBTS = {Doubt.UNREAD, Doubt.DISAGREE, Doubt.NO_YEAR, Doubt.NO_END, Doubt.BAD_DATE, Doubt.PART_OF_YEAR}
_STAY = re.compile("residential|overnight|sleepover|camping", re.IGNORECASE)
_DATED = {Kind.DATES, Kind.PERIOD, Kind.MONTHLY_DAYS, Kind.REPEAT, Kind.SEASON}
_REPEATING = {Kind.DAYS, Kind.MONTHLY_DAYS, Kind.REPEAT, Kind.SEASON}


def read_schedules(entry: Entry) -> list[Session]:
    cells = _get_cells(entry)
    if not cells:
        offers, _ = split_extra_sessions(entry, [])
        return offers
    kinds = {part.kind for cell in cells.values() for part in find_parts(cell[:MAX_LENGTH])}
    reading = _read_cells(entry, cells, kinds)
    words = _join_cells(cells)
    if reading.is_sure and reading.sessions:
        schedules = [session | {SOURCE_WORDS: words} for session in reading.sessions]
    elif reading.is_sure or _has_no_set_times(words, kinds, reading):
        schedules = [{"description": words, SOURCE_WORDS: words}]
    else:
        reason = ". ".join(reading.doubts)
        entry.ask("Times", f"“{words[:60]}” is shown as written until you answer it in Check times. {reason}")
        schedules = [unsure_session(words, reading.sessions, f"{reason}.") | _get_period(reading)]
    offers, entry = split_extra_sessions(entry, reading.sessions)
    add_row_context(entry, schedules)
    # An unanswered offer must not keep a finished listing in search.
    end = {name: day for name, day in _get_period(reading).items() if name == "valid_to"}
    return schedules + [offer | end for offer in offers]


def _has_no_set_times(words: str, kinds: set[Kind], reading: Reading) -> bool:
    """Detect words such as “Always open” and “Weekdays, by appointment”, to which an editor could add nothing."""
    if Kind.NO_TIMES in kinds:
        return not any(session.keys() & {"opens_at", "valid_from"} for session in reading.sessions)
    return not any(kind.is_about_time for kind in kinds) and not any(map(str.isdigit, words))


def _get_cells(entry: Entry) -> dict[str, str]:
    """Return the row's filled cells about time, with each start joined to its end."""
    fields = {code: text for code, text in entry.fields.items() if text.casefold() not in PLACEHOLDERS}
    hours = fields.get("opens", "")
    if closes := fields.get("closes"):
        hours = f"{hours} to {closes}" if hours else f"Until {closes}"
    cells = {
        "day": fields.get("day", "").strip(";| "),
        "date": read_date_cell(entry, "date"),
        "period": read_period(entry),
        "times": fields.get("times", ""),
        "day_hours": fields.get("day_hours", ""),
        # A spreadsheet shows a typed “7:00” as 07:00, so that may still be the evening.
        "hours": hours[1:] if hours.startswith("07:") else hours,
        "frequency": fields.get("frequency", ""),
    }
    return {name: text for name, text in cells.items() if text}


def _join_cells(cells: dict[str, str]) -> str:
    """Return the words that families see, without a list of days that the other cells repeat."""
    day = cells.get("day", "")
    rest = ", ".join(dict.fromkeys(text for name, text in cells.items() if name != "day"))
    parts = find_parts(day[:MAX_LENGTH])
    if len(parts) == 1 and parts[0].kind in (Kind.DAY, Kind.DAYS):
        if get_weekdays(parts) <= get_weekdays(find_parts(rest[:MAX_LENGTH])):
            return rest
        day = ", ".join(split_list(day))
    return ", ".join(filter(None, (day, rest)))


def _read_cells(entry: Entry, cells: dict[str, str], kinds: set[Kind]) -> Reading:
    """Read the cells, allowing for what their headings say."""
    doubts = []
    start = read_date_cell(entry, "start_date")
    if start and start == read_date_cell(entry, "end_date"):
        cells = cells | {"period": f"{start} to {start}"}
    elif _has_lone_start(entry, start) and kinds.isdisjoint(_REPEATING):
        if Kind.HOURS in kinds and Kind.DAY not in kinds:
            cells = cells | {"period": start}
        else:
            doubts.append(Doubt.NO_END)
    # Under “Dates”, “Mon, Wed” may be the days of one holiday week.
    has_repeating_words = any(word in cells.get("date", "").lower() for word in ("every", "days"))
    if "date" in cells and not has_repeating_words and kinds.isdisjoint(_DATED):
        doubts.append(Doubt.NO_END)
    likely_hours = find_likely_hours(entry.fields.get("name", ""), entry.fields.get("description", ""))
    reading = read_when(*cells.values(), other_dates=entry.other_dates, likely_hours=likely_hours)
    has_assumed_days = not _names_days(cells, kinds) and any("byday" in session for session in reading.sessions)
    if has_assumed_days and ("period" in cells or _may_not_be_daily(entry)):
        doubts.append(Doubt.NO_DAYS)
    is_written_as_morning = entry.fields.get("opens", "").startswith("07:")
    if is_written_as_morning and any(session.get("opens_at", "").startswith("19:") for session in reading.sessions):
        doubts.append(Doubt.AM_OR_PM)
    return replace(reading, doubts=reading.doubts or tuple(doubts))


def _names_days(cells: dict[str, str], kinds: set[Kind]) -> bool:
    """Return whether the cells say which days, if only as in “Mon 15 to Fri 19 Feb”."""
    if not kinds.isdisjoint((Kind.DAY, *_REPEATING)):
        return True
    periods = [value for cell in cells.values() for value in get_values(find_parts(cell[:MAX_LENGTH]), Kind.PERIOD)]
    return any(end.weekday for period in periods for end in period if end)


def _may_not_be_daily(entry: Entry) -> bool:
    """Return whether the row describes one stay, or names days, beside times such as “15-19 Feb 10-3”."""
    texts = [entry.fields.get("name", ""), entry.fields.get("description", ""), *entry.notes]
    return any(_STAY.search(text) or any(claim.days for claim in find_claims(text)) for text in texts)


def _has_lone_start(entry: Entry, start: str) -> bool:
    """Return whether the start is recent or to come, and the row does not say whether the session ends."""
    day = parse_single_date(start)
    has_end = read_date_cell(entry, "end_date") or entry.fields.get("end_date", "").casefold() in ONGOING
    return day is not None and day >= today() - _RECENT and not has_end


def _get_period(reading: Reading) -> Session:
    """Return an unsure row's first and last dates, if they are not in doubt, so that its listing still ends."""
    period = {}
    for name, outermost in (("valid_from", min), ("valid_to", max)):
        days = [session.get(name, "") for session in reading.sessions]
        if days and all(days) and _DATE_DOUBTS.isdisjoint(reading.doubts):
            period[name] = outermost(days)
    return period
