"""Days of the calendar as families name them: "this Saturday", "15-19 feb", "next week", "the first weekend in March"."""

import re
from calendar import FRIDAY, MONDAY, SATURDAY, monthrange
from collections.abc import Iterator
from datetime import date, timedelta

from search.documents import DAYS
from search.parser import weekdays
from search.parser.dates.school_holidays import NAMED_DAYS, bank_holidays, named_day, nth_weekday
from search.parser.tokens import MONTHS, Reading, Span
from search.parser.weekdays import ONE, UNTIL
from search.query import Dates, days_of

Found = Iterator[tuple[Span, Dates]]

DAY, WEEK = timedelta(1), timedelta(7)
# No stretch is longer, whatever years are said.
LONGEST = timedelta(364)
# What is on every month may leave one out, in the holidays.
MONTHS_LOOKED_AT = 3
# The beginning, the middle and the end of a month or a holiday are each so much of it.
THIRD = 3

_NTHS = {"first": 1, "1st": 1, "second": 2, "2nd": 2, "third": 3, "3rd": 3, "fourth": 4, "4th": 4, "last": -1}
_NTH = "|".join(_NTHS)
_THIRDS = {"start": 0, "beginning": 0, "early": 0, "middle": 1, "mid": 1, "end": 2, "late": 2}
_COUNTS = {"a": 1, "one": 1, "1": 1, "two": 2, "2": 2, "three": 3, "3": 3, "four": 4, "4": 4}
# "She is 7 may be autistic".
_MONTH = (
    r"(?:january|february|march|april|may(?! (?:be|have|need|not|i|we|he|she)\b)|june|july|august|september|october|november|december|"
    r"jan|feb|mar|apr|jun|jul|aug|sept?|oct|nov|dec)\b"
)
_NUMBER = r"\d{1,2}(?:st|nd|rd|th)?\b(?! ?(?:y|yo|yrs?|years?|months?|am|pm)\b)"
_LEAD = rf"(?:{ONE} )?(?:the )?"
_DATE = rf"{_LEAD}(?:{_NUMBER}(?: of)? {_MONTH}|{_MONTH} (?:the )?{_NUMBER})(?: 20\d\d\b)?"
# Of two dates one may do without its month: "15 to 19 february", "february 15 and 16".
_TWO = rf"(?:{_DATE}|{_LEAD}{_NUMBER}) (?:{UNTIL}|and|or) {_DATE}|{_MONTH} {_NUMBER} (?:{UNTIL}|and|or) {_NUMBER}"
IN_NUMBERS = re.compile(
    rf"\b(?:(?P<week>(?:the )?week (?:of|beginning|commencing|starting)|w c|wc)|(?P<between>between)|on|from)? ?\b(?P<dates>{_TWO}|{_DATE})"
)
_JOINED = re.compile(rf" ({UNTIL}|and|or) ")
_OF_NO_MONTH = re.compile(
    rf"\b(?:(?:on )?(?P<weekday>{ONE}) (?:the )?|on the )(?P<day>[12]?\d|3[01])(?:st|nd|rd|th)\b"
    rf"(?! (?:floor|birthday|time|attempt|try|go|day|week|visit|centile|percentile|of|{ONE})\b)"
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
_NEXT = re.compile(
    rf"\b(?:(?:at|on|over|for|during) )?(?:the )?(?:(?P<which>this coming|this|next|coming) (?P<what>{ONE}|week ?end)\b(?! off\b)"
    rf"|(?P<after>{ONE}|week ?end) after next\b)(?P<more>{weekdays.MORE})"
)
_RELATIVE = re.compile(
    r"\b(?:(?P<today>today)|(?P<after>(?:the )?day after )?(?:tomorrow|tomoz|tmrw)|(?P<which>this|next) (?P<unit>week(?! ?end)|month)"
    rf"|(?:the )?week after next|(?<=on )in (?:a fortnight|(?P<weeks>{'|'.join(_COUNTS)}) weeks?)(?: time)?)\b"
)
# "March" and "may" are words of their own, and "april" and "june" names.
_IN_A_MONTH = re.compile(
    rf"(?<!half term )(?<!halfterm )\b(?:(?:in|during|throughout|early|mid|late|(?<=start )of|(?<=beginning )of|(?<=middle )of|(?<=end )of|(?<=week )of|(?<=day )of)"
    rf"|(?:for|this|next)(?! ma(?:y|rch)\b)) (?P<month>{_MONTH})(?: (?:and|or) (?P<other>{_MONTH}))?(?! (?:half ?term|hol|break|bank))"
    r"|(?<!half term )(?<!halfterm )(?<!in )(?<!last )(?<!since )(?<!till )(?<!until )\b(?P<alone>january|february|july|august|september|october|november|december)$"
)
# What picks a part of a month or a holiday, up to where that is named.
_PART_OF = re.compile(
    rf"\b(?:(?:in|at|on|for|during) )?(?:the )?(?:(?P<nth>{_NTH}) (?:(?P<weeks>two|2) weeks|(?P<what>{ONE}|week ?end|week))"
    rf"|(?P<third>{'|'.join(_THIRDS)})) (?:(?:of|in) )?(?:the )?$"
)
_LEADING = frozenset({"in", "of", "the", "during"})


def dates(reading: Reading, today: date) -> Found:
    """Each stretch of what is left of the question that names days of the calendar, and these. The caller takes each before
    it asks for the next."""
    for reader in (_by_name, _counted, _in_numbers, _of_no_month, _next, _relative, _in_a_month):
        yield from reader(reading, today)


def impossible(reading: Reading, today: date) -> Iterator[Span]:
    """Days that no calendar has ("31 february"), or that are past; they are taken."""
    for found, span in reading.find(IN_NUMBERS):
        if not _numbered(found, today):
            reading.take(span)
            yield span


def part_of(reading: Reading, span: Span, first: date, last: date, today: date) -> tuple[Span, Dates]:
    """The month or holiday from `first` to `last` that is named at `span`, or the part of it that the words before pick ("the
    first week of"), with all that says so. A part that is over leaves the whole."""
    name = next(at for at in range(span.first, span.end) if reading.words[at] not in {*_LEADING, *_THIRDS})
    found = _PART_OF.search(reading.before(name))
    if found and reading.is_free(whole := Span(min(span.first, name - found[0].count(" ")), span.end)):
        picked = [day for day in _picked(found, days_of(((first, last),))) if day >= today]
        if picked:
            return whole, ((picked[0], picked[-1]),)
    return span, ((first, last),)


def weekdays_of(any_of: Dates) -> tuple[str, ...]:
    """The days of the week that the stretches hold, in the order of a week."""
    return tuple(DAYS[number] for number in sorted({day.weekday() for day in days_of(any_of)}))


def _picked(found: re.Match[str], days: list[date]) -> list[date]:
    if found["third"]:
        third = _THIRDS[found["third"]]
        return days[len(days) * third // THIRD : -(-len(days) * (third + 1) // THIRD)]
    nth = _NTHS[found["nth"]]
    if found["weeks"] or found["what"] == "week":
        length = 2 * WEEK.days if found["weeks"] else WEEK.days
        return days[-length:] if nth < 0 else days[(nth - 1) * length : nth * length]
    named = weekdays.named(found["what"])
    each = [at for at, day in enumerate(days) if DAYS[day.weekday()] == named[0]]
    return [day for at in (each[-1:] if nth < 0 else each[nth - 1 : nth]) for day in days[at : at + len(named)]]


def _by_name(reading: Reading, today: date) -> Found:
    for _, span in reading.find(_NEW_YEAR):
        yield span, ((date(today.year, 12, 27), date(today.year, 12, 31)),)
    for found, span in reading.find(_NAMED):
        yield span, _each(named_day(found["name"], today))
    for found, span in reading.find(_BANK_HOLIDAY):
        such = [day for day in bank_holidays(today) if not found["part"] or day.weekday() == MONDAY]
        before = 2 * DAY if "week" in found[0] else timedelta()
        each = tuple((max(day - before, today), day) for day in such)
        yield span, each if found["all"] or found["each"] else each[:1]


def _counted(reading: Reading, today: date) -> Found:
    """Days that are found by counting: "the last Friday of the month", "a week on Saturday"."""
    for found, span in reading.find(_MONTHLY):
        months = (_month_after(today, step) for step in range(MONTHS_LOOKED_AT + 1))
        each = (nth_weekday(on.year, on.month, weekdays.number(found["day"]), _NTHS[found["nth"]]) for on in months)
        yield span, _each(*[day for day in each if day >= today][:MONTHS_LOOKED_AT])
    for found, span in reading.find(_WEEK_ON):
        yield span, _each(_coming(weekdays.number(found["day"]), today) + WEEK)


def _in_numbers(reading: Reading, today: date) -> Found:
    for found, span in reading.find(IN_NUMBERS):
        if its := _numbered(found, today):
            yield span, its


def _numbered(found: re.Match[str], today: date) -> Dates:
    """The days that a match of IN_NUMBERS names; none where the calendar has none such, or they are past."""
    first_said, *rest = _JOINED.split(found["dates"])
    joined, last_said = rest or ("", first_said)
    month_of_both = re.findall(_MONTH, found["dates"])[0]
    is_stretch = bool(found["week"] or found["between"]) or joined not in ("and", "or")
    # A stretch that has begun is this one still, so it is its end that has to be ahead.
    last = _calendar_day(last_said, month_of_both, today - (WEEK - DAY) if found["week"] else today)
    first = last and _calendar_day(first_said, month_of_both, last - LONGEST if is_stretch else today)
    if not (first and last) or last + (WEEK if found["week"] else DAY) <= today:
        return ()
    if found["week"]:
        return ((first, first + WEEK - DAY),)
    return ((min(max(first, last - LONGEST), last), last),) if is_stretch else _each(*sorted({first, last}))


def _calendar_day(said: str, month_otherwise: str, since: date) -> date | None:
    """The first day from `since` on that is called so, unless its year is said."""
    month = _month_number(next(iter(re.findall(_MONTH, said)), month_otherwise))
    day, *year = map(int, re.findall(r"\d+", said))
    for each in year or (since.year, since.year + 1):
        if 1 <= day <= monthrange(each, month)[1] and (year or date(each, month, day) >= since):
            return date(each, month, day)
    return None


def _of_no_month(reading: Reading, today: date) -> Found:
    """ "Saturday the 9th" is the next ninth that is a Saturday."""
    for found, span in reading.find(_OF_NO_MONTH):
        named = weekdays.named(found["weekday"] or "") or DAYS
        coming = days_of(((today, _month_after(today, MONTHS_LOOKED_AT + 1) - DAY),))
        if such := [day for day in coming if day.day == int(found["day"]) and DAYS[day.weekday()] in named]:
            yield span, _each(such[0])


def _next(reading: Reading, today: date) -> Found:
    """ "This Saturday or Sunday", "next weekend", "the weekend after next"."""
    for found, span in reading.find(_NEXT):
        what = found["what"] or found["after"]
        if what.startswith("week"):
            first, length = _monday(today) + SATURDAY * DAY, DAY
            is_here = today.weekday() >= FRIDAY
        else:
            first, length = _coming(weekdays.number(what), today), timedelta()
            is_here = first == today
        # Some mean the one that comes by "next", others the one after; nobody means the one that is here.
        nexts = [first + WEEK] if is_here else [first, first + WEEK]
        starts = [nexts[0] + WEEK] if found["after"] else nexts if found["which"] == "next" else [first]
        more = weekdays.named(what + found["more"])[length.days + 1 :]
        others = [_coming(DAYS.index(day), start) for start in starts for day in more]
        yield span, tuple(sorted([*((start, start + length) for start in starts), *_each(*others)]))


def _relative(reading: Reading, today: date) -> Found:
    for found, span in reading.find(_RELATIVE):
        if found["unit"] == "month":
            step = int(found["which"] == "next")
            first, last = _month_after(today, step), _month_after(today, step + 1) - DAY
        elif "week" in found[0] or "fortnight" in found[0]:
            weeks = int(found["which"] == "next") if found["which"] else _COUNTS.get(found["weeks"], 2)
            first = _monday(today) + weeks * WEEK
            last = first + WEEK - DAY
        else:
            first = last = today + (0 if found["today"] else 2 if found["after"] else 1) * DAY
        span, [(first, last)] = part_of(reading, span, first, last, today)
        yield span, ((max(first, today), last),)


def _in_a_month(reading: Reading, today: date) -> Found:
    for found, span in reading.find(_IN_A_MONTH):
        firsts = [_month_after(today, (_month_number(said) - today.month) % 12) for said in found.groups() if said]
        (first, last), *other = [(first, _month_after(first, 1) - DAY) for first in firsts]
        span, picked = part_of(reading, span, first, last, today)
        yield span, tuple((max(first, today), last) for first, last in (*picked, *other))


def _each(*days: date) -> Dates:
    return tuple((day, day) for day in days)


def _monday(day: date) -> date:
    return day - day.weekday() * DAY


def _coming(weekday: int, since: date) -> date:
    """The first such day of the week from `since` on."""
    return since + (weekday - since.weekday()) % 7 * DAY


def _month_after(day: date, months: int) -> date:
    """The first day of the month that is so many after that of `day`."""
    years, month = divmod(day.month - 1 + months, 12)
    return date(day.year + years, month + 1, 1)


def _month_number(said: str) -> int:
    return next(number for number, name in enumerate(MONTHS, 1) if name.startswith(said[:3]))
