"""Parse calendar dates: "this Saturday", "15-19 feb", "next week", "the first weekend in March"."""

import re
from calendar import MONDAY, monthrange
from collections.abc import Iterator
from datetime import date, time, timedelta
from itertools import chain

from search.documents import DAYS
from search.lib.calendar_words import MONTH_WORDS, ORDINALS
from search.parser import weekdays
from search.parser.dates.school_holidays import NAMED_DAYS, bank_holidays, named_day, nth_weekday
from search.parser.tokens import MONTHS, Span, TokenStream
from search.parser.weekdays import ONE, UNTIL
from search.query import Dates, days_of
from signpost.dates import first_of_month, get_weekend_dates

DateMatches = Iterator[tuple[Span, Dates]]

DAY = timedelta(1)
WEEK = timedelta(7)
# The longest date range, whatever years are given.
MAX_RANGE = timedelta(364)
# A monthly event may skip a month in the holidays.
MONTHS_AHEAD = 3
# "Early", "mid" and "late" each mean a third of a month or holiday.
THIRD = 3

# Earlier than any year that a query can give, and not near a leap day.
_BEFORE_ANY_YEAR = date(1998, 1, 1)

_NTH = "|".join(ORDINALS)
_THIRDS = {"start": 0, "beginning": 0, "early": 0, "middle": 1, "mid": 1, "end": 2, "late": 2}
_COUNTS = {"a": 1, "one": 1, "1": 1, "two": 2, "2": 2, "three": 3, "3": 3, "four": 4, "4": 4}
# "May" is not a month in "she is 7 may be autistic".
_MONTH = rf"(?!may (?:be|have|need|not|i|we|he|she)\b)(?:{'|'.join(chain(*MONTH_WORDS))})\b"
_NUMBER = r"\d{1,2}(?:st|nd|rd|th)?\b(?! ?(?:y|yo|yrs?|years?|months?|am|pm)\b)"
_LEAD = rf"(?:{ONE} )?(?:the )?"
_DATE = rf"{_LEAD}(?:{_NUMBER}(?: of)? {_MONTH}|{_MONTH} (?:the )?{_NUMBER})(?: 20\d\d\b)?"
# One date of a pair may omit its month: "15 to 19 february", "february 15 and 16".
_TWO = rf"(?:{_DATE}|{_LEAD}{_NUMBER}) (?:{UNTIL}|and|or) {_DATE}|{_MONTH} {_NUMBER} (?:{UNTIL}|and|or) {_NUMBER}"
NUMERIC_DATE = re.compile(
    rf"\b(?:(?P<week>(?:the )?week (?:of|beginning|commencing|starting)|w c|wc)|(?P<between>between)|on|from)? ?\b(?P<dates>{_TWO}|{_DATE})"
)
_JOINED = re.compile(rf" ({UNTIL}|and|or) ")

_ORDINAL_DAY = r"(?P<day>[12]?\d|3[01])(?:st|nd|rd|th)"
_OTHER_COUNTED_THING = rf"(?:floor|birthday|time|attempt|try|go|day|week|visit|centile|percentile|of|{ONE})"
_DAY_OF_MONTH = re.compile(
    rf"\b(?:(?:on )?(?P<weekday>{ONE}) (?:the )?|on the ){_ORDINAL_DAY}\b(?! {_OTHER_COUNTED_THING}\b)"
)

_NAMED = re.compile(
    rf"\b(?:on )?(?:the )?(?P<name>{'|'.join(sorted(NAMED_DAYS, key=len, reverse=True))})(?: monday)?\b"
)
_BANK_HOLIDAY = re.compile(
    r"\b(?:(?:on|over|for|the|this|next) )*bank hol(?:iday)?(?P<all>s)?(?: (?P<part>monday|week ?end)(?P<each>s)?)?\b"
)
_NEW_YEAR = re.compile(r"\bbetween (?:christmas|xmas) and (?:the )?new years?\b")
_MONTHLY = re.compile(
    rf"\b(?:(?:on|every|the) )*(?P<nth>{_NTH}) (?P<day>{ONE}) (?:of|in) (?:(?:the|each|every) )?month\b"
)
_WEEK_ON = re.compile(rf"\ba week (?:on|this) (?P<day>{ONE})\b")

