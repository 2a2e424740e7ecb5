"""Forms that add, confirm and renew an edition's implications (equality, finance, legal and so on)."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils import timezone

from governance.documents import implications
from governance.documents.actions.implications import Review, Statement, validate_implication_values
from governance.documents.routes import expected_implications, expected_route
from governance.models import Document, Edition, Submission
from governance.ui.base_forms import BaseActionForm
from governance.ui.fields import DayInput, textarea
from signpost.errors import error_codes
from signpost.forms.staff import StaffFormMixin
from signpost.forms.text_limits import TextLimitsMixin


class StatementForm(StaffFormMixin, forms.Form):
    """One of the statements on `ImplicationsForm`. Until it has been saved, it may be left blank."""

    text = forms.CharField(required=False, widget=textarea(3), label="Implications")
    none_needed_because = forms.CharField(required=False, widget=textarea(1), label="Or the reason why there are none")
    signed_off_by_post = forms.CharField(
        max_length=200, label="Signed off by", help_text="Job title, for example “Head of Legal Services”."
    )
    signed_off_on = forms.DateField(widget=DayInput(), label="Date signed off", initial=timezone.localdate)

    _ERROR_FIELDS = {"implication_text_or_reason": "text", "sign_off_in_future": "signed_off_on"}

    def __init__(self, data: Any, *, edition: Edition, line: implications.Line) -> None:
        prefix = f"implication-{line.kind.pk}"
        is_posted = any(name.startswith(f"{prefix}-") for name in data)
        saved = {name: getattr(line.said, name) for name in self.base_fields} if line.said else {}
        super().__init__(
            data if is_posted else None,
            prefix=prefix,
            initial=saved,
            empty_permitted=True,
            use_required_attribute=False,
        )
        self.edition = edition
        self.line = line
        self.fields["signed_off_by_post"].error_messages["required"] = "Enter a job title."
        self.fields["signed_off_on"].error_messages["required"] = "Enter the date."

    def has_changed(self) -> bool:
        """Ignore a date on its own in a new statement, because it is filled in already."""
        if not self.is_bound:
            return False
        if self.line.said is None:
            return any(name != "signed_off_on" for name in self.changed_data)
        return any(self._is_edited(name) for name in self.changed_data)

    def _is_edited(self, name: str) -> bool:
        """Ignore line endings, which a browser rewrites."""
        field = self[name]
        return str(field.initial).splitlines() != str(field.data).splitlines()

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        texts = [data.get(name, "") for name in ("text", "none_needed_because", "signed_off_by_post")]
        errors = validate_implication_values(
            self.edition, self.line.kind, *texts, signed_off_on=data.get("signed_off_on")
        )
        for error, code in zip(errors, error_codes(errors), strict=True):
            if name := self._ERROR_FIELDS.get(code):
                self.add_error(name, forms.ValidationError(error, code=code))
        return data


class ImplicationsForm(BaseActionForm):
    """All of a draft's implications. Those that were filled in or changed are saved together."""

    intro_template = "governance/admin/documents/_implications.html"
    button = "Save implications"

    def configure(self, about: Edition) -> None:
        lines = expected_implications(about, expected_route(about))
        required_first = sorted(lines, key=lambda line: not line.kind.required)
        self.subforms = [StatementForm(self.data, edition=about, line=line) for line in required_first]

    def clean(self) -> dict[str, Any]:
        super().clean()
        changed = [form for form in self.subforms if form.has_changed()]
        if invalid := [form.line.name for form in changed if not form.is_valid()]:
            message = f"Nothing has been saved yet. Check: {'; '.join(invalid)}."
            raise forms.ValidationError(message, code="implications_invalid")
        if not changed and not any(form.is_bound and form.line.said for form in self.subforms):
            raise forms.ValidationError("Fill in at least one implication.", code="implications_empty")
        return {"statements": [Statement(form.line.kind, **form.cleaned_data) for form in changed]}


