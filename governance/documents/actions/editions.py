"""New documents and editions, before any body sees them; and what was typed of them, put right."""

import re
from datetime import date

from django.apps import apps
from django.utils import timezone
from django.utils.text import slugify
from wagtail.models import Page

from governance import permissions
from governance.documents import approval_status
from governance.documents.pages import GovernedPage
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor
from governance.models import CLOSED, Appointment, Body, Document, Edition, Person, Pin, Post, Submission
from governance.models.redaction.reader import Reading, held
from governance.signals import record_changed
from governance.states import EditionState
from signpost.errors import ErrorDetail

_BETWEEN_YEARS = re.compile(r"[/–—]")


def create_document(
    *,
    title: str,
    slug: str,
    kind: Document.Kind,
    overseen_by: Body,
    by: Actor,
    summary: str = "",
    review_months: int | None = None,
) -> Document:
    """A document that will be written anew every few years; its editions hold the text."""
    with chain.writing():
        raise_if_errors(refusals_of_document(slug=slug, overseen_by=overseen_by, by=by))
        document = Document(
            title=title, slug=slug, kind=kind, overseen_by=overseen_by, summary=summary, review_months=review_months
        )
        return chain.keep(document, action="document.created", by=by)


def refusals_of_document(*, slug: str, overseen_by: Body | None = None, by: Actor | None = None) -> list[str]:
    """Why there can be no such document, or why `by` may not enter it: the lead officer of the body that
    oversees it does, or a command."""
    reasons: list[str] = []
    if isinstance(by, Person) and overseen_by is not None:
        reasons += permissions.lacks(by, post=Post.LEAD_OFFICER, body=overseen_by, on=timezone.localdate())
    if Document.objects.filter(slug=slug).exists():
        reasons.append(
            ErrorDetail(
                f"A document with the slug “{slug}” already exists. Choose a different slug.",
                code="document_slug_taken",
            )
        )
    return reasons


def amend_document(
    *,
    document: Document,
    title: str,
    overseen_by: Body,
    by: Person,
    summary: str = "",
    review_months: int | None = None,
) -> Document:
    """Puts right what is said of a document, or gives it to the body that oversees it from now on. Its address stays."""
    with chain.writing():
        document = Document.objects.select_for_update().get(pk=document.pk)
        raise_if_errors(refusals_to_amend_document(document=document, by=by, overseen_by=overseen_by))
        document.title, document.summary = title, summary
        document.overseen_by, document.review_months = overseen_by, review_months
        chain.keep(document, action="document.amended", by=by)
        for pk in document.editions.order_by("pk").values_list("pk", flat=True):
            record_changed.send(sender=Edition, pk=pk)
        return document


def refusals_to_amend_document(*, document: Document, by: Person, overseen_by: Body | None = None) -> list[str]:
    """Why `by` does not put it right: the lead officer of the body that oversees it does. A clerk of a body that has none
    appoints one, also to give its documents to the body that takes its place."""
    reasons = permissions.lacks(by, post=Post.LEAD_OFFICER, body=document.overseen_by, on=timezone.localdate())
    private = Submission.objects.filter(passage__edition__document=document, access__in=CLOSED)
    if overseen_by and overseen_by != document.overseen_by and private.exists():
        reasons.append(
            ErrorDetail(
                f"This document contains exempt or confidential text, which everyone at the {overseen_by} would "
                "then be able to read. Create a new document for that body instead.",
                code="document_has_exempt_text",
            )
        )
    return reasons


def create_edition(
    *,
    document: Document,
    slug: str,
    title: str,
    by: Actor,
    title_stated: bool = True,
    page: Page | None = None,
    predecessor: Edition | None = None,
    period: str = "",
    period_ends: date | None = None,
    provenance: Edition.Provenance = Edition.Provenance.OURS,
    source: str = "",
) -> Edition:
    """An edition to be drafted, on its page if that exists yet."""
    with chain.writing():
        raise_if_errors(refusals(document=document, slug=slug, page=page, predecessor=predecessor))
        edition = Edition(
            document=document,
            slug=slug,
            title=title,
            title_stated=title_stated,
            page_id=page.pk if page else None,
            predecessor=predecessor,
            period=period,
            period_ends=period_ends,
            provenance=provenance,
            source=source,
        )
        chain.keep(edition, action="edition.created", by=by)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def refusals(
    *, document: Document, slug: str, page: Page | None = None, predecessor: Edition | None = None
) -> list[str]:
    """Why there can be no such edition of `document`."""
    reasons: list[str] = []
    if document.editions.filter(slug=slug).exists():
        reasons.append(
            ErrorDetail(f"{document} already has an edition with the slug “{slug}”.", code="edition_slug_taken")
        )
    if page and Edition.objects.filter(page_id=page.pk).exists():
        reasons.append(
            ErrorDetail("That page belongs to another edition. Each edition needs its own page.", code="page_in_use")
        )
    if predecessor and predecessor.document_id != document.pk:
        reasons.append(
            ErrorDetail("The previous edition must belong to the same document.", code="predecessor_of_other_document")
        )
    return reasons


def begin_edition(
    *,
    document: Document,
    title: str,
    period: str,
    by: Person,
    period_ends: date | None = None,
    copy_current: bool = False,
) -> Edition:
    """Create a draft edition and its page. It follows the document's latest adopted edition.

    The page is empty, unless `copy_current` is set and `current_text` finds a text to start from.
    """
    with chain.writing():
        raise_if_errors(refusals_to_begin(by=by, document=document, period=period))
        slug = _free_address(document, period)
        predecessor = document.editions.filter(state__in=approval_status.BEGUN).order_by("pk").last()
        source = current_text(document) if copy_current else None
        return create_edition(
            document=document,
            slug=slug,
            title=title,
            by=by,
            page=_create_page(document, title=title, slug=f"{document.slug}-{slug}", by=by, source=source),
            predecessor=predecessor,
            period=period,
            period_ends=period_ends,
        )


