"""The officers' task to repeat erasures and redactions after a restore, and the screen that confirms it."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone

from cms.operations.backup import restore_log
from governance.core.permissions import validate_officer
from governance.ui.action_view import InformationOfficerView
from governance.ui.base import get_person
from signpost.dates import format_date_time
from signpost.home.tasks import Group, TaskRow

TITLE = "Repeat erasures and redactions after a restore"


class ConfirmationForm(forms.Form):
    intro_template = "wagtailadmin/backup/repeat_erasures.html"

    is_repeated = forms.BooleanField(
        label="Every erasure and redaction from that time has been repeated, or there were none",
        error_messages={"required": "Tick the box once they have all been repeated."},
    )


class ConfirmView(InformationOfficerView):
    form_class = ConfirmationForm
    page_title = TITLE
    button = "Confirm"
    success_message = "Your confirmation is recorded. The task is closed for both officers."

    def get_object(self) -> Any:
        return restore_log.get_unconfirmed_period()

    def get(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return super().get(*args, **kwargs) if self.object else redirect("wagtailadmin_home")

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return super().post(*args, **kwargs) if self.object else redirect("wagtailadmin_home")

    def run(self, **values: Any) -> None:
        user: Any = self.request.user
        restore_log.record_confirmation(user)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            backed_up_at=format_date_time(self.object.backed_up_at),
            restored_at=format_date_time(self.object.restored_at),
            **kwargs,
        )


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
