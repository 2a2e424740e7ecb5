"""An HTTP client for feeds that honours Retry-After (RFC 9110, section 10.2.3) within fixed limits."""

import math
import time
from collections.abc import Callable
from datetime import UTC, datetime

from localoffer.imports.exceptions import describe_error
from localoffer.lib import safe_http
from localoffer.lib.safe_http.retry_after import parse_retry_after
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import format_size

HEADERS = {"User-Agent": "Signpost importer (Open Referral UK)", "Accept": "application/json, text/csv"}
PAGE_TIMEOUT_SECONDS = 120
MAX_RETRIES = 3
# Outpost's rate limit resets after 15 minutes.
MAX_WAIT_SECONDS = 20 * 60
MAX_TOTAL_WAIT_SECONDS = 2 * 60 * 60


class FetchError(UnreadableInputError):
    """One request failed. `status` is None unless the server returned an HTTP error."""

    def __init__(self, message: str, code: str, status: int | None = None) -> None:
        super().__init__(message, code=code)
        self.status = status


class FeedClient:
    """Make the requests of one import.

    `progress` is called with a line before each wait. `time_limit` is the number of seconds allowed for all the
    requests, and is set when a web request is waiting for them.
    """

    def __init__(
        self,
        *,
        progress: Callable[[str], None] = lambda line: None,
        time_limit: float | None = None,
        sleep: Callable[[float], None] | None = None,
    ) -> None:
        self.progress = progress
        self.deadline = math.inf if time_limit is None else time.monotonic() + time_limit
        self.sleep = sleep or time.sleep
        self.waited = 0

    def get(self, url: str) -> bytes:
        """Return the body at `url`.

        Raises FetchError, or a plain UnreadableInputError if the import has run out of time and must stop.
        """
        response = self._send(url)
        for attempt in range(1, MAX_RETRIES + 1):
            if response.status not in (429, 503):
                break
            seconds = parse_retry_after(response.headers.get("retry-after", ""), now=datetime.now(UTC))
            if seconds is None and response.status == 503:
                break
            self._wait(url, response.status, 2**attempt if seconds is None else seconds)
            response = self._send(url)
        if response.status >= 300:
            raise FetchError(f"{url} returned HTTP {response.status}", "http_error", response.status)
        if len(response.body) > limits.MAX_FEED_PAGE_BYTES:
            raise FetchError(f"{url} is larger than {format_size(limits.MAX_FEED_PAGE_BYTES)}", "too_large")
        return response.body

    def _send(self, url: str) -> safe_http.Response:
        self._check_time_limit()
        timeout = min(PAGE_TIMEOUT_SECONDS, self.deadline - time.monotonic())
        try:
            return safe_http.get(url, headers=HEADERS, most=limits.MAX_FEED_PAGE_BYTES + 1, patience=timeout)
        except safe_http.RequestError as error:
            self._check_time_limit()
            raise FetchError(f"{url} cannot be read: {describe_error(error)}", error.code) from None

    def _wait(self, url: str, status: int, seconds: int) -> None:
        self._check_time_limit(wait=seconds)
        self.waited += seconds
        if seconds > MAX_WAIT_SECONDS or self.waited > MAX_TOTAL_WAIT_SECONDS:
            raise UnreadableInputError(
                f"{url} returned HTTP {status} and asked for a wait of {seconds:,} seconds. An import waits up to "
                f"{MAX_WAIT_SECONDS // 60} minutes at a time and {MAX_TOTAL_WAIT_SECONDS // 60} minutes in total. "
                "Try again later.",
                code="rate_limited",
            )
        self.progress(f"waiting {seconds:,} s before trying again: {url} returned HTTP {status}")
        self.sleep(seconds)

    def _check_time_limit(self, wait: int = 0) -> None:
        if time.monotonic() + wait >= self.deadline:
            raise UnreadableInputError(
                "this feed takes too long to import while you wait. Edit the source to import it daily or weekly, or "
                "ask your administrator to run the import_services command.",
                code="too_slow",
            )
