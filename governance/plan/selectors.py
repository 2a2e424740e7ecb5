"""Read a year's plan with its progress as at a date, in a fixed number of queries.

Only `approved_years` and `current_year` check what the public may see. The other functions trust the year they are given.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import QuerySet
from django.utils import timezone

from governance.documents import approval_status
from governance.models import Ambition, Measure, Milestone, Person, PlanAction, PlanYear, Priority, ProgressUpdate
from signpost.dates import AcademicYear

Status = ProgressUpdate.Status

NO_UPDATE = "no_update"
# In the order that decides a priority's status: it takes the first one that any of its actions has.
STATUS_LABELS: dict[str, str] = {
    Status.RED: Status.RED.label,
    Status.AMBER: Status.AMBER.label,
    Status.GREEN: Status.GREEN.label,
    NO_UPDATE: "No update yet",
    Status.COMPLETE: Status.COMPLETE.label,
}


@dataclass(frozen=True, slots=True)
class ActionProgress:
    """An action as at a date. `updates` are newest first."""

    action: PlanAction
    updates: list[ProgressUpdate]
    milestones: list[Milestone]
    as_at: date

    @property
    def latest_update(self) -> ProgressUpdate | None:
        return self.updates[0] if self.updates else None

    @property
    def status(self) -> str:
        return self.updates[0].status if self.updates else NO_UPDATE

    @property
    def status_label(self) -> str:
        return STATUS_LABELS[self.status]

    @property
    def is_complete(self) -> bool:
        return self.status == Status.COMPLETE

    @property
    def is_overdue(self) -> bool:
        return not self.is_complete and self.action.due_on < self.as_at

    @property
    def next_update_on(self) -> date | None:
        """One interval after the last update, or the action's due date if that comes first. None once complete."""
        if self.is_complete:
            return None
        year = self.action.priority.year
        last = self.updates[0].dated if self.updates else max(year.starts_on, year.edition.effective_on or date.min)
        regular = last + timedelta(days=year.update_interval_days)
        return min(regular, self.action.due_on) if last < self.action.due_on else regular

    @property
    def is_update_due(self) -> bool:
        return self.next_update_on is not None and self.next_update_on <= self.as_at


@dataclass(frozen=True, slots=True)
class PriorityProgress:
    priority: Priority
    actions: list[ActionProgress]

    @property
    def status(self) -> str:
        """The worst status among the actions. A priority is complete only when all of them are."""
        return next(iter(self.status_counts), NO_UPDATE)

    @property
    def status_label(self) -> str:
        return STATUS_LABELS[self.status]

    @property
    def status_counts(self) -> dict[str, int]:
        """The number of actions with each status, worst first."""
        counts = Counter(each.status for each in self.actions)
        return {status: counts[status] for status in STATUS_LABELS if counts[status]}

    @property
    def latest_update(self) -> ProgressUpdate | None:
        updates = (each.updates[0] for each in self.actions if each.updates)
        return max(updates, key=lambda update: (update.dated, update.pk), default=None)


def list_years() -> list[PlanYear]:
    """Return every year, approved or not, newest first."""
    return list(PlanYear.objects.select_related("edition__document"))


def approved_years(as_at: date | None = None, *, years: list[PlanYear] | None = None) -> list[PlanYear]:
    """Return the years whose edition was approved and public by `as_at`. Pass `list_years()` if it is loaded."""
    years = list_years() if years is None else years
    readings = approval_status.get_public_access_by_edition([year.edition for year in years], as_at)
    return [year for year in years if readings[year.edition_id].is_public]


def current_year(as_at: date | None = None, *, years: list[PlanYear] | None = None) -> PlanYear | None:
    """Return the approved plan for the academic year of `as_at`, or else the latest approved plan.

    Pass the result of `approved_years` as `years` to avoid querying it twice.
    """
    years = approved_years(as_at) if years is None else years
    start_year = AcademicYear.containing(as_at or timezone.localdate()).begins
    return next((year for year in years if year.start_year == start_year), years[0] if years else None)


def ambitions(year: PlanYear) -> QuerySet[Ambition]:
    return year.ambitions.filter(is_removed=False)


def priorities(year: PlanYear) -> QuerySet[Priority]:
    return year.priorities.filter(is_removed=False)


def measures(priority: Priority) -> QuerySet[Measure]:
    return priority.measures.filter(is_removed=False).select_related("indicator")


def actions() -> QuerySet[PlanAction]:
    """Return the actions of every year, approved or not."""
    return PlanAction.objects.filter(is_removed=False)


def priorities_with_progress(year: PlanYear, as_at: date | None = None) -> list[PriorityProgress]:
    by_pk = {priority.pk: priority for priority in priorities(year)}
    grouped = defaultdict(list)
    for progress in _with_progress(actions().filter(priority__in=by_pk), as_at):
        progress.action.priority = by_pk[progress.action.priority_id]
        grouped[progress.action.priority_id].append(progress)
    return [PriorityProgress(priority, grouped[pk]) for pk, priority in by_pk.items()]


def priority_progress(priority: Priority, as_at: date | None = None) -> PriorityProgress:
    return PriorityProgress(priority, _with_progress(priority.actions.filter(is_removed=False), as_at))


def action_progress(action: PlanAction, as_at: date | None = None) -> ActionProgress:
    return _with_progress(PlanAction.objects.filter(pk=action.pk), as_at)[0]


def overdue_actions(plan: Iterable[PriorityProgress]) -> list[ActionProgress]:
    """Return the overdue actions in the result of `priorities_with_progress`, longest overdue first."""
    overdue = (progress for priority in plan for progress in priority.actions if progress.is_overdue)
    return sorted(overdue, key=lambda progress: progress.action.due_on)


def actions_owned_by(person: Person) -> list[ActionProgress]:
    """Return a person's actions in approved plans, from last academic year on. The newest year comes first."""
    last_year = AcademicYear.containing(timezone.localdate()).begins - 1
    owned = _approved_actions().filter(owner=person, priority__year__start_year__gte=last_year)
    return _with_progress(owned, None)


def updates_due() -> list[ActionProgress]:
    """Return the actions in this academic year's approved plan that are due an update today."""
    current = _approved_actions().filter(
        priority__year__start_year=AcademicYear.containing(timezone.localdate()).begins
    )
    return [each for each in _with_progress(current.select_related("owner__user"), None) if each.is_update_due]


def _approved_actions() -> QuerySet[PlanAction]:
    approved = actions().filter(priority__year__edition__state__in=approval_status.BEGUN)
    return approved.select_related("priority__year__edition").order_by(
        "-priority__year__start_year", "priority__number", "number"
    )


def _with_progress(queryset: QuerySet[PlanAction], as_at: date | None) -> list[ActionProgress]:
    as_at = as_at or timezone.localdate()
    plan_actions = list(queryset)
    pks = [action.pk for action in plan_actions]
    updates, milestones = defaultdict(list), defaultdict(list)
    for update in ProgressUpdate.objects.filter(action__in=pks, is_removed=False, dated__lte=as_at):
        updates[update.action_id].append(update)
    for milestone in Milestone.objects.filter(action__in=pks, is_removed=False):
        milestones[milestone.action_id].append(milestone)
    return [ActionProgress(action, updates[action.pk], milestones[action.pk], as_at) for action in plan_actions]
