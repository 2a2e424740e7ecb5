"""Forms for documents and their editions."""

from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils.text import slugify

from governance.admin.base_forms import ActionModelForm, BaseActionForm
from governance.admin.fields import DayInput, set_queryset, textarea
from governance.models import Body, Document, Edition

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


class ReviewForm(BaseActionForm):
    review_by = forms.DateField(widget=DayInput(), label="Next review date")

    def configure(self, about: Edition) -> None:
        self.initial.setdefault("review_by", about.review_due_on)


class EndReviewForm(BaseActionForm):
    intro = "If changes are needed, start a new edition instead. The review ends when that edition takes effect."
    reason = forms.CharField(widget=textarea(3), label="Review findings")
    review_by = forms.DateField(widget=DayInput(), label="Next review date")
