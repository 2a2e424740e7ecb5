"""Build result hits from stored documents. Both backends use this module."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Any

import numpy as np

from search.backends.embedded.columns import miles_apart, on_sphere
from search.backends.next_occurrence import OccurrenceFilter
from search.backends.sessions import SessionTable, asks_about_sessions
from search.backends.venues import VenueChooser
from search.documents import ADVICE_KINDS, slots
from search.query import Hit, Near, Preference, SearchRequest, StoredPlace, StoredSession

# The result card's columns (see `storage.as_row`): scalar values, then JSON values.
SINGLE = ("kind", "title", "url", "summary", "reach", "confirmed_on", "closed")
MANY = ("places", "occurrences", "card", "alike", "sessions")
_TIMES_SHOWN = 2

# The stored values of those columns, by name.
Card = Mapping[str, Any]
# The preferences that a document matches, and those that it does not.
Verdict = tuple[tuple[Preference, ...], tuple[Preference, ...]]


def build_hit(
    document_id: str,
    single: Sequence[Any],
    many: Sequence[Any],
    *,
    request: SearchRequest,
    window: OccurrenceFilter,
    has_all_words: bool,
    only_fills: bool,
    verdict: Verdict,
) -> Hit:
    """Build a hit from the scalar columns `single` and the decoded JSON columns `many`.

    A session in progress with no later occurrence in the window shows its start. A listing with no occurrence in the
    window shows its next one outside it.
    """
    kind, title, url, summary, reach, confirmed_on, closed = single
    every_place, starts, card, alike, sessions = many
    places = _get_candidates(every_place, reach, request)
    chosen = []
    if sessions and asks_about_sessions(request):
        chosen = SessionTable({document_id: sessions}).choose(request).sessions
    if chosen:
        starts = _limit_starts(starts, chosen)
        places = _limit_places(places, chosen) or places
    place, coming = _where_and_when(places, starts, request, window)
    if (
        not coming
        and request.sort != "soonest"
        and any(preference.dates and preference.filter != "time" for preference in verdict[0])
    ):
        coming = window.begun(starts if not place or place["occurrences"] is None else place["occurrences"])
    while starts and not coming and (wider := window.wider()):
        window = wider
        place, coming = _where_and_when(places, starts, request, window)
    miles = _miles(place, request.near) if place and place["at"] and request.near and reach == "place" else None
    label, card = (place["label"], card | place["card"]) if place else ("", card)
    if chosen:
        card = card | _describe_sessions(_get_sessions_at(place, chosen))
    confirmed = date.fromisoformat(confirmed_on) if confirmed_on else None
    fits, lacks = verdict
    if kind in ADVICE_KINDS:
        fits, lacks = (tuple(item for item in items if not item.is_about_attending) for items in verdict)
    # Positional arguments, because keywords here cost a tenth of the search time.
    return Hit(
        document_id, kind, title, url, summary, reach, label, miles, coming, confirmed, bool(closed), has_all_words,
        fits, lacks, card, tuple(alike), only_fills, every_place, sessions,
    )  # fmt: skip


def split_preferences(preferences: Sequence[Preference], fitted: Sequence[bool]) -> Verdict:
    """Split preferences into matched and unmatched. A weak preference is never reported as unmatched."""
    if not preferences:
        return (), ()
    both = list(zip(preferences, fitted, strict=True))
    return tuple(preference for preference, fits in both if fits), tuple(
        preference for preference, fits in both if not (fits or preference.weak)
    )


def _get_candidates(places: Sequence[StoredPlace], reach: str, request: SearchRequest) -> Sequence[StoredPlace]:
    """Return the venues that a card may name. If their accessibility differs, the access needs come before distance."""
    if not places or places[0]["access"] is None:
        return places
    if not request.access_needs:
        return [place for place in places if place["at"]]
    best = VenueChooser(request).choose(places, reach)
    return [place for place in best if place["at"]] or best[:1]


def _get_sessions_at(place: StoredPlace | None, sessions: Sequence[StoredSession]) -> list[StoredSession]:
    return [session for session in sessions if place is None or session["at"] in (None, place["at"])]


def _limit_starts(starts: Sequence[str], sessions: Sequence[StoredSession]) -> list[str]:
    timestamps = {start for session in sessions for start, _ in session["spans"]}
    return [start for start in starts if datetime.fromisoformat(start).timestamp() in timestamps]


def _limit_places(places: Sequence[StoredPlace], sessions: Sequence[StoredSession]) -> list[StoredPlace]:
    """Return the venues of these sessions, without the dates of any others."""
    limited: list[StoredPlace] = []
    for place in places:
        if held_here := _get_sessions_at(place, sessions):
            starts = place["occurrences"] and _limit_starts(place["occurrences"], held_here)
            limited.append({**place, "occurrences": starts})
    return limited


def _describe_sessions(sessions: Sequence[StoredSession]) -> dict[str, str]:
    """Return card fields for the sessions' times, and for their ages and cost where they all agree."""
    card = {}
    for name in ("ages", "cost"):
        texts = {session["card"].get(name) for session in sessions}
        if len(texts) == 1 and all(texts):
            card[name] = texts.pop()
    times = list(dict.fromkeys(filter(None, (session["card"].get("when") for session in sessions))))
    if sessions:
        card["when"] = "; ".join(times[:_TIMES_SHOWN])
    if len(times) > _TIMES_SHOWN:
        card["when"] += " and other times"
    return card


def _miles(place: StoredPlace, near: Near) -> float:
    return float(miles_apart(on_sphere(*np.array([place["at"]], np.float64).T), near.point)[0])


def _where_and_when(
    places: Sequence[StoredPlace], starts: Sequence[str], request: SearchRequest, window: OccurrenceFilter
) -> tuple[StoredPlace | None, datetime | None]:
    """Return the venue to show on a card, and its next occurrence.

    Choose the nearest venue, preferring those open on the requested day unless sorting by distance. With no
    location, choose the one with the earliest occurrence, or else the first. With a radius, a venue must run at the
    requested time, if any does.
    """
    if not places:
        return None, window.first(starts)
    if len(places) > 1 and request.radius is not None:
        days = request.wanted_codes("day")
        parts = request.wanted_codes("time")
        wanted = {*(slots(days, parts) or days or parts)}
        places = [place for place in places if not wanted.isdisjoint(place.get("times", ()))] or places
    options = [(place, window.first(starts if (own := place["occurrences"]) is None else own)) for place in places]
    if len(options) == 1 or not (near := request.near):
        return min(options, key=lambda option: (option[1] is None, option[1] or window.since))
    day_decides = window.is_narrow and not request.uses_distance
    return min(options, key=lambda option: (day_decides and option[1] is None, _miles(option[0], near)))
