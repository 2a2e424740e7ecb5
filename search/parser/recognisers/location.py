"""Recognise place names and distances, such as "within 3 miles of", "in walking distance" and "not far"."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from django.template.defaultfilters import pluralize

from search.lib.analysis import common_stems, stem
from search.parser.negation import with_not
from search.parser.state import ParserState
from search.parser.tokens import Span, TokenStream
from search.parser.types import Note
from search.query import Preference

KM_PER_MILE = 1.609
_NUMBERS = {
    "half a": 0.5, "a": 1, "one": 1, "a couple of": 2, "two": 2, "three": 3, "a few": 3, "four": 4, "five": 5, "six": 6,
    "seven": 7, "eight": 8, "nine": 9, "ten": 10,
}  # fmt: skip
_NUMBER = rf"(?:\d{{1,2}}(?:\.\d)?|{'|'.join(sorted(_NUMBERS, key=len, reverse=True))})"
_AT_MOST = (
    r"(?:within|up to|under|less than|at most|max(?:imum)?|(?:no|not|nothing) (?:more|further|farther) than)"
    r"(?: (?:about|around|a radius of))?"
)
# "We live within 2 miles of the school" is not a search radius, but "after school within 2 miles" is.
_NOT_WHERE_SOMETHING_IS = (
    r"(?<!live )(?<!lives )(?<!living )(?<!is )(?<!its )(?<!are )(?<!was )"
    r"(?:(?<!school )|(?<=after school )|(?<=before school )|(?<=special school ))"
)
# Nor is "he can walk, but not far", although "a walk not far from home" is.
_NOT_HOW_SOMEBODY_WALKS = r"(?:(?<!walk )(?<!walks )(?<!walk but )(?<!walks but )|(?=not (?:too )?far from\b))"
# The words that link a distance to a place.
_FROM = r"(?: away)?(?: (?:of|from)(?: (?:here|home|me|us|the))?)?"
_MILES = re.compile(
    rf"{_NOT_WHERE_SOMETHING_IS}\b(?:(?P<at_most>{_AT_MOST}) )?(?P<miles>{_NUMBER}) ?(?:miles?|(?P<km>kms?|kilomet(?:re|er)s?))\b"
    rf"(?P<or_less> (?:or (?:less|under)|max(?:imum)?|radius)\b)?{_FROM}\b"
)
_IN_WORDS = (
    (1.0, re.compile(rf"{_NOT_WHERE_SOMETHING_IS}\b(?:(?:with)?in )?(?:easy )?walking distance{_FROM}\b")),
    (3.0, re.compile(rf"{_NOT_WHERE_SOMETHING_IS}\b(?:{_NOT_HOW_SOMEBODY_WALKS}not (?:too )?far|close by){_FROM}\b")),
)


@dataclass(frozen=True, slots=True)
class Radius:
    """A search radius in miles. If not `certain` ("3 miles"), it applies only next to a place name."""

    span: Span
    miles: float
    certain: bool = True


def find_radii(stream: TokenStream) -> Iterator[Radius]:
    """Yield each distance in the unconsumed words. The caller consumes what it uses."""
    for match, span in stream.find(_MILES):
        number = match["miles"]
        miles = _NUMBERS[number] if number in _NUMBERS else float(number)
        if match["km"]:
            miles = round(miles / KM_PER_MILE, 1)
        if miles:
            yield Radius(span, miles, certain=bool(match["at_most"] or match["or_less"]))
    for miles, pattern in _IN_WORDS:
        for _, span in stream.find(pattern):
            yield Radius(span, miles)


_NEAR_SOMEWHERE = re.compile(r"(?<!go )(?<!where )\b(?:near|nr) (?:the )?([a-z]{4,})$")
_MOVED_FROM = re.compile(r"\bmov(?:e|ed|ing) (?:here |up |down )?from $")
_BEFORE_A_PLACE = frozenset(
    {"near", "in", "around", "at", "by", "from", "close", "nearby", "nr", "to", "within", "round"}
)
_LEADING_TO_A_PLACE = _BEFORE_A_PLACE | {"the", "of", "next", "area"}
# A child can be "behind in reading" or need "a bath seat".
_AMBIGUOUS_AREAS = frozenset({"reading", "bath"})


def read_places(state: ParserState) -> None:
    """Recognise the first place and the search radius, and add a note for each unknown postcode."""
    places = state.knowledge.places(state.stream.words)
    measured_from = _read_radius(state, [named.span for named in places])
    for named in places:
        span = _with_preposition(state.stream, named.span)
        if not state.stream.is_free(span):
            continue
        typed = state.stream.typed(named.span)
        is_measured_from = named.span in measured_from
        has_preposition = span != named.span or is_measured_from
        if not (named.certain or has_preposition) or _MOVED_FROM.search(state.stream.before(named.span.first)):
            continue
        if not is_measured_from and (negated := with_not(state.stream, span)):
            state.stream.take(negated)
            state.notes.append(Note("near", f"We cannot leave out “{typed}”. Tell us where you want to be near."))
            continue
        if named.near is None:
            state.stream.take(span)
            unknown = f"We do not know the postcode “{typed}”. Check it, or try a place name."
            state.notes.append(Note("near", state.knowledge.outside_area_notice(typed) or unknown))
        elif (
            typed.lower() == state.knowledge.area.lower() and "near" not in state.stream.words and not is_measured_from
        ):
            state.count(named.span)
            state.stream.take(span)
        elif has_preposition or state.is_wanted("near", named.near.label):
            state.stream.take(span)
            if any(part.near for part in state.parts):
                state.count(named.span)
            elif state.is_wanted("near", named.near.label):
                state.add("near", named.near.label, span, f"Near {named.near.label}", near=named.near)
    _read_area_name(state)
    _near_me(state)


def note_unknown_place(state: ParserState) -> None:
    """Add a note if the query ends with an unknown place."""
    if (match := _NEAR_SOMEWHERE.search(state.stream.line)) and not _is_a_word(state, match[1]):
        state.notes.append(
            Note("near", f"We do not know the place “{match[1]}”. Try a postcode or another place name.")
        )


def has_location(state: ParserState) -> bool:
    """Return whether the query names a place, even one that is unknown or that the user has removed."""
    is_named = any(part.near for part in state.parts) or any(note.parameter == "near" for note in state.notes)
    return is_named or any(key.startswith("near:") for key in state.knowledge.without)


def _is_a_word(state: ParserState, word: str) -> bool:
    return stem(word) in common_stems() or state.knowledge.is_a_saying(word)


def _read_radius(state: ParserState, places: list[Span]) -> list[Span]:
    """Recognise the search radius, and return the `places` that it is measured from."""
    measured_from = []
    for radius in list(find_radii(state.stream)):
        adjacent = [place for place in places if place.first == radius.span.end or place.end == radius.span.first]
        if not (radius.certain or adjacent) or not state.stream.is_free(radius.span):
            continue
        measured_from += adjacent
        state.stream.take(radius.span)
        state.asks_where = True
        if state.is_wanted("miles", value := f"{radius.miles:g}"):
            name = f"Within {value} mile{pluralize(radius.miles)}"
            state.add("miles", value, radius.span, name, preference=Preference("miles", within=radius.miles))
    return measured_from


def _read_area_name(state: ParserState) -> None:
    """Make the area's own name optional, even if it is not a known place. Few local listings mention it."""
    name = " ".join(TokenStream(state.knowledge.area).words)
    if name and name not in _AMBIGUOUS_AREAS:
        for _, span in state.stream.find(re.compile(rf"\b{re.escape(name)}\b")):
            state.count(span)
            state.stream.take(_with_preposition(state.stream, span))


def _near_me(state: ParserState) -> None:
    words = state.stream.words
    for at in state.stream.left():
        after = words[at + 1 : at + 2]
        if words[at] in ("nearby", "locally") or (
            words[at] in ("near", "around") and after and after[0] in ("me", "us", "here", "home", "by")
        ):
            state.asks_where = True
            state.stream.take(Span(at, at + (1 if words[at] in ("nearby", "locally") else 2)))


def _with_preposition(stream: TokenStream, span: Span) -> Span:
    """Extend a place's span over a preceding "near the" or "close to"."""
    first = span.first
    lead = span.first
    words = stream.words
    while lead and words[lead - 1] in _LEADING_TO_A_PLACE and stream.is_free(Span(lead - 1, lead)):
        lead -= 1
        if words[lead] in _BEFORE_A_PLACE:
            first = lead
    return Span(first, span.end)
