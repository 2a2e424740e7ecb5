"""Forms for scrutiny questions, responses and follow-up."""

from datetime import date
from typing import Any

from django import forms

from governance.admin.forms.base import BaseActionForm, PrefilledForm
from governance.admin.forms.fields import DayInput, set_queryset, textarea
from governance.models import MeetingAction, PlanAction
from governance.scrutiny.actions import questions


class QuestionForm(BaseActionForm):
    intro = "The question and response will be public, unless the agenda item is exempt."

    text = forms.CharField(widget=textarea(3), label="Question")
    put_to = forms.CharField(max_length=200, help_text="A post or organisation, such as Head of SEND.")
    response = forms.CharField(required=False, widget=textarea(4), label="Response given at the meeting")
    due_on = forms.DateField(
        required=False,
        widget=DayInput(),
        label="Deadline for a written response",
        help_text="Leave this empty if the question was answered at the meeting.",
    )

    def clean_due_on(self) -> date | None:
        due_on: date | None = self.cleaned_data["due_on"]
        response = self.cleaned_data.get("response", "")
        if errors := questions.validate_deadline(agenda_item=self.about, due_on=due_on, response=response):
            raise forms.ValidationError(errors[0], code="deadline")
        return due_on


class ResponseForm(PrefilledForm):
    answer = forms.CharField(widget=textarea(5), label="Response")
    answered_on = forms.DateField(widget=DayInput(), label="Date of response")

    def clean_answered_on(self) -> date:
        answered_on: date = self.cleaned_data["answered_on"]
        if errors := questions.validate_response_date(question=self.about, answered_on=answered_on):
            raise forms.ValidationError(errors[0], code="out_of_range")
        return answered_on


class PlanActionField(forms.ModelChoiceField):
    def label_from_instance(self, action: Any) -> str:
        return f"{action.priority.year.label}, {action.reference}: {action.title}"


class PlanActionForm(BaseActionForm):
    plan_action = PlanActionField(
        PlanAction.objects.none(),
        required=False,
        empty_label="None",
        help_text="An action in a draft plan appears on the public page once the plan is approved.",
    )

    def configure(self, about: MeetingAction) -> None:
        self.initial["plan_action"] = about.scrutiny.plan_action_id if hasattr(about, "scrutiny") else None
        choices = PlanAction.objects.filter(is_removed=False).select_related("priority__year")
        set_queryset(self, "plan_action", choices.order_by("-priority__year__start_year", "priority__number", "number"))
