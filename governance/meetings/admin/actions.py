"""Admin actions for scheduling and running meetings."""

from functools import partial
from typing import Any

from governance.decisions.actions import ask_chair, meeting_dates
from governance.meetings.actions import status, unfinished_business
from governance.meetings.admin.forms import AmendMeetingForm, MeetingDateForm, RelistForm, RescheduleForm
from governance.rules import dates
from governance.states import MeetingState
from governance.ui.base_forms import ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView


class _StartTimeView(RecordActionView):
    """A form with a start time. The message warns if the clocks going back make it ambiguous."""

    def run(self, **values: Any) -> Any:
        self.success_message += dates.ambiguous_time_warning(values["starts_at"])
        return super().run(**values)


class CorrectMeetingView(_StartTimeView):
    page_title = "Correct"
    form_class = AmendMeetingForm
    action = staticmethod(meeting_dates.correct_meeting)
    validator = staticmethod(meeting_dates.validate_meeting_correction)
    success_message = "Meeting corrected."


class AskChairView(RecordActionView):
    page_title = "Email chair now"
    action = staticmethod(ask_chair.request_now)
    validator = staticmethod(ask_chair.validate_request_now)
    success_message = "The chair has been asked to confirm the decisions."


class PostponeMeetingView(_StartTimeView):
    page_title = "Postpone meeting"
    form_class = RescheduleForm
    action = staticmethod(status.postpone_meeting)
    validator = staticmethod(status.validate_postponement)
    success_message = "Meeting postponed: {object}."


class CancelMeetingView(RecordActionView):
    page_title = "Cancel meeting"
    form_class = ReasonForm
    action = staticmethod(status.cancel_meeting)
    validator = staticmethod(partial(status.validate_call_off, state=MeetingState.CANCELLED))
    success_message = "Cancelled: {object}."


class MarkInquorateView(RecordActionView):
    page_title = "Record as inquorate"
    form_class = ReasonForm
    action = staticmethod(status.mark_inquorate)
    validator = staticmethod(partial(status.validate_call_off, state=MeetingState.INQUORATE))
    success_message = "Recorded as inquorate: {object}."


class UndoHoldView(RecordActionView):
    page_title = "Mark as not held"
    form_class = ReasonForm
    action = staticmethod(status.undo_hold)
    validator = staticmethod(status.validate_undo_hold)
    success_message = "Marked as not held: {object}."


class AdjournMeetingView(_StartTimeView):
    page_title = "Adjourn meeting"
    form_class = RescheduleForm
    action = staticmethod(status.adjourn_meeting)
    validator = staticmethod(status.validate_adjournment)
    success_message = "Meeting adjourned: {object}."


class CarryForwardView(RecordActionView):
    page_title = "Move items to another meeting"
    form_class = RelistForm
    action = staticmethod(unfinished_business.carry_forward)
    validator = staticmethod(unfinished_business.validate_carry_forward)
    success_message = "Items moved to another meeting: {object}."


class CarryForwardToNewMeetingView(_StartTimeView):
    page_title = "Move items to a new meeting"
    form_class = MeetingDateForm
    action = staticmethod(unfinished_business.carry_forward_to_new_meeting)
    validator = staticmethod(unfinished_business.validate_carry_forward_to_new_meeting)
    success_message = "Items moved to a new meeting: {object}."


ACTIONS: Actions = {
    "meeting": {
        "edit": CorrectMeetingView,
        "ask-chair": AskChairView,
        "postpone": PostponeMeetingView,
        "cancel": CancelMeetingView,
        "inquorate": MarkInquorateView,
        "not-held": UndoHoldView,
        "adjourn": AdjournMeetingView,
        "move-items": CarryForwardView,
        "move-items-to-new": CarryForwardToNewMeetingView,
    }
}
