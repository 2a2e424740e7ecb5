"""Forms for a document that is already in force."""

from typing import Any

from django import forms
from django.core.files.uploadedfile import UploadedFile
from django.core.validators import URLValidator
from django.utils.text import slugify

from governance.approvals.prior_approvals import actions, permissions, selectors, validators
from governance.core.files.actions import validate_file
from governance.core.redaction.permissions import can_open_files
from governance.meetings.packs.content import get_extension
from governance.meetings.packs.file_warnings import check_stored_file
from governance.models import Body, Document, Edition, Person, PriorApproval
from governance.ui.base_forms import BaseActionForm, BaseCorrectionForm, ReasonForm
from governance.ui.fields import DayInput, DocumentField, set_queryset
from signpost.hidden_content.check import check_file
from signpost.hidden_content.forms import HiddenContentMixin

# Signpost writes the other types from the Local Offer's own data.
_KINDS = [choice for choice in Document.Kind.choices if choice[0] not in Document.LOCAL_OFFER_KINDS]


def _read(upload: UploadedFile) -> bytes:
    data: bytes = upload.read()
    upload.seek(0)
    return data


class _FileField(DocumentField):
    widget = forms.FileInput({"accept": ",".join(validators.EXTENSIONS)})

    def run_validators(self, value: Any) -> None:
        super().run_validators(value)
        if not value:
            return
        if errors := validators.validate_file_name(value.name) or validate_file(name=value.name, data=_read(value)):
            raise forms.ValidationError(errors[0], code="invalid_file")


class DetailsForm(HiddenContentMixin, BaseActionForm):
    button = "Send for checking"
    hidden_content_advice = "Choose a clean copy. If anyone may read all of it, choose the file again and tick the box."

    title = forms.CharField(max_length=200, help_text="Leave out the years, for example “SEND strategy”.")
    file = _FileField(label="PDF or Word file", help_text="The approved version. The public will download this file.")
    period = forms.CharField(max_length=90, help_text="For example, “2023 to 2026”.")
    period_starts = forms.DateField(
        required=False, widget=DayInput(), label="Start date", help_text="Needed for an action plan."
    )
    period_ends = forms.DateField(
        required=False, widget=DayInput(), label="End date", help_text="Needed for an action plan."
    )
    review_by = forms.DateField(widget=DayInput(), label="Review date")
    approved_by = forms.CharField(
        max_length=200, help_text="For example, “Cabinet” or “the Health and Wellbeing Board”."
    )
    approved_on = forms.DateField(widget=DayInput(), label="Date approved")
    source_url = forms.URLField(
        required=False,
        max_length=500,
        assume_scheme="https",
        validators=[URLValidator(["http", "https"])],
        label="Link to the minutes",
        help_text="Leave blank only if the minutes are not published.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        try:
            upload = self.fields["file"].clean(self["file"].data)
        except forms.ValidationError:
            return
        if upload:
            self.ask_about_hidden_content([check_file(upload.name, _read(upload))])

    def check_details(self, kind: str, edition: Edition | None = None) -> None:
        """Call this last in `clean()`. `edition` is the one being corrected."""
        data = self.cleaned_data
        details = {name: data[name] for name in PriorApproval.DETAIL_FIELDS if name in data}
        for name, error in validators.validate_dates(PriorApproval(edition=edition, **details), kind).items():
            if not self.has_error(name):
                self.add_error(name, error)
        # A browser empties the field, so a correction could otherwise be sent without its new file.
        if self.errors and self.cleaned_data.get("file"):
            self.add_error("file", forms.ValidationError("Choose the file again.", code="choose_again"))


class AddForm(DetailsForm):
    """`about` is the lead officer. The cleaned `document` is unsaved if it is new."""

    intro = (
        "Use this for a document that was approved before you began to use Signpost. "
        "Nothing is public until a second officer accepts it."
    )
    field_order = ["document", "title", "kind", "overseen_by"]

    document = forms.ModelChoiceField(
        Document.objects.none(),
        required=False,
        label="Strategy or plan",
        empty_label="One that is not listed",
        help_text="If you have already started its next version, select it. It keeps its type and board.",
    )
    kind = forms.ChoiceField(choices=[("", "Select a type"), *_KINDS], label="Type")
    overseen_by = forms.ModelChoiceField(Body.objects.none(), label="Responsible board")

    def configure(self, about: Person | None) -> None:
        bodies = permissions.get_led_bodies(about)
        set_queryset(self, "overseen_by", bodies)
        if len(bodies) == 1:
            self.fields["overseen_by"].initial = bodies[0].pk
        documents = selectors.get_eligible_documents().filter(overseen_by__in=bodies, kind__in=dict(_KINDS))
        documents = documents.exclude(pk__in=selectors.get_open().values("document"))
        set_queryset(self, "document", documents)
        if self.data.get("document"):
            self.fields["kind"].required = False
            self.fields["overseen_by"].required = False
        elif not documents:
            del self.fields["document"]

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        title = data.get("title", "")
        slug = slugify(title)[:100]
        new = Document(title=title, slug=slug, kind=data.pop("kind", ""), overseen_by=data.pop("overseen_by", None))
        if not data.get("document"):
            data["document"] = new
            if title:
                self._check_is_new(new)
        self.check_details(data["document"].kind)
        return data

    def _check_is_new(self, new: Document) -> None:
        same = Document.objects.filter(slug=new.slug) | Document.objects.filter(title__iexact=new.title)
        if existing := same.first():
            errors = actions.validate_add(document=existing, by=self.about)
            message = " ".join(errors) or "This title is in use. Select it under “Strategy or plan”, or change it."
            self.add_error("title", forms.ValidationError(message, code="document_exists"))
        elif not new.slug:
            self.add_error("title", forms.ValidationError("Include letters or numbers in the title.", code="invalid"))


class CorrectForm(DetailsForm, BaseCorrectionForm):
    intro = (
        "Correct a mistake in what was entered. A second officer will check it before anything public changes. "
        "To change what the document says, start a new version."
    )

    def configure(self, about: PriorApproval) -> None:
        self.initial.update(actions.get_details(about))
        self.fields["file"].required = False
        self.fields["file"].help_text = "Leave blank to keep the same file."

    def clean(self) -> dict[str, Any]:
        super().clean()
        self.check_details(self.about.document.kind, self.about.edition)
        return self.cleaned_data


class AcceptForm(HiddenContentMixin, BaseActionForm):
    intro = "The file and its details will be public at once."
    hidden_content_advice = "Return the document for a clean copy, or tick the box if anyone may read all of it."

    is_checked = forms.BooleanField(
        label="I have checked that this is the approved document, and that the details match the minutes",
        error_messages={"required": "Confirm that you have checked the document, or return it."},
    )

    def configure(self, about: PriorApproval) -> None:
        if about.draft:
            self.intro = "The file, its details and the imported priorities and actions will be public at once."
            label = "I have checked that this is the approved plan, that the actions match it, and that the details match the minutes"
            self.fields["is_checked"].label = label
        file = about.file
        if can_open_files(about, self.request.user) and selectors.is_available(file):
            self.ask_about_hidden_content([check_stored_file(get_extension(file), file.sha256, label=f"“{file}”")])


class WithdrawForm(ReasonForm):
    def configure(self, about: PriorApproval) -> None:
        if about.is_accepted:
            self.intro = (
                "Use this if the document should not have been added. It will leave the public site at once, "
                "with any actions and progress. The audit trail keeps it."
            )
        else:
            self.intro = "This version has not been published, so nothing public will change."
