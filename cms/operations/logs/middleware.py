"""Give each request an ID, and write the access log."""

import logging
import re
import time
import uuid
from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase

from cms.operations.logs.formatting import REQUEST_ID, current_request_id, format_path, redact_path
from cms.operations.server.proxy import FROM_TRUSTED_PROXY

WELL_FORMED_ID = re.compile(r"[A-Za-z0-9_-]{8,64}")

# It logs at INFO, which `serve` turns on.
access_logger = logging.getLogger("signpost.access")


class RequestLogMiddleware:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        started = time.perf_counter()
        request_id = request.META[REQUEST_ID] = _choose_id(request)
        token = current_request_id.set(request_id)
        try:
            response = self.get_response(request)
            response["X-Request-ID"] = request_id
            if access_logger.isEnabledFor(logging.INFO):
                milliseconds = (time.perf_counter() - started) * 1000
                # A cached page has no token in its URL, and looking for one takes longer than serving the page.
                path = format_path(request.path) if "Cache-Status" in response else redact_path(request)
                access_logger.info("%s %s %s %.0fms", request.method, path, response.status_code, milliseconds)
            return response
        finally:
            current_request_id.reset(token)


def _choose_id(request: HttpRequest) -> str:
    offered: str = request.META.get("HTTP_X_REQUEST_ID", "")
    return offered if request.META.get(FROM_TRUSTED_PROXY) and WELL_FORMED_ID.fullmatch(offered) else uuid.uuid4().hex
