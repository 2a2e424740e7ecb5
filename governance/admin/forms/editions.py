"""Forms for documents and editions."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.text import slugify

from governance.admin.forms.base import ActionModelForm
from governance.admin.forms.fields import DayInput, MeetingChoiceField, set_queryset, textarea
from governance.admin.forms.hidden_content import DraftAttachmentsMixin
from governance.admin.forms.implications import ImplicationReviewMixin
from governance.coproduction import selectors as coproduction_selectors
from governance.models import Body, Document, Edition, Meeting, Route, Submission

PERIOD_HELP_TEXT = "For example, “2026 to 2029”. It forms part of the web address."


class EditionForm(forms.Form):
    """A new edition of a document."""

    document = forms.ModelChoiceField(Document.objects.none(), label="Strategy or plan")
    title = forms.CharField(max_length=255, help_text="As it will appear on the front page.")
    period = forms.CharField(max_length=100, help_text=PERIOD_HELP_TEXT)
    period_ends = forms.DateField(required=False, widget=DayInput(), label="End date")
    copy_current = forms.BooleanField(
        required=False,
        initial=True,
        label="Start from the current edition",
        help_text="Copies the approved text into the new draft, if there is a current edition.",
    )

    def __init__(self, *args: Any, documents: QuerySet[Document], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "document", documents)


def build_review_cycle_field() -> forms.IntegerField:
    return forms.IntegerField(required=False, min_value=1, max_value=600, label="Review cycle", help_text="In months.")


class DocumentForm(forms.Form):
    """A new strategy or plan and, if a period is given, its first draft."""

    title = forms.CharField(max_length=200)
    kind = forms.ChoiceField(choices=Document.Kind, label="Type")
    overseen_by = forms.ModelChoiceField(
        Body.objects.all(), label="Responsible board", help_text="This board’s lead officer writes the drafts."
    )
    period = forms.CharField(
        max_length=100,
        required=False,
        label="Period of the first edition",
        help_text="For example, “2026 to 2029”. Needed to start or import the first draft now.",
    )
    summary = forms.CharField(required=False, widget=textarea(2), help_text="One sentence for the public page.")
    review_months = build_review_cycle_field()
    slug = forms.SlugField(
        max_length=100,
        required=False,
        help_text="The end of the web address, after /strategies/. Leave blank to use the title.",
    )

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if data.get("title") and data.get("slug") == "":
            data["slug"] = slugify(data["title"])[:100]
            if not data["slug"]:
                self.add_error("slug", forms.ValidationError("Enter a slug.", code="required"))
        return data


class AmendDocumentForm(ActionModelForm):
    review_months = build_review_cycle_field()

    class Meta(ActionModelForm.Meta):
        model = Document
        fields = ["title", "overseen_by", "summary", "review_months"]
        labels = {"overseen_by": "Responsible board"}
        help_texts = {"overseen_by": "This board’s lead officer writes future drafts."}


class AmendEditionForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = Edition
        fields = ["title", "period", "period_ends"]


def build_recommendation_field() -> forms.CharField:
    return forms.CharField(
        required=False,
        max_length=5000,
        widget=textarea(3),
        help_text="What each board is asked to agree. It appears on the agenda and is the starting point for the resolution.",
    )


class RouteForm(DraftAttachmentsMixin, ImplicationReviewMixin):
    """The approval route and recommendation for a draft that is being submitted."""

    route = forms.ModelChoiceField(Route.objects.none(), empty_label=None, label="Approval route")
    recommendation = build_recommendation_field()

    def __init__(self, *args: Any, routes: QuerySet[Route], edition: Edition | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "route", routes)
        if edition:
            self.initial.setdefault("recommendation", suggest_recommendation(edition))
            ask_about_groups_not_engaged(self, edition)
            self.ask_if_resubmitting(edition)
            self.ask_about_attachments(edition)


def suggest_recommendation(edition: Edition) -> str:
    """Return the recommendation from the edition's last submission, or a standard one."""
    last = Submission.objects.filter(passage__edition=edition).order_by("pk").last()
    return last.recommendation if last and last.recommendation else f"That “{edition.title}” be approved."


def ask_about_groups_not_engaged(form: forms.BaseForm, edition: Edition) -> None:
    """Add a required reason to a submit form if the draft has yet to engage some stakeholder groups."""
    if groups := coproduction_selectors.groups_not_engaged(edition):
        form.fields["engagement_reason"] = forms.CharField(
            max_length=2000,
            widget=textarea(3),
            label="Reason for submitting before every group has been engaged",
            help_text=f"Not yet engaged: {'; '.join(group.name for group in groups)}. "
            "The board will see your reason. It is published unless the draft is submitted in private.",
            error_messages={"required": "Enter the reason for submitting before these groups have been engaged."},
        )


class SelectMeetingForm(forms.Form):
    """Choose the meeting that will consider an edition."""

    meeting = MeetingChoiceField(Meeting.objects.none(), empty_label=None)

    def __init__(self, *args: Any, meetings: QuerySet[Meeting], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "meeting", meetings)
