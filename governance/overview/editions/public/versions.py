"""Compare the public versions of an edition."""

from datetime import date

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.views.decorators.http import require_safe

from governance.audit import versions
from governance.core.ledger import visibility
from governance.models import Edition
from governance.ui.public.cache import cache_as_public
from governance.ui.public.slugs import get_by_slug


@cache_as_public
def load_versions(edition_id: int, today: date) -> list[versions.Version]:
    """Return the rows of an edition's table. `today` is part of the cache key."""
    return versions.list_public_versions(Edition.objects.get(pk=edition_id))


@require_safe
def compare(request: HttpRequest, document: str, edition: str) -> HttpResponse:
    found = get_by_slug(edition, get_by_slug(document, visibility.public_documents()).editions.all())
    rows = load_versions(found.pk, timezone.localdate())
    comparison = versions.compare(rows, request.GET.get("from", ""), request.GET.get("to", ""))
    if comparison is None:
        raise Http404
    return render(request, "governance/documents/compare.html", {"edition": found, "comparison": comparison})
