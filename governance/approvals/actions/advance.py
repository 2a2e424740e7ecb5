"""Apply the effects of a confirmed decision.

A resolution sends the edition to the next body, to another meeting or back to its authors, or adopts or ends it. A
discharge meets a condition. A rescission or correction changes the effects of an earlier decision.
"""

from django.utils import timezone

from governance.approvals.actions import adopt, submit
from governance.documents import amendments, approval_status, publishing, workflow
from governance.forward_plan import actions as forward_plan_actions
from governance.ledger import chain
from governance.ledger.actors import Actor
from governance.meetings.actions import private_session
from governance.models import (
    OPEN_STATES,
    AgendaItem,
    Condition,
    Decision,
    Edition,
    Passage,
    Pin,
    RouteStage,
    Submission,
    WorkItem,
)
from governance.rules import approval_routes
from governance.signals import record_changed
from governance.states import GRANTING, TO_COME, ConditionState, EditionState, MeetingState, Outcome, SubmissionState

# Outcomes that end the approval round, and the edition's resulting state.
FINAL_OUTCOME_STATES = {
    Outcome.REFERRED_BACK: EditionState.DRAFTING,
    Outcome.REJECTED: EditionState.REJECTED,
    Outcome.WITHDRAWN: EditionState.WITHDRAWN,
}


def apply_decision(*, decision: Decision, by: Actor) -> None:
    """Apply a decision that has just been confirmed. Call inside its transaction."""
    match decision.kind:
        case Decision.Kind.RESOLUTION if decision.submission:
            _apply_resolution(decision, decision.submission, by=by)
        case Decision.Kind.RESOLUTION if decision.pin:
            _republish(decision.pin.edition)
        case Decision.Kind.RESOLUTION if decision.outcome == Outcome.DEFERRED and decision.agenda_item:
            _add_to_work_programme(decision.agenda_item, by=by)
        case Decision.Kind.DISCHARGE:
            _meet_condition(decision, by=by)
        case Decision.Kind.RESCISSION if decision.concerns and decision.outcome == Outcome.APPROVED:
            _apply_rescission(decision.concerns, by=by)
        case Decision.Kind.CORRECTION if decision.concerns:
            _apply_correction(decision.concerns, decision, by=by)
            if decision.outcome == Outcome.ENTERED_BY_MISTAKE:
                # Only now has the text been removed from the agendas of later bodies.
                private_session.restore_text_privacy(mistake=decision, by=by)


def resubmit_after_call_in(*, decision: Decision, by: Actor, why: str) -> None:
    """Return a decision that was called in and referred back to its decision maker.

    The edition's current text is resubmitted, without that body's own amendments. An edition that has since been
    returned to draft, withdrawn or resubmitted with a different text is left unchanged.
    """
    passage = _dependent_passage(decision)
    if passage is None or passage.edition.state not in (EditionState.IN_GOVERNANCE, EditionState.ADOPTED):
        return
    pin, submission = _current_snapshot(passage), decision.submission
    if submission and submission.passage == passage and pin == decision.pin:
        pin = submission.pin  # The body's own amendments fall with its decision.
    if pin:
        restart_round(passage=passage, pin=pin, by=by, why=why)


def _current_snapshot(passage: Passage) -> Pin | None:
    """Return the latest text that the last body approved or, failing that, the text submitted to it."""
    last = passage.submissions.order_by("-stage")[0]
    decided = last.decisions.exclude_replaced().exclude_voided().order_by("pk").last()
    return amendments.get_latest_decided_version(decided) if decided and decided.outcome in GRANTING else last.pin


def restart_round(*, passage: Passage, pin: Pin, by: Actor, why: str = "") -> Passage:
    """Start a new round on the same route, involving only the bodies that have not approved `pin`."""
    with chain.write_transaction():
        close_passage(passage=passage, by=by, why=why)
        edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
        new_passage = submit.continue_passage(passage=passage, change=Passage.Change.AGAIN, reason=why, by=by)
        first = submit.submit_to_stage(passage=new_passage, stage=_first_unapproved_stage(passage, pin), pin=pin, by=by)
        new_passage.first_stage = first.stage
        chain.save_with_entry(new_passage, action="passage.asks", by=by)
        _set_edition_state(edition, EditionState.IN_GOVERNANCE, by=by)
        workflow.sync_workflow(edition)
        return new_passage


