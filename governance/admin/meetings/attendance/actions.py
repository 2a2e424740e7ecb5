"""Admin actions for attendance and declared interests."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.base_forms import ReasonForm
from governance.admin.meetings.attendance.forms import ApologiesForm
from governance.meetings.actions import apologies, attendance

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

MEETING = {
    "apologies": GovernanceAction(
        "Record apologies",
        "Apologies saved.",
        apologies.record_apologies,
        "meeting",
        apologies.validate_apologies,
        form=ApologiesForm,
        button="Save apologies",
    ),
}

ACTIONS = {"interest": INTEREST, "meeting": MEETING}
