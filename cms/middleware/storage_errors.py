"""Give users their form back, instead of a server error, when the database is busy or the disk is full."""

import logging
from http import HTTPStatus
from typing import Any

from django.contrib.sessions.backends.base import UpdateError
from django.db import OperationalError
from django.http import HttpRequest, HttpResponse, HttpResponseBase, JsonResponse
from django.shortcuts import render
from django.template import loader
from django.utils.cache import add_never_cache_headers
from django.utils.deprecation import MiddlewareMixin

from cms.middleware.unsaved_forms import describe_form
from signpost.inputs.limits import MB
from signpost.storage_errors import is_database_busy, is_disk_full

RETRY_AFTER_SECONDS = 30
# These upload with JavaScript, and show a message only from a successful JSON response.
MULTIPLE_UPLOAD_VIEWS = ("wagtaildocs:add_multiple", "wagtailimages:add_multiple")
UPLOAD_ERROR = "The file was not saved, because the server’s disk is full. Tell whoever runs the server."

logger = logging.getLogger(__name__)


class StorageErrorMiddleware(MiddlewareMixin):
    """Handles errors in views. An upload that fills the disk while it arrives reaches `cms.views.server_error`."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        session = request.session
        if request.method == "POST" and response.status_code < 500 and session.modified and not session.is_empty():
            # SessionMiddleware saves too late for its errors to reach process_exception(), and the first step of
            # signing in with a second factor may write nothing else.
            try:
                session.save()
            except (OperationalError, UpdateError) as error:
                # SessionMiddleware deals with any other error when it saves.
                return render_busy(request) if is_database_busy(error) else response
        return response

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        return render_storage_error(request, exception)


def render_storage_error(request: HttpRequest, error: Exception) -> HttpResponse | None:
    """Return None for any other kind of error."""
    if is_database_busy(error):
        return render_busy(request)
    if is_disk_full(error):
        logger.error("A request failed because a disk is full.")
        return render_disk_full(request, form=describe_form(request))
    return None


def render_busy(request: HttpRequest) -> HttpResponse:
    logger.warning("The database was too busy to complete a request.")
    response = render(request, "503_busy.html", describe_form(request), status=HTTPStatus.SERVICE_UNAVAILABLE)
    response["Retry-After"] = str(RETRY_AFTER_SECONDS)
    add_never_cache_headers(response)
    return response


def render_disk_full(request: HttpRequest, *, form: dict[str, Any] | None = None) -> HttpResponse:
    """Render without the database, which may not open."""
    for handler in request.upload_handlers:
        handler.upload_interrupted()  # Django leaves a partly written temporary file to the garbage collector.
    while request.read(MB):
        pass  # A browser whose upload is cut short shows a connection error instead of the response.
    match = request.resolver_match
    if request.method == "POST" and match and match.view_name in MULTIPLE_UPLOAD_VIEWS:
        return JsonResponse({"success": False, "error_message": UPLOAD_ERROR})
    page = loader.render_to_string("507.html", form or {"is_form": False})
    response = HttpResponse(page, status=HTTPStatus.INSUFFICIENT_STORAGE)
    add_never_cache_headers(response)
    return response
