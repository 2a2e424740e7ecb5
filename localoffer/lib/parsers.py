"""Parse times, days, opening hours and ages as people write them in forms and spreadsheets.

A value is accepted only if every word of it is understood, because a wrong day sends a family to a locked door."""

import re
from collections.abc import Iterator
from datetime import time
from itertools import pairwise, product

from search.documents import DAYS

WRITTEN = re.compile(r"(\d{1,2})(?:[:.]?(\d{2})(?::\d{2})?)?\s*([ap])?\.?(?:m\b\.?)?", re.IGNORECASE)
# Of such an hour without am or pm nobody knows, but few mean the morning.
AFTERNOON = ("1", "2", "3", "4", "5", "6")
NAMED = {"noon": time(12), "midday": time(12), "midnight": time(0)}


def time_of_day(text: str) -> time | None:
    """“16:00”, “4pm”, “4.30 pm”, “15.30”, “1530”, “midday”, “12 noon”. A bare “4” may be either half of the day, and “4.30” is
    hardly ever meant as the night that a clock of 24 hours shows as “04:30”, so they are none."""
    text = text.strip()
    found = WRITTEN.fullmatch(text)
    if found is None or not (found[2] or found[3]):
        return NAMED.get(text.casefold().removeprefix("12").lstrip())
    hour, minute, half = int(found[1]), int(found[2] or 0), (found[3] or "").casefold()
    if not half and found[1] in AFTERNOON:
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
WHICH = {"first": 1, "1st": 1, "second": 2, "2nd": 2, "third": 3, "3rd": 3, "fourth": 4, "4th": 4, "last": -1}
BETWEEN = {"-", "–", "—", "to", "until", "till"}
SAYS_NOTHING = {"and", "&", "+", ",", "/", ";", ".", "on", "every", "each", "weekly"}
OF_THE_MONTH = {"of", "in", "the", "month", "monthly"}
# Of the month, or one week in so many.
EVERY_SO_MANY = re.compile(r"\b(?:every|each) (?:second|2nd|third|3rd|fourth|4th)\b(?!.*\bmonth)")

FROM_TO = re.compile(r"(?:from )?(\S.*?)\s*(?:-|–|—|\bto\b|\buntil\b|\btill\b)\s*(\S.*)")
# “10:00” to “11:30” is in the morning; beside “11:30pm” it is not.
ON_A_CLOCK = re.compile(r"\d{1,2}[:.]?\d{2}")
IN_EITHER_HALF = re.compile(r"(?:[1-9]|1[0-2])(?:[:.]\d{2})?")

# Of school years (“Year 3 to 6”) nothing is said here.
OLD = re.compile(r"(\d)\s*(?:years?|yrs?)\b\.?(?:\s*olds?\b|\s*of age\b)?")
MONTHS = re.compile(r"(\d+)\s*(?:months?|mths?)\b\.?(?:\s*olds?\b)?")
RANGE = re.compile(r"(?:from |between )?(\d{1,2})\s*(?:-|–|—|to|until|up to|and)\s*(\d{1,2})")
OVER = re.compile(
    r"(?:from |over )(\d{1,2})|(\d{1,2})\s*(?:\+|plus|(?:and|or|&) (?:over|above|up|older)|upwards|onwards)"
)
UP_TO = re.compile(r"(?:up to|under)(?: the age of)? (\d{1,2})s?|(\d{1,2})s?\s*(?:and|or|&) (?:under|younger)")
ONLY = re.compile(r"(\d{1,2})")
# A spreadsheet takes “5-11” for 5 November and “11-16” for November 2016.
MONTH_NAMES = ("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec")
AS_A_DATE = re.compile(rf"(\d{{1,2}})-({'|'.join(MONTH_NAMES)})|({'|'.join(MONTH_NAMES)})-(\d{{2}})")

Ages = tuple[float | None, float | None]


