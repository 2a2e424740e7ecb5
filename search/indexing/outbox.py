"""A transactional outbox of changes to index.

Entries are written in the same transaction as the change. They are processed after the commit or, failing that, by
the background thread or `search sync`, so a crash loses nothing. Entries are retained for some days and each replica
tracks its own progress (search.indexing.replicas), so a power cut loses nothing either.
"""

import logging
import math
import time
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from datetime import datetime, timedelta
from uuid import UUID

from django.conf import settings
from django.db import connection, transaction
from django.utils import timezone

from search.backends import embedded_engine
from search.backends.embedded.storage import fingerprint
from search.documents import SearchDocument
from search.exceptions import ClusterUnavailableError, DocumentsRejectedError
from search.indexing.replicas import LocalReplica, Replica, get_replicas
from search.models import Note, NoteQuerySet
from search.registry import DocumentSource, source
from signpost.caching.lookups import cache_until_changed

BATCH_SIZE = 500
SECONDS_TO_WAIT = 2.0
# A machine that was offline for longer catches up through `set_up` or the daily refresh.
RETENTION_DAYS = 3
# Each search checks this many of the newest entries. The total is counted periodically.
NEWEST_CHECKED = 20
SECONDS_BETWEEN_COUNTS = 60
# A search leaves a longer backlog to the background thread.
MAX_ENTRIES_PER_SEARCH = 20
CLUSTER_WRITE_FAILED = "the write to the search cluster failed"

logger = logging.getLogger(__name__)
_is_deferred: ContextVar[bool] = ContextVar("is_gathering", default=False)


@dataclass(frozen=True, slots=True)
class DrainResult:
    """The number of documents indexed or removed, and the failures. `waiting` means another process held the lock."""

    done: int = 0
    failures: tuple[tuple[str, str, str], ...] = ()
    waiting: bool = False


def enqueue(source_key: str, ids: str | Iterable[str]) -> None:
    """Queue created, changed or deleted documents for reindexing. Call inside the transaction that changes them."""
    ids = [ids] if isinstance(ids, str) else list(dict.fromkeys(map(str, ids)))
    if not ids:
        return
    Note.objects.bulk_create(
        [Note(source=source_key, document_id=document_id) for document_id in ids], batch_size=BATCH_SIZE
    )
    if not (_is_deferred.get() or _is_drained_after_commit()):
        transaction.on_commit(_drain_after_commit, robust=True)


def enqueue_rows(source_key: str, pks: Iterable[int]) -> None:
    """Queue the documents of a `build_row_source` by primary key."""
    enqueue(source_key, [f"{source_key}:{pk}" for pk in pks])


@contextmanager
def defer_indexing() -> Iterator[None]:
    """Skip indexing after each commit until the outermost block ends. For bulk changes over many transactions."""
    before = _is_deferred.set(True)
    try:
        yield
    finally:
        _is_deferred.reset(before)
        if not _is_deferred.get():
            drain()


def drain_if_needed() -> None:
    """Apply the latest edits to the local index if a cheap check shows new entries. Called before every search.

    It never waits for a lock or writes to the cluster. It never raises, because slightly stale results are better
    than none.
    """
    try:
        seen = _outbox_state()
        if _seen.get(_cache_key()) != seen and not _drain_for_search().waiting:
            _seen[_cache_key()] = seen
    except Exception:
        logger.exception("The search index could not be brought up to date.")


def _drain_for_search() -> DrainResult:
    replica = LocalReplica()
    with replica.write_lock(0) as locked:
        if not locked:
            return DrainResult(waiting=True)
        due = replica.due(Note.objects.untried())
        if settings.SEARCH_AUTO_REFRESH and len(due) > MAX_ENTRIES_PER_SEARCH:
            return DrainResult()
        return _drain(replica, _batches(due, set()), set())


