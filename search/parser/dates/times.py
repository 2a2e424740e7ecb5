"""Parse parts of the day and clock times."""

import re
from collections.abc import Iterator
from datetime import time

from search.parser import weekdays
from search.parser.tokens import Span, TokenStream

# These clock times are neither ages nor filters: "its half 3 in the morning and shes up again".
_MINUTES = r"(?:\.[0-5]\d)"
_HOUR = r"(?:1[0-2]|[1-9]|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve)"
_THEN = r"(?: oclock| in the (?:early )?(?:morning|night)| at night)"

_HALF_OR_QUARTER = rf"(?:half|half past|quarter past|quarter to) {_HOUR}{_THEN}*"
_AT_AN_HOUR = rf"(?:(?:its|at|gone|by|till|til|until|from|past|about|since) )+{_HOUR}{_THEN}+"
_SMALL_HOURS = rf"(?:12|[1-6]){_MINUTES}? ?am"
_BEFORE_A_TIME = r"(?:at|from|by|till|til|until|about|around|before|after(?! [3-7]\.))"
_SPOKEN_TIME = rf"(?<!after )\b(?:{_HALF_OR_QUARTER}|{_AT_AN_HOUR}|{_SMALL_HOURS})\b"
# "3.30 monday". With "pm" it is a part of the day, and "aged 4.11" is years and months.
_TIME_IN_FIGURES = (
    rf"(?<!after )(?<!aged )(?<!age )(?<![\d.])\b(?:{_BEFORE_A_TIME} ){{0,2}}(?:1?\d|2[0-3]){_MINUTES}\b"
    r"(?! ?(?:am|pm|years?|yrs?|yo)\b)"
)
_BY_THE_CLOCK = re.compile(rf"{_SPOKEN_TIME}|{_TIME_IN_FIGURES}")

_HOURS_OF_A_DAY = re.compile(rf"\b{weekdays.ONE} (?P<hours>(?:9|10|11) to (?:12|[1-4]))\b(?! ?(?:y|[ap]m))")

_EVENING = r"\b(?:in |on |of |at |during )?(?:the |an |a )?evenings?\b"
_AFTER_WORK = r"\bafter (?:work|tea|dinner|(?:5|6|7)(?:\.[0-5]\d)?|five|six)(?: ?pm)?\b"
_NIGHT = r"(?:(?<=day )|(?<=\u00b7 ))(?:night|eve)s?\b(?! (?:out|away)\b)|\bnight (?=club)"
_EVENING_HOUR = r"(?<!\.)\b(?:[5-9]|10)(?:\.[0-5]\d| ?30)? ?pm\b"

_MORNING = r"(?<!every )(?<!coffee )\b(?:in |on |of |during )?(?:the |a )?mornings?\b"
_BEFORE_LUNCH = r"\bbefore (?:lunch|noon|midday)\b"
_MORNING_HOUR = r"(?<!\.)\b(?:7|8|9|10|11)(?:\.[0-5]\d)? ?am\b"
_AM_AFTER_DAY = r"(?:(?<=day )|(?<=\u00b7 ))am\b(?! (?:i|a|\w+ing)\b)"

_AFTERNOON = r"\b(?:in |on |of |during )?(?:the |an )?afternoons?\b"
_AFTERNOON_HOUR = r"(?<!\.)\b(?:12|1|2|3|4)(?:\.[0-5]\d| ?30)? ?pm\b"
_LUNCHTIME = r"\blunch ?times?\b"
_PM_AFTER_DAY = r"(?:(?<=day )|(?<=\u00b7 ))pm\b"

_DAYTIME = r"\b(?:in |during )the day(?: ?time)?\b|\bdaytimes?\b"
_IN_SCHOOL_HOURS = r"\b(?:during|in) school (?:hours|time|day)\b"
_WHILE_AT_SCHOOL = r"\bwhile (?:he|she|they|(?:the |my )?(?:kids|children))(?: is|s|re| are)? at school\b"

_STRAIGHT_AFTER_SCHOOL = r"\b(?:straight |just |right )?after ?school(?! club and)\b"
_TEATIME = r"\b(?<!at )tea ?time\b"
_AFTER_SCHOOL_ENDS = r"\bafter (?:they |he |she )?(?:finish(?:es)?|gets out of|come out of) school\b"
_AFTER_THREE_OR_FOUR = r"\bafter (?:(?:3|4)(?:\.[0-5]\d)?|half 3|three|four)(?: ?pm)?\b"
_PARTS = (
    (
        ("afternoon", "evening"),
        re.compile(rf"{_STRAIGHT_AFTER_SCHOOL}|{_TEATIME}|{_AFTER_SCHOOL_ENDS}|{_AFTER_THREE_OR_FOUR}"),
    ),
    (("morning",), re.compile(r"\bbefore ?school\b")),
    (("evening",), re.compile(rf"{_EVENING}|{_AFTER_WORK}|{_NIGHT}|{_EVENING_HOUR}")),
    (("morning",), re.compile(rf"{_MORNING}|{_BEFORE_LUNCH}|{_MORNING_HOUR}|{_AM_AFTER_DAY}")),
    (("afternoon",), re.compile(rf"{_AFTERNOON}|{_AFTERNOON_HOUR}|{_LUNCHTIME}|{_PM_AFTER_DAY}")),
    (("morning", "afternoon"), re.compile(rf"{_DAYTIME}|{_IN_SCHOOL_HOURS}|{_WHILE_AT_SCHOOL}")),
)


SCHOOL_DAY = (time(8, 30), time(15, 30))
_AFTER_SCHOOL = re.compile(r"after (?:\w+ ){0,3}school|afterschool|tea ?time|half 3")
_AFTER_THE_HOUR = re.compile(r"after (?P<hour>[3-7]|three|four|five|six)(?:\.(?P<minutes>[0-5]\d))?")
_HOURS = {"three": 3, "four": 4, "five": 5, "six": 6}


def parse_hours(text: str) -> tuple[time, time] | None:
    """Return the time range for a phrase that is narrower than its part of the day, such as "after school"."""
    if match := _AFTER_THE_HOUR.search(text):
        return time(12 + (_HOURS.get(match["hour"]) or int(match["hour"])), int(match["minutes"] or 0)), time.max
    if _AFTER_SCHOOL.search(text):
        return SCHOOL_DAY[1], time.max
    return (time.min, SCHOOL_DAY[0]) if "before" in text and "school" in text else None


def parts_of_day(stream: TokenStream) -> Iterator[tuple[Span, tuple[str, ...]]]:
    """Yield each part of the day with its "time" codes. "Night" counts only after a day, which is already consumed."""
    for codes, pattern in _PARTS:
        for _, span in stream.find(pattern):
            yield span, codes


def clock_times(stream: TokenStream) -> Iterator[Span]:
    """Yield the clock times that should be ignored."""
    for _, span in stream.find(_BY_THE_CLOCK):
        yield span
    for match, _ in stream.find(_HOURS_OF_A_DAY):
        yield stream.span_of(match, "hours")
