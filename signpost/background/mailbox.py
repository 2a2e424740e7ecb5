"""Read new emails from the IMAP mailbox that receives bounces. Nothing in it changes, so people can use it too."""

import imaplib
import ssl
from collections.abc import Iterator
from datetime import timedelta
from typing import Any
from urllib.parse import SplitResult, unquote, urlsplit

import requests
from django.conf import settings
from django.core.cache import caches
from django.utils import timezone

from signpost.inputs import limits

TOKEN_URL = "https://login.microsoftonline.com/{tenant}/oauth2/v2.0/token"  # noqa: S105 (not a secret)
SCOPE = "https://outlook.office365.com/.default"
MAX_AGE = timedelta(days=14)

_POSITION_KEY = "bounce-mailbox"


class MailboxError(Exception):
    """The mailbox could not be read."""


def fetch_new_emails() -> Iterator[bytes]:
    """Yield each recent email once. A long one is cut short, because a report comes before the email that it returns."""
    url = urlsplit(settings.BOUNCE_MAILBOX_URL)
    try:
        with _connect(url) as client:
            _sign_in(client, url)
            _check(client.select(f'"{unquote(url.path.strip("/")) or "INBOX"}"', readonly=True))
            folder = (url.hostname, url.username, url.path, client.response("UIDVALIDITY"))
            last_folder, last_uid = caches["shared"].get(_POSITION_KEY, (None, 0))
            found = _check(client.uid("SEARCH", "SINCE", f"{timezone.now() - MAX_AGE:%d-%b-%Y}"))
            for uid in sorted(map(int, (found[0] or b"").split())):
                if folder != last_folder or uid > last_uid:
                    parts = _check(client.uid("FETCH", str(uid), f"(BODY.PEEK[]<0.{limits.MAX_EMAIL_BYTES}>)"))
                    yield from (part[1] for part in parts if isinstance(part, tuple))
                    caches["shared"].set(_POSITION_KEY, (folder, uid), 2 * MAX_AGE.total_seconds())
    except (OSError, UnicodeError, imaplib.IMAP4.error) as error:  # OSError includes the errors of requests
        raise MailboxError(str(error)) from error


def _connect(url: SplitResult) -> imaplib.IMAP4:
    host = url.hostname or ""
    timeout = settings.EMAIL_TIMEOUT
    if url.scheme == "imap":
        return imaplib.IMAP4(host, url.port or 143, timeout)
    # By default, imaplib does not check the certificate.
    return imaplib.IMAP4_SSL(host, url.port or 993, ssl_context=ssl.create_default_context(), timeout=timeout)


def _sign_in(client: imaplib.IMAP4, url: SplitResult) -> None:
    user = unquote(url.username or "")
    if settings.BOUNCE_CLIENT_ID:
        credentials = f"user={user}\x01auth=Bearer {_fetch_token()}\x01\x01".encode()
        # A challenge reports an error, and expects an empty reply.
        client.authenticate("XOAUTH2", lambda challenge: b"" if challenge else credentials)
    else:
        client.login(user, unquote(url.password or ""))


def _fetch_token() -> str:
    """Sign in to Microsoft 365 as an application (RFC 6749, 4.4)."""
    data = {
        "grant_type": "client_credentials",
        "client_id": settings.BOUNCE_CLIENT_ID,
        "client_secret": settings.BOUNCE_CLIENT_SECRET,
        "scope": SCOPE,
    }
    reply = requests.post(
        TOKEN_URL.format(tenant=settings.BOUNCE_TENANT_ID), data, timeout=settings.EMAIL_TIMEOUT
    ).json()
    if "access_token" not in reply:
        raise MailboxError(f"Microsoft refused the sign-in. {reply.get('error_description', '')}")
    return str(reply["access_token"])


def _check(response: tuple[str, list[Any]]) -> list[Any]:
    status, data = response
    if status != "OK":
        raise MailboxError(data[-1].decode(errors="replace"))
    return data
