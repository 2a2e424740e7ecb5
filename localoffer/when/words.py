"""The words that the reader knows. Case, spaces, hyphens and apostrophes make no difference."""

from collections.abc import Iterator
from typing import Any

from localoffer.when.types import DAY_CODES, Clock, Kind, Repeat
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


def squash(phrase: str) -> str:
    """Return a phrase's key in `WORDS`."""
    return phrase.lower().replace(" ", "").replace("-", "").replace("'", "") or phrase


WORDS = {squash(phrase): (kind, value) for phrase, kind, value in _list_words()}


def find_likely_hours(name: str, description: str) -> range | None:
    """Return the part of the day that a listing suggests, for times with no am or pm."""
    name = name.lower()
    text = f"{name} {description.lower()}"
    if any(word in name for word in _MORNING_NAMES):
        return MORNING
    if any(word in name for word in _EVENING_NAMES) or any(phrase in text for phrase in _NIGHTS_OUT):
        return EVENING
    return None
