"""The officers' task to repeat erasures and redactions after a restore."""

from collections.abc import Iterator
from typing import Any

from django.urls import reverse
from django.utils import timezone

from cms.operations.backup import restore_log
from governance.core.permissions import validate_officer
from governance.ui.base import get_person
from signpost.dates import format_date_time
from signpost.home.tasks import Group, TaskRow

TITLE = "Repeat erasures and redactions after a restore"


def get_tasks(user: Any) -> Iterator[TaskRow]:
    period = restore_log.get_unconfirmed_period()
    if period is None:
        return
    person = get_person(user)
    if person and not validate_officer(person):
        context = f"Any made after {format_date_time(period.backed_up_at)} were undone, so the text may be public again"
        url = reverse("after-restore")
        since = timezone.localdate(period.restored_at)
        yield TaskRow(Group.URGENT, TITLE, context, "See what to do", url, can_email_context=True, since=since)
