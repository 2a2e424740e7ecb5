"""The public decision page: conditions, papers, votes, interests and later changes."""

from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.utils import timezone

from governance import verify
from governance.bodies.actions import registers
from governance.core.files import actions as file_actions
from governance.core.ledger import checkpoints
from governance.core.redaction import actions as redaction_actions
from governance.decisions.actions import confirm
from governance.meetings.actions import agenda, attendance, papers, schedule, status
from governance.models import Membership, Post, Seat, Withholding
from governance.rules.types import NewCondition, Votes
from governance.states import Outcome
from tests.factories import governance as making

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def page_of(client, decision, rest=""):
    response = client.get(f"/decisions/{decision.pk}/{rest}")
    assert response.status_code == 200
    return " ".join(response.content.decode().split())


def test_conditions_appear_in_heading_and_list(client, send_board, item):
    due = timezone.localdate() + timedelta(days=30)
    condition = NewCondition(text="Finance sign-off", owner_title="Head of Finance", due_on=due, suspensive=True)

    page = page_of(client, making.record(send_board, item, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition]))

    assert "Strategy 2026: approved with one condition by the SEND Board" in page
    assert "Finance sign-off (Head of Finance), by" in page
    assert "cannot come into force until this is met." in page


def test_decision_shows_bodys_name_at_the_time(client, send_board, item):
    decision = making.record(send_board, item)
    send_board.body.name = "Inclusion Board"
    registers.save_record(row=send_board.body, by=making.BY)

    page = page_of(client, decision)

    assert "Strategy 2026: approved by the SEND Board" in page
    assert "Inclusion Board</a> (then called SEND Board)," in page
    assert client.get(f"/decisions/{decision.pk}.json").json()["body"] == "SEND Board"


def test_decision_links_to_its_papers(client, send_board, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    listed = making.item(send_board)
    report = file_actions.store_file(name="costs.txt", data=b"They are covered.", by=send_board.clerk)
    papers.attach_paper(agenda_item=listed, file=report, title="Costs", by=send_board.clerk)
    papers.publish_papers(meeting=listed.meeting, by=send_board.clerk)
    decision = making.record(send_board, listed)

    page = page_of(client, decision)

    assert "considered this paper" in page
    assert f'href="/meetings/{listed.meeting_id}/papers/1/">Costs</a>' in page
    assert "not about a document" not in page
    assert "not about a document" in page_of(client, making.record(send_board, making.item(send_board)))
    told = client.get(f"/decisions/{decision.pk}.json").json()["papers"]
    assert told == [{"number": 1, "title": "Costs", "sha256": report.sha256}]
    checkpoints.issue()
    record = tmp_path / "record.json"
    record.write_bytes(client.get(f"/decisions/{decision.pk}.json").content)
    assert verify.main(["--record", str(record)]) == verify.EXIT_OK
    assert verify.main([str(record)]) == verify.EXIT_UNREADABLE
    paper = f"/meetings/{listed.meeting_id}/papers/1/"
    assert "Decided, not yet confirmed" in client.get(paper).content.decode()
    making.settle(send_board, decision)
    assert f'href="{decision.get_absolute_url()}">Approved</a>' in client.get(paper).content.decode()


@pytest.mark.parametrize(("published_first", "named"), [(True, 1), (False, 2)])
def test_decision_lists_the_paper_version_the_body_saw(client, send_board, published_first, named):
    """If no version was published before the meeting, the corrected paper is listed."""
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(days=30), place="Room 2", by=send_board.clerk
    )
    listed = agenda.list_item(meeting=meeting, title="Costs", by=send_board.clerk)
    first, second = (
        file_actions.store_file(name="costs.txt", data=data, by=send_board.clerk) for data in (b"10", b"20")
    )
    paper = papers.attach_paper(agenda_item=listed, file=first, by=send_board.clerk)
    if published_first:
        papers.publish_papers(meeting=meeting, by=send_board.clerk)
    with making.clock(timezone.now() + timedelta(days=31)):
        status.hold_meeting(meeting=meeting, by=send_board.clerk)
        if not published_first:
            papers.publish_papers(meeting=meeting, by=send_board.clerk)
        decision = making.record(send_board, listed)
        papers.correct_paper(paper=paper, file=second, why="The sum.", by=send_board.clerk)
        before = client.get(f"/decisions/{decision.pk}.json").json()["papers"]
        papers.publish_papers(meeting=meeting, by=send_board.clerk)

        told = client.get(f"/decisions/{decision.pk}.json").json()["papers"]

    assert [each["number"] for each in before] == [1]
    assert [each["number"] for each in told] == [named]


