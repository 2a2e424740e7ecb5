"""Download from one host, within the limits on size and time. A busy site is waited for, then asked less often."""

import posixpath
import time
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass
from email.message import Message
from functools import partial
from typing import Any
from urllib.parse import unquote, urlsplit

from django.utils import timezone

from cms.launch.site_import.sources import addresses, markup
from cms.launch.site_import.sources.base import Failure, Resource, report_too_large
from cms.launch.site_import.sources.markup import Sitemap
from localoffer.lib import safe_http
from localoffer.lib.safe_http.retry_after import parse_retry_after
from localoffer.lib.safe_http.robots import PoliteClient, RobotsDisallowedError, RobotsUnavailableError
from localoffer.lib.text import strip_control_characters
from signpost.inputs import limits
from signpost.inputs.text import decode_text

Wait = Callable[[int], None]

_MAX_RETRIES = 4
_MAX_FAILURES_IN_A_ROW = 3
# At this pace, the largest import still fits in its time limit.
_MAX_SLOWDOWN = 4
_SERVER_FAULTS = frozenset({502, 503, 504})
AGENT = "SignpostImporter"
PAUSE = 0.25
RETRY_PAUSE = 5
_USE_ZIP = "upload a ZIP file of saved pages"


class _OutsideError(Exception):
    """A redirect leads to a URL that must not be requested. The message is that URL."""


class Downloader:
    def __init__(self, wait: Wait = time.sleep) -> None:
        retrier = Retrier(wait, RETRY_PAUSE)
        self._client = PoliteClient(AGENT, pause=PAUSE, send=retrier.send_request)
        self._deadline = time.monotonic() + limits.MAX_SITE_MINUTES * 60
        self.total_bytes = 0

    def add_earlier_use(self, *, size: int, seconds: float) -> None:
        """Count an import's earlier downloads towards the limits."""
        self.total_bytes += size
        self._deadline -= seconds

    def check_limits(self, url: str) -> Failure | None:
        """Return a failure if the import has used up its time or size."""
        advice = "so this and the rest were not read. Import one section at a time."
        if time.monotonic() >= self._deadline:
            return Failure(
                url, f"An import reads for at most {limits.MAX_SITE_MINUTES} minutes, {advice}", "out_of_time"
            )
        if self.total_bytes >= limits.MAX_SITE_BYTES:
            size = limits.format_size(limits.MAX_SITE_BYTES)
            return Failure(url, f"An import reads at most {size}, {advice}", "site_too_large")
        return None

    def download(self, url: str, *, max_bytes: int, is_allowed: Callable[[str], bool]) -> Resource | Failure:
        """Download a URL, following only the redirects that `is_allowed` accepts."""
        if failure := self.check_limits(url):
            return failure
        requested: list[str] = []

        def request(address: str) -> safe_http.Response:
            if not is_allowed(address):
                raise _OutsideError(address)
            requested.append(addresses.resolve_url(address, ""))
            return self._request(requested[-1], max_bytes)

        try:
            _, response = safe_http.follow_redirects(url, request)
        except _OutsideError as error:
            return Failure(url, f"It leads to {error}, which is outside the address that you gave.", "outside_section")
        except RobotsDisallowedError:
            reason = f"The site's robots.txt blocks it. Ask the web team to allow {AGENT}, or {_USE_ZIP}."
            return Failure(url, reason, "robots_disallowed")
        except RobotsUnavailableError:
            reason = f"The site's robots.txt could not be read. Try again later, or {_USE_ZIP}."
            return Failure(url, reason, "robots_unavailable")
        except safe_http.RequestError as error:
            return Failure(url, strip_control_characters(f"It could not be read: {error}."), error.code)

        if failure := _check_response(url, response, max_bytes):
            return failure
        *aliases, final_url = requested
        content_type = strip_control_characters(response.headers.get("content-type", ""))[:100]
        return Resource(final_url, response.body, content_type, _get_filename(final_url, response), tuple(aliases))

    def find_sitemaps(self, page: Resource) -> Sitemap:
        """Return an index of the sitemaps that a downloaded page's site may have."""
        usual = f"{addresses.get_origin(page.url)}/sitemap.xml"
        return Sitemap([*self._client.get_sitemaps(page.url), usual], is_index=True)

    def _request(self, url: str, max_bytes: int) -> safe_http.Response:
        response = self._client.send_request("GET", url, max_bytes=max_bytes + 1)
        self.total_bytes += len(response.body)
        if response.status == 200 and (target := _find_meta_redirect(url, response.body)):
            return safe_http.Response(302, {"location": target})
        return response


def _find_meta_redirect(url: str, content: bytes) -> str:
    if len(content) > limits.MAX_SITE_PAGE_BYTES or not markup.is_html(content):
        return ""
    target = addresses.resolve_url(url, markup.read_markup(content).redirect)
    return "" if target == url else target


def _check_response(url: str, response: safe_http.Response, max_bytes: int) -> Failure | None:
    status = response.status
    if status in (404, 410):
        return Failure(url, f"It was not found on the old site (HTTP {status}).", "not_found")
    if status in (401, 403):
        reason = f"The old site refused access (HTTP {status}). If you can open it in a browser, {_USE_ZIP}."
        return Failure(url, reason, "access_refused")
    if status != 200:
        return Failure(url, f"The old site gave an error (HTTP {status}).", "http_error")
    if len(response.body) > max_bytes:
        return report_too_large(url, max_bytes)
    if not response.is_complete:
        return Failure(url, "The connection closed before all of it had arrived.", "incomplete")
    if not response.body.strip():
        return Failure(url, "It is empty.", "empty")
    return None


def _get_filename(url: str, response: safe_http.Response) -> str:
    # http.client decodes headers as Latin-1, but most servers send UTF-8.
    disposition = response.headers.get("content-disposition", "").encode("latin-1")
    message = Message()
    message["Content-Disposition"] = decode_text(disposition)
    name = unquote(message.get_filename() or urlsplit(url).path)
    return strip_control_characters(posixpath.basename(name.replace("\\", "/").rstrip("/")))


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
