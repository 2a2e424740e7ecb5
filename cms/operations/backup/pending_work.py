"""Deal with the background work that was queued or running when a backup was made."""

from datetime import datetime

from django_tasks_db.models import DBTaskResult

from cms.models import JobRun
from cms.operations.backup.create import JOB_NAME
from signpost.background.tasks import EMAIL_QUEUE


def reset(backed_up_at: datetime) -> list[str]:
    """Release the old workers' jobs and discard queued email. Return a warning if there was any email."""
    JobRun.objects.update(locked_until=None)
    # The snapshot was taken before its own run had finished.
    JobRun.objects.filter(name=JOB_NAME).update(finished_at=backed_up_at, succeeded_at=backed_up_at, failures=0)
    count, _ = DBTaskResult.objects.filter(queue_name=EMAIL_QUEUE, finished_at=None).delete()
    return [f"Queued emails discarded, because the old site may have sent them: {count}."] if count else []
