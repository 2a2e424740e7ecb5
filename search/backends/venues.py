"""Choose among the venues of a listing whose accessibility differs from one venue to another."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import partial

from search.backends.next_occurrence import occurrence_filter
from search.documents import PARTLY_PREFIX, Point, half_hours, slots
from search.query import AccessNeed, SearchRequest, StoredPlace
from signpost.geo import miles_between


class VenueChooser:
    """Find the venues that have a request's sessions and come closest to its access needs."""

    def __init__(self, request: SearchRequest) -> None:
        self._request = request
        self._needs = request.access_needs
        window = occurrence_filter(request)
        self._dates = replace(window, parts=frozenset())
        days = window.day_codes
        parts = window.parts
        hours = half_hours(span for preference in request.preferences for span in preference.hours)
        times = (request.wanted_codes("season"), days or parts, slots(days, parts), hours)
        self._conditions: list[Callable[[StoredPlace], bool]] = [partial(_runs_at, codes) for codes in times if codes]
        if window.last:
            self._conditions.append(self._runs_on_the_dates)
        self._radius = request.radius

    @property
    def has_conditions(self) -> bool:
        """Whether the request can favour one venue over another."""
        return bool(self._needs or self._conditions) or self._radius is not None

    def choose(self, places: Sequence[StoredPlace], reach: str) -> Sequence[StoredPlace]:
        """Return the best of `places`, which all meet the same needs. A condition that none meets is ignored."""
        for condition in self._conditions:
            places = list(filter(condition, places)) or places
        if reach == "place":
            places = list(filter(self._is_within_radius, places)) or places
        ranks = [self._rank(place) for place in places]
        best = max(ranks)
        return [place for place, rank in zip(places, ranks, strict=True) if rank == best]

    def _runs_on_the_dates(self, place: StoredPlace) -> bool:
        return bool(self._dates.first(place["occurrences"]) or self._dates.begun(place["occurrences"]))

    def _is_within_radius(self, place: StoredPlace) -> bool:
        near = self._request.near
        if near is None or self._radius is None:
            return True
        return place["at"] is not None and miles_between(near.point, Point(*place["at"])) <= self._radius

    def _rank(self, place: StoredPlace) -> tuple[bool, int, list[bool], int]:
        """Rank by the selected needs, then the number of needs met, then the number partly met."""
        met = [meets(place, need) for need in self._needs]
        partly = sum(bool(place["card"].get(PARTLY_PREFIX + code)) for need in self._needs for code in need)
        has_selected = all(code in place["access"] for code in self._request.filters.get("access", ()))
        return has_selected, sum(met), met, partly


def meets(place: StoredPlace, need: AccessNeed) -> bool:
    """Return whether the venue has one of the access codes."""
    return any(code in place["access"] for code in need)


def is_met_unevenly(places: Iterable[StoredPlace], need: AccessNeed) -> bool:
    """Return whether some of the venues meet the need and some do not."""
    return len({meets(place, need) for place in places}) > 1


def _runs_at(codes: Iterable[str], place: StoredPlace) -> bool:
    return any(code in place["times"] for code in codes)
