"""A decision enters the record with all that belongs to it: its conditions, the entry of the forward plan that it
takes, what it replaces. `decisions.actions.record` and `decisions.actions.delegated` say whether it may."""

from datetime import date

from django.utils import timezone

from governance import emails, permissions
from governance.documents import approval_status, workflow
from governance.documents.actions import snapshots
from governance.forward_plan import actions as forward_plan_actions
from governance.ledger import chain
from governance.lib.dates import when
from governance.models import Basis, Body, Condition, Decision, Passage, Person, Pin, PlannedDecision, Post, Submission
from governance.rules import approval_routes, effective_dates, resolutions, terms_of_reference
from governance.rules.types import Resolution, columns
from governance.signals import record_changed
from governance.states import CallInState, ConditionState, Outcome, SubmissionState
from signpost.errors import ErrorDetail


def enter_decision(*, decision: Decision, resolution: Resolution, by: Person) -> Decision:
    """Writes a decision, whose place and power are filled in, with what was resolved. Inside a transaction."""
    for part in (resolution, resolution.votes, resolution.formalities):
        for name, value in columns(part).items():
            setattr(decision, name, value)
    decision.shortfall_reason = resolution.shortfall_reason.strip() if decision.shortfalls else ""
    decision.concerns = resolution.concerns or (None if decision.is_mistake else _decided_again(decision.submission))
    decision.recorded_at, decision.recorded_by = timezone.now(), by
    chain.keep(decision, action="decision.struck_out" if decision.is_mistake else "decision.recorded", by=by)
    for number, new in enumerate(resolution.conditions, start=1):
        chain.keep(Condition(decision=decision, number=number, **columns(new)), action="condition.recorded", by=by)
    if decision.replaces:
        for old in decision.replaces.conditions.filter(state=ConditionState.OPEN):
            old.state = ConditionState.LAPSED
            chain.keep(old, action="condition.lapsed", by=by)
    _take_from_plan(decision, resolution.formalities.planned, by=by)
    if condition := resolution.condition:
        condition.discharge = decision
        chain.keep(condition, action="condition.discharge_recorded", by=by)
    if decision.submission:
        workflow.follow(decision.submission.passage.edition)
    for each in filter(None, (decision, decision.replaces, decision.concerns)):
        record_changed.send(sender=Decision, pk=each.pk)
    emails.waits_for_its_confirmation(decision)
    return decision


def _take_from_plan(decision: Decision, planned: PlannedDecision | None, *, by: Person) -> None:
    """The entry of the forward plan that gave notice of the decision is taken; one that was named by mistake is to come
    again. What is still to be decided takes none."""
    if approval_routes.is_still_to_come(decision):
        planned = None
    if decision.replaces:
        forward_plan_actions.plan_again(taken_by=[decision.replaces], but=planned, by=by)
    if planned:
        planned.state, planned.decision = PlannedDecision.State.TAKEN, decision
        chain.keep(planned, action="plan.taken", by=by)


def refusals(
    *, body: Body, resolution: Resolution, met_on: date | None = None, replaces: Decision | None = None
) -> list[str]:
    """Why the body cannot have resolved this, wherever it decided; `met_on` is the day of the meeting, `replaces` the
    entry that is recorded anew."""
    found = resolutions.refusals_of_words(resolution)
    found += resolutions.refusals_of_days(resolution, met_on=met_on)
    found += resolutions.refusals_of_power(resolution)
    found += resolutions.refusals_of_conditions(resolution)
    found += resolutions.refusals_of_formalities(body, resolution)
    found += _taken_before(resolution.formalities.planned, replaces)
    found += _not_sent_back(body, resolution, replaces)
    found += resolutions.refusals_of_kind(resolution, body=body) + resolutions.refusals_of_mistake(resolution)
    if resolution.outcome != Outcome.NOTED or resolution.kind != Decision.Kind.RESOLUTION:
        found += terms_of_reference.refusals_to_decide(body, resolution.decided_on)
    return found


def _taken_before(planned: PlannedDecision | None, replaces: Decision | None) -> list[str]:
    """Notice is given of one decision: what has taken an entry of the forward plan keeps it, unless it was called in and
    must be decided again."""
    if planned is None or planned.decision is None or planned.decision == replaces:
        return []
    if effective_dates.is_sent_back(planned.decision):
        return []
    return [
        ErrorDetail(
            f"That forward plan entry is already linked to a decision: {planned.decision}. Choose a different "
            "entry, or leave this blank.",
            code="forward_plan_entry_used",
        )
    ]


