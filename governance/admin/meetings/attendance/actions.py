"""Admin actions for attendance and declared interests."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.base_forms import ReasonForm
from governance.meetings.actions import attendance

INTEREST = {
    "void": GovernanceAction(
        "Void declaration",
        "Declaration voided: {about}.",
        attendance.withdraw_interest,
        "interest",
        attendance.validate_interest_withdrawal,
        form=ReasonForm,
    ),
}

ACTIONS = {"interest": INTEREST}
