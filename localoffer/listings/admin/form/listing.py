"""The listing form, and its choice of type."""

from typing import Any

from localoffer.models.services.availability import get_wait_changes
from localoffer.models.services.choices import TYPE_CHOICES
from localoffer.models.services.place_topics import get_default_topic
from localoffer.ui.forms import TermsForm
from signpost import settable_clock


def clear_default_type(form: Any) -> None:
    """Make the editor choose a new listing's type. The model's default would keep a club out of What's on."""
    field = form.fields["kind"]
    field.choices = [("", "Choose a type"), *TYPE_CHOICES]
    field.error_messages["required"] = "Choose a type. A club is an activity."
    form.initial["kind"] = ""


def store_type(form: Any, code: str) -> None:
    """Turn one of `TYPE_CHOICES` into the two fields that hold it."""
    changes = form.instance.get_type_changes(code)
    form.instance.is_place_to_go = changes.get("is_place_to_go", form.instance.is_place_to_go)
    form.cleaned_data["kind"] = changes.get("kind", form.instance.kind)


class ListingForm(TermsForm):
    """The listing form."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if "kind" in self.fields:
            self._offer_types()
        if "wait_time" in self.fields:
            self.fields["wait_time"].label = "Note about the wait"
            self.fields["wait_time"].help_text = "Shown beside the wait. If you change the wait, check this too."
        if "waiting_as_of" in self.fields and self.instance.availability.is_out_of_date:
            self.fields["waiting_as_of"].help_text = "Out of date. Check with the provider, then enter today’s date."

    def _offer_types(self) -> None:
        self.fields["kind"].choices = TYPE_CHOICES
        self.initial["kind"] = self.instance.type_code
        if self.instance._state.adding:
            clear_default_type(self)

    def save(self, commit: bool = True) -> Any:
        if self.instance.is_place_to_go:
            self._set_term_links()
        return super().save(commit=commit)

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        if "kind" in cleaned:
            store_type(self, cleaned["kind"])
        if self.instance.is_place_to_go and not cleaned.get("topics") and (topic := get_default_topic()):
            cleaned["topics"] = [topic]
        return cleaned | get_wait_changes(self.instance, cleaned, settable_clock.today())
