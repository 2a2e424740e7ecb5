"""Saving and validation shared by decisions taken at meetings (`record`) and between them (`delegated`)."""

from datetime import date
from typing import Any

from django.utils import timezone

from governance.core import permissions
from governance.core.ledger import chain, embargo
from governance.decisions.actions import ask_chair
from governance.documents import approval_status, workflow
from governance.documents.actions import snapshots
from governance.meetings.forward_plan import actions as forward_plan_actions
from governance.models import Basis, Body, Condition, Decision, Passage, Person, Pin, PlannedDecision, Post, Submission
from governance.rules import approval_routes, effective_dates, resolutions, terms_of_reference
from governance.rules.dates import format_moment
from governance.rules.types import Resolution, model_fields
from governance.signals import record_changed
from governance.states import CallInState, ConditionState, Outcome, SubmissionState
from signpost.errors import ErrorDetail


def build_empty_quorum(*sentences: str) -> dict[str, Any]:
    """Return the `quorum` of a decision for which Signpost counted nobody."""
    return {"present": None, "members": None, "required": None, "met": None, "sentences": list(sentences)}


def save_decision(*, decision: Decision, resolution: Resolution, by: Person) -> Decision:
    """Save the decision as recorded by `by`, and ask for its confirmation. Call inside a transaction."""
    decision.recorded_by = by
    write_decision(decision=decision, resolution=resolution, by=by)
    ask_chair.request_confirmation(decision)
    return decision


def write_decision(*, decision: Decision, resolution: Resolution, by: Person) -> None:
    """Fill in `decision` from `resolution` and save it with its conditions. Call inside a transaction."""
    for part in (resolution, resolution.votes, resolution.formalities):
        for name, value in model_fields(part).items():
            setattr(decision, name, value)
    decision.shortfall_reason = resolution.shortfall_reason.strip() if decision.shortfalls else ""
    decision.concerns = resolution.concerns or (
        None if decision.is_mistake else _find_reconsidered_decision(decision.submission)
    )
    decision.recorded_at = timezone.now()
    _save_with_embargo(decision, resolution.correction_reason, by)
    for number, new in enumerate(resolution.conditions, start=1):
        row = Condition(decision=decision, number=number, **model_fields(new))
        if new.rewords:
            row.copy_sign_off(new.rewords)
        chain.save_with_entry(row, action="condition.recorded", by=by)
    if decision.replaces:
        for old in decision.replaces.conditions.filter(state=ConditionState.OPEN):
            old.state = ConditionState.LAPSED
            chain.save_with_entry(old, action="condition.lapsed", by=by)
    _update_forward_plan(decision, resolution.formalities.planned, by=by)
    if condition := resolution.condition:
        condition.discharge = decision
        chain.save_with_entry(condition, action="condition.discharge_recorded", by=by)
    if decision.submission:
        workflow.sync_workflow(decision.submission.passage.edition)
    for changed in filter(None, (decision, decision.replaces, decision.concerns)):
        record_changed.send(sender=Decision, pk=changed.pk)


def _save_with_embargo(decision: Decision, why: str, by: Person) -> None:
    action = "decision.struck_out" if decision.is_mistake else "decision.recorded"
    decision.is_embargoed = embargo.applies_to(decision)
    if decision.replaces and decision.is_embargoed and why:
        # The new entry will be published whole as its proof, so the reason stays with the version that never is.
        chain.append_row(decision.replaces, action=chain.CORRECTED, by=by, why=why)
        why = ""
    chain.save_with_entry(decision, action=action, by=by, why=why)


def _update_forward_plan(decision: Decision, planned: PlannedDecision | None, *, by: Person) -> None:
    """Mark the forward plan entry as taken, unless the matter is still undecided, and reopen one linked in error."""
    if approval_routes.is_undecided(decision):
        planned = None
    if decision.replaces:
        forward_plan_actions.reopen_entries(taken_by=[decision.replaces], but=planned, by=by)
    if planned:
        planned.state = PlannedDecision.State.TAKEN
        planned.decision = decision
        chain.save_with_entry(planned, action="plan.taken", by=by)


def validate_resolution(
    *, body: Body, resolution: Resolution, met_on: date | None = None, replaces: Decision | None = None
) -> list[str]:
    """Validate a resolution, wherever it was decided. `met_on` is the meeting date, if there was one."""
    errors = resolutions.validate_wording(resolution)
    errors += resolutions.validate_dates(resolution, met_on=met_on)
    errors += resolutions.validate_delegation(resolution)
    errors += resolutions.validate_conditions(resolution)
    if not body.is_recorded_elsewhere:
        errors += resolutions.validate_formalities(body, resolution)
    errors += validate_plan_entry(resolution.formalities.planned, replaces)
    errors += _validate_earlier_decision(body, resolution, replaces)
    errors += resolutions.validate_kind(resolution, body=body) + resolutions.validate_voiding(resolution)
    if resolution.outcome != Outcome.NOTED or resolution.kind != Decision.Kind.RESOLUTION:
        errors += terms_of_reference.validate_can_decide(body, resolution.decided_on)
    return errors


