"""The form that sends a test email."""

from django import forms
from django.conf import settings

from signpost.background import mail_errors
from signpost.background.mail import DirectEmailBackend, describe_missing_server
from signpost.mail import build_email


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
