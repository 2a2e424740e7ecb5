"""A form for everybody, with or without an account, that machines are kept out of without asking people anything."""

from typing import Any

from django import forms

from search import crisis

from . import seals


class SealedForm(forms.Form):
    """Taken only with a seal of ours that is fresh, and from no network that sends too much. The box called `website` is
    out of sight: people leave it empty, machines do not. In the fields called `letters` people write as they like."""

    letters: tuple[str, ...] = ()
    website = forms.CharField(required=False)
    seal = forms.CharField(required=False)

    def __init__(self, *args: Any, network: str = "", **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.network = network

    @property
    def free_text(self) -> str:
        """The text of the free-text fields as it was sent, valid or not."""
        return "\n".join(filter(None, (self.data.get(name, "").strip() for name in self.letters)))

    @property
    def urgent(self) -> crisis.Urgent | None:
        """The urgent contacts, if the free text suggests danger. Also available when the form is invalid."""
        return crisis.urgent_letter(self.free_text)

    def clean_website(self) -> str:
        if self.cleaned_data["website"]:
            raise forms.ValidationError("Leave the last box empty")
        return ""

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        for sentence in seals.refusals(cleaned.get("seal", ""), network=self.network):
            self.add_error(None, sentence)
        return cleaned
