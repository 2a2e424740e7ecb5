"""Public pages for boards, meetings and papers."""

from datetime import UTC, datetime, timedelta

import pytest
from django.utils import timezone

from governance.approvals.actions.effects import rounds
from governance.core.files import actions as file_actions
from governance.core.ledger import chain
from governance.meetings import public
from governance.meetings.actions import agenda, papers, schedule, status
from governance.models import Access, AgendaItem, Meeting, Paper, PlannedDecision, Seat
from governance.states import MeetingState
from signpost.dates import format_date
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.support import officers
from tests.governance.support.public_pages import text_at

pytestmark = pytest.mark.django_db

TEXT = "Every child is heard."


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def upcoming_meeting(send_board, submission):
    """A meeting in three weeks with the submission on its agenda."""
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(days=21), place="Council House", by=send_board.clerk
    )
    agenda.list_item(meeting=meeting, title="The strategy", submission=submission, by=send_board.clerk)
    return meeting


def publish_papers(meeting, clerk):
    return papers.publish_papers(meeting=meeting, by=clerk)


def test_the_boards_are_reached_from_strategies_and_decisions(client, upcoming_meeting):
    assert "/bodies/" in text_at(client, "/strategies/")
    assert "/bodies/send-board/" in text_at(client, "/bodies/")
    assert f"/meetings/{upcoming_meeting.pk}/" in text_at(client, "/bodies/send-board/")


def test_meeting_list_is_paginated_and_filtered_by_year(client, send_board, wellbeing):
    first = datetime(2020, 1, 15, 10, tzinfo=UTC)
    held = [
        chain.save_with_entry(
            Meeting(body=send_board.body, starts_at=first + timedelta(days=30 * month), state=MeetingState.HELD),
            action="meeting.held",
            by=BY,
        )
        for month in range(public.PAGE_SIZE + 1)
    ]
    of_another = chain.save_with_entry(
        Meeting(body=wellbeing.body, starts_at=first, state=MeetingState.HELD), action="meeting.held", by=BY
    )
    oldest = f"/meetings/{held[0].pk}/"
    assert "/meetings/?body=send-board" in text_at(client, "/bodies/send-board/")

    assert oldest not in text_at(client, "/meetings/?body=send-board")
    assert oldest in text_at(client, "/meetings/?body=send-board&page=2")
    in_2020 = text_at(client, "/meetings/?body=send-board&year=2020")
    assert oldest in in_2020
    assert f"/meetings/{held[-1].pk}/" not in in_2020
    assert f"/meetings/{of_another.pk}/" not in in_2020
    assert "No meetings match" in text_at(client, "/meetings/?year=1066")


def test_a_body_says_its_quorum_in_words(client, send_board):
    making.board("Health Board", rule={"at_least": 2}, seats=[Seat.NHS, Seat.COUNCILLOR])

    assert "The terms of reference set no quorum." in text_at(client, "/bodies/send-board/")
    health = text_at(client, "/bodies/health-board/")
    assert "The quorum is 2." in health
    assert "An NHS representative" in health


def test_the_agenda_is_not_public_before_its_papers(client, upcoming_meeting):
    text = text_at(client, f"/meetings/{upcoming_meeting.pk}/")

    assert "Council House" in text
    assert "The agenda has not been published yet" in text
    assert "The strategy" not in text
    assert client.get(f"/meetings/{upcoming_meeting.pk}/papers/1/").status_code == 404
    assert client.get(f"/meetings/{upcoming_meeting.pk}/agenda/").status_code == 404


def test_the_public_reads_a_draft_before_it_is_decided(client, upcoming_meeting, send_board):
    publish_papers(upcoming_meeting, send_board.clerk)

    assert "1. The strategy" in text_at(client, f"/meetings/{upcoming_meeting.pk}/")
    paper = text_at(client, f"/meetings/{upcoming_meeting.pk}/papers/1/")
    assert TEXT in paper
    assert "Draft for decision" in paper


