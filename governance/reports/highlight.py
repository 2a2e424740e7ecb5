"""A board's highlight report on one plan, in a reporting round or as at a date."""

from collections.abc import Iterator, Sequence
from datetime import date

from governance.indicators.series import Series
from governance.models import BoardReport, PlanYear, ReportingRound
from governance.models.hiding.reader import as_the_public, redacted
from governance.plan import measures
from governance.plan import selectors as plan_selectors
from governance.plan.progress import STATUS_LABELS, PriorityProgress
from governance.plan.scorecard import Scorecard
from governance.reports import annex, attention, plan_sections, sections, selectors, status_changes
from governance.reports.round_status import RoundStatus, is_concern
from governance.reports.selectors import Scope, get_scope
from governance.reports.status_changes import Coverage, StatusChange
from signpost.dates import format_date
from signpost.exports.outline import Heading, Outline, Paragraph, Part, Table

STILL_OPEN = "Draft: the reporting round is still open, so statuses and figures may change."


def build(report: BoardReport, as_at: date) -> Outline:
    """Return the report. One on a round ignores `as_at`."""
    with as_the_public():
        report = redacted(report)
        scope = get_scope(report, as_at)
        figures = scope.load_scorecard()
        charted = _load_chosen_series(report, scope)
        build_content = _with_plan if scope.versions else _without_plan
        parts = [*_details(report, scope), *build_content(report, scope, figures)]
        if charted:
            parts += [Heading("Charts"), *sections.charts(charted)]
        # Each of the plan's measures has a row in the scorecard.
        sources = plan_sections.list_sources(figures) | sections.list_chart_sources(charted)
        is_open = scope.round and not scope.round.closed_on
        return Outline("Highlight report", report.title, tuple(parts), STILL_OPEN if is_open else "", sources=sources)


def _details(report: BoardReport, scope: Scope) -> Iterator[Part]:
    yield Paragraph(report.body.name_on(scope.as_at), "To")
    yield Paragraph(format_date(scope.dated), "Date")
    if scope.versions:
        yield Paragraph(str(scope.versions[-1]), "Plan")
        if current := scope.round:
            closed = f", closed on {format_date(current.closed_on)}" if current.closed_on else ""
            yield Paragraph(f"{current}{closed}", "Reporting round")
    yield from sections.build_author(report)
    yield from annex.mention(report, scope)


def _narrative(report: BoardReport, as_at: date) -> Iterator[Part]:
    narrative = {
        "Summary": sections.prose(report.purpose),
        "Recommendations": sections.build_recommendations(report.body.name_on(as_at), report.recommendations),
    }
    for heading in filter(narrative.get, narrative):
        yield from (Heading(heading), *narrative[heading])


def _without_plan(report: BoardReport, scope: Scope, figures: Scorecard) -> Iterator[Part]:
    yield Heading(attention.HEADING)
    yield Paragraph(sections.NO_PLAN)
    yield from plan_sections.describe_overspends(figures)
    yield from _narrative(report, scope.as_at)
    yield from plan_sections.build_scorecard_section(plan_sections.exclude_overspends(figures))


def _with_plan(report: BoardReport, scope: Scope, figures: Scorecard) -> Iterator[Part]:
    year = scope.versions[-1]
    current = scope.round
    as_at = scope.as_at
    previous = selectors.previous_round(year, current, as_at)
    has_rounds = bool(current or previous)
    if current:
        latest = plan_selectors.progress_in_round(current)
        by_priority = measures.for_round(current)
    else:
        latest = plan_selectors.priorities_with_progress(year, as_at)
        by_priority = measures.for_plan(year, as_at)
    plan = latest if has_rounds else status_changes.get_coverage(report, as_at).restrict(latest)
    status = RoundStatus(plan, current, previous)
    ordered = measures.in_order(by_priority)

    yield from attention.build_section(status.actions, ordered, figures, status.build_table)
    yield from _narrative(report, as_at)

    yield Heading("Overall position")
    if current and current.year != year:
        yield Paragraph(
            "The plan has been revised since the round closed. Priorities and targets here are as they were then."
        )
    if plan != latest:
        yield Paragraph("Updates recorded after this report was issued are in the next highlight report.")
    yield from status.overview(by_priority)
    if not has_rounds:
        yield from _without_rounds(report, year, plan, as_at)

    yield Heading("The approved plan and changes to it")
    yield from plan_sections.approval(scope.versions, as_at)
    yield from _amendments(report, scope.versions, current, as_at)
    yield from _measures(report, by_priority, current)
    yield from plan_sections.build_scorecard_section(plan_sections.exclude_overspends(figures))
    if has_rounds:
        yield from status.appendix()


def _measures(report: BoardReport, by_priority: measures.ByPriority, current: ReportingRound | None) -> Iterator[Part]:
    ordered = measures.in_order(by_priority)
    parts: list[Part] = []
    if others := [progress for progress in ordered if not attention.is_behind_target(progress)]:
        caption = "Progress against targets" if others == ordered else "Progress against the other targets"
        parts.append(plan_sections.measures_table(caption, others))
    if not report.indicator_ids:
        parts += plan_sections.charts(
            progress for progress in ordered if progress is by_priority[progress.measure.priority_id][0]
        )
    elif current:
        parts += plan_sections.charts(progress for progress in ordered if progress.indicator.pk in report.indicator_ids)
    if parts:
        yield Heading("Measures")
        yield from parts


def _load_chosen_series(report: BoardReport, scope: Scope) -> list[Series]:
    """A report on a round charts its choices with the measures, because the round froze only those."""
    if scope.round or not report.indicator_ids:
        return []
    return selectors.chart_series(report, None, scope.as_at)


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
    report: BoardReport, year: PlanYear, plan: Sequence[PriorityProgress], as_at: date
) -> Iterator[Part]:
    coverage = status_changes.get_coverage(report, as_at)
    yield from _changes(year, plan, coverage, status_changes.get_previous_coverage(report, as_at))
    carried = [progress for priority in plan for progress in priority.actions if progress.counts_as_carried]
    if others := [progress for progress in carried if not is_concern(progress)]:
        yield Heading("Carried-over actions" if others == carried else "Other carried-over actions")
        yield sections.actions_table("Unfinished in an earlier plan", others)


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
