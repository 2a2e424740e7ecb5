"""Forms for signing in, claiming a listing and proposing a new one."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.forms.boundfield import BoundField
from django.http import HttpRequest

from localoffer.lib.antispam import SpamProtectedForm
from localoffer.models import Kind, Organization, Provider, Season, Service
from localoffer.providers import editable_fields
from localoffer.providers.editable_fields.schedules import OTHER_FREQUENCIES
from localoffer.providers.forms.change import UploadForm
from localoffer.reviews.forms import ROLES
from localoffer.suggestions.suggester import suggest_categories

MAX_TEXT_LENGTH = 2_000
BLANK_CHOICE = ("", "Choose one")  # so that the first option is not submitted by default
# The editable fields that a proposal asks for, in order.
DETAIL_LABELS = {
    "topic": "Topics",
    "need": "Needs",
    "photo": "Photo",
    "minimum_age": "Minimum age",
    "maximum_age": "Maximum age",
    "place-new": "Venue",
    "schedule-new": "Days and times",
    "price-new": "Price",
    "booking": "Do families need to book?",
    "email": "Email address for families",
    "url": "Website",
    "phone-new": "Phone",
}


class EmailForm(forms.Form):
    """Request a sign-in link."""

    email = forms.EmailField(
        label="Your email address",
        help_text="We will not show this to families.",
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
        label="How can we check that you run it? (optional)",
        max_length=MAX_TEXT_LENGTH,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
        help_text="For example, your name is on its website, or we can call you on its number.",
    )

    def __init__(self, data: Any = None, *, network: str = "", provider: Provider | None = None) -> None:
        super().__init__(data, network=network)
        self.provider = provider
        if provider:
            del self.fields["email"]

    def get_questions(self) -> list[BoundField]:
        """Return the fields that a person answers, without those that protect against spam."""
        return [bound for bound in self if bound.name not in SpamProtectedForm.base_fields]

    @property
    def claim(self) -> dict[str, Any]:
        """Keyword arguments for `submit_claim()`, once the form is valid."""
        answers = {name: value for name, value in self.cleaned_data.items() if name not in ("website", "seal")}
        return answers | ({"provider": self.provider, "email": self.provider.email} if self.provider else {})


class ProposeForm(ClaimForm):
    """The first step of proposing a new listing. A provider with listings is not asked who they are."""

    letters = ("name", "organisation_name", "description", "proof")
    name = forms.CharField(
        label="Name of the service or activity", max_length=255, error_messages={"required": "Enter the name"}
    )
    kind = forms.ChoiceField(
        label="What type of service is it?",
        choices=[BLANK_CHOICE, *Kind.choices],
        help_text="For a club or class, choose Activity.",
        error_messages={"required": "Select the type of service"},
    )
    organisation_name = forms.CharField(label="Organisation that runs it (optional)", max_length=255, required=False)
    description = forms.CharField(
        label="Description",
        max_length=MAX_TEXT_LENGTH,
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Describe it as you would to a parent on the phone. Say who it is for.",
        error_messages={"required": "Enter a description"},
    )
    field_order = ["name", "kind", "description", "organization", "organisation_name", "email", "role", "proof"]

    def __init__(self, data: Any = None, **kwargs: Any) -> None:
        super().__init__(data, **kwargs)
        self.access = self.provider.accesses.open().last() if self.provider else None
        if self.provider is None or self.access is None:
            return
        del self.fields["role"], self.fields["proof"]
        of_listings = Organization.objects.filter(pk__in=self.provider.listings().values("organization"))
        if own := self.provider.organisations() | of_listings:
            self.fields["organization"] = forms.TypedChoiceField(
                label="Who runs it?",
                choices=[
                    *((str(organisation.pk), organisation.name) for organisation in own),
                    ("other", "Another organisation"),
                ],
                coerce={str(organisation.pk): organisation for organisation in own}.get,
                initial=own[0].pk if len(own) == 1 else None,
                widget=forms.RadioSelect,
                error_messages={"required": "Select who runs it"},
            )
            self.fields["organisation_name"].label = "If another organisation runs it, enter its name"
            self.order_fields(self.field_order)

    def clean_organisation_name(self) -> str:
        name: str = self.cleaned_data["organisation_name"]
        chosen = self.cleaned_data.get("organization")
        if chosen and name and name.casefold() != chosen.name.casefold():
            raise forms.ValidationError("Select “Another organisation”, or delete this name", code="two_organisations")
        return chosen.name if chosen else name

    def suggest_categories(self) -> dict[str, list[str]]:
        """Suggest nothing from answers that were refused, which can be of any length."""
        keys = ("name", "description", "kind")
        if any(key in self.errors for key in keys):
            return {}
        return suggest_categories(**{key: self.cleaned_data[key] for key in keys})

    @property
    def claim(self) -> dict[str, Any]:
        return super().claim | ({"role": self.access.role} if self.access else {})


class DetailsForm(UploadForm):
    """The later steps of proposing a new listing: enough for a moderator to publish it."""

    def __init__(self, proposal: ProposeForm, post: HttpRequest | None = None) -> None:
        service = Service()
        changes = [
            editable_fields.Change(editable_fields.get_field(key), key, label) for key, label in DETAIL_LABELS.items()
        ]
        blank = {key: editable_fields.read(service, key) for key in DETAIL_LABELS}
        super().__init__(changes, service, blank, post, prefix="listing")
        # Defaults of every week and all year would send families to sessions that do not run.
        self.fields["schedule-new-week"] = forms.ChoiceField(
            label="How often?",
            help_text="For the second Saturday of each month, tick Saturday and choose “Monthly (second in the month)”.",
            choices=[BLANK_CHOICE, ("weekly", "Every week"), *OTHER_FREQUENCIES.items()],
            required=False,
        )
        self.fields["schedule-new-season"].initial = None
        self.fields["schedule-new-season"].required = False
        if not (proposal.provider and proposal.provider.terms_accepted_on):
            self.fields["terms"] = forms.BooleanField(
                label="I agree to these terms", error_messages={"required": "Confirm that you agree to the terms."}
            )

    def set_answers(self, answers: Mapping[str, list[str]]) -> None:
        """Replace what was sent for these fields. Call it before validating."""
        data: Any = self.data
        for name, values in answers.items():
            data.setlist(self.add_prefix(name), values)

    def has_answer(self, *names: str) -> bool:
        """Return whether any of these fields was filled in, validly or not."""
        return any(str(self[name].data or "").strip() for name in names)

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean()
        if not self.has_answer("email", "url", "phone-new-number"):
            message = "Give families a way to contact you: an email address, website or phone number."
            self.add_error("email", forms.ValidationError(message, code="contact_required"))
        if schedule := self.submitted.get("schedule-new"):
            self._clean_schedule(schedule)
        return cleaned

    def _clean_schedule(self, schedule: dict[str, Any]) -> None:
        """Require what What's on needs to show a session on the right dates."""
        if not schedule["opens"]:
            self.add_error("schedule-new-opens", forms.ValidationError("Enter a start time.", code="required"))
        if "day" in schedule:
            schedule["season"] = Season.ALL_YEAR.value
            return
        if not self.has_answer("schedule-new-week"):
            self.add_error("schedule-new-week", forms.ValidationError("Select how often it runs.", code="required"))
        if not self.has_answer("schedule-new-season"):
            message = "Select when in the year it runs."
            self.add_error("schedule-new-season", forms.ValidationError(message, code="required"))

    @property
    def details(self) -> dict[str, editable_fields.Value]:
        """The answers given, once the form is valid."""
        return {key: value for key, value in self.submitted.items() if value != self.seen[key]}