def test_withdrawn_item_is_marked_on_published_agenda(client, upcoming_meeting, send_board, submission):
    publish_papers(upcoming_meeting, send_board.clerk)
    with chain.write_transaction():
        rounds.close_passage(passage=submission.passage, by=send_board.clerk, why="Rescinded by the body before.")

    assert "This item has been withdrawn" in text_at(client, f"/meetings/{upcoming_meeting.pk}/")
    assert "This item has been withdrawn" in text_at(client, f"/meetings/{upcoming_meeting.pk}/agenda/")
    paper = text_at(client, f"/meetings/{upcoming_meeting.pk}/papers/1/")
    assert "Withdrawn" in paper
    assert "Draft for decision" not in paper


def test_paper_shows_its_purpose_and_later_status(client, upcoming_meeting, send_board):
    to_note = agenda.list_item(
        meeting=upcoming_meeting, title="Progress", purpose=AgendaItem.Purpose.NOTE, by=send_board.clerk
    )
    kept = file_actions.store_file(name="progress.txt", data=b"Half of it is done.", by=send_board.clerk)
    papers.attach_paper(agenda_item=to_note, file=kept, title="Progress", by=send_board.clerk)
    publish_papers(upcoming_meeting, send_board.clerk)

    def get_paper_pages():
        return [text_at(client, f"/meetings/{upcoming_meeting.pk}/papers/{number}/") for number in (1, 2)]

    draft, report = get_paper_pages()
    assert "Draft for decision" in draft
    assert "To note" in report
    with making.clock(upcoming_meeting.starts_at + timedelta(days=1)):
        assert all("Was for the meeting of" in page for page in get_paper_pages())
    status.cancel_meeting(meeting=upcoming_meeting, reason="Snow.", by=send_board.clerk)
    assert all("This meeting did not take place" in page for page in get_paper_pages())


def test_a_paper_that_is_a_file_is_served_byte_for_byte(client, upcoming_meeting, send_board):
    item = upcoming_meeting.agenda.get()
    kept = file_actions.store_file(name="budget.txt", data=b"Ten pounds.", by=send_board.clerk)
    papers.attach_paper(agenda_item=item, file=kept, title="Budget", by=send_board.clerk)
    publish_papers(upcoming_meeting, send_board.clerk)

    assert "budget.txt" in text_at(client, f"/meetings/{upcoming_meeting.pk}/papers/2/")
    response = client.get(f"/meetings/{upcoming_meeting.pk}/papers/2/budget.txt")

    assert b"".join(response.streaming_content) == b"Ten pounds."
    assert client.get(f"/meetings/{upcoming_meeting.pk}/papers/2/other.txt").status_code == 404


@pytest.mark.parametrize("kind", ["agenda", "pack", "minutes", "notice"])
def test_nothing_private_is_on_any_page_or_print(client, send_board, kind):
    item = making.item(send_board, held=False)
    chain.save_with_entry(_closed(item), action="item.closed", by=BY)
    Meeting.objects.get()
    meeting = Meeting.objects.get()
    meeting.papers_published_at, meeting.state = timezone.now(), MeetingState.HELD
    chain.save_with_entry(meeting, action="meeting.held", by=BY)

    page = text_at(client, f"/meetings/{meeting.pk}/")
    printed = client.get(f"/meetings/{meeting.pk}/{kind}/").content.decode()

    for text in (page, printed):
        assert "Sam Jones" not in text
    assert "A personal matter" in page
    assert "Not for publication. It is about one child." in page


def _closed(item):
    item.title, item.recommendation = "Sam Jones’s placement", "That Sam Jones be placed."
    item.access, item.public_title = Access.NOT_FOR_PUBLICATION, "A personal matter"
    item.closed_reason = "It is about one child."
    return item


