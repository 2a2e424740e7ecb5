"""Terms of reference, appointments and seats."""

from datetime import date, time, timedelta

import pytest
from django.core.management import CommandError, call_command
from django.utils import timezone

from governance.bodies.actions import appointments, memberships, registers
from governance.bodies.actions import terms as terms_actions
from governance.core import permissions
from governance.exceptions import ActionError
from governance.models import LegalKind, Post, Seat, Terms
from governance.rules import terms_of_reference as terms_of_bodies
from tests.errors import raises_code
from tests.factories.governance import BY, LONG_AGO, attend, board, item, member, person, record, settle
from tests.governance.support import todo
from tests.governance.support.rejections import assert_rejected


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.mark.parametrize(("days", "holds"), [(-1, False), (0, True), (9, True), (10, True), (11, False)])
def test_appointment_dates_are_inclusive(send_board, days, holds):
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


def test_self_appointment_is_rejected(send_board):
    with raises_code(ActionError, "self_appointment"):
        appointments.appoint(
            person=send_board.clerk, body=send_board.body, post=Post.CHAIR, valid_from=LONG_AGO, by=send_board.clerk
        )


def test_other_clerk_cannot_add_themselves_to_body_without_clerk(send_board):
    """A seat would let them read the body's private items."""
    body = registers.get_or_create_body(name="Schools Forum", by=BY)
    seat = {"body": body, "seat": Seat.SCHOOL, "valid_from": LONG_AGO, "by": send_board.clerk}
    another = memberships.seat_member(person=person("A head teacher"), **seat)

    with raises_code(ActionError, "self_membership"):
        memberships.seat_member(person=send_board.clerk, **seat)
    with raises_code(ActionError, "self_membership"):
        appointments.reassign(held=another, person=send_board.clerk, by=send_board.clerk)


def test_any_clerk_can_appoint_when_body_has_no_clerk(send_board, wellbeing):
    def bodies_needing_clerk():
        return [each.subject for each in todo.get_tasks(wellbeing.clerk) if each.sentence.startswith("Appoint a clerk")]

    today = {"on": timezone.localdate(), "by": wellbeing.clerk}
    assert bodies_needing_clerk() == []
    assert_rejected("not_clerk", appointments.end, dated=send_board.chair.appointments.get(), **today)

    send_board.clerk.user.is_active = False
    send_board.clerk.user.save()

    assert bodies_needing_clerk() == [send_board.body]
    newcomer = person("Newcomer", signs_in=True)
    appointments.appoint(
        person=newcomer, body=send_board.body, post=Post.CLERK, valid_from=timezone.localdate(), by=wellbeing.clerk
    )
    assert bodies_needing_clerk() == []
    assert_rejected("not_clerk", appointments.end, dated=send_board.chair.appointments.get(), **today)


def test_end_before_start_is_rejected(send_board):
    with raises_code(ActionError, "end_before_start"):
        appointments.appoint(
            person=person("Deputy"),
            body=send_board.body,
            post=Post.CHAIR,
            valid_from=date(2026, 2, 1),
            valid_to=date(2026, 1, 1),
            by=BY,
        )


def test_terms_cannot_overlap(send_board):
    again = {"body": send_board.body, "legal_kind": LegalKind.PARTNERSHIP, "by": BY}
    today = timezone.localdate()
    with raises_code(ActionError, "terms_overlap"):
        terms_actions.agree_terms(**again, valid_from=today)

    appointments.end(dated=send_board.body.terms.get(), on=today - timedelta(days=1), by=BY)

    assert terms_actions.agree_terms(**again, valid_from=today).quorum == Terms.Quorum.NOT_RECORDED


def test_quorum_rule_must_be_well_formed(send_board):
    with raises_code(ActionError, "quorum_minimum_required"):
        terms_actions.agree_terms(
            body=send_board.body,
            legal_kind=LegalKind.PARTNERSHIP,
            quorum_setting=Terms.Quorum.RULE,
            quorum_rule={},
            valid_from=date(2010, 1, 1),
            valid_to=date(2010, 12, 31),
            by=BY,
        )


def test_ended_appointment_cannot_be_ended_again(send_board):
    post = send_board.chair.appointments.get()
    yesterday = timezone.localdate() - timedelta(days=1)
    appointments.end(dated=post, on=yesterday, by=BY)

    with raises_code(ActionError, "already_ended"):
        appointments.end(dated=post, on=timezone.localdate(), by=BY)


def test_end_date_cannot_precede_decision_or_attendance(send_board):
    """Otherwise an open call-in would lose its period, and an attendee would no longer be a member."""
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


