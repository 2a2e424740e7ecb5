"""Remove what an erasure leaves outside its rows: files, SQLite's log and PostgreSQL's statistics."""

import os
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from django.conf import settings
from django.db import connection, transaction
from django_tasks import task
from django_tasks.base import Task

from governance.models import ErasedFile
from signpost.background.tasks import BACKEND, IMPORT_QUEUE, is_queue_enabled


def queue_deletion(paths: Iterable[Path | str]) -> None:
    """Record files to delete, in the erasure's transaction. If it rolls back they stay, and after a crash they go."""
    ErasedFile.objects.bulk_create(ErasedFile(path=os.path.relpath(path, settings.DATA_DIR)) for path in paths)


def finish_erasure() -> None:
    """Call this last in every erasure's transaction."""
    if connection.vendor == "postgresql":
        _refresh_statistics()
    transaction.on_commit(delete_leftovers)
    if is_queue_enabled():  # in case this process dies first
        delete_leftovers_task.enqueue()


def run_after_commit(job: Task[..., Any]) -> None:
    """Queue the job with the change, or run it on commit if there is no queue."""
    if is_queue_enabled():
        job.enqueue()
    else:
        transaction.on_commit(job.enqueue, robust=True)


def delete_leftovers() -> None:
    """Delete the erased files, and truncate SQLite's write-ahead log, which still holds the old pages."""
    for file in ErasedFile.objects.all():
        Path(os.path.normpath(Path(settings.DATA_DIR, file.path))).unlink(missing_ok=True)
        file.delete()
    if connection.vendor == "sqlite" and not connection.in_atomic_block:
        with connection.cursor() as cursor:
            cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)")


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def delete_leftovers_task() -> None:
    delete_leftovers()


def _refresh_statistics() -> None:
    """The planner keeps sample values from each table. These are the tables that this transaction changed."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT relid::regclass::text FROM pg_stat_xact_user_tables WHERE n_tup_upd + n_tup_del > 0")
        for (table,) in cursor.fetchall():
            cursor.execute(f"ANALYZE {table}")
