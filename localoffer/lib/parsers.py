"""Parse times, days and opening hours as people write them in forms and spreadsheets.

A value is accepted only if every word of it is understood, because a wrong day sends a family to a locked door."""

import re
from collections.abc import Iterator
from datetime import time
from itertools import pairwise, product

from search.documents import DAYS

TIME_PATTERN = re.compile(r"(\d{1,2})(?:[:.]?(\d{2})(?::\d{2})?)?\s*([ap])?\.?(?:m\b\.?)?", re.IGNORECASE)
# Without am or pm these hours are ambiguous, and rarely mean the morning.
AFTERNOON = ("1", "2", "3", "4", "5", "6")
NAMED = {"noon": time(12), "midday": time(12), "midnight": time(0)}


def parse_time(text: str) -> time | None:
    """Parse “16:00”, “4pm”, “4.30 pm”, “15.30”, “1530”, “midday” or “12 noon”. Return None for ambiguous input such
    as “4” or “4.30”.
    """
    text = text.strip()
    match = TIME_PATTERN.fullmatch(text)
    if match is None or not (match[2] or match[3]):
        return NAMED.get(text.casefold().removeprefix("12").lstrip())
    hour, minute, half = int(match[1]), int(match[2] or 0), (match[3] or "").casefold()
    if not half and match[1] in AFTERNOON:
        return None
    if half and hour <= 12:
        hour = hour % 12 + (12 if half == "p" else 0)
    return time(hour, minute) if hour < 24 and minute < 60 else None


GROUPS = {
    "weekday": DAYS[:5],
    "weekdays": DAYS[:5],
    "weekend": DAYS[5:],
    "weekends": DAYS[5:],
    "daily": DAYS,
    "every day": DAYS,
}
ORDINALS = {"first": 1, "1st": 1, "second": 2, "2nd": 2, "third": 3, "3rd": 3, "fourth": 4, "4th": 4, "last": -1}
BETWEEN = {"-", "–", "—", "to", "until", "till"}
FILLER_WORDS = {"and", "&", "+", ",", "/", ";", ".", "on", "every", "each", "weekly"}
OF_THE_MONTH = {"of", "in", "the", "month", "monthly"}
# Ambiguous: it could mean a week of the month, or an interval in weeks.
EVERY_NTH = re.compile(r"\b(?:every|each) (?:second|2nd|third|3rd|fourth|4th)\b(?!.*\bmonth)")

FROM_TO = re.compile(r"(?:from )?(\S.*?)\s*(?:-|–|—|\bto\b|\buntil\b|\btill\b)\s*(\S.*)")
# Two such times are read as 24-hour times, but “10:00” next to “11:30pm” is not.
CLOCK_24H = re.compile(r"\d{1,2}[:.]?\d{2}")
CLOCK_12H = re.compile(r"(?:[1-9]|1[0-2])(?:[:.]\d{2})?")


def parse_days(text: str) -> tuple[str, str] | None:
    """Return Open Referral's (freq, byday), or None if any word is not understood.

    “Mon & Tues” gives ("WEEKLY", "MO,TU"), and “1st Wed of the month” gives ("MONTHLY", "1WE").
    """
    normalised = " ".join(text.lower().split())
    if normalised in GROUPS:
        return "WEEKLY", _codes(GROUPS[normalised])
    words = re.findall(r"\d*[a-z]+|\S", normalised)
    if EVERY_NTH.search(normalised) or _has_ordinal_per_day(words):
        return None
    ordinals = [ORDINALS[word] for word in words if word in ORDINALS]
    ignored = FILLER_WORDS | ORDINALS.keys() | (OF_THE_MONTH if ordinals else set())
    parsed = list(_days([word for word in words if word not in ignored]))
    if not parsed or None in parsed:
        return None
    named = [day for day in DAYS if day in parsed]
    if ordinals:
        return "MONTHLY", ",".join(f"{number}{_codes([day])}" for number in ordinals for day in named)
    return "WEEKLY", _codes(named)


def _has_ordinal_per_day(words: list[str]) -> bool:
    """Detect “1st Monday and 3rd Tuesday”, which must not be read as both ordinals on both days."""
    turns = [word in ORDINALS for word in words if word in ORDINALS or _day(word)]
    return sum(one != other for one, other in pairwise(turns)) > 1


def _days(words: list[str]) -> Iterator[str | None]:
    """Yield each day, expanding ranges, and None for a word that is not a day."""
    last: str | None = None
    is_range = False
    for word in words:
        if word in BETWEEN and last and not is_range:
            is_range = True
            continue
        day = _day(word)
        if is_range and last and day:
            first, end = DAYS.index(last), DAYS.index(day)
            yield from DAYS[first : end + 1] if first <= end else (*DAYS[first:], *DAYS[: end + 1])
            day = None  # “Mon-Wed-Fri” must not continue as a second range
        else:
            yield None if is_range else day
        last, is_range = day, False
    if is_range:
        yield None


def _day(word: str) -> str | None:
    """Parse “Mon”, “Tues”, “Weds”, “Thurs” or “Saturdays”."""
    short = word.removesuffix("s")
    return next((day for day in DAYS if len(short) > 2 and day.startswith(short)), None)


def _codes(named: list[str] | tuple[str, ...]) -> str:
    return ",".join(day[:2].upper() for day in named)


def parse_hours(text: str) -> tuple[time, time] | None:
    """Return the start and end of “4-6pm”, “10am to 12 noon” or “10:00–11:30”, or None if invalid or ambiguous
    (“4-6”).
    """
    match = FROM_TO.fullmatch(" ".join(text.lower().split()))
    if match is None:
        return None
    starts, ends = match.groups()
    candidates = [(parse_time(starts), parse_time(ends))]
    if not (all(candidates[0]) and CLOCK_24H.fullmatch(starts) and CLOCK_24H.fullmatch(ends)):
        candidates = list(product(_candidate_times(starts), _candidate_times(ends)))
    # Prefer the shortest duration: “11-1pm” is two hours, not fourteen.
    durations = sorted((_minutes(end) - _minutes(start), start, end) for start, end in candidates if start and end)
    durations = [duration for duration in durations if duration[0] > 0]
    if not durations or (len(durations) > 1 and durations[0][0] == durations[1][0]):
        return None
    return durations[0][1:]


def _candidate_times(text: str) -> list[time | None]:
    return [parse_time(f"{text}{half}") for half in (("am", "pm") if CLOCK_12H.fullmatch(text) else ("",))]


def _minutes(at: time) -> int:
    return at.hour * 60 + at.minute
