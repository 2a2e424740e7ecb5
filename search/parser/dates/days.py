"""Parse weekdays, parts of the day, dates, school holidays and their negations ("not Sundays").

Each is parsed separately and then intersected: "Saturdays in January" becomes five dates.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, time

from search.documents import DAYS
from search.parser import weekdays
from search.parser.dates.calendar_dates import find_dates, part_of, weekdays_of
from search.parser.dates.school_holidays import named_break
from search.parser.dates.times import parts_of_day
from search.parser.negation import with_need_not, with_no_good, with_not
from search.parser.tokens import CONSUMED, MONTHS, Span, TokenStream
from search.parser.weekdays import WEEKDAYS, WEEKEND
from search.query import Dates, days_of
from search.registry import SchoolBreak

_MONTH_NAMED = "|".join(MONTHS)
_PART = r"(?:mornings?|afternoons?|evenings?|nights?|am|pm|lunch ?times?|tea ?times?|after school|daytime)"
# Being busy on a day rules it out.
_BUSY = r"(?:(?:busy|(?:at|with|goes to) (?:his|her|their) (?:dad|mum|nan|grandma)s?) (?:on |at |every )?)"

_CANNOT_MAKE = (
    r"(?:cant|cannot|can not|wont|couldnt) (?:do|make|manage|come|go|get there|make it)(?: on| in| at)? (?:the )?"
)
_ANY_DAY_BUT = r"(?:any ?(?:day|time)|every ?day) (?:but|bar) "
_NOT = (
    r"(?:not (?:on |at |in |a |the |during )*|no |except (?:for |on )?|but not (?:on |at |in )?|apart from |other than "
    rf"|excluding |never (?:on )?|{_CANNOT_MAKE}|{_ANY_DAY_BUT}|{_BUSY}|neither |isnt on (?:a )?|avoid )"
)

_LEAD = r"(?:(?:on|every|each|any|for|at) )?(?:(?:other|second|third|fourth|first|last|alternate|fortnightly(?: on)?|monthly(?: on)?|weekly(?: on)?|2nd|3rd|1st|4th) )?(?:a )?"
_NEGATED_DAYS = re.compile(
    rf"\b{_NOT}(?P<days>{weekdays.ONE_OR_MORE}\b(?: (?:(?:and|or|nor|{weekdays.UNTIL}) )?{weekdays.ONE_OR_MORE}\b)*)"
)
_NEGATED_PARTS = re.compile(rf"\b{_NOT}(?:too )?(?P<part>mornings?|afternoons?|evenings?|nights?|late|early)\b")
_PLAIN = re.compile(rf"\b{_LEAD}(?P<days>{weekdays.SURE}\b{weekdays.MORE})(?: of (?:the|each|every) month)?\b")
_STARTS_SCHOOL = (
    r"(?:start|begin|go|mov|join)(?:s|es|e|ing|ning)?(?: \w+){0,3} "
    r"(?:school|reception|nursery|preschool|primary|secondary|juniors|infants|college|sixth form|uni|university|year \w+)"
)

_PAST_VERB = r"(?:had|(?<!you )got|came|went|was|were|said|told|sent|rang|happened|started|died|fell|took|broke)"
_WORD_OF_STORY = r"(?: (?!there|theres|club|group|any|every|each|for|looking|hoping|wondering|thinking|wanting)\w+)"
_UNTIL = r"(?<!day )(?<!mon )(?<!tues )(?<!wed )(?:till|til|until)"
_PAST_DAY = (
    rf"\b(?:{_PAST_VERB}{_WORD_OF_STORY}{{0,4}}(?: on)?|last|since|{_UNTIL}) "
    rf"(?P<day>{weekdays.SURE}|this (?:morning|afternoon|evening))\b(?<!s)(?! (?:of|in|and|or|{_PART})\b)"
)
_PAST_SEASON = (
    r"\b(?:happened|started|died|left|since)(?: \w+){0,2} "
    r"(?P<season>(?:in |over |at )?(?:the )?(?:summer|christmas|easter))\b(?! \w*(?:hol|club|camp|scheme|break))"
)
_PAST_MONTH = (
    r"\b(?:finished|left|started|ended|stopped|born|diagnosed|moved|died|happened)(?: \w+){0,2} "
    rf"(?P<month>in (?:{_MONTH_NAMED}))\b"
)
# Deadlines and school start dates are not filters.
_DEADLINE = (
    r"\b(?:before|by) (?P<latest>(?:the )?(?:(?:end of|start of|next|this) )?"
    rf"(?:{_MONTH_NAMED}|half ?term|christmas|xmas|easter|summer|(?:summer |easter |christmas )?holidays?))\b"
)
_FIRST_DAY_OF_SCHOOL = (
    rf"\b(?:{_STARTS_SCHOOL}) (?P<first_day>(?:in |this |next |from |after )?(?:the )?"
    rf"(?:{_MONTH_NAMED}|easter|christmas|summer))\b"
)
_DAY_OF_THEIR_EVENT = (
    r"\b(?:diagnosed|excluded|suspended|told|letter|review|tribunal|appointment|sent home)(?: is)? "
    r"(?P<their_day>(?<=is )on \w+day|today|tomorrow|(?:this|next) (?:week|month))\b"
)
_GREETING = r"^(?P<greeting>good (?:morning|afternoon|evening))\b(?! (?:club|class|group|activit|session))"
_INTAKE = rf"\b(?P<intake>{_MONTH_NAMED}) (?:spaces?|places?|start|intake|admissions?)\b"
# "This morning" followed by more text is narrative, unless the text gives a place or a person.
_EARLIER_TODAY = rf"\b(?P<earlier>this morning) (?!{CONSUMED}|(?:near|in|around|for)\b)"
# Past events and end dates are not filters: "had his first seizure saturday", "died in the summer", "banned till
# monday".
_HAPPENED = re.compile(
    rf"{_PAST_DAY}|{_PAST_SEASON}|{_PAST_MONTH}|{_DEADLINE}|{_FIRST_DAY_OF_SCHOOL}|{_DAY_OF_THEIR_EVENT}|{_GREETING}"
    rf"|{_INTAKE}|{_EARLIER_TODAY}"
)

# Working days are a filter only when the query asks for childcare.
_WORKING = re.compile(
    rf"\b(?:i|we)(?: both)? work (?P<days>(?:on |at |every )?{weekdays.ONE_OR_MORE}\b{weekdays.MORE})"
)
_CARE = re.compile(
    r"\b(?:look(?:s|ing)? after|(?:child|day)?care|(?:child)?mind(?:er)?|(?:baby)?sit(?:ter|ting)?|nursery|respite|playscheme)\b"
)

_NOT_AFTER_SUBJECT = r"(?<!\bthe )(?<!he )(?<!\bi )(?<!they )(?<!just )(?<!been )(?<!who )(?<!is )(?<!newly )"
_NOT_SAT_OR_SUN_PHRASE = (
    r"(?! (?:in|on|down|still|up|there|at|next|by|with|through|exams?|tests?|papers?|revision|cream|hat|hats|safe"
    r"|safety|burn|screen|lotion|light|allergy|exposure|sensitive)\b)"
)
_NOT_WE_WOULD = (
    r"(?!(?<=wed) (?:be|been|like|love|have|had|need|want|prefer|rather|all|both|just|really|never|get|go|pay)\b)"
)
_CLEARLY_A_DAY = (
    rf"\b(?:(?:on|every|each) (?:a )?{weekdays.ALSO_A_WORD}|sats|suns)\b{weekdays.MORE}"
    r"(?! (?:exams?|tests?|papers?|revision)\b)"
)
_DAY_WITH_PART = rf"\b{weekdays.ALSO_A_WORD}\b{weekdays.MORE}(?= {_PART}\b)"
_SHORT_DAY = rf"{_NOT_AFTER_SUBJECT}\b(?:sat|sun|wed)\b{weekdays.MORE}{_NOT_SAT_OR_SUN_PHRASE}{_NOT_WE_WOULD}"
# Not days: "he sat", "sat down", "the sun", "wed like" and "SATs exam".
_DAYS = re.compile(rf"{_PLAIN.pattern}|{_CLEARLY_A_DAY}|{_DAY_WITH_PART}|{_SHORT_DAY}")


_WEEKEND_OR_WEEKDAY = (
    r"\b(?:(?:at|on|over|for|during) )?(?:the )?(?:every |any )?(?:(?P<end>week ?ends?)|week ?days?)\b(?! off\b)"
)
_MIDWEEK = r"\bduring the week\b(?! end)|\bschool nights?\b|\bmid ?week\b"
_WEEKENDS = re.compile(rf"{_WEEKEND_OR_WEEKDAY}|{_MIDWEEK}")

_PLAIN_WEEKENDS = re.compile(r"\bweek ?ends\b")
_PART_OF_TODAY = re.compile(r"\b(?:tonight|this (?P<part>morning|afternoon|evening))\b")
_NOW = re.compile(
    r"\bopen (?:right )?now\b|(?:(?<=whats on )|(?<=is on )|(?<=ring )|(?<=call )|(?<=phone )|(?<=talk to ))(?:right )?now\b"
)

_NTH_DAY_OF_MONTH = (
    rf"(?:first|second|third|fourth|last|1st|2nd|3rd|4th) {weekdays.ONE}\b(?= (?:of|in) (?:the|each|every) month)"
)
_EVERY_NTH_DAY = rf"every (?:first|second|third|fourth|last|2nd) {weekdays.ONE}"

_EVERY_OTHER = rf"(?:every (?:other|second|2nd)|alternate) (?:week|{weekdays.ONE_OR_MORE})"
# "Every second Tuesday" can mean fortnightly, or the second Tuesday of each month.
_FREQUENCIES = {
    "fortnightly": re.compile(rf"\b(?:fortnightly|every (?:two|2) weeks|{_EVERY_OTHER})\b"),
    "monthly": re.compile(rf"\b(?:monthly|once a month|{_NTH_DAY_OF_MONTH}|{_EVERY_NTH_DAY})\b"),
}


_NOT_HOLIDAYS = re.compile(
    r"\b(?:(?:not|only not) (?:in |during )?(?:the )?(?:school )?holidays?|term ?times?(?: only)?|in term|during term(?: time)?|school term)\b"
)
_NOT_TERM = re.compile(r"\bnot (?:in |during )?(?:the )?(?:school )?term(?: ?times?)?\b(?! only\b)")
_SEASON = r"(?:easter|christmas|xmas|summer|whitsun|whit|spring|autumn|october|oct|february|feb|may|june|winter)"

_NOT_A_TRIP = r"(?<!family )(?<!accessible )(?<!disabled )(?<!caravan )(?<!our )(?!(?<=on )(?<!whats on )(?:hol|vac))"
_SCHOOL_BREAK = r"(?P<what>half ?terms?|(?:school )?(?:holidays|hols|vacations?)|(?:six|6) weeks? holidays?)"
_HALF_TERM_MONTH = r"(?:(?:(?<=term)|(?<=terms)) (?:in )?(?P<after>october|oct|february|feb|may|june)\b)"
_SCHOOL_HOLIDAY = (
    rf"\b{_NOT_A_TRIP}(?:(?:in|over|during|for|this|next|the|at) )*(?:(?P<name>{_SEASON}) )?{_SCHOOL_BREAK}\b"
    rf"{_HALF_TERM_MONTH}?"
)
_SEASON_HOLIDAY = (
    rf"\b(?:(?:in|over|during|for|this|next|the) )*(?P<named>{_SEASON}) (?:school )?(?:holiday|break|hols?)\b"
)
_FESTIVAL = r"\b(?:(?:in|over|during|this|for) )?(?:the )?(?P<alone>easter|whitsun|xmas|christmas)\b"
_SUMMER = (
    r"\b(?P<summer>this summer|over (?:the )?summer|in (?:the )?summer"
    r"|summer (?=club|camp|scheme|playscheme|activit|school))"
)
_HOLIDAY_CLUB = (
    r"\b(?P<club>(?:school )?holiday (?=club|camp|scheme|playscheme|play scheme|activit|childcare|care|provision|course"
    r"|session|fun))"
)
_PLAYSCHEME = r"\b(?P<schemes>playschemes?|play schemes?|haf(?: club)?)\b"
# A family holiday is a search term, not a time.
_HOLIDAY = re.compile(rf"{_SCHOOL_HOLIDAY}|{_SEASON_HOLIDAY}|{_FESTIVAL}|{_SUMMER}|{_HOLIDAY_CLUB}|{_PLAYSCHEME}")

_HOLIDAY_NAMES = {
    "xmas": "christmas", "winter": "christmas", "whitsun": "may half term", "whit": "may half term", "spring": "easter",
    "six": "summer", "6": "summer",
}  # fmt: skip
_HALF_TERMS = {
    "october": "october half term", "oct": "october half term", "june": "may half term", "autumn": "october half term", "february": "february half term", "feb": "february half term",
    "spring": "february half term", "may": "may half term", "summer": "may half term", "whitsun": "may half term", "whit": "may half term",
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class When:
    """Alternative codes for the "day", "time" or "season" facet, negated if `refused`. `dates` narrow them."""

    filter: str
    span: Span
    codes: tuple[str, ...]
    dates: Dates = ()
    refused: bool = False


def find_days(
    stream: TokenStream, *, today: date, breaks: Sequence[SchoolBreak], time_of_day: time = time.min
) -> Iterator[When]:
    """Consume and yield every weekday, part of the day, date and holiday in the query."""
    for match, _ in stream.find(_HAPPENED):
        stream.take(stream.span_of(match, match.lastgroup or 0))
    if not _CARE.search(" ".join(stream.words)):
        for match, _ in stream.find(_WORKING):
            stream.take(stream.span_of(match, "days"))
    yield from _consume(stream, _negations(stream))
    yield from _consume(stream, _dates(stream, today, time_of_day))
    yield from _consume(stream, _holidays(stream, today, breaks))
    yield from _consume(stream, _weekends(stream))
    yield from _consume(stream, _days(stream))
    yield from _consume(stream, _parts_of_day(stream))


def intersect(mentions: Iterable[When], stream: TokenStream) -> list[When]:
    """Narrow weekdays by date ranges ("Saturday next week"), and all days by negations ("weekdays except Monday")."""
    mentions = list(mentions)
    mentions = [when for when in mentions if not _is_holiday_theme(when, mentions, stream)]
    excluded = {code for when in mentions if when.filter == "day" and when.refused for code in when.codes}
    any_week = [when for when in mentions if when.filter == "day" and not (when.refused or when.dates)]
    ranges = [
        when for when in mentions if any_week and _is_long_range(when) and not _is_alternative(stream, when, any_week)
    ]
    within = tuple(pair for when in ranges for pair in when.dates)
    narrowed = []
    for when in mentions:
        if when.filter != "day" or when.refused:
            narrowed.append(when)
        elif when in any_week and (restricted := _only_on(replace(when, dates=within), set(when.codes) - excluded)):
            narrowed.append(restricted)
        elif when not in ranges:
            narrowed.append(_only_on(when, set(when.codes) - excluded) or when)
    return narrowed


def find_frequencies(stream: TokenStream) -> tuple[str, ...]:
    """Return the `rhythm` codes (fortnightly, monthly) in the query, including in consumed words."""
    text = " ".join(stream.words)
    return tuple(code for code, pattern in _FREQUENCIES.items() if pattern.search(text))


def days_in_listing(stream: TokenStream) -> tuple[str, ...]:
    """Return the weekdays that a listing's sentence names, or none if it negates any."""
    if _NEGATED_DAYS.search(stream.line):
        return ()
    named = [weekdays.named(match["days"]) for match in _PLAIN.finditer(stream.line)]
    named += [WEEKEND for _ in _PLAIN_WEEKENDS.finditer(stream.line)]
    return tuple(dict.fromkeys(day for days_named in named for day in days_named))


