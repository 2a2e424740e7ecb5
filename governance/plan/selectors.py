"""Read a plan with its progress as at a date, in a fixed number of queries.

Only `public_versions` and the functions built on it check what the public may see. The others trust the plan they are given.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from datetime import date
from itertools import chain
from typing import Any

from django.db.models import Exists, OuterRef, Prefetch, Q, QuerySet, Window, prefetch_related_objects
from django.db.models.functions import Coalesce, RowNumber
from django.utils import timezone

from governance.core.ledger import corrections
from governance.documents import approval_status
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
from governance.plan.lateness import count_late_in_plan
from governance.plan.progress import ActionProgress, PriorityProgress
from governance.states import EditionState
from signpost.dates import AcademicYear

ABANDONED = (EditionState.WITHDRAWN, EditionState.REJECTED)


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
    begun = PlanYear.objects.filter(edition__state__in=approval_status.BEGUN)
    years = begun.select_related("edition__document__overseen_by")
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
    chosen = actions_in([year]).filter(Q(pk__in=keys) | Q(original__in=keys))
    return list_counted(chosen.select_related("owner__user"))


def list_counted(chosen: QuerySet[PlanAction]) -> list[ActionProgress]:
    """Return those of `actions_in()` that count towards their plans today, in each plan's order."""
    loaded = load_progress(chosen.filter(priority__is_removed=False), None)
    counted = [
        progress for progress in loaded if progress.is_counted and (progress.action.in_snapshot or progress.amendments)
    ]
    return sorted(counted, key=lambda progress: (progress.action.priority.number, _reference_order(progress)))


def is_recent(year: PlanYear) -> bool:
    """Return whether the plan ran last academic year or later."""
    return year.ends_on >= AcademicYear.containing(timezone.localdate()).before.first


def progress_by_key(keys: Collection[int], as_at: date) -> dict[int, ActionProgress]:
    """Return these actions, from any plans, each in its first version or the last revision to come into force."""
    is_first = Q(pk__in=keys)
    has_begun = Q(original__in=keys, priority__year__edition__state__in=approval_status.BEGUN)
    is_waiting = Q(priority__year__edition__state=EditionState.ADOPTED)
    versions = actions().filter(is_first | (has_begun & ~is_waiting)).select_related("priority__year").order_by("pk")
    return {progress.action.key: progress for progress in load_progress(versions, as_at, latest_only=True)}


def priority_progress(priority: Priority, as_at: date | None = None) -> PriorityProgress:
    return _by_priority([priority], as_at)[0]


def action_progress(action: PlanAction, as_at: date | None = None) -> ActionProgress:
    return load_progress(PlanAction.objects.filter(pk=action.pk), as_at)[0]


def is_withdrawn(action: PlanAction) -> bool:
    """Return `action_progress(action).is_withdrawn` without loading the action's progress."""
    amendments = PlanAmendment.objects.filter(_any_version("action", [action.key]), dated__lte=timezone.localdate())
    return amendments.values_list("kind", flat=True).last() == PlanAmendment.Kind.WITHDRAWN


def overdue_actions(plan: Iterable[PriorityProgress]) -> list[ActionProgress]:
    """Return the late actions in the result of `priorities_with_progress`, longest late first."""
    return count_late_in_plan(plan).actions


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


def find_last_closed_round(years: list[PlanYear], as_at: date) -> ReportingRound | None:
    """Return the last round of any of the plans to have closed by the date."""
    rounds = ReportingRound.objects.filter(_any_version("year", [year.key for year in years]), closed_on__lte=as_at)
    return rounds.order_by("closed_on", "pk").last()


def progress_in_round(reporting_round: ReportingRound) -> list[PriorityProgress]:
    """Return the plan as it was when the round closed, or as it is now if the round is open."""
    if reporting_round.closed_on is None:
        return priorities_with_progress(version_in_force(reporting_round.year))
    return _by_priority(priorities(reporting_round.year), reporting_round.closed_on, reporting_round)