_THIS_OR_NEXT = rf"(?P<which>this coming|this|next|coming) (?P<what>{ONE}|week ?end)\b(?! off\b)"
_AFTER_NEXT = rf"(?P<after>{ONE}|week ?end) after next\b"
_NEXT = re.compile(
    rf"\b(?:(?:at|on|over|for|during) )?(?:the )?(?:{_THIS_OR_NEXT}|{_AFTER_NEXT})(?P<more>{weekdays.MORE})"
)


_TOMORROW = r"(?P<after>(?:the )?day after )?(?:tomorrow|tomoz|tmrw)"
_THIS_OR_NEXT_PERIOD = r"(?P<which>this|next) (?P<unit>week(?! ?end)|month)"
_WEEK_AFTER_NEXT = r"(?:the )?week after next"
_IN_SOME_WEEKS = rf"(?<=on )in (?:a fortnight|(?P<weeks>{'|'.join(_COUNTS)}) weeks?)(?: time)?"
_RELATIVE = re.compile(
    rf"\b(?:(?P<today>today)|{_TOMORROW}|{_THIS_OR_NEXT_PERIOD}|{_WEEK_AFTER_NEXT}|{_IN_SOME_WEEKS})\b"
)


_NOT_AFTER_HALF_TERM = r"(?<!half term )(?<!halfterm )"
_PART_OF_MONTH = r"(?<=start )of|(?<=beginning )of|(?<=middle )of|(?<=end )of|(?<=week )of|(?<=day )of"
_BEFORE_MONTH = rf"(?:(?:in|during|throughout|early|mid|late|{_PART_OF_MONTH})|(?:for|this|next)(?! ma(?:y|rch)\b))"
_NO_HOLIDAY_FOLLOWS = r"(?! (?:half ?term|hol|break|bank))"
_NOT_AFTER_TIME_WORD = r"(?<!in )(?<!last )(?<!since )(?<!till )(?<!until )"
_UNAMBIGUOUS_MONTH = r"january|february|july|august|september|october|november|december"
_MONTH_WITH_LEAD = (
    rf"{_NOT_AFTER_HALF_TERM}\b{_BEFORE_MONTH} (?P<month>{_MONTH})(?: (?:and|or) (?P<other>{_MONTH}))?"
    rf"{_NO_HOLIDAY_FOLLOWS}"
)
_MONTH_ALONE = rf"{_NOT_AFTER_HALF_TERM}{_NOT_AFTER_TIME_WORD}\b(?P<alone>{_UNAMBIGUOUS_MONTH})$"
# "March" and "may" are also ordinary words, and "april" and "june" are names.
_IN_A_MONTH = re.compile(rf"{_MONTH_WITH_LEAD}|{_MONTH_ALONE}")

# The words before a month or holiday that select part of it.
_PART_OF = re.compile(
    rf"\b(?:(?:in|at|on|for|during) )?(?:the )?(?:(?P<nth>{_NTH}) (?:(?P<weeks>two|2) weeks|(?P<what>{ONE}|week ?end|week))"
    rf"|(?P<third>{'|'.join(_THIRDS)})) (?:(?:of|in) )?(?:the )?$"
)
_LEADING = frozenset({"in", "of", "the", "during"})


def find_dates(stream: TokenStream, today: date, time_of_day: time = time.min) -> DateMatches:
    """Yield each unconsumed span that names dates, with its dates. The caller must consume each before the next."""
    for finder in (_by_name, _by_counting, _numeric_dates, _day_of_month):
        yield from finder(stream, today)
    yield from _next(stream, today, time_of_day)
    yield from _relative(stream, today)
    yield from _in_a_month(stream, today)


def find_past_dates(stream: TokenStream, today: date) -> Iterator[Span]:
    """Consume and yield real dates that have passed. Only a date with a year can have."""
    for match, span in stream.find(NUMERIC_DATE):
        if not _parse_numeric(match, today) and _parse_numeric(match, _BEFORE_ANY_YEAR):
            stream.take(span)
            yield span


