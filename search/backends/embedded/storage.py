"""The embedded index file: a table of documents, and their tokens in FTS5.

Every write increments `state.version`, so readers in other processes can load only the changes. A rebuild changes
`state.generation`, which forces a full reload.

Tokens come from search.lib.analysis. FTS5 uses the `ascii` tokenizer, which splits only on ASCII punctuation.
`unicode61` dates from 2012 and would split or drop newer letters.
"""

import hashlib
import json
import os
import sqlite3
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from functools import lru_cache
from itertools import groupby
from operator import itemgetter
from pathlib import Path
from typing import Any

from search.backends import duplicates
from search.backends.embedded import postings
from search.documents import TRANSLATION, DocumentSession, SearchDocument
from search.lib import analysis
from search.semantic import embeddings
from signpost import settable_clock

# Increment this when the tables or tokenisation change. An older file is emptied and must be rebuilt.
SCHEMA = 26
LOCK_TIMEOUT_SECONDS = 20
FULL_TEXT_BATCH_SIZE = 200
# The duration of an occurrence with no end time.
DEFAULT_DURATION = timedelta(hours=1)
# Slightly longer than the outbox retains its entries.
PROCESSED_RETENTION_SECONDS = 5 * 24 * 60 * 60

_TABLES = """
CREATE TABLE state (
    schema INTEGER NOT NULL, generation INTEGER NOT NULL, version INTEGER NOT NULL, renewed_on TEXT NOT NULL
);
CREATE TABLE settled (note TEXT PRIMARY KEY, at INTEGER NOT NULL) WITHOUT ROWID;
CREATE TABLE document (
    row INTEGER PRIMARY KEY, id TEXT NOT NULL UNIQUE, source TEXT NOT NULL, fingerprint TEXT NOT NULL,
    kind TEXT NOT NULL, url TEXT NOT NULL, title TEXT NOT NULL, sort_title TEXT NOT NULL, summary TEXT NOT NULL,
    reach TEXT NOT NULL, minimum_age REAL, maximum_age REAL, closed INTEGER NOT NULL, confirmed_on TEXT,
    codes TEXT NOT NULL, told TEXT NOT NULL, places TEXT NOT NULL, occurrences TEXT NOT NULL, minutes TEXT NOT NULL,
    card TEXT NOT NULL, sessions TEXT NOT NULL, alike TEXT NOT NULL,
    changed INTEGER NOT NULL, gone INTEGER NOT NULL, tokens BLOB NOT NULL, meaning BLOB NOT NULL
);
CREATE TABLE token (number INTEGER PRIMARY KEY, token TEXT NOT NULL UNIQUE);
CREATE INDEX document_changed ON document (changed);
CREATE INDEX document_alphabetical ON document (sort_title, id);
CREATE VIRTUAL TABLE text USING fts5 (title, other_names, terms, body, tokenize = 'ascii');
CREATE VIRTUAL TABLE name USING fts5 (words, tokenize = 'ascii', prefix = '2 3');
CREATE TABLE word (number INTEGER PRIMARY KEY, word TEXT NOT NULL UNIQUE, token TEXT NOT NULL, only_named INTEGER NOT NULL);
"""
_COLUMNS = (
    "id", "source", "fingerprint", "kind", "url", "title", "sort_title", "summary", "reach", "minimum_age",
    "maximum_age", "closed", "confirmed_on", "codes", "told", "places", "occurrences", "minutes", "card", "sessions",
    "alike", "changed", "gone", "tokens", "meaning",
)  # fmt: skip
_UPSERT = (
    f"INSERT INTO document ({', '.join(_COLUMNS)}) VALUES ({', '.join('?' * len(_COLUMNS))})"  # noqa: S608 constant column names
    f" ON CONFLICT (id) DO UPDATE SET {', '.join(f'{name} = excluded.{name}' for name in _COLUMNS[1:])}"
    " RETURNING row"
)

# Words outlive their documents. Document frequencies come from the postings.
_UPSERT_WORD = (
    "INSERT INTO word (word, token, only_named) VALUES (?, ?, ?)"
    " ON CONFLICT (word) DO UPDATE SET only_named = 0 WHERE only_named AND NOT excluded.only_named"
)


class _Connection(sqlite3.Connection):
    """A connection that lasts as long as its thread, so no caller can close it. Python 3.13 warns of one left open."""

    def __del__(self) -> None:
        with suppress(sqlite3.ProgrammingError):  # it never opened
            self.close()


