"""Build packs when papers are published, and delete them when text is taken out of public view."""

from datetime import timedelta
from typing import Any

from django.db import transaction
from django.utils import timezone

from governance.core.redaction.actions import REMOVALS
from governance.meetings.packs import storage, tasks
from governance.models import LedgerEntry, Meeting

# The packs of older meetings are rebuilt only when someone opens them.
REBUILT_FOR = timedelta(days=31)


def update_packs(instance: LedgerEntry, **kwargs: Any) -> None:
    if instance.action == "meeting.published":
        tasks.queue_published(Meeting.objects.get(pk=instance.subject.partition(":")[2]))
    elif instance.action in REMOVALS:
        # Redacted text may be repeated in any meeting's papers, so delete every pack.
        transaction.on_commit(_delete_and_rebuild, robust=True)


def _delete_and_rebuild() -> None:
    for meeting in Meeting.objects.filter(pk__in=storage.delete_all(), starts_at__gte=timezone.now() - REBUILT_FOR):
        tasks.queue_published(meeting)
