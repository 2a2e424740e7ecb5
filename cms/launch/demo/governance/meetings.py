"""Invented routine board business: papers, minutes, actions, forward plans, an exempt item and a condition."""

from datetime import date, timedelta

from cms.launch.demo.dates import weekday
from cms.launch.demo.governance import executive, texts
from cms.launch.demo.governance.documents import record_health_inequalities
from cms.launch.demo.governance.steps import (
    BOARD,
    CABINET,
    COMMAND,
    HEALTH_BOARD,
    INVENTED,
    SCRUTINY,
    get_body,
    get_person,
    moment,
    schedule_meeting,
)
from governance.approvals.actions import submit
from governance.bodies.actions import registers
from governance.core.files.actions import store_file
from governance.decisions.actions import confirm, meeting_dates
from governance.decisions.conditions.actions import discharge
from governance.documents.actions import editions, implications, reviews
from governance.meetings.actions import action_items, agenda, attendance, papers, private_session, work_programme
from governance.meetings.minutes import minutes_text
from governance.meetings.minutes.actions import approval as approval_actions
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.actions import notes as note_actions
from governance.models import Access, AgendaItem, Body, Condition, Document, Edition, Meeting, Person
from governance.rules.types import Privacy
from governance.scrutiny.actions import corrections
from governance.states import EditionState, MeetingState, Outcome
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline

ABOUT = {
    "send-strategy-workshop": "Families, schools and services together: what should the new strategy put first?",
    BOARD: (
        "The council, the NHS, schools, families and charities together. It oversees the strategy, the action plan "
        "and the self-evaluation."
    ),
    HEALTH_BOARD: "Councillors, doctors and the Director of Public Health. It agrees the plans for health.",
    SCRUTINY: "Councillors who ask questions about services for children, and recommend what should change.",
    CABINET: "The councillor who decides for the council about education and children.",
}
STANDING_NOTES = (
    "<p>The Chair welcomed members and noted the apologies. Any interests are recorded under the item concerned.</p>",
    "<p>There were no matters arising.</p>",
)
DISCUSSIONS = (
    "<p>The Head of SEND explained that the interim strategy would apply until a new one is approved.</p>",
    "<p>The Board considered a report of the Head of SEND, who explained how families had shaped the text.</p>"
    "<p>Members asked how progress would be reported. Officers replied that the Board would have an update each term.</p>",
    "<p>The Head of SEND introduced the draft. In discussion, members:</p>"
    "<ul><li>welcomed the emphasis on early help in mainstream schools</li>"
    "<li>asked that families be told what support they can get while they wait</li>"
    "<li>sought assurance that the proposals could be funded</li></ul>",
)
FORUM_UPDATE = "Update from the parent carer forum"
HOW_TO_ATTEND = (
    "Meetings are open to the public. Contact us at least 2 days before if you need step-free access, a hearing loop "
    "or an interpreter."
)


def load(today: date) -> None:
    """Run after `documents.load()`."""
    _describe_bodies()
    board = get_body(BOARD)
    health = get_body(HEALTH_BOARD)
    clerk = get_person("clerk")
    lead = get_person("lead")
    past_year = board.meetings.filter(starts_at__date__gte=today - timedelta(days=366))
    held = list(past_year.filter(state=MeetingState.HELD).order_by("starts_at"))
    _discharge_condition(clerk, get_person("chair"), today)
    _write_minutes(held, clerk)
    _assign_actions(held[-1], clerk, today)
    _add_planned_items(board, clerk, today)
    _add_implications(health, lead, clerk, today)
    _submit_in_private(board, health, lead)
    _publish_papers(health.meetings.get(state=MeetingState.SCHEDULED), clerk)
    _prepare_next_meeting(board, clerk, today)
    in_force = Edition.objects.get(state=EditionState.IN_FORCE, document__slug="action-plan")
    reviews.set_review(edition=in_force, review_by=today + timedelta(weeks=26), by=lead)


