"""Track which workers are alive. Each has a `JobRun` row with a lease that it renews."""

from datetime import timedelta

from django.db.models import QuerySet
from django.utils import timezone

from cms.models import JobRun

# A worker that has not renewed its leases for this long is taken to have died.
LEASE = timedelta(minutes=2)
PREFIX = "worker:"


def renew(worker_id: str) -> None:
    locked_until = timezone.now() + LEASE
    if not JobRun.objects.filter(name=PREFIX + worker_id).update(locked_until=locked_until):
        JobRun.objects.create(name=PREFIX + worker_id, started_at=timezone.now(), locked_until=locked_until)


def delete(worker_id: str) -> None:
    JobRun.objects.filter(name=PREFIX + worker_id).delete()


def delete_expired() -> None:
    _get_heartbeats().filter(locked_until__lte=timezone.now()).delete()


def get_live_workers() -> set[str]:
    names = _get_heartbeats().filter(locked_until__gt=timezone.now()).values_list("name", flat=True)
    return {name.removeprefix(PREFIX) for name in names}


def _get_heartbeats() -> QuerySet[JobRun]:
    return JobRun.objects.filter(name__startswith=PREFIX)
