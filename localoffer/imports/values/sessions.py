"""Parse days and times written in one cell as Open Referral UK schedules.

Every word must be understood. Text such as “except bank holidays”, “by appointment” or “fortnightly” with no start
date gives no schedules, because a schedule would show dates on which nothing runs."""

import re
from datetime import datetime
from typing import Any

from localoffer.imports.values.hours import parse_times
from localoffer.lib.parsers import parse_days

Schedule = dict[str, Any]

MAX_LENGTH = 1_000
CLOCK = r"(?:(?:12 ?)?(?:noon|midday|midnight)|\d{1,2}(?:[:.]?\d{2}(?::00)?)?(?: ?[ap]m)?)"
TIMES = re.compile(rf"(?<![\w.])((?:(?:from|at) )?{CLOCK}(?: ?(?:-|to|until|till) ?{CLOCK})?)(?!\w)")
SEASONS = {
    "term_time": r"(?:school )?term[ -]?times?|school terms?|tto",
    "school_holidays": r"school holidays?|(?<!bank )(?<!public )holidays",
    "all_year": r"all year(?: round)?|year[ -]round",
}
SEASON = re.compile(
    rf"\(?\b(?:only )?(?:(?:during|in) )?(?:the )?(?:{'|'.join(f'(?P<{code}>{words})' for code, words in SEASONS.items())})"
    r"(?: only)?\b\)?:?"
)
FORTNIGHTLY = re.compile(r"\b(?:fortnightly|every (?:other|fortnight|2 weeks|two weeks)|alternate)\b")
START_DATE = re.compile(r"\b(?:from|starting|starts)(?: on)? (\d{1,2})(?:st|nd|rd|th)? ([a-z]{3})[a-z]* (20\d\d)\b")
CLOSED = re.compile(r"closed:? (?:on |at )?(.+)|(.+?)[ :-]+closed")
REPLACEMENTS = tuple(
    (re.compile(pattern), replacement)
    for pattern, replacement in (
        (r"[^\S\n]+", " "),
        (r"[‐‑‒–—−]", "-"),
        (r"(?<=[\d ])([ap])\.m\b\.?", r"\1m"),
        (r"\b(?:daily|every ?day|(?:7|seven) days a week)\b", "mon-sun"),
        (r"\bweek ?days?\b", "mon-fri"),
        (r"\b(?:at )?weekends?\b", "sat,sun"),
        (r"\b(?:through to|through|thru)\b", "to"),
        (r"\bbetween (\S+(?: [ap]m)?) and\b", r"\1 to"),
        (r"\b(?:every week|open|runs|meets)\b", ""),
        (r"(?<=day)['’]s\b", "s"),
        (r"(?<=[a-z]{3}):", " "),
        (r"(?<=[a-z])\.(?= |$)", " "),
        (r"\(([\d:. apmto-]+)\)", r" \1 "),
        # A line of times belongs to the days on the line above.
        (r" ?\n ?(?=\d[^a-z\n]*(?:(?:[ap]m|noon|to)[^a-z\n]*)*(?:\n|$))", " "),
        (r" +", " "),
    )
)
DAY_NAME = r"(?:mon(?!th)|tue|wed|thu|fri|sat|sun)[a-z]*"
# “Fri 5pm - Sun 2pm” is one stay, not two sessions.
DAY_AND_TIME = rf"(?:{DAY_NAME} (?:at )?{CLOCK}|{CLOCK} {DAY_NAME})"
STAY = re.compile(rf"{DAY_AND_TIME} ?- ?{DAY_AND_TIME}")
PART_OF_DAY = re.compile(r"\b(morning|afternoon|evening|night)s?\b")
JOINING = re.compile(r"^(?:[ ,&/:.@-]|\band\b)+|(?:[ ,&/:.@-]|\band\b)+$")


