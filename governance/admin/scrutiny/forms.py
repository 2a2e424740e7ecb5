"""Forms for scrutiny questions, recommendations, responses and follow-up."""

from datetime import date

from django import forms
from django.utils import timezone

from governance.admin.base_forms import ActionModelForm, BaseActionForm, BaseCorrectionForm, PrefilledForm
from governance.admin.fields import DayInput, PlanActionField, raise_errors, set_queryset, textarea
from governance.models import AgendaItem, Body, MeetingAction, Terms
from governance.scrutiny.actions import questions, recommendations

PUBLIC_UNLESS_EXEMPT = "This will be public, unless the agenda item is exempt."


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


class RecommendForm(BaseActionForm):
    intro = "Send the recommendation to the executive first. Recording it here does not email it."

    to = forms.ModelChoiceField(Body.objects.none(), empty_label=None)
    text = forms.CharField(widget=textarea(3), label="Recommendation", help_text=PUBLIC_UNLESS_EXEMPT)
    received_on = forms.DateField(
        widget=DayInput(), label="Received on", help_text="A response is due within two months of this date."
    )

    def configure(self, about: AgendaItem) -> None:
        answering = Terms.objects.on(timezone.localdate()).filter(legal_kind__in=recommendations.RESPONDING_KINDS)
        set_queryset(self, "to", Body.objects.filter(terms__in=answering).distinct())


class AnswerRecommendationForm(PrefilledForm):
    answer = forms.CharField(widget=textarea(4), label="Response", help_text=PUBLIC_UNLESS_EXEMPT)
    answered_on = forms.DateField(widget=DayInput(), label="Date of response")

    def current_state(self) -> str:
        return str(self.about.answer)


class CorrectResponseForm(BaseCorrectionForm, AnswerRecommendationForm):
    """For a responder, who may have no access to the Governance section."""
