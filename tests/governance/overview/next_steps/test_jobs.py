"""Take every step of drafts and meetings, and follow its button as the person whom it waits for."""

from datetime import timedelta
from urllib.parse import urlsplit

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth import SESSION_KEY, get_user_model
from django.utils import timezone

from governance import bootstrap
from governance.approvals.actions import default_route
from governance.approvals.prior_approvals import actions as uploads
from governance.approvals.text_corrections import actions as corrections
from governance.approvals.workshops import actions as workshop_actions
from governance.core.files.actions import store_file
from governance.core.redaction.actions import withhold
from governance.decisions.actions import amend, publish, queries
from governance.decisions.actions.external import record_external_decision
from governance.decisions.conditions.actions import review_changes as delegates
from governance.decisions.conditions.actions import send_changes
from governance.documents.actions import editions as edition_actions
from governance.documents.actions import implications, reviews
from governance.documents.drafting import actions as drafting
from governance.meetings.actions import agenda, external, papers, private_session, schedule, status
from governance.meetings.minutes.actions import minutes
from governance.models import (
    Access,
    Body,
    Condition,
    Document,
    LegalKind,
    Meeting,
    Post,
    Seat,
    StakeholderGroup,
    Terms,
    Withholding,
)
from governance.overview.editions.admin.facts import SharedFacts
from governance.overview.next_steps import meetings
from governance.overview.next_steps.jobs import Job
from governance.overview.next_steps.step import Step
from governance.plan.actions import years
from governance.rules.types import Resolution
from governance.scrutiny.actions import recommendations
from governance.scrutiny.call_in import actions as call_in_actions
from governance.states import CallInState, Outcome, SubmissionState
from governance.ui.record_urls import get_detail_url
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers, plans, prior_approvals, todo
from tests.governance.support.next_steps import list_steps

pytestmark = pytest.mark.django_db

WALKS = {}
ROLES = {"lead": "Lead officer", "clerk": "Governance officer", "chair": "Chair"}


def covers(controls):
    """Register a walk. `controls` gives, for each job that it meets, the control that does the job on its page."""

    def register(walk):
        WALKS[walk] = controls
        return walk

    return register


class Follower:
    def __init__(self, controls):
        self.controls = controls
        self.followed = set()
        self.faults = []

    def __call__(self, job, record, board, post):
        person = getattr(board, post)
        record.refresh_from_db()
        today = timezone.localdate()
        steps = meetings.list_steps(record, today) if isinstance(record, Meeting) else list_steps(record, today)
        step = next((step for step in steps if step.job is job and person.pk in step.people), None)
        if step is None:
            self.faults.append(f"{job.name}: not among {[step.job.name for step in steps]}")
            return
        client = officers.signed_in(person, role=ROLES[post])
        self.check_record_page(client, record, step)
        tasks = todo.get_tasks(person, on=max(today, getattr(step, "task_from", None) or today))
        urls = {
            task.url or get_detail_url(task.subject)
            for task in tasks
            if (task.title, task.action) == (step.title, step.button)
        }
        if not urls:
            self.faults.append(f"{job.name}: not in My tasks, {[(task.title, task.action) for task in tasks]}")
        for url in {step.url, *urls}:
            self.check_destination(client, job, url)
        self.followed.add(job)

    def from_page(self, job, record, lead):
        client = officers.signed_in(lead, role=ROLES["lead"])
        self.check_record_page(client, record, Step(job=job))
        self.followed.add(job)

    def check_record_page(self, client, record, step):
        url = get_detail_url(record)
        panel = read(client, url).select_one(".governance-next")
        assert step.title in panel.text
        # A step whose form is on the record's own page needs no button to get there.
        if urlsplit(step.url).path == url:
            return
        links = {link.text.strip(): link["href"] for link in panel.select("a")}
        if opened := links.get(step.button) or links.get(step.title):
            self.check_destination(client, step.job, opened)
        else:
            self.faults.append(f"{step.job.name}: its page offers {list(links)}")

    def check_destination(self, client, job, url):
        controls = [
            " ".join(control.text.split())
            for control in read(client, url).select("main :is(button, a.button, summary, h2)")
        ]
        if self.controls[job] not in controls:
            self.faults.append(f"{job.name}: {url} offers {list(filter(None, controls))}")


