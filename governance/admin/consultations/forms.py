"""Forms for running a consultation and moderating its comments."""

from typing import Any

from django import forms
from django.db.models import QuerySet

from governance.admin.forms.fields import DayInput, textarea
from governance.consultations.actions import comments, consultations
from governance.models import Consultation, ConsultationComment, Edition, FeedbackTheme

Status = ConsultationComment.Status


class ConsultationForm(forms.Form):
    title = forms.CharField(max_length=200)
    introduction = forms.CharField(widget=textarea(5), help_text="Tell the public what you are asking about and why.")
    opens_on = forms.DateField(label="Opening date", widget=DayInput())
    closes_on = forms.DateField(
        label="Closing date", widget=DayInput(), help_text="People can comment until the end of this day."
    )

    def __init__(self, *args: Any, consultation: Consultation | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.consultation = consultation
        if consultation:
            self.initial = {name: getattr(consultation, name) for name in self.fields}

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        edition = self.consultation.edition if self.consultation else data.get("edition")
        if edition and "opens_on" in data and "closes_on" in data:
            errors = consultations.validate_dates(
                edition=edition, opens_on=data["opens_on"], closes_on=data["closes_on"], consultation=self.consultation
            )
            for name, error in errors.items():
                self.add_error(name, error)
        return data


class NewConsultationForm(ConsultationForm):
    intro = (
        "This saves a fixed copy of the draft as it is now. Anyone can read that copy from the opening date. "
        "Later edits to the draft do not change it."
    )
    field_order = ["edition"]
    edition = forms.ModelChoiceField(Edition.objects.none(), label="Draft", empty_label="Select a draft")

    def __init__(self, *args: Any, editions: QuerySet[Edition], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["edition"].queryset = editions  # type: ignore[attr-defined]  # a ModelChoiceField


class CancelForm(forms.Form):
    intro = "The consultation and its copy of the draft will be removed from the public site. You cannot undo this."
    reason = forms.CharField(widget=textarea(3))


class ResultsForm(forms.Form):
    intro = (
        "The results page shows this summary, the number of comments, the approved comments, "
        "and each tagged theme that has a response."
    )
    results = forms.CharField(
        label="Summary of results", widget=textarea(8), help_text="Say what people told you and what happens next."
    )


class ReferForm(forms.Form):
    intro = (
        "Do this if someone may be in danger. The moderators get a safeguarding alert. "
        "Officers and the public cannot read the comment until a moderator releases it."
    )


class ModerationForm(forms.Form):
    status = forms.ChoiceField(
        label="Decision",
        widget=forms.RadioSelect,
        choices=[(Status.APPROVED, "Publish with the results"), (Status.REJECTED, "Do not publish")],
        error_messages={"required": "Select whether to publish the comment."},
    )
    public_text = forms.CharField(
        label="Text to publish",
        required=False,
        widget=textarea(6),
        help_text="Remove names and anything else that could identify someone.",
    )
    rejection_reason = forms.ChoiceField(
        label="Reason for not publishing",
        required=False,
        choices=[("", "Not applicable"), *ConsultationComment.RejectionReason.choices],
    )
    themes = forms.ModelMultipleChoiceField(
        FeedbackTheme.objects.none(), required=False, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, *args: Any, comment: ConsultationComment, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        themes = comment.consultation.edition.feedback_themes.filter(is_removed=False)
        self.fields["themes"].queryset = themes  # type: ignore[attr-defined]  # a ModelMultipleChoiceField
        if not themes:
            self.fields["themes"].widget = forms.MultipleHiddenInput()
        self.initial = {
            "status": comment.status,
            "public_text": comment.text if comment.status == Status.PENDING else comment.public_text,
            "rejection_reason": comment.rejection_reason,
            "themes": list(comment.themes.all()),
        }

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if data.get("status") == Status.APPROVED and "public_text" in data:
            for error in comments.validate_public_text(public_text=data["public_text"]):
                self.add_error("public_text", error)
        if data.get("status") == Status.REJECTED and not data.get("rejection_reason"):
            self.add_error(
                "rejection_reason",
                forms.ValidationError("Select a reason for not publishing the comment.", code="required"),
            )
        return data
