"""The default engine: arrays in memory find and score words, filter and count; SQLite FTS5 finds phrases and names. All
of it comes from one file beside the database. Several processes may search while one writes."""

import json
import logging
import os
import sqlite3
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import wraps
from pathlib import Path
from typing import Concatenate, ParamSpec, TypeVar

import numpy as np
from numpy.typing import NDArray

from search.backends.base import IndexedDocument, Lexicon, Title
from search.backends.embedded import hits as embedded_hits
from search.backends.embedded import storage
from search.backends.embedded.boosts import Fit, all_fitting, evidence, fits_of, kept, some_fitting
from search.backends.embedded.columns import Bits, Columns, count, packed, rows_of, unpacked
from search.backends.embedded.matching import Sought, having_all
from search.backends.next_occurrence import coming
from search.documents import FACETS, FACETS_THAT_ADD_UP, SearchDocument
from search.lib import analysis, dates
from search.query import (
    DECISIONS_BESIDE,
    FILL_BELOW,
    PAGE_SIZE,
    FacetCount,
    Hit,
    Near,
    Preference,
    SearchRequest,
    SearchResult,
    bare,
)
from search.ranking import weights
from search.semantic import embeddings

# What is left of a score where only some of the words were found, among what lacks something.
SOME_WORDS = 0.8
# And where none was, though they name the thing that is wanted.
NO_WORDS = 0.4
# Near duplicates are looked for, and meaning is compared, among the first so many, which are ordered together.
TOGETHER = 200
# The tiers below what is about the words: what only mentions them, and what lacks something. What is closed stands one lower.
MENTIONS, LACKING = 2, 4
_CARDS = f"""
SELECT id, {", ".join(embedded_hits.SINGLE)}, '[' || {" || ',' || ".join(embedded_hits.MANY)} || ']'
FROM (SELECT key, value FROM json_each(?)) CROSS JOIN document ON row = value ORDER BY key
"""  # noqa: S608 our own names
_FREQUENCIES = """
SELECT value, (SELECT doc FROM vocabulary WHERE term = value) FROM json_each(?)
"""
_WORDLESS = "SELECT id FROM document WHERE NOT gone AND row NOT IN (SELECT id FROM text_docsize) ORDER BY id"
_TITLES = """
SELECT document.title, kind, url FROM name JOIN document ON document.row = name.rowid
WHERE name MATCH ? AND NOT closed AND kind <> 'decision' ORDER BY length(document.title), document.title LIMIT ?
"""

logger = logging.getLogger(__name__)
Given = ParamSpec("Given")
Read = TypeVar("Read")


@dataclass(frozen=True, slots=True)
class _Found:
    """What answers a request, before ordering."""

    results: Bits
    fill: Bits  # what goes on below them for lack of better
    full: Bits  # those with all the words
    whole: Bits  # those that are about all the words and lack nothing
    fits: list[Fit]
    sought: Sought  # what scores them
    meant: embeddings.Direction | None  # what the question is about, where that counts
    others: Bits  # what passes the filters, and neither answers nor fills
    facets: Mapping[str, tuple[FacetCount, ...]]
    decisions_beside: Bits


def _anew_if_damaged(
    read: Callable[Concatenate["EmbeddedEngine", Given], Read],
) -> Callable[Concatenate["EmbeddedEngine", Given], Read]:
    """The index is only a copy: a file that is damaged gives way to an empty one, which is filled again like any that was
    never compared with the records (`search.indexing.daily_refresh`). No page is lost for it, least of all one with help in danger."""

    @wraps(read)
    def reading(engine: "EmbeddedEngine", /, *given: Given.args, **named: Given.kwargs) -> Read:
        file = storage.identity(engine.path)
        try:
            return read(engine, *given, **named)
        except sqlite3.DatabaseError as trouble:
            if not storage.is_damage(trouble):
                raise
            logger.error("The search index is damaged (%s), and is made anew.", trouble.sqlite_errorname)
            storage.throw_away(engine.path, file)
            return read(engine, *given, **named)

    return reading