def replace_terms(body, **terms):
    """Replace the body's terms from today."""
    today = timezone.localdate()
    appointments.end(dated=body.terms.get(), on=today - timedelta(days=1), by=BY)
    defaults = {"legal_kind": LegalKind.PARTNERSHIP, "valid_from": today, "by": BY}
    return terms_actions.agree_terms(body=body, **defaults | terms)


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("rule", "expected"),
    [
        ({"at_least": 3}, "has 2 members with a vote, so 3 can never be present"),
        (
            {"at_least": 2, "among_them": [{"seat": "school", "at_least": 1}]},
            "0 with the seat “school or setting leader”",
        ),
        ({"at_least": 2, "among_them": [{"seat": "nhs", "at_least": 1}]}, ""),
    ],
)
def test_unreachable_quorum_is_rejected(rule, expected):
    body = board("Schools Forum", seats=(Seat.NHS, Seat.COUNCILLOR)).body
    terms = {"quorum_setting": Terms.Quorum.RULE, "quorum_rule": rule}

    if expected:
        with raises_code(ActionError, "quorum_unreachable") as raised:
            replace_terms(body, **terms)
        assert expected in str(raised.value)
    else:
        assert replace_terms(body, **terms).quorum_rule == rule


def test_backdated_quorum_is_checked_against_current_seats(send_board):
    memberships.seat_member(
        person=person("A member"), body=send_board.body, seat=Seat.NHS, valid_from=timezone.localdate(), by=BY
    )
    since = timezone.localdate() - timedelta(days=700)
    appointments.end(dated=send_board.body.terms.get(), on=since - timedelta(days=1), by=BY)

    with raises_code(ActionError, "quorum_unreachable"):
        terms_actions.agree_terms(
            body=send_board.body,
            legal_kind=LegalKind.PARTNERSHIP,
            quorum_setting=Terms.Quorum.RULE,
            quorum_rule={"at_least": 70},
            valid_from=since,
            by=BY,
        )


@pytest.mark.parametrize(
    ("terms", "expected"),
    [
        ({"call_in_days": 5}, "call_in_not_applicable"),
        ({"call_in_until": time(16)}, "call_in_days_required"),
        ({"legal_kind": LegalKind.INDIVIDUAL_MEMBER, "casting_vote": True}, "casting_vote_not_applicable"),
        ({"legal_kind": LegalKind.EXECUTIVE, "call_in_days": 5, "call_in_until": time(16)}, ""),
        ({"casting_vote": True, "substitutes": True}, ""),
    ],
)
def test_terms_must_suit_type_of_body(send_board, terms, expected):
    if expected:
        with raises_code(ActionError, expected):
            replace_terms(send_board.body, **terms)
    else:
        assert replace_terms(send_board.body, **terms)


def test_overlapping_membership_is_rejected(send_board):
    seat = {"person": person("A member"), "body": send_board.body, "by": BY}
    first = memberships.seat_member(**seat, seat=Seat.NHS, valid_from=LONG_AGO)
    with raises_code(ActionError, "membership_overlap"):
        memberships.seat_member(**seat, seat=Seat.NHS, valid_from=timezone.localdate())

    memberships.seat_member(**seat, seat=Seat.PARENT_CARER, valid_from=timezone.localdate())
    appointments.end(dated=first, on=timezone.localdate() - timedelta(days=1), by=BY)

    assert memberships.seat_member(**seat, seat=Seat.NHS, valid_from=timezone.localdate())


def test_overlapping_appointment_is_rejected(send_board):
    details = {"person": person("Deputy"), "body": send_board.body, "post": Post.VICE_CHAIR, "by": BY}
    first = appointments.appoint(valid_from=LONG_AGO, **details)

    with raises_code(ActionError, "appointment_overlap"):
        appointments.appoint(valid_from=timezone.localdate(), **details)

    appointments.end(dated=first, on=timezone.localdate(), by=BY)
    assert appointments.appoint(valid_from=timezone.localdate() + timedelta(days=1), **details)


@pytest.mark.everyday
def test_every_kind_of_body_has_its_powers():
    assert set(terms_of_bodies.BY_KIND) == set(LegalKind)


@pytest.mark.django_db
def test_powers_follow_legal_type_on_date():
    health = board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE).body
    today, yesterday = timezone.localdate(), timezone.localdate() - timedelta(days=1)
    replace_terms(health, legal_kind=LegalKind.PARTNERSHIP)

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


@pytest.mark.everyday
def test_only_command_ends_council_wide_post(send_board, monitoring):
    held = monitoring.appointments.get()
    with raises_code(ActionError, "council_wide_post"):
        appointments.end(dated=held, on=timezone.localdate(), by=send_board.clerk)

    call_command("appoint", monitoring.user.email, post=Post.MONITORING_OFFICER, end=True)

    held.refresh_from_db()
    assert held.valid_to == timezone.localdate()


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"post": Post.CLERK}, "--body is required"),
        ({"post": Post.MONITORING_OFFICER, "body": "Board"}, "Omit --body"),
    ],
)
def test_command_validates_body_option(db, options, message):
    with pytest.raises(CommandError, match=message):
        call_command("appoint", person("Mona", signs_in=True).user.email, **options)
