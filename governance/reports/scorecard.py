"""The scorecard and its budgets in a report."""

from collections.abc import Iterator
from dataclasses import replace

from governance.indicators.values import NO_FIGURE
from governance.plan.scorecard import Row, Scorecard
from governance.reports.sections import list_figure_sources
from signpost.exports.outline import Heading, Paragraph, Part, Sources, Table

COLUMNS = ("Indicator", "Latest", "Change", "Target", "Similar councils", "England")


def build_section(scorecard: Scorecard, heading: str = "Scorecard") -> Iterator[Part]:
    if scorecard.groups or scorecard.budget_sentences:
        yield Heading(heading)
        yield from map(Paragraph, scorecard.budget_sentences)
        yield Paragraph(describe(scorecard))
        yield from build_tables(scorecard)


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


def describe(scorecard: Scorecard) -> str:
    """Summarise and explain the rows. The budgets have sentences of their own."""
    summary = replace(scorecard, budgets=[]).summary
    return " ".join([summary, *scorecard.notes, *scorecard.footnotes]).strip()


def describe_overspends(scorecard: Scorecard) -> list[Paragraph]:
    return [Paragraph(line.sentence) for line in scorecard.budgets if line.is_overspend]


def exclude_overspends(scorecard: Scorecard) -> Scorecard:
    """Return the rest, for a report that opens with its overspends."""
    return replace(scorecard, budgets=[line for line in scorecard.budgets if not line.is_overspend])


def build_tables(scorecard: Scorecard) -> tuple[Table, ...]:
    return tuple(
        Table(question, COLUMNS, tuple(_cells(row, scorecard) for row in rows))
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
