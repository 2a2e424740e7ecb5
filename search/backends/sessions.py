"""Choose among the sessions of listings whose ages or prices differ from one session to another."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from itertools import compress
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from search.backends.next_occurrence import windows
from search.documents import SESSION_CODES, half_hours
from search.query import Preference, SearchRequest, StoredSession, oldest_at

Mask = NDArray[np.bool_]


class Choice(NamedTuple):
    """The best sessions of each listing, and the `SearchRequest` fields for the listings that fall short."""

    sessions: list[StoredSession]
    without_session: frozenset[str]
    session_gaps: dict[Preference, frozenset[str]]


def _get_filters(request: SearchRequest) -> list[Preference]:
    """Return the hard filters, other than the children's ages, that must be true of one session."""
    filters = [Preference(facet, codes) for facet, codes in request.filters.items() if codes]
    return list(filter(_is_about_a_session, (*filters, *request.demands)))


def _group_preferences(request: SearchRequest) -> list[list[Preference]]:
    """Return the soft filters in the order to apply them. Ages are first, and siblings may use different sessions."""
    preferences = list(filter(_is_about_a_session, request.preferences))
    ages = [preference for preference in preferences if preference.ages]
    others = [[preference] for preference in preferences if not preference.ages]
    return [ages, *others] if ages else others


def asks_about_sessions(request: SearchRequest) -> bool:
    return bool(request.ages or _get_filters(request) or _group_preferences(request))


def _is_about_a_session(preference: Preference) -> bool:
    return not preference.weak and bool(preference.ages or preference.filter in SESSION_CODES)


class SessionTable:
    """The sessions of some listings, as arrays with a row for each session."""

    def __init__(self, by_listing: Mapping[str, Sequence[StoredSession]]) -> None:
        self._ids = list(by_listing)
        self._sessions = [session for sessions in by_listing.values() for session in sessions]
        self._listing = np.array([at for at, sessions in enumerate(by_listing.values()) for _ in sessions], int)
        # A missing limit becomes NaN, which no age is above or below.
        self._minimum_age = np.array([session["minimum_age"] for session in self._sessions], float)
        self._maximum_age = np.array([session["maximum_age"] for session in self._sessions], float)
        self._rows_by_code = defaultdict(list)
        spans = []
        for row, session in enumerate(self._sessions):
            for code in session["codes"]:
                self._rows_by_code[code].append(row)
            spans += [(row, *span) for span in session["spans"]]
        self._span_row, self._starts, self._ends = np.array(spans, int).reshape(-1, 3).T

    def __bool__(self) -> bool:
        return bool(self._ids)

    def choose(self, request: SearchRequest) -> Choice:
        """Keep the sessions that pass the hard filters, then each soft filter that leaves the listing a session."""
        chosen = self._find_suiting(request.ages)
        for condition in _get_filters(request):
            chosen &= self._find_passing(condition)
        excluded = self._get_ids(self._find_listings_without(chosen))
        gaps = {}
        for alternatives in _group_preferences(request):
            kept = np.zeros_like(chosen)
            for preference in alternatives:
                passing = chosen & self._find_passing(preference)
                gaps[preference] = self._get_ids(self._find_listings_without(passing))
                kept |= passing
            chosen &= kept | self._find_listings_without(kept)[self._listing]
        return Choice(list(compress(self._sessions, chosen)), excluded, gaps)

    def find_uneven_codes(self, request: SearchRequest, facet: str, among: frozenset[str] | None) -> list[str]:
        """Return the codes that a backend may miscount, because a listing has them only at sessions that fail.

        Only the listings with IDs in `among` count. None means all of them.
        """
        counted = np.array([among is None or listing in among for listing in self._ids], bool)
        if not counted.any():
            return []
        conditions = [*_get_filters(request), *filter(_is_about_a_session, request.preferences)]
        passing = self._find_suiting(request.ages)
        for condition in conditions:
            passing &= self._find_passing(condition)
        uneven = []
        for code in SESSION_CODES[facet]:
            having = self._having([code])
            is_uneven = self._find_listings_without(having & passing) != self._find_listings_without(having)
            if (is_uneven & counted).any():
                uneven.append(code)
        return uneven

    def _find_suiting(self, ages: Sequence[float]) -> Mask:
        """Return the sessions that suit at least one of the children, or all of them if no age was given."""
        suiting = np.full(len(self._sessions), not ages)
        for age in ages:
            suiting |= self._find_passing(Preference("age", ages=(age, age)))
        return suiting

    def _find_passing(self, condition: Preference) -> Mask:
        if condition.ages:
            lowest, highest = condition.ages
            too_old = (self._maximum_age < lowest) & (self._maximum_age != int(lowest))
            return np.logical_not(too_old | (self._minimum_age > oldest_at(highest)))
        matches = self._match(condition)
        # If no session matches, the backend decides. It also knows what the listing's text says.
        return matches | self._find_listings_without(matches)[self._listing]

    def _match(self, condition: Preference) -> Mask:
        if condition.refused:
            others = set(SESSION_CODES[condition.filter]).difference(condition.codes)
            return self._having(others) | ~self._having(condition.codes)
        matches = self._having(condition.codes)
        if condition.hours:
            matches &= self._having(half_hours(condition.hours))
        if condition.dates:
            matches[self._span_row] = False
            for opens, closes in windows(condition):
                during = (self._starts < closes) & (self._ends > opens)
                matches[self._span_row[during]] = True
        return matches

    def _having(self, codes: Iterable[str]) -> Mask:
        matches = np.zeros(len(self._sessions), bool)
        for code in codes:
            matches[self._rows_by_code.get(code, [])] = True
        return matches

    def _find_listings_without(self, sessions: Mask) -> Mask:
        listings = np.ones(len(self._ids), bool)
        listings[self._listing[sessions]] = False
        return listings

    def _get_ids(self, listings: Mask) -> frozenset[str]:
        return frozenset(compress(self._ids, listings))
