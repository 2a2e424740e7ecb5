"""Changes to people, accounts, bodies, routes and stages are audited."""

import io
import json
from datetime import timedelta

import pytest
from django.contrib.auth import get_user_model
from django.core.management import call_command
from django.utils import timezone

from governance.audit import integrity, timeline
from governance.bodies.actions import appointments, memberships, registers
from governance.exceptions import ActionError
from governance.meetings.actions import schedule
from governance.meetings.minutes.exports import minutes
from governance.models import Body, Decision, LedgerEntry, LegalKind, Meeting, Person, Post, RouteStage, Seat
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


def ledger_entries(row) -> list[tuple[str, str]]:
    entries = LedgerEntry.objects.filter(subject=f"{row._meta.model_name}:{row.pk}").order_by("seq")
    return list(entries.values_list("actor", "action"))


def account(name: str):
    return get_user_model().objects.create_user(f"{name}@example.org")


def test_register_changes_are_audited_with_actor(send_board, wellbeing):
    along = making.route(send_board, wellbeing)
    stage = along.stages.first()

    stage.effective_after_days = 5
    registers.save_record(row=stage, by=send_board.clerk)

    assert ledger_entries(send_board.body)[0] == ("command:tests", "body.entered")
    assert ledger_entries(send_board.clerk)[0] == ("command:tests", "person.entered")
    assert ledger_entries(along) == [("command:tests", "route.entered")]
    assert ledger_entries(stage) == [
        ("command:tests", "routestage.entered"),
        (f"person:{send_board.clerk.pk}", "routestage.changed"),
    ]
    line = timeline.of_record(along)[-1]
    assert [change.sentence for change in line.changes] == ["days until it takes effect: from “0” to “5”"]
    assert integrity.verify().is_whole


def test_ledger_holds_no_name_or_account(send_board):
    person = registers.save_record(
        row=Person(name="Asha Nurse", organisation="An NHS trust", email="Asha@example.org", user=account("asha")),
        by=making.BY,
    )

    payload = LedgerEntry.objects.get(subject=f"person:{person.pk}").payload.canonical

    row = json.loads(payload)["row"]
    assert set(row) == {"id", "name", "organisation", "email", "user_id"}
    assert all(set(row[column]) == {"salted"} for column in ("name", "organisation", "email", "user_id"))
    assert "Asha" not in payload
    assert person.salt not in payload


def test_same_name_has_different_digests(send_board):
    first, second = (registers.save_record(row=Person(name="Asha Nurse"), by=making.BY) for _ in range(2))

    names = [
        json.loads(LedgerEntry.objects.get(subject=f"person:{each.pk}").payload.canonical)["row"]["name"]
        for each in (first, second)
    ]
    assert names[0] != names[1]


def test_change_rotates_salt(send_board):
    before = send_board.clerk.salt
    send_board.clerk.name = "Name erased"

    registers.save_record(row=send_board.clerk, by=making.BY)

    assert Person.objects.get(pk=send_board.clerk.pk).salt != before


def test_other_clerk_cannot_edit_body_or_route(send_board, wellbeing):
    along = making.route(send_board)
    stage = along.stages.get()
    send_board.body.official_record = Body.OfficialRecord.ELSEWHERE
    stage.accepts = ["noted"]

    for row in (
        send_board.body,
        along,
        stage,
        RouteStage(route=along, number=2, body=wellbeing.body, accepts=["noted"]),
    ):
        with raises_code(ActionError, "not_clerk"):
            registers.save_record(row=row, by=wellbeing.clerk)

    assert Body.objects.get(pk=send_board.body.pk).official_record == Body.OfficialRecord.HERE
    assert integrity.verify().is_whole


def test_linked_account_cannot_be_replaced(send_board):
    send_board.chair.user = account("another")

    with raises_code(ActionError, "account_already_linked"):
        registers.save_record(row=send_board.chair, by=send_board.clerk)


def test_clerk_cannot_link_account_to_council_wide_post(send_board, monitoring):
    monitoring.user.delete()
    monitoring.refresh_from_db()
    monitoring.user = account("friend")

    with raises_code(ActionError, "account_for_council_wide_post"):
        registers.save_record(row=monitoring, by=send_board.clerk)


def test_deleting_account_unlinks_person_and_is_audited(send_board):
    user = send_board.chair.user

    user.delete()

    assert Person.objects.get(pk=send_board.chair.pk).user is None
    assert ledger_entries(send_board.chair)[-1] == ("system:accounts", "person.account_deleted")
    assert integrity.verify().is_whole


def test_appoint_command_creates_person_and_body():
    user = account("first")

    call_command("appoint", user.email, "--body", "Schools Forum", stdout=io.StringIO())

    assert ledger_entries(Person.objects.get(user=user)) == [("command:appoint", "person.entered")]
    assert ledger_entries(Body.objects.get()) == [("command:appoint", "body.entered")]


