"""Read a plan with its progress as at a date, in a fixed number of queries.

Only `public_versions` and the functions built on it check what the public may see. The others trust the plan they are given.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from itertools import chain
from typing import Any, cast

from django.db.models import Exists, OuterRef, Q, QuerySet, Window, prefetch_related_objects
from django.db.models.functions import Coalesce, RowNumber
from django.utils import timezone

from governance.documents import approval_status
from governance.ledger import corrections
from governance.lib import action_statuses
from governance.lib.due_dates import Due, DuePeriod, describe_due
from governance.models import (
    Ambition,
    Measure,
    Milestone,
    Person,
    PlanAction,
    PlanAmendment,
    PlanYear,
    Priority,
    ProgressUpdate,
    ReportingRound,
    SubmittedUpdate,
)
from governance.states import EditionState
from signpost.dates import AcademicYear, format_date

Status = ProgressUpdate.Status

ABANDONED = (EditionState.WITHDRAWN, EditionState.REJECTED)
ALREADY_COMPLETED = "Already completed"
NO_UPDATE = action_statuses.NO_UPDATE
# In the order that decides a priority's status: it takes the first one that any of its actions has.
STATUS_LABELS = {value: action_statuses.STATUSES[value].label for value in action_statuses.list_worst_first()}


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
    def is_late(self) -> bool:
        """Whether it is unfinished after the date first promised. Colours and tasks follow `is_overdue` instead."""
        return self.is_unfinished and not self.is_ongoing and self.first_due.due_on < self.as_at

    @property
    def promise_text(self) -> str:
        """For example, "first due 19 December 2026, now due Spring term 2028", or "due 19 December 2026"."""
        if self.first_due == self.due:
            return f"due {self.due_text}"
        return f"first due {self.first_due_text}, now due {self.due_text}"

    @property
    def is_past_first_due(self) -> bool:
        """Whether it was carried over, and is late."""
        return self.action.is_carried and self.is_late

    @property
    def status(self) -> str:
        """The reported status, except that an action cannot be on track if it is overdue.

        A status that was carried over is about the old date, so that date applies until the action's first update.
        """
        has_missed_date = self.is_overdue or (self.is_past_first_due and not self.updates)
        return Status.AMBER if self.reported_status == Status.GREEN and has_missed_date else self.reported_status

    @property
    def status_label(self) -> str:
        return STATUS_LABELS[self.status]

    @property
    def is_complete(self) -> bool:
        return self.reported_status == Status.COMPLETE

    @property
    def is_overdue(self) -> bool:
        """Whether it is unfinished after its current due date."""
        return self.is_unfinished and not self.is_ongoing and self.due_on < self.as_at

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

        One with a complete action has started, so it is on track unless an action is overdue.
        """
        counts = self.status_counts
        worst = next(iter(counts), NO_UPDATE)
        if worst == Status.NOT_STARTED and Status.COMPLETE in counts:
            return Status.AMBER if any(progress.is_overdue for progress in self.actions) else Status.GREEN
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


def list_years() -> list[PlanYear]:
    """Return every version of every plan, approved or not, newest first."""
    return list(PlanYear.objects.select_related("edition__document"))


def public_versions(as_at: date | None = None, *, years: list[PlanYear] | None = None) -> list[PlanYear]:
    """Return the plans whose edition was approved and public by `as_at`, including those since revised."""
    years = list_years() if years is None else years
    readings = approval_status.get_public_access_by_edition([year.edition for year in years], as_at)
    return [year for year in years if readings[year.edition_id].is_public]


def approved_years(as_at: date | None = None, *, years: list[PlanYear] | None = None) -> list[PlanYear]:
    """Return each plan's latest version that was public by `as_at`. Pass `list_years()` if it is loaded."""
    return _latest_versions(public_versions(as_at, years=years))


def revisions_of(year: PlanYear, as_at: date | None = None) -> list[PlanYear]:
    """Return the public versions of a plan, oldest first."""
    return public_versions(as_at, years=list(year.versions().select_related("edition__document")))


def current_year(as_at: date | None = None, *, years: list[PlanYear] | None = None) -> PlanYear | None:
    """Return the main plan, which is the first of `current_years`."""
    return next(iter(current_years(as_at, years=years)), None)


