"""Where it is wanted: the places that a question names, and how near it has to be."""

import re

from search.request import Preference
from search.words import commonest, stem

from .nearness import nearness
from .parts import Note
from .reading import Reading, Span
from .refusals import with_not
from .so_far import SoFar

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
            so_far.notes.append(
                Note("near", f"We do not know the postcode “{typed}”. Check it, or try a part of the city.")
            )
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
            Note("near", f"We do not know the place “{found[1]}”. Try a postcode or a part of the city.")
        )


def is_told_where(so_far: SoFar) -> bool:
    """Whether a place was named, also one that we do not know or that the family has switched off."""
    is_named = any(part.near for part in so_far.parts) or any(note.parameter == "near" for note in so_far.notes)
    return is_named or any(key.startswith("near:") for key in so_far.knowledge.without)


def _is_a_word(so_far: SoFar, word: str) -> bool:
    return stem(word) in commonest() or so_far.knowledge.is_a_saying(word)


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