class RequireImplicationForm(BaseActionForm):
    name = forms.CharField(max_length=100, help_text="For example “Equality”, “Finance” or “Data protection”.")
    document_kind = forms.ChoiceField(
        choices=[("", "All types"), *Document.Kind.choices], required=False, label="Document type"
    )
    required = forms.BooleanField(
        required=False,
        initial=True,
        label="Required before the agenda is published",
        help_text="Leave unticked if it is optional.",
    )


class ImplicationReviewForm(TextLimitsMixin, forms.Form):
    """The choice to confirm or renew one implication. It has no default, because either answer is published."""

    CONFIRM = "confirm"
    RENEW = "renew"

    answer = forms.ChoiceField(
        choices=[(CONFIRM, "Confirm: the changes do not affect it"), (RENEW, "Renew: it has been signed off again")],
        widget=forms.RadioSelect,
    )
    text = forms.CharField(
        required=False, widget=textarea(3), label="New implications", help_text="Leave blank to keep the wording."
    )
    signed_off_by_post = forms.CharField(required=False, max_length=200, label="Signed off by", help_text="Job title.")
    signed_off_on = forms.DateField(required=False, widget=DayInput(), label="Date of the new sign-off")

    def __init__(self, data: Any, *, line: implications.Line) -> None:
        initial = {"signed_off_by_post": line.said.signed_off_by_post if line.said else ""}
        super().__init__(data, prefix=f"review-{line.kind.pk}", initial=initial)
        self.line = line
        self.fields["answer"].label = f"{line.name} sign-off"
        self.fields["answer"].error_messages["required"] = "Select whether you confirm or renew it."

    @property
    def is_renewing(self) -> bool:
        return self["answer"].value() == self.RENEW or bool(self["text"].value() or self["signed_off_on"].value())

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        day = data.get("signed_off_on")
        earlier = self.line.said.signed_off_on if self.line.said else None
        if data.get("answer") == self.CONFIRM and (data.get("text") or day):
            message = "You entered a new sign-off. Select Renew, or clear it."
            self.add_error("answer", forms.ValidationError(message, code="confirmed_and_renewed"))
        if data.get("answer") != self.RENEW:
            return data
        for name, message in (("signed_off_by_post", "Enter a job title."), ("signed_off_on", "Enter the date.")):
            if not data.get(name) and not self.has_error(name):
                self.add_error(name, forms.ValidationError(message, code="required"))
        if day and not (earlier or day) <= day <= timezone.localdate():
            message = "Enter a date between the last sign-off and today."
            self.add_error("signed_off_on", forms.ValidationError(message, code="sign_off_date_invalid"))
        return data

    @property
    def review(self) -> Review:
        return Review(self.line.kind, **{name: value for name, value in self.cleaned_data.items() if name != "answer"})


class ImplicationReviewMixin(forms.Form):
    """Adds a subform for each implication to review, and their answers as `implication_reviews`."""

    reviews: Sequence[ImplicationReviewForm] = ()

    @property
    def subforms(self) -> list[forms.Form]:
        """The forms whose errors join this one's in the error summary."""
        return list(self.reviews)

    def ask_to_review(self, lines: Sequence[implications.Line]) -> None:
        self.reviews = [ImplicationReviewForm(self.data if self.is_bound else None, line=line) for line in lines]

    def ask_if_resubmitting(self, edition: Edition) -> None:
        last = Submission.objects.filter(passage__edition=edition).order_by("pk").last()
        self.ask_to_review(implications.list_to_review(edition, since=last.pin if last else None))

    def clean(self) -> dict[str, Any]:
        super().clean()
        if [form for form in self.reviews if not form.is_valid()]:
            raise forms.ValidationError("Confirm or renew each implication.", code="implications_not_reviewed")
        return self.cleaned_data | {"implication_reviews": [form.review for form in self.reviews]}


class ReviewImplicationsForm(ImplicationReviewMixin, BaseActionForm):
    def configure(self, about: Edition) -> None:
        self.ask_to_review([line for line in implications.of_edition(about) if line.needs_review])
