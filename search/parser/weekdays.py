"""Parse weekday names: "tues", "mon wed and fri", "monday to friday"."""

import re

from search.documents import DAYS
from search.lib.calendar_words import DAY_WORDS

WEEKDAYS = DAYS[:5]
WEEKEND = DAYS[5:]

_ALSO_WORDS = ("sat", "sun", "wed")
_SURE_WORDS = [word for words in DAY_WORDS for word in words if word not in _ALSO_WORDS]
# Patterns for one day. `SURE` is unambiguous, and `ALSO_A_WORD` needs context.
SURE = rf"(?:{'|'.join(_SURE_WORDS)})s?"
ALSO_A_WORD = rf"(?:{'|'.join(_ALSO_WORDS)})s?"
ONE = rf"(?:{SURE}|{ALSO_A_WORD})"
# The words that join the ends of a range.
UNTIL = r"(?:to|till|til|until|through)"
# Further days in a list: ", wed and fri".
MORE = rf"(?: (?:(?:and|or|nor|{UNTIL}) )?{ONE}\b)*"
# One day, or a named group of days.
ONE_OR_MORE = rf"(?:{ONE}|week ?ends?|week ?days?)"

_NAMED = re.compile(rf"\b(?:(?P<first>{ONE}) {UNTIL} (?P<last>{ONE})|{ONE_OR_MORE})\b")


def named(text: str) -> tuple[str, ...]:
    """Return the distinct days in normalised text, expanding ranges such as "monday to friday"."""
    days: list[str] = []
    for match in _NAMED.finditer(text):
        if match["first"]:
            first = number(match["first"])
            days += (2 * DAYS)[first : first + (number(match["last"]) - first) % 7 + 1]
        elif match[0].startswith("week"):
            days += WEEKEND if "end" in match[0] else WEEKDAYS
        else:
            days.append(DAYS[number(match[0])])
    return tuple(dict.fromkeys(days))


def number(day: str) -> int:
    """Return the weekday number of a word that matches `ONE`. Monday is 0."""
    return next(at for at, name in enumerate(DAYS) if name.startswith(day[:3]))
