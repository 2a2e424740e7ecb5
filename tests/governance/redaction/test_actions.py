"""The monitoring officer takes words, files and names from the public in one action; the record stays whole."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.admin.forms.withholding import LiftForm
from governance.audit import integrity
from governance.exceptions import ActionError
from governance.files import actions as file_actions
from governance.ledger import chain, visibility
from governance.meetings.actions import action_items, papers, schedule, work_programme
from governance.meetings.actions import minutes as minutes_actions
from governance.models import LedgerEntry, MeetingAction, Membership, Minutes, Paper, Post, Seat, Withholding, WorkItem
from governance.models.redaction.reader import as_the_public
from governance.redaction import actions as redaction_actions
from governance.redaction import references
from governance.states import Outcome
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.governance import BY

pytestmark = pytest.mark.django_db

SECRET = "Sam Jones of Elm Street"
PERSONAL = Withholding.Ground.PERSONAL


@pytest.fixture(scope="module")
def module_data(module_db):
    """A board has decided on somebody, and there is the monitoring officer."""
    send, officer = making.board("SEND Board"), making.council_officer(Post.MONITORING_OFFICER)
    said = {"wording": f"That {SECRET} be placed.", "reasons": f"{SECRET} needs it."}
    return {"send": send, "officer": officer, "decision": making.record(send, making.item(send), **said)}


@pytest.fixture
def officer(initial_data):
    return initial_data["officer"]


def everything_public(client, decision):
    """All that the public can read that could hold the words of the decision."""
    meeting = decision.agenda_item.meeting_id
    addresses = [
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
    return {address: client.get(address).content.decode() for address in addresses}


def test_a_decision_is_withheld_everywhere_at_once(client, officer, decision):
    assert SECRET in everything_public(client, decision)[f"/decisions/{decision.pk}/"]

    redaction_actions.withhold(subject=decision, ground=PERSONAL, by=officer)

    shown = everything_public(client, decision)
    assert [address for address, text in shown.items() if SECRET in text] == []
    assert "Part withheld on" in shown[f"/decisions/{decision.pk}/"]
    assert "personal data" in shown[f"/decisions/{decision.pk}/"]


def test_one_part_is_withheld_and_the_rest_stays(client, officer, decision):
    redaction_actions.withhold(subject=decision, part="reasons", ground=PERSONAL, by=officer)

    page = client.get(f"/decisions/{decision.pk}/").content.decode()
    assert f"{SECRET} needs it" not in page
    assert f"That {SECRET} be placed" in page


@pytest.mark.slow
def test_a_withheld_text_is_gone_from_its_pages_and_the_chain_still_verifies(client, officer, send_board):
    adopted = making.adopted(send_board, slug="2027", text=SECRET)
    address = "/strategies/send-strategy/2027/"
    assert SECRET in client.get(address).content.decode()

    record = f"/decisions/{adopted.pins.get().decisions.get().pk}.json"
    assert SECRET in client.get(record).json()["exact_text"]["html"]

    redaction_actions.withhold(subject=adopted.pins.get(), ground=PERSONAL, by=officer)

    assert "exact_text" not in client.get(record).json()
    assert SECRET not in client.get(address).content.decode()
    assert "Part withheld on" in client.get(address).content.decode()
    assert not integrity.verify().problems


@pytest.mark.slow
def test_withheld_words_are_known_again_as_html_writes_them(client, officer, send_board):
    """Also in the record that is downloaded."""
    adopted = making.adopted(send_board, slug="2027", text="Sam &amp; Kim Jones of Elm Street")
    adopted.excerpt = "Sam & Kim Jones of Elm Street"
    chain.save_with_entry(adopted, action="edition.described", by=BY)
    decided = f"/decisions/{adopted.pins.get().decisions.get().pk}"
    assert "Elm Street" in client.get(f"{decided}/text/").content.decode()

    redaction_actions.withhold(subject=adopted, part="excerpt", ground=PERSONAL, by=officer)

    assert "<p>Part withheld on" in client.get(f"{decided}/text/").content.decode()
    assert "exact_text" not in client.get(f"{decided}.json").json()


def test_an_edition_that_is_withheld_whole_takes_its_text_with_it(client, officer, send_board):
    """What is pressed on the edition's own page says “All of it”."""
    adopted = making.adopted(send_board, slug="2027", text=SECRET)
    decided = f"/decisions/{adopted.passages.get().submissions.get().decisions.get().pk}/text/"
    assert SECRET in client.get(decided).content.decode()

    withheld = redaction_actions.withhold(subject=adopted, ground=PERSONAL, by=officer)

    pages = ("/strategies/send-strategy/2027/", decided)
    assert [address for address in pages if SECRET in client.get(address).content.decode()] == []
    pinned = LedgerEntry.objects.get(subject=f"pin:{adopted.pins.get().pk}", action="pin.made")
    assert visibility.PayloadFilter().ground_of(pinned)
    assert not integrity.verify().problems

    redaction_actions.lift(withholding=withheld, why="Nobody is named.", by=officer)

    assert SECRET in client.get(decided).content.decode()


