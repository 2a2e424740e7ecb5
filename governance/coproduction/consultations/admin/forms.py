"""Forms for running a consultation and moderating its comments."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils import timezone

from governance.coproduction.admin.forms import ask_who_took_part
from governance.coproduction.consultations import topics
from governance.coproduction.consultations.actions import comments, consultations
from governance.documents.admin.hidden_content import DraftAttachmentsMixin
from governance.models import Appointment, Consultation, ConsultationComment, Edition, FeedbackTheme, Person, Post
from governance.ui.base import get_current_person
from governance.ui.base_forms import ActionModelForm, BaseActionForm, PrefilledForm, ReasonForm
from governance.ui.fields import set_queryset, textarea
from signpost.forms.choices import offer_valid_choices

Status = ConsultationComment.Status


def get_drafts_led_by(person: Person | None) -> QuerySet[Edition]:
    posts = Appointment.objects.on(timezone.localdate()).filter(person=person, post=Post.LEAD_OFFICER)
    return Edition.objects.filter(
        state__in=consultations.DRAFT_STATES, page__isnull=False, document__overseen_by__in=posts.values("body")
    )


def _get_topic_choices() -> list[tuple[str, str]]:
    return [(topic.code, topic.name) for topic in topics.list_topics()]


class ConsultationForm(ActionModelForm):
    topic_codes = forms.MultipleChoiceField(
        label="Topics",
        choices=_get_topic_choices,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="While it is open, the consultation appears on the home page, and on the guides for these topics.",
    )

    class Meta(ActionModelForm.Meta):
        model = Consultation
        fields = ["title", "introduction", "opens_on", "closes_on"]
        widgets = {"introduction": textarea(5)}
        help_texts = {
            "introduction": "Tell the public what you are asking about and why.",
            "closes_on": "People can comment until the end of this day.",
        }

    def configure(self, about: Consultation) -> None:
        self.initial["topic_codes"] = [topic.code for topic in topics.find_topics(about.topic_codes)]

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        saved = self.about if self.about.pk else None
        edition = saved.edition if saved else data.get("edition")
        if edition and "opens_on" in data and "closes_on" in data:
            errors = consultations.validate_dates(
                edition=edition, opens_on=data["opens_on"], closes_on=data["closes_on"], consultation=saved
            )
            for name, error in errors.items():
                self.add_error(name, error)
        return data


class NewConsultationForm(DraftAttachmentsMixin, ConsultationForm):
    intro = (
        "This saves a fixed copy of the draft as it is now. Anyone can read that copy from the opening date. "
        "Later edits to the draft do not change it."
    )
    field_order = ["edition"]
    edition = forms.ModelChoiceField(Edition.objects.none(), label="Draft", empty_label="Select a draft")

    class Meta(ConsultationForm.Meta):
        fields = [*ConsultationForm.Meta.fields, "asks_agreement"]

    def configure(self, about: Consultation) -> None:
        drafts = get_drafts_led_by(get_current_person(self.request))
        errors = consultations.validate_each_not_exempt(list(drafts))
        set_queryset(self, "edition", drafts)
        offer_valid_choices(self, "edition", lambda draft: errors.get(draft, []))
        self.fields["edition"].initial = self.request.GET.get("edition")
        self.initial["opens_on"] = timezone.localdate()
        self.ask_about_selected_draft()


class CancelForm(ReasonForm):
    intro = "The consultation and its copy of the draft will be removed from the public site. You cannot undo this."


class ResultsForm(PrefilledForm):
    intro = (
        "The results page shows this summary, the counts for each group, the approved comments, "
        "and the answers linked to them."
    )
    results = forms.CharField(
        label="Summary of results", widget=textarea(8), help_text="Say what people told you and what happens next."
    )

    def configure(self, about: Consultation) -> None:
        super().configure(about)
        ask_who_took_part(self, about)


class ReferForm(BaseActionForm):
    intro = (
        "Do this if someone may be in danger. The moderators get a safeguarding alert. "
        "Officers and the public cannot read the comment until a moderator releases it."
    )


class _ThemesField(forms.ModelMultipleChoiceField):
    def label_from_instance(self, theme: FeedbackTheme) -> str:
        return f"{theme} (not published, so the writer cannot read it yet)" if theme.is_private else str(theme)


class ModerationForm(BaseActionForm):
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
    themes = _ThemesField(
        FeedbackTheme.objects.none(),
        required=False,
        label="Answer to this comment",
        help_text="Select one at most.",
        widget=forms.CheckboxSelectMultiple,
    )

    def configure(self, about: ConsultationComment) -> None:
        themes = about.consultation.edition.feedback_themes.filter(is_removed=False)
        set_queryset(self, "themes", themes)
        if not themes:
            self.fields["themes"].widget = forms.MultipleHiddenInput()
        self.initial = {
            "status": about.status,
            "public_text": about.text if about.status == Status.PENDING else about.public_text,
            "rejection_reason": about.rejection_reason,
            "themes": list(about.themes.all()),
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
