"""Forms for withholding content from the public and for restoring it."""

from typing import Any

from django import forms

from governance.admin.base_forms import BaseActionForm, ReasonForm
from governance.admin.fields import set_choices, textarea
from governance.exceptions import ActionError
from governance.models import Withholding
from governance.redaction import actions as redaction_actions
from governance.redaction.references import choices, row_of


class ReferenceForm(forms.Form):
    """Identify a record by its ledger reference."""

    reference = forms.CharField(
        max_length=100,
        help_text="The reference shown on the record’s page, for example decision:7, paper:12, minutes:3, keptfile:5 or membership:4.",
    )

    def clean_reference(self) -> str:
        reference = self.cleaned_data["reference"].strip().lower()
        try:
            row_of(reference)
        except ActionError as error:
            raise forms.ValidationError(
                [forms.ValidationError(reason, code="invalid_reference") for reason in error.reasons]
            ) from error
        return reference


class WithholdForm(BaseActionForm):
    part = forms.ChoiceField(required=False, label="Field", help_text="The record’s hash remains in the audit trail.")
    ground = forms.ChoiceField(choices=Withholding.Ground)
    note = forms.CharField(required=False, widget=textarea(2), help_text="Not shown to the public.")

    def configure(self, about: Any) -> None:
        set_choices(self, "part", [("", "Whole record"), *choices(about)])
        if submission := getattr(about, "submission", None):
            edition = submission.passage.edition
            self.intro = (
                f"This will not redact the title of the edition: “{edition.title}”. To hide the title, "
                f"redact edition:{edition.pk} too."
            )


class LiftForm(ReasonForm):
    def configure(self, about: Withholding) -> None:
        if (agendas := len(redaction_actions.linked_redactions(about))) > 1:
            self.intro = (
                f"This was carried over to another agenda. The redaction will be lifted on all {agendas} agendas."
            )
