"""Admin actions for the action log."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.meetings.action_items.forms import CloseActionForm, ProgressForm
from governance.admin.scrutiny.forms import AnswerRecommendationForm
from governance.meetings.actions import action_items
from governance.scrutiny.actions import recommendations

ACTION = {
    "progress": GovernanceAction(
        "Update progress",
        "Progress updated: {about}.",
        action_items.report_progress,
        "action",
        action_items.validate_progress,
        form=ProgressForm,
    ),
    "answer": GovernanceAction(
        "Record response",
        "Response recorded: {about}.",
        recommendations.answer,
        "action",
        recommendations.validate_response,
        form=AnswerRecommendationForm,
    ),
    "close": GovernanceAction(
        "Close action",
        "Closed: {about}.",
        action_items.close_action,
        "action",
        action_items.validate_close,
        form=CloseActionForm,
    ),
}

ACTIONS = {"action": ACTION}
