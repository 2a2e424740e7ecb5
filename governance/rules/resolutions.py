"""Validate the content of a resolution. The same rules apply at and between meetings."""

from datetime import date, timedelta

from django.utils import timezone

from governance.models import Body, Condition, Decision, PlannedDecision
from governance.models.decisions.decision import OUTSIDE_A_MEETING
from governance.rules import notice_periods, terms_of_reference
from governance.rules.notice_periods import Publicity
from governance.rules.types import Formalities, NewCondition, Resolution
from governance.states import (
    CONDITIONAL,
    DELEGATING,
    OUTCOMES_WITHOUT_QUORUM,
    RESCINDING,
    STILL_TO_DECIDE,
    EditionState,
    Outcome,
)
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# A date further ahead than this is assumed to have a mistyped year.
MAX_TIME_AHEAD = timedelta(days=10 * 365)


def validate_wording(resolution: Resolution) -> list[str]:
    """Require the wording, and reasons for a referral back or a withdrawal."""
    errors: list[str] = (
        []
        if resolution.wording.strip()
        else [ErrorDetail("Enter the exact wording of the resolution.", code="wording_required")]
    )
    if resolution.reasons.strip():
        return errors
    if resolution.outcome == Outcome.REFERRED_BACK:
        errors.append(
            ErrorDetail("Enter why it is referred back and what must change.", code="referral_reason_required")
        )
    if resolution.outcome == Outcome.WITHDRAWN:
        errors.append(
            ErrorDetail("Enter who asked for it to be withdrawn, and why.", code="withdrawal_reason_required")
        )
    return errors


def validate_dates(resolution: Resolution, *, met_on: date | None = None) -> list[str]:
    """Validate the decision date (the meeting date, and not in the future) and the effective date."""
    day = resolution.decided_on
    errors: list[str] = []
    if met_on is not None and day != met_on:
        errors.append(
            ErrorDetail(
                f"The decision date must be the date of the meeting, {format_date(met_on)}.", code="not_meeting_date"
            )
        )
    if day > timezone.localdate():
        errors.append(ErrorDetail("The date cannot be in the future.", code="date_in_future"))
    if resolution.effective_on is not None and resolution.effective_on < day:
        errors.append(
            ErrorDetail(
                f"The decision cannot take effect before it was made, on {format_date(day)}.",
                code="effective_before_decision",
            )
        )
    if resolution.effective_on is not None and resolution.effective_on > day + MAX_TIME_AHEAD:
        errors.append(
            ErrorDetail(
                f"Check the year: {format_date(resolution.effective_on)} is more than 10 years ahead.",
                code="effective_date_too_far",
            )
        )
    return errors


def validate_delegation(resolution: Resolution) -> list[str]:
    """Validate a delegation: the outcome must allow it, and its end date must be plausible."""
    if not resolution.delegates:
        if resolution.delegates_until:
            return [
                ErrorDetail(
                    "You entered an end date but no delegation. Choose what is delegated, or clear the date.",
                    code="delegation_missing",
                )
            ]
        return []
    outcome = Outcome(resolution.outcome)
    errors: list[str] = []
    if outcome not in DELEGATING:
        errors.append(
            ErrorDetail(
                f"A decision recorded as “{outcome.label.lower()}” cannot delegate authority. Remove the "
                "delegation or choose another outcome.",
                code="outcome_cannot_delegate",
            )
        )
    if resolution.delegates_until and resolution.delegates_until < resolution.decided_on:
        errors.append(
            ErrorDetail(
                f"The delegation cannot end on {format_date(resolution.delegates_until)}, before the "
                f"decision on {format_date(resolution.decided_on)}. Enter a later date or leave it blank.",
                code="delegation_ends_too_early",
            )
        )
    if resolution.delegates_until and resolution.delegates_until > resolution.decided_on + MAX_TIME_AHEAD:
        errors.append(
            ErrorDetail(
                f"Check the year: the delegation would end on {format_date(resolution.delegates_until)}, "
                "more than 10 years ahead.",
                code="delegation_ends_too_late",
            )
        )
    return errors


