"""The words that the reader knows, and the splitting of text into them, numbers, times and dates in figures.

Case, spaces, hyphens and apostrophes make no difference to a word.
"""

import re
from collections.abc import Iterator
from typing import Any

from localoffer.when.types import DAY_CODES, Clock, Kind, Part, Repeat, WrittenDate
from search.lib.calendar_words import DAY_WORDS, MONTH_WORDS, ORDINALS

MORNING = range(5, 12)
EVENING = range(16, 24)
BY_APPOINTMENT = "by appointment"
IGNORED = {"the", "of", ":", "*", '"', "“", "”"}

_MORNING_NAMES = ("breakfast", "morning")
_EVENING_NAMES = ("evening", " night")
_NIGHTS_OUT = ("club night", "clubnight", "night club", "nightclub", "night out", "nights out", "late night", "evening club", "evening group", "evening session", "evening social")  # fmt: skip
_NUMBERS = ("one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve")
_TABLE: tuple[tuple[Kind, Any, str], ...] = (
    (Kind.DAYS, DAY_CODES[:5], "weekday, weekdays, wkdays, m-f"),
    (Kind.DAYS, DAY_CODES[5:], "weekend, weekends, wkends"),
    (Kind.DAYS, DAY_CODES, "7 days a week, seven days a week"),
    (Kind.ORDINAL, 5, "fifth"),
    (Kind.ORDINAL, -1, "final"),
    (Kind.CLOCK, Clock(12, half="pm"), "noon, midday"),
    (Kind.CLOCK, Clock(0, half="am"), "midnight"),
    (Kind.PART_OF_DAY, MORNING, "morning, mornings, morn, am, before school"),
    (Kind.PART_OF_DAY, range(11, 15), "lunchtime, lunchtimes"),
    (Kind.PART_OF_DAY, range(12, 18), "afternoon, afternoons"),
    (Kind.PART_OF_DAY, range(12, 24), "pm, after school"),
    (Kind.PART_OF_DAY, EVENING, "evening, evenings, eve, eves, night, nights"),
    (Kind.SEASON, "term_time", "term time, term times, school term time, school term, school terms"),
    (Kind.SEASON, "term_time", "in term, in term time, during term, during term time, term only, tto, tt, t/t"),
    (Kind.SEASON, "school_holidays", "school holidays, school holiday, school hols, holidays, hols, holiday time"),
    (Kind.SEASON, "all_year", "all year, all year round, year round, throughout the year"),
    (Kind.HOLIDAY, None, "half term, half terms, summer, easter, christmas, xmas"),
    (Kind.BANK_HOLIDAY, None, "bank holiday, bank holidays, bank hols, public holidays, bh"),
    (Kind.BANK_HOLIDAY, None, "bank hol, b/h, b/hols, bhs, public holiday, bank holiday mondays"),
    (Kind.REPEAT, Repeat("once"), "one off, once only, one day only, single session"),
    (Kind.REPEAT, Repeat("day"), "daily, every day"),
    (Kind.REPEAT, Repeat("week"), "weekly, wkly, twice weekly, twice a week, 2x week, 2x a week"),
    (Kind.REPEAT, Repeat("week", 2), "fortnightly, bi-weekly"),
    (Kind.REPEAT, Repeat("month"), "monthly, mthly, twice monthly"),
    (Kind.REPEAT, Repeat("month", 2), "bi-monthly"),
    (Kind.REPEAT, Repeat("month", 3), "quarterly"),
    (Kind.REPEAT, Repeat("term"), "termly, half termly"),
    (Kind.REPEAT, Repeat("year"), "annually, yearly"),
    (Kind.UNIT, "day", "day, days, date, dates"),
    (Kind.UNIT, "week", "week, weeks, wk, wks"),
    (Kind.UNIT, "fortnight", "fortnight"),
    (Kind.UNIT, "month", "month, months, mth, calendar month"),
    (Kind.UNIT, "term", "term, terms"),
    (Kind.NO_TIMES, None, "various, various times, varies, variable, times vary, days vary, dates vary, flexible"),
    (Kind.NO_TIMES, None, "ad hoc, occasional, occasionally, as required, as needed, on request, see website"),
    (Kind.NO_TIMES, None, "any time, 24/7, 24 hours, 24 hrs, 365 days, always open, open all hours, all hours"),
    (Kind.NO_TIMES, None, "office hours, working hours, business hours, school hours, daylight hours"),
    (Kind.NO_TIMES, None, "dawn to dusk, dawn till dusk, dawn until dusk, sunrise to sunset"),
    (Kind.NO_TIMES, BY_APPOINTMENT, "by appointment, appointment only, by arrangement, by prior arrangement"),
    (Kind.VAGUE, None, "usually, normally, mostly, most, sometimes, some, selected, certain, vary, tbc, tba, ?"),
    (Kind.VAGUE, None, "late, next, soon, was, moved, moving, change, changes, spring, autumn, winter, season"),
    (Kind.VAGUE, None, "second last, 2nd last, penultimate"),
    (Kind.STOPPED, None, "suspended, paused, postponed, cancelled, on hold, ended, finished, stopped, no longer"),
    (Kind.STOPPED, None, "ceased, folded, disbanded, discontinued, on a break, until further notice"),
    (Kind.OTHER, None, "every other, alternate, alternating, alt"),
    (
        Kind.EXCEPT,
        None,
        "except, except for, excluding, excl, exc, ex, not, no, apart from, outside, out of, non, but not",
    ),
    (Kind.EXCEPT, None, "does not, do not, doesn't, don't, there is no, there are no, other than"),
    (Kind.CLOSED, None, "closed, shut"),
    (Kind.EVERY, None, "every, each, once a, once per, once every, twice a, twice per"),
    (Kind.FROM, None, "from, starts, start, starting, begins, beginning, commencing"),
    (Kind.BETWEEN, None, "between"),
    (Kind.ONWARDS, None, "onwards"),
    (Kind.TO, None, "-, to, through, through to, thru"),
    (Kind.UNTIL, None, "until, untill, till, til, ends, ending, finishes"),
    (Kind.AND, None, "and, &, +, /, plus, also, then, including, incl, inc"),
    (Kind.OR, None, "or, nor"),
    (Kind.BRACKET, None, "(, ), [, ]"),
    (Kind.BREAK, None, "., !, ;, |, •, \n"),
    (
        Kind.FILLER,
        None,
        "on, at, @, in, during, a, only, we, is, are, it, o'clock, for, approx, ish, open, held, ongoing",
    ),
    (Kind.FILLER, None, "run, runs, running, meet, meets, meeting, session, sessions, class, club, group, event"),
    (Kind.FILLER, None, "classes, meetings, throughout, inclusive"),
    (Kind.MINUTES, 1, "minutes, mins, min"),
    (Kind.MINUTES, 60, "hour, hours, hr, hrs"),
    (Kind.AGE, None, "age, ages, aged, under, over, u, year, yr, ks, key stage"),
    (Kind.YEARS, None, "years, yrs, year olds, years old, yo, s"),
    (Kind.LABEL, None, "junior, juniors, senior, seniors, teens, adults, primary, secondary, beginners, all ages"),
    (Kind.LABEL, None, "girls, boys, free, online, zoom, drop in"),
    (Kind.REMARK, None, "book, booking, bookings, booked, pre-book, no booking, no need, turn up, register, referral"),
    (Kind.REMARK, None, "places, spaces, welcome, bring, provided, parents, carers, siblings, members"),
    (Kind.REMARK, None, "call, ring, phone, tel, email, text, contact, message, enquire, reserve, sign up, rsvp"),
    (Kind.REMARK, None, "pre-booking, pre-booked, registration, ticket, tickets, eventbrite, pay, limited"),
    (Kind.REMARK, None, "required, needed, necessary, essential, first come, first served, first visit, let us know"),
    (Kind.REMARK, None, "max, maximum, limited to, waiting list, arrive"),
    (Kind.WORD, None, "may be, may not, may need, may stay, may bring, may attend"),
)
_TOKEN = re.compile(
    r"""
      (?P<link>    (?:https?://|www\.)\S+ | 0\d{2,4}\ ?\d{3,4}\ ?\d{3,4}
                 | [\w.]{1,40}@[a-z][\w-]*(?:\.[a-z]+)+ )
    | (?P<price>   £\ ?\d+(?:\.\d\d)? (?:(?:\ per\ |\ a\ |/)[a-z]+)? )
    | (?P<age>     \d\d?\+(?!\ ?\d) )
    | (?P<date>    \d{4}-\d\d-\d\d
                 | \d\d?(?P<mark>[/.-])(?:\d\d?|[a-z]{3,9})(?P=mark)(?:\d{4}|\d\d)\b(?![:.]\d)
                 | \d\d?/\d\d?\b(?![:.]\d) )
    | (?P<ordinal> \d\d?(?:st|nd|rd|th)\b )
    | (?P<number>  (?P<hour>\d\d?) (?:[:.]?(?P<minute>\d\d)(?::\d\d)?)? (?!\d)
                   (?:\ ?(?P<half>[ap]\.m\b\.?|[ap]m|(?<=\d)[ap]|noon|midday|midnight)(?![a-z]))? )
    | [^\W\d_]+(?:'[a-z]+)? | \d+ | [^\s'] | \n
    """,
    re.VERBOSE | re.IGNORECASE,
)
_PLAIN_MARKS = str.maketrans("‐‑‒–—−’‘\xa0\t", "------''  ")
_YEARS = range(2001, 2100)
_ABBREVIATED = (Kind.DAY, Kind.MONTH, Kind.OTHER, Kind.EXCEPT)


