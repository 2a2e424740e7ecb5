"""A Hypothesis state machine in which random people try random actions at random times.

A rejected action must change nothing. A successful one must be in the ledger and follow the transition tables.
"""

import json
from collections.abc import Callable
from contextlib import AbstractContextManager
from copy import deepcopy
from datetime import time, timedelta
from functools import cache
from types import SimpleNamespace
from typing import Any

from django.apps import apps
from django.db import connection, transaction
from django.db.models import Q, QuerySet
from django.utils import timezone
from hypothesis import HealthCheck, event
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, precondition, rule
from wagtail.models import Page, Revision, WorkflowState

from governance.approvals.actions import adopt
from governance.approvals.actions import submit as submit_actions
from governance.audit import integrity
from governance.decisions.actions import confirm as confirm_actions
from governance.decisions.actions import publish as publish_actions
from governance.decisions.actions.state import find_wrong_states
from governance.decisions.conditions.actions import discharge
from governance.documents import approval_status
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, attendance, papers, status
from governance.meetings.actions import schedule as schedule_actions
from governance.models import (
    OPEN_STATES,
    AgendaItem,
    Attendance,
    CallIn,
    Condition,
    Decision,
    DecisionNotice,
    Edition,
    LedgerEntry,
    LegalKind,
    Meeting,
    Person,
    Route,
    Seat,
    Submission,
)
from governance.rules import quorum
from governance.scrutiny.call_in import actions as call_in_actions
from governance.states import (
    EDITION_TRANSITIONS,
    ITEM_TRANSITIONS,
    MEETING_TRANSITIONS,
    ON_AN_AGENDA,
    SUBMISSION_TRANSITIONS,
    CallInState,
    ConditionState,
    EditionState,
    ItemState,
    MeetingState,
    Outcome,
    SubmissionState,
)
from tests.factories import governance as making

TABLES: dict[str, dict[Any, frozenset[Any]]] = {
    "edition": EDITION_TRANSITIONS,
    "submission": SUBMISSION_TRANSITIONS,
    "meeting": MEETING_TRANSITIONS,
    "agendaitem": ITEM_TRANSITIONS,
}
QUORUM = {"at_least": 2, "among_them": [{"seat": Seat.NHS, "at_least": 1}]}
SEATS = (Seat.NHS, Seat.SCHOOL, Seat.PARENT_CARER)
WHY = {"reasons": "It is needed.", "alternatives": "None."}

which = st.integers(0, 5)
# Usually the authorised person; otherwise another post holder, another board's officer or a stranger.
who = st.sampled_from(["right"] * 5 + ["lead", "clerk", "chair", "other board's", "stranger"])
# Usually pick the newest row; otherwise any row.
lately = st.booleans() | st.just(True)
outcomes = st.sampled_from([Outcome.APPROVED] * 4 + [Outcome.APPROVED_WITH_CONDITIONS] * 2 + list(Outcome))
clocks = st.none() | st.sampled_from([time(9, 30), time(10), time(11, 15)])
SUPPRESSED_CHECKS = [HealthCheck.too_slow, HealthCheck.data_too_large, HealthCheck.filter_too_much]


