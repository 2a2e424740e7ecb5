"""Handing a leaver's responsibilities to a successor."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.bodies.actions import memberships
from governance.core import permissions
from governance.exceptions import ActionError
from governance.indicators.actions import create_default_indicators, save_indicator
from governance.meetings.actions import action_items, agenda, private_session, schedule, status
from governance.models import Access, Indicator, Membership, Post, Seat
from governance.overview.handover import actions, selectors
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers, plans

DAY = timedelta(days=1)


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    return {"cast": cast, "plan": plans.draft_plan(cast), "successor": making.person("Sam Next", signs_in=True)}


@pytest.fixture
def successor(initial_data):
    return initial_data["successor"]


def hand_over(leaver, successor, by, *, days=0, keys=None):
    if keys is None:
        keys = [each.key for each in selectors.list_responsibilities(leaver, by=by)]
    starts_on = timezone.localdate() + days * DAY
    return actions.hand_over(leaver=leaver, successor=successor, keys=keys, starts_on=starts_on, by=by)


def list_holders(post, body, days=0):
    return list(permissions.holders(post=post, body=body, on=timezone.localdate() + days * DAY))


def assign_action(cast, owner):
    return action_items.assign_action(body=cast.board, text="Book a room", owner=owner, by=cast.clerk)


def test_a_post_changes_hands_with_no_gap_or_overlap(cast, successor):
    hand_over(cast.chair, successor, cast.clerk, days=7)

    assert list_holders(Post.CHAIR, cast.board, days=6) == [cast.chair]
    assert list_holders(Post.CHAIR, cast.board, days=7) == [successor]


def test_actions_and_indicators_move(cast, successor, initial_data):
    plan = initial_data["plan"]
    create_default_indicators(by=making.BY)
    indicator = Indicator.objects.first()
    indicator.owner = plan.owner
    work = [plan.action, assign_action(cast, plan.owner), save_indicator(indicator=indicator, by=cast.lead)]

    hand_over(plan.owner, successor, cast.clerk)

    for row in work:
        row.refresh_from_db()
        assert row.owner == successor


def test_a_clerk_hands_over_their_own_posts_and_work(cast, successor):
    assign_action(cast, cast.clerk)
    with raises_code(ActionError, "clerk_cannot_sign_in"):
        hand_over(cast.clerk, making.person("No Account"), cast.clerk)

    hand_over(cast.clerk, successor, cast.clerk)

    assert selectors.list_responsibilities(cast.clerk, by=successor) == []
    assert list_holders(Post.CLERK, cast.board) == [successor]


def test_another_clerk_can_act_only_once_the_clerk_cannot_sign_in(cast, successor):
    other = making.board("Schools Forum")
    with raises_code(ActionError, "not_clerk"):
        hand_over(other.clerk, successor, cast.clerk)
    other.clerk.user.is_active = False
    other.clerk.user.save()

    hand_over(other.clerk, successor, cast.clerk)

    assert list_holders(Post.CLERK, other.body) == [successor]


def test_a_clerk_cannot_take_a_post_and_the_refusal_undoes_every_step(cast):
    action = assign_action(cast, cast.chair)
    before = officers.entries()

    with raises_code(ActionError, "self_appointment"):
        hand_over(cast.chair, cast.clerk, cast.clerk)

    action.refresh_from_db()
    assert action.owner == cast.chair
    assert officers.entries() == before


def test_nobody_gains_a_power_to_appoint(cast, successor, monitoring):
    with raises_code(ActionError, "council_wide_post"):
        hand_over(monitoring, successor, cast.clerk)
    with raises_code(ActionError, "not_clerk"):
        hand_over(cast.lead, successor, cast.lead)
    with raises_code(ActionError, "not_partnership_officer"):
        hand_over(cast.chair, successor, cast.chair)


@pytest.mark.parametrize(("keys", "code"), [([], "nothing_selected"), (["post-0"], "no_longer_held")])
def test_an_empty_or_stale_choice_is_refused(cast, successor, keys, code):
    with raises_code(ActionError, code):
        hand_over(cast.chair, successor, cast.clerk, keys=keys)


def test_the_wrong_successor_is_corrected_by_handing_over_again(cast, successor):
    wrong = making.person("Wrong Person")
    hand_over(cast.chair, wrong, cast.clerk)

    hand_over(wrong, successor, cast.clerk)

    assert list_holders(Post.CHAIR, cast.board) == [successor]
    assert not wrong.appointments.exists()


@pytest.mark.parametrize("days_served", [0, 30])
def test_a_seat_keeps_its_term_but_not_the_leavers_consent_to_be_named(cast, successor, days_served):
    today = timezone.localdate()
    seat = memberships.seat_member(
        person=making.person("Named Parent"),
        body=cast.board,
        seat=Seat.PARENT_CARER,
        voting=False,
        public_form=Membership.PublicForm.NAME,
        valid_from=today - days_served * DAY,
        valid_to=today + 90 * DAY,
        by=cast.clerk,
    )

    (new,) = hand_over(seat.person, successor, cast.clerk)

    assert (new.person, new.seat, new.voting, new.valid_to) == (successor, seat.seat, False, seat.valid_to)
    assert new.public_form == Membership.PublicForm.SEAT


def test_a_member_does_not_gain_a_second_vote(cast):
    leaving = making.member(cast.board, Seat.COUNCILLOR, "Leaving Councillor")
    staying = making.member(cast.board, Seat.NHS, "Staying Doctor")

    hand_over(leaving.person, staying.person, cast.clerk)

    assert list(Membership.objects.on(timezone.localdate()).filter(body=cast.board)) == [staying]
    newcomer = making.member(cast.board, Seat.SCHOOL, "New Head", valid_from=timezone.localdate())
    with raises_code(ActionError, "already_member"):
        hand_over(newcomer.person, staying.person, cast.clerk)


def test_another_bodys_clerk_is_not_told_of_a_private_action(cast, successor):
    meeting = schedule.schedule_meeting(
        body=cast.board, starts_at=timezone.now() - DAY, in_the_past=True, by=cast.clerk
    )
    item = agenda.list_item(meeting=meeting, title="Fees", by=cast.clerk)
    private_session.make_item_private(
        agenda_item=item,
        access=Access.NOT_FOR_PUBLICATION,
        public_title="A contract",
        closed_reason="It would harm negotiations.",
        by=cast.clerk,
    )
    item = status.hold_meeting(meeting=meeting, by=cast.clerk).agenda.get()
    action_items.assign_action(agenda_item=item, text="Offer less", owner=successor, by=cast.clerk)

    assert selectors.list_responsibilities(successor, by=cast.clerk)
    assert not selectors.list_responsibilities(successor, by=making.board("Schools Forum").clerk)