def _list_words() -> Iterator[tuple[str, Kind, Any]]:
    yield ",", Kind.COMMA, None
    for code, names in zip(DAY_CODES, DAY_WORDS, strict=True):
        yield from ((f"{name}s", Kind.DAYS, (code,)) for name in names)
        yield from ((name, Kind.DAY, (code,)) for name in names)
    for month, spellings in enumerate(MONTH_WORDS, 1):
        yield from ((name, Kind.MONTH, month) for name in spellings)
    yield from ((word, Kind.ORDINAL, number) for word, number in ORDINALS.items())
    yield from ((word, Kind.NUMBER, number) for number, word in enumerate(_NUMBERS, 1))
    for kind, value, phrases in _TABLE:
        yield from ((phrase, kind, value) for phrase in phrases.split(", "))


def _squash(phrase: str) -> str:
    """Return a phrase's key in `WORDS`."""
    return phrase.lower().replace(" ", "").replace("-", "").replace("'", "") or phrase


WORDS = {_squash(phrase): (kind, value) for phrase, kind, value in _list_words()}


def find_likely_hours(name: str, description: str) -> range | None:
    """Return the part of the day that a listing suggests, for times with no am or pm."""
    name = name.lower()
    text = f"{name} {description.lower()}"
    if any(word in name for word in _MORNING_NAMES):
        return MORNING
    if any(word in name for word in _EVENING_NAMES) or any(phrase in text for phrase in _NIGHTS_OUT):
        return EVENING
    return None


