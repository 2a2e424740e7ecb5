"""The count of late actions that every page and report gives, with the age of the statuses behind it."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date

from django.template.defaultfilters import pluralize

from governance.plan.progress import ActionProgress, PriorityProgress
from signpost.dates import format_date

MEANING = "An action is late if it is unfinished after the date first promised."


@dataclass(frozen=True, slots=True)
class Lateness:
    """The late actions, longest late first, and the date of each unfinished action's status (None if it has none)."""

    actions: list[ActionProgress]
    status_dates: list[date | None]

    @property
    def count(self) -> int:
        return len(self.actions)

    @property
    def count_text(self) -> str:
        """For example, "2 actions are late"."""
        return f"{self.count or 'No'} {pluralize(self.count, 'action is,actions are')} late"

    @property
    def age_text(self) -> str:
        """A sentence that gives both ends of the range, so that one new update cannot make every status look fresh."""
        dates = sorted({day for day in self.status_dates if day})
        if not dates:
            return "No unfinished action has had an update." if self.status_dates else ""
        when = f"on {format_date(dates[0])}"
        if len(dates) > 1:
            when = f"between {format_date(dates[0])} and {format_date(dates[-1])}"
        text = f"Unfinished actions were last updated {when}"
        if unreported := self.status_dates.count(None):
            text += f", apart from {unreported} with no update"
        return f"{text}."

    @property
    def text(self) -> str:
        return f"{self.count_text}. {self.age_text}".strip()


def count_late(actions: Iterable[ActionProgress]) -> Lateness:
    unfinished = [progress for progress in actions if progress.is_outstanding]
    late = [progress for progress in unfinished if progress.is_late]
    late.sort(key=lambda progress: progress.promised_on)
    return Lateness(late, [_get_status_date(progress) for progress in unfinished])


def count_late_in_plan(plan: Iterable[PriorityProgress]) -> Lateness:
    return count_late(progress for priority in plan for progress in priority.actions)


def _get_status_date(progress: ActionProgress) -> date | None:
    update = progress.latest_update or progress.earlier_update
    return update.dated if update else None
