"""A plan's approval, amendments, measures, scorecard and outturn, as the reports show them."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date

from governance.indicators.values import NO_FIGURE
from governance.models import Decision, Outturn, PlanAmendment, PlanYear
from governance.plan.measures import MeasureProgress
from governance.plan.outturn import selectors as outturns
from governance.plan.outturn.presenters import ActionResult, Results, load_results
from governance.plan.scorecard import Row, Scorecard
from governance.reports import sections
from governance.reports.sections import list_figure_sources
from signpost.dates import format_date
from signpost.exports.outline import Heading, Image, Paragraph, Part, Sources, Table
from signpost.exports.rich_text import ColouredText

SCORECARD_COLUMNS = ("Indicator", "Latest", "Change", "Target", "Similar councils", "England")
Outcome = Outturn.Outcome
_COLOURS = {Outcome.COMPLETED: "blue", Outcome.CARRIED: "amber", Outcome.DROPPED: "grey", Outcome.UNFINISHED: "red"}


def approval(versions: Sequence[PlanYear], as_at: date) -> Iterator[Part]:
    """Say who approved the plan and each revised edition, and when."""
    for year in versions:
        edition = year.edition
        since = f" on {format_date(edition.effective_on)}" if edition.effective_on else ""
        decided = sections.approvals(edition, as_at, is_frozen=True)
        if year.original_id:
            reason = year.revision_reason and f"Reason for the revision: {year.revision_reason}"
            name = "revised plan"
            text = [f"A revised plan came into force{since}.", decided, reason]
        else:
            period = f"The action plan runs from {format_date(year.starts_on)} to {format_date(year.ends_on)}."
            name = "action plan"
            text = [period, decided, since and f"It came into force{since}."]
        yield from sections.prose(sections.sentences(*text), {name: sections.url_of(edition)}, is_typed=False)


def amendments(caption: str, changes: Sequence[PlanAmendment]) -> Iterator[Table]:
    """Set each amendment beside the edition that it changed."""
    public = (
        Decision.records.open()
        .select_related("body")
        .in_bulk({amendment.decision_id for amendment in changes} - {None})
    )
    rows = []
    for amendment in changes:
        action = amendment.action
        decision = public.get(amendment.decision_id)
        due = f" (due: {amendment.due_text})" if amendment.kind == amendment.Kind.ADDED else ""
        rows.append(
            (
                f"{action.reference} {action.title}",
                f"Due: {action.due_text}" if action.in_snapshot else "Not in the plan",
                f"{format_date(amendment.dated)}: {amendment.summary}{due}",
                amendment.reason + (f" (Decision of the {sections.who_and_when(decision)}.)" if decision else ""),
            )
        )
    if rows:
        yield Table(caption, ("Action", "As approved", "Change", "Reason"), tuple(rows))


def measures_table(
    caption: str, ordered: Iterable[MeasureProgress], previous_targets: Mapping[int, str] | None = None
) -> Table:
    rows = tuple(
        (
            f"{progress.title}{' (invented example data)' if progress.indicator.is_invented else ''}",
            str(progress.measure.priority.number),
            ColouredText(progress.verdict.label, progress.verdict.colour),
            _describe_figures(progress, previous_targets or {}),
        )
        for progress in ordered
    )
    return Table(caption, ("Measure", "Priority", "Position", "Figures"), rows)


def _describe_figures(progress: MeasureProgress, previous_targets: Mapping[int, str]) -> str:
    text = f"{progress.verdict.reason} Baseline: {progress.baseline}. Final target: {progress.target}."
    if previous := previous_targets.get(progress.measure.indicator_id):
        return f"{text} Previous plan’s target: {previous}."
    return text


def charts(chosen: Iterable[MeasureProgress]) -> Iterator[Part]:
    for progress in chosen:
        if progress.points:
            yield Image(progress.render_chart(), progress.description, sections.source_note(progress.indicator))


def load_outturn_as_at(year: PlanYear, as_at: date) -> Results:
    """Return the published results or, until there are any, provisional ones."""
    return load_results(outturns.find_outturn(year, as_at) or outturns.draft_outturn(year, as_at))


def get_outturn_title(results: Results) -> str:
    name = "Outturn" if results.published_on else "Provisional results"
    return f"{name} for {results.year.short_name}"


def summarise_outturn(results: Results) -> str:
    year = results.year
    name = f"action plan for {year.label}" if year.is_annual else str(year).removeprefix("The ")
    ended = f"The {name} ended on {format_date(year.ends_on)}."
    if results.published_on is None:
        status = "Its outturn (final report) has not been published, so these results are provisional."
    else:
        corrected = f", and corrected on {format_date(results.corrected_on)}" if results.corrected_on else ""
        status = f"Its outturn (final report) was published on {format_date(results.published_on)}{corrected}."
    return sections.sentences(ended, status, results.action_totals, results.measure_totals)


def build_outturn_tables(results: Results) -> Iterator[Table]:
    title = get_outturn_title(results)
    if results.actions:
        columns = ("Action promised", "Due", "Outcome", "What happened")
        yield Table(f"{title}: actions", columns, tuple(map(_build_row, results.actions)))
    if results.measures:
        yield measures_table(f"{title}: measures", results.measures)


def _build_row(result: ActionResult) -> tuple[str, ...]:
    progress = result.progress
    if update := progress.latest_update:
        reported = f"Last update, {format_date(update.dated)} ({update.get_status_display()}): {update.text}"
    else:
        reported = f"{progress.earlier_note or 'No progress was reported'}."
    return (
        sections.action_name(progress),
        sections.due(progress, marks_late=False),
        ColouredText(result.outcome.label, _COLOURS[result.outcome]),
        sections.sentences(result.explanation, reported),
    )


def build_scorecard_section(scorecard: Scorecard, heading: str = "Scorecard") -> Iterator[Part]:
    if scorecard.groups or scorecard.budget_sentences:
        yield Heading(heading)
        yield from map(Paragraph, scorecard.budget_sentences)
        yield Paragraph(describe_scorecard(scorecard))
        yield from build_scorecard_tables(scorecard)


def list_sources(scorecard: Scorecard) -> Sources:
    return list_row_sources(scorecard) | list_budget_sources(scorecard)


def list_row_sources(scorecard: Scorecard) -> Sources:
    rows = scorecard.rows
    return list_figure_sources([row.indicator.pk for row in rows], [row.estimate for row in rows])


def list_budget_sources(scorecard: Scorecard) -> Sources:
    lines = scorecard.budgets
    notes = scorecard.budget_notes
    spending = [line.indicator.pk for line in lines] + [note.indicator.pk for note in notes]
    budgets = [line.indicator.compare_with_id for line in lines]
    points = [point for line in lines for point in (line.spending_point, line.budget_point)]
    points += [point for note in notes for point in note.points]
    return list_figure_sources([*spending, *budgets], points)


def describe_scorecard(scorecard: Scorecard) -> str:
    """Summarise and explain the rows. The budgets have sentences of their own."""
    summary = replace(scorecard, budgets=[]).summary
    return " ".join([summary, *scorecard.notes, *scorecard.footnotes]).strip()


def describe_overspends(scorecard: Scorecard) -> list[Paragraph]:
    return [Paragraph(line.sentence) for line in scorecard.budgets if line.is_overspend]


def exclude_overspends(scorecard: Scorecard) -> Scorecard:
    """Return the rest, for a report that opens with its overspends."""
    return replace(scorecard, budgets=[line for line in scorecard.budgets if not line.is_overspend])


def build_scorecard_tables(scorecard: Scorecard) -> tuple[Table, ...]:
    return tuple(
        Table(question, SCORECARD_COLUMNS, tuple(_cells(row, scorecard) for row in rows))
        for question, rows in scorecard.groups.items()
    )


def _cells(row: Row, scorecard: Scorecard) -> tuple[str, ...]:
    title = f"{row.indicator.title} (invented data)" if row.indicator.is_invented else row.indicator.title
    latest = f"{row.latest.marked_text} in {row.latest.period.label}" if row.latest else NO_FIGURE
    if row.is_old:
        latest += " (old figure)"
    if row.estimate:
        estimate = f"{row.estimate.period.label}: {row.estimate.marked_text}"
        latest = f"{latest}. {estimate}" if row.latest else estimate
    if row.footnotes:
        latest += f". {scorecard.cite_footnotes(row)}"
    target = f"{row.measure.targets[-1]}. {row.measure.verdict.label}" if row.measure else "Not set"
    return (title, latest, str(row.change or row.no_change_reason), target, row.similar_councils, row.england)
