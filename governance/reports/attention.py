"""The opening of a highlight report: overspends, missed targets, and actions that are off track or late."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from datetime import date

from governance.plan.measures import MeasureProgress
from governance.plan.progress import ActionProgress, Status
from governance.plan.scorecard import Scorecard
from governance.reports import plan_sections
from signpost.exports.outline import Heading, Paragraph, Part, Table

HEADING = "What needs attention"
# It speaks only of published figures, because an exempt annex may have worse ones.
NOTHING = "No action is off track or late, and no published figure is behind its target or over budget."


def build_section(
    actions: Iterable[ActionProgress],
    measures: Iterable[MeasureProgress],
    figures: Scorecard,
    build_actions_table: Callable[[str, Sequence[ActionProgress]], Table],
) -> Iterator[Part]:
    parts: list[Part] = [*plan_sections.describe_overspends(figures)]
    if concerns := sorted(filter(is_off_track_or_late, actions), key=_rank):
        parts.append(build_actions_table("Actions that are off track or late", concerns))
    if missed := list(filter(is_behind_target, measures)):
        parts.append(plan_sections.measures_table("Targets missed or not on course", missed))
    yield Heading(HEADING)
    yield from parts or [Paragraph(NOTHING)]


def is_off_track_or_late(progress: ActionProgress) -> bool:
    return progress.status == Status.RED or progress.is_late


def is_behind_target(progress: MeasureProgress) -> bool:
    return progress.verdict.is_on_course is False


def _rank(progress: ActionProgress) -> tuple[bool, date]:
    """Put red actions first, then the longest late."""
    return progress.status != Status.RED, progress.promised_on
