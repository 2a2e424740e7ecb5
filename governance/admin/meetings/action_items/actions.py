"""Admin actions for the action log."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.meetings.action_items.forms import (
    ActionForm,
    CloseActionForm,
    CorrectActionForm,
    HandOverForm,
    ProgressForm,
)
from governance.corrections.actions import wording
from governance.meetings.actions import action_items
from governance.models import AgendaItem, Person


def _validate_assign(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    return action_items.validate_action(body=agenda_item.meeting.body, agenda_item=agenda_item, by=by)


ACTION = {
    "progress": GovernanceAction(
        "Update progress",
        "Progress updated: {about}.",
        action_items.report_progress,
        "action",
        action_items.validate_progress,
        form=ProgressForm,
    ),
    "close": GovernanceAction(
        "Close action",
        "Closed: {about}.",
        action_items.close_action,
        "action",
        action_items.validate_close,
        form=CloseActionForm,
    ),
    "correct": GovernanceAction(
        "Correct",
        "Correction saved.",
        wording.correct_action,
        "action",
        wording.validate_action_correction,
        form=CorrectActionForm,
    ),
}

ITEM = {
    "action": GovernanceAction(
        "Add action",
        "Action added: {about}.",
        action_items.assign_action,
        "agenda_item",
        _validate_assign,
        form=ActionForm,
    ),
}

BODY = {
    "assign": GovernanceAction(
        "Add action",
        "Action added for the {about}.",
        action_items.assign_action,
        "body",
        action_items.validate_action,
        form=ActionForm,
    ),
    "reassign": GovernanceAction(
        "Reassign actions",
        "Actions reassigned for the {about}.",
        action_items.reassign_actions,
        "body",
        action_items.validate_reassignment,
        form=HandOverForm,
    ),
}

ACTIONS = {"action": ACTION, "item": ITEM, "body": BODY}