def read(client, url):
    response = client.get(url, follow=True)
    assert response.status_code == 200, url
    return BeautifulSoup(response.text, "html.parser")


def in_days(days):
    return timezone.localdate() + timedelta(days=days)


def write(cast, edition, text):
    page = approval_rounds.page_of(edition)
    page.body = approval_rounds.body_of(text) if text else []
    page.save_revision(user=cast.lead.user, clean=False)


def attach(board, item):
    file = store_file(name="costs.docx", data=prior_approvals.build_word_file(), by=board.clerk)
    return papers.attach_paper(agenda_item=item, title="Costs", file=file, by=board.clerk)


def get_user(client):
    return get_user_model().objects.get(pk=client.session[SESSION_KEY])


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


@covers(
    {
        Job.WRITE_TEXT: "Save and continue to submit",
        Job.EDIT_TEXT: "Save and continue to submit",
        Job.PLAN_WORKSHOP: "Save",
        Job.HOLD_WORKSHOP: "Edit date and venue",
        Job.COMPLETE_WORKSHOP: "Complete workshop",
        Job.LOG_ENGAGEMENT: "Save engagement",
        Job.ADD_IMPLICATIONS: "Save implications",
    }
)
def prepare_a_draft(follow, cast):
    bootstrap.set_up()
    default_route.create_default_route(partnership_board=cast.board, health_board=cast.wellbeing, by=cast.clerk)
    attachment = approval_rounds.document()
    attachment.save()
    edition = approval_rounds.draft(cast, attachment=attachment)
    attachment.file.storage.delete(attachment.file.name)
    # Only the draft's own page renders its text, which is how a missing file is found.
    follow.from_page(Job.EDIT_TEXT, edition, cast.lead)
    write(cast, edition, "")
    follow(Job.WRITE_TEXT, edition, cast, "lead")
    write(cast, edition, "Every child is heard.")
    follow(Job.PLAN_WORKSHOP, edition, cast, "lead")
    workshop_actions.plan_workshop(edition=edition, held_on=in_days(0), by=cast.lead)
    follow(Job.COMPLETE_WORKSHOP, edition, cast, "lead")
    workshop_actions.plan_workshop(edition=edition, held_on=in_days(7), by=cast.lead)
    follow(Job.LOG_ENGAGEMENT, edition, cast, "lead")
    officers.signed_in(cast.lead).post(
        list_steps(edition, in_days(0))[0].url,
        {"group": StakeholderGroup.objects.first().pk, "method": "survey", "held_on": in_days(0)},
    )
    follow(Job.ADD_IMPLICATIONS, edition, cast, "lead")
    for line in SharedFacts(edition).statements:
        sign_off(cast, edition, line.kind)
    follow(Job.HOLD_WORKSHOP, edition, cast, "lead")


def sign_off(cast, edition, kind):
    implications.record_implication(
        edition=edition, kind=kind, text="None.", signed_off_by_post="Director", signed_off_on=in_days(0), by=cast.lead
    )


@covers({Job.ADD_PRIORITIES: "Add priority", Job.RECORD_JUDGEMENTS: "Save judgements"})
def start_other_kinds_of_draft(follow, cast):
    approval_rounds.strategies_page()
    year = years.start_plan(
        overseen_by=cast.board, title="Plan", starts_on=in_days(0), ends_on=in_days(900), by=cast.lead
    )
    follow(Job.ADD_PRIORITIES, year.edition, cast, "lead")
    bootstrap.set_up()
    sef = edition_actions.create_document(
        title="SEF", slug="sef", kind=Document.Kind.SEF, overseen_by=cast.board, by=cast.lead
    )
    edition = edition_actions.begin_edition(document=sef, title="SEF", period="2080", by=cast.lead)
    page = edition.page.specific
    page.summary = "We know ourselves."
    page.save_revision(user=cast.lead.user, clean=False)
    follow(Job.RECORD_JUDGEMENTS, edition, cast, "lead")


@covers({Job.ASK_FOR_ROUTE: "Appointments"})
def have_no_route(follow, cast):
    stage = cast.route.stages.first()
    stage.accepts = []
    making.save_without_ledger(stage)
    follow(Job.ASK_FOR_ROUTE, approval_rounds.draft(cast), cast, "lead")