def _first_unapproved_stage(passage: Passage, pin: Pin) -> approval_routes.Stage:
    """Return the first stage whose approval does not cover `pin`."""
    accepted = approval_status.acceptances(passage)
    for stage in approval_routes.stages(passage):
        if stage.number not in accepted or not approval_status.covers(accepted[stage.number], pin, stage=stage.number):
            return stage
    raise LookupError(f"Every body on the route of {passage} has accepted this text.")


def _apply_resolution(decision: Decision, submission: Submission, *, by: Actor) -> None:
    submission = Submission.objects.select_for_update().get(pk=submission.pk)
    passage = submission.passage
    if passage.ended_at is not None:
        # The round ended while the decision awaited confirmation, so the decision has no effect.
        return
    stage = approval_routes.stage(passage, submission.stage)
    outcome = Outcome(decision.outcome)
    if approval_routes.can_advance(stage, outcome=outcome, quorum_met=decision.quorum_of_outcome.get("met")):
        _advance_to_next_stage(passage, decision, by=by)
    elif outcome in FINAL_OUTCOME_STATES:
        _end_round(passage, FINAL_OUTCOME_STATES[outcome], by=by)
    else:
        submission.state = SubmissionState.PROPOSED
        chain.save_with_entry(submission, action="submission.relisted", by=by)
        _link_to_existing_item(submission, by=by)
        workflow.sync_workflow(passage.edition)
    record_changed.send(sender=Edition, pk=passage.edition_id)


def _link_to_existing_item(submission: Submission, *, by: Actor) -> None:
    """Mark the submission as scheduled if an adjourned meeting has already carried it to another agenda."""
    can_decide = [*TO_COME, MeetingState.HELD]
    listed = submission.agenda_items.listed().filter(meeting__state__in=can_decide, decisions=None)
    item = listed.select_related("meeting").order_by("pk").last()
    if item is None:
        return
    submission.state = SubmissionState.SCHEDULED
    chain.save_with_entry(submission, action="submission.scheduled", by=by)
    if item.meeting.papers_published_at:
        submission.state = SubmissionState.PUBLISHED
        chain.save_with_entry(submission, action="submission.published", by=by)


def _add_to_work_programme(item: AgendaItem, *, by: Actor) -> None:
    """Add a deferred item with no edition to the work programme, unless it is already there or on a future agenda."""
    body = item.meeting.body
    listed = AgendaItem.objects.listed().filter(meeting__body=body, meeting__state__in=TO_COME, title=item.title)
    if listed.exists() or item.led_to.filter(body=body).exclude(state=WorkItem.State.DROPPED).exists():
        return
    work_item = WorkItem(body=body, title=item.title, purpose=item.purpose, note="Deferred.", arose_from=item)
    chain.save_with_entry(work_item, action="work.planned", by=by)


def _advance_to_next_stage(passage: Passage, decision: Decision, *, by: Actor) -> None:
    """Submit the exact text that was approved, never the latest draft, to the next body, or adopt the edition.

    Do nothing while a suspensive condition is open or if the decision has been replaced. An amendment may send the
    text back to the bodies that have already approved it.
    """
    accepted = approval_status.acceptances(passage)
    ahead = [stage for stage in approval_routes.stages(passage) if stage.number not in accepted]
    text = approval_status.newest_text(accepted)
    decided = amendments.get_latest_decided_version(decision)
    if (
        decision.submission is None
        or accepted.get(decision.submission.stage) != decision
        or (ahead and _is_held_at(passage, ahead[0]))
    ):
        workflow.sync_workflow(passage.edition)
    elif decided and (_needs_concurrence(passage, decision, accepted) or _is_unseen_later(decided, decision, accepted)):
        restart_round(passage=passage, pin=decided, by=by, why=f"The {decision.body} changed the wording.")
    elif not ahead or text is None:
        adopt.adopt_edition(passage=passage, by=by)
    elif passage.submissions.filter(stage=ahead[0].number).exists():
        # It was removed from that body's agenda when the minutes were corrected.
        restart_round(passage=passage, pin=text, by=by, why=f"The minutes of the {decision.body} were corrected.")
    else:
        submit.submit_to_stage(passage=passage, stage=ahead[0], pin=text, by=by)
        workflow.sync_workflow(passage.edition)


