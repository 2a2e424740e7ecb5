"""Race two actions in separate processes: one succeeds, the other is rejected, and the ledger has one entry."""

import re
from copy import deepcopy
from functools import partial
from types import SimpleNamespace

import pytest
from django.utils import timezone

from governance.approvals.actions import submit
from governance.audit import integrity
from governance.bodies.actions import appointments
from governance.decisions.actions import confirm
from governance.meetings.actions import agenda, schedule, status
from governance.models import AgendaItem, Confirmation, Decision, LedgerEntry, Meeting, Person, Post, Route, Submission
from governance.states import MeetingState, Outcome, SubmissionState
from search.indexing import outbox
from tests import databases
from tests.conftest import fresh_copy
from tests.factories import governance as making

from .processes import ActionResult, start_racers

# Repeats for the most important race, and for each of the others, which use the same locks.
RACES = 100
OTHER_RACES = 30


def submit_new_edition(send: making.Board, route: Route, number: int) -> Submission:
    return making.submit(making.draft(send, slug=f"race-{number}"), route, send)


@pytest.fixture(scope="module")
def prepared(django_db_setup, empty_site_template, django_db_blocker):
    """A template database with two boards, their route and a submission for each of `OTHER_RACES`."""
    site = SimpleNamespace()

    @outbox.defer_indexing()
    def fill():
        site.send = making.board("SEND Board")
        site.route = making.route(site.send, making.board("Health and Wellbeing Board"))
        for number in range(OTHER_RACES):
            submit_new_edition(site.send, site.route, number)

    with django_db_blocker.unblock(), databases.temporary_template(fill, begins_as=empty_site_template) as name:
        site.template = name
        yield site


@pytest.fixture
def send(prepared, django_db_blocker):
    """The first board, in a fresh copy of the prepared database."""
    with fresh_copy(prepared.template, django_db_blocker):
        yield deepcopy(prepared.send)


@pytest.fixture
def race(send):
    """The racers index their own changes. The steps that prepare a race leave theirs for the winner to index."""
    with start_racers() as run, outbox.defer_indexing():
        yield run


@pytest.fixture
def submissions(send, prepared):
    """A generator of submissions, each for its own edition."""

    def one_by_one(races=OTHER_RACES):
        waiting = list(Submission.objects.order_by("pk"))
        yield from waiting
        for number in range(len(waiting), races):
            yield submit_new_edition(send, prepared.route, number)

    return one_by_one


def appoint_another(send: making.Board, post: Post) -> Person:
    holder = making.person(f"The other {post.label}", signs_in=True)
    appointments.appoint(person=holder, body=send.body, post=post, valid_from=making.LONG_AGO, by=making.BY)
    return holder


def loser_codes(results: list[ActionResult]) -> set[str]:
    """Assert that exactly one action was rejected, and return its error codes."""
    assert sorted(bool(result.codes) for result in results) == [False, True], results
    (rejected,) = (result.codes for result in results if result.codes)
    return set(rejected)


def count_entries(action: str) -> int:
    return LedgerEntry.objects.filter(action=action).count()


def test_two_officers_decide_the_same_item(race, send, submissions, rng):
    other = appoint_another(send, Post.CLERK)
    for races, submission in enumerate(submissions(RACES), start=1):
        agenda_item = making.item(send, submission)
        first, second = rng.sample([Outcome.APPROVED, Outcome.REJECTED, Outcome.DEFERRED, Outcome.REFERRED_BACK], 2)

        results = race(
            partial(making.record, send, agenda_item, first),
            partial(making.record, send, agenda_item, second, by=other),
        )

        decision = Decision.records.get(agenda_item=agenda_item)
        assert "already_recorded" in loser_codes(results)
        message = "".join(result.message for result in results)
        assert re.search(
            r"already recorded a decision on this item at (\d+(:\d\d)?[ap]m|midday|midnight): "
            + decision.get_outcome_display().lower(),
            message,
        )
        assert (decision.outcome == first) == bool(results[1].codes)
        assert Submission.objects.get(pk=submission.pk).state == SubmissionState.DECIDED
        assert count_entries("decision.recorded") == races
    assert integrity.verify().is_whole


