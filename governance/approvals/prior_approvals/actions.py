"""Add, check, correct and withdraw a document that is already in force."""

import re
from itertools import count
from pathlib import PurePath
from typing import Any

from django.urls import reverse
from django.utils import timezone
from django.utils.text import slugify

from governance.approvals.actions.historic import EARLIEST, import_edition
from governance.approvals.prior_approvals import permissions, selectors
from governance.approvals.prior_approvals.permissions import list_checkers
from governance.approvals.prior_approvals.selectors import list_named_bodies
from governance.bodies import record_start
from governance.core.emails import absolute_url, get_safe_name, notify, quote_name
from governance.core.ledger import chain
from governance.core.permissions import holders, monitoring_officers, validate_document_lead
from governance.documents.actions.editions import create_document, mark_discarded
from governance.exceptions import raise_if_errors, validate_reason
from governance.models import Document, Edition, KeptFile, Person, PlanYear, Post, PriorApproval
from governance.plan.actions import years
from governance.plan.validators import validate_fields, validate_plan_dates
from governance.signals import record_changed
from governance.states import EditionState
from signpost.errors import ErrorDetail

EXTENSIONS = (".pdf", ".docx")
_RECORD_IT_HERE = (
    "For a later approval, select “Start a draft” and submit it. "
    "If another team runs the board, its clerk here then selects “Record their decision”."
)
State = PriorApproval.State
_SOURCE = "The council’s earlier records"


def add_document(
    *, document: Document, file: KeptFile, by: Person, draft: Edition | None = None, **details: Any
) -> PriorApproval:
    """Send a document for a second officer to check, creating `document` if it is unsaved.

    `details` are those in `PriorApproval.DETAIL_FIELDS`. Accepting it also publishes the plan of `draft`.
    """
    with chain.write_transaction():
        if not document.pk:
            document = create_document(
                title=document.title,
                slug=document.slug,
                kind=Document.Kind(document.kind),
                overseen_by=document.overseen_by,
                by=by,
            )
        raise_if_errors(validate_add(document=document, by=by))
        return _send(PriorApproval(document=document, edition=draft, file=file), details, by)


def validate_add(*, document: Document, by: Person) -> list[str]:
    return validate_document_lead(document, by) + validate_document(document) + _validate_none_open(document)


def correct_document(
    *, approval: PriorApproval, reason: str, by: Person, file: KeptFile | None = None, **details: Any
) -> PriorApproval:
    """Send a corrected version for checking. The file and details stay the same unless given."""
    with chain.write_transaction():
        approval = PriorApproval.objects.get(pk=approval.pk)
        raise_if_errors(validate_correct(approval=approval, by=by) + validate_reason(reason))
        corrected = PriorApproval(
            document=approval.document,
            edition=approval.edition,
            file=file or approval.file,
            is_correction=approval.edition is not None and approval.draft is None,
            reason=reason,
        )
        if approval.is_open:
            _set_state(approval, State.REPLACED, by)
        return _send(corrected, get_details(approval) | details, by)


def get_details(approval: PriorApproval) -> dict[str, Any]:
    """Return the details to correct. An edition's may have changed since acceptance, for example at a review."""
    details = {name: getattr(approval, name) for name in PriorApproval.DETAIL_FIELDS}
    if approval.is_accepted:
        details |= {name: getattr(approval.edition, name) for name in PriorApproval.EDITION_FIELDS}
    return details


def validate_correct(*, approval: PriorApproval, by: Person) -> list[str]:
    errors = validate_document_lead(approval.document, by) + _validate_state(approval, *PriorApproval.CURRENT)
    if approval.is_accepted:
        errors += _validate_none_open(approval.document)
    return errors


def accept_document(*, approval: PriorApproval, by: Person, source: str = _SOURCE, excerpt: str = "") -> PriorApproval:
    """Publish the document as its edition in force, or publish a correction to it.

    `source` and `excerpt` are passed to `import_edition`.
    """
    with chain.write_transaction():
        approval = PriorApproval.objects.get(pk=approval.pk)
        raise_if_errors(validate_accept(approval=approval, by=by))
        for previous in approval.document.prior_approvals.filter(state=State.ACCEPTED):
            _set_state(previous, State.REPLACED, by)
        if draft := approval.draft:
            approval.edition = _replace_draft(approval, draft, source, by)
        approval.edition = approval.edition or _create_edition(approval, source, excerpt, by)
        _copy_details(approval, approval.edition, by)
        _save_check(approval, State.ACCEPTED, by)
        notify_published(approval)
        return approval