@pytest.mark.slow
def test_the_title_of_a_withheld_edition_is_gone_from_what_its_body_wrote(client, officer, send_board, route):
    """From the minutes of the meeting, what was asked for there, and what the body says of it later."""
    edition = making.draft(send_board, titled="Where Sam Jones lives")
    making.submit(edition, route, send_board)
    item = making.item(send_board, making.waiting(edition))
    making.settle(send_board, making.record(send_board, item))
    action_items.assign_action(
        body=send_board.body, agenda_item=item, text=f"Print “{edition.title}”.", owner_title="Clerk", by=send_board.clerk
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


@pytest.mark.slow
def test_what_is_withheld_of_an_item_stays_so_on_the_next_agenda(client, officer, send_board):
    """Whether the item was put off or its meeting was called off; a paper that comes along as well."""
    put_off = making.item(send_board)
    next_one = schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now() + timedelta(30), by=send_board.clerk)
    redaction_actions.withhold(subject=put_off, part="title", ground=PERSONAL, by=officer)
    making.settle(send_board, making.record(send_board, put_off, Outcome.DEFERRED))
    again = work_programme.add_to_agenda(work_item=WorkItem.objects.get(), meeting=next_one, by=send_board.clerk)
    paper = papers.attach_paper(agenda_item=again, title=SECRET, by=send_board.clerk)
    redaction_actions.withhold(subject=paper, ground=PERSONAL, by=officer)

    last = schedule.postpone_meeting(
        meeting=next_one, starts_at=timezone.now() + timedelta(60), reason="Snow.", by=send_board.clerk
    )
    papers.publish_papers(meeting=last, by=send_board.clerk)

    shown = client.get(f"/meetings/{last.pk}/").content.decode()
    assert "Part withheld on" in shown
    assert [words for words in (put_off.title, SECRET) if words in shown] == []
    assert not integrity.verify().problems

    on_the_first = Withholding.objects.get(subject=f"agendaitem:{put_off.pk}")
    assert "on all 3 at once" in LiftForm(about=on_the_first).says
    redaction_actions.lift(withholding=on_the_first, why="Nobody is named.", by=officer)

    for meeting in (put_off.meeting, last):
        assert put_off.title in client.get(f"/meetings/{meeting.pk}/").content.decode()
    assert SECRET not in client.get(f"/meetings/{last.pk}/").content.decode()
    assert not integrity.verify().problems


@pytest.mark.slow
def test_what_is_withheld_of_an_item_is_gone_from_the_agendas_from_which_it_came(client, officer, send_board):
    """Put off by one meeting, and by the next with its papers out: these stay where everyone reads them."""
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
    schedule.cancel_meeting(meeting=soon, reason="Snow.", by=send_board.clerk)
    schedule.carry_forward(meeting=soon, onto=later, by=send_board.clerk)
    pages = [f"/meetings/{each.pk}/" for each in (put_off.meeting, soon, later)]
    last = later.agenda.get()

    redaction_actions.withhold(subject=last, part="title", ground=PERSONAL, by=officer)
    redaction_actions.withhold(subject=last.papers.get(), ground=PERSONAL, by=officer)

    shown = [client.get(page).content.decode() for page in pages]
    assert [words for words in (last.title, SECRET) for text in shown if words in text] == []
    assert "on all 3 at once" in LiftForm(about=Withholding.objects.filter(part="title").first()).says


