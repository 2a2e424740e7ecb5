"""What an index keeps to show a document, made into a result: the same on every engine."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any

import numpy as np

from search.request import Hit, Near, Preference

from .columns import on_sphere
from .coming import Coming

# The columns of a card (`index_file.as_row`): those with one value, and those with many, which are JSON.
SINGLE = ("kind", "title", "url", "summary", "reach", "confirmed_on", "closed")
MANY = ("places", "occurrences", "card", "alike")

Place = Mapping[str, Any]
# The preferences that a document fits, and those that it lacks.
Verdict = tuple[tuple[Preference, ...], tuple[Preference, ...]]


def hit(
    document_id: str,
    single: Sequence[Any],
    many: Sequence[Any],
    *,
    near: Near | None,
    matters: Coming,
    miles: float | None,
    has_all_words: bool,
    verdict: Verdict,
) -> Hit:
    """The document whose columns are `single` and, decoded, `many`, as it is shown to a family that is `near` and so many
    `miles` away. What is never on when it `matters` says when else it is."""
    kind, title, url, summary, reach, confirmed_on, closed = single
    places, starts, card, alike = many
    place, coming = _where_and_when(places, starts, near, matters)
    while starts and not coming and (wider := matters.wider()):
        matters = wider
        place, coming = _where_and_when(places, starts, near, matters)
    label, card = (place["label"], card | place["card"]) if place else ("", card)
    confirmed = date.fromisoformat(confirmed_on) if confirmed_on else None
    fits, lacks = verdict
    # By position: by name, twenty of them take a tenth of a whole search.
    return Hit(
        document_id, kind, title, url, summary, reach, label, miles, coming, confirmed, bool(closed), has_all_words,
        fits, lacks, card, tuple(alike),
    )  # fmt: skip


def verdict(preferences: Sequence[Preference], fitted: Sequence[bool]) -> Verdict:
    """Of a document of which `fitted` says for each preference whether it fits. A weak one is never lacking."""
    if not preferences:
        return (), ()
    both = list(zip(preferences, fitted, strict=True))
    return tuple(each for each, fits in both if fits), tuple(each for each, fits in both if not (fits or each.weak))


def nearest(places: Sequence[Place], near: Near) -> tuple[Place, float]:
    """The nearest of `places`, and the chord to it on a sphere of radius 1."""
    at = on_sphere(*np.array([place["at"] for place in places], np.float64).T)
    home = on_sphere(np.array([near.point.latitude]), np.array([near.point.longitude]))
    chords = np.sqrt(((at - home) ** 2).sum(axis=1))
    return places[int(chords.argmin())], float(chords.min())


def _where_and_when(
    places: Sequence[Place], starts: Sequence[str], near: Near | None, matters: Coming
) -> tuple[Place | None, datetime | None]:
    """The place that a card names, and when it is next on there: the nearest; where nobody said where they are, the one
    where it is next on, or the first."""
    if not places:
        return None, matters.first(starts)
    if near and len(places) > 1:
        places = [nearest(places, near)[0]]
    each = [(place, matters.first(starts if (own := place["occurrences"]) is None else own)) for place in places]
    return min(each, key=lambda its: (its[1] is None, its[1] or matters.since))