def validate_accept(*, approval: PriorApproval, by: Person) -> list[str]:
    errors = validate_return(approval=approval, by=by) + validate_file(approval.file)
    errors += _validate_approved_before_record(approval)
    if approval.draft:
        errors += validate_draft(approval.draft)
    if approval.edition_id is None or approval.draft:
        errors += validate_document(approval.document)
    return errors


def return_document(*, approval: PriorApproval, reason: str, by: Person) -> PriorApproval:
    with chain.write_transaction():
        approval = PriorApproval.objects.get(pk=approval.pk)
        raise_if_errors(validate_return(approval=approval, by=by) + validate_reason(reason))
        approval.closing_reason = reason
        return _save_check(approval, State.RETURNED, by)


def validate_return(*, approval: PriorApproval, by: Person) -> list[str]:
    return _validate_state(approval, State.SENT) or permissions.validate_checker(approval, by)


def withdraw_document(*, approval: PriorApproval, reason: str, by: Person) -> PriorApproval:
    """Withdraw one version. If it is the accepted one, its edition leaves the public site."""
    with chain.write_transaction():
        approval = PriorApproval.objects.get(pk=approval.pk)
        raise_if_errors(validate_withdraw(approval=approval, by=by) + validate_reason(reason))
        if approval.is_accepted and (edition := approval.edition):
            for correction in selectors.get_open().filter(edition=edition):
                _set_state(correction, State.WITHDRAWN, by)
            edition.state = EditionState.WITHDRAWN
            chain.save_with_entry(edition, action="edition.withdrawn", by=by)
            record_changed.send(sender=Edition, pk=edition.pk)
        if draft := approval.draft:
            _unlink_draft(approval, draft, by)
        approval.closing_reason = reason
        return _set_state(approval, State.WITHDRAWN, by)


def validate_withdraw(*, approval: PriorApproval, by: Person) -> list[str]:
    errors = validate_document_lead(approval.document, by) + _validate_state(approval, *PriorApproval.CURRENT)
    if approval.is_accepted and approval.edition and approval.edition.state != EditionState.IN_FORCE:
        message = "This document is no longer in force. You can correct it, or ask the monitoring officer to redact it."
        errors.append(ErrorDetail(message, code="not_in_force"))
    return errors


def _send(approval: PriorApproval, details: dict[str, Any], by: Person) -> PriorApproval:
    for name, value in details.items():
        if name not in PriorApproval.DETAIL_FIELDS:
            raise TypeError(f"{name} is not one of PriorApproval.DETAIL_FIELDS.")
        setattr(approval, name, value)
    approval.sent_by = by
    approval.sent_on = timezone.localdate()
    raise_if_errors(validate_fields(approval) + validate_file(approval.file))
    raise_if_errors(list(validate_dates(approval, approval.document.kind).values()))
    _set_state(approval, State.SENT, by)
    notify_sent(approval)
    return approval


def _save_check(approval: PriorApproval, state: State, by: Person) -> PriorApproval:
    approval.checked_by = by
    approval.checked_on = timezone.localdate()
    _set_state(approval, state, by)
    notify_checked(approval)
    return approval


def _set_state(approval: PriorApproval, state: State, by: Person) -> PriorApproval:
    approval.state = state
    return chain.save_with_entry(approval, action=f"priorapproval.{state}", by=by)


def _create_edition(approval: PriorApproval, source: str, excerpt: str, by: Person) -> Edition:
    document = approval.document
    edition = import_edition(
        document=document,
        slug=_choose_slug(approval),
        title=approval.title,
        state=EditionState.IN_FORCE,
        source=source,
        excerpt=excerpt,
        by=by,
    )
    # Redacting, erasing or holding the edition must also reach the versions that were never accepted.
    for earlier in document.prior_approvals.filter(edition=None).exclude(pk=approval.pk):
        earlier.edition = edition
        chain.save_with_entry(earlier, action="priorapproval.linked", by=by)
    for draft in document.editions.filter(state=EditionState.DRAFTING):
        draft.predecessor = edition
        chain.save_with_entry(draft, action="edition.amended", by=by)
    return edition


