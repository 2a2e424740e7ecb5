"""Who may act is itself on the record: people and their accounts, bodies, routes and their stages."""

import io
import json
from datetime import timedelta

import pytest
from django.contrib.auth import get_user_model
from django.core.management import call_command
from django.utils import timezone

from governance.audit import integrity, timeline
from governance.bodies.actions import registers
from governance.exceptions import ActionError
from governance.exports import minutes
from governance.meetings.actions import schedule
from governance.models import Body, Decision, LedgerEntry, Meeting, Person, Post, RouteStage
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


def entered(row) -> list[tuple[str, str]]:
    found = LedgerEntry.objects.filter(subject=f"{row._meta.model_name}:{row.pk}").order_by("seq")
    return list(found.values_list("actor", "action"))


def account(name: str):
    return get_user_model().objects.create_user(f"{name}@example.org")


def test_each_row_that_decides_who_may_act_is_entered_with_who_did_it(send_board, wellbeing):
    along = making.route(send_board, wellbeing)
    stage = along.stages.first()

    stage.effective_after_days = 5
    registers.save_record(row=stage, by=send_board.clerk, why="The terms of the board say so.")

    assert entered(send_board.body)[0] == ("command:tests", "body.entered")
    assert entered(send_board.clerk)[0] == ("command:tests", "person.entered")
    assert entered(along) == [("command:tests", "route.entered")]
    assert entered(stage) == [
        ("command:tests", "routestage.entered"),
        (f"person:{send_board.clerk.pk}", "routestage.changed"),
    ]
    line = timeline.of_record(along)[-1]
    assert line.why == "The terms of the board say so."
    assert [change.sentence for change in line.changes] == ["days until it takes effect: from “0” to “5”"]
    assert integrity.verify().is_whole


def test_the_chain_and_its_payloads_hold_no_name_and_no_account(send_board):
    person = registers.save_record(
        row=Person(name="Asha Nurse", organisation="An NHS trust", user=account("asha")), by=making.BY
    )

    payload = LedgerEntry.objects.get(subject=f"person:{person.pk}").payload.canonical

    row = json.loads(payload)["row"]
    assert set(row) == {"id", "name", "organisation", "user_id"}
    assert all(set(row[column]) == {"salted"} for column in ("name", "organisation", "user_id"))
    assert "Asha" not in payload
    assert person.salt not in payload


def test_the_same_name_entered_twice_looks_like_two(send_board):
    first, second = (registers.save_record(row=Person(name="Asha Nurse"), by=making.BY) for _ in range(2))

    names = [
        json.loads(LedgerEntry.objects.get(subject=f"person:{each.pk}").payload.canonical)["row"]["name"]
        for each in (first, second)
    ]
    assert names[0] != names[1]


def test_a_change_takes_another_salt_so_that_an_erased_name_cannot_be_guessed_from_the_chain(send_board):
    before = send_board.clerk.salt
    send_board.clerk.name = "Name erased"

    registers.save_record(row=send_board.clerk, by=making.BY)

    assert Person.objects.get(pk=send_board.clerk.pk).salt != before


def test_the_clerk_of_another_body_changes_neither_a_body_nor_its_route(send_board, wellbeing):
    along = making.route(send_board)
    stage = along.stages.get()
    send_board.body.official_record = Body.OfficialRecord.ELSEWHERE
    stage.accepts = ["noted"]

    for row in (send_board.body, along, stage, RouteStage(route=along, number=2, body=wellbeing.body, accepts=["noted"])):
        with raises_code(ActionError, "not_clerk"):
            registers.save_record(row=row, by=wellbeing.clerk)

    assert Body.objects.get(pk=send_board.body.pk).official_record == Body.OfficialRecord.HERE
    assert integrity.verify().is_whole


def test_nobody_takes_the_place_of_who_holds_a_post(send_board):
    send_board.chair.user = account("another")

    with raises_code(ActionError, "account_already_linked"):
        registers.save_record(row=send_board.chair, by=send_board.clerk)


