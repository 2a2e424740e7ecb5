"""Admin actions for call-ins."""

from governance.admin.action_views.base import Actions, RecordActionView
from governance.admin.base_forms import ReasonForm
from governance.admin.scrutiny.call_in.forms import AcceptCallInForm, CallInForm, CallInOutcomeForm, CorrectCallInForm
from governance.scrutiny.actions import call_in


class AcceptCallInView(RecordActionView):
    page_title = "Accept call-in"
    form_class = AcceptCallInForm
    action = staticmethod(call_in.accept_call_in)
    validator = staticmethod(call_in.validate_ruling)
    subject = "call_in"
    success_message = "Accepted as valid: {object}."


class RefuseCallInView(RecordActionView):
    page_title = "Reject call-in"
    form_class = ReasonForm
    action = staticmethod(call_in.refuse_call_in)
    validator = staticmethod(call_in.validate_refusal)
    subject = "call_in"
    success_message = "Rejected as invalid: {object}."


class RecordHearingView(RecordActionView):
    page_title = "Record call-in outcome"
    form_class = CallInOutcomeForm
    action = staticmethod(call_in.record_hearing)
    validator = staticmethod(call_in.validate_hearing)
    subject = "call_in"
    success_message = "Outcome recorded: {object}."


class EndCallInView(RecordActionView):
    page_title = "Close without a hearing"
    form_class = ReasonForm
    action = staticmethod(call_in.end_call_in)
    validator = staticmethod(call_in.validate_end)
    subject = "call_in"
    success_message = "Closed without a hearing: {object}."


class CorrectCallInView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectCallInForm
    action = staticmethod(call_in.correct_call_in)
    validator = staticmethod(call_in.validate_correction)
    subject = "call_in"
    success_message = "Correction saved."


class ReceiveCallInView(RecordActionView):
    page_title = "Record call-in"
    form_class = CallInForm
    action = staticmethod(call_in.receive_call_in)
    validator = staticmethod(call_in.validate_request)
    success_message = "Call-in recorded: {object}."


ACTIONS: Actions = {
    "call-in": {
        "accept": AcceptCallInView,
        "refuse": RefuseCallInView,
        "answer": RecordHearingView,
        "end": EndCallInView,
        "correct": CorrectCallInView,
    },
    "decision": {"call-in": ReceiveCallInView},
}
