"""The scorecard: a row for each public indicator, shared by the public page and the reports."""

from collections import Counter
from dataclasses import dataclass, replace
from datetime import date

from django.template.defaultfilters import pluralize

from governance.indicators import changes
from governance.indicators.areas import ENGLAND
from governance.indicators.neighbours import MIN_NEIGHBOURS
from governance.indicators.selectors import load_series
from governance.indicators.series import Line, Point, Series, list_footnotes
from governance.indicators.values import NO_FIGURE
from governance.models import Indicator, PlanYear, ReportingRound
from governance.plan import measures
from governance.plan.measures import MeasureProgress
from governance.plan.selectors import approved_years, current_year
from governance.plan.trajectory import STALE_AFTER_PERIODS

LOCAL_ONLY = "Local data only"
TOO_FEW_NEIGHBOURS = "Too few figures"


@dataclass(frozen=True, slots=True)
class Row:
    indicator: Indicator
    latest: Point | None
    is_old: bool
    change: changes.Change | None
    # Empty if there is a change.
    no_change_reason: str
    trend: list[Point]
    # The main plan's measure of this indicator.
    measure: MeasureProgress | None
    # Each is a figure, or the reason that there is none.
    similar_councils: str
    england: str
    # The publisher's notes about the council's last two figures.
    footnotes: list[str]

    @property
    def judgement(self) -> str:
        return self.change.judgement if self.change else ""


@dataclass(frozen=True, slots=True)
class Scorecard:
    as_at: date
    plan: PlanYear | None
    # By question, in the order of `Indicator.Question`. No group is empty.
    groups: dict[str, list[Row]]

    @property
    def rows(self) -> list[Row]:
        return [row for group in self.groups.values() for row in group]

    @property
    def summary(self) -> str:
        """Count the rows that are better, worse, not on course and old."""
        counts = Counter(row.judgement for row in self.rows)
        better = counts[changes.BETTER]
        worse = counts[changes.WORSE]
        sentences = []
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


def get_scorecard(as_at: date, reporting_round: ReportingRound | None = None) -> Scorecard:
    """Return the scorecard as the public could read it on a date. Indicators with no figures or target are left out.

    For a report on a round, the measures keep the round's figures, so that the report agrees with itself.
    """
    approved = approved_years(as_at)
    plan = current_year(as_at, years=approved)
    in_round = _by_indicator(measures.for_round(reporting_round)) if reporting_round else {}
    if plan and reporting_round and reporting_round.year.key == plan.key:
        plan = reporting_round.year
        targets = in_round
    else:
        targets = _by_indicator(measures.for_plan(plan, as_at, approved=approved)) if plan else {}
    groups: dict[str, list[Row]] = {question: [] for question in Indicator.Question.values}
    # In the order that they were added, so that the usual indicators lead.
    indicators = Indicator.objects.public().order_by("pk")
    for pk, series in load_series(indicators, as_at=as_at, published_by=as_at).items():
        shown = _as_in_round(series, in_round[pk]) if pk in in_round else series
        if shown.lines or pk in targets:
            footnotes = list_footnotes(series.council.points[-2:] if series.council else ())
            row = _build_row(shown, targets.get(pk), footnotes, as_at)
            groups[shown.indicator.question or Indicator.Question.OTHER].append(row)
    return Scorecard(as_at, plan, {Indicator.Question(key).label: rows for key, rows in groups.items() if rows})


def _by_indicator(by_priority: measures.ByPriority) -> dict[int, MeasureProgress]:
    """Where two priorities measure one indicator, the first gives the target."""
    return {progress.measure.indicator_id: progress for progress in reversed(measures.in_order(by_priority))}


def _as_in_round(series: Series, progress: MeasureProgress) -> Series:
    indicator = progress.indicator
    if not indicator.question:  # the round closed before one was chosen
        indicator.question = series.indicator.question
    return replace(series, indicator=indicator, council=Line(progress.title, progress.points))


def _build_row(series: Series, measure: MeasureProgress | None, footnotes: list[str], as_at: date) -> Row:
    latest = series.latest
    # The plan's direction comes first, so that a change is judged in the same way as the target beside it.
    direction = (measure.trajectory.direction if measure else "") or series.indicator.direction
    similar_councils, england = _compare_areas(series)
    return Row(
        indicator=series.indicator,
        latest=latest,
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
