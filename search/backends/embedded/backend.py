"""The default search backend, stored in one SQLite file.

In-memory arrays match, score, filter and count. FTS5 handles phrases and titles. Several processes can search while
one writes.
"""

import json
import logging
import os
import sqlite3
import threading
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from functools import wraps
from pathlib import Path
from typing import Any, Concatenate, ParamSpec, TypeVar

import numpy as np
from numpy.typing import NDArray

from search.backends.base import IndexedDocument, Lexicon, Title
from search.backends.embedded import hits as embedded_hits
from search.backends.embedded import schools, site_pages, storage
from search.backends.embedded.boosts import match_stated
from search.backends.embedded.columns import Bits, Columns, count, rows_of, unpacked
from search.backends.embedded.cutoff import Assessment
from search.backends.embedded.evaluation import Evaluation, Matches, find_matches
from search.backends.embedded.near_misses import find_near_misses
from search.backends.embedded.ordering import (
    get_first_page,
    order_rows,
)
from search.backends.next_occurrence import occurrence_filter
from search.documents import ENDING, PERIOD, SITE_KINDS, SearchDocument
from search.query import (
    MAX_RELATED_DECISIONS,
    PAGE_SIZE,
    Concept,
    Cutoff,
    Definition,
    Hit,
    Preference,
    SearchRequest,
    SearchResult,
)
from signpost import settable_clock

MAX_CACHED_CARDS = 1000
_END_OF_TIME = 2**62
_CARDS = f"""
SELECT id, {", ".join(embedded_hits.SINGLE)}, '[' || {" || ',' || ".join(embedded_hits.MANY)} || ']'
FROM (SELECT key, value FROM json_each(?)) CROSS JOIN document ON row = value ORDER BY key
"""  # noqa: S608 constant column names
_CARD_COLUMNS = (*embedded_hits.SINGLE, *embedded_hits.MANY)
_CARDS_BY_ID = f"""
SELECT id, fingerprint, {", ".join(_CARD_COLUMNS)} FROM document WHERE NOT gone AND id IN (SELECT value FROM json_each(?))
"""  # noqa: S608 constant column names
_IDS = "SELECT id FROM document WHERE row IN (SELECT value FROM json_each(?))"
_ROWS_BY_ID = "SELECT id, row FROM document WHERE NOT gone AND id IN (SELECT value FROM json_each(?))"
_WORDLESS = "SELECT id FROM document WHERE NOT gone AND row NOT IN (SELECT id FROM text_docsize) ORDER BY id"
_DEFINITIONS = "SELECT title, summary, url FROM document WHERE row IN (SELECT value FROM json_each(?))"
# Schools come last, because hundreds have "school" or "park" in a short name.
_TITLES = f"""
SELECT document.title, kind, url FROM name JOIN document ON document.row = name.rowid
WHERE name MATCH ? AND NOT closed AND kind NOT IN {("decision", *SITE_KINDS)}
ORDER BY kind = 'setting', length(document.title), document.title LIMIT ?
"""  # noqa: S608 constant kinds

logger = logging.getLogger(__name__)
Params = ParamSpec("Params")
Result = TypeVar("Result")


def _recover_from_corruption(
    read: Callable[Concatenate["EmbeddedEngine", Params], Result],
) -> Callable[Concatenate["EmbeddedEngine", Params], Result]:
    """Replace a corrupt index file with an empty one and retry, so that no page fails, least of all crisis help.

    The index is derived data, and `search.indexing.daily_refresh` refills it.
    """

    @wraps(read)
    def wrapper(engine: "EmbeddedEngine", /, *args: Params.args, **kwargs: Params.kwargs) -> Result:
        file = storage.identity(engine.path)
        try:
            return read(engine, *args, **kwargs)
        except sqlite3.DatabaseError as error:
            if not storage.is_corruption(error):
                raise
            logger.error("The search index is corrupt (%s) and will be rebuilt.", error.sqlite_errorname)
            storage.discard(engine.path, file)
            return read(engine, *args, **kwargs)

    return wrapper


