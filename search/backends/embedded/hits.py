"""What an index keeps to show a document, made into a result: the same on every engine."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any

import numpy as np

from search.backends.embedded.columns import miles_apart, on_sphere
from search.backends.next_occurrence import Coming
from search.query import Hit, Near, Preference, SearchRequest

# The columns of a card (`backends.embedded.storage.as_row`): those with one value, and those with many, which are JSON.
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
    request: SearchRequest,
    matters: Coming,
    has_all_words: bool,
    only_fills: bool,
    verdict: Verdict,
) -> Hit:
    """The document whose columns are `single` and, decoded, `many`, as it is shown to whoever asks `request`. What is on
    now, and no more when it `matters`, says when it began; what is never on then says when else it is."""
    kind, title, url, summary, reach, confirmed_on, closed = single
    places, starts, card, alike = many
    place, coming = _where_and_when(places, starts, request, matters)
    if not coming and request.sort != "soonest" and any(wish.dates and wish.filter != "time" for wish in verdict[0]):
        coming = matters.begun(starts if not place or place["occurrences"] is None else place["occurrences"])
    while starts and not coming and (wider := matters.wider()):
        matters = wider
        place, coming = _where_and_when(places, starts, request, matters)
    miles = _miles(place, request.near) if place and request.near and reach == "place" else None
    label, card = (place["label"], card | place["card"]) if place else ("", card)
    confirmed = date.fromisoformat(confirmed_on) if confirmed_on else None
    fits, lacks = verdict
    # By position: by name, twenty of them take a tenth of a whole search.
    return Hit(
        document_id, kind, title, url, summary, reach, label, miles, coming, confirmed, bool(closed), has_all_words,
        fits, lacks, card, tuple(alike), only_fills,
    )  # fmt: skip


def verdict(preferences: Sequence[Preference], fitted: Sequence[bool]) -> Verdict:
    """Of a document of which `fitted` says for each preference whether it fits. A weak one is never lacking."""
    if not preferences:
        return (), ()
    both = list(zip(preferences, fitted, strict=True))
    return tuple(each for each, fits in both if fits), tuple(each for each, fits in both if not (fits or each.weak))


def _miles(place: Place, near: Near) -> float:
    return float(miles_apart(on_sphere(*np.array([place["at"]], np.float64).T), near.point)[0])


def _where_and_when(
    places: Sequence[Place], starts: Sequence[str], request: SearchRequest, matters: Coming
) -> tuple[Place | None, datetime | None]:
    """The place that a card names, and when it is next on there: the nearest, and of those on the day that was asked for
    unless distance decides; where nobody said where they are, the one where it is next on, or the first."""
    if not places:
        return None, matters.first(starts)
    each = [(place, matters.first(starts if (own := place["occurrences"]) is None else own)) for place in places]
    if len(each) == 1 or not (near := request.near):
        return min(each, key=lambda its: (its[1] is None, its[1] or matters.since))
    day_decides = matters.is_narrow and not request.goes_by_distance
    return min(each, key=lambda its: (day_decides and its[1] is None, _miles(its[0], near)))