def _is_holiday_theme(when: When, mentions: Sequence[When], stream: TokenStream) -> bool:
    """Return whether a holiday contains none of the requested dates, as in "christmas events this weekend" in term."""
    dated = [other for other in mentions if other.filter == "day" and other.dates]
    if not (when.filter == "season" and when.dates and dated) or _is_alternative(stream, when, dated):
        return False
    return set(days_of(when.dates)).isdisjoint(day for other in dated for day in days_of(other.dates))


def _is_long_range(when: When) -> bool:
    """Return whether the dates cover more weekdays than a weekend, so that a weekday can narrow them."""
    return len(weekdays_of(when.dates)) > len(WEEKEND)


def _is_alternative(stream: TokenStream, when: When, others: Sequence[When]) -> bool:
    """Return whether "or" or "and" joins it to one of the `others`, as in "Saturdays or half term"."""
    gaps = ((min(when.span.end, other.span.end), max(when.span.first, other.span.first)) for other in others)
    return any(stream.words[first:end][:1] in (["or"], ["and"]) for first, end in gaps)


def _only_on(when: When, codes: set[str]) -> When | None:
    """Restrict `when` to these weekdays, or return None if nothing remains."""
    if not when.dates:
        remaining = replace(when, codes=tuple(code for code in when.codes if code in codes))
    elif codes.issuperset(weekdays_of(when.dates)):
        remaining = replace(when, codes=weekdays_of(when.dates))
    else:
        remaining = _on(when.span, tuple((day, day) for day in days_of(when.dates) if DAYS[day.weekday()] in codes))
    return remaining if remaining.codes else None


