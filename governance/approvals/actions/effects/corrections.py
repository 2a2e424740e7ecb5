"""Change the effects of a decision that has been rescinded or corrected."""

from governance.approvals.actions import adopt
from governance.approvals.actions.effects import conditions, resolutions, rounds
from governance.core.ledger.actors import Actor
from governance.documents import approval_status, workflow
from governance.meetings.forward_plan import actions as forward_plan_actions
from governance.models import OPEN_STATES, Decision, Edition, Passage, Pin, Submission
from governance.rules import approval_routes
from governance.states import EditionState, Outcome, SubmissionState


def apply_rescission(*, original: Decision, by: Actor) -> None:
    """Return the edition to draft or, if it is in force, lapse it. A lapsed edition stays readable."""
    conditions.reassess_condition(original=original, corrected=None, by=by)
    conditions.lapse_conditions(decision=original, by=by)
    passage = rounds.find_dependent_round(original)
    if passage is None:
        return
    edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
    state = get_state_once_rescinded(original, edition)
    if state == EditionState.DRAFTING:
        rounds.close_passage(passage=passage, by=by)
    if state:
        rounds.set_edition_state(edition=edition, state=state, by=by)
    workflow.sync_workflow(edition)


def get_state_once_rescinded(original: Decision, edition: Edition) -> EditionState | None:
    """Return the state that rescinding `original` gives the edition, or None if it is not affected."""
    if edition.state == EditionState.IN_FORCE:
        return EditionState.LAPSED
    if _is_affected_by(original, edition):
        return EditionState.DRAFTING
    return None


def _is_affected_by(decision: Decision, edition: Edition) -> bool:
    """Return whether the edition is still in progress or was ended by this decision.

    An edition that another body ended, or that its lead officer returned to draft or withdrew, is not affected.
    """
    ended_by_it = _get_final_state(decision)
    return edition.state in (EditionState.IN_GOVERNANCE, EditionState.ADOPTED, ended_by_it)


def apply_correction(*, original: Decision, corrected: Decision, by: Actor) -> None:
    """Substitute a correction, with its own conditions and date. If the outcome changes, so do its effects."""
    conditions.reassess_condition(original=original, corrected=corrected, by=by)
    had_unmet_conditions = approval_status.has_unmet_conditions(original)
    _replace_conditions(original, corrected, by=by)
    _relist_undecided_business(original, corrected, by=by)

    if needless_round := _find_needless_round(corrected):
        why = f"A decision of the {corrected.body} was corrected."
        rounds.withdraw_open_submissions(passage=needless_round, by=by, why=why)
        resolutions.advance_to_next_stage(passage=needless_round, decision=corrected, by=by)
        return

    final_state = _get_final_state(corrected)
    if final_state and (waiting_round := _find_round_asking_again(original)):
        rounds.end_round(passage=waiting_round, state=final_state, by=by)
        return

    passage = rounds.find_dependent_round(original)
    submission = original.submission
    if passage is None or submission is None:
        return
    stage = approval_routes.stage(passage, submission.stage)
    quorum_met = original.quorum_of_outcome.get("met")
    had_advanced = approval_routes.can_advance(stage, outcome=original.outcome, quorum_met=quorum_met)
    advances = approval_routes.can_advance(stage, outcome=corrected.outcome, quorum_met=quorum_met)
    if had_advanced and advances:
        _apply_corrected_approval(
            passage, submission, original, corrected, had_unmet_conditions=had_unmet_conditions, by=by
        )
    elif had_advanced != advances or _get_final_state(original) != final_state:
        _apply_changed_outcome(
            passage, submission, original, corrected, had_advanced=had_advanced, advances=advances, by=by
        )


def _get_final_state(decision: Decision) -> EditionState | None:
    """Return the state in which the decision's outcome leaves an edition, or None if it does not end the round."""
    return resolutions.FINAL_OUTCOME_STATES.get(Outcome(decision.outcome))


def _replace_conditions(original: Decision, corrected: Decision, *, by: Actor) -> None:
    """Carry the progress on the original's conditions over to the correction's, and lapse the original's."""
    conditions.carry_over_met_conditions(original=original, corrected=corrected, by=by)
    conditions.carry_over_sent_versions(original=original, corrected=corrected, by=by)
    conditions.lapse_conditions(decision=original, by=by)


def _relist_undecided_business(original: Decision, corrected: Decision, *, by: Actor) -> None:
    """Put business that the correction leaves undecided back on the forward plan and the work programme."""
    if approval_routes.is_undecided(corrected):
        forward_plan_actions.reopen_entries(taken_by=original.correction_chain, by=by)
    is_newly_deferred = corrected.outcome == Outcome.DEFERRED and original.outcome != Outcome.DEFERRED
    if is_newly_deferred and original.submission is None and original.agenda_item:
        resolutions.add_to_work_programme(item=original.agenda_item, by=by)


def _find_needless_round(corrected: Decision) -> Passage | None:
    """Return a later round that is asking the body for an approval which, as corrected, it has already given."""
    submission = corrected.submission
    if submission is None:
        return None
    latest = _find_repeated_round(submission)
    if latest and approval_status.acceptances(latest).get(submission.stage) == corrected:
        return latest
    return None


