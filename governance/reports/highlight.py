"""A board's highlight report on one plan, in a reporting round or as at a date."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.utils import timezone
from django.utils.text import capfirst

from governance.models import BoardReport, PlanYear, ReportingRound
from governance.models.redaction.reader import as_the_public, redacted
from governance.plan import lateness, measures
from governance.plan import selectors as plan_selectors
from governance.plan.progress import STATUS_LABELS, PriorityProgress
from governance.plan.scorecard import get_scorecard
from governance.reports import plan_sections, scorecard, sections, selectors, status_changes
from governance.reports.round_status import RoundStatus
from governance.reports.status_changes import Coverage, StatusChange
from signpost.dates import format_date
from signpost.exports.outline import Heading, Outline, Paragraph, Part, Table

# Actions stay late from one report to the next, so a report need not list them all.
MAX_OVERDUE = 6
STILL_OPEN = "Draft: the reporting round is still open, so statuses and figures may change."


def build(report: BoardReport, as_at: date) -> Outline:
    """Return the report. One on a round ignores `as_at`."""
    with as_the_public():
        report = redacted(report)
        current = ReportingRound.objects.get(pk=report.round_id) if report.round_id else None
        standing = ""
        if current and not current.closed_on:
            standing = STILL_OPEN
            current.year = plan_selectors.version_in_force(current.year)
        return Outline("Highlight report", report.title, tuple(_parts(report, current, as_at)), standing)


def _parts(report: BoardReport, current: ReportingRound | None, as_at: date) -> Iterator[Part]:
    dated = as_at
    if current:
        # A report dated for a coming meeting must not pick up what happens before then.
        read_on = current.closed_on or timezone.localdate()
        as_at = max(read_on, report.prepared_on or read_on)
        dated = max(read_on, report.as_at)
    body = report.body.name_on(as_at)
    versions = _list_versions(report, current, as_at)
    yield Paragraph(body, "To")
    yield Paragraph(format_date(dated), "Date")
    if versions:
        yield Paragraph(str(versions[-1]), "Plan")
        if current:
            closed = f", closed on {format_date(current.closed_on)}" if current.closed_on else ""
            yield Paragraph(f"{current}{closed}", "Reporting round")
    yield from sections.build_author(report)
    narrative = {
        "Summary": sections.prose(report.purpose),
        "Recommendations": sections.build_recommendations(body, report.recommendations),
    }
    for heading in filter(narrative.get, narrative):
        yield from (Heading(heading), *narrative[heading])
    yield from scorecard.build_section(get_scorecard(as_at, current if versions else None))
    if versions:
        yield from _plan(report, versions, current, as_at)
    else:
        yield Paragraph(sections.NO_PLAN)
    if report.indicator_ids and not current and (all_series := selectors.chart_series(report, None, as_at)):
        yield Heading("Charts")
        yield from sections.charts(all_series)


def _list_versions(report: BoardReport, current: ReportingRound | None, as_at: date) -> list[PlanYear]:
    """Return the plan's public versions, oldest first, or none if the round is on one that is not public."""
    year = selectors.report_plan(report, as_at)
    versions = plan_selectors.revisions_of(year, as_at) if year else []
    if current is None:
        return versions
    shown = current.year
    return (
        [version for version in versions if version.pk <= max(shown.pk, report.plan_id or 0)]
        if shown in versions
        else []
    )


def _plan(
    report: BoardReport, versions: Sequence[PlanYear], current: ReportingRound | None, as_at: date
) -> Iterator[Part]:
    year = versions[-1]
    previous = selectors.previous_round(year, current, as_at)
    plan = (
        plan_selectors.progress_in_round(current) if current else plan_selectors.priorities_with_progress(year, as_at)
    )
    by_priority = measures.for_round(current) if current else measures.for_plan(year, as_at)
    status = RoundStatus(plan, current, previous) if current or previous else None
    yield Heading("Overall position")
    if current and current.year != year:
        yield Paragraph(
            "The plan has been revised since the round closed. Priorities and targets here are as they were then."
        )
    yield from status.overview(by_priority) if status else _without_rounds(report, year, plan, by_priority, as_at)
    yield Heading("The approved plan and changes to it")
    yield from plan_sections.approval(versions, as_at)
    yield from _amendments(report, versions, current, as_at)
    yield from plan_sections.measures(by_priority)
    ordered = measures.in_order(by_priority)
    if not report.indicator_ids:
        yield from plan_sections.charts(
            progress for progress in ordered if progress is by_priority[progress.measure.priority_id][0]
        )
    elif current:
        yield from plan_sections.charts(
            progress for progress in ordered if progress.indicator.pk in report.indicator_ids
        )
    if status:
        yield from status.appendix()