def catch_up() -> None:
    """Drain the outbox to every replica if a cheap check shows work to do. Called by the background thread."""
    seen = _outbox_state()
    is_cluster_behind = settings.SEARCH_URL and Note.objects.untried().pending_for_cluster().exists()
    if is_cluster_behind or _caught_up.get(_cache_key()) != seen:
        result = drain(seconds_to_wait=0)
        _caught_up[_cache_key()] = None if result.waiting or result.done else seen


def drain(
    *,
    also_failed: bool = False,
    seconds_to_wait: float = SECONDS_TO_WAIT,
    progress: Callable[[int], object] | None = None,
) -> DrainResult:
    """Apply the outbox to every replica.

    A document that fails is logged and its entry marked as failed, without stopping the rest. It is retried with
    `also_failed`, or when it is queued again.
    """
    done = 0
    waiting = False
    failures: list[tuple[str, str, str]] = []
    for replica in get_replicas():
        if not replica.is_available():
            continue
        with replica.write_lock(seconds_to_wait) as locked:
            if not locked:
                waiting = True
                continue
            entries = Note.objects.all() if also_failed else Note.objects.untried()
            tried = set[UUID]()
            drained = _drain(replica, _pending_batches(replica, entries, tried), tried, progress)
            done = max(done, drained.done)
            failures += drained.failures
    prune_entries(before=timezone.now() - timedelta(days=RETENTION_DAYS))
    return DrainResult(done, tuple(dict.fromkeys(failures)), waiting and not done)


# The outbox state that this process's searches and its background thread last dealt with, by data directory and database.
_seen: dict[tuple[str, str], object] = {}
_caught_up: dict[tuple[str, str], object] = {}
# When the entries were last counted, and the count.
_counted: dict[tuple[str, str], tuple[float, int]] = {}


def _cache_key() -> tuple[str, str]:
    return str(settings.DATA_DIR), str(connection.settings_dict["NAME"])


def _outbox_state() -> tuple[tuple[UUID, ...], int, int]:
    """Return a cheap summary of the outbox that changes whenever there is work to do.

    It holds the newest entries, the count and the index generation. An entry from a
    long transaction may show only in the count, which is updated once a minute. The generation matters because a
    rebuilt index may lack the latest writes to the old one.
    """
    return _newest_entries(), _cached_count(), embedded_engine().generation()


@cache_until_changed
def _newest_entries() -> tuple[UUID, ...]:
    return tuple(Note.objects.untried().order_by("-noted_at").values_list("pk", flat=True)[:NEWEST_CHECKED])


def _cached_count() -> int:
    """Return the number of entries, cached for a minute."""
    counted_at, number = _counted.get(_cache_key(), (-math.inf, 0))
    if time.monotonic() - counted_at > SECONDS_BETWEEN_COUNTS:
        number = Note.objects.untried().count()
        _counted[_cache_key()] = time.monotonic(), number
    return number


def _drain_after_commit() -> None:
    drain()


def _is_drained_after_commit() -> bool:
    """Return whether a drain is already scheduled, since a listing is queued once for each of its parts.

    Callbacks from a finished savepoint are ignored, because they may be rolled back.
    """
    within = set(connection.savepoint_ids)
    return any(work is _drain_after_commit and points <= within for points, work, *_ in connection.run_on_commit)


def _drain(
    replica: Replica, batches: Iterable[list[UUID]], tried: set[UUID], progress: Callable[[int], object] | None = None
) -> DrainResult:
    done = 0
    failures: dict[tuple[str, str], str] = {}
    for batch in batches:
        # Only entries read before the documents are built can be marked as processed.
        keys = _entries_by_document(list(Note.objects.filter(pk__in=batch)))
        failed = index(replica, list(keys))
        for document, error in failed.items():
            if error != CLUSTER_WRITE_FAILED:
                Note.objects.filter(pk__in=keys[document]).update(error=error)
                logger.error("Search could not index %s %s: %s", *document, error)
        processed = [key for document, entry_ids in keys.items() if document not in failed for key in entry_ids]
        tried.update(processed)
        for start in range(0, len(processed), BATCH_SIZE):
            part = processed[start : start + BATCH_SIZE]
            replica.settle(part)
            # Check first, because on SQLite even an update of no rows waits for other writers.
            if (recovered := Note.objects.failed().filter(pk__in=part)).exists():
                recovered.update(error="")
        done += len(keys) - len(failed)
        failures |= failed
        if progress:
            progress(len(batch))
    return DrainResult(done, tuple((*document, error) for document, error in failures.items()))


