"""The status page."""

from typing import Any

from django import forms
from django.conf import settings
from django.urls import reverse_lazy

from cms.operations.status import report
from signpost.background import mail_errors
from signpost.background.mail import DirectEmailBackend, describe_missing_server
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