def _replace_draft(approval: PriorApproval, draft: Edition, source: str, by: Person) -> Edition:
    """Create the edition in force, and move the draft's plan to it."""
    year = PlanYear.objects.get(edition=draft)
    _unlink_draft(approval, draft, by)
    mark_discarded(edition=draft, reason="Its plan was accepted as already approved.", by=by)
    year.edition = _create_edition(approval, source, "", by)
    chain.save_with_entry(year, action="planyear.changed", by=by)
    return year.edition


def _unlink_draft(approval: PriorApproval, draft: Edition, by: Person) -> None:
    """Leave the draft with no versions to check. The caller saves `approval`."""
    approval.edition = None
    for earlier in draft.prior_approvals.exclude(pk=approval.pk):
        earlier.edition = None
        chain.save_with_entry(earlier, action="priorapproval.linked", by=by)


def _choose_slug(approval: PriorApproval) -> str:
    stem = slugify(re.sub(r"\W", "-", approval.period)) or "first"
    taken = {edition.slug for edition in approval.document.editions.all()}
    if stem not in taken:
        return stem
    numbered = (f"{stem}-{number}" for number in count(2))
    return next(slug for slug in numbered if slug not in taken)


def _copy_details(approval: PriorApproval, edition: Edition, by: Person) -> None:
    document = edition.document
    is_named_after_file = document.prior_approvals.filter(title=document.title).exists()
    if is_named_after_file and document.title != approval.title and edition.state == EditionState.IN_FORCE:
        document.title = approval.title
        chain.save_with_entry(document, action="document.amended", by=by)
    for name in PriorApproval.EDITION_FIELDS:
        setattr(edition, name, getattr(approval, name))
    edition.effective_on = approval.approved_on
    chain.save_with_entry(edition, action="edition.amended", by=by)
    if document.kind == Document.Kind.ACTION_PLAN and approval.period_starts and approval.period_ends:
        years.save_existing_plan(edition=edition, starts_on=approval.period_starts, ends_on=approval.period_ends, by=by)
    record_changed.send(sender=Edition, pk=edition.pk)


def _validate_state(approval: PriorApproval, *allowed: State) -> list[str]:
    if approval.state in allowed:
        return []
    return [ErrorDetail(f"The status of this version is now “{approval.get_state_display()}”.", code="version_closed")]


def _validate_none_open(document: Document) -> list[str]:
    if not selectors.get_open().filter(document=document).exists():
        return []
    message = f"A version of “{document}” has already been sent for checking. Correct or withdraw that one."
    return [ErrorDetail(message, code="already_sent")]


def notify_sent(approval: PriorApproval) -> None:
    name = quote_name(approval, "a document")
    message = f"A lead officer has added {name} as already in force. Check it, then accept or return it:"
    notify(list_checkers(approval), f"Check {name} before it is published", f"{message}\n\n{_get_url(approval)}")


def notify_checked(approval: PriorApproval) -> None:
    name = quote_name(approval, "Your document")
    if approval.is_accepted:
        subject = f"{name} was accepted"
        message = "The document that you sent for checking is now public:"
    else:
        subject = f"{name} was returned"
        message = "Read the reason, then correct the document or withdraw it:"
    notify([approval.sent_by], subject, f"{message}\n\n{_get_url(approval)}")


def notify_published(approval: PriorApproval) -> None:
    """Email the monitoring officer, and the chairs of the responsible board and of any body named as approving it."""
    people = set(monitoring_officers())
    for body in [approval.document.overseen_by, *list_named_bodies(approval)]:
        people.update(holders(post=Post.CHAIR, body=body, on=timezone.localdate()))

    name = quote_name(approval, "A document")
    if approval.is_correction:
        subject = f"{name}, which is published as already approved, was corrected"
    else:
        subject = f"{name} was published as already approved"
    paragraphs = [f"{subject}. Two officers checked it. No board has considered it in Signpost."]
    if get_safe_name(approval, column="approved_by"):
        paragraphs.append(f"Its public page says that it was {approval.description}.")
    paragraphs.append("If it was not approved, ask the lead officer to withdraw it. See the file and details:")
    paragraphs.append(_get_url(approval))
    notify(people, subject, "\n\n".join(paragraphs))


def _get_url(approval: PriorApproval) -> str:
    return absolute_url(reverse("governance_admin:prior-approval", args=[approval.pk]))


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


def _validate_approved_before_record(approval: PriorApproval) -> list[str]:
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
        elif too_late := _validate_approved_before_record(approval):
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