def actions_owned_by(person: Person) -> list[ActionProgress]:
    """Return a person's actions in approved plans that ran last academic year or later. The newest plan comes first."""
    years = [year for year in plans_in_force() if is_recent(year)]
    return [progress for progress in load_progress(actions_in(years).filter(owner=person), None) if progress.is_counted]


def actions_in(years: Iterable[PlanYear]) -> QuerySet[PlanAction]:
    found = actions().filter(priority__year__in=years).select_related("priority__year__edition__document")
    return found.order_by("-priority__year__start_year", "-priority__year_id", "priority__number", "number")


def _by_priority(
    rows: Iterable[Priority],
    as_at: date | None,
    frozen_by: ReportingRound | None = None,
    *,
    latest_only: bool = False,
) -> list[PriorityProgress]:
    plan = {priority.pk: PriorityProgress(priority, []) for priority in rows}
    retained = [progress.priority for progress in plan.values() if progress.priority.retained_from_id]
    prefetch_related_objects(retained, Prefetch("retained_from", Priority._base_manager.select_related("year")))
    for progress in load_progress(actions().filter(priority__in=plan), as_at, frozen_by, latest_only=latest_only):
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
    following = PlanYear.objects.filter(follows=plan_key, edition__state__in=approval_status.BEGUN)
    rows = _with_corrected_on(queryset).annotate(has_rounds=Exists(rounds), has_next_plan=Exists(following))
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
    prefetch_related_objects(kept, Prefetch("carried_from", PlanAction._base_manager.select_related("priority__year")))
    for action_key, earlier in _find_earlier_updates(kept, as_at, frozen_by).items():
        by_key[action_key] = replace(by_key[action_key], earlier_update=earlier)
    followed = [by_key[action.key] for action in rows if action.has_next_plan]
    for progress in _follow_into_next_plans(followed, as_at):
        by_key[progress.action.key] = progress
    return list(by_key.values())


def _follow_into_next_plans(found: list[ActionProgress], as_at: date) -> Iterator[ActionProgress]:
    """Yield the unfinished actions of ended plans that a public next plan has continued or dropped."""
    unfinished = [progress for progress in found if progress.is_unfinished or progress.is_withdrawn]
    with_year = Prefetch("priority", Priority._base_manager.select_related("year"))
    prefetch_related_objects([progress.action for progress in unfinished], with_year)
    ended = [progress for progress in unfinished if progress.action.priority.year.ends_on < as_at]
    if not ended:
        return
    plan_keys = {progress.action.priority.year.key for progress in ended}
    next_plans = {year.follows_id: year for year in approved_years(as_at) if year.follows_id in plan_keys}
    copies = actions_in(next_plans.values()).filter(carried_from__in=[progress.action.key for progress in ended])
    continued = {copy.action.carried_from_id: copy for copy in load_progress(copies, as_at, latest_only=True)}
    has_additions = any(progress.is_added for progress in ended)
    chosen_on = _find_days_started(next_plans.values()) if has_additions else {}
    for progress in ended:
        plan_key = progress.action.priority.year.key
        copy = continued.get(progress.action.key)
        if copy and copy.is_counted:
            yield replace(progress, continued_as=copy)
        elif plan_key in next_plans:
            was_considered = not progress.is_added or progress.amendments[0].dated <= chosen_on[plan_key]
            yield replace(progress, is_dropped=was_considered)


def _find_days_started(next_plans: Iterable[PlanYear]) -> dict[int, date]:
    """Return the day on which each plan chose its actions, by the key of the plan that it follows."""
    versions = PlanYear.history.filter(id__in=[year.key for year in next_plans]).order_by("-history_id")
    return {follows: timezone.localdate(at) for follows, at in versions.values_list("follows", "history_date")}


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


def _any_version(relation: str, keys: Collection[int]) -> Q:
    return Q(**{f"{relation}__in": keys}) | Q(**{f"{relation}__original__in": keys})


def _latest_versions(years: list[PlanYear]) -> list[PlanYear]:
    latest = {year.key: year for year in sorted(years, key=lambda year: year.pk)}
    return [year for year in years if latest[year.key] is year]
