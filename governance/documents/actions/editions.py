"""Create and amend documents and their editions."""

import re
from datetime import date
from typing import Any

from django.apps import apps
from django.utils import timezone
from django.utils.text import slugify
from wagtail.coreutils import find_available_slug
from wagtail.models import Page

from governance.core import permissions
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.documents import approval_status, renaming
from governance.documents.actions import snapshots
from governance.documents.drafting import comments
from governance.documents.pages import GovernedPage
from governance.exceptions import ActionError, raise_if_errors
from governance.models import CLOSED, Appointment, Body, Document, Edition, Person, Post, Submission
from governance.models.hiding.reader import unredacted
from governance.signals import draft_discarded, edition_copied, record_changed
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
    """Create a document. Its text is held by its editions."""
    with chain.write_transaction():
        raise_if_errors(validate_create_document(slug=slug, overseen_by=overseen_by, by=by))
        document = Document(
            title=title, slug=slug, kind=kind, overseen_by=overseen_by, summary=summary, review_months=review_months
        )
        return chain.save_with_entry(document, action="document.created", by=by)


def validate_create_document(*, slug: str, overseen_by: Body | None = None, by: Actor | None = None) -> list[str]:
    """Check that the slug is free and that a person is the overseeing body's lead officer. Commands need no post."""
    reasons: list[str] = []
    if isinstance(by, Person) and overseen_by is not None:
        reasons += permissions.validate_post(by, post=Post.LEAD_OFFICER, body=overseen_by, on=timezone.localdate())
    return reasons + _validate_slug(slug)


def _validate_slug(slug: str, document: Document | None = None) -> list[str]:
    """Refuse another document's slug. A former one counts, because it still redirects."""
    if all(owner == document for owner in renaming.select_by_any_slug(slug)):
        return []
    message = f"A document with the web address “{slug}” already exists. Choose a different web address."
    return [ErrorDetail(message, code="document_slug_taken")]


def amend_document(
    *,
    document: Document,
    title: str,
    overseen_by: Body,
    by: Person,
    summary: str = "",
    review_months: int | None = None,
) -> Document:
    """Update a document's details or move it to another overseeing body. The slug does not change."""
    with chain.write_transaction():
        document = Document.objects.select_for_update().get(pk=document.pk)
        raise_if_errors(validate_amend_document(document=document, by=by, overseen_by=overseen_by))
        document.title = title
        document.summary = summary
        document.overseen_by = overseen_by
        document.review_months = review_months
        chain.save_with_entry(document, action="document.amended", by=by)
        for pk in document.editions.order_by("pk").values_list("pk", flat=True):
            record_changed.send(sender=Edition, pk=pk)
        return document


def validate_amend_document(*, document: Document, by: Person, overseen_by: Body | None = None) -> list[str]:
    """Check that `by` is the overseeing body's lead officer, and that a move would not expose exempt text.

    If the body has no lead officer, its clerk must appoint one, even to hand its documents to a successor body.
    """
    reasons = permissions.validate_document_lead(document, by)
    private = Submission.objects.filter(passage__edition__document=document, access__in=CLOSED)
    if overseen_by and overseen_by != document.overseen_by and private.exists():
        reasons.append(
            ErrorDetail(
                f"This document contains exempt or confidential text, which everyone at the {overseen_by} would "
                "then be able to read. Create a new document for that board instead.",
                code="document_has_exempt_text",
            )
        )
    return reasons


def rename_document(*, edition: Edition, title: str, slug: str, by: Person) -> Document:
    """Set the name and web address of the edition's document. The former address redirects to the new one."""
    with chain.write_transaction():
        document = Document.objects.select_for_update().get(pk=edition.document_id)
        raise_if_errors(validate_name_choice(edition=edition, by=by) + _validate_slug(slug, document))
        document.title = title
        document.slug = slug
        chain.save_with_entry(document, action="document.renamed", by=by)
        keep_document_name(edition=edition, by=by)
        for pk in document.editions.order_by("pk").values_list("pk", flat=True):
            record_changed.send(sender=Edition, pk=pk)
        return document


