"""The result of reading a tracker."""

from dataclasses import dataclass, field
from hashlib import sha256
from typing import Any

from django.template.defaultfilters import pluralize

from governance import action_statuses
from governance.models import PlanAction, Priority
from governance.plan.imports.columns import LABELS
from governance.plan.imports.layout import TrackerRow


@dataclass(slots=True)
class ImportedAction:
    """One row. `values` leaves out empty cells, so they do not clear an existing action's fields."""

    row: TrackerRow
    priority: Priority
    values: dict[str, Any] = field(default_factory=dict)
    existing: PlanAction | None = None
    status: str = ""
    progress: str = ""

    @property
    def line(self) -> int:
        return self.row.line

    @property
    def changes(self) -> dict[str, Any]:
        return {name: value for name, value in self.values.items() if getattr(self.existing, name, None) != value}

    @property
    def result(self) -> PlanAction:
        """The action as it will be after the import. It is not saved."""
        names = (*PlanAction.APPROVED_FIELDS, "owner") if self.existing else ()
        return PlanAction(
            priority=self.priority, **{name: getattr(self.existing, name) for name in names} | self.values
        )

    @property
    def status_label(self) -> str:
        return action_statuses.STATUSES[self.status].label if self.status else ""

    @property
    def outcome(self) -> str:
        if self.existing is None:
            return "new"
        return "changed" if self.changes else "unchanged"

    @property
    def changed_headings(self) -> list[str]:
        return list(dict.fromkeys(LABELS["due_on" if name == "due_period" else name] for name in self.changes))


@dataclass(frozen=True, slots=True)
class Question:
    """Something that the file does not settle, which the user can answer without editing it."""

    label: str
    help_text: str
    answer: str


@dataclass(slots=True)
class Preview:
    """Any error stops the whole import. `skipped` names everything that was not read."""

    answers: dict[str, str] = field(default_factory=dict)
    questions: dict[str, Question] = field(default_factory=dict)
    # New and renamed priorities, which are not saved yet.
    priorities: list[Priority] = field(default_factory=list)
    actions: list[ImportedAction] = field(default_factory=list)
    errors: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    skipped: list[str] = field(default_factory=list)
    colour_questions: dict[str, Question] = field(default_factory=dict)

    def ask(self, label: str, help_text: str, default: str = "", *, key: str = "") -> str:
        """Add a question, and return the user's answer or else the default. Those with one `key` are asked once."""
        name = f"answer-{sha256((key or label).encode()).hexdigest()[:16]}"
        answer = " ".join(self.answers.get(name, default).split())
        self.questions.setdefault(name, Question(label, help_text, answer))
        return answer

    @property
    def summary(self) -> str:
        count = [action.outcome for action in self.actions].count
        return (
            f"{count('new')} new action{pluralize(count('new'))}, {count('changed')} changed, "
            f"{count('unchanged')} unchanged"
        )

    @property
    def fingerprint(self) -> str:
        """Text that changes whenever the import would have a different result."""
        return sha256(repr(self.actions).encode()).hexdigest()
