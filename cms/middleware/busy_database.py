"""Give users their form back, instead of a server error, when the database is too busy to save it."""

import logging
import sqlite3
from collections.abc import Callable
from http import HTTPStatus

from django.contrib.sessions.backends.base import UpdateError
from django.db import OperationalError
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers

from cms.middleware.unsaved_forms import describe_form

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
        return render_busy(request) if is_database_busy(exception) else None


def render_busy(request: HttpRequest) -> HttpResponse:
    logger.warning("The database was too busy to complete a request.")
    response = render(request, "503_busy.html", describe_form(request), status=HTTPStatus.SERVICE_UNAVAILABLE)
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