def _find_round_asking_again(decision: Decision) -> Passage | None:
    """Return a later round that waits for the body because this, its latest decision, settled nothing."""
    submission = decision.submission
    if submission is None or decision.outcome in resolutions.FINAL_OUTCOME_STATES:
        return None
    stage = approval_routes.stage(submission.passage, submission.stage)
    if approval_routes.can_advance(stage, outcome=decision.outcome, quorum_met=decision.quorum_of_outcome.get("met")):
        return None
    latest = _find_repeated_round(submission)
    if latest is None or submission.passage not in approval_status.get_continuous_passages(latest):
        return None
    current = Decision.records.exclude_replaced().exclude_voided().filter(kind=Decision.Kind.RESOLUTION)
    at_stage = current.filter(submission__passage__edition=latest.edition_id, submission__stage=submission.stage)
    return None if at_stage.filter(pk__gt=decision.original.pk).exists() else latest


def _find_repeated_round(submission: Submission) -> Passage | None:
    """Return the edition's latest round if it has gone back to the submission's body, which has yet to decide."""
    latest = submission.passage.edition.latest_passage
    if latest is None or latest == submission.passage or latest.change != Passage.Change.AGAIN:
        return None
    waiting = latest.submissions.filter(stage=submission.stage, state__in=OPEN_STATES, decisions=None)
    return latest if waiting.exists() else None


def _is_last_decided(submission: Submission) -> bool:
    later = submission.passage.submissions.filter(stage__gt=submission.stage)
    return not later.filter(state=SubmissionState.DECIDED).exists()


def _apply_corrected_approval(
    passage: Passage,
    submission: Submission,
    original: Decision,
    corrected: Decision,
    *,
    had_unmet_conditions: bool,
    by: Actor,
) -> None:
    """Apply the new conditions and date of an approval that is still an approval."""
    is_same_open_round = passage == submission.passage and passage.ended_at is None
    if had_unmet_conditions and is_same_open_round:
        resolutions.advance_to_next_stage(passage=passage, decision=corrected, by=by)
        return
    if approval_status.has_unmet_conditions(corrected) and rounds.can_return_to_stage(original):
        rounds.return_to_stage(passage=passage, submission=submission, by=by)
    else:
        adopt.update_effective_date(edition=passage.edition, by=by)
    workflow.sync_workflow(passage.edition)


def _apply_changed_outcome(
    passage: Passage,
    submission: Submission,
    original: Decision,
    corrected: Decision,
    *,
    had_advanced: bool,
    advances: bool,
    by: Actor,
) -> None:
    """Continue from the decided stage as if the corrected outcome had been recorded originally.

    The edition goes to the next body, returns to the same body or ends. If it is in force, the previous edition is
    restored. An edition that another body ended, or that its lead officer returned to draft, is left unchanged.
    """
    if had_advanced and original.pin_id:
        rounds.undo_coming_into_force(passage=passage, by=by)
    if had_advanced and passage.edition.state == EditionState.IN_FORCE:
        # An imported edition has no text to send back to the body, so it lapses.
        apply_rescission(original=original, by=by)
        return

    was_resubmitted = not had_advanced and passage.started_at > original.recorded_at
    if was_resubmitted or not _is_affected_by(original, passage.edition):
        return

    stopped_in_this_round = not had_advanced and passage == submission.passage
    if final_state := _get_final_state(corrected):
        rounds.reopen_round(passage=passage, submission=submission, by=by)
        rounds.end_round(passage=passage, state=final_state, by=by)
    elif stopped_in_this_round:
        rounds.reopen_round(passage=passage, submission=submission, by=by)
        resolutions.apply_resolution(decision=corrected, submission=submission, by=by)
    elif advances:
        # The amended text started another round, which ended when the minutes said it was not approved.
        rounds.reopen_round(passage=passage, submission=submission, by=by)
        resolutions.advance_to_next_stage(passage=passage, decision=corrected, by=by)
    else:
        _return_to_body(passage, submission, original, corrected, by=by)


def _return_to_body(
    passage: Passage, submission: Submission, original: Decision, corrected: Decision, *, by: Actor
) -> None:
    """Have the body decide again, in this round if possible or else in a new one. With no text to send, rescind."""
    if rounds.can_return_to_stage(original) and _is_last_decided(submission):
        rounds.return_to_stage(passage=passage, submission=submission, by=by)
        resolutions.apply_resolution(decision=corrected, submission=submission, by=by)
    elif pin := _snapshot_to_reconsider(original, passage):
        rounds.restart_round(passage=passage, pin=pin, by=by, why=f"The minutes of the {original.body} were corrected.")
    else:
        apply_rescission(original=original, by=by)


def _snapshot_to_reconsider(original: Decision, passage: Passage) -> Pin | None:
    """Return the current text, which a later body may have amended, without this body's own amendments."""
    submitted = original.submission.pin if original.submission else None
    return rounds.get_current_snapshot(passage) if original.pin == submitted else submitted