def test_a_withheld_file_is_at_no_address_and_nobody_reads_its_name(client, officer, send_board):
    item = making.item(send_board, held=False)
    meeting = item.meeting
    meeting.starts_at = timezone.now() + timedelta(days=30)
    chain.save_with_entry(meeting, action="meeting.moved", by=BY)
    kept = file_actions.store_file(name="letter.txt", data=SECRET.encode(), by=send_board.clerk)
    papers.attach_paper(agenda_item=item, file=kept, title="A letter", by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    address = f"/meetings/{meeting.pk}/papers/1/letter.txt"
    told = f"/meetings/{meeting.pk}/papers/1/", f"/meetings/{meeting.pk}/pack/"
    assert client.get(address).status_code == 200
    assert all("letter.txt" in client.get(each).content.decode() for each in told)

    redaction_actions.withhold(subject=Paper.objects.get(), ground=PERSONAL, by=officer)

    assert client.get(address).status_code == 404
    shown = [client.get(each).content.decode() for each in told]
    assert not [text for text in shown if "letter.txt" in text or "to follow" in text]


def test_a_withheld_name_is_read_as_the_seat_alone(client, officer, send_board):
    member = making.member(send_board.body, Seat.COUNCILLOR, "Ann Lee")
    member.public_form = Membership.PublicForm.NAME
    chain.save_with_entry(member, action="membership.named", by=BY)
    assert "Ann Lee" in client.get("/bodies/send-board/").content.decode()

    redaction_actions.withhold(subject=member, ground=PERSONAL, by=officer)

    assert "Ann Lee" not in client.get("/bodies/send-board/").content.decode()
    assert not integrity.verify().problems


def test_a_withheld_name_is_read_with_the_article_of_its_seat(officer, send_board, item):
    member = making.member(send_board.body, Seat.NHS, "Ann Lee")
    minutes = minutes_actions.write_minutes(meeting=item.meeting, text="It was for Ann Lee to say.", by=send_board.clerk)
    redaction_actions.withhold(subject=member, ground=PERSONAL, by=officer)

    with as_the_public():
        read = Minutes.objects.get(pk=minutes.pk).text

    assert read == "It was for an NHS representative to say."
    assert Membership.objects.get(pk=member.pk).public_name == "an NHS representative"


def test_a_withheld_name_is_read_with_a_capital_where_a_line_begins(officer, send_board, item):
    member = making.member(send_board.body, Seat.COUNCILLOR, "Ann Lee")
    said = "Ann Lee spoke, and Ann Lee left.\n- Ann Lee: in the room\nApologies: Ann Lee"
    minutes = minutes_actions.write_minutes(meeting=item.meeting, text=said, by=send_board.clerk)
    redaction_actions.withhold(subject=member, ground=PERSONAL, by=officer)

    with as_the_public():
        read = type(minutes).objects.get().text

    assert read == "A councillor spoke, and a councillor left.\n- A councillor: in the room\nApologies: A councillor"


def test_what_is_withheld_is_given_back_with_a_reason(client, officer, decision):
    withheld = redaction_actions.withhold(subject=decision, ground=PERSONAL, by=officer)
    with raises_code(ActionError, "reason_required"):
        redaction_actions.lift(withholding=withheld, why=" ", by=officer)

    redaction_actions.lift(withholding=withheld, why="They agreed.", by=officer)

    assert SECRET in client.get(f"/decisions/{decision.pk}/").content.decode()


@pytest.mark.parametrize(
    ("changed", "because"),
    [
        ({"part": "outcome"}, "no field “outcome”"),
        ({"ground": "because"}, "Enter the ground"),
    ],
)
def test_a_withholding_is_refused_with_what_to_do(officer, decision, changed, because):
    with pytest.raises(ActionError, match=because):
        redaction_actions.withhold(**{"subject": decision, "ground": PERSONAL, "by": officer} | changed)

    assert not Withholding.objects.exists()


def test_only_the_monitoring_officer_withholds(send_board, decision):
    with raises_code(ActionError, "not_monitoring_officer"):
        redaction_actions.withhold(subject=decision, ground=PERSONAL, by=send_board.clerk)


def test_twice_is_refused(officer, decision):
    redaction_actions.withhold(subject=decision, ground=PERSONAL, by=officer)

    with raises_code(ActionError, "already_withheld"):
        redaction_actions.withhold(subject=decision, ground=PERSONAL, by=officer)


def test_a_reference_that_is_not_there_is_refused(db):
    with pytest.raises(ActionError, match="There is no record “decision:99”"):
        references.row_of("decision:99")
    with pytest.raises(ActionError, match="There is no record “person:1”"):
        references.row_of("person:1")


def test_an_action_withheld_is_gone_from_the_action_sheet(client, officer, send_board, decision):
    action = chain.save_with_entry(MeetingAction(body=send_board.body, text=f"Ring {SECRET}"), action="action.added", by=BY)
    address = f"/meetings/{decision.agenda_item.meeting_id}/actions/"
    assert SECRET in client.get(address).content.decode()

    redaction_actions.withhold(subject=action, ground=PERSONAL, by=officer)

    assert SECRET not in client.get(address).content.decode()
