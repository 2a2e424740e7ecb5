"""The next step of a record. It is the same for every reader."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from signpost.home.tasks import Group


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """What has to happen next, such as "Write the text". If nothing has to, `waits_for` is empty."""

    title: str
    # A short label, such as "Lead officer" or "Clerk, Partnership Board".
    waits_for: str = ""
    # The IDs of the people whose task it is. Nobody has a task while the record waits for a date.
    people: Collection[int] = ()
    since: date | None = None
    due_on: date | None = None
    # The page on which those people do it, and the label of their link to it.
    url: str = ""
    button: str = ""
    # A sentence or two for the record's own page. It may quote exempt text, so lists and emails leave it out.
    detail: str = ""
    # Set this only if the dates alone should not decide the task's group.
    group: Group | None = None

    def get_days_late(self, today: date) -> int:
        """Return the days since the step was due, or 0 if it is not late."""
        if self.due_on is None:
            return 0
        return max((today - self.due_on).days, 0)
