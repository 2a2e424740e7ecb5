"""The format of a log line, which keeps sign-in tokens and personal data out of it."""

import logging
import re
from collections.abc import Iterator
from contextlib import suppress
from contextvars import ContextVar
from datetime import UTC, datetime
from urllib.parse import quote

from django.http import HttpRequest
from django.urls import Resolver404, ResolverMatch, resolve

from signpost.private_links import LinkKey

# URL parameters that give access to something. allauth calls its tokens "key".
SECRET_PARAMETERS = ("token", "key")
MAX_SEGMENTS = 6  # no URL with a token has more
MAX_PATH_LENGTH = 300

# A file's name may identify a child, and the file may be taken down later. ops/deploy/nginx.conf has the same list.
_FILE_FOLDERS = (
    "/meetings/[0-9]+/papers/[0-9]+",
    "/documents/[0-9]+",
    "/media/[a-z_]+",
    "/(strategies/[^/]+/[^/]+|have-your-say/[0-9]+)/files/[0-9a-f]+",
)
_FILE_PATH = re.compile(f"^({'|'.join(_FILE_FOLDERS)})/.+", re.DOTALL)

_REPLACEMENTS = (
    (re.compile(r"\?[\w%.\[\]-]{1,100}=\S*"), "?<query>"),
    (re.compile(r"[\w.+'%-]{1,64}@[\w-]+(?:\.[\w-]+)+"), "<email>"),
    # PostgreSQL quotes the row that broke a constraint.
    (re.compile(r"^DETAIL: .*", re.MULTILINE), "DETAIL: <removed>"),
)
# The middleware stores each request's ID in both places.
REQUEST_ID = "signpost.request_id"  # the key in request.META
current_request_id: ContextVar[str] = ContextVar("request_id", default="-")


class LogFormatter(logging.Formatter):
    """Format a record as its time in UTC, level, request ID, logger and redacted message."""

    def format(self, record: logging.LogRecord) -> str:
        time = datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds")
        line = f"{time} {record.levelname} [{get_request_id(record)}] {record.name}: {get_message(record)}"
        if record.exc_info:
            line += f"\n{redact_text(self.formatException(record.exc_info))}"
        return line


def get_request_id(record: logging.LogRecord) -> str:
    """Return the ID of the record's request, or "-". Django logs some responses after the middleware has returned."""
    request = getattr(record, "request", None)
    return request.META.get(REQUEST_ID, "-") if isinstance(request, HttpRequest) else current_request_id.get()


def get_message(record: logging.LogRecord) -> str:
    """Return the redacted message. Django's messages about a request contain its path, with escapes."""
    message = record.getMessage()
    if isinstance(request := getattr(record, "request", None), HttpRequest):
        message = message.replace(request.path.encode("unicode_escape").decode(), redact_path(request))
    return redact_text(message)


def redact_text(text: str) -> str:
    """Remove query strings, email addresses and quoted database rows, which exception messages may contain."""
    for pattern, replacement in _REPLACEMENTS:
        text = pattern.sub(replacement, text)
    return text


def redact_path(request: HttpRequest) -> str:
    """Return the request's path as one line, with a placeholder for any token or file name."""
    path = request.path
    for match in _find_matches(request):
        for name in SECRET_PARAMETERS:
            value = match.kwargs.get(name)
            if isinstance(value, LinkKey):
                value = value.as_sent
            if isinstance(value, str) and value:
                path = path.replace(value, f"<{name}>")
    return format_path(path)


def format_path(path: str) -> str:
    """Return a path that has no token as one line, without any file name."""
    path = _FILE_PATH.sub(r"\1/<name>", path)
    return quote(path[:MAX_PATH_LENGTH], safe="/<>@:,+", errors="replace")


def _find_matches(request: HttpRequest) -> Iterator[ResolverMatch]:
    """Yield the request's route. If it reached no view of its own, yield the routes that its path starts with.

    A link that was redirected to https, lost its last slash or gained some punctuation still holds a working token.
    """
    if request.resolver_match and request.resolver_match.url_name != "wagtail_serve":
        yield request.resolver_match
        return
    prefix = "/"
    for segment in [segment for segment in request.path_info.split("/") if segment][:MAX_SEGMENTS]:
        prefix += f"{segment}/"
        with suppress(Resolver404):
            yield resolve(prefix)
