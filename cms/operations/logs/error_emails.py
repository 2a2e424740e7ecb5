"""Email errors to the operator."""

import logging
import threading
import time
import traceback
from collections.abc import Hashable
from urllib.parse import urlsplit

from django.conf import settings
from django.core.mail import EmailMessage, get_connection

from cms.operations.logs.formatting import get_message, get_request_id
from signpost.mail import build_email

PERIOD_SECONDS = 60 * 60
MAX_PER_PERIOD = 10
SEND_TIMEOUT_SECONDS = 10

logger = logging.getLogger(__name__)


class OperatorEmailHandler(logging.Handler):
    """Email each kind of error to OPERATOR_EMAIL at most once an hour from each process.

    It uses neither the task queue nor the shared cache, because the error may be that the database is down. Django's
    AdminEmailHandler is not used because it includes the query string, form data, cookies and user.
    """

    def __init__(self) -> None:
        super().__init__(logging.ERROR)
        self._sent_at: dict[Hashable, float] = {}

    def emit(self, record: logging.LogRecord) -> None:
        # Anyone can cause a security error, for example with a wrong Host header.
        if not settings.OPERATOR_EMAIL or record.name.startswith("django.security.") or not self._is_due(record):
            return
        try:
            email = _build_email(record)
        except Exception:  # noqa: BLE001 (logging must never raise)
            self.handleError(record)
            return
        if threading.current_thread() is threading.main_thread():
            _send(email)  # gunicorn's master must not have a second thread when it forks
        else:
            threading.Thread(target=_send, args=(email,), name="error-email").start()  # a request must not wait

    def _is_due(self, record: logging.LogRecord) -> bool:
        """Return whether the limits allow an email about this record, and count it if so."""
        now = time.monotonic()
        kind = _identify(record)
        self._sent_at = {sent_kind: at for sent_kind, at in self._sent_at.items() if now - at < PERIOD_SECONDS}
        if kind in self._sent_at or len(self._sent_at) >= MAX_PER_PERIOD:
            return False
        self._sent_at[kind] = now
        return True


def _get_exception(record: logging.LogRecord) -> BaseException | None:
    return record.exc_info[1] if record.exc_info else None


def _identify(record: logging.LogRecord) -> Hashable:
    """Return a key that is the same when the same code fails in the same way."""
    error = _get_exception(record)
    frames = list(traceback.walk_tb(error.__traceback__)) if error else []
    raised_at = [(frame.f_code.co_filename, line) for frame, line in frames[-1:]]
    return (record.pathname, record.lineno, type(error), *raised_at)


def _build_email(record: logging.LogRecord) -> EmailMessage:
    message = get_message(record)
    summary = " ".join(message.split())[:120]
    paragraphs = [
        message,
        f"Site: {settings.SITE_URL}\nLogger: {record.name}\nRequest ID: {get_request_id(record)}",
        *_format_tracebacks(_get_exception(record)),
        "The server's log has the full error. This process will not email you about it again for an hour.",
    ]
    subject = f"Error on {urlsplit(settings.SITE_URL).netloc}: {summary}"
    return build_email(subject, "\n\n".join(paragraphs), to=settings.OPERATOR_EMAIL, from_email=settings.SERVER_EMAIL)


def _format_tracebacks(error: BaseException | None) -> list[str]:
    """Return the tracebacks of an exception and its causes, without their messages, which may quote user input."""
    errors: list[BaseException] = []
    while error is not None and error not in errors:
        errors.append(error)
        error = error.__cause__ or error.__context__
    return [
        f"Traceback (most recent call last):\n{''.join(traceback.format_tb(error.__traceback__))}{type(error).__name__}"
        for error in reversed(errors)
    ]


def _send(email: EmailMessage) -> None:
    try:
        get_connection(settings.EMAIL_DELIVERY_BACKEND, timeout=SEND_TIMEOUT_SECONDS).send_messages([email])
    except Exception as error:  # noqa: BLE001 (logging must never raise)
        logger.warning("An error could not be emailed to the operator (%s).", type(error).__name__)