def current_years(as_at: date | None = None, *, years: list[PlanYear] | None = None) -> list[PlanYear]:
    """Return the approved plans that cover `as_at`: the one chosen as the main plan, the annual one, then the rest.

    If there are none, return the last to end, or else the first to start.
    Pass the result of `approved_years` as `years` to avoid querying it twice.
    """
    years = approved_years(as_at) if years is None else years
    day = as_at or timezone.localdate()
    if running := [year for year in years if year.starts_on <= day <= year.ends_on]:
        return sorted(running, key=lambda year: (not year.edition.document.is_main_plan, not year.is_annual))
    if ended := [year for year in years if year.ends_on < day]:
        return [max(ended, key=lambda year: (year.ends_on, year.edition.document.is_main_plan))]
    return sorted(years, key=lambda year: year.starts_on)[:1]


def plans_in_force() -> list[PlanYear]:
    """Return the current version of each approved plan, whether or not it is public or has ended."""
    years = PlanYear.objects.filter(edition__state__in=approval_status.BEGUN).select_related("edition__document")
    return _latest_versions([year for year in years if not year.original_id or approval_status.has_begun(year.edition)])


def version_in_force(year: PlanYear) -> PlanYear:
    """Return the plan's latest revised edition that has come into force, or else its first version."""
    first, *revised = year.versions().select_related("edition__document")
    return next((revision for revision in reversed(revised) if approval_status.has_begun(revision.edition)), first)


def pending_revision(year: PlanYear) -> PlanYear | None:
    """Return a later edition of the plan that is still on its way into force."""
    states = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED)
    return year.versions().filter(pk__gt=year.pk, edition__state__in=states).first()


def find_next_plan(year: PlanYear) -> PlanYear | None:
    """Return the current version of the plan that follows this one, approved or not, unless it was abandoned."""
    is_next = Q(follows=year.key)
    if year.is_annual:
        is_next |= Q(first_day=None, start_year__gt=year.start_year)
    following = PlanYear.objects.filter(is_next, original=None).exclude(edition__state__in=ABANDONED).last()
    return version_in_force(following) if following else None


def ambitions(year: PlanYear) -> QuerySet[Ambition]:
    return year.ambitions.filter(is_removed=False)


def priorities(year: PlanYear) -> QuerySet[Priority]:
    return _with_corrected_on(year.priorities.filter(is_removed=False))


def _with_corrected_on(rows: QuerySet[Any]) -> QuerySet[Any]:
    return rows.annotate(corrected_on=corrections.corrected_on_subquery(rows.model))


def measures(priority: Priority) -> QuerySet[Measure]:
    return priority.measures.filter(is_removed=False).select_related("indicator")


def actions() -> QuerySet[PlanAction]:
    """Return the actions of every plan, approved or not."""
    return PlanAction.objects.filter(is_removed=False)


def public_actions(ids: Collection[int]) -> dict[int, PlanAction]:
    """Map each ID to the version of that action that is on the public plan, if there is one."""
    if not ids:
        return {}
    keys = {action.pk: action.key for action in PlanAction.objects.filter(pk__in=ids)}
    public = actions_in(approved_years()).filter(Q(pk__in=keys.values()) | Q(original__in=keys.values()))
    by_key = {action.key: action for action in public}
    return {pk: by_key[key] for pk, key in keys.items() if key in by_key}


def priorities_with_progress(year: PlanYear, as_at: date | None = None) -> list[PriorityProgress]:
    return _by_priority(priorities(year), as_at)


def priorities_with_latest_progress(year: PlanYear) -> list[PriorityProgress]:
    """Like `priorities_with_progress`, but load only each action's latest update. A large plan has thousands."""
    return _by_priority(priorities(year), None, latest_only=True)


def latest_progress_in(years: Iterable[PlanYear], as_at: date) -> list[ActionProgress]:
    """Return the actions of several plans together, each with its owner and only its latest update."""
    found = load_progress(actions_in(years).select_related("owner"), as_at, latest_only=True)
    return [progress for progress in found if progress.action.in_snapshot or progress.amendments]


def progress_of_actions(year: PlanYear, keys: Collection[int]) -> list[ActionProgress]:
    """Return the plan's actions that have these keys and are counted, in its order."""
    chosen = actions().filter(Q(pk__in=keys) | Q(original__in=keys))
    return [
        progress for priority in _by_priority(priorities(year), None, among=chosen) for progress in priority.actions
    ]


def priority_progress(priority: Priority, as_at: date | None = None) -> PriorityProgress:
    return _by_priority([priority], as_at)[0]


