"""Forms for documents and their editions."""

from collections.abc import Iterable
from typing import Any

from django import forms
from django.core.validators import MaxLengthValidator
from django.utils import timezone
from django.utils.text import slugify

from governance.documents.actions.editions import get_page_models
from governance.documents.approval_status import BEGUN
from governance.documents.drafting import actions, permissions
from governance.documents.pages import GovernedPage
from governance.documents.renaming import remove_years, suggest_details
from governance.models import Body, Document, Edition
from governance.models.hiding.reader import redacted_rows_filter
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from governance.ui.fields import DayInput, set_choices, set_queryset, textarea
from signpost.forms.choices import offer_valid_choices

PERIOD_HELP_TEXT = "For example, “2026 to 2029”. It forms part of the web address."


def build_review_cycle_field() -> forms.IntegerField:
    return forms.IntegerField(required=False, min_value=1, max_value=600, label="Review cycle", help_text="In months.")


class _DocumentChoiceField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Any) -> str:
        return f"New version of {obj}"


def _build_suggestions(documents: Iterable[Document]) -> dict[str, dict[str, str]]:
    """Map each document's ID to a title and period that follow its last approved edition."""
    approved = Edition.objects.filter(document__in=documents, state__in=BEGUN).exclude(redacted_rows_filter("edition"))
    latest = {edition.document_id: edition for edition in approved.select_related("document").order_by("pk")}
    return {str(pk): suggest_details(edition, timezone.localdate()) for pk, edition in latest.items()}


class StartDraftForm(forms.Form):
    """A new edition of a document or, if none is chosen, a new document and its first draft."""

    DOCUMENT_FIELDS = ("kind", "overseen_by", "review_months", "summary", "slug")

    document = _DocumentChoiceField(
        Document.objects.none(), required=False, label="Strategy or plan", empty_label="New document"
    )
    title = forms.CharField(max_length=255, help_text="As it will appear on the front page.")
    period = forms.CharField(max_length=100, help_text=PERIOD_HELP_TEXT)
    kind = forms.ChoiceField(choices=Document.Kind, label="Type")
    overseen_by = forms.ModelChoiceField(
        Body.objects.all(), label="Responsible board", help_text="This board’s lead officer submits the draft."
    )
    review_months = build_review_cycle_field()
    copy_current = forms.BooleanField(
        required=False,
        initial=True,
        label="Start from the current version",
        help_text="Copies its approved text, and any key findings or judgements, into the new draft.",
    )
    period_ends = forms.DateField(required=False, widget=DayInput(), label="End date")
    summary = forms.CharField(required=False, widget=textarea(2), help_text="One sentence for the public page.")
    slug = forms.SlugField(
        label="Web address",
        max_length=100,
        required=False,
        help_text="The end of the web address, after /strategies/. Leave blank to use the title.",
    )

    def __init__(self, *args: Any, user: Any, page: GovernedPage | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.page = page
        documents = permissions.get_readable_documents(user)
        kinds = Document.Kind.values
        boards = permissions.get_led_bodies(user)
        is_lead = bool(boards)
        if not is_lead:
            kinds = list(get_page_models())
            boards = permissions.get_led_bodies()
            set_queryset(self, "overseen_by", boards)
        if len(boards) == 1:
            self.fields["overseen_by"].initial = boards[0].pk
        if page:
            kinds = [page.document_kind]
            self.fields["title"].initial = page.draft_title
        documents = documents.filter(kind__in=kinds)
        self.document_ids = [str(document.pk) for document in documents]
        self.suggestions = _build_suggestions(list(documents))
        for name, value in self.suggestions.get(str(self.initial.get("document")), {}).items():
            self.fields[name].initial = value
        set_queryset(self, "document", documents)
        errors = actions.validate_boards(user=user, bodies=Body.objects.all())
        offer_valid_choices(self, "overseen_by", lambda body: errors[body.pk])
        offer_valid_choices(self, "document", lambda document: errors[document.overseen_by_id])
        set_choices(self, "kind", [(kind, label) for kind, label in Document.Kind.choices if kind in kinds])

        if self.data.get("document"):
            for name in self.DOCUMENT_FIELDS:
                self.fields[name].required = False
            return
        self.fields["title"].validators.append(MaxLengthValidator(200))
        if is_lead and not page and "from-word" not in self.data:
            # Some documents, such as the annual report, get their drafts from another screen.
            self.fields["period"].required = False
            self.fields[
                "period"
            ].help_text = f"{PERIOD_HELP_TEXT} For a new document, leave it blank if you do not want a draft yet."

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if not self.data.get("document") and data.get("title") and data.get("slug") == "":
            data["slug"] = slugify(data["title"])[:100]
            if not data["slug"]:
                self.add_error("slug", forms.ValidationError("Enter a web address.", code="required"))
        return data


class AmendDocumentForm(ActionModelForm):
    review_months = build_review_cycle_field()

    class Meta(ActionModelForm.Meta):
        model = Document
        fields = ["title", "overseen_by", "summary", "review_months"]
        labels = {"overseen_by": "Responsible board"}
        help_texts = {"overseen_by": "This board’s lead officer writes future drafts."}


class RenameDocumentForm(BaseActionForm):
    title = forms.CharField(
        max_length=200, label="Name of the series", help_text="It covers every version, so leave out the years."
    )
    slug = forms.SlugField(
        max_length=100,
        label="Web address",
        help_text="The end of the web address, after /strategies/. Links to the old address will lead to this one.",
    )

    def configure(self, about: Edition) -> None:
        document = about.document
        self.intro = f"At present the series is called “{document}”, at {document.get_absolute_url()}."
        name = remove_years(about.title)
        self.suggest("title", name)
        self.suggest("slug", slugify(name)[:100] or document.slug)


class KeepNameForm(BaseActionForm):
    def configure(self, about: Edition) -> None:
        self.intro = f"The series will still be called “{about.document}”. You can rename it later."


class AmendEditionForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = Edition
        fields = ["title", "period", "period_ends"]


class ReviewForm(BaseActionForm):
    review_by = forms.DateField(widget=DayInput(), label="Next review date")

    def configure(self, about: Edition) -> None:
        self.initial.setdefault("review_by", about.review_due_on)


class EndReviewForm(BaseActionForm):
    intro = "If changes are needed, start a new version instead. The review ends when that version takes effect."
    reason = forms.CharField(widget=textarea(3), label="Review findings")
    review_by = forms.DateField(widget=DayInput(), label="Next review date")


class ReturnToEditorForm(BaseActionForm):
    intro = (
        "Its editors get an email, and a task until they send it back. Your note is added to the draft as a comment."
    )
    note = forms.CharField(widget=textarea(5), label="What needs to change")
