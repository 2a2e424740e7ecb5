"""Read a table's row as sessions: its days, dates, times and frequency, and what its other cells say about them.

Anything unsure goes to Check times, as does a quiet hour or SEND night that a notes column mentions.
"""

import re
from dataclasses import replace
from datetime import time, timedelta

from django.utils.text import capfirst

from localoffer.imports.formats.base import join_lines
from localoffer.imports.formats.stated_dates import OTHER_CELLS
from localoffer.imports.formats.table.cells import PLACEHOLDERS, split_list
from localoffer.imports.formats.table.columns import FIELDS, SESSION
from localoffer.imports.formats.table.dates import ONGOING, parse_single_date, read_date_cell, read_period
from localoffer.imports.formats.table.entry import AGES, Entry
from localoffer.imports.formats.unsure import SOURCE_WORDS, offer_session, unsure_session
from localoffer.listings.provenance import NOTES_HEADING
from localoffer.schedules.opening_hours import MAX_SESSION_DAYS, MAX_SESSION_HOURS, count_hours
from localoffer.when.claims import find_claims
from localoffer.when.disagreements import read_cell
from localoffer.when.fitting import get_days, says_weekly
from localoffer.when.grammar import find_parts, get_values
from localoffer.when.groups import get_weekdays
from localoffer.when.reader import MAX_LENGTH, read_when
from localoffer.when.tokens import find_likely_hours
from localoffer.when.types import Doubt, Kind, Reading, Session
from signpost.settable_clock import today

_NAME = re.compile(
    r"""\b(?:(?:quiet(?:er)?|calm|relaxed|(?:low[ -])?sensory|(?-i:SEND?)|autism|ASD|disability|inclusive|accessible
               |additional\ needs|special\ needs)(?:[ -](?:friendly|only))?\ )+
        (?:[a-z]+\ )??
        (?:hour|night|evening|morning|afternoon|session|opening|time|swim|screening|showing|performance|club)s?\b""",
    re.IGNORECASE | re.VERBOSE,
)
_SENTENCE_END = re.compile(r"(?<!\b[A-Z][a-z]{2})[.!] +(?=[A-Z])|[;\n]")
_CLOSURE = re.compile(r"\b(?:closed|shut)\b", re.IGNORECASE)
_DENIAL = re.compile(r"\bno $", re.IGNORECASE)
# The wording is fixed, because an unpublished cell may be private.
CHECK_PLACES = "May be full. Ask if there is a place"
PLACES_HEADING = re.compile(rf"{NOTES_HEADING.pattern}|places|spaces|availab|booking", re.IGNORECASE)
# It must be a whole clause, unlike “Full day” or “Full-time”.
FULL = re.compile(
    r"\W*(?:now |currently )?(?P<note>full|fully booked|sold out|waiting list(?: only)?) *(?:$|[.!*,;(–]|- )",
    re.IGNORECASE,
)
_READ_ELSEWHERE = (*SESSION, "name", "description", "status")
_NOT_PROSE = ("booking", "url", "phone", "city", "postcode", "latitude", "longitude", "organisation")
_LABELS = {field.code: field.label for field in FIELDS if field.code not in (*_READ_ELSEWHERE, *_NOT_PROSE)}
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
    _add_row_context(entry, schedules)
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


def _add_row_context(entry: Entry, schedules: list[Session]) -> None:
    """Note that the sessions may be full, and attach the cells that `apply_stated_dates()` compares them with."""
    if not schedules:
        return
    caution = check_for_places(entry)
    cells = _read_other_cells(entry)
    if len(schedules) == 1:
        cells |= _find_explicit_defaults(entry)
    for schedule in schedules:
        if caution:
            schedule["description"] = join_lines((schedule.get("description", ""), caution))
        if cells:
            schedule[OTHER_CELLS] = [{"heading": heading, "text": text} for heading, text in cells.items()]


