"""The lists of people, boards, meetings, decisions and scrutiny make the same queries for any number of rows."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments, registers
from governance.core.files import actions as file_actions
from governance.meetings.actions import action_items, agenda, papers, schedule, work_programme
from governance.meetings.forward_plan.actions import plan_decision
from governance.models import LegalKind, Post, Seat, StakeholderGroup
from governance.scrutiny.actions import questions, recommendations
from governance.states import Outcome
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.large_plans import count_queries

pytestmark = pytest.mark.django_db

STAFF_LISTS = (
    "governance_people_modeladmin_index",
    "governance_bodies_modeladmin_index",
    "scrutiny_admin:index",
    "decisions_admin:index",
    "conditions_register:index",
    "actions_register:index",
    "forward_plan_register:index",
    "work_programme_register:index",
    "groups_admin:index",
)
PUBLIC_LISTS = ("governance:bodies", "governance:meetings", "governance:scrutiny", "governance:forward-plan")


def add_rows(number: int, scrutiny: making.Board, cabinet: making.Board) -> None:
    """Add at least one row to every list."""
    today = timezone.localdate()
    clerk = scrutiny.clerk
    making.board(f"Board {number}", seats=[Seat.COUNCILLOR])
    making.member(cabinet.body, Seat.COUNCILLOR, f"Councillor {number}")
    registers.save_record(row=StakeholderGroup(name=f"Group {number}"), by=making.BY)
    item = making.item(scrutiny, days_ago=number)
    questions.record_question(agenda_item=item, text="How long?", put_to="Head of SEND", due_on=today, by=clerk)
    recommendations.recommend(agenda_item=item, to=cabinet.body, text="Act.", received_on=today, by=clerk)
    action_items.assign_action(agenda_item=item, text="Ask.", owner=scrutiny.chair, by=clerk)
    decision = making.record(scrutiny, item, Outcome.APPROVED_WITH_CONDITIONS)
    making.settle(scrutiny, decision)
    work_programme.plan_item(body=scrutiny.body, title=f"Review {number}", by=clerk)
    plan_decision(body=cabinet.body, title=f"Budget {number}", decide_from=today + timedelta(days=60), by=clerk)
    publish_with_supplement(scrutiny, days_ahead=60 + number)


def publish_with_supplement(board: making.Board, *, days_ahead: int) -> None:
    starts_at = making.recent_start_time() + timedelta(days=days_ahead)
    meeting = schedule.schedule_meeting(body=board.body, starts_at=starts_at, by=board.clerk)
    item = agenda.list_item(meeting=meeting, title="Budget", by=board.clerk)
    for name in ("report.txt", "late.txt"):
        file = file_actions.store_file(name=name, data=f"{name} {meeting.pk}".encode(), by=board.clerk)
        papers.attach_paper(agenda_item=item, file=file, by=board.clerk)
        papers.publish_papers(meeting=meeting, by=board.clerk)


def test_more_rows_make_no_more_queries():
    scrutiny = making.board("Scrutiny Board", kind=LegalKind.SCRUTINY)
    cabinet = making.cabinet()
    appointments.appoint(
        person=scrutiny.clerk, body=cabinet.body, post=Post.CLERK, valid_from=making.LONG_AGO, by=making.BY
    )
    clerk = officers.signed_in(scrutiny.clerk, role="Governance officer")
    seat = making.member(scrutiny.body, Seat.COUNCILLOR, "Asha Patel")
    appointments.reassign(held=seat, person=scrutiny.chair, by=scrutiny.clerk)
    chair = officers.signed_in(scrutiny.chair, role="Board member")
    pages = {reverse(name): clerk for name in STAFF_LISTS} | {reverse(name): Client() for name in PUBLIC_LISTS}
    pages[reverse("governance_bodies_modeladmin_inspect", args=[cabinet.body.pk])] = clerk
    pages[reverse("governance_admin:own-papers")] = chair
    add_rows(1, scrutiny, cabinet)
    few = {url: count_queries(client, url) for url, client in pages.items()}

    for number in (2, 3, 4):
        add_rows(number, scrutiny, cabinet)

    many = {url: count_queries(client, url) for url, client in pages.items()}
    grown = [f"{url}: {few[url]} to {many[url]}" for url in few if many[url] > few[url]]
    assert not grown, "\n".join(grown)