def test_two_chairs_confirm_the_same_decision(race, send, submissions):
    other = appoint_another(send, Post.CHAIR)
    for races, submission in enumerate(submissions(), start=1):
        decision = making.record(send, making.item(send, submission))

        results = race(
            partial(confirm.confirm_decision, decision=decision, by=send.chair),
            partial(confirm.confirm_decision, decision=decision, by=other),
        )

        assert "already_confirmed" in loser_codes(results)
        assert Confirmation.objects.filter(decision=decision).count() == 1
        assert Submission.objects.filter(passage=submission.passage, stage=2).count() == 1
        assert count_entries("decision.confirmed") == races
    assert integrity.verify().is_whole


def test_two_clerks_list_the_same_submission(race, send, submissions):
    other = appoint_another(send, Post.CLERK)
    meetings = [schedule.schedule_meeting(body=send.body, starts_at=timezone.now(), by=send.clerk) for _ in range(2)]
    for races, submission in enumerate(submissions(), start=1):
        results = race(
            partial(agenda.list_item, meeting=meetings[0], submission=submission, by=send.clerk),
            partial(agenda.list_item, meeting=meetings[1], submission=submission, by=other),
        )

        assert "submission_not_waiting" in loser_codes(results)
        assert AgendaItem.objects.filter(submission=submission).count() == 1
        assert count_entries("submission.scheduled") == races
    assert integrity.verify().is_whole


def test_the_lead_officer_withdraws_what_the_clerk_puts_on_the_agenda(race, send, submissions):
    meeting = schedule.schedule_meeting(body=send.body, starts_at=timezone.now(), by=send.clerk)
    for submission in submissions():
        results = race(
            partial(agenda.list_item, meeting=meeting, submission=submission, by=send.clerk),
            partial(submit.withdraw_edition, edition=submission.passage.edition, reason="A new law.", by=send.lead),
        )

        assert loser_codes(results) & {"submission_not_waiting", "on_draft_agenda"}
        listed = AgendaItem.objects.filter(submission=submission).exists()
        expected = SubmissionState.SCHEDULED if listed else SubmissionState.WITHDRAWN
        assert Submission.objects.get(pk=submission.pk).state == expected
    assert integrity.verify().is_whole


def test_the_lead_officer_withdraws_what_the_clerk_decides(race, send, submissions):
    for submission in submissions():
        agenda_item = making.item(send, submission)

        results = race(
            partial(making.record, send, agenda_item),
            partial(submit.withdraw_edition, edition=submission.passage.edition, reason="A new law.", by=send.lead),
        )

        assert loser_codes(results) & {"on_draft_agenda", "under_consideration"}
        assert results[0].returned == "Decision"
        assert Submission.objects.get(pk=submission.pk).state == SubmissionState.DECIDED
    assert integrity.verify().is_whole


def test_clerk_rerecords_while_chair_confirms(race, send, submissions):
    for submission in submissions():
        agenda_item = making.item(send, submission)
        decision = making.record(send, agenda_item)

        results = race(
            partial(making.record, send, agenda_item, Outcome.REJECTED, replaces=decision),
            partial(confirm.confirm_decision, decision=decision, by=send.chair),
        )

        assert loser_codes(results) & {"decision_confirmed", "decision_re_recorded"}
        standing = Decision.records.exclude_replaced().get(agenda_item=agenda_item)
        assert standing.is_settled == (standing == decision)
    assert integrity.verify().is_whole


def test_meeting_is_cancelled_while_being_marked_held(race, send, submissions):
    for submission in submissions():
        agenda_item = making.item(send, submission, held=False)

        results = race(
            partial(status.hold_meeting, meeting=agenda_item.meeting, by=send.clerk),
            partial(status.cancel_meeting, meeting=agenda_item.meeting, reason="Snow.", by=send.clerk),
        )

        assert "invalid_meeting_transition" in loser_codes(results)
        held = Meeting.objects.get(pk=agenda_item.meeting_id).state == MeetingState.HELD
        expected = SubmissionState.SCHEDULED if held else SubmissionState.PROPOSED
        assert Submission.objects.get(pk=submission.pk).state == expected
    assert integrity.verify().is_whole
