"""The officers' task to repeat erasures and redactions after a restore, and the screen on which they confirm it."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.utils import timezone

from cms.operations.backup import restore_log
from governance.admin.base import form_view, get_person, is_information_officer
from governance.admin.form_pages import process_form
from governance.data_protection.actions.erase import validate_officer
from governance.models import Person
from signpost.dates import format_date_time
from signpost.home.tasks import Group, TaskRow

TITLE = "Repeat erasures and redactions after a restore"


class ConfirmationForm(forms.Form):
    intro_template = "wagtailadmin/backup/repeat_erasures.html"

    is_repeated = forms.BooleanField(
        label="Every erasure and redaction from that time has been repeated, or there were none",
        error_messages={"required": "Tick the box once they have all been repeated."},
    )


def get_admin_urls() -> list[URLPattern]:
    return [path("after-restore/", confirm_repeated, name="after-restore")]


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


@form_view
def confirm_repeated(request: HttpRequest, by: Person | None) -> HttpResponse:
    if not is_information_officer(request):
        raise PermissionDenied
    period = restore_log.get_unconfirmed_period()
    if period is None:
        return redirect("wagtailadmin_home")
    user: Any = request.user
    return process_form(
        request,
        ConfirmationForm(request.POST if request.method == "POST" else None),
        lambda is_repeated: restore_log.record_confirmation(user),
        title=TITLE,
        crumbs=[],
        blocking_errors=[],
        success="Your confirmation is recorded. The task is closed for both officers.",
        button="Confirm",
        next_url=reverse("wagtailadmin_home"),
        backed_up_at=format_date_time(period.backed_up_at),
        restored_at=format_date_time(period.restored_at),
    )