def action_progress(action: PlanAction, as_at: date | None = None) -> ActionProgress:
    return load_progress(PlanAction.objects.filter(pk=action.pk), as_at)[0]


def is_withdrawn(action: PlanAction) -> bool:
    """Return `action_progress(action).is_withdrawn` without loading the action's progress."""
    amendments = PlanAmendment.objects.filter(_any_version("action", [action.key]), dated__lte=timezone.localdate())
    return amendments.values_list("kind", flat=True).last() == PlanAmendment.Kind.WITHDRAWN


def overdue_actions(plan: Iterable[PriorityProgress]) -> list[ActionProgress]:
    """Return the overdue actions in the result of `priorities_with_progress`, longest overdue first."""
    overdue = (progress for priority in plan for progress in priority.actions if progress.is_overdue)
    return sorted(overdue, key=lambda progress: progress.due_on)


def carried_actions(plan: Iterable[PriorityProgress]) -> list[ActionProgress]:
    """Return the carried-over actions in the result of `priorities_with_progress`."""
    return [progress for priority in plan for progress in priority.actions if progress.counts_as_carried]


def completed_earlier(plan: Iterable[PriorityProgress]) -> list[ActionProgress]:
    """Return the carried-over actions whose originals have since been completed."""
    return [progress for priority in plan for progress in priority.completed_earlier]


def amendments_in(plan: Iterable[PriorityProgress]) -> list[PlanAmendment]:
    """Return the amendments in the result of `priorities_with_progress`, oldest first."""
    found = (progress.amendments for priority in plan for progress in priority.all_actions)
    return sorted(chain.from_iterable(found), key=lambda amendment: amendment.pk)


def closed_rounds(year: PlanYear) -> list[ReportingRound]:
    """Return the closed rounds of every version of the plan, oldest first."""
    return list(ReportingRound.objects.filter(_any_version("year", [year.key]), closed_on__isnull=False))


def progress_in_round(reporting_round: ReportingRound) -> list[PriorityProgress]:
    """Return the plan as it was when the round closed, or as it is now if the round is open."""
    if reporting_round.closed_on is None:
        return priorities_with_progress(version_in_force(reporting_round.year))
    return _by_priority(priorities(reporting_round.year), reporting_round.closed_on, reporting_round)


def actions_owned_by(person: Person) -> list[ActionProgress]:
    """Return a person's actions in approved plans that ran last academic year or later. The newest plan comes first."""
    since = AcademicYear.containing(timezone.localdate()).before.first
    years = [year for year in plans_in_force() if year.ends_on >= since]
    return [progress for progress in load_progress(actions_in(years).filter(owner=person), None) if progress.is_counted]


def actions_in(years: Iterable[PlanYear]) -> QuerySet[PlanAction]:
    found = actions().filter(priority__year__in=years).select_related("priority__year__edition__document")
    return found.order_by("-priority__year__start_year", "-priority__year_id", "priority__number", "number")


def _by_priority(
    rows: Iterable[Priority],
    as_at: date | None,
    frozen_by: ReportingRound | None = None,
    *,
    among: QuerySet[PlanAction] | None = None,
    latest_only: bool = False,
) -> list[PriorityProgress]:
    if among is None:
        among = actions()
    plan = {priority.pk: PriorityProgress(priority, []) for priority in rows}
    retained = [progress.priority for progress in plan.values() if progress.priority.retained_from_id]
    prefetch_related_objects(retained, "retained_from__year")
    for progress in load_progress(among.filter(priority__in=plan), as_at, frozen_by, latest_only=latest_only):
        group = plan[progress.action.priority_id]
        progress.action.priority = group.priority
        if not (progress.action.in_snapshot or progress.amendments):  # it was added later
            continue
        if progress.is_withdrawn:
            group.withdrawn.append(progress)
        elif progress.is_completed_earlier:
            group.completed_earlier.append(progress)
        else:
            group.actions.append(progress)
    for group in plan.values():
        group.actions.sort(key=_reference_order)
    return list(plan.values())


def _reference_order(progress: ActionProgress) -> tuple[bool, str]:
    """Put 1.2 before 1.10, and automatic numbers after references in another style, such as WS1-04."""
    action = progress.action
    padded = re.sub(r"\d+", lambda number: number[0].zfill(5), action.reference)
    return action.reference.startswith(f"{action.priority.number}."), padded