@covers(
    {
        Job.SUBMIT: "Submit for approval",
        Job.SUBMIT_EDITORS_DRAFT: "Submit for approval",
        Job.REVISE_FOR_LEAD: "Edit text",
        Job.ADD_TO_AGENDA: "Schedule meeting",
        Job.ADD_REQUIRED_IMPLICATIONS: "Save implications",
        Job.REVISE_FOR_BOARD: "Save and continue to submit",
        Job.RESUBMIT: "Submit for approval",
        Job.RULE_ON_CHANGE: "Accept as a minor change",
        Job.REVIEW_IMPLICATIONS: "Confirm or renew implications",
    }
)
def submit_and_resubmit(follow, cast):
    edition = approval_rounds.draft(cast)
    follow(Job.SUBMIT, edition, cast, "lead")
    editor = accounts.signed_in("Editor")
    drafting.send_to_lead(edition=edition, by=get_user(editor))
    follow(Job.SUBMIT_EDITORS_DRAFT, edition, cast, "lead")
    drafting.return_to_editor(edition=edition, note="Shorter, please.", by=cast.lead)
    # This step names nobody, because an editor need not be under People.
    [step] = list_steps(edition, in_days(0))
    button = read(editor, "/admin/").select_one(f'.home-tasks a[href="{step.url}"]')
    assert button.text == step.button
    follow.check_destination(editor, step.job, step.url)
    follow.followed.add(step.job)
    approval_rounds.submit(cast, edition)
    follow(Job.ADD_TO_AGENDA, edition, cast, "clerk")
    kind = implications.add_implication_type(body=cast.board, name="Equality", by=cast.clerk)
    follow(Job.ADD_REQUIRED_IMPLICATIONS, edition, cast, "lead")
    sign_off(cast, edition, kind)
    approval_rounds.decide(cast, edition, Outcome.REFERRED_BACK)
    follow(Job.REVISE_FOR_BOARD, edition, cast, "lead")
    write(cast, edition, "Every young person is heard.")
    follow(Job.RESUBMIT, edition, cast, "lead")
    amend.resubmit_as_minor(edition=edition, reason="Two words.", by=cast.lead)
    follow(Job.RULE_ON_CHANGE, edition, cast, "clerk")
    follow(Job.REVIEW_IMPLICATIONS, edition, cast, "lead")


def approve_with(cast, **condition):
    officers.signed_in(cast.chair)
    edition = approval_rounds.draft(cast)
    approval_rounds.submit(cast, edition)
    conditions = [making.condition(suspensive=True, **condition)]
    return edition, approval_rounds.decide(cast, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=conditions)


@covers(
    {
        Job.CHANGE_TEXT: "Edit text",
        Job.SEND_EDITORS_CHANGES: "Send for checking",
        Job.CHECK_CHANGES: "What the lead officer changed",
        Job.SEND_LATEST_CHANGES: "Send for checking",
        Job.ARRANGE_CHECK: "Record whether met",
        Job.REVISE_CHANGES: "Edit text",
    }
)
def change_the_text_for_a_board(follow, cast):
    edition, decision = approve_with(cast, changes_text=True, discharging=Condition.Discharging.CHAIR)
    follow(Job.CHANGE_TEXT, edition, cast, "lead")
    write(cast, edition, "Every child can travel.")
    editor = get_user(accounts.signed_in("Editor"))
    approval_rounds.page_of(edition).save_revision(user=editor, log_action=True)
    drafting.return_to_editor(edition=edition, note="Add travel.", by=cast.lead)
    drafting.send_to_lead(edition=edition, by=editor)
    follow(Job.SEND_EDITORS_CHANGES, edition, cast, "lead")
    sent = send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    follow(Job.CHECK_CHANGES, edition, cast, "chair")
    write(cast, edition, "Every child can travel free.")
    follow(Job.SEND_LATEST_CHANGES, edition, cast, "lead")
    with making.clock(timezone.now() + timedelta(days=8)):
        follow(Job.ARRANGE_CHECK, edition, cast, "clerk")
    delegates.review_changes(
        condition=decision.conditions.get(), version=sent, is_met=False, comment="No.", by=cast.chair
    )
    follow(Job.REVISE_CHANGES, edition, cast, "lead")


