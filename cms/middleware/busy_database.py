"""Give users their form back, instead of a server error, when the database is too busy to save it."""

import logging
import sqlite3
from collections.abc import Callable
from http import HTTPStatus
from typing import Any

from django.contrib.sessions.backends.base import UpdateError
from django.db import OperationalError
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.middleware.csrf import get_token
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers

CSRF_FIELD = "csrfmiddlewaretoken"
RETRY_AFTER_SECONDS = 30
# PostgreSQL's lock_not_available and deadlock_detected.
POSTGRESQL_BUSY = frozenset({"55P03", "40P01"})

logger = logging.getLogger(__name__)


class BusyDatabaseMiddleware:
    """Respond with a 503 page that repeats the submitted form when a request cannot get a database lock."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        response = self.get_response(request)
        session = request.session
        if request.method == "POST" and response.status_code < 500 and session.modified and not session.is_empty():
            # SessionMiddleware saves too late for its errors to reach process_exception(), and the first step of
            # signing in with a second factor may write nothing else.
            try:
                session.save()
            except (OperationalError, UpdateError) as error:
                # SessionMiddleware deals with any other error when it saves.
                return self.process_exception(request, error) or response
        return response

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        if not is_database_busy(exception):
            return None
        logger.warning("The database was too busy to complete a request.")
        response = render(request, "503_busy.html", _form_context(request), status=HTTPStatus.SERVICE_UNAVAILABLE)
        response["Retry-After"] = str(RETRY_AFTER_SECONDS)
        add_never_cache_headers(response)
        return response


def is_database_busy(error: BaseException | None) -> bool:
    """Return whether the error, or one that it wraps, means that another connection held a lock."""
    while error is not None:
        # The low byte of an extended SQLite error code is the primary code.
        if getattr(error, "sqlite_errorcode", 0) & 0xFF == sqlite3.SQLITE_BUSY:
            return True
        if getattr(error, "sqlstate", None) in POSTGRESQL_BUSY:
            return True
        error = error.__cause__ or error.__context__
    return False


def _form_context(request: HttpRequest) -> dict[str, Any]:
    """Describe the submitted form so that it can be sent again. Passwords are never put in the page."""
    posted = [(name, value) for name, values in request.POST.lists() for value in values if name != CSRF_FIELD]
    fields = [(name, value) for name, value in posted if "password" not in name]
    return {
        "is_form": request.method == "POST",
        # Forms that work without a cookie must not be given one.
        "form_token": get_token(request) if CSRF_FIELD in request.POST else "",
        "fields": fields,
        # Single words are mostly IDs, choices and tokens, which would mean nothing to the user.
        "texts": [value for _, value in fields if len(value.split()) > 1 or "@" in value],
        "passwords": [(name, _password_label(name)) for name, value in posted if "password" in name and value],
        "files": [(name, file.name) for name, files in request.FILES.lists() for file in files],
    }


def _password_label(name: str) -> str:
    if name.endswith("password1"):
        return "New password"
    return "Confirm new password" if name.endswith("password2") else "Password"
