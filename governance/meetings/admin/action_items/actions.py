"""Admin actions for the action log."""

from governance.meetings.actions import action_items
from governance.meetings.admin.action_items.forms import (
    ActionForm,
    CloseActionForm,
    CorrectActionForm,
    HandOverForm,
    ProgressForm,
)
from governance.scrutiny.actions import corrections
from governance.ui.buttons.base import Actions, RecordActionView


class ReportProgressView(RecordActionView):
    page_title = "Update progress"
    form_class = ProgressForm
    action = staticmethod(action_items.report_progress)
    validator = staticmethod(action_items.validate_progress)
    subject = "action"
    success_message = "Progress updated: {object}."


class CloseActionView(RecordActionView):
    page_title = "Close action"
    form_class = CloseActionForm
    action = staticmethod(action_items.close_action)
    validator = staticmethod(action_items.validate_close)
    subject = "action"
    success_message = "Closed: {object}."


class CorrectActionView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectActionForm
    action = staticmethod(corrections.correct_action)
    validator = staticmethod(corrections.validate_action_correction)
    subject = "action"
    success_message = "Correction saved."
    stores_uploads = False


class AssignItemActionView(RecordActionView):
    page_title = "Add action"
    form_class = ActionForm
    action = staticmethod(action_items.assign_action)
    subject = "agenda_item"
    success_message = "Action added: {object}."

    def get_blocking_errors(self) -> list[str]:
        return action_items.validate_action(body=self.object.meeting.body, agenda_item=self.object, by=self.by)


class AssignActionView(RecordActionView):
    page_title = "Add action"
    form_class = ActionForm
    action = staticmethod(action_items.assign_action)
    validator = staticmethod(action_items.validate_action)
    success_message = "Action added for the {object}."


class ReassignActionsView(RecordActionView):
    page_title = "Reassign actions"
    form_class = HandOverForm
    action = staticmethod(action_items.reassign_actions)
    validator = staticmethod(action_items.validate_reassignment)
    success_message = "Actions reassigned for the {object}."


ACTIONS: Actions = {
    "action": {"progress": ReportProgressView, "close": CloseActionView, "correct": CorrectActionView},
    "item": {"action": AssignItemActionView},
    "body": {"assign": AssignActionView, "reassign": ReassignActionsView},
}
