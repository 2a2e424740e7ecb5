"""When it is wanted: days, dates and parts of a day as wishes."""

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, time, timedelta
from itertools import chain

from search.documents import DAY_PARTS, slots
from search.parser.dates import calendar_dates
from search.parser.dates.days import When, find_days, find_frequencies, intersect
from search.parser.dates.times import parse_hours
from search.parser.narrative import is_narrative
from search.parser.state import SoFar
from search.parser.tokens import Reading
from search.parser.types import REFUSED, Knowledge, Note, Part
from search.query import Preference, codes_of, days_of

# Of more days a part of the day is asked by its code alone: each day is a clause more for a cluster.
MOST_DAYS_BY_THE_HOUR = 7
# What opens within minutes is open by the time somebody has called.
AS_GOOD_AS_NOW = timedelta(minutes=10)

_NOW = re.compile(r"\bnow$", re.IGNORECASE)
_NO_WAIT = re.compile(
    r"\b(?:(?:with )?(?:no|(?:a )?short)|without(?: a| the)?) (?:long )?wait(?:ing)?(?: lists?| times?)?\b"
)
# A show at Christmas is no wish for the holidays.
_OF_THE_FEAST = re.compile(
    r"\b(?:christmas|xmas|easter|halloween|bonfire|diwali|eid|santa) (?=(?:show|shows|panto|pantomime|party|parties|lights?|grotto|"
    r"fair|market|carols?|concert|dinner|lunch|play|egg|trail|disco|light|night|presents?|performance)\b)"
)
# What is on in the holidays alone, and is looked for by that name.
_SCHEME = re.compile(r"play ?schemes?")
# Which day it is, and no word of a name.
_COUNTING = frozenset({"first", "second", "third", "fourth", "last", "next", "other", "every", "open", "now"})


def read_days(so_far: SoFar) -> None:
    """Understands all that says when, and notes the dates that no calendar has."""
    for _, span in list(so_far.reading.find(_OF_THE_FEAST)):
        so_far.count(span)
        so_far.reading.take(span)
    for span in calendar_dates.find_invalid_dates(so_far.reading, so_far.knowledge.today):
        so_far.notes.append(Note("day", f"We could not use the date “{so_far.reading.typed(span)}”."))
    said = list(find_days(so_far.reading, today=so_far.knowledge.today, breaks=so_far.knowledge.breaks))
    said = [when for when in said if when.refused or not is_narrative(so_far.reading, when.span)]
    for when in said:
        if _SCHEME.fullmatch(" ".join(so_far.reading.words[when.span.first : when.span.end])):
            so_far.asides.append(" ".join(so_far.reading.words[when.span.first : when.span.end]))
        elif not when.refused and all(so_far.is_wanted(when.filter, code) for code in when.codes):
            # A name may say it too: "Sunday gymnastics", "Easter camp".
            so_far.count(when.span, but=_COUNTING)
    for when in intersect((when for when in said if _is_still_meant(so_far, when)), so_far.reading):
        so_far.prefer(when.filter, when.codes, when.span, dates=when.dates, refused=when.refused)


def note_waiting(so_far: SoFar) -> None:
    """Says that a short wait cannot be looked for, where more than that is asked for: its words would find what has a long one."""
    for _, span in so_far.reading.find(_NO_WAIT):
        if len(so_far.reading.left()) > span.end - span.first:
            so_far.reading.take(span)
            so_far.notes.append(
                Note("q", "We cannot look for a short wait. Where we know of a wait, the result says so.")
            )


def with_hours(parts: list[Part], so_far: SoFar) -> list[Part]:
    """The parts, of which those that name a time of day know from when to when, where that says more than their codes: "after 4",
    and on a few dates, since what is on this morning and on other evenings is not on tonight; and on which days it is wanted."""
    wished = [part for part in parts if part.preference and not part.preference.refused]
    on = next((part.preference.dates for part in wished if part.filter == "day" and part.preference), ())
    on = on if len(days_of(on)) <= MOST_DAYS_BY_THE_HOUR else ()
    exact = {part: parse_hours(_said(so_far.reading, part)) for part in wished if part.filter == "time"}
    hours = [[its] if its else [DAY_PARTS[code] for code in (part.value, *part.also)] for part, its in exact.items()]

    by_the_hour = tuple(chain(*hours)) if on or any(exact.values()) else ()
    on_days = tuple(dict.fromkeys(codes_of((part.preference for part in wished if part.preference), "day")))

    def timed(part: Part) -> Part:
        if part.preference and part in exact:
            return replace(part, preference=replace(part.preference, dates=on, hours=by_the_hour, on_days=on_days))
        if part.preference and part.filter == "day" and len(days_of(on)) == 1 and _NOW.search(part.text):
            return replace(
                part, name="Open now", preference=replace(part.preference, hours=(_moment(so_far.knowledge),))
            )
        return part

    return list(map(timed, parts))


def leanings(wishes: Sequence[Preference], reading: Reading) -> list[Preference]:
    """What only orders: to be on in the very part of the very day that `wishes` name, and as often as was said."""
    said = {"slot": slots(codes_of(wishes, "day"), codes_of(wishes, "time")), "rhythm": find_frequencies(reading)}
    return [Preference(facet, codes, weak=True) for facet, codes in said.items() if codes]


def _said(reading: Reading, part: Part) -> str:
    return " ".join(reading.words[part.span.first : part.span.end])


def _moment(knowledge: Knowledge) -> tuple[time, time]:
    """From when to when is "now"."""
    soon = datetime.combine(knowledge.today, knowledge.time_of_day) + AS_GOOD_AS_NOW
    return knowledge.time_of_day, soon.time() if soon.date() == knowledge.today else time.max


def _is_still_meant(so_far: SoFar, when: When) -> bool:
    """What the family has switched off narrows nothing else."""
    is_narrowing = when.refused or when.filter == "season"
    prefix = REFUSED if when.refused else ""
    return not is_narrowing or any(so_far.is_wanted(when.filter, prefix + code) for code in when.codes[:1])