def connect(path: Path) -> sqlite3.Connection:
    """Connect to the index at `path`, creating it if necessary."""
    db = sqlite3.connect(
        path, timeout=LOCK_TIMEOUT_SECONDS, isolation_level=None, check_same_thread=False, factory=_Connection
    )
    db.execute("PRAGMA journal_mode = WAL")
    # Writes do not wait for the disk. A power cut loses the latest writes together with the record that their outbox
    # entries were processed (`settle`), so those entries are processed again.
    db.execute("PRAGMA synchronous = NORMAL")
    db.execute("PRAGMA mmap_size = 268435456")
    if not _has_schema(db):
        with write_transaction(db):
            # Another process may have made the tables while we waited for the lock.
            if not _has_schema(db):
                _make_tables(db)
    return db


def identity(path: Path) -> tuple[int, int] | None:
    """Return the device and inode of the file at `path`, or None if it does not exist."""
    try:
        status = path.stat()
    except FileNotFoundError:
        return None
    return status.st_dev, status.st_ino


def is_corruption(error: sqlite3.DatabaseError) -> bool:
    """Return whether the error means a corrupt file, as opposed to a lock or a full disk."""
    return getattr(error, "sqlite_errorname", "").startswith(("SQLITE_CORRUPT", "SQLITE_NOTADB"))


def discard(path: Path, file: tuple[int, int] | None) -> None:
    """Delete the index if it is still the same `file`. Another process may have replaced it."""
    if identity(path) == file:
        _unlink(path)


@contextmanager
def write_transaction(db: sqlite3.Connection) -> Iterator[None]:
    """Run a write transaction. Concurrent writers wait."""
    db.execute("BEGIN IMMEDIATE")
    try:
        yield
    except BaseException:
        db.execute("ROLLBACK")
        raise
    db.execute("COMMIT")


@dataclass(slots=True)
class WriteCache:
    """The words and token numbers that are already in the index."""

    words: set[str] = field(default_factory=set)
    only_named: set[str] = field(default_factory=set)
    tokens: dict[str, int] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class _FullText:
    """A document's values for the `text` and `name` tables."""

    fields: list[str]
    name: str


def put(
    db: sqlite3.Connection,
    source: str,
    documents: Iterable[SearchDocument],
    known: WriteCache | None = None,
) -> int:
    """Add or replace documents, and return how many. Call inside `write_transaction`; reuse `known` between calls."""
    version = next_version(db)
    known = known or WriteCache()
    pending: dict[int, _FullText] = {}
    count = 0
    for document in documents:
        count += 1
        words = [analysis.plain(text) for text in texts(document)]
        tokens = [list(map(analysis.stem, text)) for text in words]
        numbers = _token_numbers(db, {token for text in tokens for token in text}, known.tokens)
        encoded = postings.encode_postings([numbers[token] for token in text] for text in tokens)
        embedding = embeddings.embed_document(document)
        [(row,)] = db.execute(_UPSERT, (*_values(source, document), version, 0, encoded, embedding)).fetchall()
        pending[row] = _FullText(fields=[" ".join(text) for text in tokens], name=" ".join(words[0]))
        if document.kind != TRANSLATION:  # Spelling correction offers only English words.
            _store_words(db, known, *words)
        if len(pending) == FULL_TEXT_BATCH_SIZE:
            _store_full_text(db, pending)
            pending.clear()
    _store_full_text(db, pending)
    return count


def remove(db: sqlite3.Connection, source: str, ids: Iterable[str]) -> None:
    """Mark documents as deleted, leaving tombstones for readers. Call inside `write_transaction`."""
    version = next_version(db)
    for document_id in ids:
        gone = db.execute(
            "UPDATE document SET gone = 1, fingerprint = '', tokens = x'', changed = ? WHERE id = ? AND source = ? RETURNING row",
            (version, document_id, source),
        ).fetchall()
        db.executemany("DELETE FROM text WHERE rowid = ?", gone)
        db.executemany("DELETE FROM name WHERE rowid = ?", gone)


def settled(db: sqlite3.Connection) -> set[str]:
    """Return the keys of the outbox entries that this index has processed."""
    return {note for (note,) in db.execute("SELECT note FROM settled")}


