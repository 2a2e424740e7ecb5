"""Keeps the index in step with the records: rebuilds it, catches up, and says where the two differ."""

import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass

from search.backends.elasticsearch.client import ClusterUnavailableError
from search.backends.embedded.storage import fingerprint
from search.documents import SearchDocument
from search.indexing.outbox import NOT_TAKEN, drain, index, reason, sound
from search.indexing.replicas import Copy, copies
from search.lib import dates
from search.models import Note
from search.registry import all_documents, source

SECONDS_FOR_THE_OUTBOX = 60.0
# Who saves a record waits for so many documents at most.
WRITTEN_AT_ONCE = 50
# Whoever waits for the lock looks again after up to a tenth of a second (SQLite's own pace): so long it has to be free.
SECONDS_LEFT_TO_OTHERS = 0.15

Progress = Callable[[int], object]


@dataclass(frozen=True, slots=True)
class Kept:
    """What a rebuild or sync did: how many documents it took in or out, and (source, id, reason) of those
    it could not. `waiting` says that another process held the outbox, so that nothing was done."""

    done: int
    failures: tuple[tuple[str, str, str], ...] = ()
    waiting: bool = False


@dataclass(frozen=True, slots=True)
class Difference:
    """One document that the index and the records disagree on, or what is wrong with a whole copy: a rebuild mends it unless that `is_out_of_reach`."""

    source: str
    id: str
    what: str
    is_out_of_reach: bool = False


def rebuild(progress: Progress = lambda step: None) -> Kept:
    """Makes every copy of the index anew from all sources, while searches go on with the old one. Changes noted
    meanwhile wait and are indexed at the end. An error of a whole source is raised and leaves the old index."""
    kept = [_rebuild(copy, progress) for copy in copies()]
    return _together(kept, drain(also_failed=True).failures)


def sync(progress: Progress = lambda step: None) -> Kept:
    """Indexes all noted changes, also those that failed before; once a day also whatever differs without
    a note, such as dates that have come within the horizon."""
    drained = drain(also_failed=True, seconds_to_wait=SECONDS_FOR_THE_OUTBOX, progress=progress)
    if drained.waiting:
        return Kept(0, waiting=True)
    kept = [_renew(copy, progress, once_a_day=True) for copy in due()]
    return _together(kept, drained.failures, drained.done)


def due() -> list[Copy]:
    """The copies that were not compared with all records today."""
    return [copy for copy in copies() if not _was_renewed_today(copy)]


def _was_renewed_today(copy: Copy) -> bool:
    return copy.renewed_on() == _today()


def _today() -> str:
    return dates.today().isoformat()


def bring_up_to_date(progress: Progress = lambda step: None) -> Kept:
    """Whatever it takes for index and records to agree: a rebuild of a copy that is empty or damaged, else what differs."""
    kept = [_brought_up_to_date(copy, progress) for copy in copies()]
    return _together(kept, drain(also_failed=True).failures)


def check(progress: Progress = lambda step: None) -> list[Difference]:
    """Compares every copy of the index with the records, document by document. Empty when they agree."""
    differences = [difference for copy in copies() for difference in _differences(copy, progress)]
    for note in Note.objects.failed():
        differences.append(Difference(note.source, note.document_id, f"could not be indexed: {note.error}"))
    return list(dict.fromkeys(differences))


def _differences(copy: Copy, progress: Progress) -> Iterator[Difference]:
    try:
        faults = copy.engine.faults()
        yield from () if faults else _compared(copy, progress)
    except ClusterUnavailableError as trouble:
        yield Difference(copy.name, "", f"is of no help: {trouble}", is_out_of_reach=True)
        return
    yield from (Difference(copy.name, "", fault) for fault in faults)


def _compared(copy: Copy, progress: Progress) -> Iterator[Difference]:
    """What the copy and the records disagree on. Raises Unreachable."""
    held = {each.id: each for each in copy.engine.held()}
    for key, document in all_documents():
        progress(1)
        indexed = held.pop(document.id, None)
        try:
            made = fingerprint(document)
        except Exception as broken:  # noqa: BLE001 named in the report, and the others go on
            yield Difference(key, document.id, f"cannot be indexed: {reason(broken)}")
            continue
        if indexed is None:
            yield Difference(key, document.id, f"is not in {copy.name}")
        elif indexed.source != key:
            yield Difference(key, document.id, f"is in {copy.name} as one of {indexed.source}")
        elif indexed.fingerprint != made:
            yield Difference(key, document.id, f"is older in {copy.name}")
    yield from (Difference(each.source, each.id, f"is in {copy.name} and nowhere else") for each in held.values())


