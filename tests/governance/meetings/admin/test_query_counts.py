"""No step of a meeting's page makes more queries for a longer agenda."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.core.files import actions as file_actions
from governance.meetings.actions import action_items, agenda, papers, schedule, status
from governance.models import Seat
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_item_url
from tests import databases
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.large_plans import count_queries

pytestmark = pytest.mark.django_db


def count_at_each_stage(item_count: int) -> dict[tuple[str, str, str], int]:
    """Take a meeting from its draft agenda to its minutes. Every item has a paper, and every third a draft."""
    board = making.board(seats=[Seat.COUNCILLOR] * 2)
    route = making.route(board)
    starts_at = timezone.now() + timedelta(minutes=5)
    meeting = schedule.schedule_meeting(body=board.body, starts_at=starts_at, by=board.clerk)
    clients = {
        "clerk": officers.signed_in(board.clerk, role="Governance officer"),
        "chair": officers.signed_in(board.chair, role="Chair"),
    }
    for number in range(item_count):
        submission = None
        if number % 3 == 0:
            submission = making.submit(making.draft(board, slug=str(number)), route, board)
        item = agenda.list_item(
            meeting=meeting, title=f"Budget {number}", submission=submission, recommendation="Agree.", by=board.clerk
        )
        file = file_actions.store_file(name="budget.txt", data=f"Budget {number}".encode(), by=board.clerk)
        papers.attach_paper(agenda_item=item, file=file, by=board.clerk)
    items = list(meeting.agenda.order_by("number"))
    urls = {step.value: get_step_url(meeting, step) for step in Step} | {"item": get_item_url(items[0])}
    counts = {}

    def count(stage: str) -> None:
        for user, client in clients.items():
            for screen, url in urls.items():
                counts[stage, user, screen] = count_queries(client, url)

    count("draft agenda")
    papers.publish_papers(meeting=meeting, short_notice_reason="It is urgent.", by=board.clerk)
    with making.clock(starts_at + timedelta(minutes=5)):
        making.attend(items[0], board.clerk, *board.members)
        count("started")
        decisions = []
        status.hold_meeting(meeting=meeting, by=board.clerk)
        meeting.refresh_from_db()
        for item in items:
            decisions.append(making.record(board, item))
            action_items.assign_action(
                body=board.body, agenda_item=item, text=f"Ask about {item}", owner_title="Chair", by=board.clerk
            )
            if item == items[0]:
                count("partly recorded")
        count("recorded")
        for decision in decisions:
            making.settle(board, decision)
        making.minutes(board, meeting, "It was agreed.")
        count("minuted")
    return counts


def test_30_items_make_no_more_queries_than_3(settings):
    settings.CAN_SEND_EMAIL = True
    with databases.rolled_back():
        few = count_at_each_stage(3)

    many = count_at_each_stage(30)

    grown = [f"{page}: {few[page]} to {many[page]}" for page in few if many[page] > few[page]]
    assert not grown, "\n".join(grown)
