"""Forms for signing in, claiming a listing and proposing a new one."""

from typing import Any

from django import forms

from localoffer.lib.antispam import SpamProtectedForm
from localoffer.models import Kind, Organization
from localoffer.reviews.forms import ROLES

MAX_TEXT_LENGTH = 2_000
BLANK_CHOICE = ("", "Choose one")  # so that the first option is not submitted by default


class EmailForm(forms.Form):
    """Request a sign-in link."""

    email = forms.EmailField(
        label="Your email address",
        error_messages={
            "required": "Enter your email address",
            "invalid": "Enter an email address such as name@example.org",
        },
    )


class ClaimForm(SpamProtectedForm):
    """Claim an existing listing."""

    letters: tuple[str, ...] = ("proof",)
    email = EmailForm.base_fields["email"]
    role = forms.ChoiceField(
        label="Your role",
        choices=[BLANK_CHOICE, *((role, role) for role in ROLES)],
        error_messages={"required": "Select your role"},
        help_text="This will be shown on your listing when you confirm the details.",
    )
    proof = forms.CharField(
        label="How can we check that you run it?",
        max_length=MAX_TEXT_LENGTH,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="For example, your name is on its website, or we can call you on its number.",
    )

    def __init__(self, data: Any = None, *, network: str = "", email: str = "") -> None:
        super().__init__(data, initial={"email": email}, network=network)
        if email:
            self.fields["email"].disabled = True

    @property
    def claim(self) -> dict[str, Any]:
        """Keyword arguments for `submit_claim()`, once the form is valid."""
        return {name: value for name, value in self.cleaned_data.items() if name not in ("website", "seal")}


class ProposeForm(ClaimForm):
    """Propose a new listing. `organizations` are those of the signed-in provider."""

    letters = ("name", "organisation_name", "description", "proof")
    name = forms.CharField(label="What is it called?", max_length=255, error_messages={"required": "Enter the name"})
    kind = forms.ChoiceField(
        label="What type of service is it?",
        choices=[BLANK_CHOICE, *Kind.choices],
        error_messages={"required": "Select the type of service"},
    )
    organisation_name = forms.CharField(label="Who runs it?", max_length=255, required=False)
    description = forms.CharField(
        label="Description",
        max_length=MAX_TEXT_LENGTH,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Describe it as you would to a parent on the phone. You can add the rest later.",
        error_messages={"required": "Enter a description"},
    )
    field_order = ["name", "kind", "organisation_name", "description", "email", "role", "proof"]

    def __init__(self, data: Any = None, *, organizations: Any = (), **kwargs: Any) -> None:
        super().__init__(data, **kwargs)
        self.organizations: list[Organization] = list(organizations)

    @property
    def claim(self) -> dict[str, Any]:
        """Add the provider's own organisation, if the name matches one."""
        kwargs = super().claim
        own = {organization.name.casefold(): organization for organization in self.organizations}
        return kwargs | {"organization": own.get(kwargs["organisation_name"].strip().casefold())}
