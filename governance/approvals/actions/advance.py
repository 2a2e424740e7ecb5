"""What follows a settled decision: the next body, adoption, another meeting, the authors, or the end; a condition
is met; what was decided before is taken back or put right."""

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

# What ends the passage, and how it leaves the edition.
ENDS_THE_PASSAGE = {
    Outcome.REFERRED_BACK: EditionState.DRAFTING,
    Outcome.REJECTED: EditionState.REJECTED,
    Outcome.WITHDRAWN: EditionState.WITHDRAWN,
}


def proceed(*, decision: Decision, by: Actor) -> None:
    """Takes the record on from a decision that has just been settled; inside its transaction."""
    match decision.kind:
        case Decision.Kind.RESOLUTION if decision.submission:
            _resolve(decision, decision.submission, by=by)
        case Decision.Kind.RESOLUTION if decision.pin:
            _show(decision.pin.edition)
        case Decision.Kind.RESOLUTION if decision.outcome == Outcome.DEFERRED and decision.agenda_item:
            _wait_for_another_agenda(decision.agenda_item, by=by)
        case Decision.Kind.DISCHARGE:
            _meet_condition(decision, by=by)
        case Decision.Kind.RESCISSION if decision.concerns and decision.outcome == Outcome.APPROVED:
            _take_back(decision.concerns, by=by)
        case Decision.Kind.CORRECTION if decision.concerns:
            _put_right(decision.concerns, decision, by=by)
            if decision.outcome == Outcome.ENTERED_BY_MISTAKE:
                # Only now is it off the agendas of the bodies to which it went on.
                private_session.read_text_as_before(mistake=decision, by=by)


def decide_again(*, decision: Decision, by: Actor, why: str) -> None:
    """What was called in and sent back comes before its decision-maker once more, with the text that the edition has by
    now, but for what it changed by itself. An edition that was taken back or given up since, or set out in other words,
    is left as it is."""
    passage = _passage_that_rests_on(decision)
    if passage is None or passage.edition.state not in (EditionState.IN_GOVERNANCE, EditionState.ADOPTED):
        return
    pin, had = _text_by_now(passage), decision.submission
    if had and had.passage == passage and pin == decision.pin:
        pin = had.pin  # what it changed itself falls with its decision
    if pin:
        ask_again(passage=passage, pin=pin, by=by, why=why)


def _text_by_now(passage: Passage) -> Pin | None:
    """The text that the last body asked has granted, as it is today; of what it did not grant, the one that it was asked
    about."""
    last = passage.submissions.order_by("-stage")[0]
    decided = last.decisions.standing().made().order_by("pk").last()
    return amendments.newest_of(decided) if decided and decided.outcome in GRANTING else last.pin


def ask_again(*, passage: Passage, pin: Pin, by: Actor, why: str = "") -> Passage:
    """A passage of the same text along the same route, in which only those are asked that have not accepted it."""
    with chain.writing():
        close_passage(passage=passage, by=by, why=why)
        edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
        again = submit.continue_passage(passage=passage, change=Passage.Change.AGAIN, reason=why, by=by)
        first = submit.put_before(passage=again, stage=_first(passage, pin), pin=pin, by=by)
        again.first_stage = first.stage
        chain.keep(again, action="passage.asks", by=by)
        _become(edition, EditionState.IN_GOVERNANCE, by=by)
        workflow.follow(edition)
        return again


def _first(passage: Passage, pin: Pin) -> approval_routes.Stage:
    """The first stage whose body has accepted neither that text nor one for which it stands."""
    accepted = approval_status.acceptances(passage)
    for stage in approval_routes.stages(passage):
        if stage.number not in accepted or not approval_status.covers(accepted[stage.number], pin, stage=stage.number):
            return stage
    raise LookupError(f"Every body on the route of {passage} has accepted this text.")


