"""Serve anonymous visitors a stored copy of a public page, until data that it read changes or the hour ends."""

import hashlib
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from http import HTTPStatus
from typing import Any

from django.conf import settings
from django.contrib.messages.storage.cookie import CookieStorage
from django.core.cache import caches
from django.db import connection
from django.http import HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.middleware.gzip import re_accepts_gzip
from django.utils import timezone
from django.utils.cache import get_conditional_response

from localoffer.shortlist import cookie as shortlist_cookie
from search.backends import INDEX, get_index_version
from signpost.caching import expiry, table_versions
from signpost.caching.dependencies import UsedResult, record_dependencies

# List a view only if it shows every anonymous visitor the same page. So leave out any that has a token in its URL or in
# a form, as the search page and the comment forms do.
CACHED_VIEWS = frozenset(
    {
        "wagtail_serve",
        "news-feed",
        "localoffer:annual-report",
        "localoffer:annual-reports",
        "localoffer:coverage",
        "localoffer:places-to-go",
        "localoffer:schools",
        "localoffer:service",
        "localoffer:short-breaks-statement",
        "localoffer:waiting-times",
        "localoffer:whats-on",
        "governance:bodies",
        "governance:body",
        "governance:decision",
        "governance:decisions",
        "governance:document",
        "governance:document-history",
        "governance:documents",
        "governance:edition",
        "governance:forward-plan",
        "governance:indicator",
        "governance:indicators",
        "governance:meeting",
        "governance:meetings",
        "governance:plan",
        "governance:plan_outturn",
        "governance:plan_priority",
        "governance:plan_year",
        "governance:scrutiny",
    }
)
MAX_PAGE_BYTES = 200_000
# Newsletters, adverts and social media add these to links.
TRACKING_PARAMETER = re.compile(
    r"(utm|mtm|pk|mc|gad|dm)_\w+|(fb|g|d|ms|tt|tw)clid|[gw]braid|igsh(id)?|srsltid|_ga|_gl|_hsenc|_hsmi", re.IGNORECASE
)

_VERSIONS = "signpost.page_cache_versions"  # the key in request.META


@dataclass(frozen=True, slots=True)
class _StoredPage:
    """A response, with the version of each table that it read and the results that it showed."""

    content: bytes
    headers: dict[str, str]
    versions: dict[str, object]
    results: list[UsedResult]
    expires_at: datetime

    def is_current(self) -> bool:
        if timezone.now() >= self.expires_at:
            return False
        now = _read_versions(with_index=INDEX in self.versions)
        if any(now.get(table) != version for table, version in self.versions.items()):
            return False
        return all(result.is_current() for result in self.results)


class PageCacheMiddleware:
    """Must come before the middleware that compresses responses or sets their cookies and headers.

    Django's cache middleware is not used, because it tells browsers to reuse a page without checking for changes.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        if not settings.PAGE_CACHE or not _is_anonymous_read(request):
            return self.get_response(request)
        key = _make_key(request)
        page: _StoredPage | None = caches["pages"].get(key)
        if page and page.is_current():
            response = _respond_conditionally(request, HttpResponse(page.content, headers=page.headers))
            response["Cache-Status"] = "Signpost; hit"  # RFC 9211
            return response
        return self._render_and_store(request, key)

    def process_view(self, request: HttpRequest, *view: Any) -> None:
        """Read the versions before the view reads its data, so that a change in between makes the page look stale."""
        if _VERSIONS not in request.META or not request.resolver_match:
            return
        if request.resolver_match.view_name in CACHED_VIEWS:
            request.META[_VERSIONS] = _read_versions(with_index=True)
            request.GET = QueryDict()  # so that no stored link carries one visitor's tracking parameters
            # A 304 response could not be stored.
            request.META.pop("HTTP_IF_NONE_MATCH", None)

    def _render_and_store(self, request: HttpRequest, key: str) -> HttpResponseBase:
        known_etags = request.META.get("HTTP_IF_NONE_MATCH", "")
        request.META[_VERSIONS] = None
        started = timezone.now()
        end_of_hour = started.replace(minute=0, second=0, microsecond=0) + timedelta(hours=1)
        with record_dependencies() as dependencies, expiry.record_time_left() as time_left:
            response = self.get_response(request)
        versions: Mapping[str, object] | None = request.META.pop(_VERSIONS)
        if versions is None or not isinstance(response, HttpResponse):
            return response
        # A response to HEAD has no ETag.
        if request.method == "GET" and _can_store(response):
            read = {table: versions.get(table) for table in dependencies.tables}
            expires_at = started + min([end_of_hour - started, *time_left])
            page = _StoredPage(response.content, dict(response.headers), read, dependencies.results, expires_at)
            caches["pages"].set(key, page)
        request.META["HTTP_IF_NONE_MATCH"] = known_etags
        return _respond_conditionally(request, response)


def _is_anonymous_read(request: HttpRequest) -> bool:
    """Return whether the request holds nothing personal. A query string may hold a family's needs and postcode."""
    personal_cookies = {settings.SESSION_COOKIE_NAME, shortlist_cookie.COOKIE, CookieStorage.cookie_name}
    parameters = (pair.partition("=")[0] for pair in request.META.get("QUERY_STRING", "").split("&") if pair)
    return (
        request.method in ("GET", "HEAD")
        and all(map(TRACKING_PARAMETER.fullmatch, parameters))
        and "HTTP_AUTHORIZATION" not in request.META
        and personal_cookies.isdisjoint(request.COOKIES)
    )


def _can_store(response: HttpResponse) -> bool:
    cache_control = response.get("Cache-Control", "")
    return (
        response.status_code == HTTPStatus.OK
        and not response.cookies  # this includes every page with a CSRF token
        and "private" not in cache_control
        and "no-store" not in cache_control
        and len(response.content) <= MAX_PAGE_BYTES
    )


def _make_key(request: HttpRequest) -> str:
    accepts_gzip = bool(re_accepts_gzip.search(request.META.get("HTTP_ACCEPT_ENCODING", "")))
    origin = (request.scheme, request.META.get("HTTP_HOST"))
    return _digest(connection.settings_dict["NAME"], settings.TODAY, origin, request.path, accepts_gzip)


def _read_versions(*, with_index: bool) -> Mapping[str, object]:
    versions = table_versions.get_versions()
    if not with_index:
        return versions
    return {**versions, INDEX: get_index_version()}


def _digest(*values: object) -> str:
    return hashlib.sha256(repr(values).encode()).hexdigest()


def _respond_conditionally(request: HttpRequest, response: HttpResponse) -> HttpResponse:
    return get_conditional_response(request, etag=response.get("ETag"), response=response) or response