_PREFIXES = {key[:length] for key in WORDS for length in range(1, len(key) + 1)}


def tokenise(text: str) -> list[Part]:
    """Return the smallest parts of any text, in order."""
    tokens: list[Part] = []
    for kind, value, start, end in _scan(text.translate(_PLAIN_MARKS)):
        words = text[start:end]
        ends_abbreviation = words == "." and tokens and _is_abbreviation(tokens[-1])
        if words.lower() not in IGNORED and not ends_abbreviation:
            tokens.append(Part(kind, value, words, start, end))
    return tokens


def _is_abbreviation(token: Part) -> bool:
    return token.kind in _ABBREVIATED and len(token.text) <= len("thurs")


def _scan(text: str) -> Iterator[tuple[Kind, Any, int, int]]:
    position = 0
    while match := _TOKEN.search(text, position):
        if phrase := _find_longest_phrase(match):
            kind, value = WORDS[_squash(phrase)]
        else:
            kind, value = _read_figures(match)
        position = match.start() + len(phrase or match[0])
        yield kind, value, match.start(), position


def _find_longest_phrase(first: re.Match[str]) -> str:
    if first[0] == "-":
        return "-"
    if _squash(first[0]) not in _PREFIXES:
        return ""  # most words, which need not be matched again
    longest = ""
    for last in _TOKEN.finditer(first.string, first.start()):
        phrase = first.string[first.start() : last.end()]
        key = _squash(phrase)
        if key not in _PREFIXES:
            break
        if key in WORDS and last[0] != "-":
            longest = phrase
    return longest


def _read_figures(match: re.Match[str]) -> tuple[Kind, Any]:
    match match.lastgroup:
        case "price" | "age":
            return Kind.LABEL, None
        case "link":
            return Kind.REMARK, None
        case "date":
            return Kind.DATES, (_read_date(match[0]),)
        case "ordinal":
            return Kind.ORDINAL, int(match[0][:-2])
        case "number":
            return _read_number(match)
    return Kind.WORD, None


def _read_date(text: str) -> WrittenDate:
    pieces = re.split("[/.-]", text)
    if len(pieces[0]) == len("2027"):
        pieces.reverse()
    day, month, *year = pieces
    if not month.isdecimal():
        kind, number = WORDS.get(_squash(month), (Kind.WORD, None))
        month = number if kind == Kind.MONTH else "0"
    if not year:
        return WrittenDate(int(day), int(month))
    century = 2000 if len(year[0]) == len("27") else 0
    return WrittenDate(int(day), int(month), century + int(year[0]))


def _read_number(match: re.Match[str]) -> tuple[Kind, Any]:
    if match[0] == match["hour"]:
        return Kind.NUMBER, int(match[0])
    if match[0].isdecimal() and int(match[0]) in _YEARS:
        return Kind.YEAR, int(match[0])
    half = (match["half"] or "").lower()
    if half:
        half = "am" if half.startswith(("a", "midnight")) else "pm"
    clock = Clock(int(match["hour"]), int(match["minute"] or 0), half)
    return Kind.CLOCK, clock._replace(is_padded=match[0].startswith("0"), has_minutes=bool(match["minute"]))