def load_progress(
    queryset: QuerySet[PlanAction],
    as_at: date | None,
    frozen_by: ReportingRound | None = None,
    *,
    latest_only: bool = False,
) -> list[ActionProgress]:
    as_at = as_at or timezone.localdate()
    plan_key = Coalesce(OuterRef("priority__year__original"), OuterRef("priority__year"))
    rounds = ReportingRound.objects.alias(plan_key=Coalesce("year__original", "year")).filter(plan_key=plan_key)
    rows = _with_corrected_on(queryset).annotate(has_rounds=Exists(rounds))
    by_key = {
        action.key: ActionProgress(
            action, [], [], as_at, corrected_on=action.corrected_on, has_rounds=action.has_rounds
        )
        for action in rows
    }
    if not by_key:
        return []
    of_actions = _any_version("action", by_key) & Q(dated__lte=as_at)
    key = Coalesce("action__original", "action")
    imported = SubmittedUpdate.objects.filter(published_as=OuterRef("pk"), source=SubmittedUpdate.Source.IMPORT)
    updates = ProgressUpdate.objects.filter(of_actions, is_removed=False).annotate(key=key)
    updates = updates.annotate(is_imported=Exists(imported))  # type: ignore[no-redef]  # the model has the default
    amendments = PlanAmendment.objects.filter(of_actions).annotate(key=key)
    if frozen_by:
        updates = updates.filter(pk__lte=frozen_by.last_update_id)
        amendments = amendments.filter(pk__lte=frozen_by.last_amendment_id)
    if latest_only:
        ranked = updates.alias(position=Window(RowNumber(), partition_by=key, order_by=("-dated", "-pk")))
        updates = updates.filter(pk__in=ranked.filter(position=1).values("pk"))
    for update in updates:
        by_key[update.key].updates.append(update)
    for amendment in amendments:
        amendment.action = by_key[amendment.key].action
        by_key[amendment.key].amendments.append(amendment)
    by_pk = {progress.action.pk: progress for progress in by_key.values()}
    for milestone in _with_corrected_on(Milestone.objects.filter(action__in=by_pk, is_removed=False)):
        by_pk[milestone.action_id].milestones.append(milestone)
    prefetch_related_objects([action for action in rows if action.original_id], "original")
    kept = [action for action in rows if action.carried_from_id]
    prefetch_related_objects(kept, "carried_from__priority__year")
    for action_key, earlier in _find_earlier_updates(kept, as_at, frozen_by).items():
        by_key[action_key] = replace(by_key[action_key], earlier_update=earlier)
    return list(by_key.values())


def _find_earlier_updates(
    kept: list[PlanAction], as_at: date, frozen_by: ReportingRound | None
) -> dict[int, ProgressUpdate]:
    """Map each carried-over action's key to its latest update in an earlier plan. It reads back a plan at a time."""
    updates = ProgressUpdate.objects.filter(is_removed=False, dated__lte=as_at)
    if frozen_by:
        updates = updates.filter(pk__lte=frozen_by.last_update_id)
    found: dict[int, ProgressUpdate] = {}
    sources = {action.key: action.carried_from_id for action in kept if action.carried_from_id and action.is_carried}
    while sources:
        of_sources = updates.filter(_any_version("action", set(sources.values()))).order_by("dated", "pk")
        latest = {update.key: update for update in of_sources.annotate(key=Coalesce("action__original", "action"))}
        found.update({key: latest[source] for key, source in sources.items() if source in latest})
        unreported = PlanAction.objects.filter(pk__in=set(sources.values()) - set(latest)).exclude(first_due_on=None)
        older = {action.pk: action.carried_from_id for action in unreported if action.carried_from_id}
        sources = {key: older[source] for key, source in sources.items() if source in older}
    return found


def _counts_in_round(update: ProgressUpdate, round: ReportingRound, previous: ReportingRound | None) -> bool:
    """An update made outside a round counts in the next one, unless it predates that period or was imported."""
    if update.round_id:
        return update.round_id == round.pk
    if previous and update.pk <= previous.last_update_id:
        return False
    if round.closed_on and update.pk > round.last_update_id:
        return False
    return update.dated >= round.starts_on and not update.is_imported


def _any_version(relation: str, keys: Collection[int]) -> Q:
    return Q(**{f"{relation}__in": keys}) | Q(**{f"{relation}__original__in": keys})


def _latest_versions(years: list[PlanYear]) -> list[PlanYear]:
    latest = {year.key: year for year in sorted(years, key=lambda year: year.pk)}
    return [year for year in years if latest[year.key] is year]
