"""The status page, and the administrator's task when a live site has no recent backup."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.conf import settings
from django.urls import reverse, reverse_lazy
from django.utils import timezone

from cms.models import JobRun, SiteLaunch, SiteSettings
from cms.models.operations import has_launched
from cms.operations import backup
from cms.operations.status import report
from cms.operations.status.report import MAX_AGE, PERMISSION
from signpost.background import mail_errors
from signpost.background.mail import DirectEmailBackend, describe_missing_server
from signpost.dates import format_date_time
from signpost.home.tasks import Group, TaskRow
from signpost.mail import build_email
from signpost.screens.action_view import ActionView

TITLE = "System status"


class SendTestEmailForm(forms.Form):
    to = forms.EmailField(
        label="Email address",
        help_text="Try an address outside the council too. A mail server may accept only your own organisation’s.",
    )

    def send(self) -> None:
        """Send at once, without the queue. Raises ValidationError if the server does not accept it."""
        if reason := describe_missing_server():
            raise _build_error(f"{reason} Set EMAIL_URL or EMAIL_BACKEND.", code="no_mail_server")
        body = f"An administrator sent this to check that {settings.SITE_URL} can send email.\n\nYou do not need to reply.\n"
        email = build_email(
            "Test email from Signpost", body, to=[self.cleaned_data["to"]], connection=DirectEmailBackend()
        )
        try:
            email.send()
        except OSError as error:
            raise _build_error(f"The error was: {mail_errors.describe_in_full(error)}", code="not_sent") from error


def _build_error(reason: str, *, code: str) -> forms.ValidationError:
    return forms.ValidationError(f"The test email was not sent. {reason}", code=code)


class StatusView(ActionView):
    """Show the site's health, and send a test email."""

    template_name = "wagtailadmin/status/status.html"
    page_title = TITLE
    header_icon = "info-circle"
    form_class = SendTestEmailForm
    success_url = reverse_lazy("system-status")

    def user_has_permission(self, permission: str) -> bool:
        return self.request.user.has_perm(report.PERMISSION)

    def get_initial(self) -> dict[str, Any]:
        return {"to": self.request.user.get_username()}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        site = report.get_site_statuses()
        jobs = report.get_job_statuses()
        return super().get_context_data(
            sections=[("Site", site), ("Scheduled jobs", jobs)],
            warnings=[item.warning for item in (*site, *jobs) if item.warning],
            **kwargs,
        )

    def submit(self, form: Any) -> Any:
        form.send()
        return form.cleaned_data["to"]

    def get_success_message(self) -> str:
        addresses = f"from {settings.DEFAULT_FROM_EMAIL} to {self.result}"
        return f"The mail server accepted a test email {addresses}. Check that it arrives."


def get_tasks(user: Any) -> Iterator[TaskRow]:
    if not user.has_perm(PERMISSION) or not has_launched():
        return
    problem = _describe_missing_backup()
    if problem and not SiteSettings.objects.filter(demonstration=True).exists():
        context = f"{problem}. Tell whoever runs the server"
        url = reverse("system-status")
        yield TaskRow(Group.LATE, "Get the site backed up", context, "View status", url, can_email_context=True)


def _describe_missing_backup() -> str:
    cutoff = timezone.now() - MAX_AGE
    backed_up_at = JobRun.objects.filter(name=backup.JOB_NAME).values_list("succeeded_at", flat=True).first()
    if backed_up_at:
        return f"The last backup was on {format_date_time(backed_up_at)}" if backed_up_at < cutoff else ""
    is_awaiting_first_night = settings.BACKUP_DIR and SiteLaunch.objects.filter(recorded_at__gt=cutoff).exists()
    return "" if is_awaiting_first_night else "No backup has been recorded"