def _describe_bodies() -> None:
    for body in Body.objects.filter(slug__in=ABOUT):
        body.about = ABOUT[body.slug]
        body.how_to_attend = HOW_TO_ATTEND
        body.clerk_contact = "Governance Services, governance@example.org"
        registers.save_record(row=body, by=COMMAND)


def _discharge_condition(clerk: Person, chair: Person, today: date) -> None:
    """Have the chair discharge a condition on the draft strategy, two weeks after the board set it."""
    condition = Condition.objects.get(number=1)
    met = discharge.discharge_condition(
        condition=condition,
        wording="That finance has signed off the costs, and the condition is met.",
        decided_on=weekday(today - timedelta(weeks=4)),
        decided_by=chair,
        evidence="Letter of the Head of Finance",
        by=clerk,
    )
    confirm.confirm_decision(decision=met, by=chair)


def _write_minutes(held: list[Meeting], clerk: Person) -> None:
    """Publish minutes for each meeting, and confirm each set at the next meeting."""
    previous = None
    for meeting, discussion in zip(held, DISCUSSIONS, strict=True):
        if previous:
            # The meetings were not entered in date order, so the item may not have found its minutes.
            item = meeting.agenda.get(title__startswith="Minutes")
            approval_actions.choose_minutes(agenda_item=item, minutes_of=previous, by=clerk)
            approval_actions.approve_minutes(agenda_item=item, by=clerk)
        names = map(minutes_text.get_note_name, meeting.agenda.order_by("number"))
        notes = dict(zip(names, (*STANDING_NOTES, discussion), strict=False))
        notes[minutes_text.OPENING] = (
            "<p><b>Also present:</b> the Head of Finance and the Governance Officer (clerk).</p>"
        )
        notes[minutes_text.CLOSING] = "<p>The meeting closed at 3:40pm.</p>"
        draft = note_actions.write_notes(meeting=meeting, notes=notes, by=clerk)
        minutes_actions.publish_minutes(minutes=draft, by=clerk)
        previous = meeting


def _assign_actions(meeting: Meeting, clerk: Person, today: date) -> None:
    strategy = meeting.agenda.order_by("number").last()
    for text, owner, owner_title, due_on in (
        ("Ask the youth forum what they think of the draft", "member", "Voluntary sector", today - timedelta(days=2)),
        ("Send the draft to the governors’ group", "owner", "Head of SEND", today + timedelta(weeks=2)),
    ):
        action = action_items.assign_action(
            agenda_item=strategy, text=text, owner=get_person(owner), owner_title=owner_title, due_on=due_on, by=clerk
        )
    corrected = "Send the draft to the head teachers’ group"
    corrections.correct_action(action=action, text=corrected, reason="It named the wrong group.", by=clerk)


def _add_planned_items(board: Body, clerk: Person, today: date) -> None:
    for title, purpose, weeks in (
        ("Progress on the action plan", AgendaItem.Purpose.NOTE, 8),
        ("Yearly look at the self-evaluation", AgendaItem.Purpose.DECIDE, 12),
    ):
        work_programme.plan_item(
            body=board, title=title, purpose=purpose, wanted_by=today + timedelta(weeks=weeks), by=clerk
        )
    about = "Which organisations run short breaks for disabled children for the next three years."
    executive.give_notice("Short breaks: new contracts from April", about, weekday(today + timedelta(weeks=7)))


def _prepare_next_meeting(board: Body, clerk: Person, today: date) -> None:
    """Publish the Partnership Board's next agenda, for its members' home pages, correct its time and take apologies."""
    starts_at = moment(weekday(today + timedelta(weeks=5)), hour=10)
    meeting = schedule_meeting(
        board,
        starts_at,
        access_arrangements="Step-free access, a hearing loop and a quiet room. Ask the clerk for a BSL interpreter.",
        join_url="https://meet.example.org/partnership-board",
    )
    agenda.list_item(meeting=meeting, title="Apologies and declarations of interest", by=clerk)
    agenda.list_item(meeting=meeting, title="Minutes", by=clerk)
    agenda.list_item(meeting=meeting, title=FORUM_UPDATE, purpose=AgendaItem.Purpose.DISCUSS, by=clerk)
    papers.publish_papers(meeting=meeting, by=clerk)
    meeting = meeting_dates.correct_meeting(
        meeting=meeting,
        starts_at=starts_at.replace(minute=30),
        reason="The room is booked from 10:30am.",
        by=clerk,
    )
    attendance.record_apologies(meeting=meeting, members=[board.memberships.get(person__name="Ingrid Vale")], by=clerk)


