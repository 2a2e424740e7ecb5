"""Admin actions for call-ins."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.base_forms import ReasonForm
from governance.admin.scrutiny.call_in.forms import AcceptCallInForm, CallInForm, CallInOutcomeForm, CorrectCallInForm
from governance.scrutiny.actions import call_in

CALL_IN = {
    "accept": GovernanceAction(
        "Accept call-in",
        "Accepted as valid: {about}.",
        call_in.accept_call_in,
        "call_in",
        call_in.validate_ruling,
        form=AcceptCallInForm,
    ),
    "refuse": GovernanceAction(
        "Reject call-in",
        "Rejected as invalid: {about}.",
        call_in.refuse_call_in,
        "call_in",
        call_in.validate_refusal,
        form=ReasonForm,
    ),
    "answer": GovernanceAction(
        "Record call-in outcome",
        "Outcome recorded: {about}.",
        call_in.record_hearing,
        "call_in",
        call_in.validate_hearing,
        form=CallInOutcomeForm,
    ),
    "end": GovernanceAction(
        "Close without a hearing",
        "Closed without a hearing: {about}.",
        call_in.end_call_in,
        "call_in",
        call_in.validate_end,
        form=ReasonForm,
    ),
    "correct": GovernanceAction(
        "Correct",
        "Correction saved.",
        call_in.correct_call_in,
        "call_in",
        call_in.validate_correction,
        form=CorrectCallInForm,
    ),
}

DECISION = {
    "call-in": GovernanceAction(
        "Record call-in",
        "Call-in recorded: {about}.",
        call_in.receive_call_in,
        "decision",
        call_in.validate_request,
        form=CallInForm,
    ),
}

ACTIONS = {"call-in": CALL_IN, "decision": DECISION}
