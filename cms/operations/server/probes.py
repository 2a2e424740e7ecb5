"""Answer health probes before any other middleware runs."""

import logging
from collections.abc import Callable

from django.http import HttpRequest, HttpResponseBase
from django.urls import resolve

PATHS = frozenset({"/health/live", "/health/ready"})


class HealthProbeMiddleware:
    """Must be first in MIDDLEWARE. Probes use plain http and an IP address, which would be redirected or rejected."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        if request.path_info not in PATHS:
            return self.get_response(request)
        response = resolve(request.path_info).func(request)
        response["Content-Length"] = len(response.content)
        response["X-Content-Type-Options"] = "nosniff"
        return response


class NotReadyFilter(logging.Filter):
    """Drop the error that Django logs for each probe that is answered with a 503."""

    def filter(self, record: logging.LogRecord) -> bool:
        path = getattr(getattr(record, "request", None), "path_info", None)
        return not (path in PATHS and getattr(record, "status_code", None) == 503)
