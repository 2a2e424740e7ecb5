"""A meeting's brief, as its chair, a member and an outsider read it."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import memberships
from governance.coproduction import actions as coproduction
from governance.core.ledger import chain
from governance.meetings.actions import action_items, agenda, papers, private_session, schedule
from governance.models import Access, AgendaItem, BoardReport, Membership, Seat, Terms
from governance.overview.tracker.overview import build_overview
from governance.plan.actions import amendments, progress
from governance.plan.risks.actions import add_risk
from governance.plan.rounds.actions import updates
from governance.reports import actions as reports
from governance.rules.types import NewCondition
from governance.states import Outcome
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers, plans
from tests.governance.support.large_plans import count_queries

pytestmark = pytest.mark.django_db


def in_days(days):
    return timezone.localdate() + timedelta(days=days)


def seat(body, name):
    person = making.person(name, signs_in=True)
    memberships.seat_member(
        person=person,
        body=body,
        seat=Seat.NHS,
        public_form=Membership.PublicForm.SEAT,
        valid_from=making.LONG_AGO,
        by=making.BY,
    )
    return person


def schedule_next(body, clerk):
    return schedule.schedule_meeting(body=body, starts_at=timezone.now() + timedelta(days=30), by=clerk)


def get_url(meeting):
    return reverse("governance_admin:meeting-brief", args=[meeting.pk])


def read(client, meeting, query=""):
    """Return the text under each of the brief's headings."""
    soup = BeautifulSoup(client.get(get_url(meeting) + query).content, "html.parser")
    return {section.h2.text: " ".join(section.text.split()) for section in soup.select(".brief-section")}


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    plan = plans.draft_plan(cast)
    approval_rounds.adopt(cast, plan.year.edition)
    board = SimpleNamespace(plan=plan, member=seat(cast.board, "Mel"), meeting=schedule_next(cast.board, cast.clerk))
    return {"cast": cast, "board": board}


@pytest.fixture
def board(initial_data):
    return initial_data["board"]


@pytest.fixture
def chair(cast):
    return officers.signed_in(cast.chair)


@pytest.fixture
def member(board):
    return officers.signed_in(board.member, role="Board member")


def assign(cast, text):
    item = AgendaItem.objects.filter(meeting__body=cast.board, meeting__state="held").first()
    return action_items.assign_action(
        agenda_item=item, text=text, owner=cast.lead, owner_title="Head of SEND", due_on=in_days(1), by=cast.clerk
    )


def send_note(board, note):
    plan = board.plan
    updates.submit_update(
        year=plan.year, subject=plan.action, status="red", text="No employers.", private_note=note, by=plan.owner
    )


def approve_with_condition(cast, slug):
    edition = approval_rounds.draft(cast, slug=slug)
    approval_rounds.submit(cast, edition)
    condition = NewCondition("Publish an easy read.", in_days(1), owner_title="Head of SEND")
    approval_rounds.decide(cast, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition])


def test_it_is_one_click_from_the_home_page_and_the_meeting(board, chair, member):
    link = f'href="{get_url(board.meeting)}"'

    assert link in member.get("/admin/").text
    assert link in chair.get(reverse("governance_admin:meeting", args=[board.meeting.pk])).text


def test_the_public_and_another_boards_member_cannot_open_it(cast, board, client):
    outsider = officers.signed_in(seat(cast.wellbeing, "Otto"), role="Board member")

    assert "login" in client.get(get_url(board.meeting)).url
    assert outsider.get(get_url(board.meeting)).url == "/admin/"


def test_an_empty_heading_says_so_in_one_line():
    new = making.board("New Board")

    sections = read(officers.signed_in(new.chair, role="Chair"), schedule_next(new.body, new.clerk))

    assert sections == {
        "To decide": "To decide Nothing is waiting for a decision.",
        "Going wrong": "Going wrong No late action, missed target, budget, risk or wait has been recorded.",
        "We promised": "We promised There is no recent decision, open action or open condition.",
    }


