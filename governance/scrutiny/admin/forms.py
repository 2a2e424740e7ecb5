"""Forms for scrutiny questions, recommendations, responses and follow-up."""

from datetime import date
from typing import Any

from django import forms
from django.conf import settings
from django.core.files import File
from django.utils import timezone
from django.utils.html import format_html
from django.utils.text import get_text_list

from governance.core import permissions
from governance.models import AgendaItem, Body, MeetingAction
from governance.scrutiny import emails
from governance.scrutiny.actions import questions, recommendations
from governance.ui.base_forms import ActionModelForm, BaseActionForm, BaseCorrectionForm, PrefilledForm
from governance.ui.fields import DayInput, PlanActionField, build_file_field, raise_errors, set_queryset, textarea
from governance.ui.repeats import RepeatCheckForm, find_similar
from signpost.hidden_content.check import check_file
from signpost.hidden_content.forms import HiddenContentMixin

PUBLIC_UNLESS_EXEMPT = "This will be public, unless the agenda item is exempt."
RECEIVED_ON_HELP_TEXT = "A response is due within two months of this date."


class QuestionForm(RepeatCheckForm, ActionModelForm):
    intro = "The question and response will be public, unless the agenda item is exempt."

    put_to = forms.CharField(max_length=200, help_text="A post or organisation, such as Head of SEND.")
    response = forms.CharField(required=False, widget=textarea(4), label="Response given at the meeting")

    class Meta(ActionModelForm.Meta):
        model = MeetingAction
        fields = ["text", "put_to", "response", "due_on"]
        labels = {"text": "Question", "due_on": "Deadline for a written response"}
        help_texts = {"due_on": "Leave this empty if the question was answered at the meeting."}

    def find_repeat(self, values: dict[str, Any]) -> Any:
        return find_similar(self.about.agenda_item.actions.all(), "text", values["text"])

    def clean_due_on(self) -> date | None:
        due_on: date | None = self.cleaned_data["due_on"]
        item = self.about.agenda_item
        response = self.cleaned_data.get("response", "")
        raise_errors(questions.validate_deadline(agenda_item=item, due_on=due_on, response=response), code="deadline")
        return due_on


class ResponseForm(PrefilledForm):
    answer = forms.CharField(widget=textarea(5), label="Response", help_text=PUBLIC_UNLESS_EXEMPT)
    answered_on = forms.DateField(widget=DayInput(), label="Date of response")

    def clean_answered_on(self) -> date:
        answered_on: date = self.cleaned_data["answered_on"]
        raise_errors(
            questions.validate_response_date(question=self.about, answered_on=answered_on), code="out_of_range"
        )
        return answered_on


class ReportBackForm(PrefilledForm):
    report_back_on = forms.DateField(
        required=False,
        widget=DayInput(),
        label="Date to report back",
        help_text="The recommendation returns to the agenda of the first meeting on or after this date, even if the "
        "board has closed it. Leave this empty if no update is needed.",
    )

    def clean_report_back_on(self) -> date | None:
        report_back_on: date | None = self.cleaned_data["report_back_on"]
        raise_errors(recommendations.validate_report_back_date(report_back_on), code="date_in_past")
        return report_back_on


class PlanActionForm(BaseActionForm):
    plan_action = PlanActionField(
        help_text="An action in a draft plan appears on the public page once the plan is approved.",
    )

    def configure(self, about: MeetingAction) -> None:
        self.initial["plan_action"] = about.scrutiny.plan_action_id if hasattr(about, "scrutiny") else None


class RecommendForm(RepeatCheckForm):
    to = forms.ModelChoiceField(Body.objects.none(), empty_label="Select who must respond")
    text = forms.CharField(widget=textarea(3), label="Recommendation", help_text=PUBLIC_UNLESS_EXEMPT)
    received_on = forms.DateField(widget=DayInput(), label="Received on", help_text=RECEIVED_ON_HELP_TEXT)

    def configure(self, about: AgendaItem) -> None:
        executives = recommendations.list_executives()
        set_queryset(self, "to", executives)
        if len(executives) == 1:
            self.fields["to"].initial = executives[0].pk
        if not executives:
            self.warning = "Ask the clerk to add the Cabinet or Cabinet Member under Committees and boards first."
        elif not settings.CAN_SEND_EMAIL:
            self.warning = "This site cannot send email, so send the recommendation yourself."
        elif unreachable := [body for body in executives if not emails.can_email_executive(body)]:
            names = get_text_list([f"the {body}" for body in unreachable])
            self.warning = f"There is no email address for {names}, so send them any recommendation yourself."
        else:
            self.intro = "Signpost will email the executive to ask for a response."

    def find_repeat(self, values: dict[str, Any]) -> Any:
        return find_similar(self.about.actions.filter(asked_of=values["to"]), "text", values["text"])


