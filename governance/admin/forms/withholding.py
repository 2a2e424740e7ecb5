"""Forms for withholding content from the public and for restoring it."""

from typing import Any

from django import forms

from governance.admin.forms.base import ActForm, WhyForm
from governance.admin.forms.fields import lines, offer_choices
from governance.exceptions import Refused
from governance.models import Withholding
from governance.redaction import actions as redaction_actions
from governance.redaction.references import choices, row_of


class ReferenceForm(forms.Form):
    """Which part of the record is meant."""

    reference = forms.CharField(
        max_length=100,
        help_text="As the ledger names it, for example decision:7, paper:12, minutes:3, keptfile:5 or membership:4.",
    )

    def clean_reference(self) -> str:
        typed = self.cleaned_data["reference"].strip().lower()
        try:
            row_of(typed)
        except Refused as refused:
            raise forms.ValidationError(refused.reasons) from refused
        return typed


class WithholdForm(ActForm):
    part = forms.ChoiceField(required=False, help_text="The fingerprint of the whole stays in the ledger.")
    ground = forms.ChoiceField(choices=Withholding.Ground)
    note = forms.CharField(required=False, widget=lines(2), help_text="Not shown to the public.")

    def choose(self, about: Any) -> None:
        offer_choices(self, "part", [("", "All of it"), *choices(about)])
        if submission := getattr(about, "submission", None):
            edition = submission.passage.edition
            self.says = (
                f"What its text is called is not withheld with it: “{edition.title}”. If nobody may read that either, "
                f"withhold edition:{edition.pk} too."
            )


class LiftForm(WhyForm):
    def choose(self, about: Withholding) -> None:
        if (agendas := len(redaction_actions.all_of(about))) > 1:
            self.says = f"It went along to another agenda. It is given back on all {agendas} at once."
