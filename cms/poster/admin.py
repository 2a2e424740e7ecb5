"""The screen that shows and prints a poster."""

from collections.abc import Iterator
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import URLPattern, path, reverse
from django.views.decorators.http import require_safe
from wagtail.admin.auth import permission_required
from wagtail.admin.menu import MenuItem
from wagtail.admin.widgets import Button
from wagtail.models import Page

from cms.models import NewsIndexPage, SiteSettings
from cms.poster.presenters import list_posters
from signpost.admin_menu import RestrictedMenuItem, has_permission

_LABEL = "Print a poster"
_PERMISSION = "localoffer.change_service"


@permission_required(_PERMISSION)
@require_safe
def _show_poster(request: HttpRequest) -> HttpResponse:
    posters = list_posters(SiteSettings.for_request(request))
    by_code = {poster.code: poster for poster in posters}
    poster = by_code.get(request.GET.get("for", ""), posters[0])
    return render(request, "cms/poster.html", {"poster": poster, "posters": posters})


def admin_urls() -> list[URLPattern]:
    return [path("poster/", _show_poster, name="poster")]


def menu_item() -> MenuItem:
    return RestrictedMenuItem(
        _LABEL, reverse("poster"), icon_name="doc-full", order=500, shown_if=has_permission(_PERMISSION)
    )


def page_header_buttons(page: Page, user: Any, **kwargs: Any) -> Iterator[Button]:
    if page.specific_class is NewsIndexPage and user.has_perm(_PERMISSION):
        yield Button(_LABEL, reverse("poster"), icon_name="doc-full", priority=16)
