"""Mail about the directory. Sent once the change is committed; a message says that something waits and where, never
what a family wrote."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial
from smtplib import SMTPException

from django.conf import settings
from django.contrib.auth.base_user import AbstractBaseUser
from django.core.mail import send_mail
from django.db import transaction

from localoffer.permissions import who_may

_silent: ContextVar[bool] = ContextVar("localoffer_telling_silent", default=False)
_log = logging.getLogger(__name__)


@contextmanager
def silently() -> Iterator[None]:
    """What is done inside is told to nobody: it is a demonstration."""
    before = _silent.set(True)
    try:
        yield
    finally:
        _silent.reset(before)


def tell(address: str, subject: str, message: str, path: str) -> None:
    """One message to `address` once the change is committed, with the link to `path` under it; none to nobody."""
    if address and not _silent.get():
        text = f"{message}\n\n{settings.WAGTAILADMIN_BASE_URL}{path}\n"
        transaction.on_commit(partial(_send, address, " ".join(subject.split()), text))


def tell_staff(owner: AbstractBaseUser | None, codename: str, subject: str, message: str, path: str) -> None:
    """The same to `owner`, who does this work; where that is nobody, or they cannot do it any more, to everybody who
    holds the permission, so that nothing waits unseen."""
    may = who_may(codename).order_by("pk")
    for each in may.filter(pk=owner.pk if owner else None) or may:
        tell(each.email, subject, message, path)


def _send(address: str, subject: str, text: str) -> None:
    """The change stands, whatever becomes of the mail."""
    try:
        send_mail(subject, text, None, [address])
    except (OSError, SMTPException):
        _log.warning("A message about the directory could not be sent.")
