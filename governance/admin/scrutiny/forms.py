"""Forms for scrutiny questions, responses and follow-up."""

from datetime import date

from django import forms

from governance.admin.forms.base import ActionModelForm, BaseActionForm, PrefilledForm
from governance.admin.forms.fields import DayInput, PlanActionField, raise_errors, textarea
from governance.models import MeetingAction
from governance.scrutiny.actions import questions


class QuestionForm(ActionModelForm):
    intro = "The question and response will be public, unless the agenda item is exempt."

    put_to = forms.CharField(max_length=200, help_text="A post or organisation, such as Head of SEND.")
    response = forms.CharField(required=False, widget=textarea(4), label="Response given at the meeting")

    class Meta(ActionModelForm.Meta):
        model = MeetingAction
        fields = ["text", "put_to", "response", "due_on"]
        labels = {"text": "Question", "due_on": "Deadline for a written response"}
        help_texts = {"due_on": "Leave this empty if the question was answered at the meeting."}

    def clean_due_on(self) -> date | None:
        due_on: date | None = self.cleaned_data["due_on"]
        item, response = self.about.agenda_item, self.cleaned_data.get("response", "")
        raise_errors(questions.validate_deadline(agenda_item=item, due_on=due_on, response=response), code="deadline")
        return due_on


class ResponseForm(PrefilledForm):
    answer = forms.CharField(widget=textarea(5), label="Response")
    answered_on = forms.DateField(widget=DayInput(), label="Date of response")

    def clean_answered_on(self) -> date:
        answered_on: date = self.cleaned_data["answered_on"]
        raise_errors(
            questions.validate_response_date(question=self.about, answered_on=answered_on), code="out_of_range"
        )
        return answered_on


class PlanActionForm(BaseActionForm):
    plan_action = PlanActionField(
        help_text="An action in a draft plan appears on the public page once the plan is approved.",
    )

    def configure(self, about: MeetingAction) -> None:
        self.initial["plan_action"] = about.scrutiny.plan_action_id if hasattr(about, "scrutiny") else None
