"""The public coverage checklist pages."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.views.decorators.http import require_safe

from localoffer.coverage.selectors import get_checklist, get_row_listings
from localoffer.listings.link_lists import Link, render_link_list
from localoffer.models import CoverageRow


@require_safe
def coverage(request: HttpRequest) -> HttpResponse:
    return render(request, "localoffer/coverage/index.html", {"checklist": get_checklist()})


@require_safe
def coverage_listings(request: HttpRequest, pk: int) -> HttpResponse:
    row = get_object_or_404(CoverageRow, pk=pk)
    listings = get_row_listings(row).values_list("pk", "name", "slug", named=True)
    parent = Link("What the Local Offer covers", reverse("localoffer:coverage"))
    return render_link_list(request, listings, title=row.plain_words, parent=parent)
