"""In a small council one person must sometimes do two duties. One officer asks for it, another agrees, each signed in,
for one item and with the reason; every page of the decision says so for good."""

from datetime import timedelta

from django.db.models import Exists, OuterRef, QuerySet
from django.utils import timezone

from governance import permissions
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.models import AgendaItem, Decision, Override, OverrideProposal, Person, Post
from governance.rules import agenda
from governance.signals import record_changed
from signpost.errors import ErrorDetail

OFFICERS = (Post.CLERK, Post.LEAD_OFFICER, Post.SCRUTINY_OFFICER, Post.MONITORING_OFFICER)
# For how long another officer can agree.
STANDS_FOR = timedelta(days=7)


def propose_override(
    *, agenda_item: AgendaItem, person: Person, duty: Override.Duty, reason: str, by: Person
) -> OverrideProposal:
    """The first of two officers asks that `person` may do a duty on an item in spite of another they had."""
    with chain.writing():
        raise_if_errors(refusals_to_propose(agenda_item=agenda_item, person=person, duty=duty, reason=reason, by=by))
        now = timezone.now()
        proposal = OverrideProposal(
            agenda_item=agenda_item,
            person=person,
            duty=duty,
            reason=reason,
            asked_by=by,
            asked_at=now,
            expires_at=now + STANDS_FOR,
        )
        return chain.keep(proposal, action="duty.override_asked", by=by)


def refusals_to_propose(
    *,
    agenda_item: AgendaItem,
    by: Person,
    person: Person | None = None,
    duty: Override.Duty | None = None,
    reason: str | None = None,
) -> list[str]:
    """Why `by` may not ask for it."""
    found = _not_an_officer(by, agenda_item) + agenda.refusals(agenda_item)
    if person == by:
        found.append(
            ErrorDetail(
                "You cannot request an override for yourself. Two other officers must request and approve it.",
                code="override_for_self",
            )
        )
    if reason is not None and not reason.strip():
        found.append(ErrorDetail("Enter why no one else can carry out this duty.", code="reason_required"))
    found += _done_already(agenda_item, duty) if duty else []
    if person and duty:
        found += _agreed_before(agenda_item, person, duty)
        if open_proposals(agenda_item).filter(person=person, duty=duty).exists():
            found.append(
                ErrorDetail(
                    f"An override allowing {person} to {Override.Duty(duty).label} has already been requested. Another "
                    "officer must approve it.",
                    code="override_already_requested",
                )
            )
    return found


def agree_override(*, agenda_item: AgendaItem, proposal: OverrideProposal, by: Person) -> Override:
    """The second officer agrees to what the first asked for; from now on `person` may do both."""
    with chain.writing():
        AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        raise_if_errors(refusals_to_agree(agenda_item=agenda_item, proposal=proposal, by=by))
        override = Override(
            agenda_item=agenda_item,
            person=proposal.person,
            duty=proposal.duty,
            reason=proposal.reason,
            asked_by=proposal.asked_by,
            agreed_by=by,
            at=timezone.now(),
        )
        chain.keep(override, action="duty.overridden", by=by)
        for decision in agenda_item.decisions.all():
            record_changed.send(sender=Decision, pk=decision.pk)
        return override


def refusals_to_agree(*, agenda_item: AgendaItem, by: Person, proposal: OverrideProposal | None = None) -> list[str]:
    """Why the duties stay apart."""
    found = _not_an_officer(by, agenda_item) + agenda.refusals(agenda_item)
    if proposal is None:
        return (
            found
            if open_proposals(agenda_item).exists()
            else [
                *found,
                ErrorDetail("No override has been requested, or the request has expired.", code="no_override_request"),
            ]
        )
    if proposal.agenda_item_id != agenda_item.pk:
        found.append(ErrorDetail("That override was requested for a different item.", code="override_for_other_item"))
    if proposal.expires_at <= timezone.now():
        found.append(
            ErrorDetail(
                "This request has expired. Another officer must request the override again.",
                code="override_request_expired",
            )
        )
    if proposal.asked_by == by:
        found.append(
            ErrorDetail(
                "You requested this override, so another officer must approve it.", code="approver_is_requester"
            )
        )
    if proposal.person == by:
        found.append(
            ErrorDetail("This override is for you, so another officer must approve it.", code="approver_is_subject")
        )
    if not _is_officer(proposal.asked_by, agenda_item):
        found.append(
            ErrorDetail(
                f"{proposal.asked_by}, who requested this override, is no longer an officer of the "
                f"{agenda_item.meeting.body}.",
                code="requester_no_longer_officer",
            )
        )
    duty = Override.Duty(proposal.duty)
    return found + _agreed_before(agenda_item, proposal.person, duty) + _done_already(agenda_item, duty)


def open_proposals(agenda_item: AgendaItem) -> QuerySet[OverrideProposal]:
    """What was asked for on the item, is not agreed and can still be."""
    agreed = Override.objects.filter(agenda_item=agenda_item, person=OuterRef("person"), duty=OuterRef("duty"))
    return OverrideProposal.objects.filter(~Exists(agreed), agenda_item=agenda_item, expires_at__gt=timezone.now())


def waiting_for(officer: Person) -> list[OverrideProposal]:
    """What another officer asked for and this one can agree to now, the first to run out first."""
    proposals = OverrideProposal.objects.filter(expires_at__gt=timezone.now()).order_by("expires_at")
    return [
        each
        for each in proposals.select_related("agenda_item__meeting__body", "person")
        if not refusals_to_agree(agenda_item=each.agenda_item, proposal=each, by=officer)
    ]


def _agreed_before(item: AgendaItem, person: Person, duty: Override.Duty) -> list[str]:
    if not Override.objects.filter(agenda_item=item, person=person, duty=duty).exists():
        return []
    return [
        ErrorDetail(
            f"An override allowing {person} to {Override.Duty(duty).label} has already been approved.",
            code="override_already_approved",
        )
    ]


def _done_already(item: AgendaItem, duty: Override.Duty) -> list[str]:
    """Once it is confirmed nobody records or confirms it any more; its page would say for good that one person did both."""
    standing = Decision.objects.standing().filter(agenda_item=item).first()
    if duty == Override.Duty.DISCHARGE or standing is None or not standing.is_settled:
        return []
    return [
        ErrorDetail(
            "The decision on this item has been recorded and confirmed, so no override is needed.",
            code="override_not_needed",
        )
    ]


def _not_an_officer(person: Person, item: AgendaItem) -> list[str]:
    if _is_officer(person, item):
        return []
    return [
        ErrorDetail(
            f"Only officers of the {item.meeting.body} can request or approve an override. You do not currently "
            "hold such a post.",
            code="not_an_officer",
        )
    ]


def _is_officer(person: Person, item: AgendaItem) -> bool:
    today = timezone.localdate()
    return any(permissions.holds(person, post=post, body=item.meeting.body, on=today) for post in OFFICERS)
