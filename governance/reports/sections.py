"""Sentences, tables and charts that several reports share."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import partial
from itertools import groupby

from django.conf import settings
from django.utils.text import get_text_list

from governance import action_statuses
from governance.approvals.prior_approvals import selectors as prior_approvals
from governance.core.ledger import corrections
from governance.indicators.charts import render_chart
from governance.indicators.series import Point, Series
from governance.models import (
    BoardReport,
    Decision,
    Document,
    Edition,
    Indicator,
    Outturn,
    Passage,
    PlanYear,
    Priority,
    Reading,
)
from governance.plan import lateness
from governance.plan.counts import describe_counts
from governance.plan.measures import ByPriority, describe_status
from governance.plan.progress import NO_UPDATE, STATUS_LABELS, ActionProgress, PriorityProgress
from governance.reports import selectors
from signpost.dates import format_date
from signpost.exports.outline import Bullets, Image, Paragraph, Part, Sources, Table, map_text, parse_text
from signpost.exports.rich_text import ColouredText, linkify

NO_PLAN = "No approved action plan applied on this date."


def join(items: Iterable[str]) -> str:
    return str(get_text_list(list(items), "and"))


def sentences(*texts: str) -> str:
    """Join the texts as one line."""
    return " ".join(" ".join(texts).split())


def bulleted(lead: str, items: Iterable[str]) -> str:
    return "\n- ".join(map(sentences, (lead, *items)))


def url_of(row: Document | Edition | Indicator | Outturn | PlanYear) -> str:
    return f"{settings.SITE_URL}{row.get_absolute_url()}"


def links_to(*rows: Edition | Indicator) -> dict[str, str]:
    return {row.title.removeprefix("The "): url_of(row) for row in rows}


def prose(text: str, links: Mapping[str, str] | None = None, *, is_typed: bool = True) -> list[Part]:
    """Set out text as paragraphs and bullets, with links."""
    return [map_text(part, partial(linkify, titles=links or {}, is_typed=is_typed)) for part in parse_text(text)]


def build_recommendations(body: str, text: str) -> list[Part]:
    lines = filter(None, (line.strip().removeprefix("- ") for line in text.splitlines()))
    items = tuple(linkify(line, {}, is_typed=True) for line in lines)
    return [Paragraph(f"The {body} is recommended to:"), Bullets(items, is_numbered=True)] if items else []


def build_author(report: BoardReport) -> Iterator[Paragraph]:
    if author := ", ".join(filter(None, (report.author_name, report.author_post, report.author_organisation))):
        yield Paragraph(author, "Author")
    if report.author_contact:
        yield Paragraph(report.author_contact, "Contact")


def who_and_when(decision: Decision) -> str:
    """Return the body's name, followed by "on 4 June 2024" or "in June 2024" if the date is known."""
    when = decision.date_text and f"{'on' if decision.original.decided_on else 'in'} {decision.date_text}"
    note = f"(record corrected on {format_date(decision.corrected_on)})" if decision.corrected_on else ""
    return sentences(decision.body_name, when, note)


def approvals(
    edition: Edition, as_at: date, subject: str = "It", *, is_frozen: bool = False, passage: Passage | None = None
) -> str:
    """Return a sentence on what each board decided about the edition, or in one `passage`, or "" if none had."""
    decided = selectors.decisions_on(edition, as_at, is_frozen=is_frozen)
    if passage:
        decided = [made for made in decided if made.submission and made.submission.passage_id == passage.pk]
    steps = [
        f"{outcome.lower()} by the {', then by the '.join(map(who_and_when, decisions))}"
        for outcome, decisions in groupby(decided, Decision.get_outcome_display)
    ]
    prior = prior_approvals.find_accepted(edition)
    if prior and prior.approved_by and not steps:
        steps = [prior.description]
    return f"{subject} was {', then '.join(steps)}." if steps else ""


def status_cell(status: str) -> ColouredText:
    return ColouredText(STATUS_LABELS[status], action_statuses.get_colour(status).name)


def overall_position(plan: Sequence[PriorityProgress]) -> Paragraph:
    actions = [progress for priority in plan for progress in priority.actions]
    if not actions:
        return Paragraph("The plan has no actions.")
    return Paragraph(f"{describe_totals(actions)} A priority takes the worst status among its actions.")


