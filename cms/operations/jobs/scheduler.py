"""Claim, run and reschedule jobs. A claim is one conditional update, so only one worker gets each run."""

import logging
from collections.abc import Collection, Sequence
from datetime import timedelta

from django.db.models import Q, QuerySet
from django.utils import timezone

from cms.models import JobRun
from cms.operations.jobs.heartbeats import LEASE
from cms.operations.jobs.runs import record_run
from cms.operations.jobs.schedule import Every, Job

# The wait after each consecutive failure, unless the job's usual time comes sooner. The last one repeats.
RETRY_DELAYS = tuple(timedelta(minutes=minutes) for minutes in (5, 30, 120, 720))

logger = logging.getLogger(__name__)


def register(jobs: Sequence[Job]) -> None:
    """Give each new job its first due time. Daily and monthly jobs wait for their time, so start-up is quiet."""
    now = timezone.now()
    for job in jobs:
        due_at = now if isinstance(job.when, Every) else job.when.next_after(now)
        JobRun.objects.get_or_create(name=job.name, defaults={"due_at": due_at})


def get_due_jobs(jobs: Sequence[Job]) -> list[Job]:
    names = set(_get_claimable().values_list("name", flat=True))
    return [job for job in jobs if job.name in names]


def claim(job: Job) -> bool:
    return bool(_get_claimable().filter(name=job.name).update(locked_until=timezone.now() + LEASE))


def renew(names: Collection[str]) -> None:
    JobRun.objects.filter(name__in=names, locked_until__isnull=False).update(locked_until=timezone.now() + LEASE)


def run(job: Job) -> bool:
    """Run a claimed job and return whether it succeeded. A failure is logged, not raised."""
    try:
        with record_run(job.name) as row:
            row.summary = job.run()
    except Exception:
        logger.exception("The job %s failed. It will be tried again.", job.name)
        return False
    return True


def release(job: Job, *, succeeded: bool) -> None:
    """Set the next due time from now, so that missed runs are not made up one by one, and give up the claim."""
    now = timezone.now()
    row = JobRun.objects.filter(name=job.name)
    due_at = job.when.next_after(now)
    if not succeeded:
        failures = row.values_list("failures", flat=True).first() or 1
        due_at = min(due_at, now + RETRY_DELAYS[min(failures, len(RETRY_DELAYS)) - 1])
    row.update(due_at=due_at, locked_until=None)


def _get_claimable() -> QuerySet[JobRun]:
    now = timezone.now()
    return JobRun.objects.filter(Q(locked_until=None) | Q(locked_until__lte=now), due_at__lte=now)
