"""What hangs on a decision, an item or a text says its words again: these are withheld and erased with it, wherever the
site or a clerk has put them."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.audit import integrity
from governance.data_protection.actions import erase
from governance.decisions.actions import amend, delegated
from governance.ledger import chain, visibility
from governance.meetings.actions import papers, private_session, schedule, work_programme
from governance.models import (
    Access,
    Basis,
    Condition,
    Decision,
    ErasureRequest,
    LedgerEntry,
    Post,
    Withholding,
    WorkItem,
)
from governance.redaction import actions as redaction_actions
from governance.rules.types import Privacy
from governance.states import Outcome
from tests.factories import governance as making
from tests.governance.support import database_dump
from tests.governance.support.public_pages import is_said, read, text_at, where

pytestmark = pytest.mark.slow

PERSONAL = Withholding.Ground.PERSONAL
NAME = "Sam Jones at Elm School"
SECRET = f"The placement of {NAME}"


@pytest.fixture(scope="module")
def module_data(module_db):
    return {
        "send": making.board("SEND Board"),
        "monitoring": making.council_officer(Post.MONITORING_OFFICER),
        "protection": making.council_officer(Post.DATA_PROTECTION_OFFICER),
    }


def between_meetings(send, **changed):
    usual = {
        "body": send.body,
        "basis": Basis.CHAIRS_ACTION,
        "decided_by": send.chair,
        "clause": "Constitution, part 3",
        "outcome": Outcome.APPROVED,
        "title": SECRET,
        "wording": "That it begins in May.",
        "reasons": "It cannot wait.",
        "decided_on": timezone.localdate(),
        "by": send.clerk,
    }
    return making.decide_between_meetings(**usual | changed)


def on_the_next_agenda(send):
    """The meeting by which the body hears what was decided for it, with its papers out."""
    meeting = schedule.schedule_meeting(body=send.body, starts_at=timezone.now() + timedelta(30), by=send.clerk)
    work_programme.add_to_agenda(work_item=WorkItem.objects.get(), meeting=meeting, by=send.clerk)
    return papers.publish_papers(meeting=meeting, by=send.clerk)


def noted(send):
    """The body notes at its meeting what was decided for it, and its minutes say so."""
    decision = making.settle(send, between_meetings(send))
    meeting = on_the_next_agenda(send)
    with making.clock(meeting.starts_at + timedelta(hours=2)):
        schedule.hold_meeting(meeting=meeting, by=send.clerk)
        listed = meeting.agenda.get()
        making.settle(send, making.record(send, listed, Outcome.NOTED, wording=f"Noted: {SECRET}."))
        making.minutes(send, meeting, f"We spoke of {SECRET}.")
    return decision


def noted_later(send):
    """The meeting that was to note it was called off, and another took over its agenda."""
    decision = making.settle(send, between_meetings(send))
    schedule.postpone_meeting(
        meeting=on_the_next_agenda(send), starts_at=timezone.now() + timedelta(60), reason="Snow.", by=send.clerk
    )
    return decision


def corrected(send):
    """A later meeting puts the minutes right, on an item of its own."""
    first = making.item(send, days_ago=40)
    first.title = SECRET
    decision = making.settle(send, making.record(send, chain.save_with_entry(first, action="item.named", by=making.BY)))
    later = making.item(send)
    correction = {"kind": Decision.Kind.CORRECTION, "concerns": decision, "reasons": f"{SECRET}: the day was wrong."}
    making.settle(send, making.record(send, later, **correction))
    making.minutes(send, later.meeting, f"The minutes were put right on {SECRET}.")
    return decision


def approved_text(send, title="", **resolved):
    """An edition that names somebody, of a document that does not, and what was decided on it."""
    making.draft(send, slug="2025")
    edition = making.draft(send, titled=SECRET)
    submission = making.submit(edition, making.route(send), send)
    return edition, making.settle(send, between_meetings(send, submission=submission, title=title, **resolved))


def met(send):
    """A condition of what was decided on a text is met between meetings."""
    owed = [making.condition(discharging=Condition.Discharging.CHAIR)]
    edition, decision = approved_text(send, outcome=Outcome.APPROVED_WITH_CONDITIONS, conditions=owed)
    found = making.record_met(send, decision.conditions.get())
    making.settle(send, found)
    return edition


def slip(send):
    """A slip in a text is corrected between meetings."""
    edition, decision = approved_text(send)
    making.write(edition, "Every child is heard!", author=send.lead)
    found = amend.correct_text(
        decision=decision,
        amended=amend.amend_under(decision=decision, by=send.lead),
        wording="A full stop was missing.",
        reasons="A slip of the pen.",
        decided_on=timezone.localdate(),
        decided_by=send.chair,
        by=send.clerk,
    )
    making.settle(send, found)
    return edition


@pytest.mark.parametrize("said_again", [noted, noted_later, corrected])
def test_what_hangs_on_a_decision_loses_its_words_with_it(client, monitoring, protection, send_board, said_again):
    decision = said_again(send_board)
    assert is_said(client, NAME)

    redaction_actions.withhold(subject=decision, ground=PERSONAL, by=monitoring)

    assert where(read(client), NAME) == []

    asked = {"basis": ErasureRequest.Basis.PERSON, "reason": "The family asked in writing."}
    request = erase.request_erasure(subject=decision, by=protection, **asked)
    erase.approve_erasure(request=request, by=monitoring)

    assert database_dump.where(NAME) == []
    assert integrity.verify().problems == ()


@pytest.mark.parametrize("said_again", [met, slip])
def test_what_is_decided_between_meetings_on_a_withheld_text_does_not_name_it(client, monitoring, send_board, said_again):
    edition = said_again(send_board)
    assert is_said(client, NAME)

    redaction_actions.withhold(subject=edition, ground=PERSONAL, by=monitoring)

    assert where(read(client), NAME) == []


def test_what_is_withheld_stays_so_when_it_is_recorded_anew(client, monitoring, send_board):
    """The form starts from the words as they were."""
    first = between_meetings(send_board)
    redaction_actions.withhold(subject=first, ground=PERSONAL, by=monitoring)

    again = between_meetings(send_board, replaces=between_meetings(send_board, replaces=first), wording="That it begins in June.")

    said = read(client)
    assert where(said, NAME) == []
    assert "That it begins in June." in said[again.get_absolute_url()]


def test_recorded_anew_in_private_it_is_named_by_its_public_title_on_the_agenda_too(client, send_board, tmp_path):
    """However often it was recorded as open before."""
    first = between_meetings(send_board, replaces=between_meetings(send_board))
    meeting = on_the_next_agenda(send_board)
    exempt = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is about a child.")
    safe = {"public_title": "A placement", "public_wording": "A placement was agreed."}

    decision = between_meetings(send_board, replaces=first, privacy=exempt, **safe)

    said = read(client)
    assert where(said, NAME) == []
    assert "Decided between meetings: A placement" in said[f"/meetings/{meeting.pk}/"]
    chain.export(tmp_path / "chain")
    assert NAME not in (tmp_path / "chain").read_text()

    private_session.make_decision_public(decision=making.settle(send_board, decision), reason="The family agreed.", by=send_board.clerk)

    assert SECRET in client.get(f"/meetings/{meeting.pk}/").content.decode()


def made_private(send, decision, monitoring, protection):
    exempt = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is about a child.")
    safe = {"public_title": "A placement", "public_wording": "A placement was agreed."}
    between_meetings(send, replaces=decision, privacy=exempt, **safe)


def withheld(send, decision, monitoring, protection):
    redaction_actions.withhold(subject=making.settle(send, decision), ground=PERSONAL, by=monitoring)


def erased(send, decision, monitoring, protection):
    withheld(send, decision, monitoring, protection)
    asked = {"basis": ErasureRequest.Basis.PERSON, "reason": "The family asked in writing."}
    erase.approve_erasure(request=erase.request_erasure(subject=decision, by=protection, **asked), by=monitoring)


@pytest.mark.parametrize("hidden", [made_private, withheld, erased])
def test_what_others_say_in_the_same_common_words_stays_to_the_letter(
    client, monitoring, protection, send_board, submission, hidden
):
    """Both decisions are about one text, and the minutes speak of both."""
    common = {"wording": "Approved.", "alternatives": "None were considered."}
    decision = between_meetings(send_board, submission=submission, **common)
    listed = making.item(send_board)
    other = making.settle(send_board, making.record(send_board, listed, **common))
    text = "The minutes of 3 May were approved.\nBudget monitoring. Resolution (approved): Approved."
    making.minutes(send_board, listed.meeting, text)

    hidden(send_board, decision, monitoring, protection)

    minutes = text_at(client, f"/meetings/{listed.meeting_id}/minutes/")
    assert "The minutes of 3 May were approved." in minutes
    assert "Resolution (approved): Approved." in minutes
    page = text_at(client, other.get_absolute_url())
    assert "Approved." in page
    assert "None were considered." in page
    entry = LedgerEntry.objects.get(subject=f"decision:{other.pk}", action="decision.recorded")
    assert visibility.PayloadFilter().ground_of(entry) is None


@pytest.mark.parametrize("hidden", [withheld, erased])
def test_a_text_keeps_its_title_when_what_was_decided_on_it_is_hidden(
    client, monitoring, protection, send_board, wellbeing, edition, submission, hidden
):
    """A decision is called as its text is, unless somebody types another title."""
    decision = between_meetings(send_board, submission=submission, title="", reasons=f"{SECRET} needs it.")
    assert decision.title == edition.title

    hidden(send_board, decision, monitoring, protection)
    other = making.decide(wellbeing, edition)

    said = read(client)
    assert where(said, NAME) == []
    assert edition.title in said[edition.get_absolute_url()]
    assert edition.title in said[f"/decisions/{other.pk}/text/"]
    entry = LedgerEntry.objects.get(subject=f"pin:{submission.pin_id}", action="pin.made")
    assert visibility.PayloadFilter().ground_of(entry) is None


@pytest.mark.parametrize("hidden", [withheld, erased])
def test_another_body_says_the_title_of_a_text_when_a_decision_that_says_it_is_hidden(
    client, monitoring, protection, send_board, wellbeing, edition, submission, hidden
):
    said = f"That the {edition.title} be approved."
    decision = between_meetings(send_board, submission=submission, title=f"Approval of the {edition.title}", wording=said)

    hidden(send_board, decision, monitoring, protection)
    other = making.decide(wellbeing, edition, wording=said)

    assert edition.title in text_at(client, edition.get_absolute_url())
    assert said in text_at(client, other.get_absolute_url())


def test_the_title_of_a_withheld_text_is_not_said_in_the_words_of_a_withheld_decision(client, monitoring, send_board):
    edition, decision = approved_text(send_board, title=NAME)
    making.minutes(send_board, making.item(send_board).meeting, f"We spoke of {NAME}.")
    assert is_said(client, NAME)

    redaction_actions.withhold(subject=edition, ground=PERSONAL, by=monitoring)
    redaction_actions.withhold(subject=decision, ground=PERSONAL, by=monitoring)

    assert where(read(client), NAME) == []


def test_a_text_has_its_title_back_when_what_closed_it_is_struck_out(client, send_board, edition, submission):
    exempt = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is about a child.")
    safe = {"public_title": "A placement", "public_wording": "A placement was agreed."}
    first = between_meetings(send_board, submission=submission, title="")
    anew = between_meetings(send_board, submission=submission, replaces=first, privacy=exempt, **safe)
    assert where(read(client), edition.title) == []

    delegated.void_decision(replaces=anew, reason="It was about another text.", by=send_board.clerk)

    said = read(client)
    assert where(said, f"On its route: {edition.title}")
    assert where(said, NAME) == []
