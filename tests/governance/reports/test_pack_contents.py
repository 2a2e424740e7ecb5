"""An inspection pack's boards and papers, and the dates and gaps in its index."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.core.files.actions import store_file
from governance.core.redaction.actions import withhold
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Access, Document, Withholding
from signpost.dates import format_date, months_after
from tests.factories import governance as making
from tests.governance.reports.conftest import past_edition
from tests.governance.reports.packs import read_gaps, read_pack
from tests.governance.support import officers


def attach(board, item, text, **options):
    file = store_file(name=f"{text}.txt", data=f"The paper about {text}.".encode(), by=board.clerk)
    return papers.attach_paper(agenda_item=item, title=text, file=file, by=board.clerk, **options)


def list_item(board):
    meeting = schedule.schedule_meeting(body=board.body, starts_at=timezone.now() + timedelta(days=30), by=board.clerk)
    return agenda.list_item(meeting=meeting, title="Reports", by=board.clerk)


def test_only_published_public_papers_are_included(send_board, monitoring):
    item = list_item(send_board)
    attach(send_board, item, "transport")
    attach(send_board, item, "exempt-fees", access=Access.NOT_FOR_PUBLICATION)
    taken_down = attach(send_board, item, "mistake")
    papers.publish_papers(meeting=item.meeting, by=send_board.clerk)
    withhold(subject=taken_down, ground=Withholding.Ground.PERSONAL, by=monitoring)
    attach(send_board, item, "unpublished")

    files = read_pack()

    everything = " ".join([*files, *files.values()])
    assert "The paper about transport." in everything
    assert [
        text for text in ("about exempt-fees", "exempt-fees.txt", "mistake", "unpublished") if text in everything
    ] == []
    day = timezone.localdate(item.meeting.starts_at)
    assert f"Agenda and papers: SEND Board ({format_date(day)})" in files["index.html"]


@pytest.mark.parametrize(("days", "is_included"), [(-1, False), (380, True), (400, False)])
def test_papers_cover_a_year_up_to_the_date(send_board, days, is_included):
    item = list_item(send_board)
    attach(send_board, item, "transport")
    papers.publish_papers(meeting=item.meeting, by=send_board.clerk)
    as_at = timezone.localdate() + timedelta(days=days)

    files = read_pack(as_at)

    assert any(name.startswith("papers/") for name in files) == is_included
    assert ("Board papers" not in read_gaps(files["index.html"])) == is_included
    assert f"meetings from {format_date(months_after(as_at, -12))} onwards" in files["index.html"]


def test_members_are_named_as_on_the_public_site(send_board):
    making.member(send_board.body, "parent_carer", "Priya Private")
    past_edition(send_board, Document.Kind.TERMS, "The board’s terms")

    page = read_pack()[f"boards/{send_board.body.slug}.html"]

    assert "A parent carer representative" in page
    assert "Priya" not in page
    assert "See “The board’s terms” in this pack." in page


def test_the_index_and_the_screen_list_what_is_missing_or_old(send_board):
    as_at = date(2026, 3, 6)
    client = officers.signed_in(send_board.lead, role="Lead officer")

    gaps = read_gaps(read_pack(as_at)["index.html"])
    screen = client.get(reverse("governance_reports:detail"), {"as_at": as_at}).content.decode()

    assert gaps["Strategy"] == "Missing. No public version is in force."
    assert "full terms of reference are not held" in gaps["Terms of reference and members: SEND Board"]
    assert "Over a year old: 5 March 2025." in gaps.values()
    assert "Over a year old: 5 March 2025." not in read_gaps(read_pack(date(2026, 3, 5))["index.html"]).values()
    assert read_gaps(screen) == gaps
    assert "Items in the pack" in screen


def test_earlier_minutes_are_not_called_old(send_board):
    for days_ago in (400, 10):
        making.minutes(send_board, making.item(send_board, days_ago=days_ago).meeting, "Noted.")

    index = read_pack()["index.html"]

    assert index.count("Minutes: SEND Board (") == 2
    assert "Minutes: SEND Board" not in read_gaps(index)