def validate_conditions(resolution: Resolution) -> list[str]:
    """Validate the conditions. Each needs text, a due date, an owner and a different person or body to sign it off."""
    outcome = Outcome(resolution.outcome)
    conditions = resolution.conditions
    if outcome == Outcome.APPROVED_WITH_CONDITIONS and not conditions:
        return [
            ErrorDetail("Enter the conditions: what must be done, by whom and by when.", code="conditions_required")
        ]
    if conditions and outcome not in CONDITIONAL:
        return [
            ErrorDetail(
                f"Only an approval with conditions can have conditions. This outcome is “{outcome.label.lower()}”.",
                code="conditions_not_allowed",
            )
        ]
    decided_on = resolution.decided_on
    errors: list[str] = []
    if resolution.kind == Decision.Kind.CORRECTION and resolution.concerns:
        # Corrected conditions keep their due dates, which may now be in the past.
        decided_on = resolution.concerns.original.decided_on or decided_on
    for number, condition in enumerate(conditions, start=1):
        errors += [
            ErrorDetail(f"Condition {number}: {sentence}", code="condition_invalid")
            for sentence in _validate_condition(condition, decided_on)
        ]
    return errors


def _validate_condition(condition: NewCondition, decided_on: date) -> list[str]:
    errors = [] if condition.text.strip() else ["enter what must be done."]
    if condition.owner is None and not condition.owner_title.strip():
        errors.append("choose an owner.")
    if condition.due_on is None:
        errors.append("enter a due date.")
    elif condition.due_on < decided_on:
        errors.append("the due date is before the decision. Enter a later date.")
    elif condition.due_on > decided_on + MAX_TIME_AHEAD:
        errors.append("the due date is more than 10 years ahead. Check the year.")
    if condition.discharging == Condition.Discharging.OFFICER and condition.discharger is None:
        errors.append("choose the officer who will check it.")
    if condition.discharger and condition.discharger == condition.owner:
        errors.append("the owner cannot also check it. Choose another officer.")
    return errors


def is_executive(body: Body, on: date) -> bool:
    """Return whether the body makes executive decisions, which can be called in, on this date."""
    return terms_of_reference.powers(body, on).call_in


def validate_formalities(body: Body, resolution: Resolution) -> list[str]:
    """Validate the legal requirements for an executive decision (SI 2012/2089, regulations 9 to 13)."""
    if not is_executive(body, resolution.decided_on):
        is_key = resolution.formalities.is_key
        return (
            [
                ErrorDetail(
                    f"Only the council’s executive can take a key decision, and the {body} is not part of it.",
                    code="not_executive",
                )
            ]
            if is_key
            else []
        )
    errors = []
    if not resolution.reasons.strip():
        errors.append(
            ErrorDetail(
                "Enter the reasons for the decision (SI 2012/2089, regulations 12 and 13).", code="reasons_required"
            )
        )
    if not resolution.alternatives.strip():
        errors.append(
            ErrorDetail(
                "Enter the alternatives considered and rejected, or state that there were none.",
                code="alternatives_required",
            )
        )
    return errors + _validate_key_decision(body, resolution)


def _validate_key_decision(body: Body, resolution: Resolution) -> list[str]:
    """Validate the notice of a key decision. A deferral needs no notice, since lack of it may be the reason."""
    formalities = resolution.formalities
    errors: list[str] = []
    planned = formalities.planned
    if planned and planned.body_id != body.pk:
        errors.append(
            ErrorDetail(
                f"That forward plan entry belongs to the {planned.body}, not the {body}.", code="plan_entry_other_body"
            )
        )
    if planned and planned.state == PlannedDecision.State.WITHDRAWN:
        errors.append(ErrorDetail("That forward plan entry was withdrawn.", code="plan_entry_withdrawn"))
    if formalities.urgency and not formalities.urgency_agreed_by.strip():
        errors.append(
            ErrorDetail("Enter who agreed to the urgency or was informed of it.", code="urgency_agreement_required")
        )
    if resolution.outcome in STILL_TO_DECIDE:
        return errors
    if planned and planned.is_key and not formalities.is_key:
        errors.append(
            ErrorDetail("The forward plan lists this as a key decision. Mark it as one here too.", code="must_be_key")
        )
    too_short = (
        notice_periods.validate_key_decision_notice(publicity(formalities), decided_on=resolution.decided_on)
        if formalities.is_key
        else []
    )
    return errors + (too_short or _validate_notified_date(formalities, resolution.decided_on))


