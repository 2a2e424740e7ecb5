"""The screens that add, check, correct and show a document that is already in force."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.core.files.uploadedfile import UploadedFile
from django.core.validators import URLValidator
from django.db import transaction
from django.forms import model_to_dict
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.text import slugify

from governance.approvals.prior_approvals import actions, permissions, selectors
from governance.core.files.actions import validate_file
from governance.core.redaction.permissions import can_open_files
from governance.documents.admin.views import get_crumb
from governance.meetings.packs.content import get_extension
from governance.meetings.packs.file_warnings import check_stored_file
from governance.models import Body, Document, Edition, Person, PriorApproval
from governance.plan.imports.actions import validate_import
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_blocking_errors, get_current_person, read_only_view, render_admin
from governance.ui.base_forms import BaseActionForm, BaseCorrectionForm, ReasonForm
from governance.ui.buttons import registry as action_registry
from governance.ui.buttons.base import Actions, RecordActionView, store_uploads
from governance.ui.fields import DayInput, DocumentField, set_queryset
from governance.ui.home_tasks import Officer, Task
from governance.ui.record_urls import get_detail_url
from signpost.hidden_content.check import check_file
from signpost.hidden_content.forms import HiddenContentMixin
from signpost.screens.action_view import Crumb

# Signpost writes the other types from the Local Offer's own data.
_KINDS = [choice for choice in Document.Kind.choices if choice[0] not in Document.LOCAL_OFFER_KINDS]


def _read(upload: UploadedFile) -> bytes:
    data: bytes = upload.read()
    upload.seek(0)
    return data


class _FileField(DocumentField):
    widget = forms.FileInput({"accept": ",".join(actions.EXTENSIONS)})

    def run_validators(self, value: Any) -> None:
        super().run_validators(value)
        if not value:
            return
        if errors := actions.validate_file_name(value.name) or validate_file(name=value.name, data=_read(value)):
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
        for name, error in actions.validate_dates(PriorApproval(edition=edition, **details), kind).items():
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


class AddView(GovernanceActionView):
    form_class = AddForm
    validator = staticmethod(permissions.validate_any_lead)
    page_title = "Add a document already in force"
    button = AddForm.button
    success_message = "Sent for checking."

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"about": self.by}

    @transaction.atomic
    def run(self, **values: Any) -> PriorApproval:
        return actions.add_document(by=self.by, **store_uploads(values, self.by))

    def get_crumbs(self) -> list[Crumb]:
        return [get_crumb()]

    def get_success_url(self) -> str:
        return reverse("governance_admin:prior-approval", args=[self.result.pk])


@read_only_view
def detail(request: HttpRequest, pk: int) -> HttpResponse:
    approval = get_object_or_404(PriorApproval.objects.select_related("document", "edition", "file"), pk=pk)
    by = get_current_person(request)
    plan = getattr(approval.edition, "plan_year", None)
    is_waiting = approval.state == PriorApproval.State.SENT
    is_new = approval.is_open and not approval.is_correction
    return render_admin(
        request,
        "governance/admin/approvals/prior_approvals/detail.html",
        str(approval),
        get_crumb(),
        approval=approval,
        blocking_errors=actions.validate_document(approval.document) if is_new else [],
        checkers=permissions.list_checkers(approval) if is_waiting else [],
        draft_actions=selectors.list_draft_actions(approval),
        changes=_list_changes(approval),
        may_open_file=can_open_files(approval, request.user) and selectors.is_available(approval.file),
        may_import=plan and not get_blocking_errors(validate_import, by=by, year=plan),
        actions=action_registry.get_available("priorapproval", approval, by, names=ACTIONS["priorapproval"]),
        versions=approval.document.prior_approvals.exclude(pk=pk),
    )


def _list_changes(approval: PriorApproval) -> list[str]:
    """Return the labels of the fields that a waiting correction would change."""
    accepted = selectors.find_accepted(approval.edition)
    if accepted is None or not approval.is_open:
        return []
    before = actions.get_details(accepted) | {"file": accepted.file}
    changed = {name for name, value in before.items() if getattr(approval, name) != value}
    return [str(field.verbose_name) for field in PriorApproval._meta.fields if field.name in changed]


class AcceptDocumentView(RecordActionView):
    page_title = "Accept and publish"
    form_class = AcceptForm
    action = staticmethod(actions.accept_document)
    validator = staticmethod(actions.validate_accept)
    subject = "approval"
    success_message = "Published: {object}."

    def get_also_shown(self) -> dict[str, Any]:
        rows = [row for action in selectors.list_draft_actions(self.object) for row in (action.priority, action)]
        return super().get_also_shown() | {"the plan’s actions": [list(model_to_dict(row).values()) for row in rows]}

    def run(self, **values: Any) -> Any:
        """The form has only ticks, which are not stored."""
        return super().run()


class ReturnDocumentView(RecordActionView):
    page_title = "Return to the lead officer"
    form_class = ReasonForm
    action = staticmethod(actions.return_document)
    validator = staticmethod(actions.validate_return)
    subject = "approval"
    success_message = "Returned: {object}."


class CorrectDocumentView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectForm
    action = staticmethod(actions.correct_document)
    validator = staticmethod(actions.validate_correct)
    subject = "approval"
    success_message = "Correction sent for checking."

    def get_success_url(self) -> str:
        return get_detail_url(self.result)


class WithdrawDocumentView(RecordActionView):
    page_title = "Withdraw"
    form_class = WithdrawForm
    action = staticmethod(actions.withdraw_document)
    validator = staticmethod(actions.validate_withdraw)
    subject = "approval"
    success_message = "Withdrawn: {object}."


ACTIONS: Actions = {
    "priorapproval": {
        "accept": AcceptDocumentView,
        "return": ReturnDocumentView,
        "correct": CorrectDocumentView,
        "withdraw": WithdrawDocumentView,
    }
}


def get_tasks(officer: Officer) -> Iterator[Task]:
    """Yield the documents that the officer is asked to check, or that were returned to them as the lead."""
    for approval in selectors.get_open():
        day = approval.checked_on or approval.sent_on
        if approval.state == PriorApproval.State.SENT:
            if officer.person in permissions.list_checkers(approval):
                title = "Check a document already in force"
                yield Task(day, title, "Check document", approval, context=str(approval))
        elif approval.document.overseen_by in officer.led:
            title = "Correct or withdraw a returned document"
            yield Task(day, title, "Open document", approval, context=str(approval))