def current_text(document: Document) -> GovernedPage | None:
    """Return the approved text of the edition in force, or None if there is none or any of it is not public."""
    current = document.editions.filter(state=EditionState.IN_FORCE).order_by("pk").last()
    pin = approval_status.public_pin(current) if current else None
    if pin is None or pin.revision is None:
        return None
    # A copy would put redacted text back in front of readers.
    reading = Reading()
    is_redacted = reading.redact(Pin.objects.get(pk=pin.pk)).html != held(pin, "html")
    if is_redacted or pin.files.filter(sha256__in=reading.hidden.files).exists():
        return None
    return pin.revision.as_object()


def refusals_to_begin(*, by: Person, document: Document | None = None, period: str | None = None) -> list[str]:
    """Why `by` may not begin an edition: of that document, or of any."""
    today = timezone.localdate()
    if document is None:
        leads = Appointment.objects.on(today).filter(person=by, post=Post.LEAD_OFFICER).exists()
        return (
            []
            if leads
            else [
                ErrorDetail(
                    "Only a lead officer can create an edition. You do not currently hold that appointment.",
                    code="not_lead_officer",
                )
            ]
        )
    reasons = permissions.lacks(by, post=Post.LEAD_OFFICER, body=document.overseen_by, on=today)
    if shelf_for(page_model_for(document)) is None:
        reasons.append(
            ErrorDetail(
                "The index page for these documents does not exist yet. Ask the site administrator to run "
                "“manage.py set_up”.",
                code="no_index_page",
            )
        )
    if period is None:
        return reasons
    if not _address_of(period):
        return [
            *reasons,
            ErrorDetail(
                "The period must include letters or numbers, because it is used in the URL.", code="invalid_period"
            ),
        ]
    return reasons + refusals(document=document, slug=_free_address(document, period))


def amend_edition(*, edition: Edition, title: str, period: str, by: Person, period_ends: date | None = None) -> Edition:
    """Puts right what an edition is called and for which time it was written. Its address stays, and so does its text."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals_to_amend_edition(edition=edition, title=title, by=by))
        edition.title, edition.period, edition.period_ends = title, period, period_ends
        chain.keep(edition, action="edition.amended", by=by)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def refusals_to_amend_edition(*, edition: Edition, by: Person, title: str | None = None) -> list[str]:
    """Why it stays as it was typed. What bodies had before them keeps the name under which they decided on it."""
    reasons = permissions.lacks(by, post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
    if title is not None and title != edition.title and edition.passages.exists():
        reasons.append(
            ErrorDetail(
                "The title cannot be changed because this edition has been submitted for approval. You can give "
                "the next edition a different title.",
                code="title_locked",
            )
        )
    return reasons


def _address_of(period: str) -> str:
    """2027/28 is read as 2027-28, not as one number."""
    return slugify(_BETWEEN_YEARS.sub("-", period))


def _free_address(document: Document, period: str) -> str:
    """What was given up or rejected stays at its address, and the next try for the same period has one beside it."""
    slug, number = _address_of(period), 1
    given_up = document.editions.filter(state__in=[EditionState.WITHDRAWN, EditionState.REJECTED])
    taken = set(given_up.values_list("slug", flat=True))
    while (found := slug if number == 1 else f"{slug}-{number}") in taken:
        number += 1
    return found


def page_model_for(document: Document) -> type[GovernedPage]:
    """The kind of page on which editions of the document are written. Raises LookupError if there is none."""
    for model in apps.get_models():
        if issubclass(model, GovernedPage) and model.document_kind == document.kind:
            return model
    raise LookupError(f"No kind of page holds the text of a document of kind {document.kind}.")


def shelf_for(page_model: type[GovernedPage]) -> Page | None:
    """The page under which pages of that kind stand."""
    for parent in page_model.allowed_parent_page_models():
        if found := parent.objects.first():
            return found
    return None


def _create_page(document: Document, *, title: str, slug: str, by: Person, source: GovernedPage | None) -> Page:
    model = page_model_for(document)
    copied = {name: getattr(source, name) for name in model.pinned_fields if name != "title"} if source else {}
    page = model(title=title, slug=slug, live=False, owner=by.user, **copied)
    shelf = shelf_for(model)
    if shelf is None:
        raise LookupError("The index page for these documents does not exist.")
    shelf.add_child(instance=page)
    page.save_revision(user=by.user)
    return page


def place_on_page(*, edition: Edition, page: Page, by: Actor) -> Edition:
    """Says on which page an edition is drafted."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals_to_place(edition=edition, page=page))
        edition.page_id = page.pk
        chain.keep(edition, action="edition.placed", by=by)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def refusals_to_place(*, edition: Edition, page: Page) -> list[str]:
    """Why the edition cannot be drafted on `page`."""
    reasons: list[str] = []
    if edition.state != EditionState.DRAFTING:
        reasons.append(
            ErrorDetail(
                f"The page can only be changed for a draft. The status of {edition} is "
                f"“{edition.get_state_display()}”.",
                code="edition_not_draft",
            )
        )
    if Edition.objects.filter(page_id=page.pk).exclude(pk=edition.pk).exists():
        reasons.append(
            ErrorDetail("That page belongs to another edition. Each edition needs its own page.", code="page_in_use")
        )
    return reasons