def _validate_notified_date(formalities: Formalities, decided_on: date) -> list[str]:
    """Reject a decision before the notified date, which the public relies on, unless it is specially urgent."""
    planned = formalities.planned
    if planned is None or planned.noticed_at is None or formalities.urgency == Decision.Urgency.SPECIAL_URGENCY:
        return []
    if decided_on >= planned.decide_from:
        return []
    return [
        ErrorDetail(
            "The forward plan says this will be decided on or after "
            f"{format_date(planned.decide_from)}. If it was urgent, choose special urgency and enter "
            "who agreed. Otherwise record it as deferred.",
            code="before_notified_date",
        )
    ]


def publicity(formalities: Formalities) -> Publicity:
    """Return the notice given of a decision, from its forward plan entry and urgency."""
    planned = formalities.planned
    agreed_by = formalities.urgency_agreed_by
    if formalities.urgency == Decision.Urgency.SPECIAL_URGENCY:
        return Publicity(urgency_agreed_by=agreed_by)
    noticed_at = planned.noticed_at if planned else None
    if formalities.urgency == Decision.Urgency.GENERAL_EXCEPTION:
        return Publicity(exception_at=noticed_at, chair_informed=bool(agreed_by.strip()))
    return Publicity(document_at=noticed_at)


def validate_kind(resolution: Resolution, *, body: Body) -> list[str]:
    """Validate a rescission, correction or discharge.

    A rescission or correction is a new decision of the same body, and leaves the original unchanged. A discharge
    must name its condition.
    """
    kind = resolution.kind
    concerns = resolution.concerns
    if kind == Decision.Kind.DISCHARGE:
        return (
            _validate_date_order(concerns, resolution)
            if resolution.condition
            else [ErrorDetail("Choose the condition that is discharged.", code="condition_required")]
        )
    if kind == Decision.Kind.RESOLUTION:
        return []
    verb = "rescinds" if kind == Decision.Kind.RESCISSION else "corrects"
    if concerns is None:
        return [ErrorDetail(f"Choose the decision that this one {verb}.", code="earlier_decision_required")]
    errors: list[str] = []
    if concerns.body_id != body.pk:
        errors.append(ErrorDetail(f"Only the {concerns.body} {verb} its own decisions.", code="other_body"))
    errors += _validate_date_order(concerns, resolution)
    if not Decision.records.confirmed_or_imported().filter(pk=concerns.pk).exists():
        errors.append(
            ErrorDetail(
                "That decision has not been confirmed, so the clerk can correct it instead.",
                code="earlier_decision_unconfirmed",
            )
        )
    elif not Decision.records.still_valid().filter(pk=concerns.pk).exists():
        errors.append(
            ErrorDetail(
                "That decision has already been rescinded, corrected or referred back.",
                code="earlier_decision_superseded",
            )
        )
    if concerns.kind == Decision.Kind.RESCISSION:
        errors.append(
            ErrorDetail("Record the new decision as a separate resolution or correction.", code="needs_own_resolution")
        )
    if not resolution.reasons.strip():
        errors.append(ErrorDetail(f"Enter why the board {verb} it.", code="reason_required"))
    if kind == Decision.Kind.CORRECTION:
        errors += _validate_original_quorum(resolution.outcome, concerns)
        errors += validate_postponement(concerns, resolution.effective_on)
    return errors + validate_rescission_outcome(kind, resolution.outcome)