def _amendments(
    report: BoardReport, versions: Sequence[PlanYear], current: ReportingRound | None, as_at: date
) -> Sequence[Part]:
    made = selectors.amendments(versions, as_at)
    later = []
    if current and current.closed_on:
        later = [
            amendment for amendment in made if current.last_amendment_id < amendment.pk <= report.last_amendment_id
        ]
        made = [amendment for amendment in made if amendment.pk <= current.last_amendment_id]
    return [
        *plan_sections.amendments("Amendments", made),
        *plan_sections.amendments("Amendments since the round closed, which the other tables do not include", later),
    ] or [Paragraph("No action has been amended.")]


def _without_rounds(
    report: BoardReport,
    year: PlanYear,
    latest: Sequence[PriorityProgress],
    by_priority: measures.ByPriority,
    as_at: date,
) -> Iterator[Part]:
    coverage = status_changes.get_coverage(report, as_at)
    plan = coverage.restrict(latest)
    yield sections.overall_position(plan)
    if plan != latest:
        yield Paragraph("Updates recorded after this report was issued are in the next highlight report.")
    yield sections.status_table(plan, by_priority)
    yield from _changes(year, plan, coverage, status_changes.get_previous_coverage(report, as_at))
    yield from _late(plan)
    if carried := plan_selectors.carried_actions(plan):
        yield Heading("Carried-over actions")
        yield sections.actions_table("Unfinished in an earlier plan", carried)


def _changes(
    year: PlanYear, plan: Sequence[PriorityProgress], coverage: Coverage, previous: Coverage | None
) -> Iterator[Part]:
    yield Heading(f"Changes since {format_date(previous.as_at)}" if previous else "Changes since the plan began")
    changes = {"Changes of status": list(status_changes.find_changes(plan, previous))}
    # Owners can still report on last year's plan, and can start early on next year's.
    for other in plan_selectors.approved_years(coverage.as_at):
        if (
            year.is_annual
            and other.is_annual
            and other != year
            and other.start_year >= year.start_year - bool(previous)
        ):
            other_plan = coverage.restrict(plan_selectors.priorities_with_progress(other, coverage.as_at))
            changes[f"Changes of status in the {other.label} plan"] = list(
                status_changes.find_changes(other_plan, previous)
            )
    tables: list[Part] = [_changes_table(caption, group) for caption, group in changes.items() if group]
    yield from tables or [Paragraph("No action has changed status.")]


def _changes_table(caption: str, changes: Sequence[StatusChange]) -> Table:
    worst_first = list(STATUS_LABELS)
    rows = tuple(
        (
            sections.action_name(change.progress),
            sections.status_cell(change.before),
            sections.status_cell(change.after),
            format_date(change.dated) if change.dated else "The last update was removed",
        )
        for change in sorted(changes, key=lambda status_change: worst_first.index(status_change.progress.status))
    )
    return Table(caption, ("Action", "From", "To", "Date"), rows)


def _late(plan: Sequence[PriorityProgress]) -> Iterator[Part]:
    yield Heading("Late actions")
    rows = tuple(
        (
            sections.action_name(progress),
            sections.responsible(progress),
            capfirst(progress.promise_text),
            sections.latest_update(progress),
        )
        for progress in lateness.count_late_in_plan(plan).actions
    )
    table = Table("Longest late first", ("Action", "Responsible", "Due", "Latest update"), rows[:MAX_OVERDUE])
    yield table if rows else Paragraph("No actions are late.")
    if len(rows) > MAX_OVERDUE:
        yield Paragraph(f"Showing {MAX_OVERDUE} of {len(rows)}. The action plan lists them all.")
