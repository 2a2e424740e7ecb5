"""The pages that compare an edition's versions and show its full timeline."""

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse

from governance.audit import timeline, versions
from governance.core.files import snapshot_html
from governance.core.redaction.permissions import can_open_files, can_read_draft
from governance.documents.admin.views import get_edition, get_edition_crumbs
from governance.ui.base import read_only_view, render_admin


@read_only_view
def compare(request: HttpRequest, pk: int) -> HttpResponse:
    edition = get_edition(pk)
    if not can_read_draft(edition, request.user):
        raise PermissionDenied
    rows = versions.list_versions(edition)
    comparison = versions.compare(rows, request.GET.get("from", ""), request.GET.get("to", ""))
    if comparison is None:
        raise Http404
    pin = comparison.after.pin
    return render_admin(
        request,
        "governance/admin/overview/editions/compare.html",
        "Compare versions",
        *get_edition_crumbs(edition),
        comparison=comparison,
        files=snapshot_html.list_attachments(pin) if can_open_files(pin, request.user) else [],
    )


@read_only_view
def full_timeline(request: HttpRequest, pk: int) -> HttpResponse:
    edition = get_edition(pk)
    history = timeline.of_edition(edition)
    return render_admin(
        request,
        "governance/admin/overview/editions/timeline.html",
        "Full timeline",
        *get_edition_crumbs(edition),
        history=history,
    )
