"""Admin actions for attendance and declared interests."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.base_forms import ReasonForm
from governance.admin.meetings.attendance.forms import ApologiesForm
from governance.decisions.actions.recount import recount_decisions
from governance.meetings.actions import apologies, attendance
from governance.models import Interest, Person


def _void_interest(*, interest: Interest, reason: str, by: Person) -> Interest:
    voided = attendance.withdraw_interest(interest=interest, reason=reason, by=by)
    recount_decisions(meeting=voided.agenda_item.meeting, by=by)
    return voided


INTEREST = {
    "void": GovernanceAction(
        "Void declaration",
        "Declaration voided: {about}.",
        _void_interest,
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
