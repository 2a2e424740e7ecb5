"""A plan's measures with their figures, verdicts and charts: as at a date, or as `actions.figures` froze them."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils import timezone

from governance.indicators import charts, frozen
from governance.indicators.selectors import load_series
from governance.indicators.series import Point, Series
from governance.indicators.values import format_value, suppress
from governance.models import Indicator, Measure, Outturn, PlanYear, Priority, ReportingRound, RoundFigures
from governance.plan.progress import PriorityProgress, Status
from governance.plan.selectors import approved_years, revisions_of
from governance.plan.trajectory import Target, Trajectory, Verdict

# Shown for context, from before the plan began.
EARLIER_READINGS = 3


@dataclass(frozen=True, slots=True)
class MeasureProgress:
    """A measure as at a date. Read `indicator`, not `measure.indicator`, which a closed round does not freeze."""

    measure: Measure
    indicator: Indicator
    trajectory: Trajectory
    # The council's readings, oldest first.
    points: tuple[Point, ...]
    verdict: Verdict
    # Whether a revised edition changed the targets. The verdict then gives the first ones.
    is_revised: bool = False
    # The targets that other running plans set for the same indicator. The verdict's reason ends with this.
    other_targets: str = ""
    # The figure at which the plan began, which may be later than its approved baseline.
    opening: Point | None = None

    @property
    def title(self) -> str:
        return self.indicator.title

    @property
    def own_reason(self) -> str:
        """The verdict's reason without the targets of other plans."""
        return self.verdict.reason.removesuffix(self.other_targets).strip()

    @property
    def baseline(self) -> str:
        return self.trajectory.baseline.text

    @property
    def start(self) -> str:
        """The figure at which the plan began or, if that is not known, the baseline."""
        return self.opening.marked_text if self.opening else self.baseline

    @property
    def targets(self) -> tuple[Target, ...]:
        return self.trajectory.targets

    @property
    def target(self) -> str:
        """The target for the end of the plan."""
        return self.targets[-1].text

    @property
    def latest(self) -> str:
        """The latest figure, or "" if there is none."""
        return self.points[-1].marked_text if self.points else ""

    @property
    def period(self) -> str:
        return self.points[-1].period.label if self.points else ""

    @property
    def description(self) -> str:
        """Alternative text for the chart."""
        targets = "; ".join(map(str, self.targets))
        return f"Line chart: {self.title}. Baseline: {self.baseline}. Targets: {targets}. {self.verdict}"

    @property
    def chart_url(self) -> str:
        """The URL of today's public chart. For a closed round, use `render_chart`."""
        return reverse("governance:measure-chart", args=[self.measure.pk])

    def render_chart(self, image_format: charts.Format = "png", layout: charts.Layout = charts.REPORT) -> bytes:
        targets = [(target.due_on, target.value) for target in (self.trajectory.baseline, *self.targets)]
        return charts.draw((charts.build_target_panel(self.indicator, self.points, targets),), image_format, layout)


ByPriority = dict[int, list[MeasureProgress]]


def for_plan(
    year: PlanYear, as_at: date | None = None, *, public: bool = True, approved: Collection[PlanYear] | None = None
) -> ByPriority:
    """Return the measures by priority pk, main measure first. The public gets only those of public indicators.

    Pass `approved_years()` as `approved` if it is loaded, because it checks each plan against the ledger.
    """
    as_at = as_at or timezone.localdate()
    measures = list_measures(year)
    series = load_series([measure.indicator for measure in measures], as_at=as_at, published_by=as_at, public=public)
    return _group(year, measures, series, as_at, public, approved)


def for_priority(priority: Priority) -> list[MeasureProgress]:
    return for_plan(priority.year)[priority.pk]


def for_round(round: ReportingRound, *, public: bool = True) -> ByPriority:
    """Return the measures as they were frozen or, until then, with the readings up to the end of the round."""
    measures = list_measures(round.year)
    path_only = False
    if round.closed_on and (stored := RoundFigures.objects.filter(round=round).last()):
        series = frozen.load_series(stored.figures, public=public)
        path_only = frozen.is_judged_by_path_only(stored.figures)
    else:
        series = load_series([measure.indicator for measure in measures], as_at=round.ends_on, public=public)
    return _group(round.year, measures, series, round.closed_on or timezone.localdate(), public, path_only=path_only)


def for_outturn(outturn: Outturn) -> ByPriority:
    """Return the public measures as the outturn froze them."""
    series = frozen.load_series(outturn.figures, public=True)
    measures = [measure for measure in list_measures(outturn.year) if measure.indicator_id in series]
    path_only = frozen.is_judged_by_path_only(outturn.figures)
    return _group(outturn.year, measures, series, outturn.published_on, public=True, path_only=path_only)


def in_order(by_priority: ByPriority) -> list[MeasureProgress]:
    return sorted(
        (progress for group in by_priority.values() for progress in group),
        key=lambda progress: progress.measure.priority.number,
    )


def describe_status(progress: PriorityProgress, by_priority: ByPriority) -> str:
    return f"{progress.status_label}{describe_caveat(progress, by_priority)}"


