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

# What has effect later than this has a slip in its year.
FURTHEST = timedelta(days=10 * 365)


def refusals_of_words(resolution: Resolution) -> list[str]:
    """What the record needs in words. A referral says why and what must change; a withdrawal, who asked and why."""
    found = [] if resolution.wording.strip() else ["Write down what was resolved, word for word."]
    if resolution.reasons.strip():
        return found
    if resolution.outcome == Outcome.REFERRED_BACK:
        found.append("Say why it is referred back, and what must change.")
    if resolution.outcome == Outcome.WITHDRAWN:
        found.append("Say who asked for it to be withdrawn, and why.")
    return found


def refusals_of_days(resolution: Resolution, *, met_on: date | None = None) -> list[str]:
    """A body decides on the day it meets, nobody decides in the future, and nothing has effect before it is decided."""
    day, found = resolution.decided_on, []
    if met_on is not None and day != met_on:
        found.append(f"The meeting was on {format_date(met_on)}, so it decided on that day.")
    if day > timezone.localdate():
        found.append("That day has not come yet.")
    if resolution.effective_on is not None and resolution.effective_on < day:
        found.append(f"It was decided on {format_date(day)}, so it cannot have effect earlier.")
    if resolution.effective_on is not None and resolution.effective_on > day + FURTHEST:
        found.append(f"Look at the year: {format_date(resolution.effective_on)} is more than ten years ahead.")
    return found


def refusals_of_power(resolution: Resolution) -> list[str]:
    """What lets somebody decide between meetings was agreed, and does not end before it began."""
    if not resolution.delegates:
        if resolution.delegates_until:
            return [
                "It gives power until a day, and to nobody. Say what it lets somebody decide, or leave the day empty."
            ]
        return []
    outcome, found = Outcome(resolution.outcome), []
    if outcome not in DELEGATING:
        found.append(
            f"What reads “{outcome.label.lower()}” gives nobody power to decide between meetings. Choose “Nothing” there, "
            "or another outcome."
        )
    if resolution.delegates_until and resolution.delegates_until < resolution.decided_on:
        found.append(
            f"It was decided on {format_date(resolution.decided_on)}, so the power it gives cannot end on "
            f"{format_date(resolution.delegates_until)}. Give a later day, or none."
        )
    if resolution.delegates_until and resolution.delegates_until > resolution.decided_on + FURTHEST:
        found.append(
            f"Look at the year: the power would end on {format_date(resolution.delegates_until)}, more than ten years ahead."
        )
    return found


def refusals_of_conditions(resolution: Resolution) -> list[str]:
    """A condition has words, a day, someone who discharges it, and that is never its owner."""
    outcome, conditions = Outcome(resolution.outcome), resolution.conditions
    if outcome == Outcome.APPROVED_WITH_CONDITIONS and not conditions:
        return ["Write down the conditions: what must be done, by whom and by when."]
    if conditions and outcome not in CONDITIONAL:
        return [f"Conditions hang on an approval with conditions, not on “{outcome.label.lower()}”."]
    found, decided_on = [], resolution.decided_on
    if resolution.kind == Decision.Kind.CORRECTION and resolution.concerns:
        # Each has the day that it had, which may be past by now.
        decided_on = resolution.concerns.original.decided_on or decided_on
    for number, condition in enumerate(conditions, start=1):
        found += [f"Condition {number}: {sentence}" for sentence in _faults(condition, decided_on)]
    return found


def _faults(condition: NewCondition, decided_on: date) -> list[str]:
    found = [] if condition.text.strip() else ["say what must be done."]
    if condition.owner is None and not condition.owner_title.strip():
        found.append("say who must see to it.")
    if condition.due_on is None:
        found.append("say by when.")
    elif condition.due_on < decided_on:
        found.append("its day is before the decision. Give a later one.")
    elif condition.due_on > decided_on + FURTHEST:
        found.append("its day is more than ten years ahead. Look at the year.")
    if condition.discharging == Condition.Discharging.OFFICER and condition.discharger is None:
        found.append("name the officer who says that it is met.")
    if condition.discharger and condition.discharger == condition.owner:
        found.append("who must see to it cannot also say that it is met. Name another officer.")
    return found


def is_executive(body: Body, on: date) -> bool:
    """Whether what the body decides on the day is an executive decision: such can be called in."""
    return terms_of_reference.powers(body, on).call_in


def refusals_of_formalities(body: Body, resolution: Resolution) -> list[str]:
    """What the law wants of an executive decision (SI 2012/2089, regulations 9 to 13); of others, nothing."""
    if not is_executive(body, resolution.decided_on):
        is_key = resolution.formalities.is_key
        return [f"Only an executive takes key decisions, and the {body} is none."] if is_key else []
    found = []
    if not resolution.reasons.strip():
        found.append("Write down the reasons: the law asks for them (SI 2012/2089, regulations 12 and 13).")
    if not resolution.alternatives.strip():
        found.append("Write down the alternatives that were considered and rejected, or that there were none.")
    return found + _refusals_of_key_decision(body, resolution)


