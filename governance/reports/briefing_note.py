"""The scrutiny briefing note: officers' narrative and generated paragraphs, in numbered sections."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date

from governance.meetings.exports import formatting
from governance.models import BoardReport, Document
from governance.models.hiding.reader import as_the_public, redacted
from governance.reports import annex, sections, selectors
from governance.reports.note import documents, figures, plan
from governance.reports.note.paragraphs import GeneratedParagraph, apply_edits
from governance.reports.selectors import Scope, get_scope
from signpost.dates import format_weekday_date
from signpost.exports.outline import Heading, Outline, Paragraph, Part

STALE = "Draft: the facts behind a reworded paragraph have changed, and its author has not checked it."


def build(report: BoardReport, as_at: date) -> Outline:
    with as_the_public():
        report = redacted(report)
        scope = get_scope(report, as_at)
        paragraphs = apply_edits(report, _generate(report, scope))
        standing = STALE if any(paragraph.is_stale for paragraph in paragraphs) else ""
        printed = [paragraph for paragraph in paragraphs if not paragraph.is_left_out]
        sources = frozenset(source for paragraph in printed for source in paragraph.sources)
        parts = tuple(_parts(report, paragraphs, scope))
        return Outline("Briefing note", report.title, parts, standing, sources=sources)


def list_paragraphs(report: BoardReport, as_at: date) -> list[GeneratedParagraph]:
    """Return the generated paragraphs, from public facts, with the officer's changes as the current user reads them."""
    with as_the_public():
        generated = _generate(report, get_scope(report, as_at))
    return apply_edits(report, generated)


def _generate(report: BoardReport, scope: Scope) -> list[GeneratedParagraph]:
    as_at = scope.as_at
    year = scope.versions[-1] if scope.versions else None
    is_about_strategy = report.document is not None and report.document.kind == Document.Kind.STRATEGY
    detailed = None if is_about_strategy else year
    ended = selectors.find_ended_plan(detailed, as_at) if detailed else None
    all_series = selectors.chart_series(report, year, as_at)
    scorecard = scope.load_scorecard()
    return [
        *figures.national(all_series),
        *documents.evidence(report, as_at),
        *(plan.describe_outturn(ended, as_at) if ended else ()),
        *(plan.describe(detailed, as_at) if detailed else ()),
        *([plan.summarise(year, as_at)] if year and is_about_strategy else ()),
        *figures.local(all_series),
        *figures.budgets(scorecard),
        *documents.review(report, as_at),
        *(plan.progress(detailed, as_at) if detailed else ()),
        *figures.tabulate_scorecard(scorecard),
        *figures.charts(all_series),
    ]


def _parts(report: BoardReport, paragraphs: Sequence[GeneratedParagraph], scope: Scope) -> Iterator[Part]:
    body = report.body.name_on(scope.as_at)
    prose = sections.prose
    generated: dict[str, list[Part]] = defaultdict(list)
    for paragraph in paragraphs:
        generated[paragraph.section] += paragraph.parts
    subject = documents.get_noun(report.document) if report.document else "strategy"
    content: dict[str, list[Part]] = {
        "Purpose of the note": prose(report.purpose),
        "Recommendations": sections.build_recommendations(body, report.recommendations),
        "National context": [*prose(report.national_context), *generated["national"]],
        "Local context": [*prose(report.local_context), *generated["local"], *prose(report.progress)],
        f"Review of the {subject}": [*generated["review"], *prose(report.strategy_review)],
        "Health inequalities impact": prose(report.health_inequalities),
    }
    yield Paragraph(body, "To")
    yield Paragraph(format_weekday_date(scope.dated), "Date")
    yield from annex.mention(report, scope)
    yield from formatting.number_sections(content)
    yield from sections.build_author(report)
    if generated["appendix"]:
        yield Heading("Appendix")
        yield from generated["appendix"]
