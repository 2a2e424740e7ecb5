"""An agenda gives the members, a contact and the implications, and lead officers hear that it is published."""

from datetime import timedelta

import pytest
from django.utils import timezone

from cms.models import SiteSettings
from governance.approvals.actions.default_route import create_default_route
from governance.documents import implications
from governance.documents.actions.implications import add_implication_type, record_implication
from governance.meetings.actions import papers, private_session, schedule
from governance.meetings.actions.agenda import list_item
from governance.meetings.exports.agenda import agenda
from governance.models import Access, ImplicationType, Membership, Seat
from governance.reports.actions import attach_report
from signpost.exports.outline import as_text
from tests.factories import files
from tests.factories import governance as making

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def meeting(send_board):
    starts_at = timezone.now() + timedelta(days=21)
    return schedule.schedule_meeting(body=send_board.body, starts_at=starts_at, by=send_board.clerk)


@pytest.fixture
def publish(send_board, meeting, mailoutbox, django_capture_on_commit_callbacks, monkeypatch):
    monkeypatch.setattr("governance.meetings.packs.tasks.queue_published", lambda meeting: None)

    def publish():
        with django_capture_on_commit_callbacks(execute=True):
            papers.publish_papers(meeting=meeting, by=send_board.clerk)
        return [each.body for each in mailoutbox if each.to == [send_board.lead.user.email]]

    return publish


def test_members_are_listed_as_they_are_shown_to_the_public(send_board, meeting):
    named = making.member(send_board.body, Seat.NHS, "Nia Named", voting=False)
    named.public_form = Membership.PublicForm.NAME
    making.save_without_ledger(named)
    for name in ("Yan Unnamed", "Yas Unnamed"):
        making.member(send_board.body, Seat.YOUNG_PERSON, name)

    text = as_text(agenda(meeting))

    assert "Non-voting members: Nia Named" in text
    assert "2 young people’s representatives" in text
    assert "Unnamed" not in text


def test_the_contact_is_the_sites_until_the_clerk_gives_one(meeting):
    site = SiteSettings.for_default_site()
    site.contact_email = "send@example.org"
    site.save()
    assert "Contact: send@example.org" in as_text(agenda(meeting))

    meeting.body.clerk_contact = "boards@example.org"

    assert "Contact the clerk: boards@example.org" in as_text(agenda(meeting))


def test_finance_and_legal_are_offered_and_printed_once_written(send_board, wellbeing, meeting, submission):
    create_default_route(partnership_board=send_board.body, health_board=wellbeing.body, by=making.BY)
    edition = submission.passage.edition
    list_item(meeting=meeting, submission=submission, by=send_board.clerk)
    assert [line.name for line in implications.of_edition(edition) if not line.is_missing] == ["Finance", "Legal"]

    record_implication(
        edition=edition,
        kind=ImplicationType.objects.get(name="Finance"),
        text="Within budget.",
        signed_off_by_post="Head of Finance",
        signed_off_on=timezone.localdate(),
        by=send_board.lead,
    )

    text = as_text(agenda(meeting))
    assert "Within budget." in text
    assert "Legal" not in text
    own = add_implication_type(body=send_board.body, name="Legal", by=send_board.clerk)
    assert [line.kind for line in implications.of_edition(edition) if line.name == "Legal"] == [own]


def test_the_lead_officer_hears_once_about_each_report(send_board, meeting, submission, publish):
    clerk = send_board.clerk
    draft = list_item(meeting=meeting, submission=submission, by=clerk)
    progress = list_item(meeting=meeting, title="Progress", by=clerk)
    publish()
    attach_report(
        agenda_item=progress,
        sources=frozenset(),
        title="Note",
        name="briefing-note-2026-06-11.pdf",
        data=files.pdf(),
        by=clerk,
    )

    first, second = publish()

    assert f"Item 1: {draft.title}" in first
    assert "Item 2" not in first
    assert "Item 2: Progress" in second
    assert "Item 1" not in second


def test_the_email_leaves_out_an_exempt_title(send_board, meeting, submission, publish):
    draft = list_item(meeting=meeting, submission=submission, by=send_board.clerk)
    private_session.make_item_private(
        agenda_item=draft,
        access=Access.NOT_FOR_PUBLICATION,
        public_title="A case",
        closed_reason="Personal.",
        by=send_board.clerk,
    )

    (message,) = publish()

    assert draft.title not in message
