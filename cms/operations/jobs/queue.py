"""Claim, run and retry the tasks that django-tasks-db stores.

Its own worker takes SQLite's write lock on every poll, retries nothing and leaves a killed worker's task running.
"""

import logging
from datetime import timedelta
from typing import Any, TypeAlias

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone
from django_tasks import TaskResultStatus
from django_tasks_db.models import DBTaskResult

from cms.operations.jobs import heartbeats
from signpost.background import mail_errors
from signpost.background.mail import report_abandoned, send_email
from signpost.background.tasks import EMAIL_QUEUE, PermanentTaskError
from signpost.transactions import delete_in_batches

StoredTask: TypeAlias = "DBTaskResult[Any, Any]"

# Minutes to wait after each failed attempt. Email is tried for a day, and never less often than every 15 minutes,
# because an urgent one must go soon after the mail server comes back.
RETRY_MINUTES = {EMAIL_QUEUE: (1, 5, *[15] * 96)}
DEFAULT_RETRY_MINUTES = (1, 5)
FAILED_RETENTION = timedelta(days=7)

logger = logging.getLogger(__name__)


class WorkerStoppedError(Exception):
    """The worker stopped while it was running the task."""


def get_ready_queues() -> set[str]:
    return set(DBTaskResult.objects.ready().order_by().values_list("queue_name", flat=True).distinct())


def claim_next(queue_name: str, worker_id: str) -> "StoredTask | None":
    """Claim the queue's next task with a conditional update, so that only one worker gets it."""
    ready = DBTaskResult.objects.ready().filter(queue_name=queue_name)
    while task := ready.first():
        task.started_at = timezone.now()
        task.worker_ids = [*task.worker_ids, worker_id]
        if ready.filter(pk=task.pk).update(
            status=TaskResultStatus.RUNNING, started_at=task.started_at, worker_ids=task.worker_ids
        ):
            return task
    return None


def run(task: StoredTask) -> Exception | None:
    """Run a claimed task and return its error, if any."""
    try:
        task.task.call(*task.args_kwargs["args"], **task.args_kwargs["kwargs"])
    except Exception as error:  # noqa: BLE001 `finish` logs it
        return error
    return None


def finish(task: StoredTask, error: Exception | None) -> None:
    """Delete a task that succeeded, and retry or give up one that failed.

    Arguments may hold an email, so they are stored only for as long as the task may run.
    """
    row = DBTaskResult.objects.running().filter(pk=task.pk, started_at=task.started_at)
    if error is None:
        row.delete()
        return
    delays = RETRY_MINUTES.get(task.queue_name, DEFAULT_RETRY_MINUTES)
    attempts = len(task.worker_ids)
    kind = type(error).__name__
    # A mail server's error may quote the recipient's address.
    cause, details = (mail_errors.describe(error), None) if isinstance(error, OSError) else (kind, error)
    if attempts <= len(delays) and not isinstance(error, PermanentTaskError):
        run_after = timezone.now() + timedelta(minutes=delays[attempts - 1])
        if row.update(status=TaskResultStatus.READY, run_after=run_after, exception_class_path=kind):
            logger.warning("The task %s failed (%s). It will be tried again.", task.task_path, cause, exc_info=details)
    elif _give_up(task, row, error):
        logger.error("The task %s failed (%s) and will not be tried again.", task.task_path, cause, exc_info=details)


@transaction.atomic
def _give_up(task: StoredTask, row: QuerySet[Any], error: Exception) -> bool:
    """Mark the task as failed. Return False if another worker has dealt with it."""
    updated = row.update(
        status=TaskResultStatus.FAILED,
        finished_at=timezone.now(),
        exception_class_path=type(error).__name__,
        args_kwargs={"args": [], "kwargs": {}},
    )
    if updated and task.task_path == send_email.module_path:
        report_abandoned(task.args_kwargs["kwargs"], error)
    return bool(updated)


def recover_abandoned() -> None:
    """Treat each task whose worker has died as a failed attempt."""
    # Read the tasks first: a worker records its heartbeat before it claims one.
    if running := list(DBTaskResult.objects.running()):
        live = heartbeats.get_live_workers()
        for task in running:
            if live.isdisjoint(task.worker_ids[-1:]):
                finish(task, WorkerStoppedError())


def delete_finished() -> int:
    old_failures = Q(status=TaskResultStatus.FAILED, finished_at__lt=timezone.now() - FAILED_RETENTION)
    return delete_in_batches(DBTaskResult.objects.filter(old_failures | Q(status=TaskResultStatus.SUCCESSFUL)))
