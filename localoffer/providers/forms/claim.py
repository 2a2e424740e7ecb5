"""The forms with which somebody says that a listing is theirs, or that one is missing."""

from typing import Any

from django import forms

from localoffer.lib.antispam import SpamProtectedForm
from localoffer.models import Kind, Organization
from localoffer.reviews.forms import ROLES

LONGEST = 2_000
CHOOSE = ("", "Choose one")  # nobody is a manager only because that stands first


class EmailForm(forms.Form):
    """The address to which a link to sign in goes."""

    email = forms.EmailField(
        label="Your e-mail address",
        error_messages={
            "required": "Write your e-mail address",
            "invalid": "Write an e-mail address such as name@example.org",
        },
    )


class ClaimForm(SpamProtectedForm):
    """Who says that a listing is theirs."""

    letters: tuple[str, ...] = ("proof",)
    email = EmailForm.base_fields["email"]
    role = forms.ChoiceField(
        label="What do you do there?",
        choices=[CHOOSE, *((role, role) for role in ROLES)],
        error_messages={"required": "Choose what you do there"},
        help_text="Families can read this when you say that the details are right.",
    )
    proof = forms.CharField(
        label="How can we tell that you run it?",
        max_length=LONGEST,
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
        """What to take in, once the form is valid."""
        return {name: value for name, value in self.cleaned_data.items() if name not in ("website", "seal")}


class ProposeForm(ClaimForm):
    """What a new listing is. `organizations` are those of whoever is signed in."""

    letters = ("name", "organisation_name", "description", "proof")
    name = forms.CharField(
        label="What is it called?", max_length=255, error_messages={"required": "Write what it is called"}
    )
    kind = forms.ChoiceField(
        label="What kind of thing is it?",
        choices=[CHOOSE, *Kind.choices],
        error_messages={"required": "Choose what kind of thing it is"},
    )
    organisation_name = forms.CharField(label="Who runs it?", max_length=255, required=False)
    description = forms.CharField(
        label="What happens there?",
        max_length=LONGEST,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Say it as you would tell a parent on the phone. You can add the rest later.",
        error_messages={"required": "Write what happens there"},
    )
    field_order = ["name", "kind", "organisation_name", "description", "email", "role", "proof"]

    def __init__(self, data: Any = None, *, organizations: Any = (), **given: Any) -> None:
        super().__init__(data, **given)
        self.organizations: list[Organization] = list(organizations)

    @property
    def claim(self) -> dict[str, Any]:
        """Where the name is that of an organisation of theirs, it is that one."""
        given = super().claim
        own = {each.name.casefold(): each for each in self.organizations}
        return given | {"organization": own.get(given["organisation_name"].strip().casefold())}
