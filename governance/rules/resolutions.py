"""What can be resolved, and what a record of it must say: rules over values, the same at a meeting and outside."""

from datetime import date, timedelta

from django.utils import timezone

from governance.models import Body, Condition, Decision, PlannedDecision
from governance.models.decisions import OUTSIDE_A_MEETING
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

# What has effect later than this has a slip in its year.
FURTHEST = timedelta(days=10 * 365)


def refusals_of_words(resolution: Resolution) -> list[str]:
    """What the record needs in words. A referral says why and what must change; a withdrawal, who asked and why."""
    found: list[str] = (
        []
        if resolution.wording.strip()
        else [ErrorDetail("Enter the exact wording of the resolution.", code="wording_required")]
    )
    if resolution.reasons.strip():
        return found
    if resolution.outcome == Outcome.REFERRED_BACK:
        found.append(
            ErrorDetail("Enter why it is referred back and what must change.", code="referral_reason_required")
        )
    if resolution.outcome == Outcome.WITHDRAWN:
        found.append(ErrorDetail("Enter who asked for it to be withdrawn, and why.", code="withdrawal_reason_required"))
    return found


def refusals_of_days(resolution: Resolution, *, met_on: date | None = None) -> list[str]:
    """A body decides on the day it meets, nobody decides in the future, and nothing has effect before it is decided."""
    day = resolution.decided_on
    found: list[str] = []
    if met_on is not None and day != met_on:
        found.append(
            ErrorDetail(
                f"The decision date must be the date of the meeting, {format_date(met_on)}.", code="not_meeting_date"
            )
        )
    if day > timezone.localdate():
        found.append(ErrorDetail("The date cannot be in the future.", code="date_in_future"))
    if resolution.effective_on is not None and resolution.effective_on < day:
        found.append(
            ErrorDetail(
                f"The decision cannot take effect before it was made, on {format_date(day)}.",
                code="effective_before_decision",
            )
        )
    if resolution.effective_on is not None and resolution.effective_on > day + FURTHEST:
        found.append(
            ErrorDetail(
                f"Check the year: {format_date(resolution.effective_on)} is more than 10 years ahead.",
                code="effective_date_too_far",
            )
        )
    return found


def refusals_of_power(resolution: Resolution) -> list[str]:
    """What lets somebody decide between meetings was agreed, and does not end before it began."""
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
    found: list[str] = []
    if outcome not in DELEGATING:
        found.append(
            ErrorDetail(
                f"A decision recorded as “{outcome.label.lower()}” cannot delegate authority. Remove the "
                "delegation or choose another outcome.",
                code="outcome_cannot_delegate",
            )
        )
    if resolution.delegates_until and resolution.delegates_until < resolution.decided_on:
        found.append(
            ErrorDetail(
                f"The delegation cannot end on {format_date(resolution.delegates_until)}, before the "
                f"decision on {format_date(resolution.decided_on)}. Enter a later date or leave it blank.",
                code="delegation_ends_too_early",
            )
        )
    if resolution.delegates_until and resolution.delegates_until > resolution.decided_on + FURTHEST:
        found.append(
            ErrorDetail(
                f"Check the year: the delegation would end on {format_date(resolution.delegates_until)}, "
                "more than 10 years ahead.",
                code="delegation_ends_too_late",
            )
        )
    return found


def refusals_of_conditions(resolution: Resolution) -> list[str]:
    """A condition has words, a day, someone who discharges it, and that is never its owner."""
    outcome, conditions = Outcome(resolution.outcome), resolution.conditions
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
    found: list[str] = []
    if resolution.kind == Decision.Kind.CORRECTION and resolution.concerns:
        # Each has the day that it had, which may be past by now.
        decided_on = resolution.concerns.original.decided_on or decided_on
    for number, condition in enumerate(conditions, start=1):
        found += [
            ErrorDetail(f"Condition {number}: {sentence}", code="condition_invalid")
            for sentence in _faults(condition, decided_on)
        ]
    return found


