"""A page asks the database as often for a long agenda as for a short one."""

from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from governance.decisions.actions import confirm, publish
from governance.files import actions as file_actions
from governance.imports.actions import historic
from governance.meetings.actions import action_items, agenda, attendance, papers, schedule
from governance.models import Attendance, Condition, Document, Meeting, Post
from governance.states import EditionState, Outcome
from tests import databases
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

FEW, MANY = 3, 9


def held(cast, members, count: int) -> Meeting:
    """A meeting last week that took `count` items, each with a paper, an interest, a decision and an action; the last
    is not recorded yet."""
    meeting = schedule.schedule_meeting(
        body=cast.board, starts_at=timezone.now() - timedelta(days=7, hours=1), in_the_past=True, by=cast.clerk
    )
    items = [
        agenda.list_item(meeting=meeting, title=f"Budget {number}", recommendation="That it be agreed.", by=cast.clerk)
        for number in range(count)
    ]
    for item in items:
        file = file_actions.store_file(name="budget.txt", data=f"{meeting.pk}, {item.number}".encode(), by=cast.clerk)
        papers.attach_paper(agenda_item=item, file=file, title="Budget", by=cast.clerk)
    schedule.hold_meeting(meeting=meeting, by=cast.clerk)
    for member in members:
        attendance.record_attendance(meeting=meeting, membership=member, state=Attendance.State.PRESENT, by=cast.clerk)
    for item in list(Meeting.objects.get(pk=meeting.pk).agenda.order_by("number"))[:-1]:
        attendance.declare_interest(agenda_item=item, membership=members[1], nature="A school", by=cast.clerk)
        decision = making.record(cast, item, wording="Resolved: that it be agreed.")
        confirm.confirm_decision(decision=decision, by=cast.chair)
        publish.publish_notice(decision=decision, by=cast.clerk)
        action_items.assign_action(
            body=cast.board,
            agenda_item=item,
            text=f"Ask about {item.number}",
            owner_title=Post.CHAIR.label,
            by=cast.clerk,
        )
    return meeting


def asked(client, address: str) -> int:
    """How often a page asks the database, once it is warm."""
    client.get(address)
    with CaptureQueriesContext(connection) as queries:
        assert client.get(address).status_code == 200, address
    return len(queries)


MEETING_PAGES = (
    "governance_admin:meeting",
    "governance:meeting",
    "governance_admin:printed minutes",
    "governance_admin:printed notice",
    "governance_admin:printed agenda",
)
REGISTERS = (
    "/bodies/send-board/",
    "/meetings/",
    "/decisions/",
    "/decisions.json",
    "/decisions.csv",
    "/admin/governance/",
)


@pytest.fixture(scope="module")
def counted(django_db_setup, django_db_blocker) -> dict[str, tuple[int, int]]:
    """How often each page asks while the record holds a meeting of a few items, and once it holds one of many: a
    meeting's own page as that meeting's."""
    with django_db_blocker.unblock(), databases.rolled_back():
        cast = approval_rounds.boards()
        clerk, members = officers.signed_in(cast.clerk), officers.with_quorum(cast.board)
        few, many = (_counted(clerk, held(cast, members, count)) for count in (FEW, MANY))
        return {page: (few[page], many[page]) for page in few}


def _counted(clerk, meeting: Meeting) -> dict[str, int]:
    addresses = {address: address for address in REGISTERS}
    for page in MEETING_PAGES:
        name, *kind = page.split()
        addresses[page] = reverse(name, args=[meeting.pk, *kind])
    return {page: asked(clerk, address) for page, address in addresses.items()}


@pytest.mark.parametrize("page", MEETING_PAGES)
def test_a_meeting_asks_as_often_for_many_items_as_for_few(counted, page):
    for_few, for_many = counted[page]

    assert for_many <= for_few + 2, f"{for_few} for {FEW} items, {for_many} for {MANY}"


@pytest.mark.parametrize("address", REGISTERS)
def test_a_register_asks_as_often_for_many_lines_as_for_few(counted, address):
    for_few, for_many = counted[address]

    # One meeting more is a line more.
    assert for_many <= for_few + 3, f"{for_few} for {FEW} items"


def test_a_register_asks_as_often_for_twenty_editions_as_for_two(client, send_board):
    """One in force, others superseded, the rest known from papers: what the public may read of each is asked together."""
    for slug in ("2020", "2021"):
        making.adopted(send_board, slug=slug)
    for_two = {address: asked(client, address) for address in ("/decisions.json", "/decisions.csv")}
    for slug in ("2022", "2023"):
        making.adopted(send_board, slug=slug)
    for year in range(2000, 2016):
        edition = historic.import_edition(
            document=Document.objects.get(),
            slug=str(year),
            title=f"Strategy {year}",
            state=EditionState.SUPERSEDED,
            source="A paper",
            by=making.BY,
        )
        historic.record_imported_decision(
            edition=edition, body=send_board.body, outcome=Outcome.APPROVED, source="A paper", by=making.BY
        )

    for_twenty = {address: asked(client, address) for address in for_two}

    assert client.get("/decisions.json").json()["total"] == 20
    assert all(for_twenty[address] <= for_two[address] + 2 for address in for_two), (for_two, for_twenty)


def test_who_confirms_a_decision_asks_as_often_for_many_conditions_as_for_few(send_board):
    chair, owner = officers.signed_in(send_board.chair, role="Chair"), making.person("Head of Finance")
    owed = making.condition(owner=owner, discharging=Condition.Discharging.OFFICER, discharger=send_board.lead)

    def asked_with(count: int) -> int:
        item = making.item(send_board)
        making.record(send_board, item, Outcome.APPROVED_WITH_CONDITIONS, conditions=[owed] * count)
        return asked(chair, f"{reverse('governance_admin:meeting', args=[item.meeting_id])}?item={item.pk}")

    assert asked_with(MANY) <= asked_with(FEW)


def test_the_desk_of_a_chair_asks_nothing_of_what_was_decided_elsewhere(send_board):
    chair = officers.signed_in(send_board.chair, role="Chair")
    before = asked(chair, "/admin/governance/")
    for year in range(2000, 2000 + MANY):
        historic.record_imported_decision(
            body=send_board.body, title=f"Budget {year}", outcome=Outcome.NOTED, source="A paper", by=making.BY
        )

    assert asked(chair, "/admin/governance/") <= before + 2
