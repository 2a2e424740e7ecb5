"""An invented scrutiny meeting whose questions and recommendation led to actions in the current plan, and the next one."""

from datetime import date, timedelta

from django.core.files.base import ContentFile

from cms.launch.demo.dates import as_of
from cms.launch.demo.governance.steps import (
    CABINET,
    SCRUTINY,
    get_body,
    get_person,
    hold_scrutiny_meeting,
    moment,
    schedule_meeting,
)
from governance.meetings.actions import agenda, papers
from governance.models import BoardReport, MeetingAction
from governance.plan import selectors as plan_selectors
from governance.reports.actions import send_note
from governance.scrutiny.actions import questions, recommendations

LETTER = (
    "This letter is invented for the demonstration.\n\n"
    "Dear Chair,\n\n"
    "I accept the recommendation. Officers will ask schools with spare rooms to host new centres.\n"
)


def load(today: date) -> None:
    """Run after the plans have been loaded. The meeting is on a Thursday, before the current plan was drafted."""
    clerk = get_person("clerk")
    day = today - timedelta(weeks=22, days=today.weekday() - 3)
    with as_of(moment(day, hour=17)):
        item = hold_scrutiny_meeting(moment(day), "Specialist places and routes into work").agenda.get()
        questions.record_question(
            agenda_item=item,
            text="How are families involved in planning new places?",
            put_to="Head of SEND",
            response="The parent carer forum has two seats on the planning group.",
            by=clerk,
        )
        question = questions.record_question(
            agenda_item=item,
            text="Are there enough supported internships for every young person who wants one?",
            put_to="Preparing for Adulthood Lead",
            due_on=day + timedelta(weeks=4),
            by=clerk,
        )
        recommendation = recommendations.recommend(
            agenda_item=item,
            to=get_body(CABINET),
            text="That more enhanced resource centres be opened, so that fewer children travel out of the city.",
            received_on=day,
            by=clerk,
        )
    answered_on = day + timedelta(weeks=3)
    with as_of(moment(answered_on)):
        questions.record_response(
            question=question,
            answer="Not yet. We will ask more employers to take part.",
            answered_on=answered_on,
            by=clerk,
        )
        recommendations.answer(
            action=recommendation,
            outcome=MeetingAction.Outcome.ACCEPTED,
            answer="New centres will be included in the next action plan.",
            attachment=ContentFile(LETTER.encode(), name="Letter from the Cabinet Member.txt"),
            answered_on=answered_on,
            by=clerk,
        )
    plan_actions = plan_selectors.actions().filter(priority__year=plan_selectors.current_year(today))
    for action, number in ((recommendation, 3), (question, 6)):
        questions.link_plan_action(action=action, plan_action=plan_actions.filter(priority__number=number)[0], by=clerk)


def publish_next_agenda(today: date) -> None:
    """Run last. The agenda gives the responses so far, and the lead officer has sent its clerk the briefing note."""
    board = get_body(SCRUTINY)
    clerk = get_person("clerk")
    note = board.reports.get(kind=BoardReport.Kind.BRIEFING_NOTE)
    day = today + timedelta(weeks=5, days=3 - today.weekday())
    accepted = board.actions.get(outcome=MeetingAction.Outcome.ACCEPTED)
    recommendations.set_report_back(action=accepted, report_back_on=day, by=clerk)
    meeting = schedule_meeting(board, moment(day))
    for title in ("Apologies and declarations of interest", note.title):
        agenda.list_item(meeting=meeting, title=title, by=clerk)
    papers.publish_papers(meeting=meeting, by=clerk)
    send_note(report=note, by=get_person("lead"))
