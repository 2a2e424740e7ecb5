"""Discharge a condition.

The body, its chair or the officer named in the decision signs it off, never the condition's owner. Each discharge is
itself a decision, and the condition is met once that is confirmed.
"""

from dataclasses import replace
from datetime import date
from typing import Any

from django.utils import timezone

from governance.core.files import storage
from governance.core.ledger import chain
from governance.core.permissions import validate_clerk
from governance.decisions import mandates
from governance.decisions.actions import amend, delegated, external, record
from governance.decisions.actions import base as decision_base
from governance.decisions.conditions import text_changes
from governance.decisions.conditions.actions import send_changes
from governance.documents import amendments
from governance.exceptions import raise_if_errors
from governance.models import AgendaItem, Basis, Condition, Decision, KeptFile, Person, Pin
from governance.rules import attendance, separation_of_duties
from governance.rules.dates import format_moment
from governance.rules.types import Mandate, Resolution
from governance.states import GRANTING, ConditionState, Outcome
from signpost.errors import ErrorDetail

NO_ALTERNATIVES = "None: the condition sets out what is required."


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
    replaces: Decision | None = None,
    shortfall_reason: str = "",
    unchanged_reason: str = "",
    correction_reason: str = "",
    public_wording: str = "",
) -> Decision:
    """Record that a condition is met or, with `Outcome.REJECTED`, that it is not.

    Pass `agenda_item` if the body decided at a meeting, otherwise `decided_by`. `amended` is the revised text. It
    defaults to the version that the lead officer sent for sign-off. A condition that needs a change to the text can be
    met without one only with an `unchanged_reason`, which is published.
    """
    with chain.write_transaction():
        condition = Condition.objects.select_for_update().get(pk=condition.pk)
        accepts_text = condition.changes_text and outcome in GRANTING
        if accepts_text:
            amended = amended or text_changes.get_sent_version(condition)
        is_unchanged = accepts_text and text_changes.is_unchanged(condition.decision, amended)
        errors = validate_discharge(condition=condition, by=by, amended=amended, replaces=replaces)
        if condition.is_external:
            errors += external.validate_sign_off_date(amended, decided_on)
        if decided_by or agenda_item:
            errors += validate_discharger(condition, agenda_item, decided_by, decided_on)
        errors += _validate_evidence(evidence, evidence_file, outcome)
        if accepts_text and amended:
            errors += _validate_version_seen(condition, amended, agenda_item, decided_on)
        if accepts_text:
            errors += validate_changed_text(condition, amended, unchanged_reason)
        raise_if_errors(errors)
        condition.evidence = evidence
        condition.evidence_file = evidence_file
        original = condition.decision
        if is_unchanged and amendments.get_latest_decided_version(original) == original.pin:
            amended = None  # The version that the body approved goes forward, not a copy of it.
        resolution = Resolution(
            outcome=outcome,
            wording=wording,
            decided_on=decided_on,
            reasons="" if agenda_item else evidence,
            alternatives="" if agenda_item else NO_ALTERNATIVES,
            kind=Decision.Kind.DISCHARGE,
            concerns=original,
            condition=condition,
            amended=amended,
            shortfall_reason=shortfall_reason,
            unchanged_reason=unchanged_reason.strip() if is_unchanged else "",
            correction_reason=correction_reason,
            public_wording=public_wording,
        )
        title = f"Condition {condition.number}: {original.title}"[:255]
        if condition.is_external:
            resolution = replace(resolution, alternatives="")
            raise_if_errors(decision_base.validate_resolution(body=original.body, resolution=resolution))
            sign_off = Decision(body=original.body, pin=amended, title=title, replaces=replaces)
            return external.save_and_apply(decision=sign_off, resolution=resolution, by=by)
        if agenda_item:
            return record.record_decision(agenda_item=agenda_item, resolution=resolution, by=by, replaces=replaces)
        return delegated.decide_outside_a_meeting(
            body=original.body,
            mandate=Mandate(basis=get_basis(condition), decided_by=decided_by, authorised_by=original),
            resolution=resolution,
            by=by,
            title=title,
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
    *, condition: Condition, by: Person, amended: Pin | None = None, replaces: Decision | None = None
) -> list[str]:
    """Check that `by` can record whether the condition is met, by the `amended` text if there is one."""
    original = condition.decision
    errors = validate_clerk(body=original.body, by=by)
    if condition.state != ConditionState.OPEN:
        errors.append(
            ErrorDetail(
                f"This condition is no longer open. Its status is “{condition.get_state_display()}”.",
                code="condition_closed",
            )
        )
    if not Decision.records.still_valid().filter(pk=original.pk).exists():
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
    if condition.is_external:
        errors += external.validate_independent(by, amended or condition.sent_version or original.pin)
    # One version can meet several conditions, so an earlier sign-off may already have accepted it.
    if amended and not (amended == condition.sent_version == amendments.get_latest_decided_version(original)):
        errors += amend.validate_amended_snapshot(decision=original, amended=amended)
    return errors


