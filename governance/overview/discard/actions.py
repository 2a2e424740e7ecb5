"""Discard a draft, document or meeting that was made by accident.

Nothing is deleted. The models' default managers leave discarded rows out, and the audit trail still reads them.
"""

from collections.abc import Iterator
from typing import Any

from django.db.models import Q

from governance.core.ledger import chain
from governance.core.permissions import validate_clerk, validate_document_lead
from governance.documents import routes
from governance.documents.actions import editions
from governance.exceptions import raise_if_errors, validate_reason
from governance.meetings.actions import agenda
from governance.models import (
    BoardReport,
    Citation,
    Document,
    Edition,
    Meeting,
    Person,
    PlannedDecision,
    Risk,
    Terms,
    WorkItem,
    Workshop,
)
from governance.plan.actions import content
from governance.states import EditionState, MeetingState
from signpost.errors import ErrorDetail


def discard_meeting(*, meeting: Meeting, reason: str, by: Person) -> Meeting:
    """Discard an unpublished meeting. Its drafts and work programme items wait for another."""
    with chain.write_transaction():
        meeting = Meeting._base_manager.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_meeting(meeting=meeting, by=by) + validate_reason(reason))
        for item in meeting.agenda.order_by("-number"):
            agenda.remove_item(agenda_item=item, reason=reason, by=by)
        for work_item in WorkItem.objects.filter(meeting=meeting):
            work_item.meeting = None
            chain.save_with_entry(work_item, action="work.freed", by=by, why=reason)
        for earlier in meeting.continues.all():
            earlier.continued_as = None
            chain.save_with_entry(earlier, action="meeting.not_continued", by=by, why=reason)
        meeting.state = MeetingState.DISCARDED
        return chain.save_with_entry(meeting, action="meeting.discarded", by=by, why=reason)


def validate_meeting(*, meeting: Meeting, by: Person) -> list[str]:
    errors = validate_clerk(body=meeting.body, by=by)
    if meeting.state != MeetingState.SCHEDULED:
        message = f"Only a scheduled meeting can be discarded. This one’s status is “{meeting.get_state_display()}”."
        return [*errors, ErrorDetail(message, code="meeting_not_discardable")]
    if meeting.continues.exclude(papers_published_at=None).exists():
        message = "This date was announced for the business of a published meeting. Correct it or cancel it instead."
        errors.append(ErrorDetail(message, code="meeting_announced"))
    if meeting.items.filter(Q(decisions__isnull=False) | Q(actions__isnull=False)).exists():
        errors.append(ErrorDetail("Business has been recorded for this meeting.", code="meeting_has_records"))
    return errors


def discard_draft(*, edition: Edition, reason: str, by: Person, with_document: bool = False) -> Edition:
    """Discard a draft with its workshop, plan and evidence, and free its slug for another."""
    with chain.write_transaction():
        edition = Edition._base_manager.select_for_update().get(pk=edition.pk)
        raise_if_errors(validate_draft(edition=edition, by=by) + validate_reason(reason))
        if workshop := routes.workshop_for(edition):
            workshop.state = Workshop.State.CANCELLED
            chain.save_with_entry(workshop, action="workshop.cancelled", by=by, why=reason)
        for row in _list_contents(edition):
            row.is_removed = True
            chain.save_with_entry(row, action=f"{row._meta.model_name}.removed", by=by)
        editions.mark_discarded(edition=edition, reason=reason, by=by)
        if with_document:
            discard_document(document=edition.document, reason=reason, by=by)
        return edition


def validate_draft(*, edition: Edition, by: Person) -> list[str]:
    errors = validate_document_lead(edition.document, by)
    if edition.state != EditionState.DRAFTING or edition.passages.exists():
        return [*errors, ErrorDetail("Only a draft that was never submitted can be discarded.", code="not_a_new_draft")]
    if edition.pins.filter(workshop=None).exists():
        errors.append(ErrorDetail("This draft has been shared for comment. Withdraw it instead.", code="draft_shared"))
    uses = [
        *(f"the agenda of {item.meeting}" for item in edition.discussed.listed()),
        *Terms.objects.filter(edition=edition),
        *BoardReport.objects.filter(plan__edition=edition, is_removed=False),
    ]
    return errors + _validate_unused(uses)


def discard_document(*, document: Document, reason: str, by: Person) -> Document:
    """Discard a document that has no editions, and free its slug for another."""
    with chain.write_transaction():
        document = Document._base_manager.select_for_update().get(pk=document.pk)
        raise_if_errors(validate_document(document=document, by=by) + validate_reason(reason))
        document.is_discarded = True
        document.slug = f"discarded-document-{document.pk}"
        return chain.save_with_entry(document, action="document.discarded", by=by, why=reason)


def validate_document(*, document: Document, by: Person) -> list[str]:
    errors = validate_document_lead(document, by)
    if document.editions.exists():
        return [
            *errors,
            ErrorDetail(
                "A document that has a draft or an approved version cannot be discarded.", code="document_has_editions"
            ),
        ]
    planned = PlannedDecision.objects.filter(document=document)
    planned = planned.exclude(state=PlannedDecision.State.WITHDRAWN, noticed_at=None)
    uses = [
        *(f"the forward plan entry “{entry}”" for entry in planned),
        *BoardReport.objects.filter(document=document, is_removed=False),
    ]
    return errors + _validate_unused(uses)


def _list_contents(edition: Edition) -> Iterator[Any]:
    """Yield the draft's records that other screens list or offer."""
    is_linked = Q(finding__edition=edition) | Q(judgement__edition=edition) | Q(priority__year__edition=edition)
    yield from Citation.objects.filter(is_linked, is_removed=False)
    yield from edition.findings.filter(is_removed=False)
    yield from edition.judgements.filter(is_removed=False)
    yield from edition.engagements.filter(is_removed=False)
    yield from edition.feedback_themes.filter(is_removed=False)
    if hasattr(edition, "plan_year"):
        yield from edition.plan_year.ambitions.filter(is_removed=False)
        yield from Risk.objects.filter(year=edition.plan_year)
        yield from content.descendants(edition.plan_year)


def _validate_unused(uses: list[Any]) -> list[str]:
    return [ErrorDetail(f"This cannot be discarded while it is used in {use}.", code="in_use") for use in uses]
