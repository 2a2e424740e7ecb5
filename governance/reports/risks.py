"""The highest risks of a highlight report's plan. They go only in its exempt annex."""

from django.utils import timezone

from governance.models import BoardReport, Person
from governance.plan.risks.permissions import can_board_read_risks, can_read_risks
from governance.plan.risks.selectors import ScoredRisk, list_open_risks, list_round_risks
from governance.reports.selectors import Scope
from signpost.dates import format_date
from signpost.exports.outline import Heading, Part, Table
from signpost.exports.rich_text import ColouredText

HIGHEST = 5
COLUMNS = ("Risk", "Score", "Direction", "What is being done")


def build_section(report: BoardReport, scope: Scope) -> list[Part]:
    """Return nothing if any reader of the annex may not read the risks. A report on a round has that round's scores."""
    if report.kind != BoardReport.Kind.HIGHLIGHT or not scope.versions:
        return []
    plan = scope.versions[-1]
    risks = list_round_risks(scope.round) if scope.round else list_open_risks([plan])
    if not (risks and can_board_read_risks(report.body, plan)):
        return []
    when = f"in {scope.round}" if scope.round else f"on {format_date(timezone.localdate())}"
    caption = f"Scores {when}"
    if len(risks) > HIGHEST:
        caption += f": the highest {HIGHEST} of {len(risks)} open risks"
    return [Heading("Highest risks"), Table(caption, COLUMNS, tuple(map(_list_cells, risks[:HIGHEST])))]


def _list_cells(row: ScoredRisk) -> tuple[str, ...]:
    score = ColouredText(row.rating, row.level.colour.name)
    return (row.risk.description, score, row.direction, row.risk.mitigation)


def are_left_out(report: BoardReport, person: Person | None) -> bool:
    """Return whether the person can read risks of the report's plan that its annex cannot include."""
    plan = report.plan
    if report.kind != BoardReport.Kind.HIGHLIGHT or plan is None or not can_read_risks(person, plan):
        return False
    return bool(list_open_risks([plan])) and not can_board_read_risks(report.body, plan)
