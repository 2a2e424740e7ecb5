"""Index replicas: this machine's file and, if configured, the cluster.

Every web machine has its own file and reads the same outbox, so each replica tracks which entries it has processed.
Only one process may write to a replica at a time, or an old version could overwrite a newer one.
"""

from collections.abc import Collection
from contextlib import AbstractContextManager
from dataclasses import dataclass
from typing import Protocol
from uuid import UUID

from django.conf import settings

from search.backends import embedded_engine, failover_engine
from search.backends.base import Engine
from search.models import LoadedTable, Note, NoteQuerySet
from signpost.background.locks import distributed_lock, file_lock

# PostgreSQL advisory lock IDs.
_WRITE_LOCK = 0x5EA2C4
_SCAN_LOCK = 0x5EA2C5


class Replica(Protocol):
    """An index and its progress through the outbox."""

    @property
    def name(self) -> str:
        """The name to use in reports."""

    @property
    def engine(self) -> Engine: ...

    def is_available(self) -> bool:
        """Return whether the replica is believed to be writable."""

    def write_lock(self, seconds_to_wait: float) -> AbstractContextManager[bool]:
        """Take the write lock, and yield whether it was acquired. It is released if the process dies."""

    def scan_lock(self, seconds_to_wait: float) -> AbstractContextManager[bool]:
        """Take the lock for a full comparison or rebuild. It does not block writers."""

    def due(self, notes: NoteQuerySet) -> list[UUID]:
        """Return the IDs of the outbox entries that this replica has not processed, oldest first."""

    def settle(self, notes: Collection[UUID]) -> None:
        """Mark outbox entries as processed."""

    def requeue_all_except(self, notes: Collection[UUID]) -> None:
        """Mark all other entries as pending, before swapping in an index that reflects only these."""

    def renewed_on(self) -> str:
        """Return the ISO date of the last full comparison with the database, or "" if there was none."""

    def renewed(self, day: str) -> None: ...


def get_replicas() -> list[Replica]:
    """Return the site's replicas, the local one first."""
    here: list[Replica] = [LocalReplica()]
    return [*here, ClusterReplica()] if settings.SEARCH_URL else here


@dataclass(frozen=True, slots=True)
class LocalReplica:
    """The index file. Progress is stored in the file, so writes lost in a power cut are replayed."""

    name: str = "the index"

    @property
    def engine(self) -> Engine:
        return embedded_engine()

    def is_available(self) -> bool:
        return True

    def write_lock(self, seconds_to_wait: float) -> AbstractContextManager[bool]:
        return file_lock("search.lock", seconds_to_wait)

    def scan_lock(self, seconds_to_wait: float) -> AbstractContextManager[bool]:
        return file_lock("search-looking-through.lock", seconds_to_wait)

    def due(self, notes: NoteQuerySet) -> list[UUID]:
        if not (keys := list(notes.order_by("noted_at").values_list("pk", flat=True))):
            return []
        settled = embedded_engine().settled()
        return [key for key in keys if key.hex not in settled]

    def settle(self, notes: Collection[UUID]) -> None:
        embedded_engine().settle([key.hex for key in notes])

    def requeue_all_except(self, notes: Collection[UUID]) -> None:
        """Do nothing: a new file has no processed entries."""

    def renewed_on(self) -> str:
        return embedded_engine().renewed_on()

    def renewed(self, day: str) -> None:
        embedded_engine().renewed(day)


@dataclass(frozen=True, slots=True)
class ClusterReplica:
    """The index that all web machines share. Progress is stored in the database."""

    name: str = "the search cluster"

    @property
    def engine(self) -> Engine:
        return failover_engine()

    def is_available(self) -> bool:
        return not failover_engine().is_failed_over

    def write_lock(self, seconds_to_wait: float) -> AbstractContextManager[bool]:
        return distributed_lock("search-cluster.lock", _WRITE_LOCK, seconds_to_wait)

    def scan_lock(self, seconds_to_wait: float) -> AbstractContextManager[bool]:
        return distributed_lock("search-cluster-looking-through.lock", _SCAN_LOCK, seconds_to_wait)

    def due(self, notes: NoteQuerySet) -> list[UUID]:
        return list(notes.pending_for_cluster().order_by("noted_at").values_list("pk", flat=True))

    def settle(self, notes: Collection[UUID]) -> None:
        Note.objects.filter(pk__in=notes).update(on_cluster=True)

    def requeue_all_except(self, notes: Collection[UUID]) -> None:
        owed = set(Note.objects.filter(on_cluster=True).values_list("pk", flat=True)).difference(notes)
        Note.objects.filter(pk__in=owed).update(on_cluster=False)

    def renewed_on(self) -> str:
        return LoadedTable.objects.filter(name=self.name).values_list("version", flat=True).first() or ""

    def renewed(self, day: str) -> None:
        LoadedTable.objects.update_or_create(name=self.name, defaults={"version": day})
