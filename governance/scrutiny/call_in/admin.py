"""The clerk's screens for call-ins, and their register."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone

from governance.models import Body, CallIn, Decision, Meeting, Person
from governance.scrutiny.call_in import actions as call_in_actions
from governance.scrutiny.call_in import selectors
from governance.states import HAS_MET, CallInState
from governance.ui.base_forms import BaseActionForm, BaseCorrectionForm, ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.fields import DayInput, set_queryset, textarea
from governance.ui.registers import RegisterViewSet

_HEARING_OUTCOMES = (CallInState.UPHELD, CallInState.REFERRED_BACK, CallInState.TO_COUNCIL)


class DateTimeLocalInput(forms.DateTimeInput):
    input_type = "datetime-local"

    def __init__(self) -> None:
        super().__init__(format="%Y-%m-%dT%H:%M")


class CallInForm(BaseActionForm):
    received_at = forms.DateTimeField(widget=DateTimeLocalInput(), label="Date and time received")
    grounds = forms.CharField(widget=textarea(4))
    signatories = forms.ModelMultipleChoiceField(
        Person.objects.none(), label="Signed by", widget=forms.CheckboxSelectMultiple
    )

    def configure(self, about: Decision) -> None:
        if call_in_actions.checks_signatures(about):
            set_queryset(self, "signatories", call_in_actions.eligible_signatories(about, timezone.localdate()))
        else:
            self.fields["signatories"].required = False
            self.fields["signatories"].widget = forms.MultipleHiddenInput()


class AcceptCallInForm(BaseActionForm):
    def configure(self, about: CallIn) -> None:
        self.intro = f"Grounds: {about.grounds}"
        if not call_in_actions.checks_signatures(about.decision):
            self.warning = "Accept it once the team that received it has ruled it valid."
        if defects := call_in_actions.find_defects(about):
            self.warning = (
                f"{' '.join(defects)} If you entered it wrongly, go back and select Correct. Otherwise, reject it."
            )


class CallInOutcomeForm(BaseActionForm):
    state = forms.TypedChoiceField(
        choices=[("", "Choose"), *((state.value, state.label) for state in _HEARING_OUTCOMES)],
        coerce=CallInState,
        label="Outcome",
    )
    heard_at = forms.ModelChoiceField(Meeting.objects.none(), label="Heard at", empty_label="Select a meeting")
    heard_by = forms.ModelChoiceField(Body.objects.none(), label="Heard by", empty_label="Select a board")
    heard_on = forms.DateField(widget=DayInput(), label="Date of their meeting")
    answer = forms.CharField(widget=textarea(3), label="Resolution")

    def configure(self, about: CallIn) -> None:
        met = Meeting.objects.filter(state__in=HAS_MET, starts_at__gte=about.received_at)
        heard = met.filter(body__terms__legal_kind=call_in_actions.HEARING_BODY_KINDS.get(CallInState(about.state)))
        set_queryset(self, "heard_at", heard.select_related("body").distinct())
        external = call_in_actions.get_external_hearers(CallInState(about.state))
        if external:
            set_queryset(self, "heard_by", external)
            self._offer_external_hearing(has_meetings=heard.exists())
            return
        del self.fields["heard_by"]
        del self.fields["heard_on"]
        if not heard.exists():
            self.fields["heard_at"].help_text = (
                f"No meeting {call_in_actions.hearing_body_phrase(about)} has been held since the request was received. Add the meeting, "
                "and the committee if necessary, first."
            )

    def _offer_external_hearing(self, *, has_meetings: bool) -> None:
        if not has_meetings:
            del self.fields["heard_at"]
            return
        self.fields["heard_by"].label = "Or heard by"
        for name in ("heard_at", "heard_by", "heard_on"):
            self.fields[name].required = False


class CorrectCallInForm(BaseCorrectionForm):
    received_at = forms.DateTimeField(widget=DateTimeLocalInput(), label="Date and time received", required=False)
    grounds = forms.CharField(widget=textarea(4))
    signatories = forms.ModelMultipleChoiceField(
        Person.objects.none(), label="Signed by", widget=forms.CheckboxSelectMultiple, required=False
    )
    answer = forms.CharField(widget=textarea(3), label="Wording of the outcome")

    def configure(self, about: CallIn) -> None:
        if not about.answer:
            del self.fields["answer"]
        if about.heard_at:
            self.fields["grounds"].help_text = f"The clerk of the {about.decision.body} can correct this."
            self.fields["answer"].help_text = f"The clerk of the {about.heard_at.body} can correct this."
        super().configure(about)
        # The input has no seconds, and dropping them is not a correction.
        self.initial["received_at"] = about.received_at.replace(second=0, microsecond=0)
        eligible = call_in_actions.eligible_signatories(about.decision, timezone.localdate(about.received_at))
        set_queryset(self, "signatories", eligible | Person.objects.filter(pk__in=about.signatories))
        if not call_in_actions.can_correct_request(about):
            del self.fields["received_at"]
            del self.fields["signatories"]
        elif not call_in_actions.checks_signatures(about.decision):
            del self.fields["signatories"]

    def clean(self) -> dict[str, Any]:
        """Keep the recorded time and signatories unless new ones are given."""
        super().clean()
        for name in ("received_at", "signatories"):
            if name not in self.changed_data or not self.cleaned_data.get(name):
                self.cleaned_data.pop(name, None)
        return self.cleaned_data


class AcceptCallInView(RecordActionView):
    page_title = "Accept call-in"
    form_class = AcceptCallInForm
    action = staticmethod(call_in_actions.accept_call_in)
    validator = staticmethod(call_in_actions.validate_ruling)
    subject = "call_in"
    success_message = "Accepted as valid: {object}."


class RefuseCallInView(RecordActionView):
    page_title = "Reject call-in"
    form_class = ReasonForm
    action = staticmethod(call_in_actions.refuse_call_in)
    validator = staticmethod(call_in_actions.validate_ruling)
    subject = "call_in"
    success_message = "Rejected as invalid: {object}."


class RecordHearingView(RecordActionView):
    page_title = "Record call-in outcome"
    form_class = CallInOutcomeForm
    action = staticmethod(call_in_actions.record_hearing)
    validator = staticmethod(call_in_actions.validate_hearing)
    subject = "call_in"
    success_message = "Outcome recorded: {object}."


class EndCallInView(RecordActionView):
    page_title = "Close without a hearing"
    form_class = ReasonForm
    action = staticmethod(call_in_actions.end_call_in)
    validator = staticmethod(call_in_actions.validate_end)
    subject = "call_in"
    success_message = "Closed without a hearing: {object}."


class CorrectCallInView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectCallInForm
    action = staticmethod(call_in_actions.correct_call_in)
    validator = staticmethod(call_in_actions.validate_correction)
    subject = "call_in"
    success_message = "Correction saved."


class ReceiveCallInView(RecordActionView):
    page_title = "Record call-in"
    form_class = CallInForm
    action = staticmethod(call_in_actions.receive_call_in)
    validator = staticmethod(call_in_actions.validate_request)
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


class CallInRegisterViewSet(RegisterViewSet):
    model = CallIn
    name = "call_ins_register"
    url_prefix = "governance/registers/call-ins"
    menu_label = "Call-ins"
    section = "After a decision"
    intro = "Executive decisions called in for scrutiny. To record a call-in, open the decision."
    export_headings = {
        "decision.title": "Decision",
        "decision.body_name": "Committee or board",
        "received_at": "Received",
        "state": "Status",
        "heard_at": "Heard at",
        "grounds": "Grounds",
        "answer": "Outcome",
    }
    list_filter = ["decision__body", "state"]

    def is_in_use(self) -> bool:
        return selectors.is_in_use(timezone.localdate())

    def get_queryset(self, request: HttpRequest) -> QuerySet[CallIn]:
        return CallIn.objects.select_related("decision__body", "decision__current", "heard_at__body").order_by(
            "-received_at"
        )
