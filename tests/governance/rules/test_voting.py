"""Votes must be consistent with attendance and the terms of reference."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.bodies.actions import appointments
from governance.bodies.actions import terms as terms_actions
from governance.meetings.actions import attendance
from governance.models import Body, LegalKind, Seat, Terms
from governance.rules import voting
from governance.rules.types import Votes
from governance.states import Outcome
from signpost.errors import error_codes
from tests.factories.governance import BY, attend, board, item

SEATS = (Seat.NHS, Seat.SCHOOL, Seat.PARENT_CARER, Seat.VOLUNTARY)


@pytest.fixture(scope="module")
def module_data(module_db):
    """An agenda item attended by all the board's members."""
    send = board(seats=SEATS)
    agenda_item = item(send)
    attend(agenda_item, send.clerk, *send.members)
    return {"send_board": send, "agenda_item": agenda_item}


@pytest.fixture
def agenda_item(initial_data):
    return initial_data["agenda_item"]


def agree(body, **terms):
    since = timezone.localdate() - timedelta(days=300)
    appointments.end(dated=body.terms.get(), on=since - timedelta(days=1), by=BY)
    terms_actions.agree_terms(body=body, legal_kind=LegalKind.PARTNERSHIP, valid_from=since, by=BY, **terms)


def test_a_partnership_needs_neither_votes_nor_movers(agenda_item):
    assert voting.validate_votes(item=agenda_item, votes=Votes()) == []


@pytest.mark.parametrize(
    ("votes", "outcome", "code"),
    [
        (Votes(votes_for=3, votes_against=1), Outcome.APPROVED, ""),
        (Votes(votes_for=4, votes_against=0, abstentions=1), Outcome.APPROVED, "too_many_votes"),
        (Votes(votes_for=1, votes_against=3), Outcome.APPROVED, "not_carried"),
        (Votes(votes_for=1, votes_against=3), Outcome.REJECTED, ""),
        (Votes(votes_for=3, votes_against=1), Outcome.REJECTED, "carried_not_rejected"),
        (Votes(votes_for=2, votes_against=2), Outcome.REJECTED, ""),
        (Votes(votes_for=2, votes_against=2), Outcome.APPROVED, "vote_tied"),
        (Votes(votes_for=0, votes_against=0), Outcome.APPROVED, "no_votes"),
        (Votes(votes_for=0, votes_against=0, abstentions=0), Outcome.REJECTED, "no_votes"),
        (Votes(votes_for=0, votes_against=0, abstentions=4), Outcome.APPROVED, "vote_tied"),
        (Votes(votes_for=3), None, "votes_incomplete"),
        (Votes(by_consensus=True), Outcome.APPROVED, ""),
        (Votes(by_consensus=True, votes_for=4, votes_against=0), None, "consensus_and_votes"),
        (Votes(votes_for=2, votes_against=2, casting_vote=True), None, "no_casting_vote"),
    ],
)
def test_votes_must_match_attendance_and_outcome(agenda_item, votes, outcome, code):
    errors = voting.validate_votes(item=agenda_item, votes=votes, outcome=outcome)

    assert error_codes(errors) == ([code] if code else [])


@pytest.mark.parametrize(("votes_for", "code"), [(2, ""), (3, "casting_vote_not_tied")])
def test_casting_vote_requires_tie(send_board, agenda_item, votes_for, code):
    agree(send_board.body, casting_vote=True)
    votes = Votes(votes_for=votes_for, votes_against=4 - votes_for, casting_vote=True)

    assert error_codes(voting.validate_votes(item=agenda_item, votes=votes, outcome=Outcome.APPROVED)) == (
        [code] if code else []
    )


def test_committee_chair_has_casting_vote_by_law(db):
    committee = board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE)
    tie = Votes(votes_for=2, votes_against=2, casting_vote=True)

    assert voting.validate_vote_fields(tie, terms_in_force=committee.body.terms.get()) == []


def test_a_body_that_decides_by_consensus_counts_no_votes(send_board, agenda_item):
    agree(send_board.body, deciding=Terms.Deciding.CONSENSUS)

    errors = voting.validate_votes(item=agenda_item, votes=Votes(votes_for=4, votes_against=0))

    assert error_codes(errors) == ["consensus_only"]


def test_member_with_interest_cannot_vote_or_move(send_board, agenda_item):
    mover, seconder, *_ = send_board.members
    moved = Votes(votes_for=4, votes_against=0, mover=mover, seconder=seconder)
    assert voting.validate_votes(item=agenda_item, votes=moved) == []

    attendance.declare_interest(agenda_item=agenda_item, membership=mover, by=send_board.clerk)

    reasons = " ".join(voting.validate_votes(item=agenda_item, votes=moved))
    assert "4 votes are recorded, but only 3 members were present and entitled to vote" in reasons
    assert "The mover must be a member who was present" in reasons
    assert reasons.count("must be a member who was present") == 1


def test_seconder_must_differ_from_mover(send_board, agenda_item):
    mover = send_board.members[0]

    assert "seconder_is_mover" in error_codes(
        voting.validate_votes(item=agenda_item, votes=Votes(mover=mover, seconder=mover))
    )
    assert "mover_required" in error_codes(voting.validate_votes(item=agenda_item, votes=Votes(seconder=mover)))


@pytest.mark.django_db
def test_attendance_is_not_checked_if_minutes_are_elsewhere():
    health = board("Health Board", seats=SEATS, official_record=Body.OfficialRecord.ELSEWHERE)

    assert voting.validate_votes(item=item(health), votes=Votes(votes_for=9, votes_against=1)) == []
