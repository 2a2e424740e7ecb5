"""The field that asks for the reason for a procedural shortfall, shared by the forms that record decisions."""

from collections.abc import Sequence

from django import forms

from governance.admin.forms.fields import lines

HELP_TEXT = (
    "Explain why the decision went ahead. The chair will see this before confirming. "
    "It will be published with the decision, unless the decision is exempt or confidential."
)


def build_reason_field(label: str, *, when: str = "") -> forms.CharField:
    """Return the field. It is optional here because `require_reason` gives the more specific error."""
    return forms.CharField(required=False, widget=lines(2), label=label, help_text=f"{when} {HELP_TEXT}".strip())


def require_reason(form: forms.Form, shortfalls: Sequence[str]) -> None:
    """Add an error that lists the shortfalls if the form gives no reason for them. Call this from `clean()`."""
    if shortfalls and not form.cleaned_data.get("shortfall_reason") and not form.has_error("shortfall_reason"):
        message = f"{' '.join(shortfalls)} Enter the reason why the decision went ahead."
        form.add_error("shortfall_reason", forms.ValidationError(message, code="shortfall_reason_required"))
