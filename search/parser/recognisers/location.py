"""Recognise place names and distances, such as "within 3 miles of", "in walking distance" and "not far"."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from search.lib.analysis import common_stems, stem
from search.parser.negation import with_not
from search.parser.state import SoFar
from search.parser.tokens import Reading, Span
from search.parser.types import Note
from search.query import Preference

KM_A_MILE = 1.609
_NUMBERS = {
    "half a": 0.5, "a": 1, "one": 1, "a couple of": 2, "two": 2, "three": 3, "a few": 3, "four": 4, "five": 5, "six": 6,
    "seven": 7, "eight": 8, "nine": 9, "ten": 10,
}  # fmt: skip
_NUMBER = rf"(?:\d{{1,2}}(?:\.\d)?|{'|'.join(sorted(_NUMBERS, key=len, reverse=True))})"
_AT_MOST = (
    r"(?:within|up to|under|less than|at most|max(?:imum)?|(?:no|not|nothing) (?:more|further|farther) than)"
    r"(?: (?:about|around|a radius of))?"
)
# Who lives within 2 miles of a school says where the child is, not how far to look.
_NOT_WHERE_SOMETHING_IS = r"(?<!live )(?<!lives )(?<!living )(?<!school )(?<!is )(?<!its )(?<!are )(?<!was )"
# Nor does who cannot walk far ("he can walk, but not far"); a walk not far from home is another thing.
_NOT_HOW_SOMEBODY_WALKS = r"(?:(?<!walk )(?<!walks )(?<!walk but )(?<!walks but )|(?=not (?:too )?far from\b))"
# What leads on to a place.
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
class Nearness:
    """So many miles at most. One that is not `certain` ("3 miles") is meant only beside the name of a place."""

    span: Span
    miles: float
    certain: bool = True


def nearness(reading: Reading) -> Iterator[Nearness]:
    """Everything that says how near, in what is left of the question. What is used is to be taken."""
    for found, span in reading.find(_MILES):
        said = found["miles"]
        miles = _NUMBERS[said] if said in _NUMBERS else float(said)
        if found["km"]:
            miles = round(miles / KM_A_MILE, 1)
        if miles:
            yield Nearness(span, miles, certain=bool(found["at_most"] or found["or_less"]))
    for miles, pattern in _IN_WORDS:
        for _, span in reading.find(pattern):
            yield Nearness(span, miles)


_NEAR_SOMEWHERE = re.compile(r"(?<!go )(?<!where )\b(?:near|nr) (?:the )?([a-z]{4,})$")
_MOVED_FROM = re.compile(r"\bmov(?:e|ed|ing) (?:here |up |down )?from $")
_BEFORE_A_PLACE = frozenset(
    {"near", "in", "around", "at", "by", "from", "close", "nearby", "nr", "to", "within", "round"}
)
_LEADING_TO_A_PLACE = _BEFORE_A_PLACE | {"the", "of", "next", "area"}


def read_places(so_far: SoFar) -> None:
    """Understands the first place that is named and how near it has to be, and notes postcodes that we do not know."""
    places = so_far.knowledge.places(so_far.reading.words)
    measured_from = _how_near(so_far, [named.span for named in places])
    for named in places:
        span = _with_lead(so_far.reading, named.span)
        if not so_far.reading.is_free(span):
            continue
        typed = so_far.reading.typed(named.span)
        is_measured_from = named.span in measured_from
        is_led_to = span != named.span or is_measured_from
        if not (named.certain or is_led_to) or _MOVED_FROM.search(so_far.reading.before(named.span.first)):
            continue
        if not is_measured_from and (refused := with_not(so_far.reading, span)):
            so_far.reading.take(refused)
            so_far.notes.append(Note("near", f"We cannot leave out “{typed}”. Tell us where you want to be near."))
            continue
        if named.near is None:
            so_far.reading.take(span)
            so_far.notes.append(Note("near", f"We do not know the postcode “{typed}”. Check it, or try a place name."))
        elif (
            typed.lower() == so_far.knowledge.area.lower()
            and "near" not in so_far.reading.words
            and not is_measured_from
        ):
            so_far.count(named.span)
            so_far.reading.take(span)
        elif is_led_to or so_far.is_wanted("near", named.near.label):
            so_far.reading.take(span)
            if any(part.near for part in so_far.parts):
                so_far.count(named.span)
            elif so_far.is_wanted("near", named.near.label):
                so_far.add("near", named.near.label, span, f"Near {named.near.label}", near=named.near)
    _near_me(so_far)


def note_unknown_place(so_far: SoFar) -> None:
    """Says so where a question ends with a place that we do not know."""
    if (found := _NEAR_SOMEWHERE.search(so_far.reading.line)) and not _is_a_word(so_far, found[1]):
        so_far.notes.append(
            Note("near", f"We do not know the place “{found[1]}”. Try a postcode or another place name.")
        )


def is_told_where(so_far: SoFar) -> bool:
    """Whether a place was named, also one that we do not know or that the family has switched off."""
    is_named = any(part.near for part in so_far.parts) or any(note.parameter == "near" for note in so_far.notes)
    return is_named or any(key.startswith("near:") for key in so_far.knowledge.without)


def _is_a_word(so_far: SoFar, word: str) -> bool:
    return stem(word) in common_stems() or so_far.knowledge.is_a_saying(word)


def _how_near(so_far: SoFar, places: list[Span]) -> list[Span]:
    """Understands how near it has to be, and returns which of the `places` that is measured from."""
    measured_from = []
    for found in list(nearness(so_far.reading)):
        beside = [place for place in places if place.first == found.span.end or place.end == found.span.first]
        if not (found.certain or beside) or not so_far.reading.is_free(found.span):
            continue
        measured_from += beside
        so_far.reading.take(found.span)
        so_far.asks_where = True
        if so_far.is_wanted("miles", value := f"{found.miles:g}"):
            name = f"Within {value} mile{'' if found.miles == 1 else 's'}"
            so_far.add("miles", value, found.span, name, preference=Preference("miles", within=found.miles))
    return measured_from


def _near_me(so_far: SoFar) -> None:
    words = so_far.reading.words
    for at in so_far.reading.left():
        after = words[at + 1 : at + 2]
        if words[at] in ("nearby", "locally") or (
            words[at] in ("near", "around") and after and after[0] in ("me", "us", "here", "home", "by")
        ):
            so_far.asks_where = True
            so_far.reading.take(Span(at, at + (1 if words[at] in ("nearby", "locally") else 2)))


def _with_lead(reading: Reading, span: Span) -> Span:
    """With what leads to a place: "near the", "close to"."""
    first, lead = span.first, span.first
    words = reading.words
    while lead and words[lead - 1] in _LEADING_TO_A_PLACE and reading.is_free(Span(lead - 1, lead)):
        lead -= 1
        if words[lead] in _BEFORE_A_PLACE:
            first = lead
    return Span(first, span.end)