def test_a_member_reads_the_agenda_only_once_it_is_published(cast, board, chair, member):
    agenda.list_item(meeting=board.meeting, title="Fund the clinics", by=cast.clerk)
    agenda.list_item(meeting=board.meeting, title="Newsletter", purpose=AgendaItem.Purpose.NOTE, by=cast.clerk)

    assert "Fund the clinics" in read(chair, board.meeting)["To decide"]
    assert "Newsletter" not in read(chair, board.meeting)["To decide"]
    assert "Fund the clinics" not in read(member, board.meeting)["To decide"]
    assert "The agenda has not been published yet" in read(member, board.meeting)["To decide"]

    papers.publish_papers(meeting=board.meeting, by=cast.clerk)

    assert "Fund the clinics" in read(member, board.meeting)["To decide"]


def test_drafts_and_reports_wait_until_they_are_on_an_agenda(cast, board, chair):
    submission = approval_rounds.submit(cast, approval_rounds.draft(cast))
    report = BoardReport(kind="highlight", body=cast.board, title="Spring progress", as_at=in_days(0))
    reports.save_report(report=report, by=cast.lead)

    waiting = read(chair, board.meeting)["To decide"]
    assert f"Not on the agenda {submission.passage.edition.title}" in waiting
    assert "Spring progress" in waiting

    item = agenda.list_item(meeting=board.meeting, submission=submission, by=cast.clerk)
    reports.attach_report(
        agenda_item=item, sources=frozenset(), title="Report", name="a.txt", data=b"a", by=cast.clerk, report=report
    )

    assert "Not on the agenda" not in read(chair, board.meeting)["To decide"]


def test_an_officer_from_elsewhere_reads_no_exempt_item_or_private_note(cast, board, chair):
    item = agenda.list_item(meeting=board.meeting, title="Pay Larkspur", by=cast.clerk)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.NOT_FOR_PUBLICATION,
        closed_reason="It would harm a tender.",
        public_title="A contract",
        by=cast.clerk,
    )
    send_note(board, "We need more money.")
    outsider = officers.signed_in(making.board("Transport Board").chair, role="Chair")

    for words in ("Pay Larkspur", "We need more money."):
        assert words in read(chair, board.meeting)["To decide"]
        assert words not in outsider.get(get_url(board.meeting)).text
    assert "Only the board’s members and lead officer" in read(outsider, board.meeting)["To decide"]


def test_it_says_when_statuses_are_missing_or_unreviewed(board, chair):
    assert "No unfinished action has had an update" in read(chair, board.meeting)["Going wrong"]

    send_note(board, "")

    assert "1 update is waiting for review" in read(chair, board.meeting)["Going wrong"]


def test_a_board_that_approved_a_plan_sees_its_red_actions_but_not_its_risks(cast, board, chair):
    progress.add_update(action=board.plan.action, status="red", text="Stuck.", by=cast.lead)

    going_wrong = read(chair, schedule_next(cast.wellbeing, cast.clerk))["Going wrong"]

    assert "Stuck." in going_wrong
    assert "Only a plan’s own board and officers can read its risks" in going_wrong


def test_a_note_from_before_the_last_meeting_is_left_out(cast, board, chair):
    send_note(board, "We need more money.")

    with making.clock(timezone.now() + timedelta(days=3)):
        approve_with_condition(cast, "later")
        assert "more money" not in read(chair, board.meeting)["To decide"]


def test_a_member_reads_a_decision_only_once_it_is_published():
    careful = making.board("Careful Board", publishing=Terms.Publishing.CONFIRMED)
    member = officers.signed_in(seat(careful.body, "Max"), role="Board member")
    decision = making.record(careful, making.item(careful))
    meeting = schedule_next(careful.body, careful.clerk)
    chair = officers.signed_in(careful.chair, role="Chair")

    assert "not confirmed yet" in read(chair, meeting)["We promised"]
    assert decision.wording not in read(member, meeting)["We promised"]

    making.settle(careful, decision)

    assert decision.wording in read(member, meeting)["We promised"]


def test_a_promise_says_who_has_it_and_whether_it_is_late(cast, board, chair, member):
    assign(cast, "Book a room.")
    approve_with_condition(cast, "conditional")

    assert "days late" not in read(chair, board.meeting)["We promised"]
    with making.clock(timezone.now() + timedelta(days=4)):
        assert "Book a room. Rowan Lead, Head of SEND 3 days late" in read(chair, board.meeting)["We promised"]
        promised = read(member, board.meeting)["We promised"]
    assert "Book a room. Head of SEND 3 days late" in promised
    assert "Publish an easy read. Head of SEND" in promised
    assert promised.count("3 days late") == 2


