"""The form on which a provider or an editor gives a calendar's address."""

from typing import Any

from django import forms
from django.core.validators import URLValidator

from localoffer.calendars.presenters import describe_session, get_feeds
from localoffer.models import Schedule, Service
from localoffer.providers.editable_fields import TIMES


class AddressField(forms.URLField):
    default_validators = [URLValidator(schemes=["http", "https"])]

    def to_python(self, value: Any) -> Any:
        """Accept the `webcal://` address that Apple's and Outlook's calendars give."""
        address = super().to_python(value) or ""
        scheme, _, rest = address.partition("://")
        return f"https://{rest}" if scheme.lower() == "webcal" else address


class FeedForm(forms.Form):
    session = forms.TypedChoiceField(
        label="Which session is the calendar for?",
        help_text="The calendar replaces its days and times. It keeps its venue, ages and price.",
        widget=forms.RadioSelect,
        coerce=lambda pk: Schedule.objects.get(pk=pk),
        error_messages={"required": "Select a session"},
    )
    address = AddressField(
        label="Calendar address",
        help_text="Copy the iCal or ICS link from the calendar’s sharing settings. Families never see it.",
        max_length=1000,
        assume_scheme="https",
        error_messages={
            "required": "Enter the calendar’s address",
            "invalid": "Enter an address that starts with https:// or webcal://",
        },
    )
    words = forms.CharField(
        label="Words that an event’s title must have (optional)",
        help_text="For example, “junior swim”. Leave blank to use every event that is not private.",
        max_length=100,
        required=False,
    )

    def __init__(self, *args: Any, service: Service, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        taken = {feed.session_id for feed in get_feeds(service)}
        self.choices = [(row.pk, describe_session(row)) for row in TIMES.parts(service) if row.pk not in taken]
        self.fields["session"].choices = self.choices  # type: ignore[attr-defined]
        if len(self.choices) == 1:
            self.fields["session"].initial = self.choices[0][0]