def settle(db: sqlite3.Connection, notes: Iterable[str]) -> None:
    """Record outbox entries as processed, and prune expired records. Reprocessing an entry is harmless.

    Call inside `write_transaction`, after writing the entries' changes.
    """
    now = int(time.time())
    db.executemany("INSERT OR REPLACE INTO settled (note, at) VALUES (?, ?)", ((note, now) for note in notes))
    db.execute("DELETE FROM settled WHERE at < ?", (now - PROCESSED_RETENTION_SECONDS,))


def next_version(db: sqlite3.Connection) -> int:
    [(version,)] = db.execute("UPDATE state SET version = version + 1 RETURNING version").fetchall()
    return version


def generation_and_version(db: sqlite3.Connection) -> tuple[int, int]:
    generation, version = db.execute("SELECT generation, version FROM state").fetchone()
    return generation, version


def swap_in(path: Path, documents: Iterable[tuple[str, SearchDocument]]) -> int:
    """Build a new index, then copy it over the live one in one transaction. Return the document count.

    The file is never renamed into place, because the old WAL would be applied to it.
    """
    temporary_path = path.with_suffix(".making")
    _unlink(temporary_path)
    count = 0
    new = connect(temporary_path)
    try:
        new.execute("PRAGMA synchronous = OFF")
        with write_transaction(new):
            known = WriteCache()
            for source, group in groupby(documents, key=itemgetter(0)):
                count += put(new, source, (document for _, document in group), known)
            new.execute("INSERT INTO text (text) VALUES ('optimize')")
        new.execute("PRAGMA wal_checkpoint(TRUNCATE)")
        live = _connect_or_recreate(path)
        try:
            new.backup(live)
            live.execute("PRAGMA wal_checkpoint(PASSIVE)")
        finally:
            live.close()
    finally:
        new.close()
        _unlink(temporary_path)
    return count


def fingerprint(document: SearchDocument) -> str:
    """Return a hash of the document's content that is the same in every process."""
    return _fingerprint(document, _content_values(document))


def as_row(source: str, document: SearchDocument) -> dict[str, Any]:
    """Return the document's stored columns by name, with collections as JSON."""
    return dict(zip(_COLUMNS, _values(source, document), strict=False))


def texts(document: SearchDocument) -> tuple[str, str, str, str]:
    """Return the four text fields, in descending order of weight."""
    return document.title, document.other_names, document.terms, document.body


def _store_full_text(db: sqlite3.Connection, by_row: Mapping[int, _FullText]) -> None:
    """Replace rows in the FTS5 tables.

    They are written together and in order, because FTS5 starts a new segment after a document upsert or a lower row.
    """
    rows = sorted(by_row)
    db.executemany(
        "INSERT OR REPLACE INTO text (rowid, title, other_names, terms, body) VALUES (?, ?, ?, ?, ?)",
        [(row, *by_row[row].fields) for row in rows],
    )
    db.executemany(
        "INSERT OR REPLACE INTO name (rowid, words) VALUES (?, ?)", [(row, by_row[row].name) for row in rows]
    )


def _store_words(
    db: sqlite3.Connection,
    known: WriteCache,
    title: list[str],
    other_names: list[str],
    terms: list[str],
    body: list[str],
) -> None:
    """Store a document's unstemmed words, flagging those found only in other names, which include misspellings."""
    text_words = {*title, *terms, *body} - known.words
    only_named = {*other_names}.difference(known.words, known.only_named, text_words)
    if new := [(word, analysis.stem(word), word in only_named) for word in text_words | only_named]:
        db.executemany(_UPSERT_WORD, new)
        known.words |= text_words
        known.only_named |= only_named


def _token_numbers(db: sqlite3.Connection, tokens: set[str], known: dict[str, int]) -> dict[str, int]:
    """Add the numbers of `tokens` to `known` and return it, assigning numbers to new tokens."""
    if unknown := [token for token in tokens if token not in known]:
        tokens_json = json.dumps(unknown)
        db.execute("INSERT OR IGNORE INTO token (token) SELECT value FROM json_each(?)", (tokens_json,))
        known.update(
            db.execute(
                "SELECT token, number FROM token WHERE token IN (SELECT value FROM json_each(?))", (tokens_json,)
            )
        )
    return known


def _values(source: str, document: SearchDocument) -> tuple[object, ...]:
    """Return the row's values up to, but excluding, `changed`."""
    values = _content_values(document)
    return document.id, source, _fingerprint(document, values), *values


