"""Turn days, dates and parts of the day into soft filters."""

import re
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, time, timedelta
from itertools import chain

from search.documents import DAY_PARTS, HAPPENING, SCHEDULE_FACETS, slots
from search.parser.dates import calendar_dates
from search.parser.dates.days import When, find_days, find_frequencies, intersect
from search.parser.dates.times import parse_hours
from search.parser.recognisers import keywords
from search.parser.state import ParserState
from search.parser.tokens import TokenStream
from search.parser.types import NEGATION_PREFIX, Note, ParserContext, Part
from search.query import Preference, codes_of, days_of

# Beyond this many days, match by `time` code alone, because each day adds a clause to the cluster query.
MAX_DAYS_WITH_HOURS = 7
# A service that opens this soon counts as open now.
OPEN_NOW_MARGIN = timedelta(minutes=10)

_NOW = re.compile(r"\bnow$", re.IGNORECASE)
_NO_WAIT = re.compile(
    r"\b(?:(?:with )?(?:no|(?:a )?short)|without(?: a| the)?) (?:long )?wait(?:ing)?(?: lists?| times?)?\b"
)


# Playschemes imply the holidays, and are also a search term.
_SCHEME = re.compile(r"play ?schemes?")
# Words that select a day and are never part of a name.
_SELECTORS = frozenset({"first", "second", "third", "fourth", "last", "next", "other", "every", "open", "now"})


def read_days(state: ParserState) -> None:
    """Recognise days, dates and times, and add a note for each invalid date."""
    for span in calendar_dates.find_past_dates(state.stream, state.knowledge.today):
        state.notes.append(Note("day", f"We could not use the date “{state.stream.typed(span)}”. It has passed."))
    for span in calendar_dates.find_invalid_dates(state.stream, state.knowledge.today):
        state.notes.append(Note("day", f"We could not use the date “{state.stream.typed(span)}”."))
    knowledge = state.knowledge
    mentions = list(
        find_days(state.stream, today=knowledge.today, breaks=knowledge.breaks, time_of_day=knowledge.time_of_day)
    )
    for when in mentions:
        if _SCHEME.fullmatch(" ".join(state.stream.words[when.span.first : when.span.end])):
            state.asides.append(" ".join(state.stream.words[when.span.first : when.span.end]))
        elif not when.refused and all(state.is_wanted(when.filter, code) for code in when.codes):
            # The words may also be in a title: "Sunday gymnastics", "Easter camp".
            state.count(when.span, but=_SELECTORS)
    if state.wants_advice:
        return
    for when in intersect((when for when in mentions if _is_enabled(state, when)), state.stream):
        state.prefer(when.filter, when.codes, when.span, dates=when.dates, refused=when.refused)


def read_whats_on(state: ParserState) -> None:
    """Read a day or holiday with no other subject as a request for things to do. A helpline is open, but not "on"."""
    times = [part for part in state.parts if part.preference and _names_a_time(part.preference)]
    has_subject = any(part.filter in ("kind", "delivery") for part in state.parts) or keywords.list_content(state)
    wants_help = not {"help", "support", "advice"}.isdisjoint(state.stream.words)
    if times and not (has_subject or wants_help or _NOW.search(times[0].text)):
        state.prefer("kind", state.known("kind", HAPPENING), times[0].span)


def _names_a_time(preference: Preference) -> bool:
    """Return False for "not Sundays", and for "school holidays", which include everything that runs all year."""
    is_any_holiday = preference.filter == "season" and not preference.dates
    return preference.filter in SCHEDULE_FACETS and not (preference.refused or is_any_holiday)


def note_waiting(state: ParserState) -> None:
    """Drop "short wait" from a longer query and add a note, because those words would match long waits."""
    for _, span in state.stream.find(_NO_WAIT):
        if len(state.stream.left()) > span.end - span.first:
            state.stream.take(span)
            state.notes.append(
                Note("q", "We cannot look for a short wait. Where we know of a wait, the result says so.")
            )


def with_hours(parts: list[Part], state: ParserState) -> list[Part]:
    """Add exact hours and the requested days to the time-of-day parts.

    Hours are added when they are narrower than the codes ("after 4"), or when there are only a few dates: a club
    that runs this morning and on other evenings is not on tonight.
    """
    affirmed = [part for part in parts if part.preference and not part.preference.refused]
    on_dates = next((part.preference.dates for part in affirmed if part.filter == "day" and part.preference), ())
    on_dates = on_dates if len(days_of(on_dates)) <= MAX_DAYS_WITH_HOURS else ()
    exact = {part: parse_hours(_part_text(state.stream, part)) for part in affirmed if part.filter == "time"}
    hours = [
        [time_range] if time_range else [DAY_PARTS[code] for code in (part.value, *part.also)]
        for part, time_range in exact.items()
    ]

    by_the_hour = tuple(chain(*hours)) if on_dates or any(exact.values()) else ()
    on_days = tuple(dict.fromkeys(codes_of((part.preference for part in affirmed if part.preference), "day")))

    def timed(part: Part) -> Part:
        if part.preference and part in exact:
            return replace(
                part, preference=replace(part.preference, dates=on_dates, hours=by_the_hour, on_days=on_days)
            )
        if part.preference and part.filter == "day" and len(days_of(on_dates)) == 1 and _NOW.search(part.text):
            return replace(
                part, name="Open now", preference=replace(part.preference, hours=(_now_range(state.knowledge),))
            )
        return part

    return list(map(timed, parts))


def weak_preferences(wishes: Sequence[Preference], stream: TokenStream) -> list[Preference]:
    """Return the ranking-only preferences for the exact day-and-time slot and the frequency."""
    codes_by_facet = {
        "slot": slots(codes_of(wishes, "day"), codes_of(wishes, "time")),
        "rhythm": find_frequencies(stream),
    }
    return [Preference(facet, codes, weak=True) for facet, codes in codes_by_facet.items() if codes]


def _part_text(stream: TokenStream, part: Part) -> str:
    return " ".join(stream.words[part.span.first : part.span.end])


def _now_range(knowledge: ParserContext) -> tuple[time, time]:
    """Return the time range that counts as "now"."""
    soon = datetime.combine(knowledge.today, knowledge.time_of_day) + OPEN_NOW_MARGIN
    return knowledge.time_of_day, soon.time() if soon.date() == knowledge.today else time.max


def _is_enabled(state: ParserState, when: When) -> bool:
    """Return False for a negation or season that the user has removed, so that it narrows nothing else."""
    is_narrowing = when.refused or when.filter == "season"
    prefix = NEGATION_PREFIX if when.refused else ""
    return not is_narrowing or any(state.is_wanted(when.filter, prefix + code) for code in when.codes[:1])
