"""Base classes for the forms that collect the input for an action."""

from copy import copy
from dataclasses import dataclass
from typing import Any

from django import forms
from django.db import models

from governance.core.ledger.corrections import NOTHING_CHANGED, is_different
from governance.ui.fields import DayInput, textarea
from signpost.forms.staff import StaffFormMixin

OLD_WORDING_STAYS = (
    "If the old wording has been published, it stays public. "
    "To get a name removed, ask the monitoring officer to redact the record, and do not repeat the name here."
)


@dataclass(frozen=True, slots=True)
class Fold:
    title: str
    fields: list[forms.BoundField]
    is_open: bool


class _ConfiguredForm(forms.Form):
    def __init__(self, *args: Any, about: Any, request: Any = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.about = self.record = about
        self.request = request
        self.configure(about)

    def configure(self, about: Any) -> None:
        """Set the choices and initial values that depend on `about`.

        Put stored values in `self.initial`, and suggestions in the field's own `initial`.
        """


class BaseActionForm(StaffFormMixin, _ConfiguredForm):
    """The input for an action on the record `about`. With no fields, it is a plain confirmation."""

    # Introductory text shown above the form.
    intro = ""
    # The text of the submit button, if the action does not set it.
    button = ""
    # Set during validation to show a valid form again, with its effects, instead of running the action.
    needs_review = False

    def clean(self) -> dict[str, Any]:
        """Always return the data, which Django's signature does not promise."""
        super().clean()
        return self.cleaned_data

    def suggest(self, name: str, value: Any) -> None:
        """Show `value` in place of the stored one. Unlike a stored value, it is recorded as the user saw it."""
        self.initial.pop(name, None)
        self.fields[name].initial = value

    def reject_once(self, field: str, seen: str, error: forms.ValidationError) -> None:
        """Add `error`, and put `seen` in the hidden `field`, so that submitting the form again accepts the warning."""
        data: Any = copy(self.data)  # a QueryDict's copy is mutable, and keeps fields with several values
        data[self.add_prefix(field)] = seen
        self.data = data
        self.add_error(None, error)


class PrefilledForm(BaseActionForm):
    """A form whose initial values are the record's attributes of the same names."""

    def configure(self, about: Any) -> None:
        self.initial.update({name: getattr(about, name) for name in self.fields})


def _build_field(column: models.Field, **options: Any) -> forms.Field | None:
    """Return a model field's form field, with the admin's date picker or text area unless the form names a widget."""
    if isinstance(column, models.TextField):
        options.setdefault("widget", textarea(3))
    elif type(column) is models.DateField:
        options.setdefault("widget", DayInput())
    elif isinstance(column, models.URLField):
        options.setdefault("assume_scheme", "https")
    return column.formfield(**options)


class ActionModelForm(BaseActionForm, forms.ModelForm):
    """A model form whose cleaned data goes to an action. Its `Meta` must extend this one's.

    `about` is the row to edit, or a record of another model that a new row will belong to.
    """

    class Meta:
        formfield_callback = _build_field

    def __init__(self, *args: Any, about: Any, **kwargs: Any) -> None:
        # Django writes the input to the instance. The action needs the row as it was.
        instance = copy(about) if isinstance(about, self._meta.model) else None
        super().__init__(*args, about=about, instance=instance, **kwargs)


class ReasonForm(BaseActionForm):
    reason = forms.CharField(widget=textarea(3))


def correction_reason_field() -> forms.CharField:
    return forms.CharField(
        label="Reason for correction",
        widget=textarea(2),
        help_text=f"This is kept in the audit trail. {OLD_WORDING_STAYS}",
        error_messages={"required": "Enter a reason for the correction."},
    )


class BaseCorrectionForm(PrefilledForm):
    """The form behind a Correct button. It adds `reason` after the subclass's fields, and requires a change."""

    button = "Save correction"

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["reason"] = correction_reason_field()

    def clean(self) -> dict[str, Any]:
        super().clean()
        if not self.has_correction():
            self.add_error(None, forms.ValidationError(NOTHING_CHANGED, code=NOTHING_CHANGED.code))
        return self.cleaned_data

    def has_correction(self) -> bool:
        names = set(self.changed_data) - {"reason"}
        return any(is_different(self[name].initial, self.cleaned_data.get(name)) for name in names)
