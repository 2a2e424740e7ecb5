"""Authority and quorum rest on dated rows; nobody gives themselves a post."""

import re
from datetime import date, time, timedelta

import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone

from governance import permissions
from governance.admin.dashboard import todo
from governance.bodies.actions import appointments, registers
from governance.exceptions import ActionError
from governance.models import LegalKind, Post, Seat, Terms
from governance.rules import terms_of_reference as terms_of_bodies
from tests.errors import raises_code
from tests.factories.governance import BY, LONG_AGO, attend, board, item, member, person, record, settle
from tests.governance.support.rejections import refused


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.mark.parametrize(("days", "holds"), [(-1, False), (0, True), (9, True), (10, True), (11, False)])
def test_a_post_is_held_from_its_first_day_to_its_last(send_board, days, holds):
    first, deputy = timezone.localdate(), person("Deputy")
    appointments.appoint(
        person=deputy,
        body=send_board.body,
        post=Post.CHAIR,
        valid_from=first,
        valid_to=first + timedelta(days=10),
        by=BY,
    )
    day = first + timedelta(days=days)

    assert permissions.holds(deputy, post=Post.CHAIR, body=send_board.body, on=day) is holds
    assert (deputy in permissions.holders(post=Post.CHAIR, body=send_board.body, on=day)) is holds


def test_nobody_appoints_themselves(send_board):
    with raises_code(ActionError, "self_appointment"):
        appointments.appoint(person=send_board.clerk, body=send_board.body, post=Post.CHAIR, valid_from=LONG_AGO, by=send_board.clerk)


def test_the_clerk_of_another_body_gives_themselves_no_seat_on_one_that_has_no_clerk(send_board):
    """They would read what it takes in private."""
    body = registers.get_or_create_body(name="Schools Forum", by=BY)
    seat = {"body": body, "seat": Seat.SCHOOL, "valid_from": LONG_AGO, "by": send_board.clerk}
    another = appointments.seat_member(person=person("A head teacher"), **seat)

    with raises_code(ActionError, "self_membership"):
        appointments.seat_member(person=send_board.clerk, **seat)
    with raises_code(ActionError, "self_membership"):
        appointments.reassign(held=another, person=send_board.clerk, by=send_board.clerk)


def test_a_body_whose_only_clerk_left_is_given_another_by_the_clerk_of_any_body(send_board, wellbeing):
    def asked():
        return [each.subject for each in todo.get_tasks(wellbeing.clerk) if each.sentence.startswith("Appoint a clerk")]

    today = {"on": timezone.localdate(), "by": wellbeing.clerk}
    assert asked() == []
    refused("not_clerk", appointments.end, dated=send_board.chair.appointments.get(), **today)

    send_board.clerk.user.is_active = False
    send_board.clerk.user.save()

    assert asked() == [send_board.body]
    newcomer = person("Newcomer", signs_in=True)
    appointments.appoint(
        person=newcomer, body=send_board.body, post=Post.CLERK, valid_from=timezone.localdate(), by=wellbeing.clerk
    )
    assert asked() == []
    refused("not_clerk", appointments.end, dated=send_board.chair.appointments.get(), **today)


def test_an_end_before_the_beginning_is_refused(send_board):
    with pytest.raises(ActionError, match="on or after the start date"):
        appointments.appoint(
            person=person("Deputy"),
            body=send_board.body,
            post=Post.CHAIR,
            valid_from=date(2026, 2, 1),
            valid_to=date(2026, 1, 1),
            by=BY,
        )


def test_terms_follow_one_another(send_board):
    again = {"body": send_board.body, "legal_kind": LegalKind.PARTNERSHIP, "by": BY}
    today = timezone.localdate()
    with raises_code(ActionError, "terms_overlap"):
        appointments.agree_terms(**again, valid_from=today)

    appointments.end(dated=send_board.body.terms.get(), on=today - timedelta(days=1), by=BY)

    assert appointments.agree_terms(**again, valid_from=today).quorum == Terms.Quorum.NOT_RECORDED


