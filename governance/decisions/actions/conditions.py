"""A condition is met: said by the body, its chair or the officer that the decision named, never by who had to see
to it. Each discharge is a decision of its own; the condition is met once that is confirmed."""

from datetime import date
from typing import Any

from django.utils import timezone

from governance import permissions
from governance.decisions.actions import amend, delegated, record
from governance.decisions.actions import base as decision_base
from governance.exceptions import raise_if_errors
from governance.files import actions as file_actions
from governance.ledger import chain
from governance.lib.dates import when
from governance.models import AgendaItem, Basis, Condition, Decision, KeptFile, Person, Pin, Post
from governance.rules import separation_of_duties
from governance.rules.types import Mandate, Resolution
from governance.states import ConditionState, Outcome
from signpost.errors import ErrorDetail


def discharge_condition(
    *,
    condition: Condition,
    wording: str,
    decided_on: date,
    by: Person,
    outcome: Outcome = Outcome.APPROVED,
    evidence: str = "",
    evidence_file: KeptFile | None = None,
    agenda_item: AgendaItem | None = None,
    decided_by: Person | None = None,
    amended: Pin | None = None,
    reasons: str = "",
    minute_number: str = "",
    replaces: Decision | None = None,
    shortfall_reason: str = "",
) -> Decision:
    """The clerk records that a condition is met (or, with `Outcome.REJECTED`, that it is not): at a meeting when
    the body says so (`agenda_item`), otherwise who said so (`decided_by`). `amended` is the text that meets it, when
    that had to change (`decisions.actions.amend.amend_under`)."""
    with chain.writing():
        condition = Condition.objects.select_for_update().get(pk=condition.pk)
        raise_if_errors(
            refusals(
                condition=condition,
                by=by,
                evidence=evidence,
                evidence_file=evidence_file,
                agenda_item=agenda_item,
                decided_by=decided_by,
                decided_on=decided_on,
                amended=amended,
                replaces=replaces,
            )
        )
        condition.evidence, condition.evidence_file = evidence, evidence_file
        first = condition.decision
        resolution = Resolution(
            outcome=outcome,
            wording=wording,
            decided_on=decided_on,
            reasons=reasons if agenda_item else reasons or evidence,
            alternatives="" if agenda_item else "None: the condition sets out what is required.",
            minute_number=minute_number,
            kind=Decision.Kind.DISCHARGE,
            concerns=first,
            condition=condition,
            amended=amended,
            shortfall_reason=shortfall_reason,
        )
        if agenda_item:
            return record.record_decision(agenda_item=agenda_item, resolution=resolution, by=by, replaces=replaces)
        return delegated.decide_outside_a_meeting(
            body=first.body,
            mandate=Mandate(basis=_basis(condition), decided_by=decided_by, authorised_by=first),
            resolution=resolution,
            by=by,
            title=f"Condition {condition.number}: {first.title}"[:255],
            replaces=replaces,
        )


def record_anew(*, condition: Condition, by: Person, evidence_file: KeptFile | None = None, **said: Any) -> Decision:
    """Until it is confirmed, who recorded that a condition is met, or not, puts that right (`said`: as above); both
    entries stay. The file that showed it stays too, unless there is another."""
    raise_if_errors(refusals_to_record_anew(condition=condition, by=by))
    return discharge_condition(
        condition=condition,
        by=by,
        evidence_file=evidence_file or condition.evidence_file,
        replaces=condition.discharge,
        **said,
    )


def refusals_to_record_anew(*, condition: Condition, by: Person) -> list[str]:
    """Why `by` does not put right what was recorded of the condition."""
    if condition.discharge is None:
        return [ErrorDetail("This condition has no record awaiting confirmation.", code="no_discharge_pending")]
    found = decision_base.refusals_to_replace(condition.discharge, by=by)
    return found or refusals(condition=condition, by=by, replaces=condition.discharge)


def refusals(
    *,
    condition: Condition,
    by: Person,
    evidence: str | None = None,
    evidence_file: KeptFile | None = None,
    agenda_item: AgendaItem | None = None,
    decided_by: Person | None = None,
    decided_on: date | None = None,
    amended: Pin | None = None,
    replaces: Decision | None = None,
) -> list[str]:
    """Why `by` may not record that the condition is met. Who says so is not judged until it is known."""
    first = condition.decision
    found = permissions.lacks(by, post=Post.CLERK, body=first.body, on=timezone.localdate())
    if condition.state != ConditionState.OPEN:
        found.append(
            ErrorDetail(
                f"This condition is no longer open. Its status is “{condition.get_state_display()}”.",
                code="condition_closed",
            )
        )
    if not Decision.objects.holding().filter(pk=first.pk).exists():
        found.append(
            ErrorDetail(
                "The decision that set this condition has not been confirmed or is no longer in effect.",
                code="decision_not_in_effect",
            )
        )
    if condition.discharge and condition.discharge != replaces:
        found.append(
            ErrorDetail(
                f"This condition was recorded as met {when(condition.discharge.recorded_at)} and is awaiting "
                "confirmation.",
                code="discharge_pending",
            )
        )
    found += separation_of_duties.refusals_of_owner(by, condition=condition, verb="record")
    if decided_by or agenda_item:
        found += _not_theirs(condition, agenda_item, decided_by, decided_on or timezone.localdate())
    if evidence is not None and not evidence.strip() and evidence_file is None:
        found.append(ErrorDetail("Describe how the condition was met, or upload evidence.", code="evidence_required"))
    if evidence_file and not file_actions.is_intact(evidence_file):
        found.append(
            ErrorDetail("The evidence file is missing or has been altered. Upload it again.", code="file_damaged")
        )
    if amended:
        found += amend.refusals_of_text(decision=first, amended=amended)
    return found


def _basis(condition: Condition) -> Basis:
    if condition.discharging == Condition.Discharging.CHAIR:
        return Basis.CHAIRS_ACTION
    return Basis.DELEGATED


def _not_theirs(condition: Condition, item: AgendaItem | None, decided_by: Person | None, day: date) -> list[str]:
    """Why it is not for them to say that the condition is met. What a body leaves to somebody it may still do itself
    (section 101(4) of the Local Government Act 1972), as when they have left."""
    body = condition.decision.body
    if item and decided_by:
        return [
            ErrorDetail(
                "Select either the agenda item or the person who decided between meetings, but not both.",
                code="item_and_decision_maker",
            )
        ]
    if item and item.meeting.body_id == body.pk:
        return []
    match condition.discharging:
        case Condition.Discharging.BODY:
            return [
                ErrorDetail(
                    f"Only the {body} can sign off this condition. Add it to the agenda for one of its meetings.",
                    code="discharge_reserved_to_body",
                )
            ]
        case Condition.Discharging.CHAIR if not (decided_by and delegated.is_chair(decided_by, body, day)):
            return [
                ErrorDetail(
                    f"This condition must be signed off by the chair of the {body}.", code="discharge_reserved_to_chair"
                )
            ]
        case Condition.Discharging.OFFICER if decided_by != condition.discharger:
            return [
                ErrorDetail(
                    f"This condition must be signed off by {condition.discharger}.",
                    code="discharge_reserved_to_officer",
                )
            ]
    return separation_of_duties.refusals_of_owner(decided_by, condition=condition, verb="say") if decided_by else []
