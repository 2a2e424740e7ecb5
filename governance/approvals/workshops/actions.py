"""Plan, complete or cancel the workshop stage of a draft's route.

The edition stays a draft throughout, so its page stays editable. A completed workshop is what allows the draft to be
submitted to the first board on the route.
"""

from collections.abc import Collection
from datetime import date

from django.utils import timezone

from governance.coproduction import actions as coproduction_actions
from governance.coproduction import selectors
from governance.coproduction.actions.answers import renumber_priorities
from governance.core import permissions
from governance.core.ledger import chain
from governance.documents import routes
from governance.documents.actions import snapshots
from governance.exceptions import ActionError, raise_if_errors
from governance.models import Edition, Person, Route, StakeholderGroup, Workshop
from governance.rules import approval_routes
from governance.states import EditionState
from signpost.errors import ErrorDetail

NO_WORKSHOP_ROUTE = ErrorDetail("Choose an approval route that starts with a workshop.", code="no_workshop_route")


def plan_workshop(
    *,
    edition: Edition,
    held_on: date,
    by: Person,
    route: Route | None = None,
    venue: str = "",
    draft_due_on: date | None = None,
) -> Workshop:
    """Set or change the date of a draft's workshop. `route` defaults to the draft's default route."""
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        errors = find_field_errors(held_on=held_on, draft_due_on=draft_due_on)
        raise_if_errors([*validate_planning(edition=edition, by=by), *errors.values()])
        workshop = _get_or_build(edition, route)
        workshop.held_on = held_on
        workshop.venue = venue
        workshop.draft_due_on = draft_due_on
        return chain.save_with_entry(workshop, action="workshop.updated" if workshop.pk else "workshop.planned", by=by)


def complete_workshop(
    *,
    edition: Edition,
    held_on: date,
    organisations: str,
    shared_priorities: str,
    by: Person,
    route: Route | None = None,
    venue: str = "",
    draft_due_on: date | None = None,
    source: str = "",
    groups: Collection[StakeholderGroup] | None = None,
) -> Workshop:
    """Record who attended and what was agreed, each one per line. Calling it again corrects the record.

    `groups` are the stakeholder groups that took part. Without it, they stay as they are.
    """
    with chain.write_transaction():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        errors = find_field_errors(
            held_on=held_on, draft_due_on=draft_due_on, organisations=organisations, shared_priorities=shared_priorities
        )
        raise_if_errors([*validate_completion(edition=edition, by=by), *errors.values()])
        workshop = _get_or_build(edition, route)
        action = "workshop.updated" if workshop.is_completed else "workshop.completed"
        if not workshop.is_completed:
            workshop.pin = snapshots.pin_unfinished_draft(edition=edition, by=by)
        workshop.state = Workshop.State.COMPLETED
        workshop.held_on = held_on
        workshop.venue = venue
        workshop.draft_due_on = draft_due_on
        earlier_priorities = workshop.priority_list
        workshop.organisations = _tidy(organisations)
        workshop.shared_priorities = _tidy(shared_priorities)
        renumber_priorities(workshop=workshop, before=earlier_priorities, by=by)
        workshop.source = source or workshop.source
        chain.save_with_entry(workshop, action=action, by=by)
        if groups is None:
            groups = selectors.get_event_groups(workshop)
        coproduction_actions.record_groups(event=workshop, groups=groups, by=by)
        return workshop


def cancel_workshop(*, workshop: Workshop, reason: str, by: Person) -> Workshop:
    """Remove a workshop and its engagements from view. It stays in the audit trail, and the draft can have another."""
    with chain.write_transaction():
        workshop = Workshop.objects.select_for_update().get(pk=workshop.pk)
        errors: list[str] = []
        if not reason.strip():
            errors.append(ErrorDetail("Enter a reason for cancelling the workshop.", code="reason_required"))
        raise_if_errors(validate_cancellation(workshop=workshop, by=by) + errors)
        coproduction_actions.record_groups(event=workshop, groups=(), by=by)
        workshop.state = Workshop.State.CANCELLED
        return chain.save_with_entry(workshop, action="workshop.cancelled", by=by, why=reason)


def validate_planning(*, edition: Edition, by: Person) -> list[str]:
    workshop = routes.workshop_for(edition)
    if workshop and workshop.is_completed:
        return [ErrorDetail("This draft’s workshop has already been completed.", code="workshop_already_completed")]
    return validate_completion(edition=edition, by=by)


def validate_completion(*, edition: Edition, by: Person) -> list[str]:
    errors = permissions.validate_document_lead(edition.document, by)
    workshop = routes.workshop_for(edition)
    if workshop and workshop.is_completed:
        return errors
    if edition.state != EditionState.DRAFTING:
        message = "A workshop can only be recorded before the draft is submitted for approval."
        errors.append(ErrorDetail(message, code="edition_not_draft"))
    if not routes.workshop_routes().exists():
        message = "No approval route starts with a workshop. Ask a clerk to set up the default strategy route."
        errors.append(ErrorDetail(message, code="no_workshop_route"))
    return errors


def validate_cancellation(*, workshop: Workshop, by: Person) -> list[str]:
    errors = permissions.validate_document_lead(workshop.edition.document, by)
    if workshop.state == Workshop.State.CANCELLED:
        errors.append(ErrorDetail("This workshop has already been cancelled.", code="workshop_already_cancelled"))
    if workshop.is_completed and workshop.edition.state != EditionState.DRAFTING:
        message = "A completed workshop cannot be cancelled once the draft has been submitted for approval."
        errors.append(ErrorDetail(message, code="workshop_draft_submitted"))
    return errors


def find_field_errors(
    *,
    held_on: date,
    draft_due_on: date | None,
    organisations: str | None = None,
    shared_priorities: str | None = None,
) -> dict[str, str]:
    """Return error messages by field name. Leave out the last two arguments for a workshop that is only planned."""
    errors: dict[str, str] = {}
    if organisations is not None and held_on > timezone.localdate():
        errors["held_on"] = ErrorDetail(
            "The date must be today or in the past to complete the workshop.", code="date_in_future"
        )
    if organisations is not None and not organisations.strip():
        errors["organisations"] = ErrorDetail(
            "Enter at least one organisation that attended.", code="organisations_required"
        )
    if shared_priorities is not None and not shared_priorities.strip():
        errors["shared_priorities"] = ErrorDetail("Enter at least one shared priority.", code="priorities_required")
    if draft_due_on and draft_due_on < held_on:
        errors["draft_due_on"] = ErrorDetail(
            "The draft’s due date must be on or after the date of the workshop.", code="due_before_workshop"
        )
    return errors


def _get_or_build(edition: Edition, route: Route | None) -> Workshop:
    """Return the draft's workshop, or an unsaved one. Raises ActionError if a newly chosen route has no workshop stage."""
    workshop = routes.workshop_for(edition)
    if workshop and route in (None, workshop.route):
        return workshop
    route = route or routes.default_route(edition)
    stage = approval_routes.workshop_stage(route) if route else None
    if stage is None:
        raise ActionError([NO_WORKSHOP_ROUTE])
    workshop = workshop or Workshop(edition=edition)
    workshop.route = stage.route
    workshop.body = stage.body
    return workshop


def _tidy(text: str) -> str:
    """Drop blank and repeated lines."""
    return "\n".join(dict.fromkeys(line.strip() for line in text.splitlines() if line.strip()))
