"""A board's highlight report: the plan's status, changes since the last report, overdue actions and charts."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from governance.exports.outline import Heading, Outline, Paragraph, Part, Table, parse_text
from governance.models import BoardReport
from governance.models.redaction.reader import as_the_public
from governance.plan import selectors as plan_selectors
from governance.plan.selectors import PriorityProgress
from governance.reports import sections, selectors
from signpost.dates import format_date

# Keeps the report to about two pages, however large the plan.
MAX_ROWS = 6


def build(report: BoardReport, as_at: date) -> Outline:
    with as_the_public():
        return Outline("Highlight report", report.title, tuple(_parts(report, as_at)))


def _parts(report: BoardReport, as_at: date) -> Iterator[Part]:
    author = f" Author: {report.author_post}." if report.author_post else ""
    yield Paragraph(f"For the {report.body.name_on(as_at)}, as at {format_date(as_at)}.{author}")
    yield from parse_text(report.purpose)
    if report.recommendations.strip():
        yield Paragraph("The board is recommended to:")
        yield sections.recommendations(report.recommendations)
    year = selectors.plan_year(as_at)
    if year:
        plan = plan_selectors.priorities_with_progress(year, as_at)
        yield Heading(f"Status of the {year.label} action plan")
        yield sections.status_table(plan)
        yield from _changes(plan, selectors.previous_report_date(report, as_at) or min(year.starts_on, as_at))
        yield from _overdue(plan)
    else:
        yield Paragraph(sections.NO_PLAN)
    if all_series := selectors.chart_series(report, year, as_at):
        yield Heading("Charts")
        yield from sections.charts(all_series)


def _changes(plan: Sequence[PriorityProgress], since: date) -> Iterator[Part]:
    yield Heading(f"Changes since {format_date(since)}")
    worst_first = list(plan_selectors.STATUS_LABELS)
    changes = sorted(
        plan_selectors.status_changes(plan, since), key=lambda each: worst_first.index(each.progress.status)
    )
    rows = tuple(
        (sections.action_name(each.progress), each.previous_label, each.progress.status_label) for each in changes
    )
    yield from _limited(Table("Changes of status", ("Action", "Was", "Now"), rows), "No action has changed status.")


def _overdue(plan: Sequence[PriorityProgress]) -> Iterator[Part]:
    yield Heading("Overdue actions")
    rows = tuple(
        (
            sections.action_name(each),
            each.action.owner_title,
            format_date(each.action.due_on),
            sections.latest_update(each),
        )
        for each in plan_selectors.overdue_actions(plan)
    )
    table = Table("Longest overdue first", ("Action", "Responsible", "Due", "Latest update"), rows)
    yield from _limited(table, "No action is overdue.")


def _limited(table: Table, if_empty: str) -> Iterator[Part]:
    yield replace(table, rows=table.rows[:MAX_ROWS]) if table.rows else Paragraph(if_empty)
    if len(table.rows) > MAX_ROWS:
        yield Paragraph(f"Showing {MAX_ROWS} of {len(table.rows)}. The action plan lists them all.")