def find_invalid_dates(stream: TokenStream, today: date) -> Iterator[Span]:
    """Consume and yield dates that are invalid ("31 february") or past."""
    for match, span in stream.find(NUMERIC_DATE):
        if not _parse_numeric(match, today):
            stream.take(span)
            yield span


def part_of(stream: TokenStream, span: Span, first: date, last: date, today: date) -> tuple[Span, Dates]:
    """Narrow a month or holiday to the part that the preceding words select ("the first week of").

    Return the extended span and its dates. If that part is over, return the whole period.
    """
    name = next(at for at in range(span.first, span.end) if stream.words[at] not in {*_LEADING, *_THIRDS})
    match = _PART_OF.search(stream.before(name))
    if match and stream.is_free(whole := Span(min(span.first, name - match[0].count(" ")), span.end)):
        picked = [day for day in _picked(match, days_of(((first, last),))) if day >= today]
        if picked:
            return whole, ((picked[0], picked[-1]),)
    return span, ((first, last),)


def weekdays_of(any_of: Dates) -> tuple[str, ...]:
    """Return the weekdays that the date ranges cover, Monday first."""
    return tuple(DAYS[number] for number in sorted({day.weekday() for day in days_of(any_of)}))


def _picked(match: re.Match[str], days: list[date]) -> list[date]:
    if match["third"]:
        third = _THIRDS[match["third"]]
        return days[len(days) * third // THIRD : -(-len(days) * (third + 1) // THIRD)]
    nth = ORDINALS[match["nth"]]
    if match["weeks"] or match["what"] == "week":
        length = 2 * WEEK.days if match["weeks"] else WEEK.days
        return days[-length:] if nth < 0 else days[(nth - 1) * length : nth * length]
    named = weekdays.named(match["what"])
    starts = [at for at, day in enumerate(days) if DAYS[day.weekday()] == named[0]]
    return [day for at in (starts[-1:] if nth < 0 else starts[nth - 1 : nth]) for day in days[at : at + len(named)]]


def _by_name(stream: TokenStream, today: date) -> DateMatches:
    for _, span in stream.find(_NEW_YEAR):
        yield span, ((date(today.year, 12, 27), date(today.year, 12, 31)),)
    for match, span in stream.find(_NAMED):
        yield span, _single_days(named_day(match["name"], today))
    for match, span in stream.find(_BANK_HOLIDAY):
        holidays = [day for day in bank_holidays(today) if not match["part"] or day.weekday() == MONDAY]
        before = 2 * DAY if "week" in match[0] else timedelta()
        ranges = tuple((max(day - before, today), day) for day in holidays)
        yield span, ranges if match["all"] or match["each"] else ranges[:1]


def _by_counting(stream: TokenStream, today: date) -> DateMatches:
    """Match dates such as "the last Friday of the month" and "a week on Saturday"."""
    for match, span in stream.find(_MONTHLY):
        months = (first_of_month(today, step) for step in range(MONTHS_AHEAD + 1))
        days = (nth_weekday(on.year, on.month, weekdays.number(match["day"]), ORDINALS[match["nth"]]) for on in months)
        yield span, _single_days(*[day for day in days if day >= today][:MONTHS_AHEAD])
    for match, span in stream.find(_WEEK_ON):
        yield span, _single_days(_next_weekday(weekdays.number(match["day"]), today) + WEEK)


def _numeric_dates(stream: TokenStream, today: date) -> DateMatches:
    for match, span in stream.find(NUMERIC_DATE):
        if ranges := _parse_numeric(match, today):
            yield span, ranges


def _parse_numeric(match: re.Match[str], today: date) -> Dates:
    """Return the dates for a NUMERIC_DATE match, or none if they are invalid or past."""
    first_text, *rest = _JOINED.split(match["dates"])
    joined, last_text = rest or ("", first_text)
    month_of_both = re.findall(_MONTH, match["dates"])[0]
    is_range = bool(match["week"] or match["between"]) or joined not in ("and", "or")
    # A range that has begun is still current, so only its end must be in the future.
    last = _calendar_day(last_text, month_of_both, today - (WEEK - DAY) if match["week"] else today)
    first = last and _calendar_day(first_text, month_of_both, last - MAX_RANGE if is_range else today)
    if not (first and last) or last + (WEEK if match["week"] else DAY) <= today:
        return ()
    if match["week"]:
        return ((first, first + WEEK - DAY),)
    return ((min(max(first, last - MAX_RANGE), last), last),) if is_range else _single_days(*sorted({first, last}))


def _calendar_day(text: str, month_otherwise: str, since: date) -> date | None:
    """Return the first such date on or after `since`, or in the year given."""
    month = _month_number(next(iter(re.findall(_MONTH, text)), month_otherwise))
    day, *year = map(int, re.findall(r"\d+", text))
    for candidate_year in year or (since.year, since.year + 1):
        if 1 <= day <= monthrange(candidate_year, month)[1] and (year or date(candidate_year, month, day) >= since):
            return date(candidate_year, month, day)
    return None


def _day_of_month(stream: TokenStream, today: date) -> DateMatches:
    """Match "Saturday the 9th" as the next ninth that is a Saturday."""
    for match, span in stream.find(_DAY_OF_MONTH):
        named = weekdays.named(match["weekday"] or "") or DAYS
        coming = days_of(((today, first_of_month(today, MONTHS_AHEAD + 1) - DAY),))
        if matching := [day for day in coming if day.day == int(match["day"]) and DAYS[day.weekday()] in named]:
            yield span, _single_days(matching[0])


def _next(stream: TokenStream, today: date, time_of_day: time) -> DateMatches:
    """Match "this Saturday or Sunday", "next weekend" and "the weekend after next"."""
    for match, span in stream.find(_NEXT):
        what = match["what"] or match["after"]
        if what.startswith("week"):
            _, sunday = get_weekend_dates(today, time_of_day)
            first = sunday - DAY
            length = DAY
            is_here = first <= today + DAY
        else:
            first = _next_weekday(weekdays.number(what), today)
            length = timedelta()
            is_here = first == today
        # "Next" can mean the coming one or the one after, but never the current one.
        nexts = [first + WEEK] if is_here else [first, first + WEEK]
        if match["after"]:
            starts = [nexts[0] + WEEK]
        elif match["which"] == "next":
            starts = nexts
        else:
            starts = [first]
        more = weekdays.named(what + match["more"])[length.days + 1 :]
        others = [_next_weekday(DAYS.index(day), start) for start in starts for day in more]
        yield span, tuple(sorted([*((max(start, today), start + length) for start in starts), *_single_days(*others)]))


def _relative(stream: TokenStream, today: date) -> DateMatches:
    for match, span in stream.find(_RELATIVE):
        if match["unit"] == "month":
            step = int(match["which"] == "next")
            first = first_of_month(today, step)
            last = first_of_month(today, step + 1) - DAY
        elif "week" in match[0] or "fortnight" in match[0]:
            weeks = int(match["which"] == "next") if match["which"] else _COUNTS.get(match["weeks"], 2)
            first = _monday(today) + weeks * WEEK
            last = first + WEEK - DAY
        elif match["today"]:
            first = last = today
        else:
            days_ahead = 2 if match["after"] else 1
            first = last = today + days_ahead * DAY
        span, [(first, last)] = part_of(stream, span, first, last, today)
        yield span, ((max(first, today), last),)


def _in_a_month(stream: TokenStream, today: date) -> DateMatches:
    for match, span in stream.find(_IN_A_MONTH):
        firsts = [first_of_month(today, (_month_number(name) - today.month) % 12) for name in match.groups() if name]
        (first, last), *other = [(first, first_of_month(first, 1) - DAY) for first in firsts]
        span, picked = part_of(stream, span, first, last, today)
        yield span, tuple((max(first, today), last) for first, last in (*picked, *other))


def _single_days(*days: date) -> Dates:
    return tuple((day, day) for day in days)


def _monday(day: date) -> date:
    return day - day.weekday() * DAY


def _next_weekday(weekday: int, since: date) -> date:
    """Return the first such weekday on or after `since`."""
    return since + (weekday - since.weekday()) % 7 * DAY


def _month_number(text: str) -> int:
    return next(number for number, name in enumerate(MONTHS, 1) if name.startswith(text[:3]))
