"""Tell a bad address from a fault in the mail system, and store the latest fault for the status page."""

import re
import traceback
from dataclasses import dataclass
from datetime import datetime, timedelta
from smtplib import SMTPRecipientsRefused, SMTPResponseException
from urllib.error import HTTPError

from django.core.cache import caches
from django.utils import timezone

# Enhanced status codes (RFC 3463) that mean the recipient's mailbox or domain is missing, disabled or full. Others,
# such as 5.1.8 (bad sender) and 5.7.54 (relaying denied), are not the recipient's fault.
# 5.1.351 and 5.4.310 are Exchange's.
MAILBOX_STATUSES = {"5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.1.351", "5.2.1", "5.2.2", "5.4.4", "5.4.310"}
FIRST_PERMANENT_REPLY = 500  # RFC 5321, 4.2.1
FAULT_RETENTION = timedelta(days=2)

_STATUS = re.compile(r"\s*#?([45]\.\d{1,3}\.\d{1,3})\b")
# Some servers, such as Exim, give only a sentence.
_NO_MAILBOX = re.compile(
    r"(no such|unknown) (user|mailbox|recipient)|(user|mailbox|recipient) (unknown|not found)|unrouteable address",
)
# Microsoft 365 and Outlook.com report a missing mailbox under codes that have other uses too.
_MICROSOFT_NO_MAILBOX = {"5.4.1": "recipient address rejected", "5.5.0": "mailbox unavailable"}
_FAULT_KEY = "mail-fault"


class BackendError(OSError):
    """A failure in a backend other than SMTP. Its message is safe to log."""


@dataclass(frozen=True, slots=True)
class MailFault:
    at: datetime
    code: str


def is_mailbox_error(status: str, explanation: str = "") -> bool:
    """Return whether the enhanced status code, or failing that the server's explanation, blames the mailbox."""
    code = read_status(status)
    explanation = " ".join(explanation.lower().split())
    if code in _MICROSOFT_NO_MAILBOX:
        return _MICROSOFT_NO_MAILBOX[code] in explanation
    if code in ("", "5.0.0", "5.0.350"):  # Exchange passes on another server's refusal as 5.0.350
        return bool(_NO_MAILBOX.search(explanation)) and "sender" not in explanation
    return code in MAILBOX_STATUSES


def is_bad_address(error: OSError) -> bool:
    """Return whether the server refused every recipient for good, each because of their mailbox."""
    return isinstance(error, SMTPRecipientsRefused) and all(
        reply >= FIRST_PERMANENT_REPLY and is_mailbox_error(text, text) for reply, text in _get_replies(error)
    )


def describe(error: Exception) -> str:
    """Return the codes, such as "550 5.7.54" or "HTTP 403", or else the error's type. Its text may quote an address."""
    if isinstance(error, BackendError):
        return str(error)
    if status := _get_http_status(error):
        return f"HTTP {status}"
    codes = {f"{reply} {read_status(text)}".strip() for reply, text in _get_replies(error)}
    return ", ".join(sorted(codes)) or type(error).__name__


def describe_in_full(error: OSError) -> str:
    """Return the server's whole reply, or else the error with its notes. Never log this: it may quote an address."""
    cause = (error.__cause__ or error) if isinstance(error, BackendError) else error
    replies = [f"{reply} {text}" for reply, text in _get_replies(error)]
    return " ".join(replies or traceback.format_exception_only(cause)).strip()


def record_failure(error: OSError) -> None:
    """Store a failure to send, unless a bad address caused it."""
    if not is_bad_address(error):
        record_fault(describe(error))


def record_fault(code: str) -> None:
    caches["shared"].set(_FAULT_KEY, (timezone.now(), code), FAULT_RETENTION.total_seconds())


def get_latest_fault() -> MailFault | None:
    stored = caches["shared"].get(_FAULT_KEY)
    return MailFault(*stored) if stored else None


def read_status(text: str) -> str:
    """Return the enhanced status code that `text` starts with, or ""."""
    match = _STATUS.match(text)
    return match[1] if match else ""


def _get_http_status(error: Exception) -> int | None:
    """Read urllib's errors, as Microsoft Graph's backend raises, and those that hold a response, as requests' do."""
    if isinstance(error, HTTPError):
        return error.code
    return getattr(getattr(error, "response", error), "status_code", None)


def _get_replies(error: Exception) -> list[tuple[int, str]]:
    replies: list[tuple[int, bytes | str]] = []
    if isinstance(error, SMTPRecipientsRefused):
        replies += error.recipients.values()
    elif isinstance(error, SMTPResponseException):
        replies.append((error.smtp_code, error.smtp_error))
    return [(code, text.decode(errors="replace") if isinstance(text, bytes) else text) for code, text in replies]