def test_it_lists_the_same_late_work_as_the_tracker(cast, board, chair, member):
    assign(cast, "Book a room.")
    approve_with_condition(cast, "conditional")
    for edition, response in ((board.plan.year.edition, "Fix it."), (approval_rounds.draft(cast, slug="new"), "Hush.")):
        theme = coproduction.save_theme(edition=edition, title="Waits", you_said="It is slow.", by=cast.lead)
        coproduction.respond_to_theme(
            theme=theme, response_type="will", response=response, due_on=in_days(1), by=cast.lead
        )

    with making.clock(timezone.now() + timedelta(days=4)):
        tracker = build_overview(cast.chair.user, in_days(0), cast.board)
        for_chair, for_member = (" ".join(read(reader, board.meeting, "?all").values()) for reader in (chair, member))

    assert len(tracker.late_items) >= 4
    assert all(item.what in for_chair for item in tracker.late_items)
    for brief in (for_chair, for_member):
        assert tracker.count_text in brief
        assert brief.count(" days late") == len(tracker.late_items)
        assert "Fix it." in brief
    assert "Hush." not in for_member


def test_it_lists_an_overdue_review(cast, board):
    edition = approval_rounds.draft(cast, slug="reviewed")
    approval_rounds.adopt(cast, edition)
    edition.refresh_from_db()
    edition.review_by = in_days(-5)
    with chain.write_transaction():
        chain.save_with_entry(edition, action="edition.updated", by=making.BY)

    for person, role in ((cast.chair, "Chair"), (board.member, "Board member")):
        promised = read(officers.signed_in(person, role=role), board.meeting)["We promised"]
        assert f"for “{edition.title}”. 5 days late" in promised
        assert (cast.lead.name in promised) == (person == cast.chair)


def test_a_note_on_a_risk_is_headed_by_the_risk(cast, board, chair):
    year = board.plan.year
    scores = {"likelihood": 4, "impact": 5}
    risk = add_risk(year=year, owner=cast.lead, description="Staff leave.", mitigation="Pay.", by=cast.lead, **scores)
    updates.submit_update(year=year, subject=risk, text="Pay.", private_note="Two left.", by=cast.lead, **scores)

    brief = read(chair, board.meeting)
    assert "About “Risk 1: Staff leave.”" in brief["To decide"]
    assert "High: 20 of 25 New" in brief["Going wrong"]
    assert "<h2>Risk 1: Staff leave.</h2>" in chair.get(reverse("rounds_admin:notes")).text


def test_a_long_list_starts_with_the_worst_and_links_to_the_rest(cast, board, chair):
    for number in range(8):
        assign(cast, f"Task {number}.")
    action_items.assign_action(
        agenda_item=assign(cast, "Task 8.").agenda_item,
        text="Urgent.",
        owner_title="NHS",
        due_on=in_days(0),
        by=cast.clerk,
    )

    short = read(chair, board.meeting)["We promised"]
    assert "Open actions and conditions Urgent." in short
    assert "and 4 more" in short
    assert "Task 8." not in short
    assert "Task 8." in read(chair, board.meeting, "?all")["We promised"]


def test_a_past_meeting_offers_the_next_brief_instead(cast, board, chair):
    past = cast.board.meetings.earliest("starts_at")

    with making.clock(timezone.now() + timedelta(days=2)):
        assert read(chair, past) == {}
        assert get_url(board.meeting) in chair.get(get_url(past)).text


@pytest.mark.release
@pytest.mark.parametrize("role", ["chair", "member"])
def test_more_actions_take_no_more_queries(cast, board, role, request):
    client = request.getfixturevalue(role)

    def add_and_count(slug, count):
        approve_with_condition(cast, slug)
        for number in range(count):
            added = amendments.add_action(
                priority=board.plan.priority,
                reason="It is needed.",
                title=f"Task {slug} {number}",
                owner=board.plan.owner,
                due_on=board.plan.year.ends_on,
                by=cast.lead,
            )
            progress.add_update(action=added.action, status="red", text="Stuck.", by=cast.lead)
            assign(cast, f"Task {number}")
            send_note(board, f"Note {slug} {number}")
        client.get(get_url(board.meeting))  # Django loads some rows only once, such as content types
        return count_queries(client, get_url(board.meeting))

    assert add_and_count("first", 1) == add_and_count("second", 4)
    assert "Stuck." in read(client, board.meeting)["Going wrong"]
