"""The django-tasks backend and queues that Signpost's own tasks use."""

from typing import Any

from django_tasks import TaskResultStatus, task_backends
from django_tasks.base import Task
from django_tasks_db.models import DBTaskResult

BACKEND = "background"
EMAIL_QUEUE = "email"
WEBHOOK_QUEUE = "webhooks"
IMPORT_QUEUE = "imports"
PACK_QUEUE = "packs"


class PermanentTaskError(Exception):
    """A task failed in a way that trying again cannot fix. The message must hold no personal data."""


def is_queue_enabled() -> bool:
    """Return whether tasks wait for a worker, instead of running at once."""
    return bool(task_backends[BACKEND].supports_defer)


def is_pending(task: Task[..., Any], **kwargs: Any) -> bool:
    """Return whether the task is waiting or running with these keyword arguments."""
    return DBTaskResult.objects.filter(
        task_path=task.module_path,
        status__in=(TaskResultStatus.READY, TaskResultStatus.RUNNING),
        **{f"args_kwargs__kwargs__{name}": value for name, value in kwargs.items()},
    ).exists()