def validate_voiding(resolution: Resolution) -> list[str]:
    """Allow "entered by mistake" only as a correction of a decision between meetings.

    An item at a meeting always has a real outcome. An entry that is already void cannot be corrected.
    """
    if resolution.concerns and resolution.concerns.is_mistake:
        return [
            ErrorDetail("That entry has been voided. Record what was decided as a new decision.", code="already_void")
        ]
    if resolution.outcome != Outcome.ENTERED_BY_MISTAKE:
        return []
    concerns = resolution.concerns if resolution.kind == Decision.Kind.CORRECTION else None
    if concerns and concerns.original.basis in OUTSIDE_A_MEETING:
        return []
    return [
        ErrorDetail(
            "Only a decision made between meetings can be marked as entered by mistake, as a "
            "correction to the minutes. If a meeting did not decide an item, record it as deferred.",
            code="cannot_void",
        )
    ]


def validate_rescission_outcome(kind: str, outcome: str) -> list[str]:
    """Reject a rescission with an outcome, such as noting the motion, that rescinds nothing."""
    if kind == Decision.Kind.RESCISSION and outcome not in RESCINDING:
        return [ErrorDetail("A motion to rescind must be approved or rejected.", code="rescission_outcome_invalid")]
    return []


def validate_kind_quorum(kind: str, quorum_met: bool | None) -> list[str]:
    """Reject a rescission, correction or discharge at an inquorate meeting, since each is a decision."""
    if quorum_met is False and kind != Decision.Kind.RESOLUTION:
        return [
            ErrorDetail(
                "The meeting was inquorate for this item, so it cannot rescind or correct a decision or "
                "discharge a condition. Record the item as noted or deferred.",
                code="inquorate",
            )
        ]
    return []


def _validate_original_quorum(outcome: str, concerns: Decision) -> list[str]:
    """Reject a correction to an outcome that the original inquorate meeting could not have reached."""
    if concerns.quorum_of_outcome.get("met") is not False or outcome in OUTCOMES_WITHOUT_QUORUM:
        return []
    return [
        ErrorDetail(
            f"The {concerns.body} was inquorate for that item, so it can only be corrected to noted "
            "or deferred. Record anything else as a new resolution.",
            code="original_inquorate",
        )
    ]


def validate_postponement(concerns: Decision, effective_on: date | None) -> list[str]:
    """Reject a future effective date for an edition that is already in force and has replaced its predecessor."""
    edition = concerns.submission.passage.edition if concerns.submission else None
    today = timezone.localdate()
    if edition is None or edition.state not in (EditionState.ADOPTED, EditionState.IN_FORCE):
        return []
    if edition.effective_on is None or edition.effective_on > today or effective_on is None or effective_on <= today:
        return []
    return [
        ErrorDetail(
            f"{edition} is already in force, so it cannot start on {format_date(effective_on)}. Leave "
            "the date blank, or ask the board to rescind its decision.",
            code="already_in_force",
        )
    ]


def _validate_date_order(concerns: Decision | None, resolution: Resolution) -> list[str]:
    """Reject a decision dated before the one that it rescinds, corrects or discharges."""
    if concerns is None or concerns.decided_on is None or resolution.decided_on >= concerns.decided_on:
        return []
    return [
        ErrorDetail(
            f"This decision, on {format_date(resolution.decided_on)}, is earlier than the one it "
            f"refers to, on {format_date(concerns.decided_on)}. Choose another decision, or record it "
            "at a later meeting.",
            code="before_earlier_decision",
        )
    ]


def outcome_not_allowed_error(body: Body, outcome: Outcome) -> str:
    """Return the error for an outcome that the route does not allow at this stage."""
    return ErrorDetail(
        f"At this stage the {body} cannot resolve “{Outcome(outcome).label.lower()}”.", code="outcome_not_allowed"
    )
