"""Record the latest run of each job."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.db.models import F
from django.utils import timezone

from cms.models import JobRun

MAX_SUMMARY = 1000


@contextmanager
def record_run(name: str) -> Iterator[JobRun]:
    """Record the start and outcome of the enclosed work. Set `summary` on the yielded row to describe it.

    An exception is recorded as a failure and raised again.
    """
    run, _ = JobRun.objects.get_or_create(name=name)
    # Update named columns only, because a worker renews `locked_until` while the job runs.
    row = JobRun.objects.filter(pk=run.pk)
    run.started_at = timezone.now()
    run.summary = ""
    row.update(started_at=run.started_at)
    try:
        yield run
    except BaseException as error:
        summary = run.summary or str(error) or type(error).__name__
        row.update(finished_at=timezone.now(), failures=F("failures") + 1, summary=summary[:MAX_SUMMARY])
        raise
    now = timezone.now()
    row.update(finished_at=now, succeeded_at=now, failures=0, summary=run.summary[:MAX_SUMMARY])
