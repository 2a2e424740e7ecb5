"""Withholding text, files and names from the public, and restoring them."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.audit import integrity
from governance.core.files import actions as file_actions
from governance.core.ledger import chain, visibility
from governance.core.redaction import actions
from governance.core.redaction import actions as redaction_actions
from governance.exceptions import ActionError
from governance.meetings.actions import action_items, papers, schedule, status, unfinished_business, work_programme
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import LedgerEntry, MeetingAction, Membership, Minutes, Paper, Post, Seat, Withholding, WorkItem
from governance.models.hiding.reader import as_the_public
from governance.privacy.admin.redaction import LiftForm
from governance.states import Outcome
from tests.answers import download_status
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import BY
from tests.wording import TO_FOLLOW

pytestmark = pytest.mark.django_db

SECRET = "Sam Jones of Elm Street"
PERSONAL = Withholding.Ground.PERSONAL


@pytest.fixture(scope="module")
def module_data(module_db):
    """A decision that names someone, and the monitoring officer."""
    send, officer = making.board("SEND Board"), making.council_officer(Post.MONITORING_OFFICER)
    text = {"wording": f"That {SECRET} be placed.", "reasons": f"{SECRET} needs it."}
    return {"send_board": send, "officer": officer, "decision": making.record(send, making.item(send), **text)}


@pytest.fixture
def officer(initial_data):
    return initial_data["officer"]


def fetch_public_pages(client, decision):
    """Return the content of every public page that could show the decision, by URL."""
    meeting = decision.agenda_item.meeting_id
    urls = [
        "/decisions/",
        "/decisions.json",
        f"/decisions/{decision.pk}/",
        f"/decisions/{decision.pk}.json",
        f"/decisions/{decision.pk}/text/",
        f"/meetings/{meeting}/",
        f"/meetings/{meeting}/notice/",
        f"/bodies/{decision.body.slug}/",
        "/strategies/send-strategy/",
    ]
    return {url: client.get(url).content.decode() for url in urls}


@pytest.mark.everyday
def test_a_decision_is_withheld_everywhere_at_once(client, officer, decision):
    assert SECRET in fetch_public_pages(client, decision)[f"/decisions/{decision.pk}/"]

    redaction_actions.withhold(subject=decision, ground=PERSONAL, by=officer)

    shown = fetch_public_pages(client, decision)
    assert [address for address, text in shown.items() if SECRET in text] == []
    assert "Withheld on" in shown[f"/decisions/{decision.pk}/"]
    assert "personal data" in shown[f"/decisions/{decision.pk}/"]


def test_withholding_one_field_leaves_the_rest(client, officer, decision):
    redaction_actions.withhold(subject=decision, part="reasons", ground=PERSONAL, by=officer)

    page = client.get(f"/decisions/{decision.pk}/").content.decode()
    assert f"{SECRET} needs it" not in page
    assert f"That {SECRET} be placed" in page


def test_withheld_snapshot_is_hidden_and_chain_verifies(client, officer, send_board):
    adopted = making.adopted(send_board, slug="2027", text=SECRET)
    url = "/strategies/send-strategy/2027/"
    assert SECRET in client.get(url).content.decode()

    record = f"/decisions/{adopted.pins.get().decisions.get().pk}.json"
    assert SECRET in client.get(record).json()["exact_text"]["html"]

    redaction_actions.withhold(subject=adopted.pins.get(), ground=PERSONAL, by=officer)

    assert "exact_text" not in client.get(record).json()
    assert SECRET not in client.get(url).content.decode()
    assert "Withheld on" in client.get(url).content.decode()
    assert not integrity.verify().problems


def test_html_escaped_repeats_are_hidden(client, officer, send_board):
    """This includes the JSON download."""
    adopted = making.adopted(send_board, slug="2027", text="Sam &amp; Kim Jones of Elm Street")
    adopted.excerpt = "Sam & Kim Jones of Elm Street"
    chain.save_with_entry(adopted, action="edition.described", by=BY)
    decided = f"/decisions/{adopted.pins.get().decisions.get().pk}"
    assert "Elm Street" in client.get(f"{decided}/text/").content.decode()

    redaction_actions.withhold(subject=adopted, part="excerpt", ground=PERSONAL, by=officer)

    assert "<p>Part withheld on" in client.get(f"{decided}/text/").content.decode()
    assert "exact_text" not in client.get(f"{decided}.json").json()


def test_withholding_edition_hides_its_snapshots(client, officer, send_board):
    """The button on the edition's page offers to withhold all of it."""
    adopted = making.adopted(send_board, slug="2027", text=SECRET)
    decided = f"/decisions/{adopted.passages.get().submissions.get().decisions.get().pk}/text/"
    assert SECRET in client.get(decided).content.decode()

    withheld = redaction_actions.withhold(subject=adopted, ground=PERSONAL, by=officer)

    pages = ("/strategies/send-strategy/2027/", decided)
    assert [address for address in pages if SECRET in client.get(address).content.decode()] == []
    pinned = LedgerEntry.objects.get(subject=f"pin:{adopted.pins.get().pk}", action="pin.made")
    assert visibility.PayloadFilter().ground_of(pinned)
    assert not integrity.verify().problems

    redaction_actions.lift(withholding=withheld, reason="Nobody is named.", by=officer)

    assert SECRET in client.get(decided).content.decode()