def _on(span: Span, any_of: Dates) -> When:
    return When("day", span, weekdays_of(any_of), any_of)


def _consume(stream: TokenStream, matches: Iterator[When]) -> Iterator[When]:
    """Consume the matches and apply negation.

    A negated weekday or part of the day becomes an exclusion ("not mornings or sundays"). A negated date or holiday
    ("not half term") is dropped.
    """
    for part in matches:
        if waived := with_need_not(stream, part.span):
            stream.take(waived)
            continue
        negated = part.span if part.refused else with_not(stream, part.span) or with_no_good(stream, part.span)
        stream.take(negated or part.span)
        if part.refused:
            stream.refused_before.add(part.span.end)
            yield part
        elif negated is None:
            yield part
        elif part.filter != "season" and not part.dates:
            yield replace(part, span=negated, refused=True)


def _negations(stream: TokenStream) -> Iterator[When]:
    for match, span in stream.find(_NEGATED_DAYS):
        yield When("day", span, weekdays.named(match["days"]), refused=True)
    for match, span in stream.find(_NEGATED_PARTS):
        part = {"late": "evening", "early": "morning", "night": "evening"}.get(
            match["part"].rstrip("s"), match["part"].rstrip("s")
        )
        yield When("time", span, (part,), refused=True)


def _dates(stream: TokenStream, today: date, time_of_day: time) -> Iterator[When]:
    for match, span in stream.find(_PART_OF_TODAY):
        yield _on(span, ((today, today),))
        yield When("time", span, (match["part"] or "evening",))
    for _, span in stream.find(_NOW):
        yield _on(span, ((today, today),))
    for span, ranges in find_dates(stream, today, time_of_day):
        yield _on(span, ranges)


