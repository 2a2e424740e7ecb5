"""The status of a plan in a reporting round, and its direction since the round before."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from governance import action_statuses
from governance.models import ReportingRound
from governance.plan import selectors
from governance.plan.measures import ByPriority
from governance.plan.progress import NO_UPDATE, ActionProgress, PriorityProgress
from governance.reports import sections
from governance.reports.attention import is_off_track_or_late
from signpost.exports.outline import Heading, Paragraph, Part, Table

# A grey status is neither better nor worse than another.
WORST_FIRST = [
    value for value in action_statuses.list_worst_first() if action_statuses.get_colour(value).name != "grey"
]


def describe_direction(before: str | None, after: str) -> str:
    """`before` is None for something that was not in the plan then."""
    if before is None:
        return "New"
    if before == after:
        return "→ No change"
    if before == NO_UPDATE:
        return "First update"
    was = f"was {before.replace('_', ' ')}"
    if before not in WORST_FIRST or after not in WORST_FIRST:
        return was.capitalize()
    return f"↑ Better ({was})" if WORST_FIRST.index(after) > WORST_FIRST.index(before) else f"↓ Worse ({was})"


class RoundStatus:
    """`current` is None for a report that is not on a round, and `previous` is None if none had closed before it."""

    def __init__(
        self, plan: Sequence[PriorityProgress], current: ReportingRound | None, previous: ReportingRound | None
    ) -> None:
        self.plan = plan
        self.current = current
        self.previous = previous
        self.actions = [progress for priority in plan for progress in priority.actions]

    def overview(self, by_priority: ByPriority | None = None) -> Iterator[Part]:
        earlier = selectors.progress_in_round(self.previous) if self.previous else []
        before = {progress.priority.key: progress.status for progress in earlier}
        directions = [
            "Not reported"
            if progress.actions and all(map(self._is_unreported, progress.actions))
            else describe_direction(before.get(progress.priority.key), progress.status)
            for progress in self.plan
        ]
        yield sections.overall_position(self.plan)
        if self.previous:
            yield Paragraph(f"Direction is the change since the last round, {self.previous}.")
        yield self._add_directions(sections.status_table(self.plan, by_priority), directions)
        concerns = filter(is_concern, self.actions)
        if at_risk := [progress for progress in concerns if not is_off_track_or_late(progress)]:
            yield self.build_table("Actions at risk", at_risk)
        if missing := self.list_unreported():
            rows = tuple(
                (_name_with_origin(progress), sections.responsible(progress), sections.status_cell(progress.status))
                for progress in missing
            )
            yield Table("Not reported on in this round", ("Action", "Responsible", "Last known status"), rows)

    def appendix(self) -> Iterator[Part]:
        if others := [
            progress for progress in self.actions if not (is_concern(progress) or self._is_unreported(progress))
        ]:
            yield Heading("Appendix")
            yield self.build_table("Progress on the other actions", others)

    def list_unreported(self) -> list[ActionProgress]:
        return list(filter(self._is_unreported, self.actions))

    def build_table(self, caption: str, actions: Sequence[ActionProgress]) -> Table:
        return self._add_directions(sections.actions_table(caption, actions), list(map(self._direction, actions)))

    def _direction(self, progress: ActionProgress) -> str:
        before = self.previous.status_of(progress.action) if self.previous else None
        return "Not reported" if self._is_unreported(progress) else describe_direction(before, progress.status)

    def _add_directions(self, table: Table, directions: Sequence[str]) -> Table:
        if not self.previous:
            return table
        at = table.columns.index("Status") + 1
        columns, *rows = (
            (*row[:at], cell, *row[at:])
            for row, cell in zip((table.columns, *table.rows), ("Direction", *directions), strict=True)
        )
        return replace(table, columns=columns, rows=tuple(rows))

    def _is_unreported(self, progress: ActionProgress) -> bool:
        if self.current is None or progress.is_complete:
            return False
        return progress.missed_round(self.current, self.previous)


def is_concern(progress: ActionProgress) -> bool:
    return action_statuses.STATUSES[progress.status].is_concern or progress.is_late


def _name_with_origin(progress: ActionProgress) -> str:
    name = sections.action_name(progress)
    return f"{name} ({progress.action.carried_note})" if progress.action.carried_note else name