class EmbeddedEngine:
    """An `Engine` over the index file at `path`."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self._threads = threading.local()
        self._columns = Columns.empty()
        self._columns_lock = threading.Lock()
        # By its generation and the number of its last word.
        self._lexicon: tuple[tuple[int | None, int | None], Lexicon] = (None, None), Lexicon(frozenset(), frozenset())
        self._known: tuple[int | None, storage.Known] = (None, storage.Known())  # by its generation

    @_anew_if_damaged
    def search(self, request: SearchRequest) -> SearchResult:
        with self._snapshot() as (link, columns):
            found = _find(link, columns, request)
            rows = rows_of(found.results)
            miles = columns.distances(request.near.point) if request.near else None
            first, inserted = _first_page(link, columns, request, found, rows, miles)
            pages = max(1, -(-(len(rows) + inserted) // PAGE_SIZE))
            page = min(max(1, request.page), pages)
            shown = first
            if page > 1:
                ordered = _order(link, columns, request, found, rows, miles, page * PAGE_SIZE)
                # What was inserted on the first page moved all others down.
                rest = ordered[~np.isin(ordered, first)] if inserted else ordered[PAGE_SIZE:]
                shown = rest[(page - 2) * PAGE_SIZE : (page - 1) * PAGE_SIZE]
            beside = rows_of(found.decisions_beside)
            if len(beside):
                beside = _order(link, columns, SearchRequest(request.words), found, beside, None)[:DECISIONS_BESIDE]
            hits = _hits(link, columns, request, found, np.concatenate([shown, beside]))
        return SearchResult(
            total=len(rows),
            page=page,
            pages=pages,
            hits=hits[: len(shown)],
            facets=found.facets,
            decisions=hits[len(shown) :],
        )

    @_anew_if_damaged
    def totals(self, requests: Sequence[SearchRequest]) -> list[int]:
        with self._snapshot() as (link, columns):
            return [count(_Asked(link, columns, request).results) for request in requests]

    def put(self, source: str, documents: Iterable[SearchDocument]) -> None:
        link = self._link()
        with storage.writing(link):
            generation, _ = storage.generation_and_version(link)
            # Taken out until it is committed: what was rolled back is not known to the next.
            (of, known), self._known = self._known, (None, storage.Known())
            known = known if of == generation else self._known_from_searches(generation)
            storage.put(link, source, documents, known)
        self._known = generation, known

    def _known_from_searches(self, generation: int) -> storage.Known:
        """What searches of this index have read of it, so that it is not asked word by word."""
        known, columns, ((of, _), lexicon) = storage.Known(), self._columns, self._lexicon
        if columns.generation == generation:
            known.tokens = dict(columns.postings.numbers)
        if of == generation:
            known.words = set(lexicon.words - lexicon.only_named)
        return known

    def remove(self, source: str, ids: Iterable[str]) -> None:
        link = self._link()
        with storage.writing(link):
            storage.remove(link, source, ids)

    def replace_all(self, documents: Iterable[tuple[str, SearchDocument]]) -> int:
        return storage.swap_in(self.path, documents)

    @_anew_if_damaged
    def generation(self) -> int:
        """Which index it is: another one after each `replace_all`."""
        return storage.generation_and_version(self._link())[0]

    @_anew_if_damaged
    def settled(self) -> set[str]:
        """The notes of the outbox that it has dealt with."""
        return storage.settled(self._link())

    def settle(self, notes: Iterable[str]) -> None:
        link = self._link()
        with storage.writing(link):
            storage.settle(link, notes)

    @_anew_if_damaged
    def renewed_on(self) -> str:
        """The day that was last given to `renewed`; empty for an index made since."""
        return self._link().execute("SELECT renewed_on FROM state").fetchone()[0]

    def renewed(self, day: str) -> None:
        link = self._link()
        with storage.writing(link):
            link.execute("UPDATE state SET renewed_on = ?", (day,))

    def held(self) -> Iterator[IndexedDocument]:
        rows = self._link().execute("SELECT id, source, fingerprint FROM document WHERE NOT gone ORDER BY source, id")
        yield from (IndexedDocument(*row) for row in rows)

    @_anew_if_damaged
    def version(self) -> tuple[int, int]:
        return storage.generation_and_version(self._link())

    @_anew_if_damaged
    def lexicon(self) -> Lexicon:
        link = self._link()
        generation, _ = storage.generation_and_version(link)
        now = generation, link.execute("SELECT max(number) FROM word").fetchone()[0]
        if self._lexicon[0] != now:
            rows = link.execute("SELECT word, only_named FROM word").fetchall()
            named = frozenset(word for word, only_named in rows if only_named)
            self._lexicon = now, Lexicon(frozenset(word for word, _ in rows), named)
        return self._lexicon[1]

    @_anew_if_damaged
    def frequencies(self, tokens: Iterable[str]) -> dict[str, int]:
        rows = self._link().execute(_FREQUENCIES, (json.dumps(list(tokens)),))
        return {token: number for token, number in rows if number}

    @_anew_if_damaged
    def titles(self, words: Sequence[str], limit: int) -> list[Title]:
        *whole, beginning = words
        query = " AND ".join([*(f'"{word}"' for word in whole), f'"{beginning}"*'])
        return [Title(*row) for row in self._link().execute(_TITLES, (query, limit))]

    def faults(self) -> list[str]:
        faults: list[str] = []
        try:
            link = self._link()
            faults += [f"{document_id}: its words are not in the index" for (document_id,) in link.execute(_WORDLESS)]
            faults += [text for (text,) in link.execute("PRAGMA quick_check") if text != "ok"]
            link.execute("INSERT INTO text (text) VALUES ('integrity-check')")
        except sqlite3.DatabaseError as trouble:
            if not storage.is_damage(trouble):
                raise
            faults.append(f"is damaged: {trouble}")
        return faults

    @contextmanager
    def _snapshot(self) -> Iterator[tuple[sqlite3.Connection, Columns]]:
        """A read transaction, and the columns of exactly that moment."""
        link = self._link()
        link.execute("BEGIN")
        try:
            yield link, self._columns_of(link)
        finally:
            link.rollback()

    def _columns_of(self, link: sqlite3.Connection) -> Columns:
        now = storage.generation_and_version(link)
        held = self._columns
        if (held.generation, held.version) == now:
            return held
        with self._columns_lock:
            held = self._columns
            if held.generation == now[0] and held.version > now[1]:
                # Another thread already sees a later commit than our transaction does.
                return Columns.empty().updated(link, *now)
            if (held.generation, held.version) != now:
                self._columns = held = held.updated(link, *now)
            return held

    def _link(self) -> sqlite3.Connection:
        """This thread's connection, opened anew when the file is another one or the process forked."""
        file = storage.identity(self.path)
        if file is None or getattr(self._threads, "identity", None) != (os.getpid(), file):
            self._threads.link = storage.connect(self.path)
            self._threads.identity = (os.getpid(), storage.identity(self.path))
        return self._threads.link


