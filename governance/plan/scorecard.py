"""The scorecard: a row for each indicator, shared by the public page, a board's page and the reports."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date
from functools import partial

from django.db.models import Q
from django.template.defaultfilters import pluralize

from governance.indicators import changes
from governance.indicators.areas import ENGLAND
from governance.indicators.budgets import BudgetLine, BudgetNote, compare_budgets
from governance.indicators.neighbours import MIN_NEIGHBOURS
from governance.indicators.selectors import load_series
from governance.indicators.series import Line, Point, Series, list_footnotes
from governance.indicators.values import NO_FIGURE
from governance.models import Body, Indicator, PlanYear, ReportingRound
from governance.plan import measures
from governance.plan.measures import MeasureProgress
from governance.plan.permissions import list_board_indicators
from governance.plan.selectors import approved_years, current_year
from governance.plan.trajectory import STALE_AFTER_PERIODS

LOCAL_ONLY = "Local data only"
TOO_FEW_NEIGHBOURS = "Too few figures"


@dataclass(frozen=True, slots=True)
class Row:
    indicator: Indicator
    latest: Point | None
    # A forecast or figure so far that is later than `latest`. The change, trend and verdict ignore it.
    estimate: Point | None
    is_old: bool
    change: changes.Change | None
    # Empty if there is a change.
    no_change_reason: str
    trend: list[Point]
    # The plan's measure of this indicator.
    measure: MeasureProgress | None
    # Each is a figure, or the reason that there is none.
    similar_councils: str
    england: str
    # The publisher's notes about the council's last two figures.
    footnotes: list[str]

    @property
    def is_private(self) -> bool:
        """Whether the indicator is private, or the row shows an unpublished forecast."""
        return not self.indicator.is_public or bool(self.estimate and self.estimate.is_private)

    @property
    def judgement(self) -> str:
        return self.change.judgement if self.change else ""


@dataclass(frozen=True, slots=True)
class Scorecard:
    as_at: date
    plan: PlanYear | None
    # By question, in the order of `Indicator.Question`. No group is empty.
    groups: dict[str, list[Row]]
    budgets: list[BudgetLine]
    budget_notes: list[BudgetNote]

    @property
    def rows(self) -> list[Row]:
        return [row for group in self.groups.values() for row in group]

    @property
    def budget_sentences(self) -> list[str]:
        """Each gap, and then the reasons for those that are missing."""
        return [line.sentence for line in self.budgets] + [note.sentence for note in self.budget_notes]

    @property
    def summary(self) -> str:
        """Name each overspend, and count the rows that are better, worse, not on course and old."""
        counts = Counter(row.judgement for row in self.rows)
        better = counts[changes.BETTER]
        worse = counts[changes.WORSE]
        sentences = [line.headline for line in self.budgets if line.is_overspend]
        if better or worse:
            sentences.append(f"{_count_figures(better).capitalize()} got better and {worse or 'none'} got worse.")
        if behind := sum(row.measure.verdict.is_on_course is False for row in self.rows if row.measure):
            sentences.append(f"{behind} {pluralize(behind, 'target is,targets are')} not on course.")
        if old := sum(row.is_old for row in self.rows):
            sentences.append(f"{_count_figures(old)} may be out of date.")
        return " ".join(sentences)

    @property
    def notes(self) -> list[str]:
        """The sentences that explain the columns."""
        notes = ["We say “better” or “worse” only where it is agreed that higher or lower is better."]
        if self.plan and any(row.measure for row in self.rows):
            notes.append(f"Targets are from “{self.plan}”.")
        if any(row.england != LOCAL_ONLY for row in self.rows):
            notes.append(
                "Similar councils are the Department for Education’s statistical neighbours, if at least "
                f"{MIN_NEIGHBOURS} have figures that we can publish. Their rates are averaged. "
                "Areas differ in size, so counts and money are compared by the growth in their total."
            )
        return notes

    @property
    def footnotes(self) -> list[str]:
        return [
            f"Note {number}, from the Department for Education: {note}" for note, number in self._note_numbers.items()
        ]

    def cite_footnotes(self, row: Row) -> str:
        """Return a reference such as "See note 1", or ""."""
        numbers = [str(self._note_numbers[note]) for note in row.footnotes]
        return f"See note{pluralize(numbers)} {', '.join(numbers)}" if numbers else ""

    @property
    def _note_numbers(self) -> dict[str, int]:
        notes = dict.fromkeys(note for row in self.rows for note in row.footnotes)
        return {note: number for number, note in enumerate(notes, start=1)}


def get_scorecard(
    as_at: date,
    reporting_round: ReportingRound | None = None,
    *,
    plan: PlanYear | None = None,
    for_board: Body | None = None,
) -> Scorecard:
    """Return the scorecard as the public could read it on a date. Indicators with no figures or target are left out.

    For a report on a round, the measures keep the round's figures, so that the report agrees with itself.
    The targets are those of `plan`, or else the main plan. `for_board` adds what is private to that board.
    """
    return ScorecardBuilder(as_at, for_board).build(plan, reporting_round)


class ScorecardBuilder:
    """Loads the figures once, for the scorecards of any number of plans."""

    def __init__(self, as_at: date, for_board: Body | None) -> None:
        self._as_at = as_at
        self._board = for_board
        self._approved = approved_years(as_at)
        self._main_plan = current_year(as_at, years=self._approved)
        self._series = self._load_series(Q(), started_by=as_at)
        self.budgets, notes = compare_budgets(self._load_budget_series(), as_at)
        self.budget_notes = [note for note in notes if for_board or not note.is_reminder]

    def _load_series(self, condition: Q, *, started_by: date | None) -> dict[int, Series]:
        load = partial(load_series, as_at=started_by, published_by=self._as_at)
        public = load(Indicator.objects.public().filter(condition))
        if self._board is None:
            return public
        indicators = list_board_indicators([self._board.pk], self._main_plan).for_the_public()
        return _add_private_figures(public, load(indicators.filter(condition), public=False))

    def _load_budget_series(self) -> dict[int, Series]:
        """Return spending and budgets. Unlike the rows, they include the periods that have not started."""
        indicators = [series.indicator for series in self._series.values()]
        spending = [indicator for indicator in indicators if indicator.is_compared_with_budget]
        ids = [pk for indicator in spending for pk in (indicator.pk, indicator.compare_with_id)]
        return self._load_series(Q(pk__in=ids), started_by=None) if ids else {}

    def build(self, plan: PlanYear | None, reporting_round: ReportingRound | None = None) -> Scorecard:
        plan = plan or self._main_plan
        in_round = {}
        if reporting_round:
            in_round = self._load_measures(reporting_round.year, partial(measures.for_round, reporting_round))

        if plan is None:
            targets = {}
        elif reporting_round and reporting_round.year.key == plan.key:
            plan = reporting_round.year
            targets = in_round
        else:
            targets = self._load_measures(plan, partial(measures.for_plan, plan, self._as_at, approved=self._approved))
        groups = _group_rows(self._series, in_round, targets, self._as_at)
        return Scorecard(self._as_at, plan, groups, self.budgets, self.budget_notes)

    def _load_measures(self, year: PlanYear, load: Callable[..., measures.ByPriority]) -> dict[int, MeasureProgress]:
        found = _by_indicator(load(public=True))
        private = {pk for pk, series in self._series.items() if not series.indicator.is_public}
        if private and self._board and year.edition.document.overseen_by_id == self._board.pk:
            found |= {pk: progress for pk, progress in _by_indicator(load(public=False)).items() if pk in private}
        return found


def _add_private_figures(public: dict[int, Series], whole: dict[int, Series]) -> dict[int, Series]:
    """Add the private indicators whole. A public one gains only its private forecasts, so its small counts stay hidden."""
    found = dict(public)
    for pk, series in whole.items():
        if pk not in public:
            found[pk] = replace(series, comparison=None)  # which may be private to another board
        elif series.council and (private := [point for point in series.council.estimates if point.is_private]):
            line = public[pk].council or Line(series.council.label, ())
            estimates = sorted([*line.estimates, *private], key=lambda point: point.period)
            found[pk] = replace(public[pk], council=replace(line, estimates=tuple(estimates)))
    return found


def _group_rows(
    all_series: dict[int, Series],
    in_round: dict[int, MeasureProgress],
    targets: dict[int, MeasureProgress],
    as_at: date,
) -> dict[str, list[Row]]:
    groups: dict[str, list[Row]] = {question: [] for question in Indicator.Question.values}
    # In the order that they were added, so that the usual indicators lead.
    for pk, series in sorted(all_series.items()):
        shown = _as_in_round(series, in_round[pk]) if pk in in_round else series
        if shown.lines or pk in targets:
            footnotes = list_footnotes(series.council.points[-2:] if series.council else ())
            row = _build_row(shown, targets.get(pk), footnotes, as_at)
            groups[shown.indicator.question or Indicator.Question.OTHER].append(row)
    return {Indicator.Question(key).label: rows for key, rows in groups.items() if rows}


def _by_indicator(by_priority: measures.ByPriority) -> dict[int, MeasureProgress]:
    """Where two priorities measure one indicator, the first gives the target."""
    return {progress.measure.indicator_id: progress for progress in reversed(measures.in_order(by_priority))}


def _as_in_round(series: Series, progress: MeasureProgress) -> Series:
    indicator = progress.indicator
    if not indicator.question:  # the round closed before one was chosen
        indicator.question = series.indicator.question
    # The round froze this too, but it is today's setting that decides who may read the row.
    indicator.is_public = indicator.is_public and series.indicator.is_public
    estimates = series.council.estimates if series.council else ()
    return replace(series, indicator=indicator, council=Line(progress.title, progress.points, estimates))


def _build_row(series: Series, measure: MeasureProgress | None, footnotes: list[str], as_at: date) -> Row:
    latest = series.latest
    # The plan's direction comes first, so that a change is judged in the same way as the target beside it.
    direction = (measure.trajectory.direction if measure else "") or series.indicator.direction
    similar_councils, england = _compare_areas(series)
    return Row(
        indicator=series.indicator,
        latest=latest,
        estimate=series.council.latest_estimate if series.council else None,
        is_old=latest is not None and as_at > latest.period.end + STALE_AFTER_PERIODS * latest.period.length,
        change=changes.get_change(series, direction),
        no_change_reason=changes.explain_missing_change(series.council),
        trend=changes.list_trend(series.council),
        measure=measure,
        similar_councils=similar_councils,
        england=england,
        footnotes=footnotes,
    )


def _compare_areas(series: Series) -> tuple[str, str]:
    """Return the cells for similar councils and England."""
    if not series.indicator.import_column and not series.benchmarks:
        return LOCAL_ONLY, LOCAL_ONLY
    similar = series.similar_councils
    england = next((line for line in series.benchmarks if line.label == ENGLAND.name), None)
    return (
        changes.compare(series, similar) if similar else TOO_FEW_NEIGHBOURS,
        changes.compare(series, england) if england else NO_FIGURE,
    )


def _count_figures(number: int) -> str:
    return "1 figure" if number == 1 else f"{number or 'no'} figures"