def _pending_batches(replica: Replica, entries: NoteQuerySet, tried: set[UUID]) -> Iterator[list[UUID]]:
    """Yield batches of pending entries and add them to `tried`. Query again afterwards, in case more have arrived."""
    while due := [key for key in replica.due(entries) if key not in tried]:
        yield from _batches(due, tried)


def _batches(due: list[UUID], tried: set[UUID]) -> Iterator[list[UUID]]:
    for start in range(0, len(due), BATCH_SIZE):
        if batch := [key for key in due[start : start + BATCH_SIZE] if key not in tried]:
            tried.update(batch)
            yield batch


def prune_entries(*, before: datetime) -> None:
    old = Note.objects.untried().filter(noted_at__lt=before)
    (old.filter(on_cluster=True) if settings.SEARCH_URL else old).delete()


def _entries_by_document(batch: list[Note]) -> dict[tuple[str, str], list[UUID]]:
    """Group entry IDs by (source, id), including earlier failed entries for the same documents."""
    keys: dict[tuple[str, str], list[UUID]] = {}
    for entry in batch:
        keys.setdefault((entry.source, entry.document_id), []).append(entry.pk)
    for entry in Note.objects.failed().filter(document_id__in={document_id for _, document_id in keys}):
        entry_ids = keys.get((entry.source, entry.document_id), [entry.pk])
        if entry.pk not in entry_ids:
            entry_ids.append(entry.pk)
    return keys


def index(copy: Replica, named: Collection[tuple[str, str]]) -> dict[tuple[str, str], str]:
    """Reindex the (source, id) pairs, and return the reason for each failure. The caller must hold the write lock."""
    failed: dict[tuple[str, str], str] = {}
    by_source: dict[str, list[str]] = {}
    for key, document_id in named:
        by_source.setdefault(key, []).append(document_id)
    for key, ids in by_source.items():
        document_source = source(key)
        if document_source is None:
            failed.update({(key, doc_id): f'unknown source "{key}"' for doc_id in ids})
            continue
        documents, reasons = _build_documents(document_source, ids)
        failed.update({(key, doc_id): error for doc_id, error in reasons.items()})
        gone = [doc_id for doc_id in ids if doc_id not in documents and doc_id not in reasons]
        try:
            copy.engine.remove(key, gone)
            copy.engine.put(key, documents.values())
        except DocumentsRejectedError as error:
            failed.update(error.rejected)
        except ClusterUnavailableError:
            failed.update({(key, doc_id): CLUSTER_WRITE_FAILED for doc_id in (*documents, *gone)})
    return failed


def _build_documents(
    document_source: DocumentSource, ids: list[str]
) -> tuple[dict[str, SearchDocument], dict[str, str]]:
    """Return the documents that exist, and the reason for each that could not be built."""
    if document_source.documents_of and len(ids) > 1:
        try:
            return {validate_document(document).id: document for document in document_source.documents_of(ids)}, {}
        except Exception:  # noqa: BLE001 retried individually below
            logger.warning(
                "Bulk fetch from source %s failed. Fetching its documents individually.", document_source.key
            )
    documents = {}
    reasons = {}
    for document_id in ids:
        try:
            if document := document_source.document(document_id):
                documents[document_id] = validate_document(document)
        except Exception as error:  # noqa: BLE001 reported, without stopping the rest
            reasons[document_id] = describe_error(error)
    return documents, reasons


def validate_document(document: SearchDocument) -> SearchDocument:
    """Return the document, or raise an exception if it cannot be serialised."""
    fingerprint(document)
    return document


def describe_error(broken: Exception) -> str:
    return f"{type(broken).__name__}: {broken}"[:500]