def is_last_approval(decision: Decision) -> bool:
    """Return whether the decision completes its route, once it is confirmed and its conditions are met."""
    submission = decision.submission
    if submission is None or submission.passage.ended_at is not None:
        return False
    passage = submission.passage
    stage = approval_routes.stage(passage, submission.stage)
    if not approval_routes.can_advance(
        stage, outcome=decision.outcome, quorum_met=decision.quorum_of_outcome.get("met")
    ):
        return False
    accepted = approval_status.acceptances(passage) | {stage.number: decision}
    if any(each.number not in accepted for each in approval_routes.stages(passage)):
        return False
    return not _needs_concurrence(passage, decision, accepted)


def _is_held_at(passage: Passage, stage: approval_routes.Stage) -> bool:
    conditions = approval_status.get_holding_conditions()
    return conditions.filter(decision__submission__passage=passage, decision__submission__stage=stage.number).exists()


def _needs_concurrence(passage: Passage, decision: Decision, accepted: dict[int, Decision]) -> bool:
    """Return whether the body amended a text that others had approved, and the route requires them to concur."""
    if decision.submission is None or decision.pin_id == decision.submission.pin_id:
        return False
    must_concur = approval_routes.stage(passage, decision.submission.stage).amending == RouteStage.Amending.CONCUR
    return must_concur and any(approval.pin_id != decision.pin_id for approval in accepted.values())


def _is_unseen_later(decided: Pin, decision: Decision, accepted: dict[int, Decision]) -> bool:
    """Return whether a condition changed a text that a later body on the route had already approved."""
    if decision.submission is None or decided == decision.pin:
        return False
    later = {stage: approval for stage, approval in accepted.items() if stage > decision.submission.stage}
    return any(not approval_status.covers(approval, decided, stage=stage) for stage, approval in later.items())


def _end_round(passage: Passage, state: EditionState, *, by: Actor) -> None:
    close_passage(passage=passage, by=by)
    edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
    _set_edition_state(edition, state, by=by)
    workflow.sync_workflow(edition)


def close_passage(*, passage: Passage, by: Actor, why: str = "") -> None:
    """End the approval round and withdraw its open submissions."""
    _withdraw_open_submissions(passage, by=by, why=why)
    if passage.ended_at is None:
        passage.ended_at = timezone.now()
        chain.save_with_entry(passage, action="passage.ended", by=by, why=why)


def _withdraw_open_submissions(passage: Passage, *, by: Actor, why: str) -> None:
    for submission in passage.submissions.filter(state__in=OPEN_STATES):
        submission.state = SubmissionState.WITHDRAWN
        chain.save_with_entry(submission, action="submission.withdrawn", by=by, why=why)


def _set_edition_state(edition: Edition, state: EditionState, *, by: Actor) -> None:
    if edition.state == state:
        return
    edition.state = state
    if state in (EditionState.DRAFTING, EditionState.IN_GOVERNANCE):
        edition.effective_on = None
    chain.save_with_entry(edition, action=f"edition.{state.value}", by=by)
    record_changed.send(sender=Edition, pk=edition.pk)


def _republish(edition: Edition) -> None:
    publishing.publish_edition(edition)
    record_changed.send(sender=Edition, pk=edition.pk)


# Conditions


def _meet_condition(decision: Decision, *, by: Actor) -> None:
    condition = Condition.objects.select_for_update().get(discharge=decision)
    if decision.outcome not in GRANTING:
        condition.discharge = condition.sent_version = None
        chain.save_with_entry(condition, action="condition.not_met", by=by)
        return
    condition.state = ConditionState.MET
    chain.save_with_entry(condition, action="condition.met", by=by)
    submission = condition.decision.submission
    if submission is None:
        return
    passage = submission.passage
    if passage.ended_at is not None:
        _republish(passage.edition)
    elif condition.suspensive:
        _advance_to_next_stage(passage, condition.decision, by=by)


# Rescissions and corrections