def _holidays(stream: TokenStream, today: date, breaks: Sequence[SchoolBreak]) -> Iterator[When]:
    for _, span in stream.find(_NOT_TERM):
        yield When("season", span, ("school_holidays",))
    for _, span in stream.find(_NOT_HOLIDAYS):
        yield When("season", span, ("term_time",))
    for match, span in stream.find(_HOLIDAY):
        name = _holiday_name(match)
        whole = named_break(name, breaks, today) if name else None
        span, ranges = part_of(stream, span, whole.first, whole.last, today) if whole else (span, ())
        yield When("season", span, ("school_holidays",), ranges)


def _holiday_name(match: re.Match[str]) -> str:
    if match["summer"]:
        return "summer"
    if match["alone"]:
        return _HOLIDAY_NAMES.get(match["alone"], match["alone"])
    if match["club"] or match["schemes"]:
        return ""
    what = match["what"] or ""
    if what.startswith("half"):
        return _HALF_TERMS.get(match["name"] or match["after"] or "", "half term")
    if what.startswith(("six", "6")):
        return "summer"
    season = match["name"] or match["named"] or ""
    name = _HOLIDAY_NAMES.get(season, season)
    return (
        _HALF_TERMS.get(name, name) if name in ("october", "oct", "february", "feb", "may", "june", "autumn") else name
    )


def _weekends(stream: TokenStream) -> Iterator[When]:
    for match, span in stream.find(_WEEKENDS):
        yield When("day", span, WEEKEND if match["end"] else WEEKDAYS)


def _parts_of_day(stream: TokenStream) -> Iterator[When]:
    for span, codes in parts_of_day(stream):
        if span.first in stream.refused_before and stream.words[span.first] not in ("in", "during", "after"):
            stream.take(span)  # "Not saturday mornings" does not ask for mornings.
        else:
            yield When("time", span, codes)


def _days(stream: TokenStream) -> Iterator[When]:
    for match, span in stream.find(_DAYS):
        yield When("day", span, weekdays.named(match[0]))