class _Asked:
    """A request held against the documents: which of them pass, and which answer."""

    def __init__(self, link: sqlite3.Connection, columns: Columns, request: SearchRequest) -> None:
        self.filters = {facet: chosen for facet, chosen in request.filters.items() if chosen}
        self.with_decisions = request.with_decisions or "decision" in self.filters.get("kind", ())
        self.scope = columns.alive if self.with_decisions else columns.alive & ~columns.decisions

        def fits_to(preferences: Sequence[Preference]) -> list[Fit]:
            return fits_of(
                columns,
                preferences,
                said=lambda text: _saying(columns, text),
                named=lambda concept: Sought(link, columns, [concept]).with_all(naming=True),
                within=lambda miles: _within(columns, request.near, miles),
            )

        self.limits = _all_of(self.scope, _limits(columns, request))
        if request.demands:
            self.limits = self.limits & all_fitting(columns, [each.as_filter() for each in fits_to(request.demands)])
        self.having = {
            facet: columns.having(facet, chosen, all_of_them=facet in FACETS_THAT_ADD_UP)
            for facet, chosen in self.filters.items()
        }
        self.fitting = _all_of(self.limits, self.having.values())
        concepts = request.concepts or bare(request.words)
        self.sought = Sought(
            link, columns, concepts, analysis.asked(request.hints), request.asides, request.themes, request.verbatim
        )
        # What says the very question is what was meant, whatever was understood of it.
        self.fits = [each.also(self.sought.saying_it) for each in fits_to(request.preferences)]
        self.wanted = all_fitting(columns, self.fits)
        self.full = self.sought.with_all()
        # Whatever is wished or chosen: to ask for less never finds less.
        self.base = self.full if (self.full & self.scope).any() else self.sought.with_some(naming=True)
        self.results = self.base & self.fitting & self.wanted


