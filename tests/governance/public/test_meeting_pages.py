"""Boards, meetings and papers as anyone reads them: papers from the day they are published, nothing private."""

from datetime import UTC, datetime, timedelta

import pytest
from django.utils import timezone

from governance.approvals.actions import advance
from governance.files import actions as file_actions
from governance.ledger import chain
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Access, AgendaItem, Meeting, Paper, PlannedDecision, Seat
from governance.public.presenters import meeting_list
from governance.states import MeetingState
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.governance.support import officers
from tests.governance.support.public_pages import text_at

pytestmark = pytest.mark.django_db

WORDS = "Every child is heard."


@pytest.fixture(scope="module")
def standing(under_way):
    return under_way


@pytest.fixture
def ahead(send, submission):
    """A meeting in three weeks with the submission on its agenda, and its pinned text as a paper."""
    meeting = schedule.schedule_meeting(
        body=send.body, starts_at=timezone.now() + timedelta(days=21), place="Council House", by=send.clerk
    )
    agenda.list_item(meeting=meeting, title="The strategy", submission=submission, by=send.clerk)
    return meeting


def published(meeting, clerk):
    return papers.publish_papers(meeting=meeting, by=clerk)


def test_the_boards_are_reached_from_strategies_and_decisions(client, ahead):
    assert "/bodies/" in text_at(client, "/strategies/")
    assert "/bodies/send-board/" in text_at(client, "/bodies/")
    assert f"/meetings/{ahead.pk}/" in text_at(client, "/bodies/send-board/")


