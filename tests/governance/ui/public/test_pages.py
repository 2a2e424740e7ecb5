"""A public page's content is rendered once for all readers, until the data, the date or the time of day changes it."""

from datetime import UTC, datetime, time, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from cms.models import SiteSettings
from governance.bodies.actions import registers
from governance.core.redaction import actions as redaction_actions
from governance.decisions.actions import publish
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Withholding
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.public_pages import text_at

pytestmark = pytest.mark.django_db

MINUTE = timedelta(minutes=1)


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def meeting(send_board, submission):
    """A published meeting at ten in the morning, in three weeks."""
    day = timezone.localdate() + timedelta(days=21)
    starts_at = timezone.make_aware(datetime.combine(day, time(10)))
    meeting = schedule.schedule_meeting(body=send_board.body, starts_at=starts_at, by=send_board.clerk)
    agenda.list_item(meeting=meeting, title="The strategy", submission=submission, by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    return meeting


def read_either_side(client, url: str, moment: datetime) -> tuple[str, str]:
    with making.clock(moment - MINUTE):
        before = text_at(client, url)
    with making.clock(moment + MINUTE):
        return before, text_at(client, url)


def test_unchanged_pages_read_no_governance_table(client, meeting):
    urls = ["/strategies/", "/plan/", "/decisions/", "/meetings/?body=send-board", "/bodies/send-board/"]
    urls += [f"/meetings/{meeting.pk}/{page}" for page in ("", "agenda/", "papers/1/")]
    first = [text_at(client, url) for url in urls]

    with CaptureQueriesContext(connection) as queries:
        assert [text_at(client, url) for url in urls] == first

    assert [query["sql"] for query in queries if '"governance_' in query["sql"]] == []


def test_paper_stops_being_a_draft_for_decision_when_its_meeting_starts(client, meeting):
    before, after = read_either_side(client, f"/meetings/{meeting.pk}/papers/1/", meeting.starts_at)

    assert "Draft for decision" in before
    assert "Was for the meeting of" in after


def test_meeting_drops_its_time_when_it_starts(client, meeting):
    before, after = read_either_side(client, f"/meetings/{meeting.pk}/", meeting.starts_at)

    assert "10am" in before
    assert "10am" not in after


def test_board_lists_a_meeting_as_past_once_it_must_have_ended(client, meeting):
    before, after = read_either_side(client, "/bodies/send-board/", meeting.starts_at + timedelta(hours=12))

    assert "Past meetings" not in before
    assert "Past meetings" in after


def test_decision_stops_offering_call_in_at_the_deadline(client):
    executive = making.cabinet()
    with making.clock(datetime(2026, 4, 30, 11, tzinfo=UTC)):
        recorded = making.record(executive, making.item(executive), reasons="It is needed.", alternatives="None.")
        publish.publish_notice(decision=making.settle(executive, recorded), by=executive.clerk)

    before, after = read_either_side(client, recorded.get_absolute_url(), datetime(2026, 5, 8, 15, tzinfo=UTC))

    assert "It can be called in until 4pm" in before
    assert "It can be called in until 4pm" not in after


def test_forward_plan_drops_an_agenda_item_at_midnight(client, meeting):
    midnight = timezone.make_aware(datetime.combine(meeting.starts_at.date() + timedelta(days=1), time.min))

    before, after = read_either_side(client, "/forward-plan/", midnight)

    assert f"/meetings/{meeting.pk}/" in before
    assert f"/meetings/{meeting.pk}/" not in after


def test_officer_who_reads_first_leaves_no_withheld_text_for_the_public(client, send_board, monitoring):
    decision = making.record(send_board, making.item(send_board), wording="That Robin’s placement be funded.")
    officer = officers.signed_in(send_board.clerk, role="Governance officer")
    assert "Robin" in text_at(officer, decision.get_absolute_url())

    redaction_actions.withhold(subject=decision, part="wording", ground=Withholding.Ground.PERSONAL, by=monitoring)

    assert "Robin" not in text_at(officer, decision.get_absolute_url())
    assert "Robin" not in text_at(client, decision.get_absolute_url())


def test_content_follows_the_sites_contact_details(client, send_board):
    text_at(client, "/bodies/send-board/")
    site = SiteSettings.for_default_site()
    site.contact_email = "boards@example.org"
    site.save()

    main = text_at(client, "/bodies/send-board/").partition("<main")[2].partition("</main>")[0]

    assert "mailto:boards@example.org" in main


def test_readers_do_not_share_a_redirects_cookies(client, send_board):
    send_board.body.slug = "inclusion-board"
    registers.save_record(row=send_board.body, by=making.BY)
    client.get("/bodies/send-board/").set_cookie("session", "private")

    response = client.get("/bodies/send-board/")

    assert response.url == "/bodies/inclusion-board/"
    assert not response.cookies