def test_withheld_edition_title_is_hidden_in_minutes_and_actions(client, officer, send_board, route):
    """It is removed from the minutes, the actions and later meetings."""
    edition = making.draft(send_board, titled="Where Sam Jones lives")
    making.submit(edition, route, send_board)
    item = making.item(send_board, making.pending_submission(edition))
    making.settle(send_board, making.record(send_board, item))
    action_items.assign_action(
        body=send_board.body,
        agenda_item=item,
        text=f"Print “{edition.title}”.",
        owner_title="Clerk",
        by=send_board.clerk,
    )
    later = making.item(send_board)
    for meeting in (item.meeting, later.meeting):
        making.minutes(send_board, meeting, f"We spoke of {edition.title}.")
    pages = [f"/meetings/{each.meeting_id}/{kind}/" for each in (item, later) for kind in ("minutes", "actions")]
    assert [page for page in pages if "Sam Jones" not in client.get(page).content.decode()] == []

    redaction_actions.withhold(subject=edition, ground=PERSONAL, by=officer)

    assert [page for page in pages if "Sam Jones" in client.get(page).content.decode()] == []
    written = LedgerEntry.objects.filter(action="minutes.written")
    assert all(visibility.PayloadFilter().ground_of(each) for each in written)
    assert not integrity.verify().problems


def test_redaction_follows_item_to_later_agendas(client, officer, send_board):
    """This applies to deferred items, postponed meetings and their papers."""
    put_off = making.item(send_board)
    next_one = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(30), by=send_board.clerk
    )
    redaction_actions.withhold(subject=put_off, part="title", ground=PERSONAL, by=officer)
    making.settle(send_board, making.record(send_board, put_off, Outcome.DEFERRED))
    again = work_programme.add_to_agenda(work_item=WorkItem.objects.get(), meeting=next_one, by=send_board.clerk)
    paper = papers.attach_paper(agenda_item=again, title=SECRET, by=send_board.clerk)
    redaction_actions.withhold(subject=paper, ground=PERSONAL, by=officer)

    last = status.postpone_meeting(
        meeting=next_one, starts_at=timezone.now() + timedelta(60), reason="Snow.", by=send_board.clerk
    )
    papers.publish_papers(meeting=last, by=send_board.clerk)

    shown = client.get(f"/meetings/{last.pk}/").content.decode()
    assert "Part withheld on" in shown
    assert [words for words in (put_off.title, SECRET) if words in shown] == []
    assert not integrity.verify().problems

    on_the_first = Withholding.objects.get(subject=f"agendaitem:{put_off.pk}")
    assert "on all 3 agendas" in LiftForm(about=on_the_first).intro
    redaction_actions.lift(withholding=on_the_first, reason="Nobody is named.", by=officer)

    for meeting in (put_off.meeting, last):
        assert put_off.title in client.get(f"/meetings/{meeting.pk}/").content.decode()
    assert SECRET not in client.get(f"/meetings/{last.pk}/").content.decode()
    assert not integrity.verify().problems


def test_redaction_applies_to_earlier_agendas(client, officer, send_board):
    """The item was deferred, then moved from a cancelled meeting whose papers stay public."""
    put_off = making.item(send_board)
    soon, later = (
        schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now() + timedelta(days), by=send_board.clerk)
        for days in (30, 60)
    )
    making.settle(send_board, making.record(send_board, put_off, Outcome.DEFERRED))
    again = work_programme.add_to_agenda(work_item=WorkItem.objects.get(), meeting=soon, by=send_board.clerk)
    kept = file_actions.store_file(name="letter.txt", data=b"Dear all", by=send_board.clerk)
    papers.attach_paper(agenda_item=again, file=kept, title=SECRET, by=send_board.clerk)
    papers.publish_papers(meeting=soon, by=send_board.clerk)
    status.cancel_meeting(meeting=soon, reason="Snow.", by=send_board.clerk)
    unfinished_business.carry_forward(meeting=soon, onto=later, by=send_board.clerk)
    pages = [f"/meetings/{each.pk}/" for each in (put_off.meeting, soon, later)]
    last = later.agenda.get()

    redaction_actions.withhold(subject=last, part="title", ground=PERSONAL, by=officer)
    redaction_actions.withhold(subject=last.papers.get(), ground=PERSONAL, by=officer)

    shown = [client.get(page).content.decode() for page in pages]
    assert [words for words in (last.title, SECRET) for text in shown if words in text] == []
    assert "on all 3 agendas" in LiftForm(about=Withholding.objects.filter(part="title").first()).intro


