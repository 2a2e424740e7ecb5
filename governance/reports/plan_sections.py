"""A plan's approval, amendments and measures, as the highlight report and the inspection pack show them."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date

from governance.models import Decision, PlanAmendment, PlanYear
from governance.plan.measures import MeasureProgress
from governance.reports import sections
from signpost.dates import format_date
from signpost.exports.outline import Image, Part, Table
from signpost.exports.rich_text import ColouredText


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
