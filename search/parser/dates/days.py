"""When, as families say it: days of the week, parts of a day, dates, school holidays by name, and what does not suit
("not Sundays"). Each is read by itself, and then what narrows another does: "Saturdays in January" are five dates."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date

from search.documents import DAYS
from search.parser import weekdays
from search.parser.dates.calendar_dates import dates, part_of, weekdays_of
from search.parser.dates.school_holidays import named_break
from search.parser.dates.times import parts_of_day
from search.parser.negation import with_need_not, with_no_good, with_not
from search.parser.tokens import MONTHS, TAKEN, Reading, Span
from search.parser.weekdays import WEEKDAYS, WEEKEND
from search.query import Dates, days_of
from search.registry import SchoolBreak

_MONTH_NAMED = "|".join(MONTHS)
_PART = r"(?:mornings?|afternoons?|evenings?|nights?|am|pm|lunch ?times?|tea ?times?|after school|daytime)"
# Who is busy then cannot come then.
_BUSY = r"(?:(?:busy|(?:at|with|goes to) (?:his|her|their) (?:dad|mum|nan|grandma)s?) (?:on |at |every )?)"
_NOT = (
    r"(?:not (?:on |at |in |a |the |during )*|no |except (?:for |on )?|but not (?:on |at |in )?|apart from |other than |excluding |never (?:on )?|"
    rf"(?:cant|cannot|can not|wont|couldnt) (?:do|make|manage|come|go|get there|make it)(?: on| in| at)? (?:the )?|(?:any ?(?:day|time)|every ?day) (?:but|bar) |{_BUSY}|neither |isnt on (?:a )?|avoid )"
)
_LEAD = r"(?:(?:on|every|each|any|for|at) )?(?:(?:other|second|third|fourth|first|last|alternate|fortnightly(?: on)?|monthly(?: on)?|weekly(?: on)?|2nd|3rd|1st|4th) )?(?:a )?"
_REFUSED_DAYS = re.compile(
    rf"\b{_NOT}(?P<days>{weekdays.ONE_OR_MORE}\b(?: (?:(?:and|or|nor|{weekdays.UNTIL}) )?{weekdays.ONE_OR_MORE}\b)*)"
)
_REFUSED_PARTS = re.compile(rf"\b{_NOT}(?:too )?(?P<part>mornings?|afternoons?|evenings?|nights?|late|early)\b")
_PLAIN = re.compile(rf"\b{_LEAD}(?P<days>{weekdays.SURE}\b{weekdays.MORE})(?: of (?:the|each|every) month)?\b")
_STARTS_SCHOOL = (
    r"(?:start|begin|go|mov|join)(?:s|es|e|ing|ning)?(?: \w+){0,3} "
    r"(?:school|reception|nursery|preschool|primary|secondary|juniors|infants|college|sixth form|uni|university|year \w+)"
)
# When something happened, or until when, is no wish for that time: "had his first seizure saturday", "died in the summer",
# "banned till monday".
_HAPPENED = re.compile(
    r"\b(?:(?:had|got|came|went|was|were|said|told|sent|rang|happened|started|died|fell|took|broke)"
    r"(?: (?!there|theres|club|group|any|every|each|for|looking|hoping|wondering|thinking|wanting)\w+){0,4}(?: on)?|last|since|(?<!day )(?<!mon )(?<!tues )(?<!wed )(?:till|til|until))"
    rf" (?P<day>{weekdays.SURE}|this (?:morning|afternoon|evening))\b(?<!s)(?! (?:of|in|and|or|{_PART})\b)"
    r"|\b(?:happened|started|died|left|since)(?: \w+){0,2} (?P<season>(?:in |over |at )?(?:the )?(?:summer|christmas|easter))\b(?! \w*(?:hol|club|camp|scheme|break))"
    rf"|\b(?:finished|left|started|ended|stopped|born|diagnosed|moved|died|happened)(?: \w+){{0,2}} (?P<month>in (?:{_MONTH_NAMED}))\b"
    # Nor is the day by which something is needed, or on which a school begins.
    rf"|\b(?:before|by) (?P<latest>(?:the )?(?:(?:end of|start of|next|this) )?(?:{_MONTH_NAMED}|half ?term|christmas|xmas|easter|summer|(?:summer |easter |christmas )?holidays?))\b"
    rf"|\b(?:{_STARTS_SCHOOL}) (?P<first_day>(?:in |this |next |from |after )?(?:the )?(?:{_MONTH_NAMED}|easter|christmas|summer))\b"
    r"|\b(?:diagnosed|excluded|suspended|told|letter|review|tribunal|appointment|sent home)(?: is)? (?P<their_day>(?<=is )on \w+day|today|tomorrow|(?:this|next) (?:week|month))\b"
    r"|^(?P<greeting>good (?:morning|afternoon|evening))\b(?! (?:club|class|group|activit|session))"
    rf"|\b(?P<intake>{_MONTH_NAMED}) (?:spaces?|places?|start|intake|admissions?)\b"
    # Who goes on after "this morning" tells what it was like, unless what follows is where or for whom.
    rf"|\b(?P<earlier>this morning) (?!{TAKEN}|(?:near|in|around|for)\b)"
)
# Who works then wants care for these days. Whatever else is wanted, it is not known for which.
_WORKING = re.compile(
    rf"\b(?:i|we)(?: both)? work (?P<days>(?:on |at |every )?{weekdays.ONE_OR_MORE}\b{weekdays.MORE})"
)
_CARE = re.compile(
    r"\b(?:look(?:s|ing)? after|(?:child|day)?care|(?:child)?mind(?:er)?|(?:baby)?sit(?:ter|ting)?|nursery|respite|playscheme)\b"
)
# "Sat" is no day after "he" or before "down", nor "sun" after "the", nor "wed" before "like"; "SATs" are no Saturdays before "exam".
_DAYS = re.compile(
    rf"{_PLAIN.pattern}|\b(?:(?:on|every|each) (?:a )?{weekdays.ALSO_A_WORD}|sats|suns)\b{weekdays.MORE}(?! (?:exams?|tests?|papers?|revision)\b)"
    rf"|\b{weekdays.ALSO_A_WORD}\b{weekdays.MORE}(?= {_PART}\b)"
    r"|(?<!\bthe )(?<!he )(?<!\bi )(?<!they )(?<!just )(?<!been )(?<!who )(?<!is )(?<!newly )"
    rf"\b(?:sat|sun|wed)\b{weekdays.MORE}"
    r"(?! (?:in|on|down|still|up|there|at|next|by|with|through|exams?|tests?|papers?|revision|cream|hat|hats|safe|safety|"
    r"burn|screen|lotion|light|allergy|exposure|sensitive)\b)"
    r"(?!(?<=wed) (?:be|been|like|love|have|had|need|want|prefer|rather|all|both|just|really|never|get|go|pay)\b)"
)
_WEEKENDS = re.compile(
    r"\b(?:(?:at|on|over|for|during) )?(?:the )?(?:every |any )?(?:(?P<end>week ?ends?)|week ?days?)\b(?! off\b)"
    r"|\bduring the week\b(?! end)|\bschool nights?\b|\bmid ?week\b"
)
_PLAIN_WEEKENDS = re.compile(r"\bweek ?ends\b")
_PART_OF_TODAY = re.compile(r"\b(?:tonight|this (?P<part>morning|afternoon|evening))\b")
_NOW = re.compile(
    r"\bopen (?:right )?now\b|(?:(?<=whats on )|(?<=is on )|(?<=ring )|(?<=call )|(?<=phone )|(?<=talk to ))(?:right )?now\b"
)
# "Every second Tuesday" is every other one to some, and the second of each month to others.
_RHYTHMS = {
    "fortnightly": re.compile(rf"\b(?:fortnightly|every (?:two|2) weeks|(?:every (?:other|second|2nd)|alternate) (?:week|{weekdays.ONE_OR_MORE}))\b"),
    "monthly": re.compile(rf"\b(?:monthly|once a month|(?:first|second|third|fourth|last|1st|2nd|3rd|4th) {weekdays.ONE}\b(?= (?:of|in) (?:the|each|every) month)|every (?:first|second|third|fourth|last|2nd) {weekdays.ONE})\b"),
}  # fmt: skip
_NOT_HOLIDAYS = re.compile(
    r"\b(?:(?:not|only not) (?:in |during )?(?:the )?(?:school )?holidays?|term ?times?(?: only)?|in term|during term(?: time)?|school term)\b"
)
_NOT_TERM = re.compile(r"\bnot (?:in |during )?(?:the )?(?:school )?term(?: ?times?)?\b(?! only\b)")
_SEASON = r"(?:easter|christmas|xmas|summer|whitsun|whit|spring|autumn|october|oct|february|feb|may|june|winter)"
# A holiday one goes on is something to look for, not a time.
_HOLIDAY = re.compile(
    r"\b(?<!family )(?<!accessible )(?<!disabled )(?<!caravan )(?<!our )(?<!on )(?:(?:in|over|during|for|this|next|the|at) )*"
    rf"(?:(?P<name>{_SEASON}) )?(?P<what>half ?terms?|(?:school )?(?:holidays|hols|vacations?)|(?:six|6) weeks? holidays?)\b"
    r"(?:(?:(?<=term)|(?<=terms)) (?:in )?(?P<after>october|oct|february|feb|may|june)\b)?"
    rf"|\b(?:(?:in|over|during|for|this|next|the) )*(?P<named>{_SEASON}) (?:school )?(?:holiday|break|hols?)\b"
    r"|\b(?:(?:in|over|during|this|for) )?(?:the )?(?P<alone>easter|whitsun|xmas|christmas)\b"
    r"|\b(?P<summer>this summer|over (?:the )?summer|in (?:the )?summer|summer (?=club|camp|scheme|playscheme|activit|school))"
    r"|\b(?P<club>(?:school )?holiday (?=club|camp|scheme|playscheme|play scheme|activit|childcare|care|provision|course|session|fun))"
    r"|\b(?P<schemes>playschemes?|play schemes?|haf(?: club)?)\b"
)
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
    """Codes of the facet `filter` ("day", "time", "season"), any of which suits, or none when `refused`; `dates`
    narrow them to days of the calendar."""

    filter: str
    span: Span
    codes: tuple[str, ...]
    dates: Dates = ()
    refused: bool = False


def days(reading: Reading, *, today: date, breaks: Sequence[SchoolBreak]) -> Iterator[When]:
    """Every day, part of day, date and holiday in what is left of the question; what was read is taken."""
    for found, _ in reading.find(_HAPPENED):
        reading.take(reading.span_of(found, found.lastgroup or 0))
    if not _CARE.search(" ".join(reading.words)):
        for found, _ in reading.find(_WORKING):
            reading.take(reading.span_of(found, "days"))
    yield from _taken(reading, _refused(reading))
    yield from _taken(reading, _dates(reading, today))
    yield from _taken(reading, _holidays(reading, today, breaks))
    yield from _taken(reading, _weekends(reading))
    yield from _taken(reading, _days(reading))
    yield from _taken(reading, _parts_of_day(reading))


def together(said: Iterable[When], reading: Reading) -> list[When]:
    """What was `said`, each narrowed by the others: days of the week by the weeks, months and holidays they are wanted in
    ("Saturday next week"), and all days by those that do not suit ("weekdays except Monday")."""
    said = list(said)
    said = [when for when in said if not _only_names_the_feast(when, said, reading)]
    unsuited = {code for when in said if when.filter == "day" and when.refused for code in when.codes}
    any_week = [when for when in said if when.filter == "day" and not (when.refused or when.dates)]
    stretches = [when for when in said if any_week and _is_a_stretch(when) and not _is_instead(reading, when, any_week)]
    within = tuple(pair for when in stretches for pair in when.dates)
    narrowed = []
    for when in said:
        if when.filter != "day" or when.refused:
            narrowed.append(when)
        elif when in any_week and (its := _only_on(replace(when, dates=within), set(when.codes) - unsuited)):
            narrowed.append(its)
        elif when not in stretches:
            narrowed.append(_only_on(when, set(when.codes) - unsuited) or when)
    return narrowed


def rhythms(reading: Reading) -> tuple[str, ...]:
    """The codes of `rhythm` that a question names, whether or not its words are taken: how often something is on."""
    said = " ".join(reading.words)
    return tuple(code for code, pattern in _RHYTHMS.items() if pattern.search(said))


def told_days(reading: Reading) -> tuple[str, ...]:
    """The days of the week that a sentence of a listing names; none where it says that it is not on then."""
    if _REFUSED_DAYS.search(reading.line):
        return ()
    named = [weekdays.named(found["days"]) for found in _PLAIN.finditer(reading.line)]
    named += [WEEKEND for _ in _PLAIN_WEEKENDS.finditer(reading.line)]
    return tuple(dict.fromkeys(day for days_named in named for day in days_named))


def _only_names_the_feast(when: When, said: Sequence[When], reading: Reading) -> bool:
    """Whether it is a holiday in which none of the dates fall that are asked for: "christmas events this weekend", in term."""
    dated = [other for other in said if other.filter == "day" and other.dates]
    if not (when.filter == "season" and when.dates and dated) or _is_instead(reading, when, dated):
        return False
    return set(days_of(when.dates)).isdisjoint(day for other in dated for day in days_of(other.dates))


def _is_a_stretch(when: When) -> bool:
    """Whether its dates fall on more days of the week than a weekend has, so that some of these can be picked."""
    return len(weekdays_of(when.dates)) > len(WEEKEND)


def _is_instead(reading: Reading, when: When, others: Sequence[When]) -> bool:
    """Whether "or" or "and" stands between it and one of the `others`: "Saturdays or half term" are both welcome."""
    gaps = ((min(when.span.end, other.span.end), max(when.span.first, other.span.first)) for other in others)
    return any(reading.words[first:end][:1] in (["or"], ["and"]) for first, end in gaps)


def _only_on(when: When, codes: set[str]) -> When | None:
    """What is left of `when` on those days of the week; None where nothing is."""
    if not when.dates:
        left = replace(when, codes=tuple(code for code in when.codes if code in codes))
    elif codes.issuperset(weekdays_of(when.dates)):
        left = replace(when, codes=weekdays_of(when.dates))
    else:
        left = _on(when.span, tuple((day, day) for day in days_of(when.dates) if DAYS[day.weekday()] in codes))
    return left if left.codes else None


def _on(span: Span, any_of: Dates) -> When:
    return When("day", span, weekdays_of(any_of), any_of)


def _taken(reading: Reading, found: Iterator[When]) -> Iterator[When]:
    """What was found, but for what "not" leads to: it is no wish ("not half term"), and a day or a part of it is refused ("not mornings or
    sundays"). All of it is taken."""
    for part in found:
        if waived := with_need_not(reading, part.span):
            reading.take(waived)
            continue
        refused = part.span if part.refused else with_not(reading, part.span) or with_no_good(reading, part.span)
        reading.take(refused or part.span)
        if part.refused:
            reading.refused_before.add(part.span.end)
            yield part
        elif refused is None:
            yield part
        elif part.filter != "season" and not part.dates:
            yield replace(part, span=refused, refused=True)


def _refused(reading: Reading) -> Iterator[When]:
    for found, span in reading.find(_REFUSED_DAYS):
        yield When("day", span, weekdays.named(found["days"]), refused=True)
    for found, span in reading.find(_REFUSED_PARTS):
        part = {"late": "evening", "early": "morning", "night": "evening"}.get(
            found["part"].rstrip("s"), found["part"].rstrip("s")
        )
        yield When("time", span, (part,), refused=True)


def _dates(reading: Reading, today: date) -> Iterator[When]:
    for found, span in reading.find(_PART_OF_TODAY):
        yield _on(span, ((today, today),))
        yield When("time", span, (found["part"] or "evening",))
    for _, span in reading.find(_NOW):
        yield _on(span, ((today, today),))
    for span, its in dates(reading, today):
        yield _on(span, its)


def _holidays(reading: Reading, today: date, breaks: Sequence[SchoolBreak]) -> Iterator[When]:
    for _, span in reading.find(_NOT_TERM):
        yield When("season", span, ("school_holidays",))
    for _, span in reading.find(_NOT_HOLIDAYS):
        yield When("season", span, ("term_time",))
    for found, span in reading.find(_HOLIDAY):
        name = _holiday_name(found)
        whole = named_break(name, breaks, today) if name else None
        span, its = part_of(reading, span, whole.first, whole.last, today) if whole else (span, ())
        yield When("season", span, ("school_holidays",), its)


def _holiday_name(found: re.Match[str]) -> str:
    if found["summer"]:
        return "summer"
    if found["alone"]:
        return _HOLIDAY_NAMES.get(found["alone"], found["alone"])
    if found["club"] or found["schemes"]:
        return ""
    what = found["what"] or ""
    if what.startswith("half"):
        return _HALF_TERMS.get(found["name"] or found["after"] or "", "half term")
    if what.startswith(("six", "6")):
        return "summer"
    said = found["name"] or found["named"] or ""
    name = _HOLIDAY_NAMES.get(said, said)
    return (
        _HALF_TERMS.get(name, name) if name in ("october", "oct", "february", "feb", "may", "june", "autumn") else name
    )


def _weekends(reading: Reading) -> Iterator[When]:
    for found, span in reading.find(_WEEKENDS):
        yield When("day", span, WEEKEND if found["end"] else WEEKDAYS)


def _parts_of_day(reading: Reading) -> Iterator[When]:
    for span, codes in parts_of_day(reading):
        if span.first in reading.refused_before and reading.words[span.first] not in ("in", "during", "after"):
            reading.take(span)  # "not saturday mornings" is no wish for mornings
        else:
            yield When("time", span, codes)


def _days(reading: Reading) -> Iterator[When]:
    for found, span in reading.find(_DAYS):
        yield When("day", span, weekdays.named(found[0]))
