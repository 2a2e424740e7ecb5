"""Rebuild, sync and check the index against the database."""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass

from search.backends.embedded.storage import fingerprint
from search.documents import SearchDocument
from search.exceptions import ClusterUnavailableError, DocumentsRejectedError, SearchError
from search.indexing.outbox import CLUSTER_WRITE_FAILED, describe_error, drain, index, validate_document
from search.indexing.replicas import Replica, get_replicas
from search.models import Note
from search.registry import all_documents, source
from signpost import settable_clock

LOCK_TIMEOUT_SECONDS = 60.0
# The most documents that an editor's save has to wait for.
BATCH_SIZE = 50
# SQLite retries a lock at intervals of up to 0.1 seconds, so pause for longer to let other writers in.
BATCH_PAUSE_SECONDS = 0.15

Progress = Callable[[int], object]


@dataclass(frozen=True, slots=True)
class IndexingResult:
    """The number of documents indexed or removed, and a (source, id, reason) for each failure.

    `waiting` is true if another process held the lock.
    """

    done: int
    failures: tuple[tuple[str, str, str], ...] = ()
    waiting: bool = False


@dataclass(frozen=True, slots=True)
class Difference:
    """A mismatch between the index and the database, or a problem with a whole replica.

    A rebuild fixes it, unless the replica `is_out_of_reach`.
    """

    source: str
    id: str
    what: str
    is_out_of_reach: bool = False


def rebuild(progress: Progress = lambda step: None) -> IndexingResult:
    """Rebuild every replica while searches use the old index, then index the changes queued meanwhile.

    If a whole source fails, the exception propagates and the old index stays.
    """
    results = [_rebuild(replica, progress) for replica in get_replicas()]
    return _merge_results(results, drain(also_failed=True).failures)


def sync(progress: Progress = lambda step: None) -> IndexingResult:
    """Process the outbox, including failed entries.

    Once a day, also reindex documents that changed without an entry, such as dates entering the horizon.
    """
    drained = drain(also_failed=True, seconds_to_wait=LOCK_TIMEOUT_SECONDS, progress=progress)
    if drained.waiting:
        return IndexingResult(0, waiting=True)
    results = [_refresh(replica, progress, once_a_day=True) for replica in replicas_due_for_refresh()]
    return _merge_results(results, drained.failures, drained.done)


def replicas_due_for_refresh() -> list[Replica]:
    """Return the replicas that have not been compared with the database today."""
    return [replica for replica in get_replicas() if not _was_refreshed_today(replica)]


def _was_refreshed_today(replica: Replica) -> bool:
    return replica.renewed_on() == _today()


def _today() -> str:
    return settable_clock.today().isoformat()


def bring_up_to_date() -> IndexingResult:
    """Rebuild each empty or corrupt replica, and refresh the others."""
    results = [_rebuild_or_refresh(replica, lambda step: None) for replica in get_replicas()]
    return _merge_results(results, drain(also_failed=True).failures)


def check(progress: Progress = lambda step: None) -> list[Difference]:
    """Compare every replica with the database, and return the differences."""
    differences = [difference for replica in get_replicas() for difference in _differences(replica, progress)]
    for entry in Note.objects.failed():
        differences.append(Difference(entry.source, entry.document_id, f"could not be indexed: {entry.error}"))
    return list(dict.fromkeys(differences))


def _differences(replica: Replica, progress: Progress) -> Iterator[Difference]:
    try:
        errors = _find_errors(replica)
        yield from () if errors else _compare(replica, progress)
    except ClusterUnavailableError as error:
        yield Difference(replica.name, "", f"is unavailable: {error}", is_out_of_reach=True)
        return
    yield from (Difference(replica.name, "", message) for message in errors)


def _find_errors(replica: Replica) -> list[str]:
    # The integrity check blocks writes to the index file. Holding the lock makes a search skip them instead of waiting.
    with replica.write_lock(LOCK_TIMEOUT_SECONDS):
        return replica.engine.find_errors()


def _compare(replica: Replica, progress: Progress) -> Iterator[Difference]:
    """Yield the documents that differ between a replica and the database. Raises ClusterUnavailableError."""
    remaining = {entry.id: entry for entry in replica.engine.held()}
    for key, document in all_documents():
        progress(1)
        indexed = remaining.pop(document.id, None)
        try:
            expected = fingerprint(document)
        except Exception as error:  # noqa: BLE001 reported, without stopping the rest
            yield Difference(key, document.id, f"cannot be indexed: {describe_error(error)}")
            continue
        if indexed is None:
            yield Difference(key, document.id, f"is not in {replica.name}")
        elif indexed.source != key:
            yield Difference(key, document.id, f"is in {replica.name} under the source {indexed.source}")
        elif indexed.fingerprint != expected:
            yield Difference(key, document.id, f"is out of date in {replica.name}")
    yield from (
        Difference(entry.source, entry.id, f"is in {replica.name} but not in the database")
        for entry in remaining.values()
    )