class RandomWalk(RuleBasedStateMachine):
    """Each run starts from a savepoint with two boards, a quorum rule and two drafts of one strategy."""

    def __init__(self, rows: SimpleNamespace) -> None:
        super().__init__()
        self.beginning = transaction.savepoint()
        self.now = timezone.now().replace(hour=9, minute=0)
        self.send: making.Board = rows.send
        self.wellbeing: making.Board = rows.wellbeing
        self.route: Route = rows.route
        self.drafts: list[Edition] = rows.drafts
        self.stranger: Person = rows.stranger

    @classmethod
    def prepare(cls) -> Callable[[], "RandomWalk"]:
        """Create the rows that every run starts from, and return a function that starts a run."""
        rows = cls.create_rows()
        return lambda: cls(deepcopy(rows))

    @classmethod
    def create_rows(cls) -> SimpleNamespace:
        send = making.board(rule=QUORUM, seats=SEATS)
        wellbeing = cls.last_body()
        return SimpleNamespace(
            send=send,
            wellbeing=wellbeing,
            route=making.route(send, wellbeing, effective_after_days=1),
            drafts=[making.draft(send, slug=f"edition-{number}") for number in range(2)],
            stranger=making.person("A stranger"),
        )

    @staticmethod
    def last_body() -> making.Board:
        return making.board("Wellbeing Board")

    def teardown(self) -> None:
        with self._clock():
            report = integrity.verify()
        transaction.savepoint_rollback(self.beginning)
        assert report.problems == ()
        assert report.differences == ()

    # Time

    @rule(hours=st.sampled_from([1, 3, 24, 48]))
    def time_passes(self, hours: int) -> None:
        self.now += timedelta(hours=hours)

    # The lead officer

    @rule(which=which, who=who)
    def submit(self, which: int, who: str) -> None:
        edition = self._edition(which)
        self._try(lambda: submit_actions.submit_edition(edition=edition, route=self.route, by=self._who(who, "lead")))

    @rule(which=which, who=who, reason=st.sampled_from(["A new law.", "A new law.", " "]))
    def withdraw(self, which: int, who: str, reason: str) -> None:
        edition = self._edition(which)
        self._try(lambda: submit_actions.withdraw_edition(edition=edition, reason=reason, by=self._who(who, "lead")))

    @rule(which=which, who=who)
    def take_back(self, which: int, who: str) -> None:
        edition = self._edition(which)
        self._try(
            lambda: submit_actions.return_to_draft(edition=edition, reason="The wrong text.", by=self._who(who, "lead"))
        )

    # The clerk

    @rule(at_send=st.booleans(), hours=st.sampled_from([-1, 0, 2, 25]), who=who)
    def schedule(self, at_send: bool, hours: int, who: str) -> None:
        board = self.send if at_send else self.wellbeing
        self._try(
            lambda: schedule_actions.schedule_meeting(
                body=board.body, starts_at=self.now + timedelta(hours=hours), by=self._who(who, "clerk", board)
            )
        )

    @precondition(lambda self: Submission.objects.exists() and Meeting.objects.exists())
    @rule(which=which, lately=lately, who=who)
    def put_on_the_agenda(self, which: int, lately: bool, who: str) -> None:
        submission = self._pick(Submission, which, lately)
        meeting = self._pick(Meeting, which, lately)
        self._try(
            lambda: agenda.list_item(
                meeting=meeting, submission=submission, by=self._who(who, "clerk", self._board(meeting))
            )
        )

    @precondition(lambda self: AgendaItem.objects.exists())
    @rule(which=which, lately=lately, who=who, reason=st.sampled_from(["A mistake.", "A mistake.", " "]))
    def take_off(self, which: int, lately: bool, who: str, reason: str) -> None:
        item = self._pick(AgendaItem, which, lately)
        by = self._who(who, "clerk", self._board(item.meeting))
        self._try(lambda: agenda.remove_item(agenda_item=item, reason=reason, by=by))

    @precondition(lambda self: Meeting.objects.exists())
    @rule(which=which, lately=lately, who=who)
    def hold(self, which: int, lately: bool, who: str) -> None:
        meeting = self._pick(Meeting, which, lately)
        self._try(lambda: status.hold_meeting(meeting=meeting, by=self._who(who, "clerk", self._board(meeting))))

    @precondition(lambda self: Meeting.objects.exists())
    @rule(
        which=which,
        lately=lately,
        who=who,
        how=st.sampled_from([status.cancel_meeting, status.mark_inquorate]),
        reason=st.sampled_from(["Snow.", "Snow.", ""]),
    )
    def call_off(self, which: int, lately: bool, who: str, how: Callable[..., Meeting], reason: str) -> None:
        meeting = self._pick(Meeting, which, lately)
        self._try(lambda: how(meeting=meeting, reason=reason, by=self._who(who, "clerk", self._board(meeting))))

    @precondition(lambda self: Meeting.objects.exists())
    @rule(
        which=which,
        lately=lately,
        who=who,
        how=st.sampled_from([status.adjourn_meeting, status.adjourn_meeting, status.postpone_meeting]),
        hours=st.sampled_from([25, 25, -1]),
    )
    def go_on_another_day(self, which: int, lately: bool, who: str, how: Callable[..., Meeting], hours: int) -> None:
        meeting = self._pick(Meeting, which, lately)
        by = self._who(who, "clerk", self._board(meeting))
        starts_at = self.now + timedelta(hours=hours)
        self._try(lambda: how(meeting=meeting, starts_at=starts_at, reason="It is late.", by=by))

    @precondition(lambda self: Meeting.objects.exists())
    @rule(which=which, lately=lately, who=who)
    def publish(self, which: int, lately: bool, who: str) -> None:
        meeting = self._pick(Meeting, which, lately)
        by = self._who(who, "clerk", self._board(meeting))
        self._try(lambda: papers.publish_papers(meeting=meeting, short_notice_reason="It cannot wait.", by=by))

    @precondition(lambda self: AgendaItem.objects.exists())
    @rule(which=which, lately=lately, who=who, minutes=st.sampled_from([0, 0, 30]))
    def take(self, which: int, lately: bool, who: str, minutes: int) -> None:
        """Record when an item was taken, including at an adjourned meeting."""
        item = self._pick(AgendaItem, which, lately)
        at = timezone.localtime(item.meeting.starts_at + timedelta(minutes=minutes)).time()
        by = self._who(who, "clerk", self._board(item.meeting))
        self._try(lambda: attendance.record_item_time(agenda_item=item, taken_at=at, by=by))

    @precondition(lambda self: Meeting.objects.exists())
    @rule(
        which=which,
        lately=lately,
        who=who,
        member=which,
        state=st.sampled_from([Attendance.State.PRESENT] * 3 + [Attendance.State.APOLOGIES]),
        arrived=clocks,
        left=clocks,
    )
    def attend(self, which, lately, who, member, state, arrived, left) -> None:
        meeting = self._pick(Meeting, which, lately)
        membership = self.send.members[member % len(SEATS)]
        self._try(
            lambda: attendance.record_attendance(
                meeting=meeting,
                membership=membership,
                state=state,
                arrived_at=arrived,
                left_at=left,
                by=self._who(who, "clerk", self._board(meeting)),
            )
        )

    @precondition(lambda self: AgendaItem.objects.exists())
    @rule(which=which, lately=lately, who=who, member=which, left_room=st.booleans())
    def declare(self, which: int, lately: bool, who: str, member: int, left_room: bool) -> None:
        item = self._pick(AgendaItem, which, lately)
        membership = self.send.members[member % len(SEATS)]
        self._try(
            lambda: attendance.declare_interest(
                agenda_item=item,
                membership=membership,
                left_room=left_room,
                by=self._who(who, "clerk", self._board(item.meeting)),
            )
        )

    @precondition(lambda self: AgendaItem.objects.exists())
    @rule(
        which=which,
        lately=lately,
        who=who,
        outcome=outcomes,
        suspensive=st.booleans(),
        wording=st.sampled_from([making.WORDING] * 3 + [" "]),
        days=st.sampled_from([0, 0, 0, 1, -1]),
        replaces=st.booleans(),
    )
    def decide(self, which, lately, who, outcome, suspensive, wording, days, replaces) -> None:
        item = self._pick(AgendaItem, which, lately)
        standing = Decision.records.exclude_replaced().filter(agenda_item=item).first()
        decided_on = timezone.localdate(item.meeting.starts_at) + timedelta(days=days)
        self._try(
            lambda: making.record(
                self._board(item.meeting),
                item,
                outcome,
                wording=wording,
                decided_on=decided_on,
                replaces=standing if replaces else None,
                by=self._who(who, "clerk", self._board(item.meeting)),
                **WHY,
                **_conditions(outcome, suspensive=suspensive),
            )
        )

    @precondition(lambda self: Decision.records.still_valid().exists())
    @rule(which=which, who=who, outcome=outcomes, suspensive=st.booleans(), days=st.sampled_from([None, None, 3]))
    def correct(self, which: int, who: str, outcome: Outcome, suspensive: bool, days: int | None) -> None:
        """Correct an earlier decision at a later meeting, and confirm the correction."""
        holding = list(Decision.records.still_valid().order_by("-pk"))
        first = holding[which % len(holding)]
        board, listed = self._board(first), AgendaItem.objects.count()
        self.now += timedelta(minutes=1)
        self._try(lambda: making.item(board))
        if AgendaItem.objects.count() == listed:
            return
        item = AgendaItem.objects.latest("pk")
        if board.members:
            self._try(lambda: making.attend(item, board.clerk, *board.members))
        self._try(
            lambda: making.record(
                board,
                item,
                outcome,
                kind=Decision.Kind.CORRECTION,
                concerns=first,
                **WHY,
                effective_on=timezone.localdate(self.now) + timedelta(days=days) if days else None,
                by=self._who(who, "clerk", board),
                **_conditions(outcome, suspensive=suspensive),
            )
        )
        if recorded := item.decisions.first():
            self._try(lambda: confirm_actions.confirm_decision(decision=recorded, by=board.chair))

    @precondition(lambda self: Decision.records.exists())
    @rule(which=which, lately=lately, who=who)
    def publish_decision(self, which: int, lately: bool, who: str) -> None:
        decision = self._pick(Decision, which, lately)
        by = self._who(who, "clerk", self._board(decision))
        self._try(lambda: publish_actions.publish_notice(decision=decision, by=by))

    @precondition(lambda self: Condition.objects.exists())
    @rule(which=which, lately=lately, who=who)
    def meet_condition(self, which: int, lately: bool, who: str) -> None:
        condition = self._pick(Condition, which, lately)
        self._try(self._discharge(condition, by=self._who(who, "clerk", self._board(condition.decision))))

    # The chair and scheduled tasks

    @precondition(lambda self: Decision.records.exists())
    @rule(which=which, lately=lately, who=who)
    def confirm(self, which: int, lately: bool, who: str) -> None:
        decision = self._pick(Decision, which, lately)
        by = self._who(who, "chair", self._board(decision))
        self._try(lambda: confirm_actions.confirm_decision(decision=decision, by=by))

    @rule(which=which)
    def bring_into_force(self, which: int) -> None:
        edition = self._edition(which)
        self._try(lambda: adopt.bring_into_force(edition=edition, by=making.BY))

    # Guided steps, because random actions alone seldom reach adoption

    @rule(which=which, steps=st.integers(1, 10))
    def go_on(self, which: int, steps: int) -> None:
        """Take the edition's next steps, each as the authorised person."""
        for _ in range(steps):
            if step := self._next(self._edition(which)):
                self._try(step)

    @rule(which=which)
    def go_all_the_way(self, which: int) -> None:
        self.go_on(which, steps=20)

    def _next(self, edition: Edition) -> Callable[[], Any] | None:
        match edition.state:
            case EditionState.DRAFTING:
                return lambda: submit_actions.submit_edition(edition=edition, route=self.route, by=self.send.lead)
            case EditionState.IN_GOVERNANCE:
                return self._next_of_submission(Submission.objects.filter(passage__edition=edition).latest("pk"))
            case EditionState.ADOPTED:
                self.now += timedelta(days=2)
                decided = Decision.records.confirmed_or_imported().filter(
                    published_notice=None, body=self.wellbeing.body
                )
                if edition.effective_on is None and (unpublished := decided.order_by("-pk").first()):
                    return lambda: publish_actions.publish_notice(decision=unpublished, by=self.wellbeing.clerk)
                return lambda: adopt.bring_into_force(edition=edition, by=making.BY)
        return None

    def _next_of_submission(self, submission: Submission) -> Callable[[], Any]:
        board = self._board(submission)
        if submission.state == SubmissionState.PROPOSED:
            self.now += timedelta(minutes=1)  # a body cannot have two meetings at once
            return lambda: making.item(board, submission, held=False)
        item = submission.agenda_items.latest("pk")
        if owed := _blocking_conditions(submission).first():
            if owed.discharge is None:
                return self._discharge(owed, by=board.clerk)
            return lambda: confirm_actions.confirm_decision(decision=owed.discharge, by=board.chair)
        if submission.state == SubmissionState.DECIDED:
            decision = Decision.records.exclude_replaced().get(agenda_item=item)
            return lambda: confirm_actions.confirm_decision(decision=decision, by=board.chair)
        if item.meeting.state in schedule_actions.TO_COME:
            self.now = max(self.now, item.meeting.starts_at)
            return lambda: status.hold_meeting(meeting=item.meeting, by=board.clerk)
        if board.members and not item.meeting.attendance.exists():
            return lambda: making.attend(item, board.clerk, *board.members)
        outcome = Outcome.APPROVED if quorum.for_item(item).met is not False else Outcome.DEFERRED
        return lambda: making.record(board, item, outcome, **WHY)

    def _discharge(self, condition: Condition, *, by: Person) -> Callable[[], Any]:
        return lambda: discharge.discharge_condition(
            condition=condition,
            wording="It is met.",
            evidence="A letter.",
            decided_on=timezone.localdate(self.now),
            decided_by=self._board(condition.decision).chair,
            by=by,
        )

    # Invariants

    @invariant()
    def one_edition_at_most_is_in_force_and_none_is_public_without_its_boards(self) -> None:
        editions = list(Edition.objects.all())
        assert sum(edition.state == EditionState.IN_FORCE for edition in editions) <= 1
        with self._clock():
            for edition in editions:
                if approval_status.public_pin(edition):
                    decided = Decision.records.confirmed_or_imported().filter(
                        submission__passage__edition=edition, outcome=Outcome.APPROVED
                    )
                    assert {each.submission.body_id for each in decided} >= {self.send.body.pk, self.wellbeing.body.pk}
                else:
                    assert not Page.objects.values_list("live", flat=True).get(pk=edition.page_id)

    @invariant()
    def stored_states_equal_a_rebuild(self) -> None:
        assert list(find_wrong_states()) == []

    @invariant()
    def agenda_matches_submission_states(self) -> None:
        listed = _get_listed_submissions()
        for submission in Submission.objects.order_by("pk"):
            if submission.state in ON_AN_AGENDA:
                assert submission.pk in listed, submission
            elif submission.state == SubmissionState.PROPOSED:
                assert submission.pk not in listed, submission

    @invariant()
    def adopted_editions_match_latest_round(self) -> None:
        with self._clock():
            for edition in Edition.objects.filter(state__in=[EditionState.ADOPTED, EditionState.IN_FORCE]):
                passage = edition.latest_passage
                assert passage.ended_at is not None
                assert approval_status.accepted_text(passage, approval_status.acceptances(passage)), edition
                day = adopt.effective_date(passage)
                if edition.state == EditionState.ADOPTED:
                    assert edition.effective_on == day
                else:
                    assert day is not None
                    assert day <= timezone.localdate()

    @invariant()
    def pending_editions_are_not_stuck(self) -> None:
        for edition in Edition.objects.filter(state=EditionState.IN_GOVERNANCE):
            passage = edition.latest_passage
            assert passage.ended_at is None
            assert _is_waiting(passage.submissions.all()), edition
        assert not Submission.objects.filter(state__in=OPEN_STATES, passage__ended_at__isnull=False).exists()

    # Helpers

    def _try(self, action: Callable[[], Any]) -> None:
        """Run an action, and check that it either writes to the ledger or is rejected and changes nothing."""
        before = read_all_rows()
        last = LedgerEntry.objects.count()
        states = {name: _states(name) for name in TABLES}
        reasons: list[str] = []
        tried = action.__qualname__.split(".")[1].lstrip("_")
        try:
            with self._clock():
                action()
        except ActionError as error:
            reasons = error.reasons
            event(f"{tried} refused")
        else:
            event(f"{tried} done")
        if reasons:
            assert all(reason.strip() for reason in reasons)
            assert read_all_rows() == before, reasons
        else:
            assert LedgerEntry.objects.count() > last
            _assert_valid_transitions(states, last)

    def _clock(self) -> AbstractContextManager[None]:
        return making.clock(self.now)

    def _edition(self, which: int) -> Edition:
        return Edition.objects.get(pk=self.drafts[which % 2].pk)

    def _pick(self, model: type[Any], which: int, lately: bool) -> Any:
        rows = list(model.objects.order_by("-pk"))
        return rows[0] if lately else rows[which % len(rows)]

    def _board(self, of: Meeting | Submission) -> making.Board:
        return self.send if of.body_id == self.send.body.pk else self.wellbeing

    def _who(self, who: str, post: str, board: making.Board | None = None) -> Person:
        board = board or self.send
        if who == "right":
            return getattr(board, post)
        if who == "stranger":
            return self.stranger
        if who == "other board's":
            return getattr(self.wellbeing if board is self.send else self.send, post)
        return getattr(board, who)


