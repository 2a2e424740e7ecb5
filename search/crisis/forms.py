"""Admin forms for crisis contacts and instructions."""

from typing import Any

from django import forms
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.log_actions import log

from search.crisis.local_contacts import LOCAL_CONTACTS, build_contact, get_missing_slugs
from search.crisis.theme_help import get_instructions
from search.lib.placeholders import reject_placeholder
from search.models import CrisisContact, CrisisTheme
from signpost import settable_clock
from signpost.inputs.phone import clean_phone_field, validate_phone


class CrisisContactForm(WagtailAdminModelForm):
    themes = forms.MultipleChoiceField(
        label="Show for",
        choices=CrisisTheme.choices,
        widget=forms.CheckboxSelectMultiple,
        required=False,
        help_text="Search shows 999, the contacts that you added, then the first four national ones. "
        "The urgent help page shows every contact.",
    )

    def clean_phone(self) -> str:
        return clean_phone_field(self, "phone")


class LocalNumbersForm(forms.Form):
    """A number and opening hours for each local contact that the site lacks."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.slugs = get_missing_slugs()
        for slug in self.slugs:
            name = LOCAL_CONTACTS[slug][0]
            self.fields[f"{slug}-phone"] = forms.CharField(
                label=f"{name}: phone number",
                max_length=30,
                required=False,
                validators=[validate_phone, reject_placeholder],
            )
            self.fields[f"{slug}-hours"] = forms.CharField(
                label=f"{name}: opening hours", max_length=100, required=False
            )

    def clean(self) -> None:
        for slug in self.slugs:
            if self.cleaned_data.get(f"{slug}-hours") and self.cleaned_data.get(f"{slug}-phone") == "":
                self.add_error(f"{slug}-phone", forms.ValidationError("Enter the phone number.", code="required"))

    def add_contacts(self, *, by: Any) -> list[CrisisContact]:
        """Save a contact, confirmed today, for each number that was entered."""
        added = []
        for slug in self.slugs:
            if phone := self.cleaned_data[f"{slug}-phone"]:
                contact = build_contact(slug)
                contact.phone = phone
                contact.hours = self.cleaned_data[f"{slug}-hours"]
                contact.confirmed_on = settable_clock.today()
                contact.confirmed_by = by
                contact.save()
                log(contact, "wagtail.create")
                added.append(contact)
        return added


class InstructionsForm(forms.Form):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for theme, text in get_instructions().items():
            self.initial[theme] = text
            self.fields[theme] = forms.CharField(
                label=theme.label,
                max_length=300,
                widget=forms.Textarea({"rows": 3}),
                validators=[reject_placeholder],
            )
