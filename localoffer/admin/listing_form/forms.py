"""The listing form's choices that depend on the saved listing."""

from typing import Any

from localoffer.admin_base.forms import ListingForm
from localoffer.models import Service
from localoffer.taxonomy.days_out import match_likely_places


class ListingEditForm(ListingForm):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        choices = [("unknown", self._describe_guess()), ("true", "Yes"), ("false", "No")]
        self.fields["is_place_to_go"].widget.choices = choices

    def _describe_guess(self) -> str:
        if self.instance._state.adding:
            return "Automatic"
        if Service.objects.filter(match_likely_places(), pk=self.instance.pk).exists():
            return "Automatic (currently yes)"
        return "Automatic (currently no)"
