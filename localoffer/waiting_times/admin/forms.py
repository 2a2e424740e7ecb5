"""The form for one service's waiting time."""

from datetime import date
from typing import Any, cast

from django import forms
from django.http import QueryDict

from localoffer.lib.values.waits import MAX_WEEKS
from localoffer.models import GuidePage, Service
from localoffer.models.services.availability import get_wait_changes, read_availability
from localoffer.providers.form_fields import DayField
from signpost import settable_clock
from signpost.forms.staff import StaffFormMixin

_NOT_WEEKS = "Enter a whole number of weeks, such as 26. A year is 52 weeks."


class WaitingTimeForm(StaffFormMixin, forms.Form):
    waiting_weeks = forms.IntegerField(
        label="Wait in weeks",
        required=False,
        min_value=0,
        max_value=MAX_WEEKS,
        widget=forms.TextInput({"inputmode": "numeric"}),
        error_messages={"invalid": _NOT_WEEKS, "min_value": _NOT_WEEKS},
    )
    is_full = forms.BooleanField(label="Currently full", required=False)
    waiting_as_of = DayField(
        label="Date checked", may_be_past=True, required=False, widget=forms.DateInput(format="%d/%m/%Y")
    )
    is_checked_today = forms.BooleanField(label="Checked today", required=False)
    waiting_meanwhile = forms.CharField(
        label="Support while waiting", required=False, widget=forms.Textarea({"rows": 3})
    )
    wait_time = forms.CharField(label="Note about the wait", required=False, widget=forms.Textarea({"rows": 3}))
    guides = forms.TypedMultipleChoiceField(
        label="Show this wait in a guide", coerce=int, required=False, widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, data: QueryDict | None, *, service: Service, guides: list[GuidePage]) -> None:
        weeks = service.waiting_weeks
        # Families read "open" with no number as "Spaces available", so the editor must see it as no wait.
        if weeks is None and read_availability(service).has_no_wait:
            weeks = 0
        initial = {
            "waiting_weeks": weeks,
            "is_full": service.waiting_open is False,
            "waiting_as_of": service.waiting_as_of,
            "waiting_meanwhile": service.waiting_meanwhile,
            "wait_time": service.wait_time,
        }
        super().__init__(data, initial=initial, prefix=str(service.pk))
        self.service = service
        self.suggested_guides = guides
        cast(forms.ChoiceField, self.fields["guides"]).choices = [(guide.pk, guide.title) for guide in guides]

    def clean_waiting_as_of(self) -> date | None:
        day: date | None = self.cleaned_data["waiting_as_of"]
        if day and day > settable_clock.today() and "waiting_as_of" in self.changed_data:
            raise forms.ValidationError("Enter today’s date or an earlier one.", code="in_future")
        return day

    def clean(self) -> dict[str, Any] | None:
        cleaned = super().clean()
        if not self.errors:
            get_wait_changes(self.service, self.get_changes(), settable_clock.today())
        return cleaned

    def get_changes(self) -> dict[str, Any]:
        """Return the listing fields that the editor changed."""
        typed = ("waiting_weeks", "waiting_as_of", "waiting_meanwhile", "wait_time")
        changes = {name: self.cleaned_data[name] for name in typed if name in self.changed_data}
        has_new_wait = "waiting_weeks" in self.changed_data or "is_full" in self.changed_data
        if has_new_wait:
            changes["waiting_open"] = self._is_open()
        if self.cleaned_data["is_checked_today"] and not changes.get("waiting_as_of"):
            changes["waiting_as_of"] = settable_clock.today()
        return changes

    def _is_open(self) -> bool | None:
        if self.cleaned_data["is_full"]:
            return False
        # With no number, "open" would be shown to families as "Spaces available".
        if self.cleaned_data["waiting_weeks"] is None:
            return None
        return True
