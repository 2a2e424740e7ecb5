"""The public change feed."""

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.views.decorators.http import require_safe

from localoffer.webhooks.events import process_changes_for_request
from localoffer.webhooks.feeds import get_changes_page, render_feed


@require_safe
def changes_atom(request: HttpRequest) -> HttpResponse:
    """Serve a page of changes. An invalid `before` gives the newest page."""
    process_changes_for_request()
    cursor = request.GET.get("before", "")
    before = int(cursor) if cursor.isascii() and cursor.isdigit() and len(cursor) < 19 else None
    return HttpResponse(
        render_feed(get_changes_page(before=before), site=settings.SITE_URL, before=before),
        content_type="application/atom+xml; charset=utf-8",
        headers={"Cache-Control": "public, no-cache", "Access-Control-Allow-Origin": "*"},
    )