class _LockTimeoutError(SearchError):
    """Another process held the replica's write lock for too long."""


def _rebuild(replica: Replica, progress: Progress) -> IndexingResult:
    """Rebuild a replica. Edits go to the old index meanwhile, and are replayed on the new one."""
    failures: list[tuple[str, str, str]] = []
    begun_on = _today()
    with replica.scan_lock(LOCK_TIMEOUT_SECONDS) as acquired, ExitStack() as stack:
        if not acquired:
            return IndexingResult(0, waiting=True)
        # Later entries may concern records that the rebuild has already read.
        entry_ids = list(Note.objects.untried().values_list("pk", flat=True))

        def documents() -> Iterator[tuple[str, SearchDocument]]:
            yield from _valid_documents(failures, progress)
            # Lock out writers for the swap, because further writes to the old index would be lost.
            if not stack.enter_context(replica.write_lock(LOCK_TIMEOUT_SECONDS)):
                raise _LockTimeoutError("Timed out waiting for the write lock.", code="lock_timeout")
            replica.requeue_all_except(entry_ids)

        try:
            count = replica.engine.replace_all(documents())
        except DocumentsRejectedError as error:
            count = error.indexed
            failures += _flatten_failures(error.rejected)
        except _LockTimeoutError:
            return IndexingResult(0, tuple(failures), waiting=True)
        except ClusterUnavailableError as error:
            return IndexingResult(0, (*failures, (replica.name, "", str(error))))
        replica.settle(entry_ids)
        replica.renewed(begun_on)
    return IndexingResult(count, tuple(failures))


def _rebuild_or_refresh(replica: Replica, progress: Progress) -> IndexingResult:
    try:
        needs_rebuild = bool(_find_errors(replica)) or next(replica.engine.held(), None) is None
    except ClusterUnavailableError as error:
        return IndexingResult(0, ((replica.name, "", str(error)),))
    return _rebuild(replica, progress) if needs_rebuild else _refresh(replica, progress)


def _refresh(replica: Replica, progress: Progress, *, once_a_day: bool = False) -> IndexingResult:
    """Reindex every document that differs, in small batches under the write lock so that edits can continue.

    With `once_a_day`, do nothing if another process refreshed the replica while this one waited.
    """
    begun_on = _today()
    failures: dict[tuple[str, str], str] = {}
    with replica.scan_lock(LOCK_TIMEOUT_SECONDS) as acquired:
        if not acquired:
            return IndexingResult(0, waiting=True)
        if once_a_day and _was_refreshed_today(replica):
            return IndexingResult(0)
        try:
            differing = [(item.source, item.id) for item in _compare(replica, progress)]
            # No lock is needed, because nothing else writes documents of an unregistered source.
            orphans = [(key, document_id) for key, document_id in differing if source(key) is None]
            for key, document_id in orphans:
                replica.engine.remove(key, (document_id,))
        except ClusterUnavailableError as error:
            return IndexingResult(0, ((replica.name, "", str(error)),))
        done = len(orphans)
        differing = [item for item in differing if item not in orphans]
        for start in range(0, len(differing), BATCH_SIZE):
            if start:
                time.sleep(BATCH_PAUSE_SECONDS)
            batch = differing[start : start + BATCH_SIZE]
            with replica.write_lock(LOCK_TIMEOUT_SECONDS) as locked:
                if not locked:
                    return IndexingResult(done, _flatten_failures(failures), waiting=True)
                failed = index(replica, batch)
            failures |= failed
            done += len(batch) - len(failed)
            if CLUSTER_WRITE_FAILED in failed.values():
                return IndexingResult(done, _flatten_failures(failures))
        replica.renewed(begun_on)
    return IndexingResult(done, _flatten_failures(failures))


def _flatten_failures(failures: Mapping[tuple[str, str], str]) -> tuple[tuple[str, str, str], ...]:
    return tuple((*document, why) for document, why in failures.items())


def _merge_results(
    results: Sequence[IndexingResult], failures: tuple[tuple[str, str, str], ...], drained: int = 0
) -> IndexingResult:
    """Combine the replicas' results, counting each document once."""
    return IndexingResult(
        drained + max((result.done for result in results), default=0),
        tuple(dict.fromkeys((*(failure for result in results for failure in result.failures), *failures))),
        any(result.waiting for result in results),
    )


def _valid_documents(failures: list[tuple[str, str, str]], progress: Progress) -> Iterator[tuple[str, SearchDocument]]:
    """Yield the documents that can be indexed, and append the rest to `failures`."""
    for key, document in all_documents():
        progress(1)
        try:
            validate_document(document)
        except Exception as error:  # noqa: BLE001 reported, without stopping the rest
            failures.append((key, document.id, describe_error(error)))
        else:
            yield key, document
