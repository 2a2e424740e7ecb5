"""Load the table's rows in a fixed number of queries."""

from dataclasses import dataclass

from governance.documents import approval_status
from governance.models import PlanAction, PlanYear, SubmittedUpdate
from governance.plan import selectors
from governance.plan.progress import ALREADY_COMPLETED, STANDING_LABELS, ActionProgress, PriorityProgress
from governance.plan.rounds import selectors as rounds
from governance.plan.rounds.items import Item, State

WITHDRAWN = "withdrawn"
COMPLETED_EARLIER = "completed_earlier"
STATUSES = STANDING_LABELS | {COMPLETED_EARLIER: ALREADY_COMPLETED, WITHDRAWN: "Withdrawn"}
FLAGS = {
    "late": "Late",
    "overdue": "Past current due date",
    "carried": "Carried over",
    "waiting": "Waiting for review",
    "returned": "Returned to owner",
    "update_due": "Update due",
}


@dataclass(frozen=True, slots=True)
class ActionRow:
    """An action, with the key in `FLAGS` that says where its next update is, and any update waiting for review."""

    progress: ActionProgress
    reporting: str = ""
    waiting: SubmittedUpdate | None = None

    @property
    def action(self) -> PlanAction:
        return self.progress.action

    @property
    def status(self) -> str:
        if self.progress.is_withdrawn:
            return WITHDRAWN
        return COMPLETED_EARLIER if self.progress.is_completed_earlier else self.progress.standing

    @property
    def status_label(self) -> str:
        return STATUSES[self.status]

    @property
    def reporting_label(self) -> str:
        return FLAGS.get(self.reporting, "")

    @property
    def owner_name(self) -> str:
        return self.action.owner.name if self.action.owner else ""

    @property
    def status_keys(self) -> set[str]:
        """The keys of `STATUSES` and `FLAGS` that apply."""
        keys = {self.status, self.reporting}
        if self.progress.is_late:
            keys.add("late")
        if self.progress.is_past_current_due:
            keys.add("overdue")
        if self.progress.counts_as_carried:
            keys.add("carried")
        return keys


def load_rows(year: PlanYear, plan: list[PriorityProgress]) -> list[ActionRow]:
    """Return every action in the plan's order. Only the version in force is reported on."""
    actions = [progress for priority in plan for progress in priority.all_actions]
    items = rounds.build_items(year, rounds.get_open_round(year), actions)
    is_in_force = selectors.version_in_force(year) == year
    rows = []
    for progress, item in zip(actions, items, strict=True):
        if not (progress.is_counted and is_in_force):
            row = ActionRow(progress)
        elif item.pending and item.pending.state == State.WAITING:
            row = ActionRow(progress, "waiting", item.pending)
        elif item.pending:
            row = ActionRow(progress, "returned")
        elif _is_update_due(item, progress):
            row = ActionRow(progress, "update_due")
        else:
            row = ActionRow(progress)
        rows.append(row)
    return rows


def _is_update_due(item: Item, progress: ActionProgress) -> bool:
    if item.round:
        return item.is_requested and item.is_outstanding
    is_running = item.year.edition.state in approval_status.BEGUN and progress.as_at <= item.year.ends_on
    return is_running and progress.is_update_due
