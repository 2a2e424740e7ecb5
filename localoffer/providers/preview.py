"""Preview a listing's page with unpublished changes."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render

from localoffer.listings.presenters.listing import present_listing
from localoffer.models import Service
from localoffer.schedules.school_calendar import school_calendar
from signpost import settable_clock


def preview_page(request: HttpRequest, service: Service, *, base: str) -> HttpResponse:
    """Render the page for the in-memory `service`. `base` is the context: provider, admin, editor or version."""
    listing = present_listing(service, now=settable_clock.now(), calendar=school_calendar())
    context = {"listing": listing, "slug": service.slug, "hits": (), "today": settable_clock.today(), "base": base}
    return render(request, "localoffer/providers/preview.html", context)