def test_private_paper_is_not_served(client, upcoming_meeting, send_board):
    publish_papers(upcoming_meeting, send_board.clerk)
    paper = Paper.objects.get()
    paper.access = Access.NOT_FOR_PUBLICATION
    chain.save_with_entry(paper, action="paper.closed", by=BY)

    assert client.get(f"/meetings/{upcoming_meeting.pk}/papers/1/").status_code == 404
    assert TEXT not in client.get(f"/meetings/{upcoming_meeting.pk}/pack/").content.decode()


def test_past_meeting_not_marked_held_shows_not_recorded(client, upcoming_meeting):
    with making.clock(upcoming_meeting.starts_at + timedelta(days=2)):
        board = officers.words(client.get("/bodies/send-board/"))
        meeting = text_at(client, f"/meetings/{upcoming_meeting.pk}/")

    assert f"Past meetings {format_date(timezone.localdate(upcoming_meeting.starts_at))} Not recorded yet" in board
    assert "The outcome has not been recorded yet." in meeting


def test_cancelled_meeting_says_it_did_not_take_place(client, upcoming_meeting, send_board):
    status.cancel_meeting(meeting=upcoming_meeting, reason="Snow", by=send_board.clerk)

    assert "did not take place" in text_at(client, f"/meetings/{upcoming_meeting.pk}/")


@pytest.mark.parametrize("state", [MeetingState.CANCELLED, MeetingState.POSTPONED])
def test_calling_a_meeting_off_publishes_no_draft_agenda(client, upcoming_meeting, send_board, state):
    if state == MeetingState.CANCELLED:
        status.cancel_meeting(meeting=upcoming_meeting, reason="Snow", by=send_board.clerk)
    else:
        then = upcoming_meeting.starts_at + timedelta(days=7)
        status.postpone_meeting(meeting=upcoming_meeting, starts_at=then, reason="Snow", by=send_board.clerk)

    text = text_at(client, f"/meetings/{upcoming_meeting.pk}/")

    assert "The agenda was not published" in text
    assert "The strategy" not in text


def test_published_agenda_stays_public_after_cancellation(client, upcoming_meeting, send_board):
    publish_papers(upcoming_meeting, send_board.clerk)
    status.cancel_meeting(meeting=upcoming_meeting, reason="Snow", by=send_board.clerk)

    assert "1. The strategy" in text_at(client, f"/meetings/{upcoming_meeting.pk}/")


def test_forward_plan_lists_noticed_decisions(client, send_board):
    planned = PlannedDecision(
        body=send_board.body,
        title="Commission short breaks",
        is_key=True,
        decide_from=timezone.localdate() + timedelta(days=40),
        noticed_at=timezone.now(),
    )
    chain.save_with_entry(planned, action="decision.planned", by=BY)

    text = text_at(client, "/forward-plan/")

    assert "Commission short breaks" in text
    assert "Key decision" in text


@pytest.mark.parametrize(
    "address", ["/meetings/999/", "/bodies/nobody/", "/meetings/999/papers/1/", "/meetings/999/agenda.pdf"]
)
def test_unknown_url_returns_404(client, db, address):
    assert client.get(address).status_code == 404


def test_late_paper_is_in_no_printed_document_until_it_is_published(client, send_board, submission):
    clerk, starts_at = send_board.clerk, timezone.now() + timedelta(days=21)
    meeting = schedule.schedule_meeting(body=send_board.body, starts_at=starts_at, by=clerk)
    item = agenda.list_item(meeting=meeting, title="Finance", by=clerk)
    publish_papers(meeting, clerk)
    agenda.list_item(meeting=meeting, submission=submission, urgent_reason="It cannot wait.", by=clerk)
    file = file_actions.store_file(name="budget.txt", data=b"Ten pounds.", by=clerk)
    papers.attach_paper(agenda_item=item, file=file, by=clerk)

    def printed():
        text = "".join(text_at(client, f"/meetings/{meeting.pk}/{kind}/") for kind in ("agenda", "pack"))
        return TEXT in text, "budget.txt" in text

    assert printed() == (False, False)
    publish_papers(meeting, clerk)
    assert printed() == (True, True)
