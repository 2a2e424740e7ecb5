"""The Wagtail workflow task for a body. It shows an edition's progress and locks its page, but decides nothing."""

from typing import Any, NoReturn

from django.core.exceptions import PermissionDenied
from django.db import models
from wagtail.models import Task, TaskState

from governance.models.bodies import Body


class BoardStageTask(Task):
    """One body's stage. A workflow holds each task only once, so `turn` distinguishes repeat visits to a body."""

    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="+", verbose_name="committee or board")
    turn = models.PositiveSmallIntegerField(default=1)

    class Meta:
        verbose_name = "approval stage"
        constraints = [models.UniqueConstraint(fields=["body", "turn"], name="board_stage_once")]

    @classmethod
    def get_description(cls) -> str:
        return "Created automatically when a draft is submitted. The clerk records the decision on the meeting page."

    def locked_for_user(self, obj: Any, user: Any) -> bool:
        return True

    def get_actions(self, obj: Any, user: Any) -> list[tuple[str, str, bool]]:
        return []

    def on_action(self, task_state: TaskState, user: Any, action_name: str, **kwargs: Any) -> NoReturn:
        """Always raise PermissionDenied."""
        raise PermissionDenied(
            "You cannot approve this here. The clerk records the board’s decision on the meeting page."
        )

    def deactivate(self, user: Any = None) -> None:
        """Raise PermissionDenied while a page is at this stage, because Wagtail would skip the board."""
        if self.task_states.filter(status=TaskState.STATUS_IN_PROGRESS).exists():
            raise PermissionDenied("You cannot disable this stage while a draft is awaiting this board’s decision.")
        super().deactivate(user=user)
