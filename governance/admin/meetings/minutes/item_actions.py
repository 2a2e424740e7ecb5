"""Admin actions for the agenda item that approves an earlier meeting's minutes."""

from governance.admin.action_views.base import GovernanceAction, store_uploads
from governance.admin.meetings.minutes.forms import (
    ChooseMinutesForm,
    ItemApprovalForm,
)
from governance.meetings import previous_minutes
from governance.minutes.approval import actions as approval_actions
from governance.models import AgendaItem


def _can_have_minutes(item: AgendaItem) -> bool:
    if item.minutes_of_id:
        return True
    return item.purpose == AgendaItem.Purpose.STANDING and previous_minutes.get_candidates(item.meeting).exists()


ITEM = {
    "approve-minutes": GovernanceAction(
        "Record approval of minutes",
        "Approval of the minutes recorded.",
        approval_actions.approve_minutes,
        "agenda_item",
        approval_actions.validate_approval,
        form=ItemApprovalForm,
        to_kwargs=store_uploads,
        is_listed=lambda item: item.minutes_of_id is not None,
    ),
    "choose-minutes": GovernanceAction(
        "Choose minutes to approve",
        "Agenda item updated.",
        approval_actions.choose_minutes,
        "agenda_item",
        approval_actions.validate_choice,
        form=ChooseMinutesForm,
        button="Save",
        is_listed=_can_have_minutes,
    ),
}
