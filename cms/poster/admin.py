"""The screen that shows and prints a poster."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlsplit

import qrcode
from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.safestring import SafeString, mark_safe
from django.views.decorators.http import require_safe
from qrcode.image.svg import SvgPathFillImage
from wagtail.admin.auth import permission_required
from wagtail.admin.widgets import Button
from wagtail.models import Page

from cms.models import NewsIndexPage, SiteSettings
from localoffer.listings.sessions import has_sessions
from localoffer.schedules.school_calendar import school_breaks
from localoffer.whats_on.filters import HOLIDAYS, DateRange, Selection, get_named_ranges
from signpost import settable_clock
from signpost.dates import format_date, format_day_month

LABEL = "Print a poster"
PERMISSION = "localoffer.change_service"


@permission_required(PERMISSION)
@require_safe
def show_poster(request: HttpRequest) -> HttpResponse:
    posters = _list_posters(SiteSettings.for_request(request))
    by_code = {poster.code: poster for poster in posters}
    poster = by_code.get(request.GET.get("for", ""), posters[0])
    return render(request, "cms/poster.html", {"poster": poster, "posters": posters})


def page_header_buttons(page: Page, user: Any, **kwargs: Any) -> Iterator[Button]:
    if page.specific_class is NewsIndexPage and user.has_perm(PERMISSION):
        yield Button(LABEL, reverse("poster"), icon_name="doc-full", priority=16)


@dataclass(frozen=True, slots=True)
class Poster:
    """`url` is in the QR code. `address` is printed, so it has no scheme or query string to type."""

    code: str
    name: str
    heading: str
    text: str
    url: str
    dates: str = ""

    @property
    def address(self) -> str:
        parts = urlsplit(self.url)
        return parts.netloc + parts.path.rstrip("/")

    @property
    def qr_code(self) -> SafeString:
        image = qrcode.make(self.url, image_factory=SvgPathFillImage)
        return mark_safe(image.to_string(encoding="unicode"))  # noqa: S308 (it holds only shapes)


def _list_posters(site: SiteSettings) -> list[Poster]:
    """Return the site's poster, then one for each coming school holiday if anything is on."""
    place = f" in {site.area_name}" if site.area_name else ""
    posters = [
        Poster(
            code="site",
            name="The whole site",
            heading="Does your child need extra help?",
            text=f"Find support, advice and things to do{place} for children and young people aged 0 to 25 with "
            "special educational needs or disabilities.",
            url=f"{settings.SITE_URL}/",
        )
    ]
    if has_sessions():
        for span in get_named_ranges(settable_clock.today(), school_breaks()):
            if span.code in HOLIDAYS:
                posters.append(_build_holiday_poster(span, place))
    return posters


def _build_holiday_poster(holiday: DateRange, place: str) -> Poster:
    return Poster(
        code=holiday.code,
        name=holiday.name,
        heading=f"What’s on: {holiday.name}",
        text=f"Find clubs, events and activities{place} for children and young people with special educational needs "
        "or disabilities.",
        url=settings.SITE_URL + Selection((("when", holiday.when),)).href,
        dates=f"{format_day_month(holiday.first)} to {format_date(holiday.last)}",
    )