class EmbeddedEngine:
    """An `Engine` for the index file at `path`."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self._threads = threading.local()
        self._columns = Columns.empty()
        self._columns_lock = threading.Lock()
        # Cached by generation and highest word number.
        self._lexicon: tuple[tuple[int | None, int | None], Lexicon] = (None, None), Lexicon(frozenset(), frozenset())
        self._known: tuple[int | None, storage.WriteCache] = (None, storage.WriteCache())  # Cached by generation.

    @_recover_from_corruption
    def search(self, request: SearchRequest) -> SearchResult:
        with self._snapshot() as (db, columns):
            matches = find_matches(db, columns, request)
            rows = rows_of(matches.results)
            miles = columns.distances(request.near.point) if request.near else None
            first, inserted = get_first_page(db, columns, request, matches, rows, miles)
            pages = max(1, -(-(len(rows) + inserted) // PAGE_SIZE))
            page = min(max(1, request.page), pages)
            shown = first
            if page > 1:
                ordered = order_rows(db, columns, request, matches, rows, miles, page * PAGE_SIZE)
                # Partial matches inserted on the first page shift the later pages.
                rest = ordered[~np.isin(ordered, first)] if inserted else ordered[PAGE_SIZE:]
                shown = rest[(page - 2) * PAGE_SIZE : (page - 1) * PAGE_SIZE]
            decisions = rows_of(matches.decisions_beside)
            if len(decisions):
                decisions = order_rows(db, columns, SearchRequest(request.words), matches, decisions, None)[
                    :MAX_RELATED_DECISIONS
                ]
            hits = _hits(db, columns, request, matches, np.concatenate([shown, decisions]))
        return SearchResult(
            total=len(rows),
            page=page,
            pages=pages,
            hits=hits[: len(shown)],
            facets=matches.facets,
            decisions=hits[len(shown) :],
        )

    @_recover_from_corruption
    def totals(self, requests: Sequence[SearchRequest]) -> list[int]:
        with self._snapshot() as (db, columns):
            return [count(Evaluation(db, columns, request).results) for request in requests]

    @_recover_from_corruption
    def find_cutoff(self, request: SearchRequest) -> Cutoff:
        """Return the documents worth showing for the request. Either backend can then search with it."""
        with self._snapshot() as (db, columns):
            assessment = Assessment(db, columns, request)
            near_misses = find_near_misses(assessment)
            relevant = _read_ids(db, rows_of(assessment.relevant)) if assessment.leaves_some_out else None
            return Cutoff(relevant, _read_ids(db, near_misses.rows), near_misses.is_guess, near_misses.is_tentative)

    @_recover_from_corruption
    def cards(self, fingerprints: Mapping[str, str]) -> dict[str, embedded_hits.Card]:
        """Return the card of each document in `fingerprints` (ID -> fingerprint) that is indexed in that version."""
        rows = self._connection().execute(_CARDS_BY_ID, (json.dumps(list(fingerprints)),))
        return {
            document_id: dict(zip(_CARD_COLUMNS, values, strict=True))
            for document_id, fingerprint, *values in rows
            if fingerprint == fingerprints[document_id]
        }

    @_recover_from_corruption
    def find_pages(
        self, request: SearchRequest, concepts: Sequence[Concept], plan_subject: Sequence[Concept]
    ) -> frozenset[str]:
        """Return the IDs of the other pages, files and schools that the query is about, for either backend."""
        with self._snapshot() as (db, columns):
            pages = site_pages.match_pages(db, columns, request, concepts)
            pages = pages | site_pages.match_files(db, columns, request, concepts)
            pages = pages | site_pages.match_priority(db, columns, request, plan_subject)
            pages = pages | site_pages.match_translations(db, columns, request)
            return _read_ids(db, rows_of(pages)) | schools.find_named(db, columns, request.corrected_question)

    @_recover_from_corruption
    def find_having(self, facet: str, codes: Sequence[str], ids: Sequence[str]) -> frozenset[str]:
        """Return those of `ids` that have any of a facet's codes, for either backend."""
        with self._snapshot() as (db, columns):
            has_code = columns.having(facet, codes, all_of_them=False) & columns.alive
            return _select_ids(db, ids, has_code)

    @_recover_from_corruption
    def find_ended(self, kinds: Sequence[str]) -> frozenset[str]:
        """Return the IDs of the listings of these kinds whose last session is over, for either backend."""
        with self._snapshot() as (db, columns):
            ending = columns.having("focus", (ENDING,), all_of_them=False)
            ending = ending & columns.having("kind", kinds, all_of_them=False) & ~columns.having_any(PERIOD)
            if not ending.any():
                return frozenset()
            # The index is renewed daily, so a session may have ended since.
            has_time_left = columns.on_during([(int(settable_clock.now().timestamp()), _END_OF_TIME)])
            return _read_ids(db, rows_of(ending & ~has_time_left))

    @_recover_from_corruption
    def find_stating(self, preference: Preference, ids: Sequence[str]) -> frozenset[str]:
        """Return those of `ids` that have data for a parsed filter, for either backend."""
        with self._snapshot() as (db, columns):
            return _select_ids(db, ids, match_stated(columns, preference))

    @_recover_from_corruption
    def find_definitions(self, concepts: Sequence[Concept]) -> list[Definition]:
        """Return the glossary entries that may answer a query."""
        with self._snapshot() as (db, columns):
            rows = rows_of(site_pages.match_definitions(db, columns, concepts)).tolist()
            return [Definition(*row) for row in db.execute(_DEFINITIONS, (str(rows),))] if rows else []

    def put(self, source: str, documents: Iterable[SearchDocument]) -> None:
        db = self._connection()
        with storage.write_transaction(db):
            generation, _ = storage.generation_and_version(db)
            # Detach the cache until the commit, so that a rollback cannot leave it stale.
            (cached_generation, known), self._known = self._known, (None, storage.WriteCache())
            known = known if cached_generation == generation else self._known_from_searches(generation)
            storage.put(db, source, documents, known)
        self._known = generation, known

    def _known_from_searches(self, generation: int) -> storage.WriteCache:
        """Seed the write cache from data that searches have loaded, to avoid a lookup per word."""
        known = storage.WriteCache()
        columns = self._columns
        (lexicon_generation, _), lexicon = self._lexicon
        if columns.generation == generation:
            known.tokens = dict(columns.postings.numbers)
        if lexicon_generation == generation:
            known.words = set(lexicon.words - lexicon.only_named)
        return known

    def remove(self, source: str, ids: Iterable[str]) -> None:
        db = self._connection()
        with storage.write_transaction(db):
            storage.remove(db, source, ids)

    def replace_all(self, documents: Iterable[tuple[str, SearchDocument]]) -> int:
        return storage.swap_in(self.path, documents)

    @_recover_from_corruption
    def generation(self) -> int:
        """Return the index's identity, which changes with each `replace_all`."""
        return storage.generation_and_version(self._connection())[0]

    @_recover_from_corruption
    def settled(self) -> set[str]:
        """Return the keys of the outbox entries that this index has processed."""
        return storage.settled(self._connection())

    def settle(self, notes: Iterable[str]) -> None:
        db = self._connection()
        with storage.write_transaction(db):
            storage.settle(db, notes)

    @_recover_from_corruption
    def renewed_on(self) -> str:
        """Return the day last passed to `renewed`, or "" if the index has been rebuilt since."""
        return self._connection().execute("SELECT renewed_on FROM state").fetchone()[0]

    def renewed(self, day: str) -> None:
        db = self._connection()
        with storage.write_transaction(db):
            db.execute("UPDATE state SET renewed_on = ?", (day,))

    def held(self) -> Iterator[IndexedDocument]:
        rows = self._connection().execute(
            "SELECT id, source, fingerprint FROM document WHERE NOT gone ORDER BY source, id"
        )
        yield from (IndexedDocument(*row) for row in rows)

    @_recover_from_corruption
    def version(self) -> tuple[int, int]:
        return storage.generation_and_version(self._connection())

    @_recover_from_corruption
    def lexicon(self) -> Lexicon:
        db = self._connection()
        generation, _ = storage.generation_and_version(db)
        now = generation, db.execute("SELECT max(number) FROM word").fetchone()[0]
        if self._lexicon[0] != now:
            rows = db.execute("SELECT word, only_named FROM word").fetchall()
            named = frozenset(word for word, only_named in rows if only_named)
            self._lexicon = now, Lexicon(frozenset(word for word, _ in rows), named)
        return self._lexicon[1]

    @_recover_from_corruption
    def frequencies(self, tokens: Iterable[str]) -> dict[str, int]:
        with self._snapshot() as (_, columns):
            return {token: number for token in tokens if (number := len(columns.postings.of(token).rows))}

    @_recover_from_corruption
    def titles(self, words: Sequence[str], limit: int) -> list[Title]:
        *whole, prefix = words
        query = " AND ".join([*(f'"{word}"' for word in whole), f'"{prefix}"*'])
        return [Title(*row) for row in self._connection().execute(_TITLES, (query, limit))]

    def find_errors(self) -> list[str]:
        errors: list[str] = []
        try:
            # A new connection, because recent SQLite reports false corruption on one that missed another's writes.
            with closing(storage.connect(self.path)) as db:
                errors += [f"{doc_id}: missing from the full-text index" for (doc_id,) in db.execute(_WORDLESS)]
                errors += [text for (text,) in db.execute("PRAGMA quick_check") if text != "ok"]
                db.execute("INSERT INTO text (text) VALUES ('integrity-check')")
        except sqlite3.DatabaseError as error:
            if not storage.is_corruption(error):
                raise
            errors.append(f"is corrupt: {error}")
        return errors

    def truncate_log(self) -> None:
        """Empty the write-ahead log, which still holds the pages of replaced documents."""
        self._connection().execute("PRAGMA wal_checkpoint(TRUNCATE)")

    def disconnect(self) -> None:
        """Close this thread's connection. SQLite's locks go wrong in a process that inherits an open one."""
        if getattr(self._threads, "identity", None):
            self._threads.db.close()
            self._threads.identity = None

    @contextmanager
    def _snapshot(self) -> Iterator[tuple[sqlite3.Connection, Columns]]:
        """Open a read transaction, and yield the connection with the columns for that snapshot."""
        db = self._connection()
        db.execute("BEGIN")
        try:
            yield db, self._columns_of(db)
        finally:
            db.rollback()

    def _columns_of(self, db: sqlite3.Connection) -> Columns:
        now = storage.generation_and_version(db)
        columns = self._columns
        if (columns.generation, columns.version) == now:
            return columns
        with self._columns_lock:
            columns = self._columns
            if columns.generation == now[0] and columns.version > now[1]:
                # Another thread already sees a later commit than our transaction does.
                return Columns.empty().updated(db, *now)
            if (columns.generation, columns.version) != now:
                self._columns = columns = columns.updated(db, *now)
            return columns

    def _connection(self) -> sqlite3.Connection:
        """Return this thread's connection, reopening it after a fork or if the file was replaced."""
        file = storage.identity(self.path)
        if file is None or getattr(self._threads, "identity", None) != (os.getpid(), file):
            self._threads.db = storage.connect(self.path)
            self._threads.identity = (os.getpid(), storage.identity(self.path))
        return self._threads.db