def _find(link: sqlite3.Connection, columns: Columns, request: SearchRequest) -> _Found:
    """Which documents answer, and the counts of their facets."""
    asked = _Asked(link, columns, request)
    sought, fits, results = asked.sought, asked.fits, asked.results
    fill = columns.nobody
    # What has a word in its long text alone and merely fits is no reason to leave out what is about the words.
    whole = asked.full & asked.wanted & (sought.about_all() if request.puts_mentions_last else asked.full)
    if request.may_be_filled and count(results & whole) < FILL_BELOW:
        # What has none of the words may still be what was meant, when it fits something.
        fill = sought.with_some() | some_fitting(columns, fits) | sought.with_a_theme()
        fill = fill & asked.scope & asked.fitting & ~results
    beside = asked.full & columns.alive & columns.decisions
    if not sought.number or asked.with_decisions or "kind" in asked.filters:
        beside = columns.nobody
    elif beside.any():
        beside &= sought.with_all(naming=True)
    is_ordered_by_worth = request.sort == "best" and (sought or fits)
    meant = embeddings.of(request.meant) if request.meant and is_ordered_by_worth else None
    others = asked.fitting & asked.scope & ~(results | fill)
    return _Found(results, fill, asked.full, whole, fits, sought, meant, others, _facets(columns, asked), beside)


def _facets(columns: Columns, asked: _Asked) -> dict[str, tuple[FacetCount, ...]]:
    """The counts of each facet: among the results, or where choosing one of its codes would settle something that is
    asked, among what the rest leaves."""
    counts = columns.counts(asked.results)
    for facet in {*asked.having, *(each.preference.filter for each in asked.fits)} - FACETS_THAT_ADD_UP:
        left = [each for each in asked.fits if not each.preference.gives_way_to(facet)]
        if facet in asked.having:
            other_choices = (bits for other, bits in asked.having.items() if other != facet)
            among = _all_of(asked.base & asked.limits & asked.wanted, other_choices)
        elif facet in FACETS and len(left) < len(asked.fits):
            among = asked.base & asked.fitting & all_fitting(columns, left)
        else:
            continue
        counts |= columns.counts(among, facets=[facet])
    return {facet: counts[facet] for facet in FACETS if counts.get(facet)}


def _first_page(
    link: sqlite3.Connection,
    columns: Columns,
    request: SearchRequest,
    found: _Found,
    rows: NDArray[np.int64],
    miles: NDArray[np.float64] | None,
) -> tuple[NDArray[np.int64], int]:
    """The first page, and how many on it lack something: what fits all but has few of the words gives way to
    what has them. Where both are few, what is about the same in other words goes on below."""
    first = _order(link, columns, request, found, rows, miles, PAGE_SIZE)[:PAGE_SIZE]
    filling = _order(link, columns, request, found, rows_of(found.fill), miles, PAGE_SIZE)
    if not len(filling) and (found.meant is None or len(first) >= FILL_BELOW):
        return first, 0
    room = PAGE_SIZE if len(rows) >= FILL_BELOW else PAGE_SIZE - len(first)
    together = np.concatenate([first, filling[:room]])
    shown = _order(link, columns, request, found, together, miles)[:PAGE_SIZE] if len(filling) else first
    if found.meant is not None and len(shown) < FILL_BELOW:
        near_in_meaning = _near_in_meaning(link, columns, found.meant, rows_of(found.others))
        shown = np.concatenate([shown, near_in_meaning[: FILL_BELOW - len(shown)]])
    return shown, int((~np.isin(shown, first)).sum())


