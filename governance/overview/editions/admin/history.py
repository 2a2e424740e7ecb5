"""An edition's history: its versions compared, its saved drafts and its full timeline."""

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse

from governance.audit import saved_drafts, timeline, versions
from governance.core.files import snapshot_html
from governance.core.redaction.permissions import can_open_files, can_read_draft
from governance.documents.admin.views import get_edition, get_edition_crumbs
from governance.models import Edition
from governance.overview.editions.admin.facts import EditionFacts
from governance.ui.base import read_only_view, render_admin
from signpost.exports import csv_export

_SAVED_DRAFTS_TITLE = "Saved drafts"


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


@read_only_view
def list_saved_drafts(request: HttpRequest, pk: int) -> HttpResponse:
    edition = _get_readable_edition(request, pk)
    drafts = saved_drafts.list_drafts(edition)
    crumbs = get_edition_crumbs(edition)
    return render_admin(
        request,
        "governance/admin/overview/editions/saved_drafts.html",
        _SAVED_DRAFTS_TITLE,
        *crumbs,
        edition=edition,
        drafts=drafts,
    )


@read_only_view
def show_saved_draft(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """Show one draft's text, and its changes since the draft before or since `?from=`."""
    edition = _get_readable_edition(request, pk)
    drafts = {str(draft.number): draft for draft in saved_drafts.list_drafts(edition)}
    draft = drafts.get(str(number))
    if draft is None:
        raise Http404
    earlier = {key: other for key, other in drafts.items() if other.number < number}
    before = earlier.get(request.GET.get("from", "")) or earlier.get(str(number - 1))
    return render_admin(
        request,
        "governance/admin/overview/editions/saved_draft.html",
        draft.label,
        *get_edition_crumbs(edition),
        (_SAVED_DRAFTS_TITLE, reverse("governance_admin:edition-drafts", args=[pk])),
        earlier=earlier.values(),
        before=before,
        difference=saved_drafts.compare(before, draft) if before else None,
        full_text=saved_drafts.compare(None, draft).paragraphs,
    )


@read_only_view
def export_saved_drafts(request: HttpRequest, pk: int) -> HttpResponse:
    drafts = saved_drafts.list_drafts(_get_readable_edition(request, pk))
    changes = saved_drafts.iter_changes(drafts)
    return csv_export.csv_response(f"saved-drafts-{pk}.csv", saved_drafts.CHANGE_COLUMNS, changes)


def _get_readable_edition(request: HttpRequest, pk: int) -> Edition:
    edition = get_edition(pk)
    if not EditionFacts(edition, request).may_read_saved_drafts:
        raise PermissionDenied
    return edition
