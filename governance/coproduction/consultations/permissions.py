"""Decide whether a draft can be circulated, and whether a link to it still works."""

from collections.abc import Collection
from dataclasses import dataclass

from django.db.models import Q, QuerySet
from wagtail.models import Page

from governance.core.redaction.permissions import restricted_pages
from governance.documents.actions import snapshots
from governance.models import CLOSED, Consultation, Edition, Passage, Pin, PinnedFile, Reviewer
from governance.models.hiding import cleaned_copies
from governance.models.hiding.hidden import withheld_parts
from governance.models.hiding.matching import normalize_text, split_paragraphs
from governance.models.hiding.reader import as_the_public, stored_value
from governance.models.hiding.related_rows import by_kind
from signpost.database.erasure import ERASED
from signpost.dates import format_date
from signpost.errors import ErrorDetail

EXEMPT = ErrorDetail("This draft is exempt or confidential, so it cannot be shared by link.", code="edition_exempt")
REDACTED = ErrorDetail("Part of this draft is redacted, so it cannot be shared by link.", code="edition_redacted")
NOT_CLEANED = ErrorDetail(
    "The draft still has everything that is in its redacted copy. The lead officer must first take the private "
    "information out of the draft.",
    code="draft_not_cleaned",
)


def validate_shareable(edition: Edition) -> list[str]:
    return validate_each_shareable([edition])[edition]


def validate_each_shareable(editions: Collection[Edition]) -> dict[Edition, list[str]]:
    is_exempt = (
        Q(submissions__access__in=CLOSED)
        | Q(submissions__agenda_items__access__in=CLOSED)
        | Q(submissions__pin__papers__access__in=CLOSED)
    )
    exempt_ids = set(Passage.objects.filter(is_exempt, edition__in=editions).values_list("edition", flat=True))
    return {edition: [EXEMPT] if edition.pk in exempt_ids else _validate_not_redacted(edition) for edition in editions}


def _validate_not_redacted(edition: Edition) -> list[str]:
    if edition.page_id not in restricted_pages():
        return []
    # A redacted copy that was only circulated leaves the draft free to be cleaned and shared again.
    parts = withheld_parts()
    submitted = edition.pins.filter(~Pin.WORKING_COPY, pk__in=by_kind(parts).get("pin", ()))
    is_untitled = {"", "title"} & parts.get(f"document:{edition.document_id}", {}).keys()
    if is_untitled or f"edition:{edition.pk}" in parts or submitted.exists():
        return [REDACTED]
    return []


def get_redacted_copies() -> QuerySet[Pin]:
    """Return the snapshots of workshops, circulations and consultations that are redacted, and not yet erased."""
    redacted = by_kind(withheld_parts()).get("pin", ())
    return Pin.objects.filter(Pin.WORKING_COPY, pk__in=redacted).exclude(html=ERASED)


def validate_cleaned(edition: Edition) -> list[str]:
    for copy in get_redacted_copies().filter(edition=edition):
        if not find_removed_content(copy):
            return [NOT_CLEANED]
    return []


def validate_links(consultation: Consultation) -> list[str]:
    """Return the reason that none of a circulation's links work, if there is one. It is for officers only."""
    if not consultation.is_private:
        return [ErrorDetail("A public consultation has no reviewers.", code="not_circulation")]
    if not consultation.is_open:
        ended_on = format_date(consultation.cancelled_on or consultation.closes_on)
        return [ErrorDetail(f"This circulation ended on {ended_on}.", code="circulation_ended")]
    return validate_copy(consultation)


def validate_copy(consultation: Consultation) -> list[str]:
    """Return an error if the circulated copy is exempt or redacted."""
    if errors := validate_shareable(consultation.edition):
        return errors
    with as_the_public():
        pin = Pin.objects.select_related("consultation").get(pk=consultation.pin_id)
        return [] if snapshots.is_fully_readable(pin) and not pin.consultation.is_withheld else [REDACTED]


def can_review(reviewer: Reviewer) -> bool:
    return not reviewer.is_revoked and not validate_links(reviewer.consultation)


def can_read_answers(reviewer: Reviewer) -> bool:
    """Return whether the link shows answers once they are sent. Unlike `can_review()`, this outlasts the closing date."""
    circulation = reviewer.consultation
    if reviewer.is_revoked or circulation.cancelled_on:
        return False
    return not validate_copy(circulation)


@dataclass(frozen=True, slots=True)
class RemovedContent:
    """`paragraphs` includes the title, if that has changed."""

    paragraphs: list[str]
    files: list[PinnedFile]

    def __bool__(self) -> bool:
        return bool(self.paragraphs or self.files)


def find_removed_content(copy: Pin) -> RemovedContent:
    """Return the parts of the copy that are in neither the current draft nor a cleaned copy."""
    draft = Page.objects.get(pk=copy.edition.page_id).get_latest_revision_as_object()

    kept_text = normalize_text(f"{draft.title} {draft.readable_html()} {cleaned_copies.get_cleared_text(copy.pk)}")
    paragraphs = [stored_value(copy, "title"), *split_paragraphs(stored_value(copy, "html"))]
    removed = [paragraph for paragraph in paragraphs if normalize_text(paragraph).strip() not in kept_text]

    kept_hashes = [file.sha256 for file in draft.attachments()]
    files = copy.files.exclude(sha256__in=kept_hashes).exclude(pk__in=cleaned_copies.list_cleared_files([copy.pk]))
    return RemovedContent(removed, list(files))