@covers({Job.RECORD_WHETHER_MET: "Record whether met"})
def meet_a_condition(follow, cast):
    edition, _ = approve_with(cast, discharging=Condition.Discharging.CHAIR)
    follow(Job.RECORD_WHETHER_MET, edition, cast, "clerk")


@covers({Job.LIST_CONDITION: "Add to agenda"})
def take_a_condition_to_the_board(follow, cast):
    edition, _ = approve_with(cast, discharging=Condition.Discharging.BODY)
    schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    follow(Job.LIST_CONDITION, edition, cast, "clerk")


@covers({Job.CHECK_DECISION: "Decisions"})
def stop_at_a_board(follow, cast):
    edition = approval_rounds.draft(cast)
    submission = approval_rounds.submit(cast, edition)
    approval_rounds.decide(cast, edition, Outcome.NOTED)
    # No action leaves a draft like this. The step is the fallback for one that is stuck.
    submission.state = SubmissionState.DECIDED
    making.save_without_ledger(submission)
    follow(Job.CHECK_DECISION, edition, cast, "lead")


@covers(
    {
        Job.ENTER_THEIR_DATE: "Save date",
        Job.RECORD_THEIR_DECISION: "Record their decision",
        Job.READ_CHANGES: "Changes asked for",
        Job.LINK_TO_MINUTES: "Add the minutes",
    }
)
def go_to_another_teams_board(follow, cast):
    cast.board.official_record = Body.OfficialRecord.EXTERNAL
    making.save_without_ledger(cast.board)
    edition = approval_rounds.draft(cast)
    submission = approval_rounds.submit(cast, edition)
    follow(Job.ENTER_THEIR_DATE, edition, cast, "lead")
    external.send_to_board(edition=edition, meeting_on=in_days(0), by=cast.lead)
    follow(Job.RECORD_THEIR_DECISION, edition, cast, "clerk")
    asked = making.condition(suspensive=True, changes_text=True, discharging=Condition.Discharging.CHAIR)
    resolution = Resolution(
        outcome=Outcome.APPROVED_WITH_CONDITIONS, wording="Agreed.", decided_on=in_days(0), conditions=[asked]
    )
    decision = record_external_decision(body=cast.board, submission=submission, resolution=resolution, by=cast.clerk)
    write(cast, edition, "Every child can travel.")
    send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    follow(Job.READ_CHANGES, edition, cast, "chair")
    follow(Job.LINK_TO_MINUTES, decision.agenda_item.meeting, cast, "clerk")


@covers(
    {
        Job.START_CALL_IN_PERIOD: "Start call-in period",
        Job.RULE_ON_CALL_IN: "Accept call-in",
        Job.RECORD_CALL_IN_OUTCOME: "Record call-in outcome",
    }
)
def be_called_in(follow, cast):
    cabinet = making.cabinet()
    edition = approval_rounds.draft(cast)
    item = making.item(cabinet, making.submit(edition, making.route(cabinet), cast))
    decision = making.settle(cabinet, making.record(cabinet, item, reasons="Needed.", alternatives="None."))
    follow(Job.START_CALL_IN_PERIOD, edition, cabinet, "clerk")
    received = call_in_decision(cabinet, decision)
    follow(Job.RULE_ON_CALL_IN, edition, cabinet, "clerk")
    call_in_actions.accept_call_in(call_in=received, by=cabinet.clerk)
    follow(Job.RECORD_CALL_IN_OUTCOME, edition, cabinet, "clerk")


def call_in_decision(cabinet, decision):
    publish.publish_notice(decision=decision, by=cabinet.clerk)
    signatories = making.councillors("Ada", "Bayo")
    return call_in_actions.receive_call_in(
        decision=decision, received_at=timezone.now(), grounds="Costs.", signatories=signatories, by=cabinet.clerk
    )