def _add_implications(health: Body, lead: Person, clerk: Person, today: date) -> None:
    """Add the implications that the Health and Wellbeing Board requires for a strategy."""
    edition = Edition.objects.get(slug="refresh")
    for name, fields, post in (
        (
            "Equality",
            {"text": "Disabled children gain most. A full assessment was made, and no group is disadvantaged."},
            "Head of Equalities",
        ),
        ("Finance", {"text": "Its cost is within the agreed budget for three years."}, "Head of Finance"),
        ("Data protection", {"none_needed_because": "Nothing in it is about a person."}, "Data protection officer"),
    ):
        kind = implications.add_implication_type(body=health, name=name, document_kind=Document.Kind.STRATEGY, by=clerk)
        implications.record_implication(
            edition=edition,
            kind=kind,
            signed_off_by_post=post,
            signed_off_on=today - timedelta(weeks=1),
            by=lead,
            **fields,
        )


def _submit_in_private(board: Body, health: Body, lead: Person) -> None:
    """Submit an exempt edition to the Health and Wellbeing Board. Only the two boards and officers can read it."""
    document = editions.create_document(
        title="Places at the school on Larkspur Road",
        slug="places-at-larkspur-road",
        kind=Document.Kind.ACTION_PLAN,
        overseen_by=board,
        by=lead,
    )
    edition = editions.begin_edition(document=document, title="Offer for new places", period="2026 to 2028", by=lead)
    assert edition.page is not None  # the edition is created with a page
    page = edition.page.specific
    page.summary = "What the owner of the site asks for, and what the council could pay."
    page.save_revision(user=lead.user)
    record_health_inequalities(edition, lead)
    route = registers.create_route(
        name="Health and Wellbeing Board alone",
        assumption=INVENTED,
        stages=[{"body": health, "accepts": [Outcome.APPROVED]}],
        by=COMMAND,
    )
    submit.submit_edition(
        edition=edition,
        route=route,
        privacy=Privacy(
            access=Access.EXEMPT,
            exempt_paragraph=3,
            closed_reason="Knowing what the council could pay would harm its negotiating position.",
        ),
        public_title="Land for a school",
        by=lead,
    )


def _publish_papers(meeting: Meeting, clerk: Person) -> None:
    """Publish the Health and Wellbeing Board's papers, with one exempt item and one item withdrawn beforehand."""
    mistake = agenda.list_item(meeting=meeting, title="School bus times", by=clerk)
    agenda.remove_item(agenda_item=mistake, reason="It is for the Schools Forum, not for this board.", by=clerk)
    private = agenda.list_item(
        meeting=meeting,
        title="Fees of one provider of short breaks",
        recommendation="That the fees be agreed.",
        presented_by="Director of Commissioning",
        by=clerk,
    )
    private_session.make_item_private(
        agenda_item=private,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        public_title="Fees of a provider",
        closed_reason="Naming the fees would harm the council’s negotiating position.",
        by=clerk,
    )
    strategy = meeting.agenda.get(submission__isnull=False, access=Access.OPEN)
    _attach(texts.TIMETABLE, "docx", strategy, clerk)
    _attach(texts.FUNDING, "pdf", strategy, clerk)
    _attach(texts.FEES, "docx", meeting.agenda.get(pk=private.pk), clerk)
    papers.publish_papers(meeting=meeting, by=clerk)


def _attach(outline: Outline, extension: str, item: AgendaItem, clerk: Person) -> None:
    if FORMATS[extension].is_available():
        data = FORMATS[extension].render(outline, Letterhead(""))
        file = store_file(name=f"{outline.title}.{extension}", data=data, by=clerk)
        papers.attach_paper(agenda_item=item, title=outline.title, file=file, by=clerk)