def _near_in_meaning(
    link: sqlite3.Connection, columns: Columns, meant: embeddings.Direction, rows: NDArray[np.int64]
) -> NDArray[np.int64]:
    """Those of `rows` that are about what was asked in other words, open ones first."""
    nearness = embeddings.nearness(meant, columns.meanings)[rows]
    near = nearness >= embeddings.FAR
    rows, nearness = rows[near], nearness[near]
    return rows[np.lexsort((columns.alphabetical(link)[rows], -nearness, columns.closed[rows]))]


def _limits(columns: Columns, request: SearchRequest) -> Iterator[Bits]:
    """What age leaves, and what distance does."""
    if request.age is not None:
        yield columns.aged(request.age)
    if request.miles is not None:
        yield _within(columns, request.near, request.miles)


def _within(columns: Columns, near: Near | None, miles: float) -> Bits:
    """What is so near; without a place, everything. What reaches a family anywhere is never hidden by one."""
    if near is None:
        return columns.alive
    return packed(columns.anywhere | (columns.distances(near.point) <= miles))


def _order(
    link: sqlite3.Connection,
    columns: Columns,
    request: SearchRequest,
    found: _Found,
    rows: NDArray[np.int64],
    miles: NDArray[np.float64] | None,
    wanted: int | None = None,
) -> NDArray[np.int64]:
    """`rows` in the order asked for, at least the first `wanted` of them. Those with all the words come
    first, closed ones after open ones; the last tie-break is title, then id.

    "best" is by words, less the farther away; what reaches the family anywhere counts as at the door. The best by
    words are then put in order by words and meaning.
    "soonest" is by when it is next on (`backends.next_occurrence`), and what has no date to come stands last.
    "near" is by distance, and below stands the best of what reaches them anywhere. "best" without words, when we
    know where they are, is by distance too, but beside the first, second, third nearest stands the first, second,
    third best of what reaches them anywhere."""
    if not len(rows):
        return rows
    alphabetical = columns.alphabetical(link)[rows]
    closed = columns.closed[rows]
    tier = _tiers(found, rows) + closed
    if request.sort == "az" or not (request.sort == "soonest" or found.sought or found.fits or miles is not None):
        return rows[np.lexsort((alphabetical, tier))]
    if request.sort == "soonest":
        return rows[_first(tier, columns.seconds_until_next(coming(request))[rows], alphabetical, wanted)]

    score, left = _worth(columns, request, found, rows, alphabetical)
    if miles is not None:
        anywhere = columns.anywhere[rows]
        far = np.where(anywhere, 0, miles[rows])
        in_line = np.where(anywhere, -score, far)
        if request.sort == "near":
            return rows[np.lexsort((alphabetical, in_line, anywhere, tier))]
        if not (found.sought or found.fits):
            place = _places_in_line(tier, in_line, alphabetical, anywhere)
            return rows[np.lexsort((alphabetical, anywhere, place, tier))]
        closeness = 1 / (1 + far / weights().miles_that_halve)
        score, left = score * closeness, left * closeness
    if found.meant is None:
        return rows[_first(tier, -score, alphabetical, wanted)]
    at = _first(tier, -score, alphabetical, wanted and max(wanted, TOGETHER))
    first, rest = at[:TOGETHER], at[TOGETHER:]
    # Nothing is worth less for what it is about: those that come after need not be looked at.
    nearness = embeddings.nearness(found.meant, columns.meanings[rows[first]])
    score = embeddings.worth(score[first], left[first], nearness)
    tier = np.where(embeddings.beside_the_point(nearness), LACKING + closed[first], tier[first])
    return rows[np.concatenate([first[np.lexsort((alphabetical[first], -score, tier))], rest])]


