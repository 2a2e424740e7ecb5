"""Admin actions for scrutiny's recommendations."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.scrutiny.forms import AnswerRecommendationForm, RecommendForm
from governance.scrutiny.actions import recommendations

ITEM = {
    "recommend": GovernanceAction(
        "Make scrutiny recommendation",
        "Scrutiny recommendation recorded: {about}.",
        recommendations.recommend,
        "agenda_item",
        recommendations.validate_recommendation,
        form=RecommendForm,
        success_url_name="scrutiny_admin:index",
    ),
}

ACTION = {
    "answer": GovernanceAction(
        "Record response",
        "Response recorded: {about}.",
        recommendations.answer,
        "action",
        recommendations.validate_response,
        form=AnswerRecommendationForm,
        success_url_name="scrutiny_admin:index",
        is_listed=lambda action: action.answered_on is None,
    ),
}

ACTIONS = {"item": ITEM, "action": ACTION}