def test_a_quorum_rule_can_be_computed(send_board):
    with raises_code(ActionError, "quorum_minimum_required"):
        appointments.agree_terms(
            body=send_board.body,
            legal_kind=LegalKind.PARTNERSHIP,
            quorum_setting=Terms.Quorum.RULE,
            quorum_rule={},
            valid_from=date(2010, 1, 1),
            valid_to=date(2010, 12, 31),
            by=BY,
        )


def test_what_has_ended_stays_ended(send_board):
    post = send_board.chair.appointments.get()
    yesterday = timezone.localdate() - timedelta(days=1)
    appointments.end(dated=post, on=yesterday, by=BY)

    with raises_code(ActionError, "already_ended"):
        appointments.end(dated=post, on=timezone.localdate(), by=BY)


def test_what_was_decided_under_terms_or_by_who_came_in_a_seat_lets_neither_end_before(send_board):
    """Else an open call-in would lose its time, and who came would be listed as a stranger."""
    today, seat = timezone.localdate(), member(send_board.body, Seat.NHS, "Ada")
    agenda_item = item(send_board, days_ago=1)
    attend(agenda_item, send_board.clerk, seat)
    settle(send_board, record(send_board, agenda_item))
    the_day_before = today - timedelta(days=2)

    with raises_code(ActionError, "end_before_decision"):
        appointments.end(dated=send_board.body.terms.get(), on=the_day_before, by=BY)
    with raises_code(ActionError, "end_before_attendance"):
        appointments.end(dated=seat, on=the_day_before, by=BY)

    for dated in (send_board.body.terms.get(), seat):
        appointments.end(dated=dated, on=today - timedelta(days=1), by=BY)


def in_force_from_now(body, **terms):
    """Other terms from today on."""
    today = timezone.localdate()
    appointments.end(dated=body.terms.get(), on=today - timedelta(days=1), by=BY)
    usual = {"legal_kind": LegalKind.PARTNERSHIP, "valid_from": today, "by": BY}
    return appointments.agree_terms(body=body, **usual | terms)


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("rule", "said"),
    [
        ({"at_least": 3}, "has 2 members with a vote, so 3 can never be present"),
        (
            {"at_least": 2, "among_them": [{"seat": "school", "at_least": 1}]},
            "0 with the seat “school or setting leader”",
        ),
        ({"at_least": 2, "among_them": [{"seat": "nhs", "at_least": 1}]}, ""),
    ],
)
def test_a_quorum_that_nobody_can_meet_is_refused(rule, said):
    body = board("Schools Forum", seats=(Seat.NHS, Seat.COUNCILLOR)).body
    told = {"quorum_setting": Terms.Quorum.RULE, "quorum_rule": rule}

    if said:
        with pytest.raises(ActionError, match=re.escape(said)):
            in_force_from_now(body, **told)
    else:
        assert in_force_from_now(body, **told).quorum_rule == rule


def test_a_quorum_is_compared_with_the_seats_of_today_though_its_terms_are_older(send_board):
    appointments.seat_member(
        person=person("A member"), body=send_board.body, seat=Seat.NHS, valid_from=timezone.localdate(), by=BY
    )
    since = timezone.localdate() - timedelta(days=700)
    appointments.end(dated=send_board.body.terms.get(), on=since - timedelta(days=1), by=BY)

    with pytest.raises(ActionError, match="so 70 can never be present"):
        appointments.agree_terms(
            body=send_board.body,
            legal_kind=LegalKind.PARTNERSHIP,
            quorum_setting=Terms.Quorum.RULE,
            quorum_rule={"at_least": 70},
            valid_from=since,
            by=BY,
        )