def _validate_evidence(evidence: str, file: KeptFile | None, outcome: Outcome) -> list[str]:
    if file and not storage.is_intact(file.sha256):
        return [ErrorDetail("The evidence file is missing or has been altered. Upload it again.", code="file_damaged")]
    if file or evidence.strip():
        return []
    if outcome == Outcome.REJECTED:
        return [ErrorDetail("Enter why the condition is not met and what is still needed.", code="evidence_required")]
    return [ErrorDetail("Describe how the condition was met, or upload evidence.", code="evidence_required")]


def _validate_version_seen(condition: Condition, version: Pin, item: AgendaItem | None, day: date) -> list[str]:
    """Check that `version` was the latest one that had been sent when the decision was taken."""
    if item and timezone.localdate(version.pinned_at) > attendance.day_of(item.meeting):
        return [
            ErrorDetail(
                "This version was sent after the meeting. Select the version that the board saw, or take this one to "
                "another meeting.",
                code="sent_after_meeting",
            )
        ]
    latest = condition.sent_version
    if latest is None or latest.pk <= version.pk:
        return []
    if item:
        was_sent_after_decision = attendance.is_after_item(latest.pinned_at, item)
    else:
        was_sent_after_decision = timezone.localdate(latest.pinned_at) > day
    if was_sent_after_decision:
        return []
    return [
        ErrorDetail(
            "The lead officer has sent a newer version. Make sure that whoever checks the changes has seen it, then select it.",
            code="newer_version_sent",
        )
    ]


def validate_changed_text(condition: Condition, version: Pin | None, unchanged_reason: str) -> list[str]:
    original = condition.decision
    errors = send_changes.validate_plan_unchanged(version or amendments.get_latest_decided_version(original))
    if text_changes.is_unchanged(original, version) and not unchanged_reason.strip():
        errors.append(
            ErrorDetail(
                "This condition needs a change to the text, and none has been sent. Wait for the lead officer’s changes, "
                "or enter the reason for accepting unchanged text.",
                code="unchanged_reason_required",
            )
        )
    return errors


def get_basis(condition: Condition) -> Basis:
    if condition.discharging == Condition.Discharging.CHAIR:
        return Basis.CHAIRS_ACTION
    return Basis.DELEGATED


def validate_discharger(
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
                    f"Only the {body} can decide whether this condition is met. Add it to the agenda for one of its meetings.",
                    code="discharge_reserved_to_body",
                )
            ]
        case Condition.Discharging.CHAIR if not (decided_by and mandates.is_chair(decided_by, body, day)):
            return [
                ErrorDetail(
                    f"This condition must be checked by the chair of the {body}.", code="discharge_reserved_to_chair"
                )
            ]
        case Condition.Discharging.OFFICER if decided_by != condition.discharger:
            return [
                ErrorDetail(
                    f"This condition must be checked by {condition.discharger}.",
                    code="discharge_reserved_to_officer",
                )
            ]
    return separation_of_duties.validate_not_owner(decided_by, condition=condition, verb="say") if decided_by else []
