"""Base classes for the forms that collect the input for an action."""

import hashlib
from typing import Any

from django import forms

from governance.admin.forms.fields import (
    lines,
)


class ActForm(forms.Form):
    """What an act needs to know; `about` is what it is done to. Nothing, unless a form says more."""

    # What whoever presses the button should have read.
    says = ""

    def __init__(self, *args: Any, about: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.about = about
        self.choose(about)

    def choose(self, about: Any) -> None:
        """Fills what can be chosen from."""


class ReplacingForm(ActForm):
    """What is typed takes the place of what stands: only who has seen that saves it."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["seen"] = forms.CharField(required=False, widget=forms.HiddenInput())
        self.initial["seen"] = hashlib.sha256(self.standing().encode()).hexdigest()

    def standing(self) -> str:
        """What stands now."""
        return repr(sorted(self.initial.items()))

    def clean(self) -> dict[str, Any]:
        name, now = self.add_prefix("seen"), self.initial["seen"]
        if self.cleaned_data.pop("seen", now) != now and name in self.data:
            self.data = {each: now if each == name else self.data[each] for each in self.data}
            self.add_error(
                None,
                "Someone changed this after you opened the page. Check the current version, then save again to replace "
                "it with yours.",
            )
        return self.cleaned_data


class AsItStandsForm(ReplacingForm):
    """What was typed of something, started from how it stands."""

    def choose(self, about: Any) -> None:
        self.initial.update({name: getattr(about, name) for name in self.fields})


class WhyForm(ActForm):
    reason = forms.CharField(widget=lines(3))
