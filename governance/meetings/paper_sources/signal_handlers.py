"""Notice that a source has been made private, whichever screen or command did it."""

from functools import partial
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.db.models.signals import post_save
from django.http import HttpRequest
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils.html import format_html
from simple_history.models import HistoricalRecords

from governance.meetings.paper_sources import actions
from governance.models import CLOSED, AgendaItem, Indicator, Reading, Submission


def connect() -> None:
    for model in (AgendaItem, Submission, Indicator, Reading):
        post_save.connect(flag_papers, sender=model)


def flag_papers(instance: Any, **kwargs: Any) -> None:
    if not _is_private(instance):
        return
    flagged = actions.flag_papers()
    request = getattr(HistoricalRecords.context, "request", None)
    if flagged and request:
        transaction.on_commit(partial(_warn, request, len(flagged)))


def _is_private(row: AgendaItem | Submission | Indicator | Reading) -> bool:
    match row:
        case Indicator():
            return not row.is_public
        case Reading():
            return row.is_private
    return row.access in CLOSED


def _warn(request: HttpRequest, count: int) -> None:
    message = format_html(
        'What you made private is still in {} public {}. <a href="{}">See the papers for the clerk to review</a>.',
        count,
        pluralize(count, "paper,papers"),
        reverse("governance_admin:papers-to-review"),
    )
    messages.warning(request, message, fail_silently=True)