def _tiers(found: _Found, rows: NDArray[np.int64]) -> NDArray[np.int64]:
    below = np.where(unpacked(found.results & found.full)[rows], MENTIONS, LACKING)
    return np.where(unpacked(found.whole)[rows], 0, below)


def _worth(
    columns: Columns, request: SearchRequest, found: _Found, rows: NDArray[np.int64], tie: NDArray[np.int64]
) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """What each of `rows` is worth wherever it is, and the share that is left of anything else said for it."""
    sought, standing = found.sought, columns.standing(dates.today())[rows]
    score, left = sought.scores(rows), standing
    if found.fits:
        score += evidence(columns, found.fits, rows)
        left = standing * kept(found.fits, rows) * np.where(unpacked(found.full)[rows], 1, SOME_WORDS)
        if request.names_a_thing:
            left = left * np.where(unpacked(sought.with_some())[rows], 1, NO_WORDS)
    score *= left
    if sought.themes:
        score += sought.theme_scores(rows) * standing
    later = columns.alike.later(rows, score, tie)
    score[later] *= weights().twin
    left[later] *= weights().twin
    return score, left


def _first(
    tier: NDArray[np.int64], key: NDArray[np.float64], tie: NDArray[np.int64], wanted: int | None
) -> NDArray[np.intp]:
    """Positions in the order of tier, key, tie; when a page of many is wanted, only as far as it goes."""
    if wanted is None or wanted * 4 > len(tier):
        return np.lexsort((tie, key, tier))
    # Rounding keeps order, so nothing of the page is above this threshold.
    together = tier * 1e9 + key
    candidates = np.flatnonzero(together <= np.partition(together, wanted - 1)[wanted - 1])
    return candidates[np.lexsort((tie[candidates], key[candidates], tier[candidates]))]


def _places_in_line(
    tier: NDArray[np.int64], key: NDArray[np.float64], tie: NDArray[np.int64], line: NDArray[np.bool_]
) -> NDArray[np.int64]:
    """The position of each within its own line (anywhere or not) of its tier."""
    order = np.lexsort((tie, key, line, tier))
    starts = np.flatnonzero(np.diff(tier[order] * 2 + line[order], prepend=-1))
    places = np.arange(len(order)) - np.repeat(starts, np.diff(starts, append=len(order)))
    result = np.empty(len(order), np.int64)
    result[order] = places
    return result


def _hits(
    link: sqlite3.Connection, columns: Columns, request: SearchRequest, found: _Found, rows: NDArray[np.int64]
) -> tuple[Hit, ...]:
    if not len(rows):
        return ()
    read = link.execute(_CARDS, (str(rows.tolist()),)).fetchall()
    # All that is many is read in one go: that is quicker than each by itself.
    many = json.loads(f"[{','.join([card[-1] for card in read])}]")
    told = (found.full, found.results | found.decisions_beside, *(each.fits for each in found.fits))
    having = np.array([unpacked(bits)[rows] for bits in told]).T.tolist()
    matters, preferences = coming(request), request.preferences
    return tuple(
        embedded_hits.hit(
            card[0],
            card[1:-1],
            its,
            request=request,
            matters=matters,
            has_all_words=has[0],
            only_fills=not has[1],
            verdict=embedded_hits.verdict(preferences, has[2:]),
        )
        for card, its, has in zip(read, many, having, strict=True)
    )


def _saying(columns: Columns, text: str) -> Bits:
    """Which documents say all words of `text` where it matters what they are called."""
    asked = analysis.asked(text)
    if not asked:
        return columns.nobody
    return having_all(columns, asked, naming=True)


def _all_of(start: Bits, others: Iterable[Bits]) -> Bits:
    for bits in others:
        start = start & bits
    return start
