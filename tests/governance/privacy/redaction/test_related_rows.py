"""Text repeated in rows that depend on a decision, item or edition is withheld and erased with it."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.audit import integrity
from governance.core.ledger import chain, visibility
from governance.core.redaction import actions as redaction_actions
from governance.decisions.actions import amend, delegated
from governance.meetings.actions import papers, private_session, schedule, status, work_programme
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
from governance.privacy.actions import erase
from governance.rules.types import Privacy
from governance.states import Outcome
from tests.factories import governance as making
from tests.governance.support import database_dump
from tests.governance.support.public_pages import crawl, is_published, text_at, urls_containing

PERSONAL = Withholding.Ground.PERSONAL
NAME = "Sam Jones at Elm School"
SECRET = f"The placement of {NAME}"


@pytest.fixture(scope="module")
def module_data(module_db):
    return {
        "send_board": making.board("SEND Board"),
        "monitoring": making.council_officer(Post.MONITORING_OFFICER),
        "protection": making.council_officer(Post.DATA_PROTECTION_OFFICER),
    }


def between_meetings(send, **changed):
    defaults = {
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
    return making.decide_between_meetings(**defaults | changed)


def on_the_next_agenda(send):
    """Publish the agenda of a meeting that will note the decision."""
    meeting = schedule.schedule_meeting(body=send.body, starts_at=timezone.now() + timedelta(30), by=send.clerk)
    work_programme.add_to_agenda(work_item=WorkItem.objects.get(), meeting=meeting, by=send.clerk)
    return papers.publish_papers(meeting=meeting, by=send.clerk)


def noted(send):
    """Have a meeting note the decision, and mention it in the minutes."""
    decision = making.settle(send, between_meetings(send))
    meeting = on_the_next_agenda(send)
    with making.clock(meeting.starts_at + timedelta(hours=2)):
        status.hold_meeting(meeting=meeting, by=send.clerk)
        listed = meeting.agenda.get()
        making.settle(send, making.record(send, listed, Outcome.NOTED, wording=f"Noted: {SECRET}."))
        making.minutes(send, meeting, f"We spoke of {SECRET}.")
    return decision


def noted_later(send):
    """Postpone the meeting that was to note the decision."""
    decision = making.settle(send, between_meetings(send))
    status.postpone_meeting(
        meeting=on_the_next_agenda(send), starts_at=timezone.now() + timedelta(60), reason="Snow.", by=send.clerk
    )
    return decision


def corrected(send):
    """Correct the decision at a later meeting."""
    first = making.item(send, days_ago=40)
    first.title = SECRET
    decision = making.settle(send, making.record(send, chain.save_with_entry(first, action="item.named", by=making.BY)))
    later = making.item(send)
    correction = {"kind": Decision.Kind.CORRECTION, "concerns": decision, "reasons": f"{SECRET}: the day was wrong."}
    making.settle(send, making.record(send, later, **correction))
    making.minutes(send, later.meeting, f"The minutes were put right on {SECRET}.")
    return decision


def approved_text(send, title="", **resolved):
    """Return an edition whose title names someone (its document's does not) and a decision on it."""
    making.draft(send, slug="2025")
    edition = making.draft(send, titled=SECRET)
    submission = making.submit(edition, making.route(send), send)
    return edition, making.settle(send, between_meetings(send, submission=submission, title=title, **resolved))


def condition_discharged(send):
    """Discharge a condition on the edition between meetings."""
    owed = [making.condition(discharging=Condition.Discharging.CHAIR)]
    edition, decision = approved_text(send, outcome=Outcome.APPROVED_WITH_CONDITIONS, conditions=owed)
    discharge = making.record_discharge(send, decision.conditions.get())
    making.settle(send, discharge)
    return edition


def text_corrected(send):
    """Correct a clerical error in the edition between meetings."""
    edition, decision = approved_text(send)
    making.write(edition, "Every child is heard!", author=send.lead)
    correction = making.record_text_correction(
        decision=decision,
        amended=amend.amend_under(decision=decision, by=send.lead),
        wording="A full stop was missing.",
        reasons="A slip of the pen.",
        decided_on=timezone.localdate(),
        decided_by=send.chair,
        by=send.clerk,
    )
    making.settle(send, correction)
    return edition


@pytest.mark.release
@pytest.mark.parametrize("repeat", [noted, noted_later, corrected])
def test_dependent_rows_are_withheld_and_erased_with_decision(client, monitoring, protection, send_board, repeat):
    decision = repeat(send_board)
    assert is_published(client, NAME)

    redaction_actions.withhold(subject=decision, ground=PERSONAL, by=monitoring)

    assert urls_containing(crawl(client), NAME) == []

    details = {"basis": ErasureRequest.Basis.PERSON, "reason": "The family asked in writing."}
    request = erase.request_erasure(subject=decision, by=protection, **details)
    erase.approve_erasure(request=request, by=monitoring)

    assert database_dump.rows_containing(NAME) == []
    assert integrity.verify().problems == ()


@pytest.mark.release
@pytest.mark.parametrize("repeat", [condition_discharged, text_corrected])
def test_later_decisions_do_not_reveal_withheld_edition(client, monitoring, send_board, repeat):
    edition = repeat(send_board)
    assert is_published(client, NAME)

    redaction_actions.withhold(subject=edition, ground=PERSONAL, by=monitoring)

    assert urls_containing(crawl(client), NAME) == []


def test_redaction_survives_re_recording(client, monitoring, send_board):
    """The form is prefilled with the original text."""
    first = between_meetings(send_board)
    redaction_actions.withhold(subject=first, ground=PERSONAL, by=monitoring)

    again = between_meetings(
        send_board, replaces=between_meetings(send_board, replaces=first), wording="That it begins in June."
    )

    pages = crawl(client)
    assert urls_containing(pages, NAME) == []
    assert "That it begins in June." in pages[again.get_absolute_url()]


@pytest.mark.release
def test_decision_made_private_shows_public_title_on_agenda(client, send_board, tmp_path):
    """This covers every earlier open version."""
    first = between_meetings(send_board, replaces=between_meetings(send_board))
    meeting = on_the_next_agenda(send_board)
    exempt = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is about a child.")
    safe = {"public_title": "A placement", "public_wording": "A placement was agreed."}

    decision = between_meetings(send_board, replaces=first, privacy=exempt, **safe)

    pages = crawl(client)
    assert urls_containing(pages, NAME) == []
    assert "Decided between meetings: A placement" in pages[f"/meetings/{meeting.pk}/"]
    chain.export(tmp_path / "chain")
    assert NAME not in (tmp_path / "chain").read_text()

    private_session.make_decision_public(
        decision=making.settle(send_board, decision), reason="The family agreed.", by=send_board.clerk
    )

    assert SECRET in client.get(f"/meetings/{meeting.pk}/").content.decode()


def test_redacted_public_title_does_not_stand_in_for_the_private_one(client, send_board, monitoring):
    first = between_meetings(send_board)
    meeting = on_the_next_agenda(send_board)
    exempt = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is about a child.")
    public = {
        "public_title": "A placement for Zoe Quill, who lives at the children’s home on Mill Lane",
        "public_wording": "A placement was agreed.",
    }
    decision = between_meetings(send_board, replaces=first, privacy=exempt, **public)

    redaction_actions.withhold(subject=decision, part="public_title", ground="personal", by=monitoring)

    assert "Quill" not in client.get(f"/meetings/{meeting.pk}/").text


def made_private(send, decision, monitoring, protection):
    exempt = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is about a child.")
    safe = {"public_title": "A placement", "public_wording": "A placement was agreed."}
    between_meetings(send, replaces=decision, privacy=exempt, **safe)


def withheld(send, decision, monitoring, protection):
    redaction_actions.withhold(subject=making.settle(send, decision), ground=PERSONAL, by=monitoring)


def erased(send, decision, monitoring, protection):
    withheld(send, decision, monitoring, protection)
    details = {"basis": ErasureRequest.Basis.PERSON, "reason": "The family asked in writing."}
    erase.approve_erasure(request=erase.request_erasure(subject=decision, by=protection, **details), by=monitoring)


@pytest.mark.parametrize("hidden", [made_private, withheld, erased])
def test_boilerplate_in_other_rows_is_unchanged(client, monitoring, protection, send_board, submission, hidden):
    """Both decisions concern one text, and the minutes mention both."""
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


@pytest.mark.release
@pytest.mark.parametrize("hidden", [withheld, erased])
def test_edition_keeps_title_when_decision_is_hidden(
    client, monitoring, protection, send_board, wellbeing, edition, submission, hidden
):
    """A decision's title defaults to that of its text."""
    decision = between_meetings(send_board, submission=submission, title="", reasons=f"{SECRET} needs it.")
    assert decision.title == edition.title

    hidden(send_board, decision, monitoring, protection)
    other = making.decide(wellbeing, edition)

    pages = crawl(client)
    assert urls_containing(pages, NAME) == []
    assert edition.title in pages[edition.get_absolute_url()]
    assert edition.title in pages[f"/decisions/{other.pk}/text/"]
    entry = LedgerEntry.objects.get(subject=f"pin:{submission.pin_id}", action="pin.made")
    assert visibility.PayloadFilter().ground_of(entry) is None


@pytest.mark.parametrize("hidden", [withheld, erased])
def test_other_decision_keeps_title_when_decision_is_hidden(
    client, monitoring, protection, send_board, wellbeing, edition, submission, hidden
):
    sentence = f"That the {edition.title} be approved."
    decision = between_meetings(
        send_board, submission=submission, title=f"Approval of the {edition.title}", wording=sentence
    )

    hidden(send_board, decision, monitoring, protection)
    other = making.decide(wellbeing, edition, wording=sentence)

    assert edition.title in text_at(client, edition.get_absolute_url())
    assert sentence in text_at(client, other.get_absolute_url())


@pytest.mark.release
def test_title_is_hidden_when_edition_and_decision_are_withheld(client, monitoring, send_board):
    edition, decision = approved_text(send_board, title=NAME)
    making.minutes(send_board, making.item(send_board).meeting, f"We spoke of {NAME}.")
    assert is_published(client, NAME)

    redaction_actions.withhold(subject=edition, ground=PERSONAL, by=monitoring)
    redaction_actions.withhold(subject=decision, ground=PERSONAL, by=monitoring)

    assert urls_containing(crawl(client), NAME) == []


@pytest.mark.release
def test_title_returns_when_private_decision_is_voided(client, send_board, edition, submission):
    exempt = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is about a child.")
    safe = {"public_title": "A placement", "public_wording": "A placement was agreed."}
    first = between_meetings(send_board, submission=submission, title="")
    replacement = between_meetings(send_board, submission=submission, replaces=first, privacy=exempt, **safe)
    assert urls_containing(crawl(client), edition.title) == []

    delegated.void_decision(replaces=replacement, reason="It was about another text.", by=send_board.clerk)

    pages = crawl(client)
    assert urls_containing(pages, f"Awaiting approval: {edition.title}")
    assert urls_containing(pages, NAME) == []