def _fingerprint(document: SearchDocument, values: tuple[object, ...]) -> str:
    everything = [document.id, *texts(document), *map(str, values)]
    return hashlib.sha256("\x00".join(everything).encode()).hexdigest()


def _content_values(document: SearchDocument) -> tuple[object, ...]:
    """The columns from `kind` to `alike`."""
    codes = _lists(document.codes)
    told = _lists(document.told)
    codes["kind"] = document.kind_codes
    places = [
        {
            "at": place.point and (place.point.latitude, place.point.longitude),
            "label": place.label,
            "occurrences": None if place.occurrences is None else _moments(place.occurrences),
            "card": dict(sorted(place.card.items())),
            "times": sorted(place.times),
            "access": None if place.access is None else sorted(place.access),
        }
        for place in document.places
    ]
    return (
        document.kind,
        document.url,
        document.title,
        " ".join(analysis.plain(document.title)) or document.title,
        document.summary,
        document.reach,
        document.minimum_age,
        document.maximum_age,
        int(document.closed),
        document.confirmed_on and document.confirmed_on.isoformat(),
        json.dumps(codes),
        json.dumps(told),
        json.dumps(places),
        json.dumps(_moments(document.occurrences)),
        json.dumps([_minutes(start, document.ends.get(start)) for start in sorted(document.occurrences, key=_aware)]),
        json.dumps(dict(sorted(document.card.items()))),
        json.dumps([_serialize_session(session) for session in document.sessions]),
        json.dumps(duplicates.keys(document)),
    )


def _serialize_session(session: DocumentSession) -> dict[str, object]:
    spans = []
    for start, end in session.occurrences.items():
        timestamp = int(_aware(start).timestamp())
        spans.append((timestamp, timestamp + 60 * _minutes(start, end)))
    return {
        "minimum_age": session.minimum_age,
        "maximum_age": session.maximum_age,
        "codes": sorted(session.costs | session.times),
        "spans": spans,
        "at": session.point and (session.point.latitude, session.point.longitude),
        "card": dict(sorted(session.card.items())),
    }


def _lists(codes: Mapping[str, frozenset[str]]) -> dict[str, list[str]]:
    """Return the codes by facet, in a deterministic order."""
    return {facet: sorted(values) for facet, values in sorted(codes.items()) if values}


def _moments(occurrences: Iterable[datetime]) -> list[str]:
    return [moment.isoformat() for moment in sorted(map(_aware, occurrences))]


def _minutes(start: datetime, end: datetime | None) -> int:
    """Return an occurrence's duration, cut off at midnight: a Friday overnight stay does not count for Saturday."""
    start = _aware(start).astimezone(settable_clock.LONDON)
    over = min(_aware(end) if end else start + DEFAULT_DURATION, _midnight_after(start.date()))
    return max(1, int(over.timestamp() - start.timestamp()) // 60)


@lru_cache(maxsize=1024)
def _midnight_after(day: date) -> datetime:
    return datetime.combine(day + timedelta(days=1), datetime.min.time(), settable_clock.LONDON)


def _aware(moment: datetime) -> datetime:
    return moment if moment.tzinfo else moment.replace(tzinfo=settable_clock.LONDON)


def _has_schema(db: sqlite3.Connection) -> bool:
    try:
        return db.execute("SELECT schema FROM state").fetchone() == (SCHEMA,)
    except sqlite3.OperationalError as error:
        if "no such" in str(error):
            return False
        raise


def _make_tables(db: sqlite3.Connection) -> None:
    # Only older files have `vocabulary`.
    for table in ("state", "settled", "document", "token", "vocabulary", "text", "name", "word"):
        db.execute(f"DROP TABLE IF EXISTS {table}")
    for statement in filter(str.strip, _TABLES.split(";\n")):
        db.execute(statement)
    db.execute("INSERT INTO state VALUES (?, ?, 0, '')", (SCHEMA, int.from_bytes(os.urandom(6))))


def _connect_or_recreate(path: Path) -> sqlite3.Connection:
    try:
        return connect(path)
    except sqlite3.DatabaseError as error:
        if not is_corruption(error):
            raise
        _unlink(path)
        return connect(path)


def _unlink(path: Path) -> None:
    # Delete the main file last, so that a process that recreates it cannot pick up the old WAL.
    for ending in ("-wal", "-shm", ""):
        Path(f"{path}{ending}").unlink(missing_ok=True)