def _find_explicit_defaults(entry: Entry) -> dict[str, str]:
    """Return any “weekly” or “all year” in the time columns, so that other text cannot quietly overrule it."""
    claims = [claim for code in ("day", "times", "frequency") for claim in find_claims(entry.fields.get(code, ""))]
    phrases = [claim.words for claim in claims if claim.value == "all_year" or says_weekly(claim)]
    return {"Frequency": "\n".join(phrases)} if phrases else {}


def _read_other_cells(entry: Entry) -> dict[str, str]:
    cells = entry.unpublished_cells
    for code, cell in entry.fields.items():
        # A spreadsheet turns the ages 5-11 into a date.
        is_bare_age = code in AGES and not any(map(str.isalpha, cell.partition(" ")[2]))
        if code in _LABELS and not is_bare_age:
            cells[_LABELS[code].partition(",")[0]] = cell
    return {heading: text for heading, cell in cells.items() if (text := read_cell(heading, cell))}


def check_for_places(entry: Entry) -> str:
    """Return a caution, and warn the editor, if the row is marked as full."""
    cells = {heading: text for heading, text in entry.unpublished_cells.items() if PLACES_HEADING.search(heading)}
    cells["Booking"] = entry.fields.get("application", cells.get("Booking", ""))
    cells["Status"] = entry.fields.get("status", "")
    for heading, text in cells.items():
        if full := FULL.match(text):
            entry.warn(heading, f"this says “{full['note']}”, so the session's note says that it may be full")
            return CHECK_PLACES
    return ""


def split_extra_sessions(entry: Entry, own: list[Session]) -> tuple[list[Session], Entry]:
    """Return the sessions to offer, and the row without their words, which say nothing about its `own` sessions."""
    offers = []
    rest = dict(entry.rest)
    for heading, note in entry.rest.items():
        if not (NOTES_HEADING.search(heading) and _NAME.search(note)):
            continue
        for words in _split_note(note):
            if guesses := _read_extra(words, own):
                entry.ask("Times", "a note mentions another session, which is offered in Check times")
                offers.append(offer_session(words, guesses))
                rest[heading] = rest[heading].replace(words, "")
    return offers, replace(entry, rest=rest)


def _split_note(note: str) -> list[str]:
    """Return the sentences. One that mentions a closure or several sessions is split at its commas."""
    pieces: list[str] = []
    for sentence in _SENTENCE_END.split(note):
        if _CLOSURE.search(sentence) or len(_NAME.findall(sentence)) > 1:
            pieces += sentence.split(",")
        else:
            pieces.append(sentence)
    return [piece.strip() for piece in pieces]


def _read_extra(words: str, own: list[Session]) -> list[Session]:
    name = _NAME.search(words)
    if not name or _DENIAL.search(words[: name.start()]):
        return []
    when = f"{words[: name.start()]}, {words[name.end() :]}"
    reading = read_when(when, likely_hours=find_likely_hours(name[0], ""))
    if not (reading.sessions and _is_separate(reading, own)):
        return []
    # Only the name is suggested for families, because the rest of a note may be private.
    return [session | {"description": capfirst(name[0])} for session in reading.sessions]


def _is_separate(reading: Reading, own: list[Session]) -> bool:
    """Beside a club's “Sat 10-12”, “SEND session first Saturday only” is about the club itself."""
    starts = {session["opens_at"] for session in reading.sessions if "opens_at" in session}
    own_starts = {session["opens_at"] for session in own if "opens_at" in session}
    if not own_starts or len(get_days(*own)) > MAX_SESSION_DAYS or any(map(_is_long, own)):
        return bool(starts or get_days(*reading.sessions))
    return reading.is_sure and bool(starts) and starts.isdisjoint(own_starts)


def _is_long(session: Session) -> bool:
    if "closes_at" not in session:
        return False
    opens, closes = (time.fromisoformat(str(session[name])) for name in ("opens_at", "closes_at"))
    return count_hours(opens, closes) > MAX_SESSION_HOURS