class ExecutiveWalk(RandomWalk):
    """A walk in which an executive decides last, so that call-ins arrive and are recorded that day or later."""

    def __init__(self, rows: SimpleNamespace) -> None:
        super().__init__(rows)
        self.scrutiny = rows.scrutiny
        self.councillors = rows.councillors

    @classmethod
    def create_rows(cls) -> SimpleNamespace:
        rows = super().create_rows()
        rows.scrutiny = making.board("Scrutiny Board", kind=LegalKind.SCRUTINY)
        rows.councillors = making.councillors("Ada", "Bayo")
        return rows

    @staticmethod
    def last_body() -> making.Board:
        return making.cabinet("Wellbeing Board")

    @precondition(lambda self: DecisionNotice.objects.exists())
    @rule(which=which, who=who, days_ago=st.sampled_from([0, 0, 1, 3, 9]))
    def receive_call_in(self, which: int, who: str, days_ago: int) -> None:
        notice = self._pick(DecisionNotice, which, lately=False)
        by = self._who(who, "clerk", self._board(notice.decision))
        came = max(self.now - timedelta(days=days_ago), notice.published_at)
        self._try(
            lambda: call_in_actions.receive_call_in(
                decision=notice.decision, received_at=came, grounds="Why?", signatories=self.councillors, by=by
            )
        )

    @precondition(lambda self: CallIn.objects.exists())
    @rule(which=which, who=who, is_valid=st.booleans() | st.just(True))
    def judge_call_in(self, which: int, who: str, is_valid: bool) -> None:
        call_in = self._pick(CallIn, which, lately=True)
        by = self._who(who, "clerk", self.wellbeing)
        if is_valid:
            self._try(lambda: call_in_actions.accept_call_in(call_in=call_in, by=by))
        else:
            self._try(lambda: call_in_actions.refuse_call_in(call_in=call_in, reason="It is not.", by=by))

    @precondition(lambda self: CallIn.objects.filter(state=CallInState.ACCEPTED).exists())
    @rule(state=st.sampled_from([CallInState.UPHELD, CallInState.REFERRED_BACK]))
    def answer_call_in(self, state: CallInState) -> None:
        call_in = CallIn.objects.filter(state=CallInState.ACCEPTED).latest("pk")
        self.now += timedelta(days=1)
        self._try(lambda: making.item(self.scrutiny))
        heard_at = Meeting.objects.filter(body=self.scrutiny.body).latest("pk")
        answering = {"call_in": call_in, "state": state, "heard_at": heard_at, "answer": "Resolved."}
        self._try(lambda: call_in_actions.answer_call_in(by=self.scrutiny.clerk, **answering))