def keep_document_name(*, edition: Edition, by: Person) -> Edition:
    """Record that the document's name suits this edition, which ends the offer to rename it."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_name_choice(edition=edition, by=by))
        chain.append_row(edition, action=renaming.NAME_CHOSEN, by=by)
        return edition


def validate_name_choice(*, edition: Edition, by: Person) -> list[str]:
    reasons = permissions.validate_document_lead(edition.document, by)
    if edition.state != EditionState.IN_FORCE:
        reasons.append(ErrorDetail("Only the version in force can give the series its name.", code="not_in_force"))
    if not renaming.can_be_renamed(edition.document):
        message = "An action plan keeps its web address. To change its name, select “Edit document details”."
        reasons.append(ErrorDetail(message, code="plan_keeps_address"))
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
    """Create a draft edition, linked to `page` if given."""
    with chain.write_transaction():
        raise_if_errors(validate_create_edition(document=document, slug=slug, page=page, predecessor=predecessor))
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
        chain.save_with_entry(edition, action="edition.created", by=by)
        if page:
            comments.subscribe(page, page.owner)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def validate_create_edition(
    *, document: Document, slug: str, page: Page | None = None, predecessor: Edition | None = None
) -> list[str]:
    reasons: list[str] = []
    if document.editions.filter(slug=slug).exists():
        reasons.append(
            ErrorDetail(f"{document} already has a version with the web address “{slug}”.", code="edition_slug_taken")
        )
    if page and Edition.objects.filter(page_id=page.pk).exists():
        message = "That page belongs to another draft or document. Each version needs its own page."
        reasons.append(ErrorDetail(message, code="page_in_use"))
    if predecessor and predecessor.document_id != document.pk:
        reasons.append(
            ErrorDetail("The previous version must belong to the same document.", code="predecessor_of_other_document")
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
    provenance: Edition.Provenance = Edition.Provenance.OURS,
) -> Edition:
    """Create a draft edition and its page. It follows the document's latest adopted edition.

    The page is empty, unless `copy_current` is set and `current_text` finds a text to start from.
    `copy_current` also copies the findings of a JSNA or the judgements of a self-evaluation.
    """
    with chain.write_transaction():
        raise_if_errors(validate_begin_edition(by=by, document=document, period=period))
        return create_draft(
            document=document,
            title=title,
            period=period,
            by=by,
            owner=by.user,
            period_ends=period_ends,
            copy_current=copy_current,
            provenance=provenance,
        )


def create_draft(
    *,
    document: Document,
    title: str,
    period: str,
    by: Actor,
    owner: Any,
    period_ends: date | None = None,
    copy_current: bool = False,
    provenance: Edition.Provenance = Edition.Provenance.OURS,
    page: Page | None = None,
) -> Edition:
    """Create the document's next edition, on `page` or a new page of `owner`'s. The caller checks who `by` is."""
    with chain.write_transaction():
        raise_if_errors(_validate_draft(document, period))
        slug = _get_available_slug(document, period)
        predecessor = document.editions.filter(state__in=approval_status.BEGUN).order_by("pk").last()
        if page is None:
            source = current_text(document) if copy_current else None
            page = _create_page(document, title=title, slug=f"{document.slug}-{slug}", owner=owner, source=source)
        comments.subscribe(page, owner)
        edition = create_edition(
            document=document,
            slug=slug,
            title=title,
            by=by,
            page=page,
            predecessor=predecessor,
            period=period,
            period_ends=period_ends,
            provenance=provenance,
        )
        if copy_current:
            edition_copied.send(sender=Edition, edition=edition, by=by)
        return edition


def current_text(document: Document) -> GovernedPage | None:
    """Return the approved text of the edition in force, or None if there is none or any of it is not public."""
    current = document.editions.filter(state=EditionState.IN_FORCE).order_by("pk").last()
    pin = approval_status.public_pin(current) if current else None
    if pin is None or pin.revision is None:
        return None
    # A copy would put redacted text back in front of readers.
    if snapshots.has_redactions(pin):
        return None
    return pin.revision.as_object()


def validate_begin_edition(*, by: Person, document: Document | None = None, period: str | None = None) -> list[str]:
    """Check that `by` may start an edition of `document`, or of any document if it is None."""
    if document is not None:
        return permissions.validate_document_lead(document, by) + _validate_draft(document, period)
    if Appointment.objects.on(timezone.localdate()).filter(person=by, post=Post.LEAD_OFFICER).exists():
        return []
    message = "Only a lead officer can start a draft. You do not currently hold that appointment."
    return [ErrorDetail(message, code="not_lead_officer")]


def _validate_draft(document: Document, period: str | None) -> list[str]:
    reasons: list[str] = []
    try:
        page_model = page_model_for(document)
    except LookupError:
        message = f"A document of the type “{document.get_kind_display()}” cannot be drafted on this site."
        return [ErrorDetail(message, code="no_page_type")]
    if get_index_page(page_model) is None:
        reasons.append(
            ErrorDetail(
                "The index page for these documents does not exist yet. Ask the site administrator to run "
                "“signpost set_up”.",
                code="no_index_page",
            )
        )
    if period is None:
        return reasons
    if not _slugify_period(period):
        return [
            *reasons,
            ErrorDetail(
                "The period must include letters or numbers, because it is used in the URL.", code="invalid_period"
            ),
        ]
    return reasons + validate_create_edition(document=document, slug=_get_available_slug(document, period))


def amend_edition(*, edition: Edition, title: str, period: str, by: Person, period_ends: date | None = None) -> Edition:
    """Update an edition's title and period. Its slug and text do not change."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_amend_edition(edition=edition, title=title, period=period, by=by))
        edition.title = title
        edition.period = period
        edition.period_ends = period_ends
        chain.save_with_entry(edition, action="edition.amended", by=by)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def rename_first_draft(*, edition: Edition, title: str, by: Actor) -> None:
    """Give a document, its first draft and the draft's page one new title. The caller checks who `by` is."""
    with chain.write_transaction():
        if edition.page is None or edition.predecessor_id or edition.passages.exists():
            raise ActionError([ErrorDetail("The title cannot be changed after submission.", code="title_locked")])
        page = edition.page.specific.get_latest_revision_as_object()
        page.title = edition.title = edition.document.title = title
        page.save_revision(user=by.user if isinstance(by, Person) else None)
        chain.save_with_entry(edition.document, action="document.amended", by=by)
        chain.save_with_entry(edition, action="edition.amended", by=by)


