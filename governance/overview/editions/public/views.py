"""Public documents and editions. They are served from Document, Edition and Pin, never from a Wagtail page."""

from django.db.models import prefetch_related_objects
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import redirect
from django.views.decorators.http import require_safe

from governance.approvals.prior_approvals import selectors as prior_approvals
from governance.coproduction.consultations.public import open_consultations
from governance.core.files.responses import serve_file
from governance.core.ledger import visibility
from governance.documents import approval_status, corrections
from governance.documents import exports as edition_export
from governance.documents import selectors as document_selectors
from governance.evidence import changes as evidence_changes
from governance.evidence import selectors as evidence_selectors
from governance.models import Document, Edition, PinnedFile
from governance.overview.editions.public import presenters
from governance.overview.editions.public.layout import load_layout
from governance.plan.public.presenters import list_edition_plans
from governance.states import EditionState
from governance.ui.public.pages import Content, public_page, render_content
from governance.ui.public.slugs import get_by_slug
from signpost.exports.formats import available_formats
from signpost.exports.responses import file_response


@public_page()
def documents() -> Content:
    """List the documents, with links to their texts and the progress of each draft."""
    entries = presenters.build_pages(document_selectors.documents())
    return render_content(
        "governance/documents/index.html", {"documents": entries, "steps": presenters.load_steps(entries)}
    )


@public_page()
def document(document: str) -> Content:
    """Show the version in force, or else the latest public draft. Return 404 if nothing about it is public."""
    overview = _load_overview(get_by_slug(document, visibility.public_documents()))
    (entry,) = presenters.build_pages([overview])
    in_force = overview.in_force
    if in_force and (public := document_selectors.public_edition(in_force, overview=overview)):
        return _render_edition(public, entry)
    context = {
        "entry": entry,
        "layout": load_layout(entry.draft.pin.pk, overview.on, is_in_force=False) if entry.draft else None,
        "consultations": open_consultations.list_for_document(overview.document.pk),
    }
    return render_content("governance/documents/unapproved.html", context)


@public_page()
def edition(document: str, edition: str) -> Content | HttpResponse:
    """Show the adopted text. Return 404 until every board has approved it and its effective date has come."""
    found = _edition(document, edition)
    overview = _load_overview(found.document)
    public = document_selectors.public_edition(found, overview=overview)
    if public is None:
        return _redirect_if_once_public(found)
    return _render_edition(public, presenters.build_pages([overview])[0] if public.is_in_force else None)


def _load_overview(document: Document) -> document_selectors.DocumentOverview:
    prefetch_related_objects([document], "editions")
    return document_selectors.get_document_overview(document)


def _render_edition(public: document_selectors.PublicEdition, entry: presenters.DocumentPage | None) -> Content:
    """Pass `entry` for the version in force, whose page also leads to the drafts that would replace it."""
    shown = public.edition
    kind = None if shown.is_withheld else shown.document.kind
    prior = prior_approvals.find_accepted(shown)
    context = {
        "public": public,
        "entry": entry,
        "layout": load_layout(public.pin.pk, public.on, is_in_force=public.is_in_force) if public.pin else None,
        "prior": prior,
        "has_file": prior and prior_approvals.is_available(prior.file),
        "plans": list_edition_plans(public),
        "consultations": open_consultations.list_for_document(shown.document_id) if entry else [],
        "corrections": corrections.list_corrections(public.pin),
        "formats": available_formats(),
        "findings": evidence_selectors.list_findings(shown) if kind == Document.Kind.JSNA else (),
        "finding_changes": evidence_changes.compare_findings(shown) if kind == Document.Kind.JSNA else None,
        "ratings": evidence_changes.compare_public_ratings(shown) if kind == Document.Kind.SEF else None,
        "judgements": evidence_selectors.get_judgement_summary(shown) if kind == Document.Kind.SEF else None,
    }
    return render_content("governance/documents/edition.html", context)


@public_page()
def approved_text(document: str, edition: str) -> Content | HttpResponse:
    """Show a corrected edition's text as it was approved."""
    found = _edition(document, edition)
    current = approval_status.public_pin(found)
    if current is None:
        return _redirect_if_once_public(found)
    approved = corrections.get_approved_version(current)
    if approved == current or current.is_withheld:
        return redirect(found)
    return render_content("governance/documents/approved.html", {"edition": found, "pin": approved})


@require_safe
def download(request: HttpRequest, document: str, edition: str, form: str) -> HttpResponseBase:
    """Send the adopted text as a Word file or PDF, or the file of a document that was already in force."""
    found = _edition(document, edition)
    public = document_selectors.public_edition(found)
    if public is None:
        return _redirect_if_once_public(found)
    prior = prior_approvals.find_accepted(found)
    if prior and prior.file_type == form:
        return serve_file(prior.file)
    outline = edition_export.for_public(public)
    if outline is None:
        raise Http404
    return file_response(request, outline, form, cached=True)


@require_safe
def file(request: HttpRequest, document: str, edition: str, sha256: str, name: str) -> FileResponse:
    """Serve a snapshot's attachment."""
    candidates = PinnedFile.objects.filter(sha256=sha256, pin__edition=_edition(document, edition))
    # Several versions may hold the same file, and only some of them may be public.
    for candidate in candidates.select_related("pin__edition"):
        if candidate.name == name and approval_status.is_readable(candidate.pin):
            return serve_file(candidate)
    raise Http404


def _redirect_if_once_public(edition: Edition) -> HttpResponse:
    """Send a link to an edition that was taken out of force to its document. Raise Http404 for any other edition."""
    was_in_force = edition.history.filter(state=EditionState.IN_FORCE).exists()
    is_taken_out = was_in_force and edition.state != EditionState.IN_FORCE
    if not is_taken_out or not visibility.public_documents().contains(edition.document):
        raise Http404
    return redirect(edition.document)


def _edition(document: str, edition: str) -> Edition:
    editions = get_by_slug(document, Document.objects.all()).editions.select_related("document")
    match: Edition = get_by_slug(edition, editions)
    return match
