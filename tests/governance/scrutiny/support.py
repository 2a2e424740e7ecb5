"""Record scrutiny questions and read their statuses."""

from datetime import timedelta

from django.utils import timezone

from governance.scrutiny import selectors
from governance.scrutiny.actions import questions


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def ask_question(item, by, **changes):
    details = {"text": "How long is the wait?", "put_to": "Head of SEND", "due_on": days_ago(1)} | changes
    return questions.record_question(agenda_item=item, by=by, **details)


def list_statuses(item):
    return [each.status for each in selectors.list_meeting_items(item.meeting)]
