"""Days of the week by their names, one or several: "tues", "mon wed and fri", "monday to friday"."""

import re

from search.documents import DAYS

WEEKDAYS, WEEKEND = DAYS[:5], DAYS[5:]

# Patterns of one day. `SURE` is nothing but a day; `ALSO_A_WORD` is one only where a day would stand.
SURE = rf"(?:{'|'.join(DAYS)}|mon|tues?|weds|thu(?:rs?)?|fri)s?"
ALSO_A_WORD = r"(?:sat|sun|wed)s?"
ONE = rf"(?:{SURE}|{ALSO_A_WORD})"
# What leads from the first day or date of a stretch to its last.
UNTIL = r"(?:to|till|til|until|through)"
# The days that go on with one: ", wed and fri".
MORE = rf"(?: (?:(?:and|or|nor|{UNTIL}) )?{ONE}\b)*"
# One day, or several that have a name together.
ONE_OR_MORE = rf"(?:{ONE}|week ?ends?|week ?days?)"

_NAMED = re.compile(rf"\b(?:(?P<first>{ONE}) {UNTIL} (?P<last>{ONE})|{ONE_OR_MORE})\b")


def named(said: str) -> tuple[str, ...]:
    """The days that folded words name, each once: "mondays or tuesday" both, "monday to friday" all between."""
    days: list[str] = []
    for found in _NAMED.finditer(said):
        if found["first"]:
            first = number(found["first"])
            days += (2 * DAYS)[first : first + (number(found["last"]) - first) % 7 + 1]
        elif found[0].startswith("week"):
            days += WEEKEND if "end" in found[0] else WEEKDAYS
        else:
            days.append(DAYS[number(found[0])])
    return tuple(dict.fromkeys(days))


def number(day: str) -> int:
    """Which day of the week a word of `ONE` is; 0 is Monday."""
    return next(at for at, name in enumerate(DAYS) if name.startswith(day[:3]))
