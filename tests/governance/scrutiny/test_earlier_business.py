"""Scrutiny's agenda and minutes give the answers."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.core.redaction import report_files
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.meetings.actions import action_items, papers, private_session, schedule, status, takedowns
from governance.meetings.actions.agenda import list_item
from governance.meetings.exports.agenda import agenda
from governance.meetings.minutes.exports.minutes import minutes
from governance.meetings.volumes import list_supplements
from governance.models import Access, Meeting, MeetingAction, Post, Withholding
from governance.overview.next_steps.jobs import Job
from governance.overview.next_steps.meetings import list_steps
from governance.reports import new_responses
from governance.scrutiny import selectors
from governance.scrutiny.actions import questions, recommendations
from governance.ui.record_urls import get_detail_url
from signpost.exports.outline import as_text
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.scrutiny.support import ask_question, days_ago
from tests.governance.support import officers
from tests.governance.support.todo import get_tasks


@pytest.fixture(scope="module")
def module_data(scrutiny_meeting_data):
    return scrutiny_meeting_data


@pytest.fixture
def recommendation(initial_data, committee, item):
    to = initial_data["cabinet"].body
    return recommendations.recommend(
        agenda_item=item, to=to, text="Publish the waits.", received_on=days_ago(9), by=committee.clerk
    )


def respond(action, committee, outcome="accepted"):
    return recommendations.answer(
        action=action, answer="From May.", outcome=outcome, answered_on=days_ago(0), by=committee.clerk
    )


def plan_meeting(committee, days=30):
    starts_at = timezone.now() + timedelta(days=days)
    meeting = schedule.schedule_meeting(body=committee.body, starts_at=starts_at, by=committee.clerk)
    for title in ("Apologies", "School transport"):
        list_item(meeting=meeting, title=title, by=committee.clerk)
    return meeting


def read_agenda(meeting):
    return as_text(agenda(Meeting.objects.get(pk=meeting.pk)))


def test_the_agenda_gives_each_status_and_response_after_the_opening_items(committee, item, recommendation):
    respond(recommendation, committee)
    ask_question(item, committee.clerk)
    meeting = plan_meeting(committee)
    text = read_agenda(meeting)
    in_order = ("1. Apologies", "Publish the waits.", "Accepted", "From May.", "How long", "Overdue", "2. School")
    positions = [text.index(part) for part in in_order]
    assert positions == sorted(positions)
    assert "Outstanding actions" not in text
    action_items.assign_action(agenda_item=item, text="Book a room.", owner=committee.clerk, by=committee.clerk)
    assert "Outstanding actions" in read_agenda(meeting)


def test_a_published_agenda_does_not_change(committee, item, recommendation):
    meeting = plan_meeting(committee)
    papers.publish_papers(meeting=meeting, by=committee.clerk)
    published = read_agenda(meeting)
    respond(recommendation, committee)
    ask_question(item, committee.clerk)
    assert "Awaiting response" in published
    assert read_agenda(meeting) == published


def test_an_agenda_from_an_earlier_release_keeps_its_layout(committee, recommendation):
    meeting = plan_meeting(committee)
    meeting.papers_published_at = timezone.now()
    respond(recommendation, committee)
    text = as_text(agenda(meeting))
    assert text.index("Publish the waits.") < text.index("1. Apologies")
    assert "From May." not in text


def test_the_agenda_leaves_out_an_exempt_item(committee, item, recommendation):
    private_session.make_item_private(
        agenda_item=item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="Fees",
        closed_reason="It would weaken the council’s position.",
        by=committee.clerk,
    )
    assert "Publish the waits." not in read_agenda(plan_meeting(committee))


def test_a_closed_recommendation_returns_once_to_report_back(committee, item, recommendation):
    respond(recommendation, committee)
    action_items.close_action(
        action=recommendation, state=MeetingAction.State.DONE, at_meeting=item.meeting, by=committee.clerk
    )
    before, already_published, cancelled, due, after = (plan_meeting(committee, days) for days in (20, 40, 50, 60, 80))
    papers.publish_papers(meeting=already_published, by=committee.clerk)
    status.cancel_meeting(meeting=cancelled, reason="Snow.", by=committee.clerk)
    recommendations.set_report_back(action=recommendation, report_back_on=days_ago(-30), by=committee.clerk)
    assert "Report back: Due at this meeting" in read_agenda(due)
    for meeting in (before, already_published, after):
        assert "Publish the waits." not in read_agenda(meeting)


@pytest.mark.parametrize(
    ("outcome", "days", "post", "code"),
    [
        ("rejected", -30, "clerk", "not_accepted"),
        ("accepted", 1, "clerk", "date_in_past"),
        ("accepted", -30, "lead", "not_board_officer"),
    ],
)
def test_a_date_to_report_back_is_validated(committee, recommendation, outcome, days, post, code):
    respond(recommendation, committee, outcome)
    with raises_code(ActionError, code):
        recommendations.set_report_back(
            action=recommendation, report_back_on=days_ago(days), by=getattr(committee, post)
        )


@pytest.mark.everyday
def test_the_minutes_give_only_the_answers_given_in_the_room(committee, item):
    ask_question(item, committee.clerk, due_on=None, response="Twelve weeks.")
    written = ask_question(item, committee.clerk, text="What does it cost?")
    questions.record_response(question=written, answer="A million.", answered_on=days_ago(0), by=committee.clerk)
    text = as_text(minutes(item.meeting))
    assert "Question to Head of SEND: How long is the wait? Answer: Twelve weeks." in text
    assert "written response due by" in text
    assert "A million." not in text
    assert "Action" not in text
    action_items.assign_action(agenda_item=item, text="Book a room.", owner=committee.clerk, by=committee.clerk)
    assert "Action" in as_text(minutes(item.meeting))


def test_business_is_recorded_once_the_meeting_has_begun(initial_data, committee):
    begun = making.item(committee, held=False)
    ask_question(begun, committee.clerk, due_on=None, response="Twelve weeks.")
    recommendations.recommend(
        agenda_item=begun, to=initial_data["cabinet"].body, text="Cut it.", received_on=days_ago(0), by=committee.clerk
    )
    later = plan_meeting(committee)
    offered = selectors.list_begun_meetings(committee.body.terms.values("body"))
    assert begun.meeting in offered
    assert later not in offered
    with raises_code(ActionError, "meeting_not_held"):
        ask_question(later.agenda.first(), committee.clerk, due_on=days_ago(-60))
    with raises_code(ActionError, "meeting_has_records"):
        status.cancel_meeting(meeting=begun.meeting, reason="Snow.", by=committee.clerk)


def test_the_clerk_is_told_of_a_new_response_and_issues_it_once(committee, item, recommendation):
    meeting = papers.publish_papers(meeting=plan_meeting(committee, days=13), by=committee.clerk)
    assert list_jobs(meeting) == [Job.HOLD_MEETING]

    respond(recommendation, committee)
    [task] = [task for task in get_tasks(committee.clerk) if task.url.endswith("/responses/")]
    clerk = officers.signed_in(committee.clerk, role=officers.GROUPS["clerk"])
    assert "Add responses as a supplement" in clerk.get(get_detail_url(meeting)).text
    assert "Publish the waits." in clerk.get(task.url).text
    assert "From May." in as_text(new_responses.build(meeting))
    clerk.post(task.url, {"agenda_item": meeting.agenda.get(number=2).pk})

    assert list_jobs(meeting) == [Job.PUBLISH_SUPPLEMENT]
    papers.publish_papers(meeting=meeting, by=committee.clerk)
    assert list_jobs(meeting) == [Job.HOLD_MEETING]
    [supplement] = list_supplements(meeting)
    assert [paper.title for paper in supplement.papers] == [new_responses.TITLE]


def test_redacting_a_response_withholds_the_paper_that_gave_it(committee, item, recommendation):
    meeting = papers.publish_papers(meeting=plan_meeting(committee), by=committee.clerk)
    answer = "Mia Lee has waited for two years, and we will write to her family."
    recommendations.answer(
        action=recommendation, answer=answer, outcome="accepted", answered_on=days_ago(0), by=committee.clerk
    )
    paper = new_responses.attach_responses(meeting=meeting, agenda_item=meeting.agenda.first(), by=committee.clerk)
    assert not report_files.is_withheld(paper.file)

    officer = making.council_officer(Post.MONITORING_OFFICER)
    withhold(subject=recommendation, ground=Withholding.Ground.PERSONAL, by=officer)

    assert report_files.is_withheld(paper.file)


def add_supplement(committee, recommendation):
    meeting = papers.publish_papers(meeting=plan_meeting(committee), by=committee.clerk)
    respond(recommendation, committee)
    return new_responses.attach_responses(meeting=meeting, agenda_item=meeting.agenda.first(), by=committee.clerk)


def make_exempt(item, committee):
    ground = {"access": Access.EXEMPT, "exempt_paragraph": 1, "closed_reason": "It names a child."}
    private_session.make_item_private(agenda_item=item, public_title="A case", by=committee.clerk, **ground)


def test_a_supplement_is_not_published_once_its_source_item_is_exempt(committee, item, recommendation):
    paper = add_supplement(committee, recommendation)
    make_exempt(item, committee)

    with raises_code(ActionError, "source_private"):
        papers.publish_papers(meeting=paper.meeting, by=committee.clerk)


def test_making_an_item_exempt_asks_the_clerk_about_its_public_supplement(committee, item, recommendation):
    paper = add_supplement(committee, recommendation)
    papers.publish_papers(meeting=paper.meeting, by=committee.clerk)
    make_exempt(item, committee)

    assert "Review papers" in [task.action for task in get_tasks(committee.clerk)]
    assert paper.sources.get().flagged_on


@pytest.mark.everyday
def test_responses_can_be_issued_again_after_their_supplement_is_taken_down(committee, recommendation):
    paper = add_supplement(committee, recommendation)
    meeting = papers.publish_papers(meeting=paper.meeting, by=committee.clerk)
    takedowns.take_down_paper(paper=paper, reason="One response is exempt.", by=committee.clerk)

    assert new_responses.validate_attach(meeting=meeting, by=committee.clerk) == []


def list_jobs(meeting):
    return [step.job for step in list_steps(meeting)]