def rename_body(board: making.Board, name: str, **options: bool) -> Body:
    body = Body.objects.get(pk=board.body.pk)
    body.name = name
    return registers.save_record(row=body, by=board.clerk, **options)


def test_past_business_keeps_former_body_name(client, send_board):
    item = making.item(send_board, days_ago=7)
    making.settle(send_board, making.record(send_board, item))
    rename_body(send_board, "Inclusion Board")
    next_one = schedule.schedule_meeting(
        body=send_board.body, starts_at=making.recent_start_time() + timedelta(days=7), by=send_board.clerk
    )

    decision, meeting = Decision.records.get(), Meeting.objects.get(pk=item.meeting_id)
    assert str(decision).startswith("SEND Board: ")
    assert str(meeting).startswith("SEND Board, ")
    assert minutes.minutes(meeting).subtitle.startswith("SEND Board, ")
    assert str(Meeting.objects.get(pk=next_one.pk)).startswith("Inclusion Board, ")
    for url in ("/decisions/", "/decisions.csv", "/decisions.json", f"/meetings/{meeting.pk}/"):
        assert "SEND Board" in client.get(url).content.decode(), url
    assert "Board’s current name" in client.get(f"/meetings/{meeting.pk}/").content.decode()
    assert "SEND Board, until " in client.get(f"/bodies/{send_board.body.slug}/").content.decode()
    assert registers.get_or_create_body(name="SEND Board", by=making.BY) == send_board.body
    record = officers.signed_in(send_board.clerk, role="Governance officer").get(
        f"/admin/governance/records/body/{send_board.body.pk}/"
    )
    assert f"SEND Board, {timezone.localdate()}" in officers.text(record)
    assert integrity.verify().is_whole


def test_find_body_ignores_case_and_uses_unique_former_name(send_board, wellbeing):
    rename_body(send_board, "Inclusion Board")

    assert {registers.find_body(name) for name in ("INCLUSION board", "Send Board")} == {send_board.body}
    assert registers.get_or_create_body(name="send board", by=making.BY) == send_board.body
    call_command("appoint", send_board.clerk.user.email, "--body", "send board", post=Post.CLERK, end=True)
    assert send_board.clerk.appointments.get().valid_to == timezone.localdate()
    wellbeing.body.former_names = Body.objects.get(pk=send_board.body.pk).former_names
    making.save_without_ledger(wellbeing.body)
    assert registers.find_body("SEND Board") is None


def test_old_body_url_redirects(client, send_board):
    body, before = send_board.body, send_board.body.slug
    body.slug = "inclusion-board"
    registers.save_record(row=body, by=send_board.clerk)

    assert client.get(f"/bodies/{before}/").headers["Location"] == "/bodies/inclusion-board/"
    assert client.get("/bodies/none/").status_code == 404


def test_spelling_correction_applies_to_past_business(send_board):
    decision = making.record(send_board, making.item(send_board, days_ago=7))

    rename_body(send_board, "SEND Partnership Board", is_respelt=True)

    assert Decision.records.get(pk=decision.pk).body_name == "SEND Partnership Board"


def test_linking_an_account_needs_the_right_to_grant_every_seat(send_board, wellbeing):
    member = making.member(wellbeing.body, Seat.PARENT_CARER, "Robin Vale").person
    seat = {"person": member, "seat": Seat.PARENT_CARER, "valid_from": making.LONG_AGO}
    memberships.seat_member(body=send_board.body, by=send_board.clerk, **seat)
    member.user = account("robin")

    with raises_code(ActionError, "account_for_other_body"):
        registers.save_record(row=member, by=send_board.clerk)

    appointments.appoint(
        person=send_board.clerk, body=wellbeing.body, post=Post.CLERK, valid_from=making.LONG_AGO, by=making.BY
    )
    registers.save_record(row=member, by=send_board.clerk)
    assert Person.objects.get(user=member.user) == member


def test_lists_offer_exactly_the_rows_that_can_be_edited(send_board, wellbeing, monitoring):
    unclerked = making.board("Schools Forum", seats=[Seat.SCHOOL])
    registers.unlink_account(user=unclerked.clerk.user, by=making.BY)
    external = registers.save_record(
        row=Body(name="Cabinet", slug="cabinet", official_record=Body.OfficialRecord.EXTERNAL), by=making.BY
    )
    making.member(external, Seat.COUNCILLOR, "Cabinet Member")
    committee = making.board("Audit Committee", kind=LegalKind.COUNCIL_COMMITTEE)
    making.person("Newcomer")

    for by in (send_board.clerk, wellbeing.lead, committee.clerk, monitoring):
        for model in (Person, Body):
            allowed = {row for row in model.objects.all() if not registers.validate_can_edit(row=row, by=by)}
            assert set(registers.get_editable(model, by)) == allowed