def describe_caveat(progress: PriorityProgress, by_priority: ByPriority) -> str:
    """Return the clause that follows a good status above red measures. The status comes from the actions alone."""
    verdicts = [measure.verdict for measure in by_priority.get(progress.priority.pk, ())]
    count = sum(verdict.is_on_course is False for verdict in verdicts)
    if not count or progress.status not in (Status.GREEN, Status.COMPLETE):
        return ""
    return f", but {count} {pluralize(count, 'measure is,measures are')} not on course"


def list_measures(year: PlanYear) -> list[Measure]:
    return list(Measure.objects.filter(priority__year=year, is_removed=False).select_related("indicator", "priority"))


def build_trajectory(measure: Measure, year: PlanYear, unit: str, *, public: bool = True) -> Trajectory:
    """Date and format the baseline and targets. A small count is suppressed in public, as readings are."""

    def build(due_on: date, figure: float) -> Target:
        value, symbol = suppress(Decimal(str(figure)), "", unit) if public else (Decimal(str(figure)), "")
        return Target(due_on, value, format_value(value, unit, symbol))

    targets = tuple(build(*target) for target in (*measure.dated_targets, (year.ends_on, measure.target)))
    return Trajectory(build(year.starts_on, measure.baseline), targets, measure.direction, unit)


def list_earlier_measures(year: PlanYear) -> list[Measure]:
    """Return the measures in the public editions before a revised one, oldest first."""
    earlier = [revision for revision in revisions_of(year) if revision.pk < year.pk] if year.original_id else []
    return list(Measure.objects.filter(priority__year__in=earlier, is_removed=False).select_related("priority__year"))


def describe_revision(measure: Measure, now: Trajectory, earlier: Iterable[Measure], *, public: bool = True) -> str:
    """Give the targets as first approved, or "" if they are unchanged. An eased target must not pass for progress."""
    same = (candidate for candidate in earlier if candidate.indicator_id == measure.indicator_id)
    first = min(same, key=lambda candidate: candidate.priority.key != measure.priority.key, default=None)
    was = build_trajectory(first, first.priority.year, now.unit, public=public) if first else now
    if (was.baseline, was.targets) == (now.baseline, now.targets):
        return ""
    targets = ", then ".join(map(str, was.targets))
    return (
        f"The targets have been revised. They were first approved as {targets}, from a baseline of {was.baseline.text}."
    )


def _list_shared_measures(
    year: PlanYear, measures: list[Measure], as_at: date, approved: Collection[PlanYear] | None
) -> list[Measure]:
    """Return the measures of the same indicators in the other public plans that are running."""
    if year.ends_on < as_at:
        return []
    shared = (
        Measure.objects.filter(indicator__in=[measure.indicator_id for measure in measures], is_removed=False)
        .exclude(priority__year__edition__document=year.edition.document_id)
        .select_related("priority__year")
    )
    running = [
        measure for measure in shared if measure.priority.year.starts_on <= as_at <= measure.priority.year.ends_on
    ]
    if not running:
        return []
    if approved is None:
        approved = approved_years(as_at)
    public = [year for year in approved if not year.edition.is_withheld]
    return [measure for measure in running if measure.priority.year in public]


def _describe_other_targets(measure: Measure, own: Trajectory, shared: list[Measure], *, public: bool) -> str:
    """Explain why another plan may give the same figure a different verdict, or return "" if none measures it."""
    sentences = []
    for other in shared:
        if other.indicator_id == measure.indicator_id:
            year = other.priority.year
            target = build_trajectory(other, year, own.unit, public=public).targets[-1]
            sentences.append(f"“{year}” is judged against its own target of {target}.")
    if not sentences:
        return ""
    return " ".join([f"This plan aims for {own.targets[-1]}.", *sentences])


def _group(
    year: PlanYear,
    measures: list[Measure],
    all_series: dict[int, Series],
    as_at: date,
    public: bool,
    approved: Collection[PlanYear] | None = None,
    *,
    path_only: bool = False,
) -> ByPriority:
    grouped = defaultdict(list)
    earlier_measures = list_earlier_measures(year)
    shared = _list_shared_measures(year, measures, as_at, approved)
    for measure in measures:
        series = all_series[measure.indicator_id]
        if public and not (measure.indicator.is_public and series.indicator.is_public):
            continue
        readings = series.council.points if series.council else ()
        earlier = [point for point in readings if point.period.midpoint < year.starts_on]
        during = [point for point in readings if year.starts_on <= point.period.midpoint <= year.ends_on]
        points = (*earlier[-EARLIER_READINGS:], *during)
        trajectory = build_trajectory(measure, year, series.indicator.unit, public=public)
        latest = points[-1] if points else None
        opening = None
        if path_only:
            verdict = trajectory.judge_against_path(latest, as_at)
        else:
            if as_at >= year.starts_on:
                opening = trajectory.find_opening(points)
            verdict = trajectory.judge(latest, as_at, opening)
        if revision := describe_revision(measure, trajectory, earlier_measures, public=public):
            verdict = replace(verdict, reason=f"{verdict.reason} {revision}")
        if other_targets := _describe_other_targets(measure, trajectory, shared, public=public):
            verdict = replace(verdict, reason=f"{verdict.reason} {other_targets}")
        grouped[measure.priority_id].append(
            MeasureProgress(
                measure, series.indicator, trajectory, points, verdict, bool(revision), other_targets, opening
            )
        )
    return grouped
