"""The status, due dates and lateness of a plan's actions and priorities as at a date. `selectors` loads them."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import cast

from governance import action_statuses
from governance.models import (
    Milestone,
    PlanAction,
    PlanAmendment,
    Priority,
    ProgressUpdate,
    ReportingRound,
)
from governance.models.delivery.due_dates import Due, DuePeriod, describe_due
from signpost.dates import format_date

Status = ProgressUpdate.Status

ALREADY_COMPLETED = "Already completed"
DROPPED = "dropped"
NO_UPDATE = action_statuses.NO_UPDATE
# In the order that decides a priority's status: it takes the first one that any of its actions has.
STATUS_LABELS = {value: action_statuses.STATUSES[value].label for value in action_statuses.list_worst_first()}
STANDING_LABELS = STATUS_LABELS | {DROPPED: "Dropped"}


@dataclass(frozen=True, slots=True)
class ActionProgress:
    """An action as at a date. `updates` are newest first, and `amendments` oldest first."""

    action: PlanAction
    updates: list[ProgressUpdate]
    milestones: list[Milestone]
    as_at: date
    amendments: list[PlanAmendment] = field(default_factory=list)
    corrected_on: date | None = None
    # The latest update in the plans that it was carried over from, which may not be public. Publish only its status.
    earlier_update: ProgressUpdate | None = None
    # Whether any version of its plan has had a reporting round.
    has_rounds: bool = False
    # Once its plan has ended and the next is public, unfinished work is either continued there or dropped.
    continued_as: "ActionProgress | None" = None
    is_dropped: bool = False

    @property
    def due(self) -> Due:
        """The due date that this edition approved, or the one that it has been rescheduled to since.

        A revised edition's own change of date outranks an amendment that was made while it was being drafted.
        """
        due = Due(self.action.due_on, self.action.due_period)
        for amendment in self.amendments:
            is_new = amendment.pk > self.action.priority.year.last_amendment_id
            if is_new and due == (amendment.previous_due_on, amendment.previous_due_period):
                due = Due(amendment.due_on, amendment.due_period)
        return due

    @property
    def due_on(self) -> date:
        return self.due.due_on

    @property
    def due_text(self) -> str:
        return describe_due(*self.due)

    @property
    def is_ongoing(self) -> bool:
        return self.due.due_period == DuePeriod.ONGOING

    @property
    def is_rescheduled(self) -> bool:
        return self.due != (self.action.due_on, self.action.due_period)

    @property
    def is_added(self) -> bool:
        """Whether it was added by an amendment, and no edition has approved it since."""
        return not self.action.in_snapshot and any(
            amendment.kind == amendment.Kind.ADDED for amendment in self.amendments
        )

    @property
    def is_withdrawn(self) -> bool:
        return bool(self.amendments) and self.amendments[-1].kind == PlanAmendment.Kind.WITHDRAWN

    @property
    def latest_update(self) -> ProgressUpdate | None:
        return self.updates[0] if self.updates else None

    @property
    def opening_status(self) -> str:
        """The status until the first update in this plan. Work completed in an earlier plan is not counted again."""
        if self.earlier_update and self.earlier_update.status != Status.COMPLETE:
            return self.earlier_update.status
        return NO_UPDATE

    @property
    def reported_status(self) -> str:
        return self.updates[0].status if self.updates else self.opening_status

    @property
    def earlier_note(self) -> str:
        """The last report on a carried-over action, until it has an update of its own."""
        if self.earlier_update and self.is_completed_earlier:
            completed_on = format_date(self.earlier_update.dated)
            return f"Completed on {completed_on} under an earlier plan, so this plan does not count it"
        if self.updates or self.earlier_update is None:
            return ""
        status = STATUS_LABELS[self.earlier_update.status]
        note = f"Last reported as “{status}” on {format_date(self.earlier_update.dated)}, in an earlier plan"
        if self.status != self.reported_status:
            note += ". It is shown as at risk because it is late"
        return note

    @property
    def is_completed_earlier(self) -> bool:
        """Whether its original was completed after it was carried over, and no work has been reported since."""
        completion = self.earlier_update
        if completion is None or completion.status != Status.COMPLETE:
            return False
        latest = self.latest_update
        return latest is None or (latest.dated, latest.pk) < (completion.dated, completion.pk)

    @property
    def uncounted_label(self) -> str:
        """The reason that it is left out of the plan's counts, rounds and reminders, shown instead of a status."""
        if self.is_withdrawn:
            return "Withdrawn"
        return ALREADY_COMPLETED if self.is_completed_earlier else ""

    @property
    def is_counted(self) -> bool:
        return not self.uncounted_label

    @property
    def counts_as_carried(self) -> bool:
        """Whether it continues work that the previous plan still shows as unfinished, as that plan's outturn does."""
        if self.earlier_update and self.earlier_update.status == Status.COMPLETE:
            return False
        return self.action.is_carried and self.is_counted

    @property
    def is_unfinished(self) -> bool:
        return not (self.is_complete or self.is_withdrawn or self.is_completed_earlier)

    @property
    def first_due(self) -> Due:
        """The date first promised, before any carry-over, revised edition or amendment. "Ongoing" promises none."""
        first = cast(PlanAction, self.action.original or self.action)
        promises = [Due(first.due_on, first.due_period), Due(self.action.due_on, self.action.due_period)]
        if self.action.first_due_on:
            promises.insert(0, Due(self.action.first_due_on, self.action.first_due_period))
        return next((due for due in promises if due.due_period != DuePeriod.ONGOING), self.due)

    @property
    def first_due_text(self) -> str:
        return describe_due(*self.first_due)

    @property
    def promised_on(self) -> date:
        """The date first promised, unless it has been brought forward."""
        return min(self.first_due.due_on, self.due_on)

    @property
    def is_delivered(self) -> bool:
        """Whether the work was completed, in this plan or another."""
        if self.continued_as:
            return self.continued_as.is_delivered
        return self.is_complete or self.is_completed_earlier

    @property
    def is_outstanding(self) -> bool:
        """Whether the work is still expected, in this plan or a later one."""
        if self.is_dropped or not self.is_unfinished:
            return False
        return self.continued_as is None or self.continued_as.is_outstanding

    @property
    def is_late(self) -> bool:
        """Whether it is still expected after the date promised. Everything that calls an action late asks this."""
        return self.is_outstanding and not self.is_ongoing and self.promised_on < self.as_at

    @property
    def timing_label(self) -> str:
        """Either "Late", or that an unfinished action has been completed since, or nothing."""
        if self.is_unfinished and self.is_delivered:
            return "Completed in a later plan"
        return "Late" if self.is_late else ""

    @property
    def standing(self) -> str:
        """The status that a plan's pages show. Work that was given up, here or in a later plan, is no longer at risk."""
        is_given_up = self.is_unfinished and not (self.is_outstanding or self.is_delivered)
        return DROPPED if is_given_up else self.status

    @property
    def standing_label(self) -> str:
        return STANDING_LABELS[self.standing]

    @property
    def promise_text(self) -> str:
        """For example, "first due 19 December 2026, now due Spring term 2028", or "due 19 December 2026"."""
        if self.first_due == self.due:
            return f"due {self.due_text}"
        return f"first due {self.first_due_text}, now due {self.due_text}"

    @property
    def status(self) -> str:
        """The reported status, except that an action cannot be on track after its current due date.

        A status that was carried over is about the old date, so that date applies until the action's first update.
        """
        is_about_old_date = self.action.is_carried and not self.updates
        has_missed_date = self.is_past_current_due or (is_about_old_date and self.is_late)
        return Status.AMBER if self.reported_status == Status.GREEN and has_missed_date else self.reported_status

    @property
    def status_label(self) -> str:
        return STATUS_LABELS[self.status]

    @property
    def is_complete(self) -> bool:
        return self.reported_status == Status.COMPLETE

    @property
    def is_past_current_due(self) -> bool:
        """Whether it is unfinished after its current due date. This decides its colour, and never whether it is late."""
        return self.is_unfinished and self.has_due_date_passed

    @property
    def has_due_date_passed(self) -> bool:
        return not self.is_ongoing and self.due_on < self.as_at

    def missed_round(self, round: ReportingRound, previous: ReportingRound | None) -> bool:
        """Return whether nobody reported on the action in a round. `previous` is the round before it."""
        return not any(_counts_in_round(update, round, previous) for update in self.updates)

    def is_carried_over(self, round: ReportingRound, closed: Sequence[ReportingRound]) -> bool:
        """Return whether an unfinished action's status in one of the `closed` rounds was reported before it."""
        if round.status_of(self.action) in (None, NO_UPDATE, Status.COMPLETE):
            return False
        previous = next((earlier for earlier in reversed(closed) if earlier.pk < round.pk), None)
        return self.missed_round(round, previous)

    def is_stale(self, closed: Sequence[ReportingRound]) -> bool:
        """Return whether the action missed the last closed round, and has had no update since."""
        if not closed or not self.updates:
            return False
        return self.is_carried_over(closed[-1], closed) and self.updates[0].pk <= closed[-1].last_update_id

    @property
    def next_update_on(self) -> date | None:
        """One interval after the last update, or the action's due date if that comes first. None once complete."""
        if not self.is_unfinished:
            return None
        if self.has_rounds:  # only rounds ask from then on
            return None
        year = self.action.priority.year
        joined_on = self.amendments[0].dated if self.is_added else year.edition.effective_on
        last = self.updates[0].dated if self.updates else max(year.starts_on, joined_on or date.min)
        regular = last + timedelta(days=year.update_interval_days)
        return min(regular, self.due_on) if last < self.due_on else regular

    @property
    def is_update_due(self) -> bool:
        return self.next_update_on is not None and self.next_update_on <= self.as_at