def days(text: str) -> tuple[str, str] | None:
    """How often and on which days, as Open Referral has it: (“WEEKLY”, “MO,TU”) of “Mon & Tues”, (“MONTHLY”, “1WE”) of
    “1st Wed of the month”. None where any word is not understood."""
    said = " ".join(text.lower().split())
    if said in GROUPS:
        return "WEEKLY", _codes(GROUPS[said])
    words = re.findall(r"\d*[a-z]+|\S", said)
    if EVERY_SO_MANY.search(said) or _says_which_in_turns(words):
        return None
    which = [WHICH[word] for word in words if word in WHICH]
    passed_over = SAYS_NOTHING | WHICH.keys() | (OF_THE_MONTH if which else set())
    found = list(_days([word for word in words if word not in passed_over]))
    if not found or None in found:
        return None
    named = [day for day in DAYS if day in found]
    if which:
        return "MONTHLY", ",".join(f"{number}{_codes([day])}" for number in which for day in named)
    return "WEEKLY", _codes(named)


def _says_which_in_turns(words: list[str]) -> bool:
    """“1st Monday and 3rd Tuesday”, which is not each of the two days twice."""
    turns = [word in WHICH for word in words if word in WHICH or _day(word)]
    return sum(one != other for one, other in pairwise(turns)) > 1


def _days(words: list[str]) -> Iterator[str | None]:
    """Each day that is named, also those between two; None for a word that is no day."""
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
            day = None  # “Mon-Wed-Fri” goes on from no day
        else:
            yield None if is_range else day
        last, is_range = day, False
    if is_range:
        yield None


def _day(word: str) -> str | None:
    """“Mon”, “Tues”, “Weds”, “Thurs”, “Saturdays”."""
    short = word.removesuffix("s")
    return next((day for day in DAYS if len(short) > 2 and day.startswith(short)), None)


def _codes(named: list[str] | tuple[str, ...]) -> str:
    return ",".join(day[:2].upper() for day in named)


def hours(text: str) -> tuple[time, time] | None:
    """Start and end of “4-6pm”, “10am to 12 noon”, “10:00–11:30”. None where a word is not understood, or where it may be
    two times of the day, as “4-6” may."""
    found = FROM_TO.fullmatch(" ".join(text.lower().split()))
    if found is None:
        return None
    starts, ends = found.groups()
    could_be = [(time_of_day(starts), time_of_day(ends))]
    if not (all(could_be[0]) and ON_A_CLOCK.fullmatch(starts) and ON_A_CLOCK.fullmatch(ends)):
        could_be = list(product(_could_be(starts), _could_be(ends)))
    # “11-1pm” is two hours and not fourteen.
    lasting = sorted((_minutes(end) - _minutes(start), start, end) for start, end in could_be if start and end)
    lasting = [each for each in lasting if each[0] > 0]
    if not lasting or (len(lasting) > 1 and lasting[0][0] == lasting[1][0]):
        return None
    return lasting[0][1:]


def _could_be(text: str) -> list[time | None]:
    return [time_of_day(f"{text}{half}") for half in (("am", "pm") if IN_EITHER_HALF.fullmatch(text) else ("",))]


def _minutes(at: time) -> int:
    return at.hour * 60 + at.minute


def ages(text: str) -> Ages | None:
    """The youngest and the oldest age of “5-11 yrs”, “18 months to 4”, “8+”, “under 12”; None where it is not understood."""
    said = " ".join(text.lower().split()).removesuffix(".")
    said = re.sub(r"^(?:aged|ages?)\b\s*:?\s*", "", said)
    said = re.sub(r"\bbirth\b", "0", said)
    if found := AS_A_DATE.fullmatch(said):
        day, month_after, month_before, year = found.groups()
        youngest, oldest = sorted((float(day or year), MONTH_NAMES.index(month_after or month_before) + 1.0))
        return youngest, oldest
    said = OLD.sub(r"\1", MONTHS.sub(lambda found: str(int(found[1]) // 12), said)).strip()
    if found := RANGE.fullmatch(said):
        youngest, oldest = sorted(map(float, found.groups()))
        return youngest, oldest
    if found := OVER.fullmatch(said):
        return float(found[1] or found[2]), None
    if found := UP_TO.fullmatch(said):
        return None, float(found[1] or found[2])
    if found := ONLY.fullmatch(said):
        return float(found[1]), float(found[1])
    return None