def _resolve(decision: Decision, submission: Submission, *, by: Actor) -> None:
    submission = Submission.objects.select_for_update().get(pk=submission.pk)
    passage = submission.passage
    if passage.ended_at is not None:
        # Taken back, sent back or given up while the decision waited to be confirmed: it moves nothing.
        return
    stage = approval_routes.stage(passage, submission.stage)
    outcome = Outcome(decision.outcome)
    if approval_routes.lets_go_on(stage, outcome=outcome, quorum_met=decision.quorum_of_outcome.get("met")):
        _go_on(passage, decision, by=by)
    elif outcome in ENDS_THE_PASSAGE:
        _end(passage, ENDS_THE_PASSAGE[outcome], by=by)
    else:
        submission.state = SubmissionState.PROPOSED
        chain.keep(submission, action="submission.relisted", by=by)
        _is_listed_already(submission, by=by)
        workflow.follow(passage.edition)
    record_changed.send(sender=Edition, pk=passage.edition_id)


def _is_listed_already(submission: Submission, *, by: Actor) -> None:
    """A meeting that broke off goes on with what it had not written up: that is on the next agenda by now, or was taken
    there already and is still to be recorded."""
    can_decide = [*TO_COME, MeetingState.HELD]
    listed = submission.agenda_items.listed().filter(meeting__state__in=can_decide, decisions=None)
    item = listed.select_related("meeting").order_by("pk").last()
    if item is None:
        return
    submission.state = SubmissionState.SCHEDULED
    chain.keep(submission, action="submission.scheduled", by=by)
    if item.meeting.papers_published_at:
        submission.state = SubmissionState.PUBLISHED
        chain.keep(submission, action="submission.published", by=by)


def _wait_for_another_agenda(item: AgendaItem, *, by: Actor) -> None:
    """What was put off and is about no edition stands in the work programme of its body, unless its clerk put it there,
    or on an agenda to come."""
    body = item.meeting.body
    listed = AgendaItem.objects.listed().filter(meeting__body=body, meeting__state__in=TO_COME, title=item.title)
    if listed.exists() or item.led_to.filter(body=body).exclude(state=WorkItem.State.DROPPED).exists():
        return
    waits = WorkItem(body=body, title=item.title, purpose=item.purpose, note="Deferred.", arose_from=item)
    chain.keep(waits, action="work.planned", by=by)


def _go_on(passage: Passage, decision: Decision, *, by: Actor) -> None:
    """The next body is asked about the very text that the last one accepted, never about the latest draft;
    nobody while a suspensive condition is open, or by a decision in whose place another counts. A body that changed the wording may send those that
    accepted another round again."""
    accepted = approval_status.acceptances(passage)
    ahead = [stage for stage in approval_routes.stages(passage) if stage.number not in accepted]
    text = approval_status.newest_text(accepted)
    if decision.submission is None or accepted.get(decision.submission.stage) != decision:
        workflow.follow(passage.edition)
    elif decision.pin and _sends_others_round(passage, decision, accepted):
        ask_again(passage=passage, pin=decision.pin, by=by, why=f"The {decision.body} changed the wording.")
    elif not ahead or text is None:
        adopt.adopt_edition(passage=passage, by=by)
    elif passage.submissions.filter(stage=ahead[0].number).exists():
        # It was before that body until the minutes said otherwise, and came off its agenda.
        ask_again(passage=passage, pin=text, by=by, why=f"The minutes of the {decision.body} were corrected.")
    else:
        submit.put_before(passage=passage, stage=ahead[0], pin=text, by=by)
        workflow.follow(passage.edition)


def _sends_others_round(passage: Passage, decision: Decision, accepted: dict[int, Decision]) -> bool:
    """Whether the body changed the wording, others have accepted the text as it was, and the route asks them again."""
    if decision.submission is None or decision.pin_id == decision.submission.pin_id:
        return False
    asks = approval_routes.stage(passage, decision.submission.stage).amending == RouteStage.Amending.CONCUR
    return asks and any(each.pin_id != decision.pin_id for each in accepted.values())


def _end(passage: Passage, state: EditionState, *, by: Actor) -> None:
    close_passage(passage=passage, by=by)
    edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
    _become(edition, state, by=by)
    workflow.follow(edition)


def close_passage(*, passage: Passage, by: Actor, why: str = "") -> None:
    """Ends a passage under way; what still waits for a body waits no longer."""
    for submission in passage.submissions.filter(state__in=OPEN_STATES):
        submission.state = SubmissionState.WITHDRAWN
        chain.keep(submission, action="submission.withdrawn", by=by, why=why)
    if passage.ended_at is None:
        passage.ended_at = timezone.now()
        chain.keep(passage, action="passage.ended", by=by, why=why)