def _hits(
    db: sqlite3.Connection, columns: Columns, request: SearchRequest, matches: Matches, rows: NDArray[np.int64]
) -> tuple[Hit, ...]:
    if not len(rows):
        return ()
    bitsets = (matches.full, matches.results | matches.decisions_beside, *(fit.passing for fit in matches.fits))
    having = np.array([unpacked(bits)[rows] for bits in bitsets]).T.tolist()
    window = occurrence_filter(request)
    preferences = request.preferences
    return tuple(
        embedded_hits.build_hit(
            *card,
            request=request,
            window=window,
            has_all_words=has[0],
            only_fills=not has[1],
            verdict=embedded_hits.split_preferences(preferences, has[2:]),
        )
        for card, has in zip(_read_cards(db, columns, rows.tolist()), having, strict=True)
    )


def _read_ids(db: sqlite3.Connection, rows: NDArray[np.int64]) -> frozenset[str]:
    if not len(rows):
        return frozenset()
    return frozenset(document_id for (document_id,) in db.execute(_IDS, (str(rows.tolist()),)))


def _select_ids(db: sqlite3.Connection, ids: Sequence[str], matches: Bits) -> frozenset[str]:
    is_match = unpacked(matches)
    return frozenset(document_id for document_id, row in db.execute(_ROWS_BY_ID, (json.dumps(ids),)) if is_match[row])


def _read_cards(
    db: sqlite3.Connection, columns: Columns, rows: list[int]
) -> list[tuple[str, tuple[Any, ...], list[Any]]]:
    """Return each row's ID and card columns, decoding only those that this snapshot has not cached."""
    cards = {row: card for row in rows if (card := columns.cards.get(row))}
    if unread := [row for row in rows if row not in cards]:
        read = db.execute(_CARDS, (str(unread),)).fetchall()
        # Parsing all the JSON in one call is faster than parsing each row.
        many = json.loads(f"[{','.join([card[-1] for card in read])}]")
        cards |= {row: (card[0], card[1:-1], values) for row, card, values in zip(unread, read, many, strict=True)}
        if len(columns.cards) >= MAX_CACHED_CARDS:
            columns.cards.clear()
        columns.cards.update(cards)
    return [cards[row] for row in rows]