def _apply_rescission(original: Decision, *, by: Actor) -> None:
    """Return the edition to draft or, if it is in force, lapse it. A lapsed edition stays readable."""
    _reassess_condition(original, None, by=by)
    _lapse_conditions(original, by=by)
    passage = _dependent_passage(original)
    if passage is None:
        return
    edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
    if edition.state == EditionState.IN_FORCE:
        _set_edition_state(edition, EditionState.LAPSED, by=by)
    elif _is_affected_by(original, edition):
        close_passage(passage=passage, by=by)
        _set_edition_state(edition, EditionState.DRAFTING, by=by)
    workflow.sync_workflow(edition)


def _is_affected_by(decision: Decision, edition: Edition) -> bool:
    """Return whether the edition is still in progress or was ended by this decision.

    An edition that another body ended, or that its lead officer returned to draft or withdrew, is not affected.
    """
    ended_by_it = FINAL_OUTCOME_STATES.get(Outcome(decision.outcome))
    return edition.state in (EditionState.IN_GOVERNANCE, EditionState.ADOPTED, ended_by_it)


def _lapse_conditions(decision: Decision, *, by: Actor) -> None:
    for condition in decision.conditions.filter(state=ConditionState.OPEN):
        condition.state = ConditionState.LAPSED
        chain.save_with_entry(condition, action="condition.lapsed", by=by)


def _apply_correction(original: Decision, corrected: Decision, *, by: Actor) -> None:
    """Substitute a correction, with its own conditions and date. If the outcome changes, so do its effects."""
    _reassess_condition(original, corrected, by=by)
    waited = approval_status.has_unmet_conditions(original)
    _carry_over_met_conditions(original, corrected, by=by)
    _carry_over_sent_versions(original, corrected, by=by)
    _lapse_conditions(original, by=by)
    if approval_routes.is_undecided(corrected):
        forward_plan_actions.reopen_entries(taken_by=original.correction_chain, by=by)
    if (
        corrected.outcome == Outcome.DEFERRED != original.outcome
        and original.submission is None
        and original.agenda_item
    ):
        _add_to_work_programme(original.agenda_item, by=by)
    if repeated := _find_needless_round(corrected):
        _withdraw_open_submissions(repeated, by=by, why=f"A decision of the {corrected.body} was corrected.")
        _advance_to_next_stage(repeated, corrected, by=by)
        return
    final_state = FINAL_OUTCOME_STATES.get(Outcome(corrected.outcome))
    if final_state and (waiting := _find_round_asking_again(original)):
        _end_round(waiting, final_state, by=by)
        return
    passage = _dependent_passage(original)
    if passage is None or original.submission is None:
        return
    stage = approval_routes.stage(passage, original.submission.stage)
    met = original.quorum_of_outcome.get("met")
    had_advanced = approval_routes.can_advance(stage, outcome=original.outcome, quorum_met=met)
    advances = approval_routes.can_advance(stage, outcome=corrected.outcome, quorum_met=met)
    ended, ends = (FINAL_OUTCOME_STATES.get(Outcome(decision.outcome)) for decision in (original, corrected))
    if had_advanced and advances:
        if waited and passage == original.submission.passage and passage.ended_at is None:
            _advance_to_next_stage(passage, corrected, by=by)
        elif approval_status.has_unmet_conditions(corrected) and can_return_to_stage(original):
            _return_to_stage(passage, original.submission, by=by)
            workflow.sync_workflow(passage.edition)
        else:
            adopt.update_effective_date(edition=passage.edition, by=by)
            workflow.sync_workflow(passage.edition)
    elif (had_advanced, ended) != (advances, ends):
        _apply_changed_outcome(passage, original, corrected, went_on=had_advanced, goes_on=advances, by=by)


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
    if submission is None or decision.outcome in FINAL_OUTCOME_STATES:
        return None
    stage = approval_routes.stage(submission.passage, submission.stage)
    if approval_routes.can_advance(stage, outcome=decision.outcome, quorum_met=decision.quorum_of_outcome.get("met")):
        return None
    latest = _find_repeated_round(submission)
    if latest is None or submission.passage not in approval_status.get_continuous_passages(latest):
        return None
    resolutions = Decision.objects.exclude_replaced().exclude_voided().filter(kind=Decision.Kind.RESOLUTION)
    at_stage = resolutions.filter(submission__passage__edition=latest.edition_id, submission__stage=submission.stage)
    return None if at_stage.filter(pk__gt=decision.original.pk).exists() else latest