@pytest.mark.everyday
def test_withheld_file_and_its_name_are_hidden(client, officer, send_board):
    item = making.item(send_board, held=False)
    meeting = item.meeting
    meeting.starts_at = timezone.now() + timedelta(days=30)
    chain.save_with_entry(meeting, action="meeting.moved", by=BY)
    file = file_actions.store_file(name="letter.txt", data=SECRET.encode(), by=send_board.clerk)
    papers.attach_paper(agenda_item=item, file=file, title="A letter", by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    url = f"/meetings/{meeting.pk}/papers/1/letter.txt"
    listing_urls = f"/meetings/{meeting.pk}/papers/1/", f"/meetings/{meeting.pk}/pack/"
    assert download_status(client, url) == 200
    assert all("letter.txt" in client.get(each).content.decode() for each in listing_urls)

    redaction_actions.withhold(subject=Paper.objects.get(), ground=PERSONAL, by=officer)

    assert client.get(url).status_code == 404
    shown = [client.get(each).content.decode() for each in listing_urls]
    assert not [text for text in shown if "letter.txt" in text or TO_FOLLOW in text]


def test_withheld_name_is_shown_as_seat(client, officer, send_board):
    member = making.member(send_board.body, Seat.COUNCILLOR, "Ann Lee")
    member.public_form = Membership.PublicForm.NAME
    chain.save_with_entry(member, action="membership.named", by=BY)
    assert "Ann Lee" in client.get("/bodies/send-board/").content.decode()

    redaction_actions.withhold(subject=member, ground=PERSONAL, by=officer)

    assert "Ann Lee" not in client.get("/bodies/send-board/").content.decode()
    assert not integrity.verify().problems


def test_seat_label_has_correct_article(officer, send_board, item):
    member = making.member(send_board.body, Seat.NHS, "Ann Lee")
    minutes = minutes_actions.write_minutes(
        meeting=item.meeting, text="It was for Ann Lee to say.", by=send_board.clerk
    )
    redaction_actions.withhold(subject=member, ground=PERSONAL, by=officer)

    with as_the_public():
        read = Minutes.objects.get(pk=minutes.pk).text

    assert read == "It was for an NHS representative to say."
    assert Membership.objects.get(pk=member.pk).public_name == "an NHS representative"


def test_seat_label_is_capitalised_at_line_start(officer, send_board, item):
    member = making.member(send_board.body, Seat.COUNCILLOR, "Ann Lee")
    text = "Ann Lee spoke, and Ann Lee left.\n- Ann Lee: in the room\nApologies: Ann Lee"
    minutes = minutes_actions.write_minutes(meeting=item.meeting, text=text, by=send_board.clerk)
    redaction_actions.withhold(subject=member, ground=PERSONAL, by=officer)

    with as_the_public():
        read = type(minutes).objects.get().text

    assert read == "A councillor spoke, and a councillor left.\n- A councillor: in the room\nApologies: A councillor"


def test_lifting_requires_reason(client, officer, decision):
    withheld = redaction_actions.withhold(subject=decision, ground=PERSONAL, by=officer)
    with raises_code(ActionError, "reason_required"):
        redaction_actions.lift(withholding=withheld, reason=" ", by=officer)

    redaction_actions.lift(withholding=withheld, reason="They agreed.", by=officer)

    assert SECRET in client.get(f"/decisions/{decision.pk}/").content.decode()


@pytest.mark.parametrize(
    ("changed", "code"),
    [
        ({"part": "outcome"}, "unknown_part"),
        ({"ground": "because"}, "ground_required"),
    ],
)
def test_invalid_withholding_is_rejected(officer, decision, changed, code):
    with raises_code(ActionError, code):
        redaction_actions.withhold(**{"subject": decision, "ground": PERSONAL, "by": officer} | changed)

    assert not Withholding.objects.exists()


def test_only_the_monitoring_officer_withholds(send_board, decision):
    with raises_code(ActionError, "not_monitoring_officer"):
        redaction_actions.withhold(subject=decision, ground=PERSONAL, by=send_board.clerk)


def test_withholding_twice_is_rejected(officer, decision):
    redaction_actions.withhold(subject=decision, ground=PERSONAL, by=officer)

    with raises_code(ActionError, "already_withheld"):
        redaction_actions.withhold(subject=decision, ground=PERSONAL, by=officer)


def test_unknown_reference_is_rejected(db):
    with raises_code(ActionError, "unknown_reference"):
        actions.row_of("decision:99")
    with raises_code(ActionError, "unknown_reference"):
        actions.row_of("person:1")


def test_withheld_action_is_hidden_from_action_sheet(client, officer, send_board, decision):
    action = chain.save_with_entry(
        MeetingAction(body=send_board.body, text=f"Ring {SECRET}"), action="action.added", by=BY
    )
    url = f"/meetings/{decision.agenda_item.meeting_id}/actions/"
    assert SECRET in client.get(url).content.decode()

    redaction_actions.withhold(subject=action, ground=PERSONAL, by=officer)

    assert SECRET not in client.get(url).content.decode()
