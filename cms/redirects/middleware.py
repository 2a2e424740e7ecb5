"""Follow redirects. Wagtail's middleware needs an exact match, which links to an old site often are not."""

from http import HTTPStatus
from urllib.parse import unquote

from django.conf import settings
from django.http import HttpRequest, HttpResponse, HttpResponsePermanentRedirect, HttpResponseRedirect
from django.urls import is_valid_path
from django.utils.deprecation import MiddlewareMixin
from wagtail.contrib.redirects.models import Redirect

from cms.redirects.live_paths import find_page_path, is_live
from cms.redirects.matching import find_listing_url, find_redirect
from cms.redirects.missing.actions import count_request
from signpost.caching.sites import find_site
from signpost.pages.old_urls import INDEX_SCRIPT, OldUrl
from signpost.reserved_urls import is_reserved


class RedirectMiddleware(MiddlewareMixin):
    """Redirect a missing URL, or a page with an old query string such as /?page_id=12, unless it is reserved."""

    def process_response(self, request: HttpRequest, response: HttpResponse) -> HttpResponse:
        is_missing = response.status_code == HTTPStatus.NOT_FOUND
        is_page = request.resolver_match and request.resolver_match.view_name == "wagtail_serve"
        if not (is_missing or (is_page and request.META.get("QUERY_STRING"))) or is_reserved(request.path_info):
            return response
        will_gain_slash = _will_gain_slash(request)
        has_content = not is_missing or (will_gain_slash and is_live(request.path_info, find_site(request)))
        redirect = find_redirect(request.get_full_path(), find_site(request), needs_query=has_content)
        if redirect and _has_public_link(redirect) and not _is_current_url(request, redirect.link):
            response_class = HttpResponsePermanentRedirect if redirect.is_permanent else HttpResponseRedirect
            return response_class(redirect.link)
        if has_content or will_gain_slash:
            return response
        if url := find_listing_url(request.get_full_path()) or _find_page_url(request):
            return HttpResponsePermanentRedirect(url)
        if request.method == "GET":
            count_request(request.path)
        return response


def _has_public_link(redirect: Redirect) -> bool:
    """An unpublished page's URL would give away its new title."""
    if redirect.redirect_page and not redirect.redirect_page.live:
        return False
    return bool(redirect.link)


def _will_gain_slash(request: HttpRequest) -> bool:
    """Return whether Django is about to redirect to the same path with a final slash."""
    if request.resolver_match or request.path_info.endswith("/"):
        return False
    return bool(is_valid_path(f"{request.path_info}/"))


def _is_current_url(request: HttpRequest, link: str) -> bool:
    destination = link.removeprefix(settings.SITE_URL).partition("#")[0]
    return unquote(destination) == unquote(request.get_full_path())


def _find_page_url(request: HttpRequest) -> str | None:
    """Find a page that kept its old path, and so has no redirect, from a spelling such as /SEND/index.html."""
    if OldUrl.parse(request.get_full_path()).parameters and INDEX_SCRIPT.search(request.path):
        return None  # /index.php?id=12 was not the home page
    path = find_page_path(request.get_full_path(), find_site(request))
    return None if path == request.path else path
