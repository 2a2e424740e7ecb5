"""Forms for accepting or rejecting a claim."""

from typing import Any

from django import forms
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.models import Claim
from localoffer.providers import editable_fields
from localoffer.suggestions.suggester import suggest_categories
from signpost.forms.text_limits import TextLimitsMixin


class AcceptForm(TextLimitsMixin, forms.Form):
    """Choose the access to grant for an existing listing."""

    whole_organisation = forms.TypedChoiceField(
        label="Access",
        choices=[("", "This listing only"), ("yes", "All the organisation’s listings, including any added later")],
        coerce=bool,
        required=False,
        empty_value=False,  # type: ignore[arg-type]  # the stubs allow only text
        widget=forms.RadioSelect,
    )
    reason = forms.CharField(label="Message to the provider", required=False, widget=AdminAutoHeightTextInput)


class AcceptNewForm(TextLimitsMixin, WagtailAdminModelForm):
    """Check and correct a new listing."""

    whole_organisation = AcceptForm.base_fields["whole_organisation"]
    reason = AcceptForm.base_fields["reason"]
    description = forms.CharField(required=False, widget=AdminAutoHeightTextInput)
    use_photo = forms.BooleanField(label="Use the photo", required=False, initial=True)
    version = forms.CharField(required=False, widget=forms.HiddenInput)

    class Meta:
        model = Claim
        fields = ["organization"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        claim = self.instance
        self.initial.update(description=claim.description, version=claim.version)
        suggested = suggest_categories(name=claim.name, description=claim.description, kind=claim.kind)
        for key, codes in suggested.items():
            # A provider may choose no needs, but a listing needs a topic.
            is_chosen = key in claim.details or (key == "need" and claim.details)
            hint = "Shown to the provider." if is_chosen else "Any ticks are suggested from the description."
            self.fields[key] = editable_fields.build_term_checkboxes(key, editable_fields.get_field(key).label, hint)
            terms = editable_fields.get_terms(key, claim.details.get(key, ()) if is_chosen else codes)
            self.initial[key] = [term.code for term in terms]
        self.fields["topic"].required = self.fields["description"].required = "publish" in self.data
        self.fields["topic"].error_messages["required"] = "Select a topic, so that families can browse to this listing."
        if "photo" not in claim.details:
            del self.fields["use_photo"]
        self.order_fields(["use_photo", "description", "topic", "need"])

    @property
    def arguments(self) -> dict[str, Any]:
        """Keyword arguments for `claims.accept()`, once the form is valid."""
        cleaned = dict(self.cleaned_data)
        edits: dict[str, Any] = {key: sorted(cleaned.pop(key)) for key in ("topic", "need")}
        if (description := cleaned.pop("description")) and description.split() != self.instance.description.split():
            edits["description"] = description
        if not cleaned.pop("use_photo", True):
            edits["photo"] = {"id": None, "alt": ""}
        return cleaned | {"edits": edits, "publish": "publish" in self.data, "version": cleaned["version"] or None}


class RejectForm(forms.Form):
    reason = forms.CharField(
        label="Reason",
        widget=AdminAutoHeightTextInput,
        help_text="We will email this to the provider.",
    )