def _find_repeated_round(submission: Submission) -> Passage | None:
    """Return the edition's latest round if it has gone back to the submission's body, which has yet to decide."""
    latest = submission.passage.edition.latest_passage
    if latest is None or latest == submission.passage or latest.change != Passage.Change.AGAIN:
        return None
    waiting = latest.submissions.filter(stage=submission.stage, state__in=OPEN_STATES, decisions=None)
    return latest if waiting.exists() else None


def can_return_to_stage(decision: Decision) -> bool:
    """Return whether the edition has only moved forward since the decision, within the same approval round."""
    passage = _dependent_passage(decision)
    if decision.submission is None or decision.pin_id is None or passage != decision.submission.passage:
        return False
    states = (EditionState.IN_GOVERNANCE, EditionState.ADOPTED, EditionState.IN_FORCE)
    return Edition.objects.filter(passages=passage, state__in=states).exists()


def _return_to_stage(passage: Passage, submission: Submission, *, by: Actor) -> None:
    """Take the edition out of force, or back from the next body. Later bodies' decisions stand."""
    _undo_coming_into_force(passage, by=by)
    _withdraw_open_submissions(passage, by=by, why=f"A decision of the {submission.body} was corrected.")
    _reopen(passage, submission, by=by)
    record_changed.send(sender=Edition, pk=passage.edition_id)


def _undo_coming_into_force(passage: Passage, *, by: Actor) -> None:
    passage.edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
    if passage.edition.state == EditionState.IN_FORCE:
        adopt.undo_coming_into_force(edition=passage.edition, by=by)


def _is_last_decided(submission: Submission) -> bool:
    later = submission.passage.submissions.filter(stage__gt=submission.stage)
    return not later.filter(state=SubmissionState.DECIDED).exists()


def _apply_changed_outcome(
    passage: Passage, original: Decision, corrected: Decision, *, went_on: bool, goes_on: bool, by: Actor
) -> None:
    """Continue from the decided stage as if the corrected outcome had been recorded originally.

    The edition goes to the next body, returns to the same body or ends. If it is in force, the previous edition is
    restored. An edition that another body ended, or that its lead officer returned to draft, is left unchanged.
    """
    if original.submission is None:
        return
    if went_on and original.pin_id:
        _undo_coming_into_force(passage, by=by)
    if went_on and passage.edition.state == EditionState.IN_FORCE:
        # An imported edition has no text to send back to the body, so it lapses.
        _apply_rescission(original, by=by)
    elif not _is_affected_by(original, passage.edition) or (not went_on and passage.started_at > original.recorded_at):
        return
    elif state := FINAL_OUTCOME_STATES.get(Outcome(corrected.outcome)):
        _reopen(passage, original.submission, by=by)
        _end_round(passage, state, by=by)
    elif not went_on and passage == original.submission.passage:
        _reopen(passage, original.submission, by=by)
        _apply_resolution(corrected, original.submission, by=by)
    elif goes_on:
        # The amended text started another round, which ended when the minutes said it was not approved.
        _reopen(passage, original.submission, by=by)
        _advance_to_next_stage(passage, corrected, by=by)
    elif can_return_to_stage(original) and _is_last_decided(original.submission):
        _return_to_stage(passage, original.submission, by=by)
        _apply_resolution(corrected, original.submission, by=by)
    elif pin := _snapshot_to_reconsider(original, passage):
        restart_round(passage=passage, pin=pin, by=by, why=f"The minutes of the {original.body} were corrected.")
    else:
        _apply_rescission(original, by=by)


def _snapshot_to_reconsider(original: Decision, passage: Passage) -> Pin | None:
    """Return the current text, which a later body may have amended, without this body's own amendments."""
    submitted = original.submission.pin if original.submission else None
    return _current_snapshot(passage) if original.pin == submitted else submitted


def _carry_over_met_conditions(original: Decision, corrected: Decision, *, by: Actor) -> None:
    """Keep conditions met, so that correcting the minutes does not unpublish a text that is in force."""
    met = list(original.conditions.filter(state=ConditionState.MET))
    reworded = []
    for condition in corrected.conditions.exclude(state=ConditionState.LAPSED):
        if previous := next((each for each in met if each.says(condition.text)), None):
            met.remove(previous)
            _move_sign_off(previous, condition, by=by)
        elif condition.state == ConditionState.MET:
            reworded.append(condition)
    # A reworded condition was recorded with a copy of the evidence.
    for condition in reworded:
        if previous := next((each for each in met if each.evidence == condition.evidence), None):
            met.remove(previous)
            _move_sign_off(previous, condition, by=by)