@covers({Job.ADD_RESPONSES: "Add paper"})
def hear_back_after_the_agenda(follow, cast):
    scrutiny = making.board("Scrutiny", kind=LegalKind.SCRUTINY)
    by = scrutiny.clerk
    earlier = making.item(scrutiny, days_ago=10)
    recommendation = recommendations.recommend(
        agenda_item=earlier, to=making.cabinet().body, text="Publish the waits.", received_on=in_days(-9), by=by
    )
    meeting = schedule.schedule_meeting(body=scrutiny.body, starts_at=timezone.now() + timedelta(days=13), by=by)
    agenda.list_item(meeting=meeting, title="School transport", by=by)
    papers.publish_papers(meeting=meeting, by=by)
    recommendations.answer(action=recommendation, answer="From May.", outcome="accepted", answered_on=in_days(0), by=by)
    follow(Job.ADD_RESPONSES, meeting, scrutiny, "clerk")


@covers({Job.RECONSIDER: "Actions"})
def be_referred_back_by_scrutiny(follow, cast):
    """A draft goes back on an agenda by itself, so this decision is about something else."""
    cabinet = making.cabinet()
    decision = making.record(cabinet, making.item(cabinet), reasons="Needed.", alternatives="None.")
    received = call_in_decision(cabinet, making.settle(cabinet, decision))
    call_in_actions.accept_call_in(call_in=received, by=cabinet.clerk)
    scrutiny = making.board("Scrutiny", kind=LegalKind.SCRUTINY)
    with making.clock(timezone.now() + timedelta(days=2)):
        heard_at = making.item(scrutiny).meeting
        call_in_actions.answer_call_in(
            call_in=received,
            state=CallInState.REFERRED_BACK,
            heard_at=heard_at,
            answer="Think again.",
            by=scrutiny.clerk,
        )
        [task] = [task for task in todo.get_tasks(cabinet.clerk) if task.title == Job.RECONSIDER.sentence]
        assert task.action == Job.RECONSIDER.button
        clerk = officers.signed_in(cabinet.clerk, role=ROLES["clerk"])
        follow.check_destination(clerk, Job.RECONSIDER, get_detail_url(task.subject))
        follow.followed.add(Job.RECONSIDER)


@covers(
    {
        Job.SET_REVIEW_DATE: "Set review date",
        Job.START_REVIEW: "Start review",
        Job.CLOSE_REVIEW: "Close review with no changes",
        Job.CHECK_CORRECTION: "Accept correction",
        Job.RESEND_CORRECTION: "Withdraw correction",
    }
)
def keep_a_document_up_to_date(follow, cast):
    officers.signed_in(cast.clerk)
    edition = approval_rounds.adopt(cast, approval_rounds.draft(cast))
    follow(Job.SET_REVIEW_DATE, edition, cast, "lead")
    reviews.set_review(edition=edition, review_by=in_days(0), by=cast.lead)
    follow(Job.START_REVIEW, edition, cast, "lead")
    reviews.begin_review(edition=edition, by=cast.lead)
    follow(Job.CLOSE_REVIEW, edition, cast, "lead")
    write(cast, edition, "Every child is heard!")
    correction = corrections.send_correction(edition=edition, reason="A typo.", by=cast.lead)
    follow(Job.CHECK_CORRECTION, edition, cast, "clerk")
    corrections.return_correction(correction=correction, reason="It was right.", by=cast.clerk)
    follow(Job.RESEND_CORRECTION, edition, cast, "lead")


@covers({Job.RENAME_SERIES: "Rename the series"})
def rename_a_series(follow, cast):
    approval_rounds.adopt(cast, approval_rounds.draft(cast))
    edition = approval_rounds.adopt(cast, approval_rounds.draft_titled(cast, "Belonging"))
    reviews.set_review(edition=edition, review_by=in_days(365), by=cast.lead)
    follow(Job.RENAME_SERIES, edition, cast, "lead")


@covers({Job.CHECK_UPLOAD: "Accept and publish", Job.RESEND_UPLOAD: "Withdraw"})
def correct_an_uploaded_document(follow, cast):
    board = making.board("Youth Board")
    approval = prior_approvals.publish(board)
    file = store_file(name="second.docx", data=prior_approvals.build_word_file("A sensory room."), by=board.lead)
    correction = uploads.correct_document(approval=approval, file=file, reason="Wrong file.", by=board.lead)
    # The step waits for any second officer, so it names nobody.
    step = list_steps(approval.edition, in_days(0))[0]
    assert (step.title, step.button) in [(task.title, task.action) for task in todo.get_tasks(board.clerk)]
    follow.check_destination(officers.signed_in(board.clerk, role=ROLES["clerk"]), step.job, step.url)
    follow.followed.add(step.job)
    uploads.return_document(approval=correction, reason="It was right.", by=board.clerk)
    follow(Job.RESEND_UPLOAD, approval.edition, board, "lead")