def _faults(condition: NewCondition, decided_on: date) -> list[str]:
    found = [] if condition.text.strip() else ["enter what must be done."]
    if condition.owner is None and not condition.owner_title.strip():
        found.append("choose an owner.")
    if condition.due_on is None:
        found.append("enter a due date.")
    elif condition.due_on < decided_on:
        found.append("the due date is before the decision. Enter a later date.")
    elif condition.due_on > decided_on + FURTHEST:
        found.append("the due date is more than 10 years ahead. Check the year.")
    if condition.discharging == Condition.Discharging.OFFICER and condition.discharger is None:
        found.append("choose the officer who will sign it off.")
    if condition.discharger and condition.discharger == condition.owner:
        found.append("the owner cannot also sign it off. Choose another officer.")
    return found


def is_executive(body: Body, on: date) -> bool:
    """Whether what the body decides on the day is an executive decision: such can be called in."""
    return terms_of_reference.powers(body, on).call_in


def refusals_of_formalities(body: Body, resolution: Resolution) -> list[str]:
    """What the law wants of an executive decision (SI 2012/2089, regulations 9 to 13); of others, nothing."""
    if not is_executive(body, resolution.decided_on):
        is_key = resolution.formalities.is_key
        return (
            [
                ErrorDetail(
                    f"Only an executive body can take a key decision, and the {body} is not one.", code="not_executive"
                )
            ]
            if is_key
            else []
        )
    found = []
    if not resolution.reasons.strip():
        found.append(
            ErrorDetail(
                "Enter the reasons for the decision (SI 2012/2089, regulations 12 and 13).", code="reasons_required"
            )
        )
    if not resolution.alternatives.strip():
        found.append(
            ErrorDetail(
                "Enter the alternatives considered and rejected, or state that there were none.",
                code="alternatives_required",
            )
        )
    return found + _refusals_of_key_decision(body, resolution)


def _refusals_of_key_decision(body: Body, resolution: Resolution) -> list[str]:
    """What is missing of its notice. To put it off needs none: that may be why it is put off."""
    formalities = resolution.formalities
    found: list[str] = []
    planned = formalities.planned
    if planned and planned.body_id != body.pk:
        found.append(
            ErrorDetail(
                f"That forward plan entry belongs to the {planned.body}, not the {body}.", code="plan_entry_other_body"
            )
        )
    if planned and planned.state == PlannedDecision.State.WITHDRAWN:
        found.append(ErrorDetail("That forward plan entry was withdrawn.", code="plan_entry_withdrawn"))
    if formalities.urgency and not formalities.urgency_agreed_by.strip():
        found.append(
            ErrorDetail("Enter who agreed to the urgency or was informed of it.", code="urgency_agreement_required")
        )
    if resolution.outcome in STILL_TO_DECIDE:
        return found
    if planned and planned.is_key and not formalities.is_key:
        found.append(
            ErrorDetail("The forward plan lists this as a key decision. Mark it as one here too.", code="must_be_key")
        )
    too_short = (
        notice_periods.refusals_of_key_decision(publicity(formalities), decided_on=resolution.decided_on)
        if formalities.is_key
        else []
    )
    return found + (too_short or _before_the_day_told(formalities, resolution.decided_on))


def _before_the_day_told(formalities: Formalities, decided_on: date) -> list[str]:
    """Whoever meant to speak goes by the day of which notice was given; only special urgency needs none."""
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
    """What was made public before the decision, as the forward plan and its record say."""
    planned, agreed_by = formalities.planned, formalities.urgency_agreed_by
    if formalities.urgency == Decision.Urgency.SPECIAL_URGENCY:
        return Publicity(urgency_agreed_by=agreed_by)
    noticed_at = planned.noticed_at if planned else None
    if formalities.urgency == Decision.Urgency.GENERAL_EXCEPTION:
        return Publicity(exception_at=noticed_at, chair_informed=bool(agreed_by.strip()))
    return Publicity(document_at=noticed_at)


