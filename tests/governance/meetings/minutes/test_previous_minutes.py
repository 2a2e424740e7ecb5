"""An agenda item puts the last meeting's minutes in the pack and offers their approval."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.audit import integrity
from governance.core.redaction.actions import withhold
from governance.meetings.actions import agenda, private_session, schedule, work_programme
from governance.meetings.exports.registry import KINDS
from governance.meetings.minutes import minutes_text
from governance.meetings.minutes.actions import approval as approval_actions
from governance.meetings.minutes.actions.minutes import publish_minutes
from governance.meetings.minutes.actions.notes import write_notes
from governance.meetings.packs.content import load_content
from governance.models import Access
from governance.ui.record_urls import get_detail_url
from signpost.errors import error_codes
from signpost.exports.outline import as_text
from tests.factories import governance as making
from tests.wording import TO_FOLLOW

pytestmark = pytest.mark.django_db

TITLE = "Minutes of the last meeting"
NOTE = "Members asked about the lease."


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.fixture
def draft(send_board):
    item = making.item(send_board, days_ago=30)
    notes = {minutes_text.get_note_name(item): f"<p>{NOTE}</p>"}
    return write_notes(meeting=item.meeting, notes=notes, by=send_board.clerk)


@pytest.fixture
def meeting(send_board, draft):
    return making.item(send_board, held=False).meeting


@pytest.fixture
def item(send_board, meeting):
    return agenda.list_item(meeting=meeting, title=TITLE, by=send_board.clerk)


def count_packs_with_note(meeting):
    """Look in the PDF's content, and in the outline of the web page and Word file."""
    packs = load_content(meeting.pk, "pack"), KINDS["pack"].outline(meeting)
    return sum(NOTE in repr(pack) for pack in packs)


def make_private(item, board):
    private_session.make_item_private(
        agenda_item=item, access=Access.NOT_FOR_PUBLICATION, public_title="Land", closed_reason="Price.", by=board.clerk
    )


@pytest.mark.parametrize(
    ("title", "is_linked"),
    [("Minutes and matters arising", True), ("Matters arising from the minutes", False), ("Minutes policy", False)],
)
def test_only_a_minutes_item_is_linked(send_board, meeting, draft, title, is_linked):
    item = agenda.list_item(meeting=meeting, title=title, by=send_board.clerk)

    assert (item.minutes_of == draft.meeting) is is_linked


def test_minutes_join_the_pack_once_published_whatever_the_item_is_renamed(
    send_board, board_clerk, meeting, item, draft
):
    agenda.amend_item(agenda_item=item, title="Our record", by=send_board.clerk)
    assert count_packs_with_note(meeting) == 0
    assert f"({TO_FOLLOW})" in as_text(KINDS["agenda"].outline(meeting))
    publish_url = reverse("governance_admin:act", args=["meeting", meeting.pk, "publish"])
    assert "are not published" in board_clerk.get(publish_url).text

    publish_minutes(minutes=draft, by=send_board.clerk)

    assert count_packs_with_note(meeting) == 2


def test_exempt_minutes_stay_out_of_the_public_pack(send_board, meeting, item, draft):
    publish_minutes(minutes=draft, by=send_board.clerk)

    make_private(draft.meeting.agenda.get(), send_board)
    assert count_packs_with_note(meeting) == 0

    write_notes(meeting=draft.meeting, notes={}, by=send_board.clerk)
    assert NOTE in draft.meeting.agenda.get().exempt_note
    assert count_packs_with_note(meeting) == 0


@pytest.mark.everyday
def test_a_private_item_has_its_minutes_in_the_exempt_pack(send_board, meeting, item, draft):
    publish_minutes(minutes=draft, by=send_board.clerk)
    make_private(item, send_board)

    assert count_packs_with_note(meeting) == 0
    assert NOTE in repr(load_content(meeting.pk, "exempt-pack"))


def test_redacted_minutes_leave_the_pack(send_board, meeting, item, draft, monitoring):
    withhold(subject=publish_minutes(minutes=draft, by=send_board.clerk), ground="personal", by=monitoring)

    assert count_packs_with_note(meeting) == 0


def test_the_item_offers_approval_and_minutes_it(send_board, board_clerk, meeting, item, draft):
    url = reverse("governance_admin:act", args=["item", item.pk, "approve-minutes"])
    assert url in board_clerk.get(get_detail_url(item)).text
    assert approval_actions.validate_approval(agenda_item=item, by=send_board.lead)

    board_clerk.post(url)

    draft.refresh_from_db()
    assert draft.confirmed_at_meeting == meeting
    assert url not in board_clerk.get(get_detail_url(item)).text
    assert "approved as a correct record" in as_text(KINDS["minutes"].outline(meeting))
    assert integrity.verify().is_whole


def test_a_copied_item_is_about_the_meeting_before_its_own(send_board, meeting, item):
    starts_at = timezone.now() + timedelta(days=30)
    later = schedule.schedule_meeting(body=send_board.body, starts_at=starts_at, by=send_board.clerk)

    (copy,) = work_programme.copy_items(meeting=later, agenda_items=[item], by=send_board.clerk)

    assert copy.minutes_of == meeting


def test_the_clerk_can_choose_another_earlier_meeting(send_board, board_clerk, meeting, item):
    older = making.item(send_board, days_ago=60).meeting

    board_clerk.post(
        reverse("governance_admin:act", args=["item", item.pk, "choose-minutes"]), {"minutes_of": older.pk}
    )

    item.refresh_from_db()
    assert item.minutes_of == older
    errors = approval_actions.validate_choice(agenda_item=item, minutes_of=meeting, by=send_board.clerk)
    assert list(error_codes(errors)) == ["minutes_not_awaiting_approval"]
