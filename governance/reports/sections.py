"""Sentences, tables and charts that several reports share."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date

from django.utils.text import get_text_list

from governance.imports.actions.historic import NOT_STATED
from governance.indicators.charts import render_chart
from governance.indicators.series import Series
from governance.models import Decision, Edition
from governance.plan.selectors import ActionProgress, PriorityProgress
from governance.reports import selectors
from signpost.dates import format_date
from signpost.exports.outline import Bullets, Image, Part, Table

NO_PLAN = "No approved action plan applied on this date."


def join(items: Iterable[str]) -> str:
    return str(get_text_list(list(items), "and"))


def recommendations(text: str) -> Bullets:
    return Bullets(
        tuple(filter(None, (line.strip().removeprefix("- ") for line in text.splitlines()))), is_numbered=True
    )


def when_decided(decision: Decision) -> str:
    """Return "on 4 June 2024", "in June 2024" or "(date not recorded)"."""
    if decision.decided_on:
        return f"on {format_date(decision.decided_on)}"
    return "(date not recorded)" if decision.date_stated in ("", NOT_STATED) else f"in {decision.date_stated}"


def approvals(edition: Edition, as_at: date, subject: str = "It") -> str:
    """Return a sentence on what each board decided about the edition, or "" if none had."""
    steps = [
        f"{decision.get_outcome_display().lower()} by the {decision.body_name} {when_decided(decision)}"
        for decision in selectors.decisions_on(edition, as_at)
    ]
    return f"{subject} was {', then '.join(steps)}." if steps else ""


def status_table(plan: Sequence[PriorityProgress]) -> Table:
    rows = tuple(
        (
            f"{each.priority.number}. {each.priority.title}",
            each.status_label,
            f"{sum(action.is_complete for action in each.actions)} of {len(each.actions)}",
        )
        for each in plan
    )
    return Table("Status of each priority", ("Priority", "Status", "Actions complete"), rows)


def action_name(progress: ActionProgress) -> str:
    return f"{progress.action.reference} {progress.action.title}"


def latest_update(progress: ActionProgress) -> str:
    update = progress.latest_update
    return f"{format_date(update.dated)}: {update.text}" if update else "None"


def actions_table(caption: str, actions: Iterable[ActionProgress]) -> Table:
    rows = tuple(
        (
            action_name(each),
            format_date(each.action.due_on) + (" (overdue)" if each.is_overdue else ""),
            each.status_label,
            latest_update(each),
        )
        for each in actions
    )
    return Table(caption, ("Action", "Due", "Status", "Latest update"), rows)


def charts(all_series: Iterable[Series]) -> Iterator[Part]:
    for series in all_series:
        indicator = series.indicator
        source = f"Source: {indicator.source.rstrip('.')}." if indicator.source else ""
        notes = (
            "Invented example data." if indicator.is_invented else source,
            series.local_note,
            f"Projection: {series.projection.method}" if series.projection else "",
        )
        yield Image(render_chart(series, "png"), series.description, " ".join(filter(None, notes)))