def parse_sessions(text: str) -> list[Schedule]:
    """Parse text such as “Mon 10-12; Sat 2-4pm”. Return an empty list if any part is unclear."""
    if len(text) > MAX_LENGTH:
        return []
    text = text.casefold().replace("\r", "")
    for pattern, replacement in REPLACEMENTS:
        text = pattern.sub(replacement, text)
    if FORTNIGHTLY.search(text):
        return _parse_fortnightly(text)
    clauses = [clause for part in re.split(r"[;|\n]|,(?=[^,\d]*closed)(?<=[\dm],)", text) if (clause := part.strip())]
    shared_season = None
    for index in (0, -1):
        if len(clauses) > 1 and not shared_season and (match := SEASON.fullmatch(clauses[index])):
            shared_season = match.lastgroup
            del clauses[index]
    schedules: list[Schedule] = []
    closed: set[str] = set()
    for clause in clauses:
        if (match := CLOSED.fullmatch(clause)) and (days := parse_days(match[1] or match[2])):
            closed.update(code[-2:] for code in days[1].split(","))
            continue
        seasons = [match.lastgroup for match in SEASON.finditer(clause)] + ([shared_season] if shared_season else [])
        parsed = _parse_clause(SEASON.sub(" ", clause).strip(" ,-") if seasons else clause)
        if not parsed or len(seasons) > 1:
            return []
        schedules += [schedule | ({"send": {"season": seasons[0]}} if seasons else {}) for schedule in parsed]
    return schedules if _is_consistent(schedules, closed) else []


def _is_consistent(schedules: list[Schedule], closed: set[str]) -> bool:
    # A season given for only some sessions may be meant for them all.
    if len({"send" in schedule for schedule in schedules}) > 1:
        return False
    if any("byday" not in schedule for schedule in schedules):
        return len(schedules) == 1 and not closed
    return not any(day in schedule["byday"] for schedule in schedules for day in closed)


def _parse_fortnightly(text: str) -> list[Schedule]:
    """Parse “Every other Tuesday 4-6pm from 5 January 2027”. The date must fall on the session's day."""
    match = START_DATE.search(text)
    if match is None:
        return []
    try:
        start = datetime.strptime(" ".join(match.groups()), "%d %b %Y").date()  # noqa: DTZ007
    except ValueError:
        return []
    schedules = parse_sessions(FORTNIGHTLY.sub("", text.replace(match[0], "")))
    weekday = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")[start.weekday()]
    if len(schedules) != 1 or schedules[0].get("byday") != weekday:
        return []
    return [schedules[0] | {"interval": 2, "dtstart": start.isoformat()}]


def _parse_clause(text: str) -> list[Schedule]:
    """Parse days that each have times after them, or that each have times before them."""
    pieces = TIMES.split(text)
    if len(pieces) == 1:
        days = _parse_days(text)
        return [days] if days else []
    words, times = [JOINING.sub("", piece) for piece in pieces[::2]], pieces[1::2]
    if (words[0] and words[-1]) or STAY.fullmatch(text):
        return []
    pairs = list(zip(words[:-1], times, strict=True) if words[0] else zip(words[:0:-1], times[::-1], strict=True))
    schedules, day_text = [], ""
    for written_days, written_times in pairs:
        day_text = written_days or day_text
        days = _parse_days(PART_OF_DAY.sub("", day_text)) if day_text else {}
        hours = parse_times(written_times, PART_OF_DAY.findall(day_text))
        # In “Mon 10am and 2pm”, the second time could be an end or another start.
        if days is None or hours is None or (len(hours) == 1 and len(pairs) > 1 and not written_days):
            return []
        schedules.append(
            days | {name: f"{at:%H:%M}" for name, at in zip(("opens_at", "closes_at"), hours, strict=False)}
        )
    return schedules if words[0] else schedules[::-1]


def _parse_days(text: str) -> Schedule | None:
    # “Saturday 3rd” is a date, and “Mon, 1st Sat” mixes weekly and monthly sessions.
    if re.search(r"\b(?:mon|tue|wed|thu|fri|sat|sun)(?!th)[a-z]*\b.*\b(?:\d|first|second|third|fourth|last)", text):
        return None
    days = parse_days(text)
    if days is None or (days[0] == "MONTHLY" and re.search(r"\bweekly\b|mon-|sat,sun", text)):
        return None
    return {"freq": days[0], "byday": days[1]}
