"""Admin actions for scheduling and running meetings."""

from functools import partial
from typing import Any

from governance.admin.action_views.base import GovernanceAction
from governance.admin.base_forms import ReasonForm
from governance.admin.meetings.forms import AmendMeetingForm, MeetingDateForm, RelistForm, RescheduleForm
from governance.decisions.actions import ask_chair, meeting_dates
from governance.lib import dates
from governance.meetings.actions import status, unfinished_business
from governance.states import MeetingState


def _call_off_validator(state: MeetingState) -> partial[list[str]]:
    return partial(status.validate_call_off, state=state)


def _start_time_warning(data: dict[str, Any]) -> str:
    return dates.ambiguous_time_warning(data["starts_at"])


MEETING = {
    "edit": GovernanceAction(
        "Correct",
        "Meeting corrected.",
        meeting_dates.correct_meeting,
        "meeting",
        meeting_dates.validate_meeting_correction,
        form=AmendMeetingForm,
        opens_result=True,
        get_warning=_start_time_warning,
    ),
    "ask-chair": GovernanceAction(
        "Email chair now",
        "The chair has been asked to confirm the decisions.",
        ask_chair.request_now,
        "meeting",
        ask_chair.validate_request_now,
    ),
    "postpone": GovernanceAction(
        "Postpone meeting",
        "Meeting postponed: {about}.",
        status.postpone_meeting,
        "meeting",
        status.validate_postponement,
        form=RescheduleForm,
        get_warning=_start_time_warning,
    ),
    "cancel": GovernanceAction(
        "Cancel meeting",
        "Cancelled: {about}.",
        status.cancel_meeting,
        "meeting",
        _call_off_validator(MeetingState.CANCELLED),
        form=ReasonForm,
    ),
    "inquorate": GovernanceAction(
        "Record as inquorate",
        "Recorded as inquorate: {about}.",
        status.mark_inquorate,
        "meeting",
        _call_off_validator(MeetingState.INQUORATE),
        form=ReasonForm,
    ),
    "not-held": GovernanceAction(
        "Mark as not held",
        "Marked as not held: {about}.",
        status.undo_hold,
        "meeting",
        status.validate_undo_hold,
        form=ReasonForm,
    ),
    "adjourn": GovernanceAction(
        "Adjourn meeting",
        "Meeting adjourned: {about}.",
        status.adjourn_meeting,
        "meeting",
        status.validate_adjournment,
        form=RescheduleForm,
        get_warning=_start_time_warning,
    ),
    "move-items": GovernanceAction(
        "Move items to another meeting",
        "Items moved to another meeting: {about}.",
        unfinished_business.carry_forward,
        "meeting",
        unfinished_business.validate_carry_forward,
        form=RelistForm,
    ),
    "move-items-to-new": GovernanceAction(
        "Move items to a new meeting",
        "Items moved to a new meeting: {about}.",
        unfinished_business.carry_forward_to_new_meeting,
        "meeting",
        unfinished_business.validate_carry_forward_to_new_meeting,
        form=MeetingDateForm,
        get_warning=_start_time_warning,
    ),
}

ACTIONS = {"meeting": MEETING}