def _conditions(outcome: Outcome, *, suspensive: bool) -> dict[str, Any]:
    if outcome != Outcome.APPROVED_WITH_CONDITIONS:
        return {}
    return {"conditions": [making.condition(suspensive=suspensive, discharging=Condition.Discharging.CHAIR)]}


def _get_listed_submissions() -> set[int]:
    # An item taken before an adjournment can still have its decision recorded.
    can_be_decided = Q(meeting__state__in=[*schedule_actions.TO_COME, MeetingState.HELD]) | Q(
        meeting__state=MeetingState.ADJOURNED, taken_at__isnull=False
    )
    items = AgendaItem.objects.listed().filter(can_be_decided, decisions=None)
    return set(items.values_list("submission", flat=True))


def _is_waiting(submissions: QuerySet[Submission]) -> bool:
    """Return whether any of the submissions awaits a meeting, a confirmation or a condition."""
    if submissions.filter(state__in=OPEN_STATES).exists():
        return True
    drafts = Decision.records.unconfirmed().filter(kind=Decision.Kind.RESOLUTION, submission__in=submissions)
    if drafts.filter(submission__state=SubmissionState.DECIDED).exists():
        return True
    return any(_blocking_conditions(submission).exists() for submission in submissions)


def _blocking_conditions(submission: Submission) -> QuerySet[Condition]:
    """Return the open suspensive conditions on a submission."""
    decided = Decision.records.still_valid().filter(submission=submission)
    return Condition.objects.filter(decision__in=decided, suspensive=True, state=ConditionState.OPEN)


