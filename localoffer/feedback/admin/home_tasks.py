"""Tasks for comments and safeguarding alerts."""

from collections.abc import Iterator
from datetime import date, timedelta

from django.db.models import Count, Min
from django.urls import reverse

from localoffer.feedback.actions import CONTACT_RETENTION_DAYS
from localoffer.feedback.safeguarding import has_safeguarding_mailbox
from localoffer.models import Comment, SafeguardingAlert
from localoffer.models.feedback import READ_TODAY
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from signpost.dates import format_day_month
from signpost.home.tasks import Group, TaskRow


@cache_tasks
def find_safeguarding_tasks(today: date) -> Iterator[TaskRow]:
    alerts_url = reverse("safeguarding-alerts")
    if count := Comment.objects.unread_disclosures().count():
        context = describe_count(count, "comment", "referred to safeguarding: read now")
        yield build_task(Group.URGENT, "Read safeguarding referrals", context, "Read comments", _get_url("unread"))
    if count := SafeguardingAlert.objects.exclude(READ_TODAY).count():
        context = describe_count(count, "safeguarding alert", "to read now")
        yield build_task(Group.URGENT, "Read safeguarding alerts", context, "Read alerts", alerts_url)
    if count := Comment.objects.unread_flagged().count():
        context = describe_count(count, "comment", "to read today")
        yield build_task(
            Group.URGENT, "Read comments that may be a concern", context, "Read comments", _get_url("flagged")
        )
    if count := SafeguardingAlert.objects.filter(READ_TODAY).count():
        context = describe_count(count, "message", "to read today")
        yield build_task(Group.URGENT, "Read messages that may be a concern", context, "Read messages", alerts_url)


@cache_tasks
def find_comment_tasks(today: date) -> Iterator[TaskRow]:
    if count := Comment.objects.waiting().count():
        context = describe_count(count, "comment", "awaiting a response")
        yield build_task(Group.DUE_SOON, "Respond to families", context, "Write responses", _get_url("waiting"))
    if count := Comment.objects.overdue(today).count():
        context = describe_count(count, "comment", "overdue for a response")
        yield build_task(Group.LATE, "Send overdue responses", context, "Write responses", _get_url("overdue"))
    if count := Comment.objects.promised(today).count():
        context = describe_count(count, "comment", "with an overdue action: record what changed")
        yield build_task(Group.LATE, "Report back on promised actions", context, "Record changes", _get_url("promised"))
    to_call = Comment.objects.needing_call().aggregate(count=Count("pk"), first=Min("answered_on"))
    if count := to_call["count"]:
        deleted_on = format_day_month(to_call["first"] + timedelta(days=CONTACT_RETENTION_DAYS))
        description = f"to follow up by phone before {deleted_on}, when the first phone number is deleted"
        context = describe_count(count, "comment", description)
        yield build_task(Group.DUE_SOON, "Phone families back", context, "View comments", _get_url("ring"))


@cache_tasks
def find_mailbox_tasks(today: date) -> Iterator[TaskRow]:
    if not has_safeguarding_mailbox():
        url = reverse("wagtailsettings:edit", args=("localoffer", "offersettings"))
        context = describe_count(1, "email address", "to add, for messages that suggest someone is in danger")
        yield build_task(Group.URGENT, "Add the safeguarding mailbox", context, "Add mailbox", url, is_set_up_step=True)


def _get_url(to_do: str) -> str:
    return f"{reverse('comment:index')}?to_do={to_do}"
