"""Follow redirects. Wagtail's middleware needs an exact match, which links to an old site often are not."""

from http import HTTPStatus
from urllib.parse import parse_qsl, unquote

from django.conf import settings
from django.db.models import Q
from django.http import HttpRequest, HttpResponse, HttpResponsePermanentRedirect, HttpResponseRedirect
from django.utils.deprecation import MiddlewareMixin
from django.utils.encoding import iri_to_uri, uri_to_iri
from wagtail.contrib.redirects.models import Redirect

from signpost.caching.sites import find_site
from signpost.reserved_urls import is_reserved


class RedirectMiddleware(MiddlewareMixin):
    """Redirect a missing URL, or a page with an old query string such as /?page_id=12, unless it is reserved."""

    def process_response(self, request: HttpRequest, response: HttpResponse) -> HttpResponse:
        is_missing = response.status_code == HTTPStatus.NOT_FOUND
        is_page = request.resolver_match and request.resolver_match.view_name == "wagtail_serve"
        if not (is_missing or (is_page and request.META.get("QUERY_STRING"))) or is_reserved(request.path_info):
            return response
        redirect = _find_redirect(request, needs_query=not is_missing)
        if not (redirect and redirect.link):
            return response
        if iri_to_uri(redirect.link).removeprefix(settings.SITE_URL).partition("#")[0] == request.get_full_path():
            return response  # it would loop
        return (HttpResponsePermanentRedirect if redirect.is_permanent else HttpResponseRedirect)(redirect.link)


def _find_redirect(request: HttpRequest, *, needs_query: bool) -> Redirect | None:
    """Return the redirect for this path that shares the most parameters, ignoring case and any extra parameters."""
    encoded, _, query = request.get_full_path().partition("?")
    path = encoded.removesuffix("/") or "/"
    if "\0" in request.path:  # PostgreSQL rejects it
        return None
    same_path = Q()
    for spelling in {path, uri_to_iri(path), unquote(path)}:
        same_path |= Q(old_path__istartswith=f"{spelling}?")
        if not needs_query:
            same_path |= Q(old_path__iexact=spelling)
    candidates = Redirect.get_for_site(find_site(request)).filter(same_path)
    given, given_lower = _parameters(query), _parameters(query.lower())
    matches = []
    for pk, old_url, site in candidates.values_list("pk", "old_path", "site"):
        old_path, _, old_query = old_url.partition("?")
        if (wanted := _parameters(old_query.lower())) <= given_lower:
            is_same_case = unquote(old_path) == unquote(path) and _parameters(old_query) <= given
            matches.append((len(wanted), is_same_case, site is not None, pk))
    return candidates.filter(pk=max(matches)[-1]).first() if matches else None


def _parameters(query: str) -> set[tuple[str, str]]:
    return set(parse_qsl(query, keep_blank_values=True))
