"""Kill the process with SIGKILL at random points of an approval.

Afterwards the database matches the ledger, nothing is half published, search catches up and the approval can resume.
"""

import logging
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from dataclasses import dataclass
from datetime import datetime, timedelta
from io import StringIO

import pytest
from django.core.management import call_command
from django.db import connection
from django.test import Client
from django.utils import timezone

from governance.approvals.actions import submit
from governance.audit import integrity
from governance.decisions.actions import confirm
from governance.documents import approval_status
from governance.meetings.actions import agenda, schedule, status
from governance.models import AgendaItem, Decision, Edition, Route, Submission
from governance.states import EditionState, MeetingState, SubmissionState
from search.indexing import actions as indexing_actions
from search.indexing import outbox
from search.indexing.replicas import LocalReplica
from search.models import Note
from tests.factories import governance as making
from tests.governance.support.approval_rounds import page_of

from .processes import count_statements, kill_after_seconds, kill_at_statement

logger = logging.getLogger(__name__)

# Kills per fresh database, making 60 in all on SQLite and 40 on PostgreSQL. Set PROVE_SEED to try other points.
KILLS = 10
BATCHES = range(1 if connection.vendor == "postgresql" else 2)
A_DAY = timedelta(days=1)
TEXT = "Every child is heard."


@dataclass
class ApprovalRun:
    """Take an edition through approval step by step, resuming from its stored state."""

    boards: tuple[making.Board, ...]
    route: Route
    edition: int
    begins: datetime

    def until(self, reached: Callable[["ApprovalRun"], bool] = lambda walk: False) -> None:
        """Run steps until `reached` is true or the edition is in force."""
        while not reached(self) and (step := self._next()):
            step()

    @property
    def now(self) -> Edition:
        return Edition.objects.get(pk=self.edition)

    def is_to_be_decided(self) -> bool:
        """Return whether a meeting has been held with no decision recorded yet."""
        item = AgendaItem.objects.filter(submission__passage__edition=self.edition).last()
        return item is not None and item.meeting.state == MeetingState.HELD and not item.decisions.exists()

    def is_to_be_adopted(self) -> bool:
        """Return whether the last board's decision awaits sign-off."""
        decisions = Decision.records.filter(submission__passage__edition=self.edition)
        return decisions.filter(submission__stage=len(self.boards), confirmation=None).exists()

    def _next(self) -> Callable[[], object] | None:
        match self.now.state:
            case EditionState.DRAFTING:
                return lambda: submit.submit_edition(edition=self.now, route=self.route, by=self.boards[0].lead)
            case EditionState.IN_GOVERNANCE:
                return self._next_of_submission(Submission.objects.filter(passage__edition=self.edition).latest("pk"))
            case EditionState.ADOPTED:
                return self._bring_into_force
        return None

    def _next_of_submission(self, submission: Submission) -> Callable[[], object]:
        board = self.boards[submission.stage - 1]
        if submission.state == SubmissionState.PROPOSED:
            return lambda: self._list(submission, board)
        item = submission.agenda_items.latest("pk")
        if submission.state == SubmissionState.DECIDED:
            decision = Decision.records.exclude_replaced().get(agenda_item=item)
            return lambda: confirm.confirm_decision(decision=decision, by=board.chair)
        if item.meeting.state == MeetingState.SCHEDULED:
            return lambda: status.hold_meeting(meeting=item.meeting, by=board.clerk)
        return lambda: making.record(board, item)

    def _list(self, submission: Submission, board: making.Board) -> None:
        """Add the submission to an agenda, reusing a meeting scheduled just before a kill."""
        meeting = board.body.meetings.filter(state=MeetingState.SCHEDULED).first() or schedule.schedule_meeting(
            body=board.body, starts_at=timezone.now() - timedelta(hours=1), in_the_past=True, by=board.clerk
        )
        agenda.list_item(meeting=meeting, title="The strategy", submission=submission, by=board.clerk)

    def _bring_into_force(self) -> None:
        with making.clock(self.begins + A_DAY):
            call_command("bring_into_force", stdout=StringIO())


@pytest.fixture
def walks(committed):
    """Runs for successive editions of one strategy, two days apart so that each supersedes the last."""
    boards = (making.board("SEND Board"), making.board("Health and Wellbeing Board"))
    route = making.route(*boards, effective_after_days=1)
    start = timezone.now()

    def begin():
        for number in range(3 * KILLS):
            begins = start + number * 2 * A_DAY
            with making.clock(begins):
                edition = making.draft(boards[0], TEXT, slug=f"edition-{number}")
                yield ApprovalRun(boards, route, edition.pk, begins)

    with closing(begin()) as begun:  # restores the clock if a test fails
        yield begun


