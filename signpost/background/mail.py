"""An email backend that queues each message, and the task that delivers it."""

from collections.abc import Sequence
from typing import Any

from django.conf import settings
from django.core.mail import EmailMessage, EmailMultiAlternatives, get_connection
from django.core.mail.backends.base import BaseEmailBackend
from django_tasks import task

from signpost.background import mail_errors
from signpost.background.tasks import BACKEND, EMAIL_QUEUE, PermanentTaskError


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
        connection = get_connection(settings.EMAIL_DELIVERY_BACKEND, fail_silently=fail_silently)
    return connection


@task(backend=BACKEND, queue_name=EMAIL_QUEUE)
def send_email(*, content_subtype: str, **fields: Any) -> None:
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
    return isinstance(attachment, tuple) and attachment[2].startswith("text/calendar")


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
        "attachments": [list(attachment) for attachment in message.attachments],
        "content_subtype": message.content_subtype,
    }
