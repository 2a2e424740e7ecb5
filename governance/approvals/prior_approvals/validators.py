"""Rules for the file and details of a document that is already in force."""

from pathlib import PurePath

from django.utils import timezone

from governance.approvals.actions.historic import EARLIEST
from governance.approvals.prior_approvals import selectors
from governance.bodies import record_start
from governance.models import Document, Edition, KeptFile, PriorApproval
from governance.plan.validators import validate_plan_dates
from governance.states import EditionState
from signpost.errors import ErrorDetail

EXTENSIONS = (".pdf", ".docx")
_RECORD_IT_HERE = (
    "For a later approval, select “Start a draft” and submit it. "
    "If another team runs the board, its clerk here then selects “Record their decision”."
)


def validate_document(document: Document) -> list[str]:
    if document.is_discarded:
        return [ErrorDetail("This document has been discarded.", code="document_discarded")]
    if selectors.get_eligible_documents().contains(document):
        return []
    message = (
        f"“{document}” already has a version that is approved or was submitted here. "
        "Start a draft and take it to the boards instead."
    )
    return [ErrorDetail(message, code="already_governed")]


def validate_draft(draft: Edition) -> list[str]:
    if draft.state == EditionState.DRAFTING and not draft.pins.exists():
        return []
    message = "The imported plan has since been shared, submitted or discarded. The lead officer can withdraw this."
    return [ErrorDetail(message, code="draft_moved_on")]


def validate_file_name(name: str) -> list[str]:
    if PurePath(name).suffix.lower() in EXTENSIONS:
        return []
    return [ErrorDetail("Choose a PDF or Word (.docx) file.", code="file_type")]


def validate_file(file: KeptFile) -> list[str]:
    if selectors.is_available(file):
        return validate_file_name(file.name)
    return [ErrorDetail("This file has been redacted or is missing. Upload a clean copy.", code="file_withheld")]


def validate_approved_before_record(approval: PriorApproval) -> list[str]:
    """Check that it was approved before the site's record began, and before that of each body that it names.

    A correction that keeps the published body and date always passes, so that a redacted file can be replaced.
    """
    day = approval.approved_on
    if day is None:
        return []
    accepted = selectors.find_accepted(approval.edition)
    if accepted and accepted.approved_on == day and accepted.approved_by == approval.approved_by:
        return []
    errors = record_start.validate_before_site_record(day)
    for body in selectors.list_named_bodies(approval):
        errors += record_start.validate_before_body_record(body, day)
    if not errors:
        return []
    first = errors[0]
    return [ErrorDetail(f"{first} {_RECORD_IT_HERE}", code=first.code)]


def validate_dates(approval: PriorApproval, kind: str) -> dict[str, str]:
    """Return an error for each date that is wrong, by field."""
    errors: dict[str, str] = {}
    if approved_on := approval.approved_on:
        if approved_on > timezone.localdate():
            errors["approved_on"] = ErrorDetail("The date approved cannot be in the future.", code="date_in_future")
        elif approved_on < EARLIEST:
            errors["approved_on"] = ErrorDetail("Check the year of the date approved.", code="date_too_early")
        elif too_late := validate_approved_before_record(approval):
            errors["approved_on"] = too_late[0]
        elif approval.review_by and approval.review_by <= approved_on:
            message = "The review date must be after the date approved."
            errors["review_by"] = ErrorDetail(message, code="review_before_approval")
    if approval.period_starts and approval.period_ends:
        for error in validate_plan_dates(approval.period_starts, approval.period_ends):
            errors["period_ends"] = error
    elif kind == Document.Kind.ACTION_PLAN:
        missing = "period_ends" if approval.period_starts else "period_starts"
        errors[missing] = ErrorDetail("Enter the action plan’s start and end dates.", code="plan_dates_required")
    return errors