def assert_consistent(walk: ApprovalRun) -> None:
    """Check the ledger, the published page and the search index on the day after the decisions."""
    with making.clock(walk.begins + A_DAY):
        report = integrity.verify()
        assert report.problems == ()
        assert report.differences == ()
        assert_no_partial_state(walk)
        outbox.drain()
        assert not LocalReplica().due(Note.objects.all())
        # An adopted edition is due today, and reaches search when the interrupted job brings it into force.
        pending = {"strategy"} if walk.now.state == EditionState.ADOPTED else set()
        pending |= {"index", "view"}  # a test's site starts without the built-in pages in its index
        assert [found for found in indexing_actions.check() if found.source not in pending] == []


def assert_no_partial_state(walk: ApprovalRun) -> None:
    edition, page, pins = walk.now, page_of(walk.now), walk.now.pins.all()
    in_force = edition.state == EditionState.IN_FORCE
    assert page.live == in_force
    assert page.live_revision_id == (pins.get().revision_id if in_force else None)
    assert len(pins) == (edition.state != EditionState.DRAFTING)
    assert page.locked == (edition.state == EditionState.IN_GOVERNANCE)
    assert Edition.objects.filter(document=edition.document, state=EditionState.IN_FORCE).count() <= 1
    all_accepted = edition.state in (EditionState.ADOPTED, EditionState.IN_FORCE)
    assert (approval_status.adopted_pin(edition) is not None) == all_accepted
    assert (Client().get(edition.get_absolute_url()).content.count(TEXT.encode()) > 0) == all_accepted
    for submission in Submission.objects.filter(passage__edition=edition):
        assert (submission.state == SubmissionState.DECIDED) == submission.decisions.exists()


def assert_can_resume(walk: ApprovalRun) -> None:
    walk.until()

    assert walk.now.state == EditionState.IN_FORCE
    assert [decision.submission.stage for decision in Decision.records.filter(pin__edition=walk.edition)] == [2, 1]
    with making.clock(walk.begins + A_DAY):
        assert_no_partial_state(walk)


def is_before_the_last_board(walk: ApprovalRun) -> bool:
    return Submission.objects.filter(passage__edition=walk.edition, stage=len(walk.boards)).exists()


def is_in_force(walk: ApprovalRun) -> bool:
    return walk.now.state == EditionState.IN_FORCE


@pytest.mark.parametrize("batch", BATCHES)
@pytest.mark.parametrize(
    ("starts", "ends"),
    [
        pytest.param(ApprovalRun.is_to_be_decided, is_before_the_last_board, id="deciding"),
        pytest.param(ApprovalRun.is_to_be_adopted, is_in_force, id="publishing"),
    ],
)
def test_killed_at_any_statement(walks, rng, starts, ends, batch):
    first = next(walks)
    first.until(starts)
    statements = count_statements(lambda: first.until(ends))
    assert statements > KILLS, "nothing was counted"

    def kill(walk):
        statement, after = rng.randint(1, statements), rng.choice([True, False])
        logger.warning("killed %s statement %s of %s", "after" if after else "before", statement, statements)
        return kill_at_statement(lambda: walk.until(ends), statement, after=after)

    assert_nothing_is_lost(walks, starts, kill)


@pytest.mark.parametrize("batch", range(2))
def test_killed_on_the_whole_route_at_any_moment(walks, rng, batch):
    first, began = next(walks), time.monotonic()
    count_statements(first.until)
    took = time.monotonic() - began

    def kill(walk):
        seconds = rng.uniform(0, took)
        logger.warning("killed after %.3f of %.3f seconds", seconds, took)
        return kill_after_seconds(walk.until, seconds)

    assert_nothing_is_lost(walks, lambda walk: True, kill)


def assert_nothing_is_lost(
    walks: Iterator[ApprovalRun], starts: Callable[[ApprovalRun], bool], kill: Callable[[ApprovalRun], bool]
) -> None:
    """Advance each run to `starts`, then kill and resume it until it completes."""
    kills = 0
    while kills < KILLS:
        walk = next(walks)
        walk.until(starts)
        while kills < KILLS and kill(walk):
            kills += 1
            assert_consistent(walk)
        assert_can_resume(walk)
    assert_consistent(walk)
