"""Discharge a condition.

The body, its chair or the officer named in the decision signs it off, never the condition's owner. Each discharge is
itself a decision, and the condition is met once that is confirmed.
"""

from datetime import date
from typing import Any

from django.utils import timezone

from governance import permissions
from governance.decisions.actions import amend, delegated, record
from governance.decisions.actions import base as decision_base
from governance.exceptions import raise_if_errors
from governance.files import actions as file_actions
from governance.ledger import chain
from governance.lib.dates import format_moment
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
    """Record that a condition is met or, with `Outcome.REJECTED`, that it is not.

    Pass `agenda_item` if the body decided at a meeting, otherwise `decided_by`. `amended` is the revised text, if
    the condition required one (see `amend.amend_under()`).
    """
    with chain.write_transaction():
        condition = Condition.objects.select_for_update().get(pk=condition.pk)
        raise_if_errors(
            validate_discharge(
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
        original = condition.decision
        resolution = Resolution(
            outcome=outcome,
            wording=wording,
            decided_on=decided_on,
            reasons=reasons if agenda_item else reasons or evidence,
            alternatives="" if agenda_item else "None: the condition sets out what is required.",
            minute_number=minute_number,
            kind=Decision.Kind.DISCHARGE,
            concerns=original,
            condition=condition,
            amended=amended,
            shortfall_reason=shortfall_reason,
        )
        if agenda_item:
            return record.record_decision(agenda_item=agenda_item, resolution=resolution, by=by, replaces=replaces)
        return delegated.decide_outside_a_meeting(
            body=original.body,
            mandate=Mandate(basis=_basis(condition), decided_by=decided_by, authorised_by=original),
            resolution=resolution,
            by=by,
            title=f"Condition {condition.number}: {original.title}"[:255],
            replaces=replaces,
        )


def rerecord_discharge(
    *, condition: Condition, by: Person, evidence_file: KeptFile | None = None, **said: Any
) -> Decision:
    """Replace an unconfirmed discharge, keeping both records and, unless a new one is given, the evidence file.

    Takes the arguments of `discharge_condition()`.
    """
    raise_if_errors(validate_rerecord_discharge(condition=condition, by=by))
    return discharge_condition(
        condition=condition,
        by=by,
        evidence_file=evidence_file or condition.evidence_file,
        replaces=condition.discharge,
        **said,
    )


def validate_rerecord_discharge(*, condition: Condition, by: Person) -> list[str]:
    if condition.discharge is None:
        return [ErrorDetail("This condition has no record awaiting confirmation.", code="no_discharge_pending")]
    errors = decision_base.validate_replacement(condition.discharge, by=by)
    return errors or validate_discharge(condition=condition, by=by, replaces=condition.discharge)


def validate_discharge(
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
    """Validate a discharge. The decision maker is only checked if one is given."""
    original = condition.decision
    errors = permissions.validate_post(by, post=Post.CLERK, body=original.body, on=timezone.localdate())
    if condition.state != ConditionState.OPEN:
        errors.append(
            ErrorDetail(
                f"This condition is no longer open. Its status is “{condition.get_state_display()}”.",
                code="condition_closed",
            )
        )
    if not Decision.objects.still_valid().filter(pk=original.pk).exists():
        errors.append(
            ErrorDetail(
                "The decision that set this condition has not been confirmed or is no longer in effect.",
                code="decision_not_in_effect",
            )
        )
    if condition.discharge and condition.discharge != replaces:
        errors.append(
            ErrorDetail(
                f"This condition was recorded as met {format_moment(condition.discharge.recorded_at)} and is awaiting "
                "confirmation.",
                code="discharge_pending",
            )
        )
    errors += separation_of_duties.validate_not_owner(by, condition=condition, verb="record")
    if decided_by or agenda_item:
        errors += _validate_discharger(condition, agenda_item, decided_by, decided_on or timezone.localdate())
    if evidence is not None and not evidence.strip() and evidence_file is None:
        errors.append(ErrorDetail("Describe how the condition was met, or upload evidence.", code="evidence_required"))
    if evidence_file and not file_actions.is_intact(evidence_file):
        errors.append(
            ErrorDetail("The evidence file is missing or has been altered. Upload it again.", code="file_damaged")
        )
    if amended:
        errors += amend.validate_amended_snapshot(decision=original, amended=amended)
    return errors


def _basis(condition: Condition) -> Basis:
    if condition.discharging == Condition.Discharging.CHAIR:
        return Basis.CHAIRS_ACTION
    return Basis.DELEGATED


def _validate_discharger(
    condition: Condition, item: AgendaItem | None, decided_by: Person | None, day: date
) -> list[str]:
    """Check who may sign off the condition.

    A body can still exercise a power it has delegated, for example if the delegate has left (Local Government Act
    1972, section 101(4)).
    """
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
    return separation_of_duties.validate_not_owner(decided_by, condition=condition, verb="say") if decided_by else []
