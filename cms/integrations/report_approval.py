"""Connect Local Offer reports to governance: create draft editions and report their approval status."""

from collections.abc import Iterable, Iterator
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.text import slugify
from wagtail.models import Page

from cms.models import EditionPage, StrategiesPage
from governance.core.ledger.actors import System
from governance.documents import approval_status
from governance.documents.actions import editions
from governance.documents.drafting.actions import send_to_lead
from governance.exceptions import ActionError
from governance.models import Document, Edition
from governance.signals import draft_discarded
from governance.states import EditionState
from localoffer.exceptions import ActionError as LocalOfferError
from localoffer.models import AnnualReport, ShortBreaksStatement
from localoffer.reports import governance_port
from localoffer.reports.governance_port import ApprovalStatus
from signpost.dates import format_date
from signpost.exports.outline import Bullets, Heading, Outline, Paragraph, Part, Table

# The system creates the draft, and the document's lead officer submits it.
BY = System("local-offer")


def register() -> None:
    governance_port.register(GovernanceBoards())
    draft_discarded.connect(_unlink_draft)


def _unlink_draft(page: Page, **kwargs: Any) -> None:
    """Let the report have another draft."""
    for model in (AnnualReport, ShortBreaksStatement):
        for report in model.objects.filter(page=page):
            report.page = None
            report.save(update_fields=["page"])


class GovernanceBoards:
    """Implements `localoffer.reports.governance_port.Boards`."""

    @transaction.atomic
    def place(
        self, kind: str, period: str, paper: Outline, by: AbstractBaseUser, *, follows: Page | None = None
    ) -> Page:
        """Create a draft edition, with its page, for the document of this kind. Raises the Local Offer's ActionError.

        If the period has a draft that has not been submitted, its text is replaced.
        Once adopted, it supersedes the edition whose page is `follows`.
        """
        document = Document.objects.filter(kind=kind).order_by("pk").first()
        index_page = StrategiesPage.objects.first()
        if document is None or index_page is None:
            name = Document.Kind(kind).label
            raise LocalOfferError(
                f"There is no “{name}” document yet. Ask a lead officer to add one in the Governance menu.",
                code="draft_not_created",
            )
        model = editions.page_model_for(document)
        slug = slugify(period.replace("/", "-"))
        unsubmitted = document.editions.filter(slug=slug, state=EditionState.DRAFTING).first()
        if unsubmitted and unsubmitted.page:
            return _replace_text(unsubmitted.page.specific, paper, by)
        page = model(title=paper.title, slug=f"{document.slug}-{slug}", live=False, owner=by)
        assert isinstance(page, EditionPage)
        _set_text(page, paper)
        if errors := editions.validate_create_edition(document=document, slug=slug):
            raise LocalOfferError(" ".join(errors), code="draft_not_created")
        index_page.add_child(instance=page)
        page.save_revision(user=by)
        try:
            editions.create_edition(
                document=document,
                slug=slug,
                title=paper.title,
                by=BY,
                page=page,
                period=period,
                predecessor=document.editions.filter(page=follows).first() if follows else None,
            )
        except ActionError as error:
            raise LocalOfferError(str(error), code="draft_not_created") from error
        return page

    def send(self, page: Page, by: AbstractBaseUser) -> bool:
        try:
            send_to_lead(edition=Edition.objects.get(page_id=page.pk), by=by)
        except ActionError:
            return False
        return True

    def standing(self, page: Page) -> ApprovalStatus:
        edition = Edition.objects.filter(page_id=page.pk).select_related("document").first()
        if edition is None:
            return ApprovalStatus("")
        progress_url = reverse("drafts:progress", args=[edition.pk])
        if edition.state == EditionState.DRAFTING:
            return ApprovalStatus(f"{edition.status_label}.", progress_url=progress_url)
        if pin := approval_status.public_pin(edition):
            # The page that shows this may have been edited since.
            words = f"The version of {format_date(timezone.localdate(pin.pinned_at))} was approved."
            return ApprovalStatus(words, edition.get_absolute_url(), progress_url)
        if edition.state == EditionState.IN_GOVERNANCE:
            return ApprovalStatus("Awaiting approval.", progress_url=progress_url)
        return ApprovalStatus("", progress_url=progress_url)


def _set_text(page: EditionPage, paper: Outline) -> None:
    page.summary = paper.summary
    page.body = page.body.stream_block.to_python(list(_to_blocks(paper.printed_parts)))


def _replace_text(page: EditionPage, paper: Outline, by: AbstractBaseUser) -> Page:
    lock = page.get_lock()
    if (lock and lock.for_user(by)) or not page.permissions_for_user(by).can_edit():
        raise LocalOfferError("You cannot change the draft for approval. Ask its lead officer.", code="draft_locked")
    draft = page.get_latest_revision_as_object()
    _set_text(draft, paper)
    draft.save_revision(user=by, log_action=True)
    return page


def _to_blocks(parts: Iterable[Part]) -> Iterator[dict[str, Any]]:
    """Convert parts to StreamField blocks. Top-level headings and tables get a block each; the rest becomes rich
    text.
    """
    text: list[SafeString] = []
    for part in parts:
        if isinstance(part, Table) or (isinstance(part, Heading) and part.level == 2):
            yield from _paragraph(text)
            text = []
            yield _table(part) if isinstance(part, Table) else {"type": "heading", "value": part.text}
        else:
            text.append(_to_html(part))
    yield from _paragraph(text)


def _paragraph(text: list[SafeString]) -> Iterator[dict[str, Any]]:
    if text:
        yield {"type": "paragraph", "value": "".join(text)}


def _to_html(part: Part) -> SafeString:
    match part:
        case Heading(text):
            return format_html("<h3>{}</h3>", text)
        case Bullets(lines):
            return format_html("<ul>{}</ul>", format_html_join("", "<li>{}</li>", ((line,) for line in lines)))
        case Paragraph(text, label) if label:
            return format_html("<p><b>{}: </b>{}</p>", label, text)
        case Paragraph(text):
            return format_html("<p>{}</p>", text)
    raise ValueError(f"A part of kind “{part.kind}” cannot be rich text.")


def _table(table: Table) -> dict[str, Any]:
    value = {
        "columns": [{"type": "text", "heading": column} for column in table.columns],
        "rows": [{"values": list(row)} for row in table.rows],
        "caption": table.caption,
    }
    return {"type": "table", "value": value}