@dataclass(frozen=True, slots=True)
class PriorityProgress:
    priority: Priority
    actions: list[ActionProgress]
    withdrawn: list[ActionProgress] = field(default_factory=list)
    completed_earlier: list[ActionProgress] = field(default_factory=list)

    @property
    def all_actions(self) -> list[ActionProgress]:
        """The actions that count, and then those that are only listed."""
        return [*self.actions, *self.completed_earlier, *self.withdrawn]

    @property
    def status(self) -> str:
        """The worst status among the actions. A priority is complete only when all of them are.

        One with a complete action has started, so it is on track unless an action has missed its current date.
        """
        counts = self.status_counts
        worst = next(iter(counts), NO_UPDATE)
        if worst == Status.NOT_STARTED and Status.COMPLETE in counts:
            return Status.AMBER if any(progress.is_past_current_due for progress in self.actions) else Status.GREEN
        return worst

    @property
    def status_label(self) -> str:
        return STATUS_LABELS[self.status]

    @property
    def status_counts(self) -> dict[str, int]:
        """The number of actions with each status, worst first."""
        counts = Counter(progress.status for progress in self.actions)
        return {status: counts[status] for status in STATUS_LABELS if counts[status]}

    @property
    def latest_update(self) -> ProgressUpdate | None:
        updates = (progress.updates[0] for progress in self.actions if progress.updates)
        return max(updates, key=lambda update: (update.dated, update.pk), default=None)


def _counts_in_round(update: ProgressUpdate, round: ReportingRound, previous: ReportingRound | None) -> bool:
    """An update made outside a round counts in the next one, unless it predates that period or was imported."""
    if update.round_id:
        return update.round_id == round.pk
    if previous and update.pk <= previous.last_update_id:
        return False
    if round.closed_on and update.pk > round.last_update_id:
        return False
    return update.dated >= round.starts_on and not update.is_imported