def _move_sign_off(previous: Condition, condition: Condition, *, by: Actor) -> None:
    condition.copy_sign_off(previous)
    condition.sent_version = previous.sent_version
    condition.discharge = previous.discharge
    previous.discharge = None
    chain.save_with_entry(previous, action="condition.recorded", by=by)
    chain.save_with_entry(condition, action="condition.met", by=by)


def _carry_over_sent_versions(original: Decision, corrected: Decision, *, by: Actor) -> None:
    """Keep the changes that the lead officer has sent for a condition whose wording is the same."""
    for previous in original.conditions.filter(state=ConditionState.OPEN, sent_version__isnull=False):
        for condition in corrected.conditions.filter(state=ConditionState.OPEN, changes_text=True):
            if previous.says(condition.text):
                condition.sent_version = previous.sent_version
                chain.save_with_entry(condition, action="condition.recorded", by=by)


def _reassess_condition(original: Decision, corrected: Decision | None, *, by: Actor) -> None:
    """Reopen the condition that `original` discharged, unless the correction also discharges it."""
    condition = Condition.objects.select_for_update().filter(discharge=original).first()
    if condition is None:
        return
    stays_met = corrected is not None and corrected.outcome in GRANTING
    had_released = condition.suspensive and _is_accepted(condition.decision)
    condition.discharge = corrected if stays_met else None
    condition.sent_version = condition.sent_version if stays_met else None
    condition.state = ConditionState.MET if stays_met else ConditionState.OPEN
    if not stays_met:
        _reopen_reworded_conditions(condition.decision, by=by)
    chain.save_with_entry(condition, action="condition.met" if stays_met else "condition.reopened", by=by)
    submission = condition.decision.submission
    if submission is None:
        return
    if had_released and not stays_met and can_return_to_stage(condition.decision):
        _return_to_stage(submission.passage, submission, by=by)
        workflow.sync_workflow(submission.passage.edition)
    elif submission.passage.ended_at is not None:
        _republish(submission.passage.edition)


def _reopen_reworded_conditions(decision: Decision, *, by: Actor) -> None:
    """Stop an unconfirmed correction from relying on a sign-off that has been taken back."""
    for condition in Condition.objects.filter(decision__in=decision.later.unconfirmed(), state=ConditionState.MET):
        condition.state = ConditionState.OPEN
        chain.save_with_entry(condition, action="condition.reopened", by=by)


def _is_accepted(decision: Decision) -> bool:
    if decision.submission is None:
        return False
    return decision in approval_status.acceptances(decision.submission.passage).values()


def _reopen(passage: Passage, submission: Submission, *, by: Actor) -> None:
    """Reopen the approval round at the stage of `submission`."""
    submission = Submission.objects.select_for_update().get(pk=submission.pk)
    if submission.state != SubmissionState.DECIDED:
        submission.state = SubmissionState.DECIDED
        chain.save_with_entry(submission, action="submission.decided", by=by)
    if passage.ended_at is not None:
        passage.ended_at = None
        chain.save_with_entry(passage, action="passage.reopened", by=by)
    edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
    _set_edition_state(edition, EditionState.IN_GOVERNANCE, by=by)
    passage.edition = edition


def _dependent_passage(decision: Decision) -> Passage | None:
    """Return the edition's latest approval round if it still depends on the decision.

    It does not once the body has decided again (after a deferral) or been asked to (after another body's amendment).
    """
    if decision.submission is None:
        return None
    submission = decision.submission
    latest = submission.passage.edition.latest_passage
    if latest is None or submission.passage not in approval_status.get_continuous_passages(latest):
        return None
    resubmitted = Submission.objects.filter(
        passage__edition=latest.edition_id, passage__number__gt=submission.passage.number, stage=submission.stage
    )
    later_decisions = submission.decisions.exclude_replaced().filter(
        kind=Decision.Kind.RESOLUTION, pk__gt=decision.original.pk
    )
    if later_decisions.exists() or resubmitted.exclude(state=SubmissionState.WITHDRAWN).exists():
        return None
    return latest