def refusals_of_kind(resolution: Resolution, *, body: Body) -> list[str]:
    """Why a decision may not take back or correct another. Both are new decisions of the same body; what was
    decided first stays in the record as it was. A discharge says which condition is met."""
    kind, concerns = resolution.kind, resolution.concerns
    if kind == Decision.Kind.DISCHARGE:
        return (
            _before(concerns, resolution)
            if resolution.condition
            else [ErrorDetail("Choose the condition that is discharged.", code="condition_required")]
        )
    if kind == Decision.Kind.RESOLUTION:
        return []
    verb = "rescinds" if kind == Decision.Kind.RESCISSION else "corrects"
    if concerns is None:
        return [ErrorDetail(f"Choose the decision that this one {verb}.", code="earlier_decision_required")]
    found: list[str] = []
    if concerns.body_id != body.pk:
        found.append(ErrorDetail(f"Only the {concerns.body} {verb} its own decisions.", code="other_body"))
    found += _before(concerns, resolution)
    if not Decision.objects.settled().filter(pk=concerns.pk).exists():
        found.append(
            ErrorDetail(
                "That decision has not been confirmed, so the clerk can re-record it instead.",
                code="earlier_decision_unconfirmed",
            )
        )
    elif not Decision.objects.holding().filter(pk=concerns.pk).exists():
        found.append(
            ErrorDetail(
                "That decision has already been rescinded, corrected or referred back.",
                code="earlier_decision_superseded",
            )
        )
    if concerns.kind == Decision.Kind.RESCISSION:
        found.append(
            ErrorDetail("Record the new decision as a separate resolution or correction.", code="needs_own_resolution")
        )
    if not resolution.reasons.strip():
        found.append(ErrorDetail(f"Enter why the body {verb} it.", code="reason_required"))
    if kind == Decision.Kind.CORRECTION:
        found += _could_not_have_been(resolution.outcome, concerns)
        found += refusals_to_put_off(concerns, resolution.effective_on)
    return found + refusals_to_rescind(kind, resolution.outcome)


def refusals_of_mistake(resolution: Resolution) -> list[str]:
    """A meeting took place, and what it did with an item is an outcome of it. Of what was recorded between meetings the
    minutes can be corrected to say that nobody decided it; in an entry that says so itself nothing is left to put right."""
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


def refusals_to_rescind(kind: str, outcome: str) -> list[str]:
    """To take a decision back is a decision: a body that only notes the motion takes nothing back."""
    if kind == Decision.Kind.RESCISSION and outcome not in RESCINDING:
        return [ErrorDetail("A motion to rescind must be approved or rejected.", code="rescission_outcome_invalid")]
    return []


def refusals_without_quorum(kind: str, quorum_met: bool | None) -> list[str]:
    """Too few to resolve anything neither rescind nor correct, nor find a condition met: each is a decision."""
    if quorum_met is False and kind != Decision.Kind.RESOLUTION:
        return [
            ErrorDetail(
                "The meeting was inquorate for this item, so it cannot rescind or correct a decision or "
                "discharge a condition. Record the item as noted or deferred.",
                code="inquorate",
            )
        ]
    return []


def _could_not_have_been(outcome: str, concerns: Decision) -> list[str]:
    """A correction puts right what was written down, and gives no body the quorum that it did not have."""
    if concerns.quorum_of_outcome.get("met") is not False or outcome in OUTCOMES_WITHOUT_QUORUM:
        return []
    return [
        ErrorDetail(
            f"The {concerns.body} was inquorate for that item, so it can only be corrected to noted "
            "or deferred. Record anything else as a new resolution.",
            code="original_inquorate",
        )
    ]


def refusals_to_put_off(concerns: Decision, effective_on: date | None) -> list[str]:
    """What is in force has begun, and took the place of what was before it: no correction gives it a day to come."""
    edition = concerns.submission.passage.edition if concerns.submission else None
    today = timezone.localdate()
    if edition is None or edition.state not in (EditionState.ADOPTED, EditionState.IN_FORCE):
        return []
    if edition.effective_on is None or edition.effective_on > today or effective_on is None or effective_on <= today:
        return []
    return [
        ErrorDetail(
            f"{edition} is already in force, so it cannot start on {format_date(effective_on)}. Leave "
            "the date blank, or ask the body to rescind its decision.",
            code="already_in_force",
        )
    ]


def _before(concerns: Decision | None, resolution: Resolution) -> list[str]:
    """Nobody takes back, corrects or finds fulfilled what is decided later."""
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


def cannot(body: Body, outcome: Outcome) -> str:
    """That the route does not let a body resolve so."""
    return ErrorDetail(
        f"At this stage the {body} cannot resolve “{Outcome(outcome).label.lower()}”.", code="outcome_not_allowed"
    )
