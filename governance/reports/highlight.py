"""A board's highlight report: the plan's status, changes since the last report, overdue actions and charts."""

from collections.abc import Iterator, Sequence
from datetime import date

from governance.models import BoardReport, PlanYear
from governance.models.redaction.reader import as_the_public, redacted
from governance.plan import selectors as plan_selectors
from governance.plan.selectors import STATUS_LABELS, PriorityProgress
from governance.reports import sections, selectors, status_changes
from governance.reports.status_changes import Coverage, StatusChange
from signpost.dates import format_date
from signpost.exports.outline import Heading, Outline, Paragraph, Part, Table, parse_text

# Actions stay overdue from one report to the next, so a report need not list them all.
MAX_OVERDUE = 6


def build(report: BoardReport, as_at: date) -> Outline:
    with as_the_public():
        report = redacted(report)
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
        coverage = status_changes.get_coverage(report, as_at)
        current = plan_selectors.priorities_with_progress(year, as_at)
        plan = coverage.restrict(current)
        yield Heading(f"Status of the {year.label} action plan")
        if plan != current:
            yield Paragraph("Updates recorded after this report was issued are in the next highlight report.")
        yield sections.status_table(plan)
        yield from _changes(year, plan, coverage, status_changes.get_previous_coverage(report, as_at))
        yield from _overdue(plan)
    else:
        yield Paragraph(sections.NO_PLAN)
    if all_series := selectors.chart_series(report, year, as_at):
        yield Heading("Charts")
        yield from sections.charts(all_series)


def _changes(
    year: PlanYear, plan: Sequence[PriorityProgress], coverage: Coverage, previous: Coverage | None
) -> Iterator[Part]:
    yield Heading(f"Changes since {format_date(previous.as_at)}" if previous else "Changes since the plan began")
    changes = {"Changes of status": list(status_changes.find_changes(plan, previous))}
    # Owners can still report on last year's plan, and can start early on next year's.
    for other in plan_selectors.approved_years(coverage.as_at):
        if other != year and other.start_year >= year.start_year - bool(previous):
            other_plan = coverage.restrict(plan_selectors.priorities_with_progress(other, coverage.as_at))
            changes[f"Changes of status in the {other.label} plan"] = list(
                status_changes.find_changes(other_plan, previous)
            )
    tables: list[Part] = [_changes_table(caption, each) for caption, each in changes.items() if each]
    yield from tables or [Paragraph("No action has changed status.")]


def _changes_table(caption: str, changes: Sequence[StatusChange]) -> Table:
    worst_first = list(STATUS_LABELS)
    rows = tuple(
        (
            sections.action_name(each.progress),
            STATUS_LABELS[each.before],
            STATUS_LABELS[each.after],
            format_date(each.dated) if each.dated else "The last update was removed",
        )
        for each in sorted(changes, key=lambda each: worst_first.index(each.progress.status))
    )
    return Table(caption, ("Action", "From", "To", "Date"), rows)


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
    table = Table("Longest overdue first", ("Action", "Responsible", "Due", "Latest update"), rows[:MAX_OVERDUE])
    yield table if rows else Paragraph("No action is overdue.")
    if len(rows) > MAX_OVERDUE:
        yield Paragraph(f"Showing {MAX_OVERDUE} of {len(rows)}. The action plan lists them all.")