def test_every_meeting_of_a_board_is_found_by_its_year_however_many_came_after_it(client, send, wellbeing):
    first = datetime(2020, 1, 15, 10, tzinfo=UTC)
    held = [
        chain.save_with_entry(
            Meeting(body=send.body, starts_at=first + timedelta(days=30 * month), state=MeetingState.HELD),
            action="meeting.held",
            by=BY,
        )
        for month in range(meeting_list.PAGE_SIZE + 1)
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
    assert "No meeting fits" in text_at(client, "/meetings/?year=1066")


def test_a_body_says_its_quorum_in_words(client, send):
    making.board("Health Board", rule={"at_least": 2}, seats=[Seat.NHS, Seat.COUNCILLOR])

    assert "Its terms set no quorum." in text_at(client, "/bodies/send-board/")
    health = text_at(client, "/bodies/health-board/")
    assert "The quorum is 2." in health
    assert "An NHS representative" in health


def test_the_agenda_is_not_public_before_its_papers(client, ahead):
    text = text_at(client, f"/meetings/{ahead.pk}/")

    assert "Council House" in text
    assert "The agenda is not published yet" in text
    assert "The strategy" not in text
    assert client.get(f"/meetings/{ahead.pk}/papers/1/").status_code == 404
    assert client.get(f"/meetings/{ahead.pk}/agenda/").status_code == 404


def test_the_public_reads_a_draft_before_it_is_decided(client, ahead, send):
    published(ahead, send.clerk)

    assert "1. The strategy" in text_at(client, f"/meetings/{ahead.pk}/")
    paper = text_at(client, f"/meetings/{ahead.pk}/papers/1/")
    assert WORDS in paper
    assert "Draft for decision" in paper


def test_what_is_off_its_route_is_said_to_be_withdrawn_on_the_agenda_that_is_out(client, ahead, send, submission):
    published(ahead, send.clerk)
    with chain.write_transaction():
        advance.close_passage(passage=submission.passage, by=send.clerk, why="Rescinded by the body before.")

    assert "not before this meeting any more" in text_at(client, f"/meetings/{ahead.pk}/")
    assert "This item has been withdrawn" in text_at(client, f"/meetings/{ahead.pk}/agenda/")
    paper = text_at(client, f"/meetings/{ahead.pk}/papers/1/")
    assert "Withdrawn" in paper
    assert "Draft for decision" not in paper


def test_a_paper_says_what_it_is_for_and_later_what_became_of_that(client, ahead, send):
    to_note = agenda.list_item(meeting=ahead, title="Progress", purpose=AgendaItem.Purpose.NOTE, by=send.clerk)
    kept = file_actions.keep_file(name="progress.txt", data=b"Half of it is done.", by=send.clerk)
    papers.attach_paper(agenda_item=to_note, file=kept, title="Progress", by=send.clerk)
    published(ahead, send.clerk)

    def said():
        return [text_at(client, f"/meetings/{ahead.pk}/papers/{number}/") for number in (1, 2)]

    draft, report = said()
    assert "Draft for decision" in draft
    assert "To note" in report
    with making.clock(ahead.starts_at + timedelta(days=1)):
        assert all("Was for the meeting of" in page for page in said())
    schedule.cancel_meeting(meeting=ahead, reason="Snow.", by=send.clerk)
    assert all("This meeting did not take place" in page for page in said())


def test_a_paper_that_is_a_file_is_served_byte_for_byte(client, ahead, send):
    item = ahead.agenda.get()
    kept = file_actions.keep_file(name="budget.txt", data=b"Ten pounds.", by=send.clerk)
    papers.attach_paper(agenda_item=item, file=kept, title="Budget", by=send.clerk)
    published(ahead, send.clerk)

    assert "budget.txt" in text_at(client, f"/meetings/{ahead.pk}/papers/2/")
    response = client.get(f"/meetings/{ahead.pk}/papers/2/budget.txt")

    assert b"".join(response.streaming_content) == b"Ten pounds."
    assert client.get(f"/meetings/{ahead.pk}/papers/2/other.txt").status_code == 404


@pytest.mark.parametrize("kind", ["agenda", "pack", "minutes", "notice"])
def test_nothing_private_is_on_any_page_or_print(client, send, kind):
    item = making.item(send, held=False)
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


def test_a_private_paper_is_at_no_address(client, ahead, send):
    published(ahead, send.clerk)
    paper = Paper.objects.get()
    paper.access = Access.NOT_FOR_PUBLICATION
    chain.save_with_entry(paper, action="paper.closed", by=BY)

    assert client.get(f"/meetings/{ahead.pk}/papers/1/").status_code == 404
    assert WORDS not in client.get(f"/meetings/{ahead.pk}/pack/").content.decode()


def test_a_meeting_of_which_nobody_said_whether_it_was_held_is_not_scheduled_any_more(client, ahead):
    with making.clock(ahead.starts_at + timedelta(days=2)):
        board = officers.words(client.get("/bodies/send-board/"))
        meeting = text_at(client, f"/meetings/{ahead.pk}/")

    assert f"Earlier meetings {timezone.localdate(ahead.starts_at):%-d %B %Y} Not recorded yet" in board
    assert "It is not recorded yet whether it took place, or what was decided." in meeting


def test_a_called_off_meeting_says_that_it_decided_nothing(client, ahead, send):
    schedule.cancel_meeting(meeting=ahead, reason="Snow", by=send.clerk)

    assert "did not take place" in text_at(client, f"/meetings/{ahead.pk}/")


@pytest.mark.parametrize("state", [MeetingState.CANCELLED, MeetingState.POSTPONED])
def test_calling_a_meeting_off_publishes_no_draft_agenda(client, ahead, send, state):
    if state == MeetingState.CANCELLED:
        schedule.cancel_meeting(meeting=ahead, reason="Snow", by=send.clerk)
    else:
        then = ahead.starts_at + timedelta(days=7)
        schedule.postpone_meeting(meeting=ahead, starts_at=then, reason="Snow", by=send.clerk)

    text = text_at(client, f"/meetings/{ahead.pk}/")

    assert "Its agenda was not published" in text
    assert "The strategy" not in text


def test_the_agenda_that_was_out_stays_public_when_its_meeting_is_called_off(client, ahead, send):
    published(ahead, send.clerk)
    schedule.cancel_meeting(meeting=ahead, reason="Snow", by=send.clerk)

    assert "1. The strategy" in text_at(client, f"/meetings/{ahead.pk}/")


def test_the_forward_plan_shows_what_notice_was_given_of(client, send):
    planned = PlannedDecision(
        body=send.body,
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
def test_what_is_not_there_is_a_plain_404(client, db, address):
    assert client.get(address).status_code == 404
