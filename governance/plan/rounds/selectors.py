"""Read what a round asks for, who has answered and what is waiting for review."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date, timedelta

from django.db.models import Q, QuerySet, prefetch_related_objects
from django.db.models.functions import Coalesce
from django.utils import timezone

from governance.indicators.periods import list_periods
from governance.models import (
    Body,
    Indicator,
    Outturn,
    Person,
    PlanAction,
    PlanYear,
    ReportingLink,
    ReportingRound,
    Risk,
    SubmittedUpdate,
)
from governance.plan import selectors as plans
from governance.plan.progress import ActionProgress
from governance.plan.risks.selectors import list_risks
from governance.plan.rounds.items import Item, State, Subject, get_key

_TIME_TO_ANSWER = timedelta(days=14)
# For this long after a quarter ends, a new round is taken to be about that quarter.
_REPORTING_LAG = timedelta(days=45)


@dataclass(frozen=True, slots=True)
class OwnerItems:
    """One owner's part of a round. `owner` is None for the items that nobody owns."""

    owner: Person | None
    items: list[Item]
    link: ReportingLink | None

    @property
    def outstanding(self) -> list[Item]:
        return [item for item in self.items if item.is_outstanding]

    @property
    def can_be_emailed(self) -> bool:
        return bool(self.owner and self.owner.contact_email and not self.owner.is_deactivated)

    @property
    def not_asked(self) -> list[Item]:
        """The outstanding items that no email has named, such as an action that was added or reassigned."""
        return [item for item in self.outstanding if not (self.link and item.key in self.link.asked_for)]


def list_rounds(year: PlanYear) -> QuerySet[ReportingRound]:
    return ReportingRound.objects.filter(year__in=year.versions())


def group_rounds_by_plan() -> dict[int, list[ReportingRound]]:
    """Map each plan's key to its rounds, newest first."""
    by_plan = defaultdict(list)
    for round in ReportingRound.objects.select_related("year").reverse():
        by_plan[round.year.key].append(round)
    return by_plan


def find_plans_with_waiting() -> set[int]:
    """Return the keys of the plans for which `list_waiting()` may find something."""
    waiting = SubmittedUpdate.objects.filter(state=State.WAITING)
    return set(waiting.values_list(Coalesce("year__original", "year"), flat=True))


def get_open_round(year: PlanYear) -> ReportingRound | None:
    return list_rounds(year).filter(closed_on=None).first()


def list_updates(year: PlanYear) -> QuerySet[SubmittedUpdate]:
    return SubmittedUpdate.objects.filter(year__in=year.versions()).select_related("round", "author", "published_as")


def list_private_notes(boards: Iterable[Body]) -> QuerySet[SubmittedUpdate]:
    """Return the updates that have a private note, in the plans that these boards oversee, newest first."""
    notes = SubmittedUpdate.objects.filter(year__edition__document__overseen_by__in=boards).exclude(private_note="")
    return notes.select_related("year", "round", "author", "action__priority", "indicator", "risk").reverse()


def find_subject(year: PlanYear, key: str) -> Subject | None:
    """Return the plan's action, indicator or risk with this `Item.key`, even if it has been withdrawn."""
    versions = year.versions()
    subjects: list[Subject] = [
        *plans.actions().filter(priority__year__in=versions),
        *Indicator.objects.filter(measures__priority__year__in=versions),
        *list_risks([year]),
    ]
    return next((subject for subject in subjects if get_key(subject) == key), None)


def get_item(year: PlanYear, subject: Subject, round: ReportingRound | None) -> Item:
    """Load one item afresh, with all its updates, from the version of the plan that is in force."""
    year = plans.version_in_force(year)
    if isinstance(subject, PlanAction):
        progress = plans.action_progress(subject.versions().filter(priority__year=year).first() or subject)
        return Item(year, round, progress.action, progress, list(list_updates(year).filter(action=subject.key)))
    if isinstance(subject, Risk):
        return Item(year, round, Risk.objects.get(pk=subject.pk), None, list(list_updates(year).filter(risk=subject)))
    updates = list(list_updates(year).filter(indicator=subject))
    return Item(year, round, Indicator.objects.get(pk=subject.pk), None, updates)


def get_item_of(update: SubmittedUpdate) -> Item:
    subject = update.action or update.indicator or update.risk
    assert subject is not None  # a database constraint
    return get_item(update.year, subject, update.open_round)


def list_requested(round: ReportingRound, owner: Person | None = None) -> list[Item]:
    """Return what an open or unsaved round asks for today, in the plan's order."""
    items = _list_items(round.year, round)
    return [item for item in items if (owner is None or item.owner == owner) and item.is_requested]


def list_waiting(year: PlanYear) -> list[Item]:
    """Return the items whose answer is waiting for review, in the plan's order. Withdrawn actions are left out."""
    waiting = list(list_updates(year).filter(state=State.WAITING).values_list("action", flat=True))
    if not waiting:
        return []
    year = plans.version_in_force(year)
    actions = plans.progress_of_actions(year, [key for key in waiting if key])
    others = _list_indicators_and_risks(year) if None in waiting else []
    return [
        replace(item, round=item.pending.open_round)
        for item in build_items(year, None, actions, others)
        if item.pending and item.pending.state == State.WAITING
    ]