def _become(edition: Edition, state: EditionState, *, by: Actor) -> None:
    if edition.state == state:
        return
    edition.state = state
    if state in (EditionState.DRAFTING, EditionState.IN_GOVERNANCE):
        edition.effective_on = None
    chain.keep(edition, action=f"edition.{state.value}", by=by)
    record_changed.send(sender=Edition, pk=edition.pk)


def _show(edition: Edition) -> None:
    """The page shows the text as it stands now."""
    publishing.publish_edition(edition)
    record_changed.send(sender=Edition, pk=edition.pk)


# Conditions


def _meet_condition(decision: Decision, *, by: Actor) -> None:
    condition = Condition.objects.select_for_update().get(discharge=decision)
    if decision.outcome not in GRANTING:
        condition.discharge = None
        chain.keep(condition, action="condition.not_met", by=by)
        return
    condition.state = ConditionState.MET
    chain.keep(condition, action="condition.met", by=by)
    submission = condition.decision.submission
    if submission is None:
        return
    passage = submission.passage
    if passage.ended_at is not None:
        _show(passage.edition)
    elif condition.suspensive:
        _go_on(passage, condition.decision, by=by)


# What is taken back, and what is put right


def _take_back(first: Decision, *, by: Actor) -> None:
    """Before it is in force the edition goes back to its authors; in force, it lapses and stays readable."""
    _judge_condition_again(first, None, by=by)
    _lapse_conditions(first, by=by)
    passage = _passage_that_rests_on(first)
    if passage is None:
        return
    edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
    if edition.state == EditionState.IN_FORCE:
        _become(edition, EditionState.LAPSED, by=by)
    elif _is_moved_by(first, edition):
        close_passage(passage=passage, by=by)
        _become(edition, EditionState.DRAFTING, by=by)
    workflow.follow(edition)


def _is_moved_by(decision: Decision, edition: Edition) -> bool:
    """Whether what becomes of the decision moves the edition: it is on its way, or was ended by this very decision. What
    another body ended since, or its lead officer took back or gave up, stays so."""
    ended_by_it = ENDS_THE_PASSAGE.get(Outcome(decision.outcome))
    return edition.state in (EditionState.IN_GOVERNANCE, EditionState.ADOPTED, ended_by_it)


def _lapse_conditions(first: Decision, *, by: Actor) -> None:
    for condition in first.conditions.filter(state=ConditionState.OPEN):
        condition.state = ConditionState.LAPSED
        chain.keep(condition, action="condition.lapsed", by=by)


def _put_right(first: Decision, corrected: Decision, *, by: Actor) -> None:
    """A correction counts in the place of what it corrects, with its own conditions and its own day. When it turns the
    outcome, so does what followed."""
    _judge_condition_again(first, corrected, by=by)
    waited = approval_status.waits_for_conditions(first)
    _keep_what_was_met(first, corrected, by=by)
    _lapse_conditions(first, by=by)
    if approval_routes.is_still_to_come(corrected):
        forward_plan_actions.plan_again(taken_by=first.told_before, by=by)
    if corrected.outcome == Outcome.DEFERRED != first.outcome and first.submission is None and first.agenda_item:
        _wait_for_another_agenda(first.agenda_item, by=by)
    passage = _passage_that_rests_on(first)
    if passage is None or first.submission is None:
        return
    stage = approval_routes.stage(passage, first.submission.stage)
    met = first.quorum_of_outcome.get("met")
    went_on = approval_routes.lets_go_on(stage, outcome=first.outcome, quorum_met=met)
    goes_on = approval_routes.lets_go_on(stage, outcome=corrected.outcome, quorum_met=met)
    ended, ends = (ENDS_THE_PASSAGE.get(Outcome(each.outcome)) for each in (first, corrected))
    if went_on and goes_on:
        if waited and passage == first.submission.passage and passage.ended_at is None:
            _go_on(passage, corrected, by=by)
        else:
            adopt.date_edition(edition=passage.edition, by=by)
            workflow.follow(passage.edition)
    elif (went_on, ended) != (goes_on, ends):
        _turn(passage, first, corrected, went_on=went_on, goes_on=goes_on, by=by)


