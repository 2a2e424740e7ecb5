"""Forms for withholding content from the public and for restoring it."""

from typing import Any

from django import forms
from django.utils.html import format_html

from governance.admin.base_forms import BaseActionForm, ReasonForm
from governance.admin.fields import set_choices, textarea
from governance.admin.record_urls import get_detail_url
from governance.exceptions import ActionError
from governance.models import Edition, Pin, Withholding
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
    part = forms.ChoiceField(
        required=False,
        label="Field",
        help_text="It will be hidden in every version of the record. The hash remains in the audit trail.",
    )
    keep_current = forms.BooleanField(required=False, label="Leave the corrected version public")
    ground = forms.ChoiceField(choices=Withholding.Ground)
    note = forms.CharField(required=False, widget=textarea(2), help_text="Not shown to the public.")

    def configure(self, about: Any) -> None:
        set_choices(self, "part", [("", "Whole record"), *choices(about)])
        if current := redaction_actions.find_current_version(about):
            self.fields["keep_current"].help_text = format_html(
                'Read <a href="{}">the corrected version</a> first. Tick this if the information is not in it. Otherwise it will be hidden too.',
                get_detail_url(row_of(current)),
            )
        else:
            del self.fields["keep_current"]
        if isinstance(about, Pin):  # decisions take their headings from its title
            self.initial["part"] = "html"
        if isinstance(about, Edition | Pin) and not current:
            self.intro = (
                "Redacting the text hides all of it, and it cannot be erased until it is replaced or withdrawn. "
                "To remove only a name from an approved text, ask the lead officer to take it out with a correction. "
                "Then find the earlier version with Subject access search, and redact that."
            )
        if submission := getattr(about, "submission", None):
            edition = submission.passage.edition
            self.intro = (
                f"This will not redact the title of the document: “{edition.title}”. To hide the title, "
                f"redact edition:{edition.pk} too."
            )


class LiftForm(ReasonForm):
    def configure(self, about: Withholding) -> None:
        if (copies := len(redaction_actions.linked_redactions(about))) > 1:
            self.intro = f"The redaction will be lifted on all {copies} agendas or versions that have it."
