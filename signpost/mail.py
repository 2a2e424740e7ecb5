"""Send notification emails after the transaction commits, unless notifications are muted."""

import logging
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial

from django.core.mail import EmailMessage, EmailMultiAlternatives
from django.core.mail.backends.base import BaseEmailBackend
from django.db import transaction

from signpost.background import mail_errors

logger = logging.getLogger(__name__)
_muted: ContextVar[bool] = ContextVar("notifications_muted", default=False)


@contextmanager
def mute_notifications() -> Iterator[None]:
    """Send no notifications for changes made in this block, such as demo data or past events."""
    token = _muted.set(True)
    try:
        yield
    finally:
        _muted.reset(token)


def send_notification(
    address: str,
    subject: str,
    body: str,
    *,
    attachments: Sequence[tuple[str, str | bytes, str]] = (),
    alternatives: Sequence[tuple[str, str]] = (),
) -> None:
    """Send one email on commit. A delivery failure is logged, not raised, because the change is already saved."""
    if not _muted.get():
        message = EmailMultiAlternatives(
            " ".join(subject.split()), body, to=[address], attachments=attachments, alternatives=list(alternatives)
        )
        transaction.on_commit(partial(_send, message))


def _send(message: EmailMessage) -> None:
    try:
        message.send()
    except OSError as error:  # includes SMTPException
        mail_errors.record_failure(error)
        logger.warning("A notification email could not be sent (%s).", mail_errors.describe(error))


class DiscardingBackend(BaseEmailBackend):
    """The backend for an https site with no mail server. It logs nothing from a message, which may hold a link."""

    def send_messages(self, email_messages: Sequence[EmailMessage]) -> int:
        logger.warning("An email was not sent, because EMAIL_URL does not name a mail server.")
        return 0