def _not_sent_back(body: Body, resolution: Resolution, replaces: Decision | None) -> list[str]:
    """A resolution names an earlier decision to correct a slip in its text, or to decide again what was called in and sent
    back: which one resolution does."""
    earlier = resolution.concerns
    if earlier is None or resolution.kind != Decision.Kind.RESOLUTION or resolution.amended:
        return []
    if effective_dates.sent_back(body, replaces=replaces).filter(pk=earlier.pk).exists():
        return []
    if effective_dates.is_sent_back(earlier):
        return [
            ErrorDetail(
                f"That decision has already been reconsidered: {earlier}. Correct that record, or leave the earlier "
                "decision blank.",
                code="already_reconsidered",
            )
        ]
    return [
        ErrorDetail(
            "You selected an earlier decision. Select whether this rescinds it or corrects its minutes, or "
            "leave the earlier decision blank.",
            code="decision_kind_required",
        )
    ]


def refusals_to_replace(decision: Decision | None, *, by: Person) -> list[str]:
    """Why `by` may not record the decision anew: only its recorder may, or another clerk once they have left, and only until
    it is confirmed."""
    if decision is None:
        return []
    found: list[str] = []
    if anew := Decision.objects.filter(replaces=decision).first():
        found += not_the_last(anew, decision)
    if decision.is_settled:
        found.append(
            ErrorDetail(
                "The chair has confirmed this decision, so it cannot be changed. The committee or board can take a "
                "new decision.",
                code="decision_confirmed",
            )
        )
    if effective_dates.is_called_in(decision):
        found.append(
            ErrorDetail(
                "This decision has been called in and cannot be changed until the call-in is resolved. If it is "
                "referred back, record a new decision.",
                code="decision_called_in",
            )
        )
    if decision.recorded_by_id != by.pk and _is_still_clerk(decision.recorded_by, decision.body):
        found.append(
            ErrorDetail("Only the person who recorded this decision can re-record it.", code="not_the_recorder")
        )
    return found


def _is_still_clerk(person: Person | None, body: Body) -> bool:
    return person is not None and permissions.holds(person, post=Post.CLERK, body=body, on=timezone.localdate())


def not_the_last(last: Decision, replaces: Decision) -> list[str]:
    if replaces.pk == last.pk:
        return []
    return [
        ErrorDetail(
            f"This decision was re-recorded {when(last.recorded_at)}: {last.get_outcome_display().lower()}.",
            code="decision_re_recorded",
        )
    ]


def refusals_of_text(submission: Submission) -> list[str]:
    """What no body can decide on: a pin that no longer holds, a change that nobody agreed to be minor."""
    passage = submission.passage
    found = snapshots.faults(submission.pin) if submission.pin else []
    if passage.change == Passage.Change.MINOR and passage.change_agreed_by_id is None:
        found.append(
            ErrorDetail(
                f"The clerk of the {submission.body} has not yet accepted the change as minor. Accept it as minor "
                "or mark it as material first.",
                code="minor_change_not_agreed",
            )
        )
    return found


def mark_decided(*, submission: Submission, by: Person, basis: Basis = Basis.MEETING) -> None:
    """What was before the body waits for it no more. Inside a transaction."""
    submission.state, submission.basis = SubmissionState.DECIDED, basis
    chain.keep(submission, action="submission.decided", by=by)


def text_of(submission: Submission | None, resolution: Resolution | None) -> Pin | None:
    """The text that is decided on: as it was before the body, or as the body changed it."""
    amended = resolution.amended if resolution else None
    return amended or (submission.pin if submission else None)


def _decided_again(submission: Submission | None) -> Decision | None:
    """The decision of the same body that was called in and sent back to it, if it is asked the same about the same text:
    what it decides on one that set out anew, or at a later stage of the route, can be called in like any other."""
    if submission is None:
        return None
    sent_back = Decision.objects.filter(
        submission__passage__in=approval_status.with_those_it_continues(submission.passage),
        submission__stage=submission.stage,
        call_ins__state=CallInState.REFERRED_BACK,
    )
    return sent_back.order_by("-pk").first()
