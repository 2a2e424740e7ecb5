"""The listing form's choices that depend on the saved listing."""

from typing import Any

from django.core.exceptions import ValidationError

from localoffer.admin_base.forms import ListingForm
from localoffer.lib.values.prices import format_cost, states_price
from localoffer.models import Service
from localoffer.taxonomy.days_out import match_likely_places


class ListingEditForm(ListingForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        choices = [("unknown", self._describe_guess()), ("true", "Yes"), ("false", "No")]
        self.fields["is_place_to_go"].widget.choices = choices

    def clean_fees(self) -> str:
        words: str = self.cleaned_data["fees"]
        return words if words == self.initial.get("fees") else format_cost(words)

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean()
        self._check_price_is_given_once(cleaned.get("fees", ""))
        return cleaned

    def _check_price_is_given_once(self, words: str) -> None:
        """Refuse a second price beside the stated one, unless the listing already had both."""
        prices = self.formsets["cost_options"]
        had_both = prices.initial_form_count() and states_price(self.initial.get("fees") or "")
        if had_both or not states_price(words) or not prices.is_valid():
            return
        if any(row.get("amount") is not None and not row.get("DELETE") for row in prices.cleaned_data):
            message = "Give the price once. Either change it here, or empty this box and list the prices below."
            self.add_error("fees", ValidationError(message, code="two_prices"))

    def _describe_guess(self) -> str:
        if self.instance._state.adding:
            return "Automatic"
        if Service.objects.filter(match_likely_places(), pk=self.instance.pk).exists():
            return "Automatic (currently yes)"
        return "Automatic (currently no)"
