"""Actions on the forward plan."""

from typing import Any

from governance.admin.action_views.base import GovernanceAction
from governance.admin.base_forms import ReasonForm
from governance.admin.forward_plan.forms import MoveForm, NoticeForm, PlanForm
from governance.forward_plan import actions as forward_plan_actions
from governance.models import Person


def _plan_kwargs(data: dict[str, Any], by: Person) -> dict[str, Any]:
    return {"about": data.pop("about_it"), **data}


BODY = {
    "plan": GovernanceAction(
        "Add to the forward plan",
        "Added to the forward plan of the {about}. It is not public until you select Give notice.",
        forward_plan_actions.plan_decision,
        "body",
        forward_plan_actions.validate_plan_entry,
        form=PlanForm,
        to_kwargs=_plan_kwargs,
    ),
}

PLAN = {
    "notice": GovernanceAction(
        "Give notice",
        "Notice given: {about}.",
        forward_plan_actions.give_notice,
        "planned",
        forward_plan_actions.validate_notice,
        form=NoticeForm,
    ),
    "withdraw": GovernanceAction(
        "Withdraw entry",
        "Withdrawn: {about}.",
        forward_plan_actions.withdraw_plan,
        "planned",
        forward_plan_actions.validate_withdrawal,
        form=ReasonForm,
    ),
    "move": GovernanceAction(
        "Change decision dates",
        "Decision dates changed: {about}.",
        forward_plan_actions.move_decision,
        "planned",
        forward_plan_actions.validate_move,
        form=MoveForm,
    ),
}

ACTIONS = {"body": BODY, "plan": PLAN}
