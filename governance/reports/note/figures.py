"""Paragraphs on the note's indicators. Those with regional or national figures are national context."""

from collections.abc import Iterator, Sequence

from governance.indicators.changes import describe_growth
from governance.indicators.series import Series
from governance.indicators.values import TOTAL_UNITS
from governance.plan.scorecard import Scorecard
from governance.reports import plan_sections, sections
from governance.reports.note.paragraphs import GeneratedParagraph


def national(all_series: Sequence[Series]) -> Iterator[GeneratedParagraph]:
    return _figures("national", "Published figures show:", [series for series in all_series if series.benchmarks])


def local(all_series: Sequence[Series]) -> Iterator[GeneratedParagraph]:
    return _figures("local", "Local figures show:", [series for series in all_series if not series.benchmarks])


def budgets(current: Scorecard) -> Iterator[GeneratedParagraph]:
    if text := "\n".join(current.budget_sentences):
        yield GeneratedParagraph(
            "local-budgets", "Budget and spending", text, sources=plan_sections.list_budget_sources(current)
        )


def tabulate_scorecard(current: Scorecard) -> Iterator[GeneratedParagraph]:
    if tables := plan_sections.build_scorecard_tables(current):
        text = f"Scorecard: {plan_sections.describe_scorecard(current)}"
        yield GeneratedParagraph(
            "appendix-scorecard",
            "Appendix: scorecard",
            text,
            exhibits=tables,
            sources=plan_sections.list_row_sources(current),
        )


def charts(all_series: Sequence[Series]) -> Iterator[GeneratedParagraph]:
    if all_series:
        images = tuple(sections.charts(all_series))
        sources = sections.list_chart_sources(all_series)
        yield GeneratedParagraph("appendix-charts", "Appendix: charts", exhibits=images, sources=sources)


def _figures(section: str, lead: str, all_series: Sequence[Series]) -> Iterator[GeneratedParagraph]:
    if trends := list(filter(None, map(_trend, all_series))):
        links = sections.links_to(*(series.indicator for series in all_series))
        text = sections.bulleted(lead, trends)
        sources = sections.list_figure_sources(series.indicator.pk for series in all_series)
        yield GeneratedParagraph(f"{section}-figures", f"{section.title()} figures", text, links, sources=sources)


def _trend(series: Series) -> str:
    """Describe the first area's change. Compare totals with other areas by growth, and rates as they are."""
    lines = [line for line in (series.council, *series.benchmarks) if line and line.known]
    if not lines:
        return ""
    own, *others = lines
    points = [point for point in own.points if point.value is not None]
    first = points[0]
    last = points[-1]
    invented = " (invented example data)" if series.indicator.is_invented else ""
    text = f"{series.indicator.title}{invented}: {last.marked_text} for {own.label} in {last.period.label}"
    earlier = f"{first.marked_text} in {first.period.label}"
    if series.indicator.unit in TOTAL_UNITS and first != last and first.value:
        growth = {
            line.label: describe_growth(line.known[first.period], line.known[last.period]).lower()
            for line in lines
            if line.known.get(first.period) and last.period in line.known
        }
        text += f", {growth.pop(own.label)} from {earlier}"
        compared = [f"{area} {change}" for area, change in growth.items()]
    else:
        text += f", compared with {earlier}" if first != last else ""
        compared = [
            f"{line.label} {point.marked_text} in {point.period.label}"
            for line in others
            for point in line.points
            if point.period == last.period and point.value is not None
        ]
    return f"{text} ({'; '.join(compared)})." if compared else f"{text}."