def read_all_rows() -> list[tuple[str, str]]:
    """Return (table, row as text) for every governance table and the related Wagtail tables."""
    with connection.cursor() as cursor:
        cursor.execute(_build_all_rows_query())
        return sorted(cursor.fetchall())


@cache
def _build_all_rows_query() -> str:
    """One query, because one for each table took two thirds of a walk's time."""
    selects = []
    for model in (*apps.get_app_config("governance").get_models(), Page, Revision, WorkflowState):
        table = model._meta.db_table
        if connection.vendor == "postgresql":
            row = "stored::text"
        else:
            fields = model._meta.concrete_model._meta.local_concrete_fields
            row = " || ',' || ".join(f'quote(stored."{field.column}")' for field in fields)
        selects.append(f"SELECT '{table}', {row} FROM {table} AS stored")
    return " UNION ALL ".join(selects)


def _states(name: str) -> dict[str, str]:
    rows = apps.get_model("governance", name)._base_manager.order_by()
    return {f"{name}:{pk}": state for pk, state in rows.values_list("pk", "state")}


def _assert_valid_transitions(states: dict[str, dict[str, str]], last: int) -> None:
    """Check each state change in the new ledger entries, since one action may make several."""
    first = {
        "edition": EditionState.DRAFTING,
        "submission": SubmissionState.PROPOSED,
        "meeting": MeetingState.SCHEDULED,
        "agendaitem": ItemState.LISTED,
    }
    for entry in LedgerEntry.objects.filter(seq__gt=last).order_by("seq").select_related("payload"):
        name = entry.subject.partition(":")[0]
        if name not in TABLES:
            continue
        now = json.loads(entry.payload.canonical)["row"]["state"]
        was = states[name].get(entry.subject)
        if was is None:
            assert now == first[name], entry
        elif was != now:
            assert now in TABLES[name][was], (entry.subject, was, now)
        states[name][entry.subject] = now
    for name, stepped in states.items():
        assert _states(name) == stepped, "a state changed without an entry"