def _turn(passage: Passage, first: Decision, corrected: Decision, *, went_on: bool, goes_on: bool, by: Actor) -> None:
    """The edition goes on from where it was decided on as if the outcome had been recorded as it should have read: to the
    next body, to the same body again, or to its end. In force, it lapses. What another body ended since, or its lead
    officer took back, stays so."""
    if first.submission is None:
        return
    if went_on and passage.edition.state == EditionState.IN_FORCE:
        _take_back(first, by=by)
    elif not _is_moved_by(first, passage.edition) or (not went_on and passage.started_at > first.recorded_at):
        return
    elif state := ENDS_THE_PASSAGE.get(Outcome(corrected.outcome)):
        _reopen(passage, first.submission, by=by)
        _end(passage, state, by=by)
    elif not went_on and passage == first.submission.passage:
        _reopen(passage, first.submission, by=by)
        _resolve(corrected, first.submission, by=by)
    elif goes_on:
        # Its wording went another round, which ended when the minutes said that it was not accepted.
        _reopen(passage, first.submission, by=by)
        _go_on(passage, corrected, by=by)
    elif pin := _text_for(first, passage):
        ask_again(passage=passage, pin=pin, by=by, why=f"The minutes of the {first.body} were corrected.")
    else:
        _take_back(first, by=by)


def _text_for(first: Decision, passage: Passage) -> Pin | None:
    """What the body is asked about that is to decide once more: the text by now, which a later body may have changed or
    sent back. What it changed itself falls with its decision."""
    had = first.submission.pin if first.submission else None
    return _text_by_now(passage) if first.pin == had else had


def _keep_what_was_met(first: Decision, corrected: Decision, *, by: Actor) -> None:
    """Else a slip in the minutes would take a text in force off its page, until somebody found the condition met again."""
    met = list(first.conditions.filter(state=ConditionState.MET))
    for condition in corrected.conditions.filter(state=ConditionState.OPEN):
        if before := next((each for each in met if each.says(condition.text)), None):
            condition.state = ConditionState.MET
            condition.evidence, condition.evidence_file = before.evidence, before.evidence_file
            chain.keep(condition, action="condition.met", by=by)


def _judge_condition_again(first: Decision, corrected: Decision | None, *, by: Actor) -> None:
    """A condition that was met by the decision is met by its correction, if that says so too; else it is owed again."""
    condition = Condition.objects.select_for_update().filter(discharge=first).first()
    if condition is None:
        return
    stays_met = corrected is not None and corrected.outcome in GRANTING
    condition.discharge = corrected if stays_met else None
    condition.state = ConditionState.MET if stays_met else ConditionState.OPEN
    chain.keep(condition, action="condition.met" if stays_met else "condition.reopened", by=by)
    if condition.decision.submission and condition.decision.submission.passage.ended_at is not None:
        _show(condition.decision.submission.passage.edition)


def _reopen(passage: Passage, submission: Submission, *, by: Actor) -> None:
    """The passage stands again where its body had decided."""
    submission = Submission.objects.select_for_update().get(pk=submission.pk)
    if submission.state != SubmissionState.DECIDED:
        submission.state = SubmissionState.DECIDED
        chain.keep(submission, action="submission.decided", by=by)
    if passage.ended_at is not None:
        passage.ended_at = None
        chain.keep(passage, action="passage.reopened", by=by)
    edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
    _become(edition, EditionState.IN_GOVERNANCE, by=by)
    passage.edition = edition


def _passage_that_rests_on(decision: Decision) -> Passage | None:
    """The latest passage of the edition, if what was decided there or before still counts in it. Nothing rests any more
    on what its body took anew, as after a deferral, or was asked to, as after another changed the wording."""
    if decision.submission is None:
        return None
    submission = decision.submission
    latest = submission.passage.edition.latest_passage
    if latest is None or submission.passage not in approval_status.with_those_it_continues(latest):
        return None
    asked_anew = Submission.objects.filter(
        passage__edition=latest.edition_id, passage__number__gt=submission.passage.number, stage=submission.stage
    )
    taken_anew = submission.decisions.standing().filter(kind=Decision.Kind.RESOLUTION, pk__gt=decision.original.pk)
    if taken_anew.exists() or asked_anew.exclude(state=SubmissionState.WITHDRAWN).exists():
        return None
    return latest
