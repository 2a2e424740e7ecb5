"""Find an edition for an admin screen, and download its text."""

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.core.redaction import permissions as redaction_permissions
from governance.documents import exports as edition_export
from governance.models import Edition
from governance.ui.base import read_only_view
from governance.ui.record_urls import get_detail_url
from signpost.exports.responses import file_response
from signpost.screens.action_view import Crumb


@read_only_view
def download(request: HttpRequest, pk: int, form: str) -> HttpResponse:
    """Send the approved or submitted text as a Word file or PDF."""
    edition = get_edition(pk)
    if not redaction_permissions.can_read_draft(edition, request.user):
        raise PermissionDenied
    if (outline := edition_export.for_officer(edition)) is None:
        raise Http404
    return file_response(request, outline, form)


def get_edition(pk: int) -> Edition:
    return get_object_or_404(Edition.objects.select_related("document__overseen_by", "page"), pk=pk)


def get_crumb() -> tuple[str, str]:
    return "Strategies and plans", reverse("governance_admin:editions")


def get_edition_crumbs(edition: Edition) -> list[Crumb]:
    return [get_crumb(), (str(edition), get_detail_url(edition))]
