"""A document's versions: who approved them, how they differ and what families changed."""

from typing import Any

from django.db.models import prefetch_related_objects
from django.http import Http404

from governance.approvals.prior_approvals import selectors as prior_approvals
from governance.approvals.public import get_route_steps
from governance.audit import versions
from governance.coproduction import selectors as coproduction_selectors
from governance.core.ledger import visibility
from governance.documents import corrections
from governance.documents import selectors as document_selectors
from governance.documents.selectors import PublicEdition
from governance.models import Document
from governance.overview.editions.public import presenters
from governance.ui.public.pages import Content, public_page, render_content
from governance.ui.public.slugs import get_by_slug


@public_page()
def document_history(document: str) -> Content:
    """Show the approval of the version in force, the drafts on their way, and the earlier versions."""
    found = get_by_slug(document, visibility.public_documents())
    prefetch_related_objects([found], "editions")
    overview = document_selectors.get_document_overview(found)
    (entry,) = presenters.build_pages([overview])
    coproduced = list(coproduction_selectors.editions_with_public_record().filter(document=found).order_by("-pk"))
    coproduced.sort(key=lambda version: version != overview.in_force)
    current = [overview.in_force, *entry.pending]
    public = document_selectors.public_edition(overview.in_force, overview=overview) if overview.in_force else None
    context = {
        "entry": entry,
        "steps": presenters.load_steps([entry]),
        "approval": _load_approval(public) if public else None,
        "coproduced": coproduced,
        "changes": {version: presenters.list_changes(version) for version in coproduced if version in current},
        "text_versions": {version: versions.list_public_versions(version) for version in entry.pending},
        "assumptions": {version: document_selectors.assumption(version) for version in overview.on_its_route},
    }
    return render_content("governance/documents/history.html", context)


@public_page()
def edition_approval(document: str, edition: str) -> Content:
    """Show the approval of one version that is or was in force."""
    editions = get_by_slug(document, Document.objects.all()).editions.select_related("document")
    public = document_selectors.public_edition(get_by_slug(edition, editions))
    if public is None:
        raise Http404
    context = {
        "approval": _load_approval(public),
        "has_coproduction": coproduction_selectors.has_public_record(public.edition),
    }
    return render_content("governance/documents/edition_approval.html", context)


def _load_approval(public: PublicEdition) -> dict[str, Any]:
    return {
        "public": public,
        "prior": prior_approvals.find_accepted(public.edition),
        "route": get_route_steps(public.edition, public),
        "versions": versions.list_public_versions(public.edition) if public.pin else [],
        "corrections": corrections.list_corrections(public.pin),
    }


@public_page("from", "to")
def compare(document: str, edition: str, **query: str) -> Content:
    found = get_by_slug(edition, get_by_slug(document, visibility.public_documents()).editions.all())
    rows = versions.list_public_versions(found)
    comparison = versions.compare(rows, query.get("from", ""), query.get("to", ""))
    if comparison is None:
        raise Http404
    return render_content("governance/documents/compare.html", {"edition": found, "comparison": comparison})
