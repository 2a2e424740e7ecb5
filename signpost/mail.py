"""The one way to send an email: `send_notification()`, called inside the transaction that saves its cause."""

import logging
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from django.core.mail import EmailMessage, EmailMultiAlternatives, get_connection
from django.core.mail.backends.base import BaseEmailBackend
from django.db import transaction

# Tells a mail server not to send an out-of-office reply (RFC 3834).
AUTO_SUBMITTED = {"Auto-Submitted": "auto-generated"}
# Named by its path, because logging imports this module before the models are loaded.
_BACKEND = "signpost.background.mail.QueuedEmailBackend"
_MORE = ", and more"

logger = logging.getLogger(__name__)
_muted: ContextVar[bool] = ContextVar("notifications_muted", default=False)
# The subjects and bodies that `combine_notifications()` is holding, by address.
_held: ContextVar[dict[str, list[tuple[str, str]]] | None] = ContextVar("notifications_held", default=None)


def build_email(subject: str, body: str, *, to: Sequence[str], **options: Any) -> EmailMultiAlternatives:
    """Return an email that is marked as automatic, with its subject on one line. `options` are Django's."""
    message = EmailMultiAlternatives(" ".join(subject.split()), body, to=to, **options)
    message.extra_headers |= AUTO_SUBMITTED
    return message


@contextmanager
def mute_notifications() -> Iterator[None]:
    """Send no notifications for changes made in this block, such as demo data or past events."""
    token = _muted.set(True)
    try:
        yield
    finally:
        _muted.reset(token)


@contextmanager
def combine_notifications() -> Iterator[None]:
    """Run the block in a transaction, and send each address one email for it. Attachments are sent apart."""
    held: dict[str, list[tuple[str, str]]] = {}
    with transaction.atomic():
        token = _held.set(held)
        try:
            yield
        finally:
            _held.reset(token)
        for address, messages in held.items():
            send_notification(address, *_combine(messages))


def _combine(messages: list[tuple[str, str]]) -> tuple[str, str]:
    """Put the latest news first, and leave out a message that a later one repeats in full."""
    subjects: list[str] = []
    bodies: list[str] = []
    for subject, body in reversed(messages):
        if not any(body in later for later in bodies):
            subjects.append(subject)
            bodies.append(body)
    subject = subjects[0]
    if len(subjects) > 1:
        subject = subject.removesuffix(_MORE) + _MORE
    return subject, "\n---\n\n".join(bodies)


def send_notification(address: str, subject: str, body: str, **options: Any) -> None:
    """Queue one email in the current transaction. `options` are Django's, and an attachment must be text."""
    if _muted.get():
        return
    held = _held.get()
    if held is not None and not any(options.values()):
        held.setdefault(address, []).append((subject, body))
    else:
        get_connection(_BACKEND).send_messages([build_email(subject, body, to=[address], **options)])


class DiscardingBackend(BaseEmailBackend):
    """The backend for an https site with no mail server. It logs nothing from a message, which may hold a link."""

    def send_messages(self, email_messages: Sequence[EmailMessage]) -> int:
        logger.warning("An email was not sent, because EMAIL_URL does not name a mail server.")
        return 0
