"""Wait for a busy site, and then ask it less often."""

import time
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Any
from urllib.parse import urlsplit

from django.utils import timezone

from localoffer.lib import safe_http
from localoffer.lib.safe_http.retry_after import parse_retry_after
from signpost.inputs import limits

Wait = Callable[[int], None]

_MAX_RETRIES = 4
_MAX_FAILURES_IN_A_ROW = 3
# At this pace, the largest import still fits in its time limit.
_MAX_SLOWDOWN = 4
_SERVER_FAULTS = frozenset({502, 503, 504})


class _BusyError(safe_http.RequestError):
    def __init__(self) -> None:
        super().__init__("the old site is too busy. Import it again later", code="rate_limited")


@dataclass
class _Host:
    # Seconds added before each request.
    slowdown: int = 0
    failures_in_a_row: int = 0


class Retrier:
    """`pause` is the first wait in seconds, if the site does not say how long to wait."""

    def __init__(self, wait: Wait, pause: int) -> None:
        self._wait = wait
        self._pause = pause
        self._hosts: dict[str, _Host] = defaultdict(_Host)

    def send_request(self, method: str, url: str, **options: Any) -> safe_http.Response:
        """Call `safe_http.send_request`. Also raises RequestError if the site stays busy."""
        host = self._hosts[urlsplit(url).netloc]
        if host.failures_in_a_row >= _MAX_FAILURES_IN_A_ROW:
            raise _BusyError
        time.sleep(host.slowdown)

        send = partial(safe_http.send_request, method, url, **options)
        response = send()
        if response.status in _SERVER_FAULTS and not _asks_to_wait(response):
            self._wait(self._pause)
            response = send()
        if _asks_to_wait(response):
            host.slowdown = min(host.slowdown + 1, _MAX_SLOWDOWN)
            response = self._retry(send, response)
            if _asks_to_wait(response):
                host.failures_in_a_row += 1
                raise _BusyError
        host.failures_in_a_row = 0
        return response

    def _retry(self, send: Callable[[], safe_http.Response], response: safe_http.Response) -> safe_http.Response:
        seconds_left = limits.MAX_SITE_WAIT_SECONDS
        for attempt in range(_MAX_RETRIES):
            requested = _read_retry_after(response) or self._pause * 2**attempt
            seconds = min(requested, seconds_left)
            self._wait(seconds)
            seconds_left -= seconds
            response = send()
            if not seconds_left or not _asks_to_wait(response):
                break
        return response


def _asks_to_wait(response: safe_http.Response) -> bool:
    if response.status == 503:
        return _read_retry_after(response) is not None
    return response.status == 429


def _read_retry_after(response: safe_http.Response) -> int | None:
    return parse_retry_after(response.headers.get("retry-after", ""), now=timezone.now())