def list_owned(person: Person) -> list[Item]:
    """Return a person's actions in recent plans, their open risks, and whatever else an open round asks them for.

    An outturn ends reporting on its plan, unless a round is opened again.
    """
    risks = person.risks.filter(is_closed=False)
    others = (person.indicators.order_by().values("pk"), risks.order_by().values("pk"))
    owned = person.plan_actions.order_by().values("pk").union(*others)
    if not owned.exists():  # most people own nothing, and every dashboard calls this
        return []

    open_rounds = {
        round.year.key: round for round in ReportingRound.objects.filter(closed_on=None).select_related("year")
    }
    finished = set(Outturn.objects.values_list("year", flat=True))
    years = [year for year in plans.plans_in_force() if year.key in open_rounds or year.pk not in finished]
    recent = [year for year in years if year.key in open_rounds or plans.is_recent(year)]
    actions = plans.list_counted(plans.actions_in(recent).filter(owner=person).select_related("owner__user"))
    own_risks = list(risks.select_related("year"))

    items = []
    for year in years:
        round = open_rounds.get(year.key)
        year_actions = [progress for progress in actions if progress.action.priority.year_id == year.pk]
        indicators = _get_indicators(year).filter(owner=person) if round else []
        year_risks = [risk for risk in own_risks if risk.year_id == year.key]
        items += _create_items(year, round, year_actions, [*indicators, *year_risks])
    _add_updates(items)
    return [item for item in items if item.progress or item.risk or item.is_requested]


def group_by_owner(round: ReportingRound) -> list[OwnerItems]:
    """Return each owner's items, with the owners who have not finished first."""
    grouped = defaultdict(list)
    for item in list_requested(round):
        grouped[item.owner].append(item)
    issued = round.links.select_related("owner__user") if round.pk else ()
    links: dict[Person | None, ReportingLink] = {link.owner: link for link in issued if not link.is_revoked}
    groups = (OwnerItems(owner, items, links.get(owner)) for owner, items in grouped.items())
    return sorted(groups, key=lambda group: (not group.outstanding, str(group.owner or "")))


def _list_items(year: PlanYear, round: ReportingRound | None) -> list[Item]:
    """Return every action, measured indicator and open risk. Use `get_item` for one that is to be edited."""
    year = plans.version_in_force(year)
    actions = [progress for priority in plans.priorities_with_progress(year) for progress in priority.actions]
    return build_items(year, round, actions, _list_indicators_and_risks(year))


def _list_indicators_and_risks(year: PlanYear) -> list[Indicator | Risk]:
    return [*_get_indicators(year), *list_risks([year]).filter(is_closed=False)]


def _get_indicators(year: PlanYear) -> QuerySet[Indicator]:
    measured = Indicator.objects.filter(
        measures__priority__year=year, measures__priority__is_removed=False, measures__is_removed=False
    )
    return measured.select_related("owner__user").distinct()


def build_items(
    year: PlanYear,
    round: ReportingRound | None,
    actions: list[ActionProgress],
    others: Iterable[Indicator | Risk] = (),
) -> list[Item]:
    """Return an item for each action and then each of the others, with its owner and current updates."""
    prefetch_related_objects([progress.action for progress in actions], "owner__user")
    items = _create_items(year, round, actions, others)
    _add_updates(items)
    return items


def _create_items(
    year: PlanYear, round: ReportingRound | None, actions: list[ActionProgress], others: Iterable[Indicator | Risk]
) -> list[Item]:
    items = [Item(year, round, progress.action, progress) for progress in actions]
    return items + [Item(year, round, subject) for subject in others]


def _add_updates(items: list[Item]) -> None:
    """Give each item its current updates, with one query for any number of plans."""
    by_key = {(item.year.key, item.key): item for item in items}
    updates = SubmittedUpdate.objects.select_related("round", "author", "published_as")
    updates = updates.annotate(plan_key=Coalesce("year__original", "year"))
    # Closed rounds hold most of a plan's updates, and matter here only for pending ones and their notes.
    is_needed = Q(round__closed_on=None) | Q(state__in=SubmittedUpdate.PENDING) | ~Q(private_note="")
    for update in updates.filter(is_needed, plan_key__in={item.year.key for item in items}):
        if item := by_key.get((update.plan_key, update.subject_key)):
            item.updates.append(update)


def build_next_round(year: PlanYear) -> ReportingRound:
    """Return an unsaved round for the nearest quarter of the plan that no round has covered."""
    today = timezone.localdate()
    last = list_rounds(year).last()
    earliest = last.ends_on + timedelta(days=1) if last and last.ends_on < year.ends_on else year.starts_on
    day = min(max(today - _REPORTING_LAG, earliest), year.ends_on)
    [quarter] = list_periods("quarterly", day, day)
    starts_on = max(quarter.start, earliest)
    ends_on = min(quarter.end, year.ends_on)
    return ReportingRound(year=year, starts_on=starts_on, ends_on=ends_on, due_on=today + _TIME_TO_ANSWER)


def get_next_round_date(last: ReportingRound, year: PlanYear) -> date | None:
    """Return the day after the next quarter to report on ends, or None if the rounds have covered the whole plan."""
    if last.ends_on >= year.ends_on:
        return None
    day = last.ends_on + timedelta(days=1)
    [quarter] = list_periods("quarterly", day, day)
    return min(quarter.end, year.ends_on) + timedelta(days=1)


def name_period(starts_on: date, ends_on: date) -> str:
    if starts_on.year != ends_on.year:
        return f"{starts_on:%B %Y} to {ends_on:%B %Y}"
    return f"{ends_on:%B %Y}" if starts_on.month == ends_on.month else f"{starts_on:%B} to {ends_on:%B %Y}"
