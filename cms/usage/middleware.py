"""Count the public's page views. A request only adds to a buffer, and reads and writes nothing."""

import re
from collections import Counter
from http import HTTPStatus

from django.conf import settings
from django.http import HttpRequest, HttpResponseBase
from django.utils.deprecation import MiddlewareMixin

from cms.models import PrivacySettings
from cms.usage import sections
from localoffer.usage.actions import PageView, save_views
from localoffer.usage.searches import SEARCH_NOTE, SearchNote
from signpost import settable_clock
from signpost.background.counts import CountBuffer

# For robots that start their name with "Mozilla/", as every browser does. Cubot makes phones.
ROBOT = re.compile(
    r"(?<!cu)bot|crawl|spider|slurp|scan|monitor|uptime|check|preview|headless|lighthouse|pingdom|statuscake"
    r"|siteimprove|silktide|google-|googleother|compatible;|https?:"
)
_NO_SEARCH = SearchNote()


def _save_if_on(views: Counter[PageView]) -> None:
    if PrivacySettings.objects.filter(counts_usage=True).exists():
        save_views(views, sections.get_paths())


_views = CountBuffer(_save_if_on)


class UsageMiddleware(MiddlewareMixin):
    """Must come before the page cache, so that cached pages count."""

    def process_response(self, request: HttpRequest, response: HttpResponseBase) -> HttpResponseBase:
        search: SearchNote = request.META.get(SEARCH_NOTE, _NO_SEARCH)
        if _is_public_page(request, response) and _is_visitor(request) and not search.suggests_danger:
            _views.add(PageView(settable_clock.today(), request.path, search.is_new, search.not_found))
        return response


def _is_public_page(request: HttpRequest, response: HttpResponseBase) -> bool:
    """Pages with something personal, such as My list and private links, are the ones that forbid storing."""
    if request.method != "GET" or "no-store" in response.get("Cache-Control", ""):
        return False
    if response.status_code == HTTPStatus.NOT_MODIFIED:  # which has no content type
        return "text/html" in request.META.get("HTTP_ACCEPT", "")
    return response.status_code == HTTPStatus.OK and response.get("Content-Type", "").startswith("text/html")


def _is_visitor(request: HttpRequest) -> bool:
    """Staff and providers have a session. A browser that fetches a page in advance says so in Sec-Purpose."""
    if settings.SESSION_COOKIE_NAME in request.COOKIES or "HTTP_SEC_PURPOSE" in request.META:
        return False
    agent = request.META.get("HTTP_USER_AGENT", "").lower()
    return agent.startswith("mozilla/") and not ROBOT.search(agent)