@covers({Job.START_NEXT_PLAN: "Save draft plan"})
def near_the_end_of_a_plan(follow, cast):
    year = plans.draft_plan(cast).year
    approval_rounds.adopt(cast, year.edition)
    with plans.on_day(year.ends_on.year, year.ends_on.month, 1):
        follow(Job.START_NEXT_PLAN, year.edition, cast, "lead")


@covers(
    {
        Job.PREPARE_AGENDA: "Add agenda item",
        Job.PUBLISH_PAPERS: "Publish agenda and papers",
        Job.PUBLISH_SUPPLEMENT: "Publish agenda and papers",
        Job.REPLACE_PAPER: "Replace paper",
        Job.MOVE_ITEMS: "Move items to a new meeting",
    }
)
def prepare_a_meeting(follow, cast):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=14), by=cast.clerk)
    follow(Job.PREPARE_AGENDA, meeting, cast, "clerk")
    item = agenda.list_item(meeting=meeting, title="Fees", recommendation="That they stay.", by=cast.clerk)
    follow(Job.PUBLISH_PAPERS, meeting, cast, "clerk")
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    paper = attach(cast, item)
    follow(Job.PUBLISH_SUPPLEMENT, meeting, cast, "clerk")
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    withhold(subject=paper, ground=Withholding.Ground.values[0], by=making.council_officer(Post.MONITORING_OFFICER))
    follow(Job.REPLACE_PAPER, meeting, cast, "clerk")
    status.cancel_meeting(meeting=meeting, reason="Snow.", by=cast.clerk)
    follow(Job.MOVE_ITEMS, meeting, cast, "clerk")


@covers(
    {
        Job.RECORD_ATTENDANCE: "Save attendance",
        Job.RECORD_OUTCOME: "Save and finish",
        Job.CONFIRM: "Confirm decision",
        Job.ANSWER_QUERY: "Reply to query",
        Job.CHASE_CONFIRMATION: "Decision",
        Job.CORRECT_FOR_ATTENDANCE: "Save correction",
        Job.WRITE_PUBLIC_SUMMARY: "Write public summary",
    }
)
def record_a_meeting(follow, cast):
    board = making.board("Youth Board", seats=[Seat.COUNCILLOR, Seat.NHS], rule={"at_least": 1})
    item = making.item(board)
    meeting = item.meeting
    follow(Job.RECORD_ATTENDANCE, meeting, board, "clerk")
    making.attend(item, board.clerk, board.members[0])
    follow(Job.RECORD_OUTCOME, meeting, board, "clerk")
    decision = making.record(board, item)
    follow(Job.CONFIRM, meeting, board, "chair")
    queries.query_decisions(texts={decision: "We deferred it."}, by=board.chair)
    follow(Job.ANSWER_QUERY, meeting, board, "clerk")
    queries.reply_to_queries(decision=decision, reply="It is right.", by=board.clerk)
    with making.clock(timezone.now() + timedelta(days=20)):
        follow(Job.CHASE_CONFIRMATION, meeting, board, "clerk")
    making.attend(item, board.clerk, *board.members)
    follow(Job.CORRECT_FOR_ATTENDANCE, meeting, board, "clerk")
    private_session.make_item_private(
        agenda_item=item,
        access=Access.NOT_FOR_PUBLICATION,
        public_title="A lease",
        closed_reason="Rent.",
        by=board.clerk,
    )
    follow(Job.WRITE_PUBLIC_SUMMARY, meeting, board, "clerk")


