"""The public comment form."""

from typing import Any

from django import forms
from django.http import HttpRequest

from governance.consultations.screening import get_screening

MAX_LENGTH = 5_000
SELECT_SECTION = "Select the part of the draft that your comment is about"


class CommentForm(forms.Form):
    section = forms.TypedChoiceField(
        coerce=int, error_messages={"required": SELECT_SECTION, "invalid_choice": SELECT_SECTION}
    )
    text = forms.CharField(
        max_length=MAX_LENGTH,
        error_messages={
            "required": "Enter your comment",
            "max_length": f"Your comment must be {MAX_LENGTH:,} characters or less",
        },
    )
    website = forms.CharField(required=False)  # the honeypot

    def __init__(self, request: HttpRequest, headings: dict[int, str]) -> None:
        super().__init__(request.POST if request.method == "POST" else None)
        self.request = request
        self.fields["section"].choices = list(headings.items())  # type: ignore[attr-defined]  # a choice field

    def clean(self) -> dict[str, Any]:
        for name, errors in get_screening().spam_errors(self.request).items():
            for error in errors:
                self.add_error(name if name in self.fields else None, error)
        return self.cleaned_data
