"""Middleware that applies redaction to every request, and hides the private figures that it may not read.

Redaction is applied here so that it also covers views added later: admin requests read with the officer's rights, and
all others read as the public.
"""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect, render
from django.urls import reverse
from wagtail.admin.auth import permission_denied
from wagtail.documents import get_document_model
from wagtail.images import get_image_model

from governance.core.redaction import permissions as redaction_permissions
from governance.core.redaction.permissions import OfficerRedactor
from governance.documents.renaming import find_renamed_url
from governance.models.hiding.figures import FigureReader, read_figures_as
from governance.models.hiding.reader import as_officer, as_the_public
from governance.plan.permissions import find_officers_indicators, find_visitors_indicators
from governance.ui.public.slugs import GoneError
from signpost.blocks.choosers import is_private_file


class OfficerReadingMiddleware:
    """In admin requests, redact from every loaded governance row whatever the user may not read."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        if not request.path_info.startswith(reverse("wagtailadmin_home")):
            return self.get_response(request)
        redactor = OfficerRedactor(request.user)
        figures = FigureReader(partial(find_officers_indicators, redactor))
        with as_officer(redactor), read_figures_as(figures):
            return self.get_response(request)

    def process_view(
        self, request: HttpRequest, view: Any, args: Any, named: dict[str, Any]
    ) -> HttpResponseBase | None:
        """Deny any request for a page or file that is private to the user, before a view can reveal its title."""
        if not request.path_info.startswith(reverse("wagtailadmin_home")):
            return None
        if _selects_private_file(request, named):
            return permission_denied(request)
        page_ids = {value for name, value in named.items() if "page" in name}
        if named.get("model_name") == "page":
            page_ids |= {int(value) for value in request.GET.getlist("id") if value.isdecimal()}
        page_ids = {page_id for page_id in page_ids if isinstance(page_id, int)}
        return (
            permission_denied(request)
            if page_ids and page_ids & redaction_permissions.private_pages(request.user)
            else None
        )


def _selects_private_file(request: HttpRequest, named: dict[str, Any]) -> bool:
    """Return whether a bulk action selects a private file. Its confirmation page would name the file."""
    files = {model._meta.model_name: model for model in (get_document_model(), get_image_model())}
    model = files.get(str(named.get("model_name")).lower())
    return model is not None and any(is_private_file(model, pk) for pk in request.GET.getlist("id"))


# Responses may be stored but must be revalidated before reuse (RFC 9111, section 5.2.2.4).
CACHE_CONTROL = "no-cache"


class PublicReadingMiddleware:
    """In public requests, redact every loaded governance row, looking up the redactions once.

    Caches must revalidate each response, so that redacted text also disappears from cached copies within a minute.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        if request.path_info.startswith(reverse("wagtailadmin_home")):
            return self.get_response(request)
        figures = FigureReader(partial(find_visitors_indicators, request))
        with as_the_public(), read_figures_as(figures):
            response = self.get_response(request)
        response.headers.setdefault("Cache-Control", CACHE_CONTROL)
        return response

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """Return 410 for a redacted URL, without revealing what was there. Redirect a renamed document's old URLs."""
        if isinstance(exception, GoneError):
            return render(request, "410.html", status=410)
        if isinstance(exception, Http404) and (url := find_renamed_url(request)):
            return redirect(url, permanent=True)
        return None
