"""Documents and their editions, served from the record: Document, Edition and Pin, never a page's row."""

from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from governance.approvals import selectors as approval_selectors
from governance.coproduction import selectors as coproduction_selectors
from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.evidence import selectors as evidence_selectors
from governance.files import storage
from governance.ledger import visibility
from governance.models import Document, Edition, KeptFile, PinnedFile
from governance.models.redaction.reader import hides
from governance.public import selectors as public_selectors
from governance.public.slugs import standing_at
from governance.states import EditionState

# What a browser shows by itself without running anything in it.
SHOWN_IN_THE_BROWSER = frozenset({"application/pdf", "text/plain"})


@require_safe
def documents(request: HttpRequest) -> HttpResponse:
    return render(request, "governance/documents/index.html", {"shelves": document_selectors.documents()})


@require_safe
def document(request: HttpRequest, document: str) -> HttpResponse:
    """A document with the edition in force, those before it and those on their route; 404 while all that there is of it
    is a draft, or is before bodies in private."""
    found = document_selectors.get_document_overview(standing_at(document, visibility.public_documents()))
    routes = [
        (each, public_selectors.route_of(each), document_selectors.assumption(each)) for each in found.on_its_route
    ]
    workshops = approval_selectors.public_workshops().filter(
        edition__document=found.document, edition__state=EditionState.DRAFTING, edition__passages=None
    )
    drafts = [(each.edition, public_selectors.route_of(each.edition)) for each in workshops]
    coproduced = coproduction_selectors.editions_with_public_record().filter(document=found.document).order_by("-pk")
    return render(
        request,
        "governance/documents/document.html",
        {"shelf": found, "coproduced": coproduced, "drafts": drafts, "routes": routes},
    )


@require_safe
def edition(request: HttpRequest, document: str, edition: str) -> HttpResponse:
    """The adopted text; 404 until every body has adopted it and its day has come."""
    found = document_selectors.public_edition(_edition(document, edition))
    if found is None:
        raise Http404
    route = public_selectors.route_of(found.edition, found)
    kind = None if found.edition.is_withheld else found.edition.document.kind
    context = {
        "public": found,
        "route": route,
        "has_coproduction": coproduction_selectors.has_public_record(found.edition),
        "findings": evidence_selectors.list_findings(found.edition) if kind == Document.Kind.JSNA else (),
        "judgements": evidence_selectors.list_judgements(found.edition) if kind == Document.Kind.SEF else (),
    }
    return render(request, "governance/documents/edition.html", context)


@require_safe
def file(request: HttpRequest, document: str, edition: str, sha256: str, name: str) -> FileResponse:
    """A pinned attachment, byte for byte as it was."""
    candidates = PinnedFile.objects.filter(sha256=sha256, pin__edition=_edition(document, edition))
    # Several versions may hold the same file, and only some of them may be public.
    for candidate in candidates.select_related("pin__edition"):
        if candidate.name == name and approval_status.is_readable(candidate.pin):
            return served(candidate)
    raise Http404


def _edition(document: str, edition: str) -> Edition:
    editions = standing_at(document, Document.objects.all()).editions.select_related("document")
    found: Edition = standing_at(edition, editions)
    return found


def served(file: PinnedFile | KeptFile) -> FileResponse:
    """The bytes of a kept file, under its own name. Withheld ones, and bytes that are no longer the same, are 404."""
    if hides(file) or not storage.is_intact(file.sha256):
        raise Http404
    return FileResponse(
        storage.path(file.sha256).open("rb"),
        filename=file.name,
        content_type=file.media_type,
        as_attachment=file.media_type not in SHOWN_IN_THE_BROWSER,
    )
