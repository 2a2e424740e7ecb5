"""A report's exempt annex: the private indicators, unpublished forecasts and risks that its board may see."""

from dataclasses import replace
from datetime import date

from django.utils import timezone

from governance.models import Access, AgendaItem, BoardReport, Body, Person
from governance.models.hiding.figures import read_figures_as
from governance.models.hiding.reader import as_the_public, redacted
from governance.plan.risks.permissions import can_board_read_risks, can_read_risks
from governance.plan.risks.selectors import ScoredRisk, list_open_risks, list_round_risks
from governance.plan.scorecard import Scorecard
from governance.reports import plan_sections
from governance.reports.selectors import Scope, get_scope
from governance.rules import exempt_information
from governance.rules.types import Privacy
from signpost.dates import format_date
from signpost.errors import ErrorDetail
from signpost.exports.outline import Heading, Outline, Paragraph, Part, Table
from signpost.exports.rich_text import ColouredText

_HIGHEST = 5
_RISK_COLUMNS = ("Risk", "Score", "Direction", "What is being done")
TITLE = "Exempt annex"
MARKING = "EXEMPT: NOT FOR PUBLICATION"
# Of Schedule 12A. It covers the council's own financial and business affairs.
PARAGRAPH = 3
REASON = "It has figures, forecasts or risks that have not been published."


def build(report: BoardReport, as_at: date) -> Outline | None:
    """Return the annex, or None if the report's board has no private figures or risks. The caller must check the reader."""
    with as_the_public():
        report = redacted(report)
        scope = get_scope(report, as_at)
        content = _build_content(report, scope)
        if not content:
            return None
        parts = (
            Paragraph(report.body.name_on(scope.as_at), "To"),
            Paragraph(format_date(scope.dated), "Date"),
            Paragraph(_describe_ground(report.body, scope.dated)),
            *content,
        )
        return Outline(TITLE, report.title, parts, marking=MARKING)


def mention(report: BoardReport, scope: Scope) -> list[Paragraph]:
    """Return the public report's one line about its annex, if it has one."""
    if not _build_content(report, scope):
        return []
    text = f"For members of the {report.body.name_on(scope.as_at)}. {_describe_ground(report.body, scope.dated)}"
    return [Paragraph(text, TITLE)]


def is_mentioned(report_outline: Outline) -> bool:
    """Return whether a report that has been built has an annex, without loading its figures again."""
    return any(isinstance(part, Paragraph) and part.label == TITLE for part in report_outline.parts)


def get_privacy(body: Body, on: date) -> Privacy:
    """Schedule 12A does not apply to every body. The others give their own reason."""
    if Access.EXEMPT in exempt_information.available_grounds(body, on):
        return Privacy(access=Access.EXEMPT, exempt_paragraph=PARAGRAPH, closed_reason=REASON)
    return Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason=REASON)


def validate_item(report: BoardReport, item: AgendaItem) -> list[str]:
    """Return errors if another board could read the annex as one of the item's papers."""
    if item.meeting.body_id != report.body_id:
        return [ErrorDetail(f"It is only for the {report.body}.", code="other_board")]
    if item.submission_id:
        message = (
            "Every board that considers this draft can read the item’s private papers. "
            "To include the annex, attach the report to an item of its own."
        )
        return [ErrorDetail(message, code="item_shared")]
    return []


def describe_attachment(report: BoardReport, as_at: date, item: AgendaItem) -> str:
    """Tell the clerk whether the annex went on the item with its report. Return "" if there is no annex."""
    if build(report, as_at) is None:
        return ""
    if errors := validate_item(report, item):
        return f"The exempt annex was not attached. {errors[0]}"
    return "The exempt annex is attached as a private paper. It will be only in the exempt pack."


def _describe_ground(body: Body, on: date) -> str:
    return exempt_information.describe_ground(get_privacy(body, on))


def _build_content(report: BoardReport, scope: Scope) -> list[Part]:
    figures = _load_private_figures(report.body, scope)
    return [
        *plan_sections.build_scorecard_section(figures, heading="Private figures"),
        *_build_risk_section(report, scope),
    ]


def _load_private_figures(body: Body, scope: Scope) -> Scorecard:
    with read_figures_as(None):  # a report is the same for every reader
        whole = scope.load_scorecard(for_board=body)
    groups = {}
    for question, rows in whole.groups.items():
        if private_rows := [row for row in rows if row.is_private]:
            groups[question] = private_rows
    budgets = [line for line in whole.budgets if line.is_private]
    notes = [note for note in whole.budget_notes if note.is_private]
    return replace(whole, groups=groups, budgets=budgets, budget_notes=notes)


def _build_risk_section(report: BoardReport, scope: Scope) -> list[Part]:
    """Return nothing if any reader of the annex may not read the risks. A report on a round has that round's scores."""
    if report.kind != BoardReport.Kind.HIGHLIGHT or not scope.versions:
        return []
    plan = scope.versions[-1]
    risks = list_round_risks(scope.round) if scope.round else list_open_risks([plan])
    if not (risks and can_board_read_risks(report.body, plan)):
        return []
    when = f"in {scope.round}" if scope.round else f"on {format_date(timezone.localdate())}"
    caption = f"Scores {when}"
    if len(risks) > _HIGHEST:
        caption += f": the highest {_HIGHEST} of {len(risks)} open risks"
    return [Heading("Highest risks"), Table(caption, _RISK_COLUMNS, tuple(map(_list_cells, risks[:_HIGHEST])))]


def _list_cells(row: ScoredRisk) -> tuple[str, ...]:
    score = ColouredText(row.rating, row.level.colour.name)
    return (row.risk.description, score, row.direction, row.risk.mitigation)


def are_risks_left_out(report: BoardReport, person: Person | None) -> bool:
    """Return whether the person can read risks of the report's plan that its annex cannot include."""
    plan = report.plan
    if report.kind != BoardReport.Kind.HIGHLIGHT or plan is None or not can_read_risks(person, plan):
        return False
    return bool(list_open_risks([plan])) and not can_board_read_risks(report.body, plan)
