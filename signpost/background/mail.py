"""Email backends that pass each message to EMAIL_DELIVERY_BACKEND, through the queue or at once."""

import logging
from collections.abc import Sequence
from functools import partial
from typing import Any

from django.conf import settings
from django.core.mail import EmailMessage, EmailMultiAlternatives, get_connection
from django.core.mail.backends.base import BaseEmailBackend
from django.db import transaction
from django.dispatch import Signal
from django.utils.encoding import force_str
from django_tasks import task

from signpost.background import mail_errors
from signpost.background.tasks import BACKEND, EMAIL_QUEUE, PermanentTaskError, is_queue_enabled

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

# Sent with `message_id` and `is_bad_address` when an email has failed and will not be tried again.
email_abandoned = Signal()

logger = logging.getLogger(__name__)


class BadAddressError(PermanentTaskError):
    """The mail server knows of no such mailbox."""


def describe_missing_server() -> str:
    """Return why no email can reach anyone, or an empty string if the backend delivers."""
    outcome = _LOCAL_BACKENDS.get(settings.EMAIL_DELIVERY_BACKEND)
    return f"No mail server is set up, so emails are {outcome}." if outcome else ""


class DirectEmailBackend(BaseEmailBackend):
    """Send at once, and raise every failure as an OSError, as SMTP does.

    It is only for an email that reports no change to the database, such as a test.
    Other backends have their own exceptions, and some sign in as soon as they are created.
    """

    def send_messages(self, email_messages: Sequence[EmailMessage]) -> int:
        try:
            backend = get_connection(settings.EMAIL_DELIVERY_BACKEND, fail_silently=self.fail_silently)
            count: int = backend.send_messages(email_messages)
        except OSError:
            raise
        except Exception as error:
            raise mail_errors.BackendError(mail_errors.describe(error)) from error
        if count == 0 and not self.fail_silently and any(message.recipients() for message in email_messages):
            raise mail_errors.BackendError("the backend sent nothing")
        return count


class QueuedEmailBackend(BaseEmailBackend):
    """Queue messages in the current transaction, so that an email exists if, and only if, its cause is saved.

    A site with no worker has no queue, so each message is tried once, after the commit.
    """

    def send_messages(self, email_messages: Sequence[EmailMessage]) -> int:
        if not settings.CAN_SEND_EMAIL:
            discarding: BaseEmailBackend = get_connection(settings.EMAIL_DELIVERY_BACKEND)
            return discarding.send_messages(email_messages)
        addressed = [message for message in email_messages if message.recipients()]
        for message in addressed:
            if is_queue_enabled():
                send_email.enqueue(**_serialize(message))
            else:
                transaction.on_commit(partial(_try_once, message))
        return len(addressed)


def _try_once(message: EmailMessage) -> None:
    """Log a failure instead of raising it, because the change is already saved."""
    try:
        DirectEmailBackend().send_messages([message])
    except OSError as error:  # includes SMTPException
        mail_errors.record_failure(error)
        logger.warning("An email could not be sent (%s).", mail_errors.describe(error))
        message_id = message.extra_headers.get("Message-ID", "")
        email_abandoned.send(None, message_id=message_id, is_bad_address=mail_errors.is_bad_address(error))


def report_abandoned(fields: dict[str, Any], error: Exception) -> None:
    """Send `email_abandoned` for a `send_email` task that had these arguments."""
    message_id = fields["headers"]["Message-ID"]
    email_abandoned.send(None, message_id=message_id, is_bad_address=isinstance(error, BadAddressError))


@task(backend=BACKEND, queue_name=EMAIL_QUEUE)
def send_email(*, content_subtype: str, **fields: Any) -> None:
    # The queue holds text, but Django garbles accents in a file that is not text/* unless it is given bytes.
    fields["attachments"] = [(name, text.encode(), kind) for name, text, kind in fields.get("attachments", ())]
    message = EmailMultiAlternatives(**fields, connection=DirectEmailBackend())
    message.content_subtype = content_subtype
    try:
        message.send()
    except OSError as error:  # includes SMTPException
        if mail_errors.is_bad_address(error):
            code = mail_errors.describe(error)
            raise BadAddressError(f"The mail server rejected the recipient's address ({code}).") from None
        mail_errors.record_failure(error)
        raise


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