@pytest.mark.parametrize(
    ("terms", "said"),
    [
        ({"call_in_days": 5}, "call_in_not_applicable"),
        ({"call_in_until": time(16)}, "call_in_days_required"),
        ({"legal_kind": LegalKind.INDIVIDUAL_MEMBER, "casting_vote": True}, "casting_vote_not_applicable"),
        ({"legal_kind": LegalKind.EXECUTIVE, "call_in_days": 5, "call_in_until": time(16)}, ""),
        ({"casting_vote": True, "substitutes": True}, ""),
    ],
)
def test_terms_give_a_body_nothing_that_its_kind_does_not_have(send_board, terms, said):
    if said:
        with raises_code(ActionError, said):
            in_force_from_now(send_board.body, **terms)
    else:
        assert in_force_from_now(send_board.body, **terms)


def test_nobody_holds_the_same_seat_twice_at_a_time(send_board):
    seat = {"person": person("A member"), "body": send_board.body, "by": BY}
    first = appointments.seat_member(**seat, seat=Seat.NHS, valid_from=LONG_AGO)
    with raises_code(ActionError, "membership_overlap"):
        appointments.seat_member(**seat, seat=Seat.NHS, valid_from=timezone.localdate())

    appointments.seat_member(**seat, seat=Seat.PARENT_CARER, valid_from=timezone.localdate())
    appointments.end(dated=first, on=timezone.localdate() - timedelta(days=1), by=BY)

    assert appointments.seat_member(**seat, seat=Seat.NHS, valid_from=timezone.localdate())


def test_nobody_holds_the_same_post_twice_at_a_time(send_board):
    told = {"person": person("Deputy"), "body": send_board.body, "post": Post.VICE_CHAIR, "by": BY}
    first = appointments.appoint(valid_from=LONG_AGO, **told)

    with raises_code(ActionError, "appointment_overlap"):
        appointments.appoint(valid_from=timezone.localdate(), **told)

    appointments.end(dated=first, on=timezone.localdate(), by=BY)
    assert appointments.appoint(valid_from=timezone.localdate() + timedelta(days=1), **told)


def test_every_kind_of_body_has_its_powers():
    assert set(terms_of_bodies.BY_KIND) == set(LegalKind)


@pytest.mark.django_db
def test_what_a_body_may_do_follows_from_its_kind_on_the_day():
    health = board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE).body
    today, yesterday = timezone.localdate(), timezone.localdate() - timedelta(days=1)
    in_force_from_now(health, legal_kind=LegalKind.PARTNERSHIP)

    assert terms_of_bodies.powers(health, yesterday).in_the_room_only
    assert not terms_of_bodies.powers(health, today).in_the_room_only
    assert "binds no organisation" in terms_of_bodies.powers(health, today).binding


def test_the_command_appoints_a_monitoring_officer_for_the_whole_council(db, capsys):
    officer = person("Mona", signs_in=True)

    call_command("appoint", officer.user.email, post=Post.MONITORING_OFFICER)
    call_command("appoint", officer.user.email, post=Post.MONITORING_OFFICER)

    assert officer.appointments.get().body is None
    assert capsys.readouterr().out.splitlines() == [
        "Mona is monitoring officer of the council from today.",
        "Mona is monitoring officer of the council already.",
    ]


def test_no_clerk_ends_a_post_of_the_whole_council_and_the_command_does(send_board, monitoring):
    held = monitoring.appointments.get()
    with raises_code(ActionError, "council_wide_post"):
        appointments.end(dated=held, on=timezone.localdate(), by=send_board.clerk)

    call_command("appoint", monitoring.user.email, post=Post.MONITORING_OFFICER, end=True)

    held.refresh_from_db()
    assert held.valid_to == timezone.localdate()


@pytest.mark.parametrize(
    ("told", "because"),
    [
        ({"post": Post.CLERK}, "Say with --body"),
        ({"post": Post.MONITORING_OFFICER, "body": "Board"}, "leave --body out"),
    ],
)
def test_the_command_says_when_a_body_is_missing_or_too_much(db, told, because):
    with pytest.raises(CommandError, match=because):
        call_command("appoint", person("Mona", signs_in=True).user.email, **told)
