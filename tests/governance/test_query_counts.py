"""Query counts do not grow with the length of an agenda or register."""

from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import historic
from governance.core.files import actions as file_actions
from governance.decisions.actions import confirm, publish
from governance.meetings.actions import action_items, agenda, attendance, papers, schedule, status
from governance.models import Attendance, Condition, Document, Meeting, Post
from governance.states import EditionState, Outcome
from tests import databases
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db

FEW, MANY = 3, 9


def held_meeting(cast, members, count: int) -> Meeting:
    """Return last week's meeting with `count` items.

    Each has a paper, and all but the last have an interest, a decision and an action.
    """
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
    status.hold_meeting(meeting=meeting, by=cast.clerk)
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


def count_queries(client, url: str) -> int:
    """Return the number of queries that a page makes with warm caches."""
    client.get(url)
    with CaptureQueriesContext(connection) as queries:
        assert client.get(url).status_code == 200, url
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
    "/admin/",
)


@pytest.fixture(scope="module")
def query_counts(django_db_setup, django_db_blocker) -> dict[str, tuple[int, int]]:
    """Each page's query count after adding a meeting with a few items, and then one with many."""
    with django_db_blocker.unblock(), databases.rolled_back():
        cast = approval_rounds.boards()
        clerk, members = officers.signed_in(cast.clerk), officers.with_quorum(cast.board)
        few, many = (_count_all_pages(clerk, held_meeting(cast, members, count)) for count in (FEW, MANY))
        return {page: (few[page], many[page]) for page in few}


def _count_all_pages(clerk, meeting: Meeting) -> dict[str, int]:
    urls = {url: url for url in REGISTERS}
    for page in MEETING_PAGES:
        name, *kind = page.split()
        urls[page] = reverse(name, args=[meeting.pk, *kind])
    return {page: count_queries(clerk, url) for page, url in urls.items()}


@pytest.mark.parametrize("page", MEETING_PAGES)
def test_meeting_queries_are_constant(query_counts, page):
    for_few, for_many = query_counts[page]

    assert for_many <= for_few + 2, f"{for_few} for {FEW} items, {for_many} for {MANY}"


@pytest.mark.parametrize("url", REGISTERS)
def test_register_queries_are_constant(query_counts, url):
    for_few, for_many = query_counts[url]

    # The second meeting adds a row.
    assert for_many <= for_few + 3, f"{for_few} for {FEW} items"


@pytest.mark.release
def test_register_queries_do_not_grow_with_editions(client, send_board):
    """Visibility is fetched in bulk for current, superseded and imported editions."""
    for slug in ("2020", "2021"):
        making.adopted(send_board, slug=slug)
    for_two = {url: count_queries(client, url) for url in ("/decisions.json", "/decisions.csv")}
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

    for_twenty = {url: count_queries(client, url) for url in for_two}

    assert client.get("/decisions.json").json()["total"] == 20
    assert all(for_twenty[url] <= for_two[url] + 2 for url in for_two), (for_two, for_twenty)


def test_confirmation_queries_do_not_grow_with_conditions(send_board):
    chair, owner = officers.signed_in(send_board.chair, role="Chair"), making.person("Head of Finance")
    new_condition = making.condition(owner=owner, discharging=Condition.Discharging.OFFICER, discharger=send_board.lead)

    def count_with(count: int) -> int:
        item = making.item(send_board)
        making.record(send_board, item, Outcome.APPROVED_WITH_CONDITIONS, conditions=[new_condition] * count)
        return count_queries(chair, f"{reverse('governance_admin:meeting', args=[item.meeting_id])}?item={item.pk}")

    assert count_with(MANY) <= count_with(FEW)


def test_dashboard_queries_do_not_grow_with_imported_decisions(send_board):
    chair = officers.signed_in(send_board.chair, role="Chair")
    before = count_queries(chair, "/admin/")
    for year in range(2000, 2000 + MANY):
        historic.record_imported_decision(
            body=send_board.body, title=f"Budget {year}", outcome=Outcome.NOTED, source="A paper", by=making.BY
        )

    assert count_queries(chair, "/admin/") <= before + 2