def test_downloaded_record_contains_the_decided_text(client, send_board, edition, tmp_path, capsys):
    decision = making.decide(send_board, edition)
    checkpoints.issue()
    record, text = tmp_path / "record.json", tmp_path / "text.html"
    record.write_bytes(client.get(f"/decisions/{decision.pk}.json").content)

    assert verify.main(["--record", str(record), "--text", str(text)]) == verify.EXIT_OK

    assert "The text in it is the one that was decided." in capsys.readouterr().out
    assert decision.pin.html in text.read_text()


@pytest.mark.parametrize("is_withheld", [True, False])
def test_a_downloaded_record_without_a_text_is_checked_all_the_same(
    client, send_board, edition, tmp_path, capsys, is_withheld
):
    if is_withheld:
        decision = making.decide(send_board, edition)
        officer = making.council_officer(Post.MONITORING_OFFICER)
        redaction_actions.withhold(subject=decision.pin, ground=Withholding.Ground.PERSONAL, by=officer)
    else:
        decision = making.record(send_board, making.item(send_board))
    checkpoints.issue()
    record, text = tmp_path / "record.json", tmp_path / "text.html"
    record.write_bytes(client.get(f"/decisions/{decision.pk}.json").content)

    assert verify.main(["--record", str(record), "--text", str(text)]) == verify.EXIT_OK

    said = capsys.readouterr().out
    assert "The record is whole" in said
    assert "there is none to compare" in said
    assert f"There was no text to write to {text}." in said
    assert not text.exists()


def test_votes_are_shown(client, send_board):
    members = [making.member(send_board.body, Seat.COUNCILLOR, f"Member {name}") for name in ("Ash", "Bay", "Elm")]
    listed = making.item(send_board)
    making.attend(listed, send_board.clerk, *members)

    page = page_of(client, making.record(send_board, listed, votes=Votes(votes_for=2, votes_against=1, abstentions=0)))

    assert "2 for, 1 against, 0 abstained." in page


@pytest.mark.everyday
def test_interest_does_not_name_anonymous_member(client, send_board):
    member = making.member(send_board.body, Seat.PARENT_CARER, "Rowan Ash")
    assert member.public_form == Membership.PublicForm.SEAT
    listed = making.item(send_board)
    making.attend(listed, send_board.clerk, member)
    attendance.declare_interest(agenda_item=listed, membership=member, nature="Is a trustee", by=send_board.clerk)

    page = page_of(client, making.record(send_board, listed))

    assert page.count("declared an interest") == 1
    assert "One member declared an interest and left the room for this item." in page
    assert "Rowan Ash" not in page
    assert "trustee" not in page


def test_a_decision_leads_to_the_document_also_while_its_edition_is_a_draft_again(client, send_board, edition):
    referral = making.decide(send_board, edition, Outcome.REFERRED_BACK)
    document = edition.document.get_absolute_url()

    assert f'href="{document}"' in page_of(client, referral)
    assert client.get(document).status_code == 200


def test_what_changed_since_its_own_last_decision_is_shown_as_text(client, send_board, route, edition):
    referral = making.decide(send_board, edition, Outcome.REFERRED_BACK)
    making.write(edition, "Every child is heard, at home and at school.", author=send_board.lead)
    making.submit(edition, route, send_board)
    again = making.record(send_board, making.item(send_board, making.pending_submission(edition)))

    page = page_of(client, again)
    assert page.index("Compared with the earlier") < page.index("See what changed") < page.index("No approved version")
    changes = page_of(client, again, "changes/")
    assert "<del>" in changes
    assert "<ins>" in changes
    assert "at home and at school." in changes
    making.settle(send_board, again)
    assert f"/decisions/{again.pk}/changes/" in page_of(client, referral)


def test_decision_comes_first_and_audit_notes_are_in_closed_details(client, send_board, edition):
    decision = making.decide(send_board, edition)

    main = BeautifulSoup(page_of(client, decision), "html.parser").main
    details = main.find("details").extract()

    assert [each.text for each in main.find_all("h2")][:2] == ["What was decided", "What happens next"]
    assert "The document is now with the " in main.text
    assert not details.has_attr("open")
    for text in ("Confirmed on", decision.pin.fingerprint, "python verify.py"):
        assert text in details.text
        assert text not in main.text


def test_a_first_decision_has_nothing_to_compare(client, send_board, item):
    url = f"/decisions/{making.record(send_board, item).pk}/"

    assert client.get(f"{url}changes/", follow=True).redirect_chain == [(url, 302)]


def test_a_confirmed_decision_says_when(client, send_board, item):
    decision = making.record(send_board, item)
    confirm.confirm_decision(decision=decision, by=send_board.chair)

    assert "Confirmed on" in page_of(client, decision)


def test_a_document_held_by_a_condition_is_not_with_the_next_board(client, send_board, edition):
    conditions = [making.condition(suspensive=True)]
    decision = making.decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=conditions)

    assert "The document has not gone to the Health and Wellbeing Board yet." in page_of(client, decision)
