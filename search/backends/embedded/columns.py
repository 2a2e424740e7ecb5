"""In-memory columns for filtering and facet counts: codes, ages, locations and dates.

A set of documents is a bitset, so a filter is a bitwise AND and a count is a popcount.
"""

import json
import sqlite3
from array import array
from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from functools import lru_cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from search.backends.duplicates import DuplicateIndex
from search.backends.embedded.postings import Postings
from search.backends.next_occurrence import OccurrenceFilter, Window
from search.documents import FACETS, Point
from search.query import FacetCount, oldest_at
from search.ranking import FRESH_DAYS, OVERDUE_DAYS, SOON_DAYS, weights
from search.semantic import embeddings
from signpost import settable_clock
from signpost.geo import EARTH_RADIUS_MILES

Bits = NDArray[np.uint64]

_CHANGED = """
SELECT row, kind, reach, minimum_age, maximum_age, closed, codes, told, places, occurrences, minutes, confirmed_on,
    alike, gone, tokens, meaning
FROM document WHERE changed > ? ORDER BY row
"""


@dataclass(frozen=True, slots=True, eq=False)
class Columns:
    """An immutable snapshot of the index, as arrays indexed by row number.

    `updated` returns a new snapshot, so a search in another thread is not disturbed.
    """

    generation: int
    version: int
    size: int  # a multiple of 64, above every row number
    codes: dict[str, dict[str, int]]  # facet -> code -> its row in `bits`
    told: dict[str, dict[str, int]]  # The same, for codes inferred from the listing's text.
    bits: Bits
    alive: Bits
    decisions: Bits
    anywhere: NDArray[np.bool_]
    closed: NDArray[np.bool_]
    minimum_age: NDArray[np.float64]
    maximum_age: NDArray[np.float64]
    place_row: NDArray[np.int64]  # ascending
    place_at: NDArray[np.float64]  # unit vectors
    occurrence_row: NDArray[np.int32]
    occurrence_day: NDArray[np.int32]  # the local day it starts on, as an ordinal
    occurrence_hour: NDArray[np.int8]  # the hour of the local clock
    occurrence_at: NDArray[np.int64]  # the moment it starts, in seconds since 1970
    occurrence_for: NDArray[np.int16]  # how many minutes it lasts
    confirmed: NDArray[np.int64]  # The confirmation date as an ordinal, or 0 if unconfirmed.
    alike: DuplicateIndex
    meanings: embeddings.QuantizedVectors  # One embedding per row.
    postings: Postings
    _alphabetical: list[NDArray[np.int64]] = field(default_factory=list)
    _standing: dict[date, NDArray[np.float64]] = field(default_factory=dict)
    # Row -> its ID, scalar columns and decoded JSON columns, for rows that searches have shown.
    cards: dict[int, tuple[str, tuple[Any, ...], list[Any]]] = field(default_factory=dict)

    @classmethod
    def empty(cls) -> "Columns":
        nothing = np.zeros(1, np.uint64)
        return cls(
            generation=-1, version=-1, size=64, codes={}, told={}, bits=np.zeros((0, 1), np.uint64), alive=nothing, decisions=nothing,
            anywhere=np.zeros(64, bool), closed=np.zeros(64, bool), minimum_age=np.full(64, -np.inf),
            maximum_age=np.full(64, np.inf), place_row=np.zeros(0, np.int64), place_at=np.zeros((0, 3)),
            occurrence_row=np.zeros(0, np.int32), occurrence_day=np.zeros(0, np.int32), occurrence_hour=np.zeros(0, np.int8),
            occurrence_at=np.zeros(0, np.int64), occurrence_for=np.zeros(0, np.int16),
            confirmed=np.zeros(64, np.int64), alike=DuplicateIndex.of(np.zeros(0, np.int64), np.zeros(0, np.int64), 64),
            meanings=np.zeros((64, embeddings.width()), np.int8), postings=Postings.empty(),
        )  # fmt: skip

    def updated(self, db: sqlite3.Connection, generation: int, version: int) -> "Columns":
        """Return a new snapshot with the changes that the connection can see."""
        if generation != self.generation:
            self = Columns.empty()
        highest = db.execute("SELECT max(row) FROM document").fetchone()[0] or 0
        size = max(64, -(-(highest + 1) // 64) * 64)

        alive = self._grown(unpacked(self.alive), size)
        decisions = self._grown(unpacked(self.decisions), size)
        anywhere = self._grown(self.anywhere, size)
        closed = self._grown(self.closed, size)
        minimum = self._grown(self.minimum_age, size, -np.inf)
        maximum = self._grown(self.maximum_age, size, np.inf)
        confirmed = self._grown(self.confirmed, size)
        codes, told = ({facet: dict(known) for facet, known in lookup.items()} for lookup in (self.codes, self.told))
        amount = len(self.bits)
        # Use flat arrays, because memory taken by millions of small objects is never returned to the OS.
        rows, lengths, having, keys, when = (array("q") for _ in range(5))
        where = array("d")
        tokens = bytearray()
        meanings = np.zeros((size, embeddings.width()), np.int8)
        meanings[: len(self.meanings)] = self.meanings[:size]
        # Stream the rows. Fetching them all would take many times the memory of the result.
        for change in db.execute(_CHANGED, (self.version,)):
            (
                row,
                kind,
                reach,
                low,
                high,
                is_closed,
                codes_json,
                inferred_json,
                places_json,
                starts_json,
                minutes_json,
                confirmed_on,
                keys_json,
                gone,
                row_tokens,
                embedding,
            ) = change
            rows.append(row)
            lengths.append(len(row_tokens))
            tokens += row_tokens
            meanings[row] = np.frombuffer(embedding, np.int8)
            places = [place for place in json.loads(places_json) if place["at"]]
            alive[row] = not gone
            decisions[row] = kind == "decision"
            closed[row] = is_closed
            anywhere[row] = reach != "place" or not places
            minimum[row] = -np.inf if low is None else low
            maximum[row] = np.inf if high is None else high
            confirmed[row] = date.fromisoformat(confirmed_on).toordinal() if confirmed_on else 0
            if gone:
                continue
            where.extend(number for place in places for number in (row, *place["at"]))
            for start, minutes in zip(json.loads(starts_json), json.loads(minutes_json), strict=True):
                when.extend((row, *_day_hour_and_moment(start), minutes))
            keys.extend(number for key in json.loads(keys_json) for number in (row, key))
            for lookup, encoded in ((codes, codes_json), (told, inferred_json)):
                for facet, value in (
                    (facet, value) for facet, values in json.loads(encoded).items() for value in values
                ):
                    known = lookup.setdefault(facet, {})
                    if value not in known:
                        known[value] = amount
                        amount += 1
                    having.extend((known[value], row))

        changed = np.asarray(rows)
        matrix = np.zeros((amount, size), bool)
        matrix[: len(self.bits), : self.size] = unpacked(self.bits)
        matrix[:, changed] = False
        matrix[tuple(_in_columns(having, 2))] = True
        place_row, place_at = self._places_with(changed, *_in_columns(where, 3))
        occurrence_row, occurrence_day, occurrence_hour, occurrence_at, occurrence_for = self._occurrences_with(
            changed, *_in_columns(when, 5)
        )
        having_key, key = _in_columns(keys, 2)
        alike = self.alike.updated(changed, having_key, key, size)
        return Columns(
            generation=generation, version=version, size=size, codes=codes, told=told, bits=packed(matrix), alive=packed(alive),
            decisions=packed(decisions), anywhere=anywhere, closed=closed, minimum_age=minimum, maximum_age=maximum,
            place_row=place_row, place_at=place_at, occurrence_row=occurrence_row, occurrence_day=occurrence_day,
            occurrence_hour=occurrence_hour, occurrence_at=occurrence_at, occurrence_for=occurrence_for, confirmed=confirmed, alike=alike,
            meanings=meanings, postings=self.postings.updated(db, size, changed, tokens, np.asarray(lengths)),
        )  # fmt: skip

    @property
    def nobody(self) -> Bits:
        """The empty set."""
        return np.zeros(len(self.alive), np.uint64)

    def having(self, facet: str, codes: Iterable[str], *, all_of_them: bool) -> Bits:
        """Return the documents with any or all of the codes. An unknown code matches nothing."""
        known = self.codes.get(facet, {})
        bitsets = [self.bits[known[code]] if code in known else self.nobody for code in codes]
        combine = np.bitwise_and if all_of_them else np.bitwise_or
        result: Bits = combine.reduce(bitsets)
        return result

    def telling(self, facet: str, codes: Iterable[str]) -> Bits:
        """Return the documents for which one of the codes is inferred from the text."""
        known = self.told.get(facet, {})
        rows = [known[code] for code in codes if code in known]
        result: Bits = np.bitwise_or.reduce(self.bits[rows]) if rows else self.nobody
        return result

    def having_any(self, facet: str) -> Bits:
        """Return the documents with any code for the facet."""
        rows = list(self.codes.get(facet, {}).values())
        result: Bits = np.bitwise_or.reduce(self.bits[rows]) if rows else self.nobody
        return result

    def having_at_most(self, number: int, facet: str) -> Bits:
        """Return the documents with at most `number` codes for the facet."""
        rows = list(self.codes.get(facet, {}).values())
        return packed(unpacked(self.bits[rows]).sum(axis=0, dtype=np.int64) <= number)

    def dated(self) -> Bits:
        """Return the documents that have an occurrence."""
        return row_bits(self.occurrence_row, self.size)

    def starting_within(self, spans: Iterable[tuple[date, date]]) -> Bits:
        """Return the documents with an occurrence that starts in one of the inclusive date ranges."""
        within = np.zeros(len(self.occurrence_day), bool)
        for first, last in spans:
            within |= (self.occurrence_day >= first.toordinal()) & (self.occurrence_day <= last.toordinal())
        return row_bits(self.occurrence_row[within], self.size)

    def on_during(self, windows: Iterable[Window]) -> Bits:
        """Return the documents with an occurrence that overlaps one of the windows."""
        during = np.zeros(len(self.occurrence_at), bool)
        ends = self.occurrence_at + 60 * self.occurrence_for.astype(np.int64)
        for opens, closes in windows:
            during |= (self.occurrence_at < closes) & (ends > opens)
        return row_bits(self.occurrence_row[during], self.size)

    def counts(self, among: Bits, facets: Iterable[str] = FACETS) -> dict[str, tuple[FacetCount, ...]]:
        """Count each facet's codes in `among`, most frequent first. Zero counts are omitted."""
        numbers = np.bitwise_count(self.bits & among).sum(axis=1, dtype=np.uint32).tolist()
        counts = {}
        for facet in self.codes.keys() & facets:
            ordered = sorted([(-numbers[row], code) for code, row in self.codes[facet].items() if numbers[row]])
            counts[facet] = tuple([FacetCount(code, -less) for less, code in ordered])
        return counts

    def aged(self, lowest: float, highest: float) -> Bits:
        """Return the documents whose age range overlaps this one. A missing bound is open.

        A maximum in whole years lasts until the next birthday.
        """
        young_enough = (lowest <= self.maximum_age) | (self.maximum_age == int(lowest))
        return packed((self.minimum_age <= oldest_at(highest)) & young_enough)

    def distances(self, point: Point) -> NDArray[np.float64]:
        """Return the miles from `point` to each document's nearest venue, or infinity if it has none."""
        nearest = np.full(self.size, np.inf)
        if len(self.place_row):
            rows, starts = np.unique(self.place_row, return_index=True)
            nearest[rows] = np.minimum.reduceat(miles_apart(self.place_at, point), starts)
        return nearest

    def seconds_until_next(self, window: OccurrenceFilter) -> NDArray[np.float64]:
        """Return the seconds until each document's next occurrence in the window, or infinity if there is none.

        If none starts in the requested part of the day, any start counts: a service that opens at nine may be open
        all afternoon.
        """
        since = window.since.timestamp()
        upcoming = self.occurrence_at >= since
        if window.weekdays:
            # Ordinal day 1 is a Monday.
            upcoming &= np.isin((self.occurrence_day - 1) % 7, [*window.weekdays])
        at_any_time = self._first_of(upcoming) - since
        if not window.parts:
            return at_any_time
        upcoming &= np.isin(self.occurrence_hour, window.hours) & (
            self.occurrence_day <= (window.last or date.max).toordinal()
        )
        at_that_time = self._first_of(upcoming) - since
        return np.where(np.isinf(at_that_time), at_any_time, at_that_time)

    def _first_of(self, occurrences: NDArray[np.bool_]) -> NDArray[np.float64]:
        """Return each document's earliest start among the selected occurrences."""
        first = np.full(self.size, np.inf)
        np.minimum.at(first, self.occurrence_row[occurrences], self.occurrence_at[occurrences])
        return first

    def alphabetical(self, db: sqlite3.Connection) -> NDArray[np.int64]:
        """Return each document's rank by title and then ID, the final tie-break for every sort."""
        if not self._alphabetical:
            # Fetching one long string is much faster than fetching many rows.
            [(rows,)] = db.execute(
                "SELECT group_concat(row) FROM (SELECT row FROM document ORDER BY sort_title, id)"
            ).fetchall()
            in_order = np.fromstring(rows or "", np.int64, sep=",")
            positions = np.zeros(self.size, np.int64)
            positions[in_order] = np.arange(len(in_order))
            self._alphabetical.append(positions)
        return self._alphabetical[0]

    def standing(self, today: date) -> NDArray[np.float64]:
        """Return each document's query-independent multiplier, from `data/ranking.csv`."""
        if today not in self._standing:
            day = today.toordinal()
            boost = np.ones(self.size)
            soon = self.starting_within([(today, today + timedelta(days=SOON_DAYS))])
            boost[unpacked(soon)] *= weights().soon
            boost[self.confirmed > day - FRESH_DAYS] *= weights().fresh
            boost[(self.confirmed > 0) & (self.confirmed <= day - OVERDUE_DAYS)] *= weights().overdue
            for facet, codes, weight in weights().by_code:
                boost[unpacked(self.having(facet, codes, all_of_them=False))] *= weight
            self._standing.clear()
            self._standing[today] = boost
        return self._standing[today]

    def _places_with(
        self, changed: NDArray[np.int64], row: NDArray, latitude: NDArray, longitude: NDArray
    ) -> tuple[NDArray[np.int64], NDArray[np.float64]]:
        kept = ~np.isin(self.place_row, changed)
        rows = np.concatenate([self.place_row[kept], row.astype(np.int64)])
        at = np.concatenate([self.place_at[kept], on_sphere(latitude, longitude)])
        order = np.argsort(rows, kind="stable")
        return rows[order], at[order]

    def _occurrences_with(
        self,
        changed: NDArray[np.int64],
        rows: NDArray,
        days: NDArray,
        hours: NDArray,
        moments: NDArray,
        minutes: NDArray,
    ) -> tuple[NDArray[np.int32], NDArray[np.int32], NDArray[np.int8], NDArray[np.int64], NDArray[np.int16]]:
        kept = ~np.isin(self.occurrence_row, changed)
        return (
            np.concatenate([self.occurrence_row[kept], rows], dtype=np.int32),
            np.concatenate([self.occurrence_day[kept], days], dtype=np.int32),
            np.concatenate([self.occurrence_hour[kept], hours], dtype=np.int8),
            np.concatenate([self.occurrence_at[kept], moments]),
            np.concatenate([self.occurrence_for[kept], minutes], dtype=np.int16),
        )

    @staticmethod
    def _grown(column: NDArray, size: int, filler: float = 0) -> NDArray:
        grown = np.full(size, filler, column.dtype)
        kept = min(size, len(column))
        grown[:kept] = column[:kept]
        return grown


def _in_columns(numbers: array, width: int) -> NDArray:
    """Split a flat array of `width`-sized rows into one array per column."""
    return np.asarray(numbers).reshape(-1, width).T


@lru_cache(maxsize=16_384)  # Most sessions start on the hour or half hour.
def _day_hour_and_moment(text: str) -> tuple[int, int, int]:
    moment = datetime.fromisoformat(text).astimezone(settable_clock.LONDON)
    return moment.toordinal(), moment.hour, int(moment.timestamp())


def packed(truths: NDArray[np.bool_]) -> Bits:
    """Pack booleans into bits along the last axis, whose length must be a multiple of 64."""
    return np.packbits(truths, axis=-1, bitorder="little").view(np.uint64)


def unpacked(bits: Bits) -> NDArray[np.bool_]:
    return np.unpackbits(bits.view(np.uint8), axis=-1, bitorder="little").view(np.bool_)


def rows_of(bits: Bits) -> NDArray[np.int64]:
    """Return a bitset's row numbers in ascending order."""
    return unpacked(bits).nonzero()[0] if np.count_nonzero(bits) else np.zeros(0, np.int64)


def row_bits(rows: NDArray[np.integer], size: int) -> Bits:
    """Convert row numbers to a bitset."""
    truths = np.zeros(size, bool)
    truths[rows.astype(np.intp)] = True  # NumPy indexes slowly with narrower integers.
    return packed(truths)


def count(bits: Bits) -> int:
    return int(np.bitwise_count(bits).sum())


def miles_apart(places: NDArray[np.float64], point: Point) -> NDArray[np.float64]:
    """Return the miles from `point` to each of `places`, given as unit vectors.

    The chord length gives the same great-circle distance as the haversine formula, with fewer sines.
    """
    apart = places - on_sphere(np.array([point.latitude]), np.array([point.longitude]))
    chord = np.sqrt(np.einsum("ij,ij->i", apart, apart))
    miles: NDArray[np.float64] = 2 * EARTH_RADIUS_MILES * np.arcsin(np.minimum(chord / 2, 1))
    return miles


def on_sphere(latitude: NDArray[np.float64], longitude: NDArray[np.float64]) -> NDArray[np.float64]:
    """Convert degrees to unit vectors."""
    north = np.radians(latitude)
    east = np.radians(longitude)
    return np.stack([np.cos(north) * np.cos(east), np.cos(north) * np.sin(east), np.sin(north)], axis=-1)