class ResponseFieldsMixin(HiddenContentMixin, BaseActionForm):
    """The fields of a response. A form that keeps `outcome`, as for a recommendation, also gets an attachment."""

    hidden_content_advice = "Choose a clean copy, or tick the box if anyone may read all of it."

    outcome = forms.ChoiceField(
        choices=[("", "Select an outcome"), *MeetingAction.Outcome.choices],
        error_messages={"required": "Select accepted, partly accepted or rejected."},
    )
    answer = forms.CharField(widget=textarea(6), label="Response", help_text=PUBLIC_UNLESS_EXEMPT)
    answered_on = forms.DateField(widget=DayInput(), label="Date of response")

    def configure(self, about: MeetingAction) -> None:
        super().configure(about)
        if "outcome" not in self.fields:
            return
        # A response that was recorded before outcomes were asked for has none.
        if about.answered_on and not about.outcome:
            self.fields["outcome"].required = False
        self.fields["attachment"] = build_file_field(
            required=False, help_text=f"Optional, such as a letter. {PUBLIC_UNLESS_EXEMPT}"
        )
        current = about.attachments.filter(is_removed=False).select_related("file").first()
        self.also_shown = {"attachment": current.pk if current else None}
        if current:
            self.fields["attachment"].help_text = format_html(
                "A new file replaces “{}”. {}", current.file, PUBLIC_UNLESS_EXEMPT
            )
            if isinstance(self, BaseCorrectionForm):
                self.fields["remove_attachment"] = forms.BooleanField(required=False, label="Take down the attachment")
        self._check_hidden_content()

    def _check_hidden_content(self) -> None:
        try:
            upload = self.fields["attachment"].clean(self["attachment"].data)
        except forms.ValidationError:
            return
        if upload and not recommendations.validate_upload(upload):
            self.ask_about_hidden_content([check_file(upload.name, recommendations.read_upload(upload))])

    def clean_outcome(self) -> str:
        return str(self.cleaned_data["outcome"] or self.about.outcome)

    def clean_answered_on(self) -> date:
        answered_on: date = self.cleaned_data["answered_on"]
        errors = recommendations.validate_response_date(action=self.about, answered_on=answered_on)
        raise_errors(errors, code="date_out_of_range")
        return answered_on

    def clean_attachment(self) -> File | None:
        upload: File | None = self.cleaned_data["attachment"]
        if upload:
            raise_errors(recommendations.validate_upload(upload), code="invalid_file")
        return upload

    def clean(self) -> dict[str, Any]:
        super().clean()
        # A browser empties the file input when it shows the errors.
        if self.errors and self.cleaned_data.get("attachment"):
            message = "Choose the file again. It has not been saved."
            self.add_error("attachment", forms.ValidationError(message, code="choose_again"))
        return self.cleaned_data


class AnswerRecommendationForm(ResponseFieldsMixin, PrefilledForm):
    intro_template = "governance/admin/scrutiny/_recommendation.html"

    def configure(self, about: MeetingAction) -> None:
        super().configure(about)
        if about.answered_on:
            self.warning = "A response has already been recorded. Saving this form corrects it."
        elif self._is_own_response():
            self.suggest("answered_on", timezone.localdate())

    def _is_own_response(self) -> bool:
        """Return False for an officer who is copying in a response, which may have an earlier date."""
        if self.request is None or self.about.asked_of is None:
            return False
        responders = permissions.get_responders(self.about.asked_of, timezone.localdate())
        return responders.filter(user=self.request.user).exists()


class CorrectResponseForm(ResponseFieldsMixin, BaseCorrectionForm):
    """For a responder, who may have no access to the Governance section."""
