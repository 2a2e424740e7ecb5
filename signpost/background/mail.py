"""Email backends that pass each message to EMAIL_DELIVERY_BACKEND, at once or through the queue."""

from collections.abc import Sequence
from typing import Any

from django.conf import settings
from django.core.mail import EmailMessage, EmailMultiAlternatives, get_connection
from django.core.mail.backends.base import BaseEmailBackend
from django.utils.encoding import force_str
from django_tasks import task

from signpost.background import mail_errors
from signpost.background.tasks import BACKEND, EMAIL_QUEUE, PermanentTaskError

# The type of an attached copy of an invitation, so that the email has only one text/calendar part to apply.
CALENDAR_FILE_TYPE = "application/ics"

# Backends that deliver nothing, and what becomes of an email.
_LOCAL_BACKENDS = {
    "django.core.mail.backends.console.EmailBackend": "printed to the server’s console",
    "django.core.mail.backends.filebased.EmailBackend": "saved as files on the server",
    "django.core.mail.backends.locmem.EmailBackend": "discarded",
    "django.core.mail.backends.dummy.EmailBackend": "discarded",
    "signpost.mail.DiscardingBackend": "discarded",
}


def describe_missing_server() -> str:
    """Return why no email can reach anyone, or an empty string if the backend delivers."""
    outcome = _LOCAL_BACKENDS.get(settings.EMAIL_DELIVERY_BACKEND)
    return f"No mail server is set up, so emails are {outcome}." if outcome else ""


class DirectEmailBackend(BaseEmailBackend):
    """Send at once, and raise every failure as an OSError, as SMTP does.

    Other backends have their own exceptions, and some sign in as soon as they are created.
    """

    def send_messages(self, email_messages: Sequence[EmailMessage]) -> int:
        try:
            backend = get_connection(settings.EMAIL_DELIVERY_BACKEND, fail_silently=self.fail_silently)
            count: int = backend.send_messages(email_messages)
        except OSError:
            raise
        except Exception as error:
            raise mail_errors.BackendError(type(error).__name__) from error
        if count == 0 and not self.fail_silently and any(message.recipients() for message in email_messages):
            raise mail_errors.BackendError("the backend sent nothing")
        return count


class QueuedEmailBackend(BaseEmailBackend):
    """Queue messages for EMAIL_DELIVERY_BACKEND. An attachment other than a calendar entry may be too large to
    queue, so its message is sent at once.
    """

    def send_messages(self, email_messages: Sequence[EmailMessage]) -> int:
        count = 0
        for message in email_messages:
            if not all(map(_is_calendar_entry, message.attachments)):
                count += get_delivery_connection(fail_silently=self.fail_silently).send_messages([message])
            elif message.recipients():
                send_email.enqueue(**_serialize(message))
                count += 1
        return count


def get_delivery_connection(*, fail_silently: bool = False) -> BaseEmailBackend:
    """Return a connection that bypasses the queue, for a caller that must know whether the server took the email."""
    connection: BaseEmailBackend = get_connection(fail_silently=fail_silently)
    if isinstance(connection, QueuedEmailBackend):
        connection = DirectEmailBackend(fail_silently=fail_silently)
    return connection


@task(backend=BACKEND, queue_name=EMAIL_QUEUE)
def send_email(*, content_subtype: str, **fields: Any) -> None:
    # The queue holds text, but Django garbles accents in a file that is not text/* unless it is given bytes.
    fields["attachments"] = [(name, text.encode(), kind) for name, text, kind in fields.get("attachments", ())]
    message = EmailMultiAlternatives(**fields, connection=get_delivery_connection())
    message.content_subtype = content_subtype
    try:
        message.send()
    except OSError as error:  # includes SMTPException
        if mail_errors.is_bad_address(error):
            code = mail_errors.describe(error)
            raise PermanentTaskError(f"The mail server rejected the recipient's address ({code}).") from None
        mail_errors.record_failure(error)
        raise


def _is_calendar_entry(attachment: object) -> bool:
    return isinstance(attachment, tuple) and attachment[2].startswith(("text/calendar", CALENDAR_FILE_TYPE))


def _serialize(message: EmailMessage) -> dict[str, Any]:
    # Building the message rejects bad headers now, and gives every attempt the same Message-ID.
    headers = {"Message-ID": message.message()["Message-ID"], **message.extra_headers}
    return {
        "subject": str(message.subject),
        "body": str(message.body),
        "from_email": str(message.from_email),
        **{name: [str(address) for address in getattr(message, name)] for name in ("to", "cc", "bcc", "reply_to")},
        "headers": {name: str(value) for name, value in headers.items()},
        "alternatives": [[str(content), kind] for content, kind in getattr(message, "alternatives", ())],
        "attachments": [[name, force_str(content), kind] for name, content, kind in message.attachments],
        "content_subtype": message.content_subtype,
    }