def _refusals_of_key_decision(body: Body, resolution: Resolution) -> list[str]:
    """What is missing of its notice. To put it off needs none: that may be why it is put off."""
    formalities, found = resolution.formalities, []
    planned = formalities.planned
    if planned and planned.body_id != body.pk:
        found.append(f"That entry of the forward plan is one of the {planned.body}, not of the {body}.")
    if planned and planned.state == PlannedDecision.State.WITHDRAWN:
        found.append("That entry of the forward plan was withdrawn.")
    if formalities.urgency and not formalities.urgency_agreed_by.strip():
        found.append("Say who agreed that it was urgent, or was told of it.")
    if resolution.outcome in STILL_TO_DECIDE:
        return found
    if planned and planned.is_key and not formalities.is_key:
        found.append("Its entry in the forward plan says that it is a key decision. Tick that here too.")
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
        f"The public was told that this is decided from {format_date(planned.decide_from)}. If it could not wait, say that it "
        "was of special urgency, and who agreed to that. If it could, record it as deferred, and have it decided on that day "
        "or later."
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
        return _before(concerns, resolution) if resolution.condition else ["Say which condition is discharged."]
    if kind == Decision.Kind.RESOLUTION:
        return []
    verb = "rescinds" if kind == Decision.Kind.RESCISSION else "corrects"
    if concerns is None:
        return [f"Say which decision it {verb}."]
    found = []
    if concerns.body_id != body.pk:
        found.append(f"Only the {concerns.body} {verb} what it decided.")
    found += _before(concerns, resolution)
    if not Decision.objects.settled().filter(pk=concerns.pk).exists():
        found.append("That decision is not confirmed yet. Its recorder can record it anew.")
    elif not Decision.objects.holding().filter(pk=concerns.pk).exists():
        found.append("That decision no longer holds: it was rescinded, corrected or sent back already.")
    if concerns.kind == Decision.Kind.RESCISSION:
        found.append("Record what the body decides now as a resolution or a correction of its own.")
    if not resolution.reasons.strip():
        found.append(f"Say why the body {verb} it.")
    if kind == Decision.Kind.CORRECTION:
        found += _could_not_have_been(resolution.outcome, concerns)
        found += refusals_to_put_off(concerns, resolution.effective_on)
    return found + refusals_to_rescind(kind, resolution.outcome)


def refusals_of_mistake(resolution: Resolution) -> list[str]:
    """A meeting took place, and what it did with an item is an outcome of it. Of what was recorded between meetings the
    minutes can be corrected to say that nobody decided it; in an entry that says so itself nothing is left to put right."""
    if resolution.concerns and resolution.concerns.is_mistake:
        return ["That entry says that nobody decided anything. Record what was decided as a decision of its own."]
    if resolution.outcome != Outcome.ENTERED_BY_MISTAKE:
        return []
    concerns = resolution.concerns if resolution.kind == Decision.Kind.CORRECTION else None
    if concerns and concerns.original.basis in OUTSIDE_A_MEETING:
        return []
    return [
        "Only a decision between meetings can have been entered by mistake: choose it, and that this corrects the minutes. "
        "What a meeting did not decide reads “deferred”."
    ]


def refusals_to_rescind(kind: str, outcome: str) -> list[str]:
    """To take a decision back is a decision: a body that only notes the motion takes nothing back."""
    if kind == Decision.Kind.RESCISSION and outcome not in RESCINDING:
        return ["To rescind is approved or rejected. Choose one of these, or record a resolution that decides nothing."]
    return []


def refusals_without_quorum(kind: str, quorum_met: bool | None) -> list[str]:
    """Too few to resolve anything neither rescind nor correct, nor find a condition met: each is a decision."""
    if quorum_met is False and kind != Decision.Kind.RESOLUTION:
        return [
            "The quorum was not met for this item, so the body can neither take back nor correct what it decided, nor find "
            "a condition met. Record a resolution: that it was noted for information, or deferred."
        ]
    return []


def _could_not_have_been(outcome: str, concerns: Decision) -> list[str]:
    """A correction puts right what was written down, and gives no body the quorum that it did not have."""
    if concerns.quorum_of_outcome.get("met") is not False or outcome in OUTCOMES_WITHOUT_QUORUM:
        return []
    return [
        f"The quorum was not met when the {concerns.body} took that item, so it should have read noted or deferred. What "
        "the body decides now is a resolution of its own."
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
        f"{edition} is in force already, so it cannot begin on {format_date(effective_on)}. Leave that day empty, or have the "
        "body rescind the decision."
    ]


def _before(concerns: Decision | None, resolution: Resolution) -> list[str]:
    """Nobody takes back, corrects or finds fulfilled what is decided later."""
    if concerns is None or concerns.decided_on is None or resolution.decided_on >= concerns.decided_on:
        return []
    return [
        f"What it is about was decided on {format_date(concerns.decided_on)}, and this on "
        f"{format_date(resolution.decided_on)}, which is earlier. Choose another decision, or record it at a later meeting."
    ]


def cannot(body: Body, outcome: Outcome) -> str:
    """That the route does not let a body resolve so."""
    return f"At this stage the {body} cannot resolve “{Outcome(outcome).label.lower()}”."
