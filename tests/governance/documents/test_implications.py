"""What an edition means for equality, finance and the law: asked for by a body, set out, signed off by a post."""

from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.audit import integrity, timeline
from governance.documents import implications as document_implications
from governance.documents.actions import implications
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, papers, schedule
from governance.models import Document, Implication, ImplicationType, LedgerEntry
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db

TODAY = timezone.localdate


@pytest.fixture(scope="module")
def standing(once_a_module):
    """A draft of a document whose papers must say what it means for equality."""
    cast = approval_rounds.boards()
    edition = approval_rounds.draft(cast)
    implications.add_implication_type(body=cast.board, name="Equality", by=cast.clerk)
    return {"cast": cast, "edition": edition}


@pytest.fixture
def edition(beginning):
    return beginning["edition"]


@pytest.fixture
def equality(edition) -> ImplicationType:
    return ImplicationType.objects.get(name="Equality")


@pytest.fixture
def meeting(cast, edition):
    """In three weeks, with the edition on its agenda."""
    submission = approval_rounds.submit(cast, edition)
    found = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=21), by=cast.clerk)
    agenda.list_item(meeting=found, submission=submission, by=cast.clerk)
    return found


def set_out(cast, edition, kind, **said):
    usual = {"text": "Girls wait longer.", "signed_off_by_post": "Head of Equality", "signed_off_on": TODAY()}
    return implications.record_implication(edition=edition, kind=kind, by=cast.lead, **usual | said)


def test_papers_are_not_published_before_they_say_what_they_mean(cast, edition, equality, meeting):
    with raises_code(ActionError, "implications_missing") as raised:
        papers.publish_papers(meeting=meeting, by=cast.clerk)
    assert "Equality" in str(raised.value)

    set_out(cast, edition, equality)

    papers.publish_papers(meeting=meeting, by=cast.clerk)


def test_what_may_be_left_out_holds_nothing_up(cast, edition, equality, meeting):
    set_out(cast, edition, equality)
    implications.add_implication_type(body=cast.board, name="Risk", required=False, by=cast.clerk)

    assert document_implications.validate_meeting_implications(meeting) == []


def test_why_nothing_needs_to_be_said_is_said(cast, edition, equality):
    set_out(cast, edition, equality, text="", none_needed_because="It changes no service.")

    line = document_implications.of_edition(edition)[0]
    assert line.text == "None needed: It changes no service."
    assert line.signed_off.startswith("Signed off by the Head of Equality, ")


@pytest.mark.parametrize(
    ("said", "because"),
    [
        ({"text": " "}, "implication_text_or_reason"),
        ({"none_needed_because": "It changes nothing."}, "implication_text_or_reason"),
        ({"signed_off_by_post": ""}, "sign_off_required"),
        ({"signed_off_on": None}, "sign_off_required"),
        ({"signed_off_on": date(2100, 1, 1)}, "sign_off_in_future"),
    ],
)
def test_it_is_signed_off_by_a_post_on_a_day(cast, edition, equality, said, because):
    with raises_code(ActionError, because):
        set_out(cast, edition, equality, **said)
    assert not Implication.objects.exists()


def test_it_is_asked_for_by_body_and_kind_of_document(cast, edition):
    implications.add_implication_type(body=cast.board, name="Data protection", document_kind=Document.Kind.JSNA, by=cast.clerk)
    implications.add_implication_type(body=cast.wellbeing, name="Health inequalities", by=cast.clerk)

    assert [each.name for each in document_implications.of_edition(edition)] == ["Equality"]


def test_only_the_clerk_of_a_body_says_what_its_papers_set_out(cast, edition):
    with raises_code(ActionError, "not_clerk"):
        implications.add_implication_type(body=cast.board, name="Finance", by=cast.lead)
    with raises_code(ActionError, "implication_type_exists"):
        implications.add_implication_type(body=cast.board, name="equality", by=cast.clerk)


def test_implications_are_set_out_on_the_screens_printed_and_read_by_everyone(cast, clerk, lead, edition, meeting):
    assert "Required before the agenda can be published." in officers.text(lead.get(page(edition)))
    sent = {
        "kind": ImplicationType.objects.get().pk,
        "text": "Girls wait longer.",
        "signed_off_by_post": "Head of Equality",
        "signed_off_on": TODAY().isoformat(),
    }
    lead.post(reverse("governance_admin:act", args=["edition", edition.pk, "implication"]), sent)
    papers.publish_papers(meeting=meeting, by=cast.clerk)

    everywhere = (
        page(edition),
        reverse("governance:paper", args=[meeting.pk, 1]),
        reverse("governance:printed", args=[meeting.pk, "agenda"]),
    )
    for address in everywhere:
        text = officers.text(clerk.get(address))
        assert "Girls wait longer." in text, address
        assert "Signed off by the Head of Equality" in text, address


def test_the_papers_of_a_meeting_keep_what_they_said_when_it_began(client, cast, edition, equality, meeting):
    set_out(cast, edition, equality)
    papers.publish_papers(meeting=meeting, by=cast.clerk)

    with making.clock(meeting.starts_at + timedelta(hours=1)):
        set_out(cast, edition, equality, text="Nobody waits longer.")
        implications.add_implication_type(body=cast.board, name="Climate", by=cast.clerk)

        for address in ("governance:paper", [meeting.pk, 1]), ("governance:printed", [meeting.pk, "agenda"]):
            text = officers.text(client.get(reverse(address[0], args=address[1])))
            assert "Girls wait longer." in text
            assert "Nobody waits longer." not in text
            assert "Climate" not in text


def test_a_clerk_says_on_the_screen_what_papers_set_out(cast, clerk):
    address = reverse("governance_admin:act", args=["body", cast.board.pk, "implication"])

    clerk.post(address, {"name": "Finance", "document_kind": "", "required": "on"})

    kind = ImplicationType.objects.get(name="Finance")
    assert (kind.name, kind.code, kind.body, kind.required) == ("Finance", "finance", cast.board, True)


def page(edition) -> str:
    return reverse("governance_admin:edition", args=[edition.pk])


def test_what_a_body_asks_for_is_in_the_ledger(cast, edition, equality):
    entry = LedgerEntry.objects.get(subject=f"implicationtype:{equality.pk}")

    assert (entry.action, entry.actor) == ("implicationtype.asked_for", f"person:{cast.clerk.pk}")
    assert integrity.verify().is_whole
    told = timeline.sentences([entry])[0].sentence
    assert "set a required implication for reports to the SEND Board: Equality" in told
