"""Admin forms for shared contacts."""

from typing import Any

from django import forms

from localoffer.models import SharedContact
from localoffer.shared_contacts.standard import URGENT, get_standard_contacts
from search.models import CrisisContact
from signpost.forms.staff import StaffModelForm
from signpost.inputs.phone import clean_phone_field

WAYS_TO_REACH = ("phone", "email", "url", "address", "crisis_contact")


class SharedContactForm(StaffModelForm):
    """A standard contact may be left blank, because it has a fallback."""

    class Meta:
        model = SharedContact
        fields = ["name", "phone", "hours", "crisis_contact", "email", "url", "address"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.is_standard = self.instance.key in get_standard_contacts()
        if self.is_standard and self.instance.key not in URGENT:
            del self.fields["crisis_contact"]

    def clean_phone(self) -> str:
        return clean_phone_field(self, "phone")

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        if self.errors:
            return cleaned
        needs_details = cleaned["hours"] or not self.is_standard
        if needs_details and not any(map(cleaned.get, WAYS_TO_REACH)):
            message = "Enter a phone number, email address, website or postal address."
            self.add_error("phone", forms.ValidationError(message, code="required"))
        if cleaned.get("crisis_contact") and (cleaned["phone"] or cleaned["hours"]):
            message = "Choose a crisis contact or enter a number and hours, not both."
            self.add_error("crisis_contact", forms.ValidationError(message, code="two_numbers"))
        return cleaned


class CrisisNumberForm(StaffModelForm):
    phone = forms.CharField(
        label="Phone number",
        max_length=30,
        help_text="This is also a crisis contact, shown with urgent help. Saving a change confirms that it is correct.",
    )

    class Meta:
        model = CrisisContact
        fields = ["phone", "hours"]

    def clean_phone(self) -> str:
        return clean_phone_field(self, "phone")