class _Busy(Exception):
    """Another process writes to the copy, and does not end."""


def _rebuild(copy: Copy, progress: Progress) -> Kept:
    """Makes it anew. Edits go on to the old index meanwhile, and are due again in the new one."""
    failures: list[tuple[str, str, str]] = []
    begun_on = _today()
    with copy.looking_through(SECONDS_FOR_THE_OUTBOX) as free, ExitStack() as until_the_end:
        if not free:
            return Kept(0, waiting=True)
        # What is noted from here on may be of records that were read too early.
        notes = list(Note.objects.untried().values_list("pk", flat=True))

        def documents() -> Iterator[tuple[str, SearchDocument]]:
            yield from _sound_documents(failures, progress)
            # Now the new index takes the place of the old one: what was written to that from here on would be lost.
            if not until_the_end.enter_context(copy.holding(SECONDS_FOR_THE_OUTBOX)):
                raise _Busy
            copy.owe_all_but(notes)

        try:
            count = copy.engine.replace_all(documents())
        except _Busy:
            return Kept(0, tuple(failures), waiting=True)
        except ClusterUnavailableError as trouble:
            return Kept(0, (*failures, (copy.name, "", str(trouble))))
        copy.settle(notes)
        copy.renewed(begun_on)
    return Kept(count, tuple(failures))


def _brought_up_to_date(copy: Copy, progress: Progress) -> Kept:
    try:
        is_useless = bool(copy.engine.faults()) or next(copy.engine.held(), None) is None
    except ClusterUnavailableError as trouble:
        return Kept(0, ((copy.name, "", str(trouble)),))
    return _rebuild(copy, progress) if is_useless else _renew(copy, progress)


def _renew(copy: Copy, progress: Progress, *, once_a_day: bool = False) -> Kept:
    """Writes what differs, noted or not; `once_a_day` not where another process did so while we waited for it. Edits go on
    meanwhile: what differs is made once more while nobody else writes, a few at a time."""
    begun_on = _today()
    failures: dict[tuple[str, str], str] = {}
    with copy.looking_through(SECONDS_FOR_THE_OUTBOX) as free:
        if not free:
            return Kept(0, waiting=True)
        if once_a_day and _was_renewed_today(copy):
            return Kept(0)
        try:
            differing = [(each.source, each.id) for each in _compared(copy, progress)]
            # Of a source that is no more nobody else writes.
            left_behind = [(key, document_id) for key, document_id in differing if source(key) is None]
            for key, document_id in left_behind:
                copy.engine.remove(key, (document_id,))
        except ClusterUnavailableError as trouble:
            return Kept(0, ((copy.name, "", str(trouble)),))
        done = len(left_behind)
        differing = [each for each in differing if each not in left_behind]
        for start in range(0, len(differing), WRITTEN_AT_ONCE):
            if start:
                time.sleep(SECONDS_LEFT_TO_OTHERS)
            batch = differing[start : start + WRITTEN_AT_ONCE]
            with copy.holding(SECONDS_FOR_THE_OUTBOX) as held:
                if not held:
                    return Kept(done, _named(failures), waiting=True)
                failed = index(copy, batch)
            failures |= failed
            done += len(batch) - len(failed)
            if NOT_TAKEN in failed.values():
                return Kept(done, _named(failures))
        copy.renewed(begun_on)
    return Kept(done, _named(failures))


def _named(failures: Mapping[tuple[str, str], str]) -> tuple[tuple[str, str, str], ...]:
    return tuple((*document, why) for document, why in failures.items())


def _together(kept: Sequence[Kept], failures: tuple[tuple[str, str, str], ...], drained: int = 0) -> Kept:
    """One report on all copies: what two of them lacked is one document."""
    return Kept(
        drained + max((each.done for each in kept), default=0),
        tuple(dict.fromkeys((*(failure for each in kept for failure in each.failures), *failures))),
        any(each.waiting for each in kept),
    )


def _sound_documents(failures: list[tuple[str, str, str]], progress: Progress) -> Iterator[tuple[str, SearchDocument]]:
    """All documents an engine can keep; the others are added to `failures`."""
    for key, document in all_documents():
        progress(1)
        try:
            sound(document)
        except Exception as broken:  # noqa: BLE001 named in the report, and the others go on
            failures.append((key, document.id, reason(broken)))
        else:
            yield key, document