@covers({Job.MARK_AS_HELD: "Mark as held", Job.PUBLISH_TABLED_PAPERS: "Publish agenda and papers"})
def hold_a_meeting_without_decisions(follow, cast):
    meeting = schedule.schedule_meeting(
        body=cast.board, starts_at=making.recent_start_time(), in_the_past=True, by=cast.clerk
    )
    follow(Job.MARK_AS_HELD, meeting, cast, "clerk")
    board = making.board("Youth Board")
    item = making.item(board)
    papers.publish_papers(meeting=item.meeting, by=board.clerk)
    attach(board, item)
    follow(Job.PUBLISH_TABLED_PAPERS, item.meeting, board, "clerk")


@covers({Job.SEND_LINK: "Send confirmation link to chair", Job.CONFIRM_FROM_SHEET: "Confirm from the signed sheet"})
def confirm_in_other_ways(follow, cast):
    for method, job, post in (
        (Terms.Confirming.LINK, Job.SEND_LINK, "clerk"),
        (Terms.Confirming.SHEET, Job.CONFIRM_FROM_SHEET, "lead"),
    ):
        board = making.board(f"Board by {method}", confirming=method)
        item = making.item(board)
        making.record(board, item)
        follow(job, item.meeting, board, post)


@covers(
    {
        Job.WRITE_MINUTES: "Save minutes",
        Job.PUBLISH_MINUTES: "Publish draft minutes",
        Job.UPDATE_MINUTES: "Save minutes",
        Job.RECORD_MINUTES_APPROVAL: "Record approval of minutes",
        Job.ADD_RESOLUTION: "Correct minutes",
        Job.ADD_SIGNED_MINUTES: "Save official record",
    }
)
def write_the_minutes(follow, cast):
    board = making.board("Youth Board")
    item = making.item(board, days_ago=14)
    meeting = item.meeting
    follow(Job.WRITE_MINUTES, meeting, board, "clerk")
    minutes.write_minutes(meeting=meeting, text="All came.", by=board.clerk)
    follow(Job.PUBLISH_MINUTES, meeting, board, "clerk")
    making.settle(board, making.record(board, item))
    follow(Job.UPDATE_MINUTES, meeting, board, "clerk")
    late = making.item(board, days_ago=7)
    written = making.minutes(board, late.meeting, "All came.")
    later = making.item(board).meeting
    follow(Job.RECORD_MINUTES_APPROVAL, late.meeting, board, "clerk")
    minutes.confirm_minutes(minutes=written, at_meeting=later, by=board.clerk)
    making.settle(board, making.record(board, late))
    follow(Job.ADD_RESOLUTION, late.meeting, board, "clerk")
    council = making.board("Council Board", official_record=Body.OfficialRecord.ELSEWHERE)
    follow(Job.ADD_SIGNED_MINUTES, making.item(council, days_ago=30).meeting, council, "clerk")


@pytest.mark.release
@pytest.mark.parametrize("walk", WALKS, ids=lambda walk: walk.__name__)
def test_each_button_opens_the_page_that_does_its_job(walk, cast):
    follow = Follower(WALKS[walk])

    walk(follow, cast)

    assert not follow.faults, "\n".join(follow.faults)
    assert follow.followed == set(WALKS[walk])


def test_every_job_with_a_button_is_walked():
    walked = {job for controls in WALKS.values() for job in controls}

    assert walked == {job for job in Job if job.button}


def test_a_conditions_task_appears_when_its_meeting_starts(cast):
    _, decision = approve_with(cast, discharging=Condition.Discharging.BODY)
    today = timezone.localdate()
    starts_at = timezone.now() + timedelta(minutes=5)
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=starts_at, by=cast.clerk)
    agenda.list_item(meeting=meeting, title="The condition", condition=decision.conditions.get(), by=cast.clerk)

    def is_task():
        return any(task.title == Job.RECORD_WHETHER_MET.sentence for task in todo.get_tasks(cast.clerk, on=today))

    assert not is_task()
    with making.clock(starts_at + timedelta(minutes=1)):
        assert is_task()


def test_a_meetings_task_changes_when_it_starts(cast):
    today = timezone.localdate()
    starts_at = timezone.now() + timedelta(minutes=5)
    schedule.schedule_meeting(body=cast.board, starts_at=starts_at, by=cast.clerk)

    def is_task():
        return any(task.title == Job.MARK_AS_HELD.sentence for task in todo.get_tasks(cast.clerk, on=today))

    assert not is_task()
    with making.clock(starts_at + timedelta(minutes=1)):
        assert is_task()