def mark_discarded(*, edition: Edition, reason: str, by: Person) -> None:
    """Hide a draft and its page, and free its slug. The caller checks who `by` is."""
    with chain.write_transaction():
        edition.state = EditionState.DISCARDED
        edition.slug = f"discarded-edition-{edition.pk}"
        chain.save_with_entry(edition, action="edition.discarded", by=by, why=reason)
        if page := edition.page:
            # Page.save() would announce the new slug, and so redirect the old URL.
            page.slug = edition.slug
            Page.objects.filter(pk=page.pk).update(slug=page.slug, url_path=page.set_url_path(page.get_parent()))
            draft_discarded.send(sender=Edition, page=page)


def validate_amend_edition(
    *, edition: Edition, by: Person, title: str | None = None, period: str | None = None
) -> list[str]:
    """Check the user's post. Submitting locks the title and period, so that they match the boards' decisions."""
    reasons = permissions.validate_document_lead(edition.document, by)
    if edition.page_id is None and edition.prior_approvals.exists():
        message = "This was added as already in force. Select “Read, correct or withdraw it” to change its details."
        reasons.append(ErrorDetail(message, code="needs_second_officer"))
    if title is not None and title != edition.title and edition.passages.exists():
        reasons.append(
            ErrorDetail(
                "The title cannot be changed because this version has been submitted for approval. You can give "
                "the next version a different title.",
                code="title_locked",
            )
        )
    if period is not None and period != edition.period and edition.state != EditionState.DRAFTING and edition.page_id:
        message = "The period is on the cover that the boards approve, so it can only be changed in a draft."
        reasons.append(ErrorDetail(message, code="period_locked"))
    return reasons


def _slugify_period(period: str) -> str:
    """Return a slug that keeps the years apart: 2027/28 becomes 2027-28."""
    return slugify(_BETWEEN_YEARS.sub("-", period))


@unredacted()
def _get_available_slug(document: Document, period: str) -> str:
    """Return the period's slug, with a numeric suffix if a withdrawn or rejected edition already has it."""
    slug = _slugify_period(period)
    number = 1
    abandoned = document.editions.filter(state__in=[EditionState.WITHDRAWN, EditionState.REJECTED])
    taken = set(abandoned.values_list("slug", flat=True))
    while (candidate := slug if number == 1 else f"{slug}-{number}") in taken:
        number += 1
    return candidate


def get_page_models() -> dict[str, type[GovernedPage]]:
    """Return the page model for each kind of document that can be drafted."""
    return {model.document_kind: model for model in apps.get_models() if issubclass(model, GovernedPage)}


def page_model_for(document: Document) -> type[GovernedPage]:
    """Return the page model for the document's editions. Raises LookupError if there is none."""
    if model := get_page_models().get(document.kind):
        return model
    raise LookupError(f"There is no page model for documents of kind {document.kind}.")


def get_index_page(page_model: type[GovernedPage]) -> Page | None:
    """Return the parent page for pages of this type, or None."""
    for parent in page_model.allowed_parent_page_models():
        if index_page := parent.objects.first():
            return index_page
    return None


def _create_page(document: Document, *, title: str, slug: str, owner: Any, source: GovernedPage | None) -> Page:
    model = page_model_for(document)
    copied = {name: getattr(source, name) for name in model.pinned_fields if name != "title"} if source else {}
    index_page = get_index_page(model)
    if index_page is None:
        raise LookupError("The index page for these documents does not exist.")
    page = model(title=title, slug=find_available_slug(index_page, slug), live=False, owner=owner, **copied)
    index_page.add_child(instance=page)
    page.save_revision(user=owner)
    return page
