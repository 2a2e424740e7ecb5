"""A clerk's tasks before, during and after a meeting."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.approvals.actions import submit as submit_actions
from governance.bodies.actions import appointments, registers, terms
from governance.core.files import actions as file_actions
from governance.core.redaction import actions as redaction_actions
from governance.decisions import follow_up
from governance.decisions.actions import confirm, duty_overrides, publish
from governance.exceptions import ActionError
from governance.meetings.actions import action_items, agenda, papers, schedule, status, unfinished_business
from governance.meetings.forward_plan import actions as forward_plan_actions
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import Condition, ImplicationType, LegalKind, Override, Post, Seat, Terms, Withholding
from governance.privacy.actions import erase
from governance.scrutiny.call_in import actions as call_in_actions
from governance.states import Outcome
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import (
    adopted,
    cabinet,
    clock,
    condition,
    councillors,
    decide,
    draft,
    item,
    pending_submission,
    record,
    route,
    settle,
    submit,
)
from tests.governance.support import officers, todo
from tests.governance.support.large_plans import count_queries
from tests.governance.support.next_steps import describe_steps, get_step


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.fixture
def upcoming_meeting(send_board):
    """A meeting in two weeks with one item on its agenda."""
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(days=14), by=send_board.clerk
    )
    agenda.list_item(meeting=meeting, title="Short breaks", recommendation="To note.", by=send_board.clerk)
    return meeting


def hold_meeting(board, days_ago=0):
    """Return a meeting that had nothing to decide."""
    starts_at = making.recent_start_time() - timedelta(days=days_ago)
    meeting = schedule.schedule_meeting(body=board.body, starts_at=starts_at, in_the_past=True, by=board.clerk)
    return status.hold_meeting(meeting=meeting, by=board.clerk)


def task_summaries(person):
    return [(each.action, each.title) for each in todo.get_tasks(person)]


def test_publish_papers_task_allows_for_clear_days(send_board, upcoming_meeting):
    due = todo.get_tasks(send_board.clerk)
    assert task_summaries(send_board.clerk) == [("Publish agenda and papers", "Publish the papers")]
    assert due[0].on < timezone.localdate(upcoming_meeting.starts_at) - timedelta(days=5)

    papers.publish_papers(meeting=upcoming_meeting, by=send_board.clerk)

    assert task_summaries(send_board.clerk) == []


def test_supplementary_papers_task(send_board, upcoming_meeting):
    papers.publish_papers(meeting=upcoming_meeting, by=send_board.clerk)
    file = file_actions.store_file(name="costs.txt", data=b"Ten pounds.", by=send_board.clerk)
    papers.attach_paper(agenda_item=upcoming_meeting.agenda.get(), file=file, title="Costs", by=send_board.clerk)
    assert task_summaries(send_board.clerk) == [("Publish agenda and papers", "Publish the supplementary papers")]

    papers.publish_papers(meeting=upcoming_meeting, by=send_board.clerk)

    assert task_summaries(send_board.clerk) == []


def test_cancelled_meeting_task_lasts_until_items_are_moved(send_board, upcoming_meeting):
    status.cancel_meeting(meeting=upcoming_meeting, reason="Snow.", by=send_board.clerk)
    assert task_summaries(send_board.clerk) == [("Move items", "Move the items of this cancelled meeting")]

    onto = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(days=60), by=send_board.clerk
    )
    unfinished_business.carry_forward(meeting=upcoming_meeting, onto=onto, by=send_board.clerk)

    assert task_summaries(send_board.clerk) == []


def test_past_meeting_not_marked_held_is_a_task(send_board):
    starts_at = timezone.now() - timedelta(days=3)
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=starts_at, in_the_past=True, by=send_board.clerk
    )

    assert todo.get_tasks(send_board.clerk)[0].sentence == f"Record whether this meeting was held: {meeting}"


def test_minutes_are_due_once_a_later_meeting_could_have_confirmed_them(send_board):
    minutes = minutes_actions.write_minutes(
        meeting=item(send_board, days_ago=14).meeting, text="All came.", by=send_board.clerk
    )
    assert task_summaries(send_board.clerk) == [("Publish draft minutes", "Publish the draft minutes")]
    minutes_actions.publish_minutes(minutes=minutes, by=send_board.clerk)
    assert task_summaries(send_board.clerk) == []

    later = hold_meeting(send_board)

    assert task_summaries(send_board.clerk) == [("Record approval", "Record approval of the minutes")]
    minutes_actions.confirm_minutes(minutes=minutes, at_meeting=later, by=send_board.clerk)
    assert task_summaries(send_board.clerk) == []


def test_draft_minutes_task_remains_after_later_meeting(send_board):
    """Otherwise a board that meets weekly would never be prompted to publish its draft minutes."""
    minutes = minutes_actions.write_minutes(
        meeting=item(send_board, days_ago=14).meeting, text="All came.", by=send_board.clerk
    )
    hold_meeting(send_board)
    to_confirm = ("Record approval", "Record approval of the minutes")
    assert task_summaries(send_board.clerk) == [("Publish draft minutes", "Publish the draft minutes"), to_confirm]

    minutes_actions.publish_minutes(minutes=minutes, by=send_board.clerk)

    assert task_summaries(send_board.clerk) == [to_confirm]


def test_write_minutes_task_appears_after_a_week(send_board):
    in_time = hold_meeting(send_board, days_ago=6)
    late = hold_meeting(send_board, days_ago=8)
    assert [each.sentence for each in todo.get_tasks(send_board.clerk)] == [f"Write the minutes: {late}"]
    assert todo.get_tasks(send_board.clerk)[0].url.endswith(f"/meeting/{late.pk}/minutes/")
    assert todo.get_tasks(send_board.clerk)[0].action == "Write minutes"

    minutes_actions.write_minutes(meeting=late, text="All came.", by=send_board.clerk)

    assert "Write minutes" not in [each.action for each in todo.get_tasks(send_board.clerk) if each.subject != in_time]


def test_update_minutes_task_after_decision_is_rerecorded(send_board, item):
    """Otherwise the published minutes would contradict the decision."""
    first = record(send_board, item)
    minutes = minutes_actions.write_minutes(meeting=item.meeting, text="Nine voted for it.", by=send_board.clerk)
    assert task_summaries(send_board.clerk) == []

    record(send_board, item, replaces=first, wording="That it be approved, and sent to schools.")

    assert [each.action for each in todo.get_tasks(send_board.clerk)] == ["Update minutes"]
    assert "before the decision on item 1 was recorded" in minutes_actions.describe_stale_draft(minutes)
    minutes_actions.write_minutes(meeting=item.meeting, text="Eight voted for it.", by=send_board.clerk)
    assert task_summaries(send_board.clerk) == []


def test_correct_minutes_task_for_missing_resolution(send_board):
    late, later = item(send_board, days_ago=14), item(send_board)
    minutes = minutes_actions.write_minutes(meeting=late.meeting, text="All came.", by=send_board.clerk)
    minutes = minutes_actions.confirm_minutes(minutes=minutes, at_meeting=later.meeting, by=send_board.clerk)
    settle(send_board, record(send_board, late, wording="That it be approved, and sent to schools."))

    found = [each.context for each in todo.get_tasks(send_board.clerk) if each.title == "Add a missing resolution"]
    assert found == [str(late.meeting)]

    minutes_actions.correct_minutes(
        minutes=minutes,
        text="All came.\n\n- That it be approved,\n- and sent to schools.",
        correction="The decision on item 1 was missing.",
        at_meeting=later.meeting,
        by=send_board.clerk,
    )
    assert "Add a missing resolution" not in [each.title for each in todo.get_tasks(send_board.clerk)]


def test_update_minutes_task_after_attendance_changes(send_board):
    member = making.member(send_board.body, Seat.NHS, "Asha Nurse")
    listed = item(send_board)
    minutes = minutes_actions.write_minutes(
        meeting=listed.meeting, text="Nobody came from the NHS.", by=send_board.clerk
    )
    assert task_summaries(send_board.clerk) == []

    making.attend(listed, send_board.clerk, member)

    assert [each.action for each in todo.get_tasks(send_board.clerk)] == ["Update minutes"]
    assert minutes_actions.describe_stale_draft(minutes).endswith("written before attendance was last updated")
    minutes_actions.write_minutes(meeting=listed.meeting, text="Asha Nurse came.", by=send_board.clerk)
    assert task_summaries(send_board.clerk) == []


def test_ended_terms_create_a_task_and_block_decisions(send_board):
    listed, today = item(send_board), timezone.localdate()
    appointments.end(dated=send_board.body.terms.get(), on=today - timedelta(days=1), by=making.BY)

    assert [each.action for each in todo.get_tasks(send_board.clerk)] == ["Add terms", "Record decision for item 1"]
    with raises_code(ActionError, "terms_ended"):
        record(send_board, listed)

    terms.agree_terms(body=send_board.body, legal_kind=LegalKind.PARTNERSHIP, valid_from=today, by=making.BY)

    assert record(send_board, listed)
    assert task_summaries(send_board.clerk) == []


def test_withdrawing_edition_removes_condition_task(send_board, edition, submission):
    decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition(due_on=timezone.localdate())])
    assert [each.title for each in todo.get_tasks(send_board.clerk)] == ["A condition falls due"]

    submit_actions.withdraw_edition(edition=edition, reason="There is no money.", by=send_board.lead)

    assert todo.get_tasks(send_board.clerk) == []


def test_resubmission_removes_condition_task(send_board, wellbeing, route, edition, submission):
    decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition(due_on=timezone.localdate())])
    decide(wellbeing, edition, Outcome.REFERRED_BACK, reasons="Say more of schools.")
    assert "A condition falls due" in todo.get_tasks(send_board.clerk)[0].sentence

    making.submit(edition, route, send_board)

    assert [each.sentence.partition(" ")[0] for each in todo.get_tasks(send_board.clerk)] == ["Add"]


def test_an_overdue_action_is_named_with_its_owner(send_board):
    action_items.assign_action(
        text="Send the figures.",
        owner_title="Head of SEND",
        due_on=timezone.localdate() - timedelta(days=2),
        body=send_board.body,
        by=send_board.clerk,
    )

    assert [each.sentence for each in todo.get_tasks(send_board.clerk)] == [
        "Chase an overdue action: Head of SEND: Send the figures. (SEND Board)"
    ]
    assert todo.get_tasks(send_board.clerk)[0].url.endswith("/progress/")


def test_condition_task_ends_when_recorded_as_met(send_board, item):
    owed = condition(due_on=timezone.localdate(), discharging=Condition.Discharging.CHAIR)
    approved = settle(
        send_board, record(send_board, item, Outcome.APPROVED_WITH_CONDITIONS, conditions=[owed])
    ).conditions.get()
    asked = ("View condition", "A condition falls due")
    assert asked in task_summaries(send_board.clerk)

    making.record_discharge(send_board, approved)

    approved.refresh_from_db()
    assert approved.standing == "Open, awaiting confirmation"
    assert asked not in task_summaries(send_board.clerk)


def test_a_late_condition_that_needs_a_meeting_is_one_task(send_board, wellbeing, submission):
    due_on = timezone.localdate() + timedelta(days=8)
    owed = condition(due_on=due_on, suspensive=True)
    decide(send_board, submission.passage.edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[owed])

    tasks = todo.get_tasks(send_board.clerk, on=due_on + timedelta(days=1))

    (task,) = [each for each in tasks if each.title != "Write the minutes"]
    assert (task.action, task.on, task.is_deadline) == ("Add to agenda", due_on, True)


def test_a_condition_is_due_from_the_clerk_a_week_before_its_day(send_board, wellbeing, submission):
    today = timezone.localdate()
    owed = condition(due_on=today + timedelta(days=8), suspensive=True, changes_text=True)
    edition = submission.passage.edition
    decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[owed])
    assert task_summaries(send_board.clerk) == []

    tomorrow = todo.get_tasks(send_board.clerk, on=today + timedelta(days=1))
    late = todo.get_tasks(send_board.clerk, on=today + timedelta(days=9))

    assert [each.title for each in tomorrow] == ["A condition falls due"]
    assert [each.title for each in late] == ["Write the minutes", "A condition is overdue"]
    assert "That the finance officer agrees" in describe_steps(edition)


def test_unconfirmed_decision_creates_follow_up_task(send_board):
    record(send_board, item(send_board))
    in_time, late = (
        todo.get_tasks(send_board.clerk, on=timezone.localdate() + timedelta(days=days)) for days in (14, 15)
    )

    assert "Open decision" not in [each.action for each in in_time]
    assert "Open decision" in [each.action for each in late]


def test_publish_task_for_decision_subject_to_call_in(db):
    """The decision has no effect until it is published, and both the dashboard and the public page say so."""
    executive = cabinet()
    edition = draft(executive)
    submission = submit(edition, route(executive), executive)
    decision = record(executive, item(executive, submission), reasons="It is needed.", alternatives="None.")
    settle(executive, decision)
    edition.refresh_from_db()
    assert [each.subject for each in todo.get_tasks(executive.clerk) if each.action == "Start call-in period"] == [
        decision
    ]
    assert "has not been published" in describe_steps(edition)
    assert "not yet in effect" in " ".join(follow_up.describe(follow_up.for_decision(decision)))

    publish.publish_notice(decision=decision, by=executive.clerk)

    edition.refresh_from_db()
    assert task_summaries(executive.clerk) == []
    assert "It takes effect on" in describe_steps(edition)
    assert "not yet in effect" not in " ".join(follow_up.describe(follow_up.for_decision(decision)))


def test_a_chair_who_confirms_by_a_link_is_sent_one(db):
    linked = making.board("Schools Forum", confirming=Terms.Confirming.LINK)
    decision = record(linked, item(linked))
    assert [each.action for each in todo.get_tasks(linked.clerk)] == ["Send link"]

    confirm.send_link(decision=decision, person=linked.chair, by=linked.clerk)

    assert task_summaries(linked.clerk) == []


def test_forward_plan_tasks(db):
    executive, today = cabinet(), timezone.localdate()
    planned = forward_plan_actions.plan_decision(
        body=executive.body, title="New buses", decide_from=today + timedelta(days=40), is_key=True, by=executive.clerk
    )
    (due,) = todo.get_tasks(executive.clerk)
    assert (due.action, due.on) == ("Give notice", today + timedelta(days=11))

    forward_plan_actions.give_notice(planned=planned, by=executive.clerk)

    assert task_summaries(executive.clerk) == []
    assert [each.action for each in todo.get_tasks(executive.clerk, on=today + timedelta(days=41))] == ["Update entry"]


def test_lead_officer_has_task_for_required_implications(send_board, submission):
    assert "Add implications" not in [each.action for each in todo.get_tasks(send_board.lead)]

    registers.save_record(row=ImplicationType(body=send_board.body, code="equality", name="Equality"), by=making.BY)

    (due,) = [each for each in todo.get_tasks(send_board.lead) if each.action == "Add implications"]
    assert due.subject == submission.passage.edition
    assert due.sentence.endswith("Strategy 2026 (SEND Board: Equality)")


def test_a_call_in_is_due_from_the_clerk_until_it_is_answered(db):
    executive = cabinet()
    now = timezone.now()
    with clock(now - timedelta(hours=1)):
        edition = draft(executive)
        submission = submit(edition, route(executive), executive)
        made = {"reasons": "It is needed.", "alternatives": "Not to have one."}
        decision = settle(executive, record(executive, item(executive, submission), **made))
        publish.publish_notice(decision=decision, by=executive.clerk)
    call_in = call_in_actions.receive_call_in(
        decision=decision,
        received_at=timezone.now(),
        grounds="No one was asked.",
        signatories=councillors("Ash Rowe", "Bea Moss", "Cy Holt"),
        by=executive.clerk,
    )

    assert ("Decide on call-in", "Decide whether this call-in is valid") in task_summaries(executive.clerk)

    call_in_actions.refuse_call_in(call_in=call_in, reason="It names no ground.", by=executive.clerk)
    assert task_summaries(executive.clerk) == []


def test_approval_tasks_exclude_the_requester(send_board, item, monitoring, protection):
    duty_overrides.propose_override(
        agenda_item=item,
        person=send_board.chair,
        duty=Override.Duty.RECORD,
        reason="The clerk is ill.",
        by=send_board.clerk,
    )
    action = action_items.assign_action(
        text="Ring Sam Jones.", owner_title="Head", body=send_board.body, by=send_board.clerk
    )
    redaction_actions.withhold(subject=action, ground=Withholding.Ground.PERSONAL, by=monitoring)
    erase.request_erasure(subject=action, basis="person", reason="He asked.", by=protection)
    overridden = ("Review request", "Review a separation of duties exception")
    erased = ("Review request", "Review an erasure request")

    assert "Review an erasure request: Ring Sam Jones." in [each.sentence for each in todo.get_tasks(monitoring)]
    assert overridden in task_summaries(send_board.lead)
    assert {overridden, erased} <= set(task_summaries(monitoring))
    assert not {overridden, erased} & {*task_summaries(send_board.clerk), *task_summaries(protection)}


def test_a_review_is_due_from_the_lead_officer_of_its_document(send_board):
    edition = adopted(send_board)
    edition.review_by = timezone.localdate() + timedelta(days=90)
    making.save_without_ledger(edition)

    assert [each.subject for each in todo.get_tasks(send_board.lead)] == [edition]
    assert edition not in [each.subject for each in todo.get_tasks(send_board.clerk)]


def test_the_next_step_says_that_there_is_no_clerk(send_board, submission):
    clerk = send_board.body.appointments.get(person=send_board.clerk, post=Post.CLERK)

    appointments.end(dated=clerk, on=timezone.localdate() - timedelta(days=1), by=making.BY)

    assert "has no clerk" in describe_steps(submission.passage.edition)


def test_the_next_step_follows_the_approval_route(send_board, wellbeing, submission):
    edition = submission.passage.edition
    assert (get_step(edition).title, get_step(edition).waits_for) == (
        "Add a draft to an agenda",
        f"Clerk, {send_board.body}",
    )

    decision = record(send_board, item(send_board, pending_submission(edition)))
    assert get_step(edition).title == "Confirm the decision"

    settle(send_board, decision)
    edition.refresh_from_db()
    assert (get_step(edition).title, get_step(edition).waits_for) == (
        "Add a draft to an agenda",
        f"Clerk, {wellbeing.body}",
    )


@pytest.mark.parametrize("url", ["/admin/", "/admin/governance/meetings/"])
def test_more_minutes_to_approve_take_no_more_queries(send_board, url):
    client = officers.signed_in(send_board.clerk, role="Governance officer")

    def count_with_meetings(*days_ago):
        for days in days_ago:
            minutes_actions.write_minutes(meeting=hold_meeting(send_board, days), text="All came.", by=send_board.clerk)
        count_queries(client, url)  # Django loads some rows only once, such as content types
        return count_queries(client, url)

    assert count_with_meetings(10, 20) == count_with_meetings(30, 40)
