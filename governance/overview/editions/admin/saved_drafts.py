"""Read-only views of every saved draft. Wagtail's own history is open only to those who can edit the page."""

from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse

from governance.audit import saved_drafts
from governance.documents.admin.views import get_edition, get_edition_crumbs
from governance.models import Edition
from governance.overview.editions.admin.facts import EditionFacts
from governance.ui.base import read_only_view, render_admin
from signpost.exports import csv_export

TITLE = "Saved drafts"


@read_only_view
def index(request: HttpRequest, pk: int) -> HttpResponse:
    edition = _get_readable_edition(request, pk)
    drafts = saved_drafts.list_drafts(edition)
    crumbs = get_edition_crumbs(edition)
    return render_admin(
        request, "governance/admin/overview/editions/saved_drafts.html", TITLE, *crumbs, edition=edition, drafts=drafts
    )


@read_only_view
def detail(request: HttpRequest, pk: int, number: int) -> HttpResponse:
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
        (TITLE, reverse("governance_admin:edition-drafts", args=[pk])),
        earlier=earlier.values(),
        before=before,
        difference=saved_drafts.compare(before, draft) if before else None,
        full_text=saved_drafts.compare(None, draft).paragraphs,
    )


@read_only_view
def export(request: HttpRequest, pk: int) -> HttpResponse:
    drafts = saved_drafts.list_drafts(_get_readable_edition(request, pk))
    changes = saved_drafts.iter_changes(drafts)
    return csv_export.csv_response(f"saved-drafts-{pk}.csv", saved_drafts.CHANGE_COLUMNS, changes)


def _get_readable_edition(request: HttpRequest, pk: int) -> Edition:
    edition = get_edition(pk)
    if not EditionFacts(edition, request).may_read_saved_drafts:
        raise PermissionDenied
    return edition