def validate_text_conditions(submission: Submission | None, resolution: Resolution) -> list[str]:
    """Allow a condition to change the text only if the decision would otherwise send that text forward."""
    if not any(condition.changes_text for condition in resolution.conditions):
        return []
    if submission is None or submission.pin_id is None:
        message = "This decision is not about a submitted document, so a condition cannot change its text."
        return [ErrorDetail(message, code="condition_has_no_text")]
    if approval_routes.accepts(approval_routes.stage(submission.passage, submission.stage), resolution.outcome):
        return []
    return [
        ErrorDetail(
            f"With this outcome the same text returns to the {submission.body}. To have it changed, record an "
            "approval with conditions or a referral back.",
            code="outcome_cannot_change_text",
        )
    ]


def validate_plan_entry(planned: PlannedDecision | None, replaces: Decision | None) -> list[str]:
    """Allow one decision per forward plan entry, unless that decision was called in and referred back."""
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


def _validate_earlier_decision(body: Body, resolution: Resolution, replaces: Decision | None) -> list[str]:
    """Allow a resolution to cite an earlier decision only for a clerical correction or, once, after a call-in."""
    earlier = resolution.concerns
    if earlier is None or resolution.kind != Decision.Kind.RESOLUTION or resolution.amended:
        return []
    if effective_dates.awaiting_reconsideration(body, replaces=replaces).filter(pk=earlier.pk).exists():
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


def validate_replacement(decision: Decision | None, *, by: Person) -> list[str]:
    """Allow re-recording only before confirmation, by the recorder or, if they have left, another clerk."""
    if decision is None:
        return []
    errors: list[str] = []
    if replacement := Decision.records.filter(replaces=decision).first():
        errors += validate_is_latest(replacement, decision)
    if decision.is_settled:
        errors.append(
            ErrorDetail(
                "This decision has been confirmed. To change the record, select Correct on its page.",
                code="decision_confirmed",
            )
        )
    if effective_dates.is_called_in(decision):
        errors.append(
            ErrorDetail(
                "This decision has been called in and cannot be changed until the call-in is resolved. If it is "
                "referred back, record a new decision.",
                code="decision_called_in",
            )
        )
    if decision.recorded_by_id != by.pk and _is_still_clerk(decision.recorded_by, decision.body):
        errors.append(
            ErrorDetail("Only the person who recorded this decision can correct it.", code="not_the_recorder")
        )
    return errors


def _is_still_clerk(person: Person | None, body: Body) -> bool:
    return person is not None and permissions.holds(person, post=Post.CLERK, body=body, on=timezone.localdate())


def validate_is_latest(last: Decision, replaces: Decision) -> list[str]:
    if replaces.pk == last.pk:
        return []
    return [
        ErrorDetail(
            f"This decision was corrected {format_moment(last.recorded_at)}, and now says "
            f"“{last.get_outcome_display()}”. Open the decision to read the new wording.",
            code="decision_re_recorded",
        )
    ]


def validate_submitted_text(submission: Submission) -> list[str]:
    """Check that the snapshot is intact and that the clerk has agreed any minor change."""
    passage = submission.passage
    errors = snapshots.validate_integrity(submission.pin) if submission.pin else []
    if passage.change == Passage.Change.MINOR and passage.change_agreed_by_id is None:
        errors.append(
            ErrorDetail(
                f"The clerk of the {submission.body} has not yet accepted the change as minor. Accept it as minor "
                "or mark it as material first.",
                code="minor_change_not_agreed",
            )
        )
    return errors


def mark_decided(*, submission: Submission, by: Person, basis: Basis = Basis.MEETING) -> None:
    """Mark the submission as decided. Call inside a transaction."""
    submission.state = SubmissionState.DECIDED
    submission.basis = basis
    chain.save_with_entry(submission, action="submission.decided", by=by)


def snapshot_decided_on(submission: Submission | None, resolution: Resolution | None) -> Pin | None:
    """Return the amended snapshot if there is one, otherwise the submitted one."""
    amended = resolution.amended if resolution else None
    return amended or (submission.pin if submission else None)


def _find_reconsidered_decision(submission: Submission | None) -> Decision | None:
    """Return the called-in decision that was referred back to this stage for the same text, or None.

    A decision on a fresh submission, or at a later stage, is not a reconsideration and can be called in as usual.
    """
    if submission is None:
        return None
    sent_back = Decision.records.filter(
        submission__passage__in=approval_status.get_continuous_passages(submission.passage),
        submission__stage=submission.stage,
        call_ins__state=CallInState.REFERRED_BACK,
    )
    return sent_back.order_by("-pk").first()
