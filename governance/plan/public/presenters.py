"""The totals, timeline and status history that the public plan pages show, and the links that lead to them."""

from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property

from governance import action_statuses
from governance.documents.selectors import PublicEdition
from governance.models import Document, PlanYear, Priority, ReportingRound
from governance.plan import selectors
from governance.plan.lateness import Lateness, count_late
from governance.plan.measures import MeasureProgress
from governance.plan.progress import DROPPED, NO_UPDATE, STANDING_LABELS, ActionProgress, PriorityProgress
from governance.plan.strategy import section_key
from governance.ui.public.cache import cache_as_public

# In the order of the key under a progress bar, without the colour's name: "On track".
SHORT_LABELS = {value: action_statuses.STATUSES[value].short_label for value in action_statuses.list_complete_first()}
SHORT_LABELS[DROPPED] = STANDING_LABELS[DROPPED]
# As many columns as fit on a phone.
ROUNDS_PER_TABLE = 4


def count_statuses(statuses: Iterable[str]) -> dict[str, int]:
    counts = Counter(statuses)
    return {status: counts[status] for status in SHORT_LABELS if counts[status]}


@dataclass(frozen=True, slots=True)
class MeasureTotals:
    """Measures by verdict. The total includes those that the figures cannot judge."""

    on_course: int
    off_course: int
    unknown: int
    # How many of the judged ones await their final figure, in a plan that has ended.
    provisional: int = 0

    @property
    def total(self) -> int:
        return self.on_course + self.off_course + self.unknown


def count_measures(measures: Iterable[MeasureProgress]) -> MeasureTotals:
    verdicts = [measure.verdict for measure in measures]
    counts = Counter(verdict.is_on_course for verdict in verdicts)
    provisional = sum(verdict.is_provisional_result for verdict in verdicts)
    return MeasureTotals(
        on_course=counts[True], off_course=counts[False], unknown=counts[None], provisional=provisional
    )


@dataclass(frozen=True)
class Overview:
    """The position of a plan's or a priority's actions. `rounds` are the plan's closed rounds, oldest first."""

    actions: Sequence[ActionProgress]
    rounds: Sequence[ReportingRound]

    @cached_property
    def counts(self) -> dict[str, int]:
        return count_statuses(progress.standing for progress in self.actions)

    @cached_property
    def late(self) -> Lateness:
        return count_late(self.actions)

    @cached_property
    def slipping(self) -> list[ActionProgress]:
        """The actions that are not late, but are off track or at risk. The worst is first."""
        statuses = action_statuses.STATUSES
        in_time = [progress for progress in self.actions if progress.is_outstanding and not progress.is_late]
        slipping = [progress for progress in in_time if statuses[progress.status].is_concern]
        return sorted(slipping, key=lambda progress: -statuses[progress.status].severity)

    @property
    def behind(self) -> list[ActionProgress]:
        return [*self.late.actions, *self.slipping]

    @cached_property
    def carried(self) -> list[ActionProgress]:
        return [progress for progress in self.actions if progress.counts_as_carried]

    @property
    def has_status(self) -> bool:
        """Whether any action has been reported on, in this plan or before it was carried over."""
        return any(progress.status != NO_UPDATE for progress in self.actions)

    @cached_property
    def news(self) -> list[ActionProgress]:
        """The actions that have an update and are not already listed as behind, most recently updated first."""
        behind = {progress.action.pk for progress in self.behind}
        updated = (progress for progress in self.actions if progress.updates and progress.action.pk not in behind)
        return sorted(updated, key=lambda progress: (progress.updates[0].dated, progress.updates[0].pk), reverse=True)

    @cached_property
    def stale_keys(self) -> set[int]:
        """The keys of the actions that missed the last closed round, and have had no update since."""
        return {progress.action.key for progress in self.actions if progress.is_stale(self.rounds)}

    @property
    def round_groups(self) -> list[Sequence[ReportingRound]]:
        """The rounds for each table, starting with the table of the latest ones."""
        ends = range(len(self.rounds), 0, -ROUNDS_PER_TABLE)
        return [self.rounds[max(end - ROUNDS_PER_TABLE, 0) : end] for end in ends]

    def counts_in(self, round: ReportingRound) -> dict[str, int]:
        return count_statuses(round.statuses.values())

    def is_carried_over(self, progress: ActionProgress, round: ReportingRound) -> bool:
        return progress.is_carried_over(round, self.rounds)


@dataclass(frozen=True, slots=True)
class Timeline:
    """Places dates along a plan's period."""

    year: PlanYear
    today: date

    @property
    def shows_today(self) -> bool:
        return self.year.starts_on <= self.today <= self.year.ends_on

    def position(self, day: date) -> str:
        """Return how far through the plan a day is, such as "37.5%"."""
        share = (day - self.year.starts_on).days / max((self.year.ends_on - self.year.starts_on).days, 1)
        return f"{min(max(share, 0), 1):.1%}"


def group_origins(plan: Iterable[PriorityProgress]) -> dict[str, list[int]]:
    """Return the numbers of the priorities that share each origin."""
    origins: dict[str, list[int]] = {}
    for progress in plan:
        if progress.priority.origin:
            origins.setdefault(progress.priority.origin, []).append(progress.priority.number)
    return origins


@dataclass(frozen=True, slots=True)
class Delivery:
    """The public plans that deliver a document, main plan first, and their priorities."""

    plans: list[PlanYear]
    priorities: list[PriorityProgress]

    def matched_to(self, title: str) -> list[tuple[Priority, Overview]]:
        """Return the priorities that deliver the strategy's section with this title, with their progress."""
        key = section_key(title)
        matched = [progress for progress in self.priorities if progress.priority.strategy_section == key]
        return [(progress.priority, Overview(progress.actions, ())) for progress in matched]


@cache_as_public
def load_delivery(document_id: int, today: date) -> Delivery:
    linked = [year for year in selectors.list_years() if _delivers(year, document_id)]
    plans = selectors.current_years(today, years=selectors.approved_years(today, years=linked))
    priorities = [progress for year in plans for progress in selectors.priorities_with_latest_progress(year)]
    return Delivery(plans, [progress for progress in priorities if not progress.priority.is_withheld])


def list_edition_plans(public: PublicEdition) -> list[PlanYear]:
    """Return the plan that the edition holds, or the plans that deliver it while it is in force."""
    edition = public.edition
    if edition.is_withheld:
        return []
    if edition.document.kind == Document.Kind.ACTION_PLAN:
        return list(PlanYear.objects.filter(edition=edition).select_related("edition__document"))
    if public.is_in_force:
        return load_delivery(edition.document_id, public.on).plans
    return []


def _delivers(year: PlanYear, document_id: int) -> bool:
    document = year.edition.document
    if document.is_withheld or year.edition.is_withheld:
        return False
    return document_id in (document.pk, document.delivers_id)