def test_no_clerk_gives_an_account_the_posts_of_the_whole_council(send_board, monitoring):
    monitoring.user.delete()
    monitoring.refresh_from_db()
    monitoring.user = account("friend")

    with raises_code(ActionError, "account_for_council_wide_post"):
        registers.save_record(row=monitoring, by=send_board.clerk)


def test_who_loses_an_account_acts_no_more_and_the_ledger_says_so(send_board):
    user = send_board.chair.user

    user.delete()

    assert Person.objects.get(pk=send_board.chair.pk).user is None
    assert entered(send_board.chair)[-1] == ("system:accounts", "person.account_deleted")
    assert integrity.verify().is_whole


def test_appointing_the_first_clerk_enters_the_person_and_the_body():
    user = account("first")

    call_command("appoint", user.email, "--body", "Schools Forum", stdout=io.StringIO())

    assert entered(Person.objects.get(user=user)) == [("command:appoint", "person.entered")]
    assert entered(Body.objects.get()) == [("command:appoint", "body.entered")]


def renamed(board: making.Board, name: str, **said: bool) -> Body:
    body = Body.objects.get(pk=board.body.pk)
    body.name = name
    return registers.save_record(row=body, by=board.clerk, **said)


@pytest.mark.slow
def test_what_a_body_did_goes_on_under_the_name_it_had(client, send_board):
    item = making.item(send_board, days_ago=7)
    making.settle(send_board, making.record(send_board, item))
    renamed(send_board, "Inclusion Board")
    next_one = schedule.schedule_meeting(body=send_board.body, starts_at=making.begun() + timedelta(days=7), by=send_board.clerk)

    decision, meeting = Decision.objects.get(), Meeting.objects.get(pk=item.meeting_id)
    assert str(decision).startswith("SEND Board: ")
    assert str(meeting).startswith("SEND Board, ")
    assert minutes.minutes(meeting).subtitle.startswith("SEND Board, ")
    assert str(Meeting.objects.get(pk=next_one.pk)).startswith("Inclusion Board, ")
    for address in ("/decisions/", "/decisions.csv", "/decisions.json", f"/meetings/{meeting.pk}/"):
        assert "SEND Board" in client.get(address).content.decode(), address
    assert "The body is now called" in client.get(f"/meetings/{meeting.pk}/").content.decode()
    assert "SEND Board, until " in client.get(f"/bodies/{send_board.body.slug}/").content.decode()
    assert registers.get_or_create_body(name="SEND Board", by=making.BY) == send_board.body
    record = officers.signed_in(send_board.clerk, role="Governance officer").get(
        f"/admin/governance/records/body/{send_board.body.pk}/"
    )
    assert f"SEND Board, {timezone.localdate()}" in officers.text(record)
    assert integrity.verify().is_whole


def test_a_body_is_found_however_its_name_is_written_and_by_one_that_it_alone_had(send_board, wellbeing):
    renamed(send_board, "Inclusion Board")

    assert {registers.find_body(name) for name in ("INCLUSION board", "Send Board")} == {send_board.body}
    assert registers.get_or_create_body(name="send board", by=making.BY) == send_board.body
    call_command("appoint", send_board.clerk.user.email, "--body", "send board", post=Post.CLERK, end=True)
    assert send_board.clerk.appointments.get().valid_to == timezone.localdate()
    wellbeing.body.former_names = Body.objects.get(pk=send_board.body.pk).former_names
    making.slip_in(wellbeing.body)
    assert registers.find_body("SEND Board") is None


def test_an_address_that_a_body_had_leads_to_the_one_it_has(client, send_board):
    body, before = send_board.body, send_board.body.slug
    body.slug = "inclusion-board"
    registers.save_record(row=body, by=send_board.clerk)

    assert client.get(f"/bodies/{before}/").headers["Location"] == "/bodies/inclusion-board/"
    assert client.get("/bodies/none/").status_code == 404


def test_a_name_that_was_only_spelt_wrong_is_put_right_everywhere(send_board):
    decision = making.record(send_board, making.item(send_board, days_ago=7))

    renamed(send_board, "SEND Partnership Board", is_respelt=True)

    assert Decision.objects.get(pk=decision.pk).body_name == "SEND Partnership Board"
