"""Middleware that applies redaction to every request, and preserves a POST across session expiry.

Redaction is applied here so that it also covers views added later: admin requests read with the officer's rights, and
all others read as the public. A form sent after the session ended is returned to the user to send again, and is not
stored."""

from collections.abc import Callable
from http import HTTPStatus
from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from wagtail.admin.auth import permission_denied

from governance.models.redaction.reader import as_officer, as_the_public
from governance.public.slugs import Gone
from governance.redaction import permissions as redaction_permissions
from governance.redaction.permissions import OfficerReading

SECTION = "governance_admin"
_NOT_TYPED = ("csrfmiddlewaretoken",)


class KeptMiddleware:
    """Answers what is sent to the Governance section by somebody who is signed out."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        return self.get_response(request)

    def process_view(self, request: HttpRequest, *view: Any) -> HttpResponse | None:
        return kept(request) if is_sent_here(request) and not request.user.is_authenticated else None


def is_sent_here(request: HttpRequest) -> bool:
    """Whether it is a form of the Governance section."""
    match = request.resolver_match
    if request.method != "POST" or match is None or not match.namespaces:
        return False
    return SECTION in match.namespaces or match.func.__module__.startswith("governance.admin.")


def is_ours(request: HttpRequest) -> bool:
    """Whether a page of this site sent it: another site must not put words into an officer's form."""
    return request.headers.get("Origin") == f"{request.scheme}://{request.get_host()}"


@never_cache
def kept(request: HttpRequest) -> HttpResponse:
    """What was sent, to be copied and to be sent again."""
    sent = [(name, value) for name, values in request.POST.lists() for value in values if name not in _NOT_TYPED]
    # What somebody typed in words; the rest the form carries along.
    typed = [(_label(name), value) for name, value in sent if " " in value.strip()]
    context = {"sent": sent, "typed": typed, "files": bool(request.FILES), "address": request.path}
    return render(request, "governance/admin/session_expired.html", context, status=HTTPStatus.FORBIDDEN)


def _label(name: str) -> str:
    """The name of a field as somebody reads it: `item-5-minute_number` is “minute number”."""
    return name.rpartition("-")[2].replace("_", " ").capitalize()


class OfficerReadingMiddleware:
    """Hides in every row of the record that an admin request loads what its account has no right to read."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        if not request.path_info.startswith(reverse("wagtailadmin_home")):
            return self.get_response(request)
        with as_officer(OfficerReading(request.user)):
            return self.get_response(request)

    def process_view(
        self, request: HttpRequest, view: Any, args: Any, named: dict[str, Any]
    ) -> HttpResponseBase | None:
        """Whatever is asked of a page that is private to them is refused, before anything says its title."""
        if not request.path_info.startswith(reverse("wagtailadmin_home")):
            return None
        asked = {value for name, value in named.items() if "page" in name}
        if named.get("model_name") == "page":
            asked |= {int(each) for each in request.GET.getlist("id") if each.isdecimal()}
        asked = {each for each in asked if isinstance(each, int)}
        return (
            permission_denied(request) if asked and asked & redaction_permissions.private_pages(request.user) else None
        )


# May be kept, but is not shown again before the site was asked (RFC 9111, section 5.2.2.4).
ASK_AGAIN = "no-cache"
# No row of the record is shown in one.
PICTURES = "image/"


class PublicReadingMiddleware:
    """Asks once a request what is withheld, hides it in every row of the record that the request loads, and lets nobody
    on the way show the answer later without asking again: what is withheld is gone within a minute, copies too."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        if request.path_info.startswith(reverse("wagtailadmin_home")):
            return self.get_response(request)
        with as_the_public():
            response = self.get_response(request)
        if not response.get("Content-Type", "").startswith(PICTURES):
            response.headers.setdefault("Cache-Control", ASK_AGAIN)
        return response

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """An address that is withheld says that, and nothing of what stood there."""
        return render(request, "410.html", status=410) if isinstance(exception, Gone) else None
