"""Separation-of-duties overrides, for small councils where one person must sometimes have two roles.

One signed-in officer requests an override for a single item, with a reason, and another approves it. It is shown
permanently on the decision's pages.
"""

from datetime import timedelta

from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone

from governance.core import permissions
from governance.core.ledger import chain
from governance.exceptions import raise_if_errors, validate_reason
from governance.models import AgendaItem, Decision, Override, OverrideProposal, Person
from governance.rules import agenda
from governance.signals import record_changed
from signpost.errors import ErrorDetail

# How long a request stays open for approval.
PROPOSAL_LIFETIME = timedelta(days=7)


def propose_override(
    *, agenda_item: AgendaItem, person: Person, duty: Override.Duty, reason: str, by: Person
) -> OverrideProposal:
    """Request that `person` may carry out `duty` on an item despite having another role in it."""
    with chain.write_transaction():
        errors = validate_proposal(agenda_item=agenda_item, by=by) + validate_nominee(person=person, by=by)
        errors += validate_reason(reason) + _validate_still_needed(agenda_item, duty)
        errors += _validate_not_approved(agenda_item, person, duty)
        if open_proposals(agenda_item).filter(person=person, duty=duty).exists():
            message = (
                f"Permission for {person} to {Override.Duty(duty).label} has already been requested. Another "
                "officer must approve it."
            )
            errors.append(ErrorDetail(message, code="override_already_requested"))
        raise_if_errors(errors)
        now = timezone.now()
        proposal = OverrideProposal(
            agenda_item=agenda_item,
            person=person,
            duty=duty,
            reason=reason,
            asked_by=by,
            asked_at=now,
            expires_at=now + PROPOSAL_LIFETIME,
        )
        return chain.save_with_entry(proposal, action="duty.override_asked", by=by)


def validate_proposal(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    return _validate_officer(by, agenda_item) + agenda.validate_on_agenda(agenda_item)


def agree_override(*, agenda_item: AgendaItem, proposal: OverrideProposal, by: Person) -> Override:
    """Approve another officer's override request."""
    with chain.write_transaction():
        AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(validate_approval(agenda_item=agenda_item, proposal=proposal, by=by))
        override = Override(
            agenda_item=agenda_item,
            person=proposal.person,
            duty=proposal.duty,
            reason=proposal.reason,
            asked_by=proposal.asked_by,
            agreed_by=by,
            at=timezone.now(),
        )
        chain.save_with_entry(override, action="duty.overridden", by=by)
        for decision in agenda_item.decisions.all():
            record_changed.send(sender=Decision, pk=decision.pk)
        return override


def validate_approval(*, agenda_item: AgendaItem, by: Person, proposal: OverrideProposal | None = None) -> list[str]:
    errors = _validate_officer(by, agenda_item) + agenda.validate_on_agenda(agenda_item)
    if proposal is None:
        if not open_proposals(agenda_item).exists():
            message = "No permission has been requested, or the request has expired."
            errors.append(ErrorDetail(message, code="no_override_request"))
        return errors
    if proposal.agenda_item_id != agenda_item.pk:
        errors.append(
            ErrorDetail("That permission was requested for a different item.", code="override_for_other_item")
        )
    if proposal.expires_at <= timezone.now():
        errors.append(
            ErrorDetail(
                "This request has expired. Another officer must request permission again.",
                code="override_request_expired",
            )
        )
    if proposal.asked_by == by:
        errors.append(
            ErrorDetail(
                "You requested this permission, so another officer must approve it.", code="approver_is_requester"
            )
        )
    if proposal.person == by:
        errors.append(
            ErrorDetail("This permission is for you, so another officer must approve it.", code="approver_is_subject")
        )
    if not _is_officer(proposal.asked_by, agenda_item):
        errors.append(
            ErrorDetail(
                f"{proposal.asked_by}, who requested this permission, is no longer an officer of the "
                f"{agenda_item.meeting.body}.",
                code="requester_no_longer_officer",
            )
        )
    duty = Override.Duty(proposal.duty)
    return (
        errors + _validate_not_approved(agenda_item, proposal.person, duty) + _validate_still_needed(agenda_item, duty)
    )


def open_proposals(agenda_item: AgendaItem) -> QuerySet[OverrideProposal]:
    """Return the item's unexpired requests that have not been approved."""
    return _all_open_proposals().filter(agenda_item=agenda_item)


def _all_open_proposals() -> QuerySet[OverrideProposal]:
    agreed = Override.objects.filter(
        agenda_item=OuterRef("agenda_item"), person=OuterRef("person"), duty=OuterRef("duty")
    )
    return OverrideProposal.objects.filter(~Exists(agreed), expires_at__gt=timezone.now())


def proposals_awaiting(officer: Person) -> list[OverrideProposal]:
    """Return the requests that `officer` can approve now, soonest to expire first."""
    proposals = _all_open_proposals().exclude(asked_by=officer).exclude(person=officer).order_by("expires_at")
    return [
        proposal
        for proposal in proposals
        if not validate_approval(agenda_item=proposal.agenda_item, proposal=proposal, by=officer)
    ]


def _validate_not_approved(item: AgendaItem, person: Person, duty: Override.Duty) -> list[str]:
    if not Override.objects.filter(agenda_item=item, person=person, duty=duty).exists():
        return []
    return [
        ErrorDetail(
            f"Permission for {person} to {Override.Duty(duty).label} has already been approved.",
            code="override_already_approved",
        )
    ]


def _validate_still_needed(item: AgendaItem, duty: Override.Duty) -> list[str]:
    """Reject an override after confirmation: the page would wrongly say that one person had both roles."""
    decision = Decision.records.exclude_replaced().filter(agenda_item=item).first()
    if duty == Override.Duty.DISCHARGE or decision is None or not decision.is_settled:
        return []
    return [
        ErrorDetail(
            "The decision on this item has been recorded and confirmed, so no permission is needed.",
            code="override_not_needed",
        )
    ]


def validate_nominee(*, person: Person, by: Person | None) -> list[str]:
    if person != by:
        return []
    message = "You cannot request this permission for yourself. Two other officers must request and approve it."
    return [ErrorDetail(message, code="override_for_self")]


def _validate_officer(person: Person, item: AgendaItem) -> list[str]:
    if _is_officer(person, item):
        return []
    return [
        ErrorDetail(
            f"Only officers of the {item.meeting.body} can request or give this permission. You do not currently "
            "hold such a post.",
            code="not_an_officer",
        )
    ]


def _is_officer(person: Person, item: AgendaItem) -> bool:
    today = timezone.localdate()
    return any(
        permissions.holds(person, post=post, body=item.meeting.body, on=today) for post in permissions.CHECKING_POSTS
    )
