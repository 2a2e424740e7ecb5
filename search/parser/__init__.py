"""What a family typed, as words to look for and parts that are understood. Pure: it knows what it is given.

Recognisers read one after another, and what one has understood the next no longer sees. So the narrowest come
first: a place, a fixed phrase, a sum, an age, a day; then the names of the directory's own vocabularies. What is
left are words to look for, less those that people only say around a question."""

from dataclasses import dataclass, replace

from search.parser import vocabulary
from search.parser.dates import calendar_dates
from search.parser.dates.times import clock_times
from search.parser.recognisers import keywords, location, time, topic
from search.parser.recognisers.age import ages, births, impossible
from search.parser.recognisers.cost import costs
from search.parser.recognisers.topic import HAPPENING, MEANING
from search.parser.state import NAMES_OF_OURS, SoFar
from search.parser.tokens import Reading
from search.parser.types import REFUSED, Knowledge, Note, Part, PlaceNamed
from search.query import Near, Preference

__all__ = [
    "HAPPENING",
    "MEANING",
    "NAMES_OF_OURS",
    "REFUSED",
    "Knowledge",
    "Note",
    "Part",
    "PlaceNamed",
    "Understood",
    "understand",
]

EXPLAINING = ("guide", "apply", "contact", "decision")
COST_NAMES = {"free": "Free", "under_5": "Under £5", "under_10": "Under £10", "carer_free": "A carer comes free"}
# A saying of so many words says more than a phrase of ours within it.
LONG_SAYING = 4
# Facets of which nobody wants two at once: "Saturdays or Sundays" and "Saturdays and Sundays" suit the same.
ALTERNATIVES = frozenset({"day", "time", "kind", "language", "referral", "delivery", "season"})


@dataclass(frozen=True, slots=True)
class Understood:
    """A question understood. `words` are what is left to look for; `hints` are words that count where they are
    found, and `asides` the names of what was understood, which count in all the ways they are said; `preferences` are those of the parts and a few that only order; `notes` say what could not be used.
    `unexplained` is how many words nothing explains, of which those that say little by themselves count half: "tell them
    what its really like" says something all the same."""

    words: str = ""
    unexplained: float = 0
    hints: str = ""
    asides: tuple[str, ...] = ()
    parts: tuple[Part, ...] = ()
    preferences: tuple[Preference, ...] = ()
    near: Near | None = None
    asks_where: bool = False
    notes: tuple[Note, ...] = ()


def understand(text: str, knowledge: Knowledge) -> Understood:
    """`text` understood with `knowledge`. Never raises, whatever the text."""
    reading = Reading(text)
    so_far = SoFar(reading, knowledge)
    explains = any(vocabulary.how_to().find(reading))
    with reading.hiding(vocabulary.false_friends()):
        _recognise(so_far)
    words = keywords.words_left(so_far)
    parts = time.with_hours(_alternatives_together(so_far.parts), so_far)
    wishes = list(dict.fromkeys(part.preference for part in parts if part.preference))
    leanings = [Preference("kind", EXPLAINING, weak=True)] if explains else []
    explained = {at for part in parts for at in range(part.span.first, part.span.end)}
    return Understood(
        words=" ".join(words),
        unexplained=(len(words) + max(len(words), len(reading.words) - len(explained))) / 2,
        hints=" ".join(dict.fromkeys(so_far.hints)),
        asides=tuple(dict.fromkeys(so_far.asides)),
        parts=tuple(sorted(parts, key=lambda part: (part.span.first, part.span.end))),
        preferences=(*wishes, *leanings, *time.leanings(wishes, reading)),
        near=next((part.near for part in parts if part.near), None),
        asks_where=so_far.asks_where and not location.is_told_where(so_far),
        notes=tuple(so_far.notes),
    )


def _recognise(so_far: SoFar) -> None:
    location.read_places(so_far)
    so_far.long_sayings = [span for span in so_far.sayings() if span.end - span.first >= LONG_SAYING]
    topic.read_phrases(so_far, before_names=True)
    _read_costs(so_far)
    time.note_waiting(so_far)
    for span in clock_times(so_far.reading):
        so_far.reading.take(span)
    _read_ages(so_far)
    time.read_days(so_far)
    topic.read_short_forms(so_far)
    topic.read_refusals(so_far)
    topic.read_names(so_far)
    topic.read_phrases(so_far, before_names=False)
    topic.read_whats_on(so_far)
    location.note_unknown_place(so_far)


def _read_costs(so_far: SoFar) -> None:
    for cost in costs(so_far.reading):
        if not cost.code:
            typed = so_far.reading.typed(cost.span)
            so_far.notes.append(Note("cost", f"We can only look for prices up to £10, so we left out “{typed}”."))
            continue
        words = "free" if cost.code == "free" else ""
        so_far.prefer("cost", (cost.code,), cost.span, words=words, name=COST_NAMES[cost.code])


def _read_ages(so_far: SoFar) -> None:
    reading = so_far.reading
    said = list(births(reading, so_far.knowledge.today))
    with reading.hiding(calendar_dates.IN_NUMBERS):
        so_far.notes += [Note("age", f"We could not use the age “{typed}”.") for typed, _ in impossible(reading)]
        said += ages(reading)
    for found in said:
        if found.counted:
            so_far.count(found.span)
        if so_far.is_wanted("age", found.value):
            preference = Preference("age", ages=(found.lowest, found.highest))
            so_far.add("age", found.value, found.span, found.name, preference=preference)


def _alternatives_together(parts: list[Part]) -> list[Part]:
    """The parts, those that are alternatives with one preference for all of them; so those of which none is wanted."""
    joined: dict[tuple[str, bool], Preference] = {}

    def key(wish: Preference | None) -> tuple[str, bool] | None:
        goes_together = wish and not wish.concepts and (wish.refused or wish.filter in ALTERNATIVES)
        return (wish.filter, wish.refused) if wish and goes_together else None

    for part in parts:
        each = part.preference
        if each and (name := key(each)):
            before = joined.get(name, each)
            joined[name] = replace(
                before,
                codes=tuple(dict.fromkeys((*before.codes, *each.codes))),
                words=before.words if before.words == each.words else "",
                dates=tuple(dict.fromkeys((*before.dates, *each.dates))) if before.dates and each.dates else (),
            )
    return [replace(part, preference=joined[name]) if (name := key(part.preference)) else part for part in parts]