def describe_totals(actions: Sequence[ActionProgress]) -> str:
    counts = Counter(progress.status for progress in actions)
    labelled = {
        action_statuses.STATUSES[value].wording: counts[value] for value in action_statuses.list_complete_first()
    }
    totals = f"The plan has {describe_counts('action', labelled, 'is,are')}."
    late = lateness.count_late(actions)
    return sentences(totals, late.text, lateness.MEANING if late.count else "")


def status_table(plan: Sequence[PriorityProgress], by_priority: ByPriority | None = None) -> Table:
    rows = tuple(
        (
            f"{progress.priority.number}. {priority_title(progress.priority)}",
            ColouredText(describe_status(progress, by_priority or {}), status_cell(progress.status).colour),
            _describe_completion(progress),
        )
        for progress in plan
    )
    return Table("Status of each priority", ("Priority", "Status", "Actions complete"), rows)


def _describe_completion(priority: PriorityProgress) -> str:
    """Count the actions with no update too, because a green status says nothing about them."""
    complete = sum(action.is_complete for action in priority.actions)
    text = f"{complete} of {len(priority.actions)}"
    if unreported := priority.status_counts.get(NO_UPDATE):
        return f"{text} ({unreported} with no update)"
    return text


def action_name(progress: ActionProgress) -> str:
    return corrections.add_note(f"{progress.action.reference} {progress.action.title}", progress.corrected_on)


def responsible(progress: ActionProgress) -> str:
    return ", ".join(filter(None, (progress.action.owner_title, progress.action.organisation)))


def due(progress: ActionProgress, *, marks_late: bool = True) -> str:
    text = progress.due_text
    if marks_late and progress.is_late:
        # A carried-over action's note gives the first date.
        text = f"Late: now due {text}" if progress.action.is_carried else f"Late: {progress.promise_text}"
    elif progress.is_rescheduled:
        text += f", moved from {progress.action.due_text}"
    if carried := progress.action.carried_note:
        text += f". {carried}"
    return ColouredText(text, action_statuses.RED.name) if marks_late and progress.is_late else text


def priority_title(priority: Priority) -> str:
    title = corrections.add_note(priority.title, priority.corrected_on)
    return f"{title} ({priority.retained_note})" if priority.retained_note else title


def latest_update(progress: ActionProgress) -> str:
    update = progress.latest_update
    note = "" if progress.status == progress.reported_status else " (reported as on track)"
    return f"{format_date(update.dated)}{note}: {update.text}" if update else progress.earlier_note


def actions_table(caption: str, actions: Iterable[ActionProgress]) -> Table:
    rows = tuple(
        (
            action_name(progress) + (f" ({owner})" if (owner := responsible(progress)) else ""),
            due(progress),
            status_cell(progress.status),
            latest_update(progress),
        )
        for progress in actions
    )
    return Table(caption, ("Action", "Due", "Status", "Latest update"), rows)


def source_note(indicator: Indicator) -> str:
    if indicator.is_invented:
        return "Invented example data."
    return f"Source: {indicator.source.rstrip('.')}." if indicator.source else ""


def list_figure_sources(indicator_ids: Iterable[int | None], points: Iterable[Point | None] = ()) -> Sources:
    """Return the indicators, and the forecasts among the points. No other reading can be made private."""
    sources = {("indicator", pk) for pk in indicator_ids if pk}
    for point in points:
        if point and point.reading_id and point.kind == Reading.Kind.FORECAST:
            sources.add(("forecast", point.reading_id))
    return frozenset(sources)


def list_chart_sources(all_series: Sequence[Series]) -> Sources:
    charted = [series.indicator.pk for series in all_series]
    compared = [series.indicator.compare_with_id for series in all_series if series.comparison]
    estimates = [point for series in all_series for line in series.lines for point in line.estimates]
    return list_figure_sources([*charted, *compared], estimates)


def charts(all_series: Iterable[Series]) -> Iterator[Image]:
    for series in all_series:
        notes = (
            source_note(series.indicator),
            series.local_note,
            f"Projection: {series.projection.method}" if series.projection else "",
        )
        yield Image(render_chart(series, "png"), series.description, " ".join(filter(None, notes)))
