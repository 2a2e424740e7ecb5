"""The forms about comments: a family's, and the editors'."""

from datetime import date
from typing import Any

from django import forms
from django.contrib.auth import get_user_model
from django.core.validators import validate_email
from wagtail.admin.widgets import AdminAutoHeightTextInput, AdminDateInput

from localoffer.admin_base.concurrent_edits import OpenForm
from localoffer.lib import antispam
from localoffer.lib.antispam import SealedForm
from localoffer.models import Comment, CommentState, Ground, Theme
from localoffer.permissions import who_may
from search.lib import dates

LONGEST = 5_000
FEWEST_FIGURES = 6  # of a phone number
NO_CONTACT = "Write a whole e-mail address or phone number, or leave the box empty"
TELL_NOBODY = "Remove names and anything else that could identify someone."


class CommentForm(SealedForm):
    """What a family sends."""

    letters = ("words",)
    theme = forms.ChoiceField(choices=Theme.choices, error_messages={"required": "Choose what your comment is about"})
    words = forms.CharField(
        max_length=LONGEST,
        error_messages={
            "required": "Write your comment",
            "max_length": f"Your comment must be {LONGEST:,} letters or fewer",
        },
    )
    contact = forms.CharField(
        required=False,
        max_length=254,
        error_messages={"max_length": "The e-mail address or phone number is too long"},
    )

    def clean_contact(self) -> str:
        """Who slips here waits for an answer that never comes."""
        contact: str = self.cleaned_data["contact"]
        try:
            if "@" in contact:
                validate_email(contact)
            elif contact and sum(map(str.isdigit, contact)) < FEWEST_FIGURES:
                raise forms.ValidationError("")
        except forms.ValidationError:
            raise forms.ValidationError(NO_CONTACT) from None
        return contact

    @property
    def comment(self) -> dict[str, str]:
        """What to take in, once the form is valid."""
        sent = {name: self.cleaned_data[name] for name in ("theme", "words", "contact")}
        return sent | {"token": antispam.token(self.cleaned_data["seal"], sent["words"])}


class AnswerForm(OpenForm):
    """The comment as the public reads it, with the answer."""

    class Meta:
        model = Comment
        fields = ["public_words", "response", "action", "act_by"]
        widgets = {
            "public_words": AdminAutoHeightTextInput,
            "response": AdminAutoHeightTextInput,
            "action": AdminAutoHeightTextInput,
            "act_by": AdminDateInput,
        }
        help_texts = {
            "public_words": TELL_NOBODY,
            "response": f"Use plain English. {TELL_NOBODY}",
            "action": "If nothing will change, explain why.",
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        was_private = self.instance.state == CommentState.NOT_PUBLISHED
        if was_private or self.instance.state == CommentState.WAITING:
            self.initial["response"] = ""  # what there is was written for one person alone
        if not was_private and self.instance.referred_on is None:
            # A start for the public's words. What was held back once is written anew, or not at all.
            self.initial["public_words"] = self.instance.public_words or self.instance.words
        for name in ("public_words", "response", "action"):
            self.fields[name].required = True

    def clean_act_by(self) -> date | None:
        day: date | None = self.cleaned_data["act_by"]
        if day and day < dates.today() and day != self.instance.act_by:
            raise forms.ValidationError("Enter today’s date or a future date.", code="past_date")
        return day


class DeclineForm(OpenForm):
    """Why a comment is not published, and what the person who sent it is told."""

    class Meta:
        model = Comment
        fields = ["ground", "response"]
        widgets = {"ground": forms.RadioSelect, "response": AdminAutoHeightTextInput}
        help_texts = {
            "response": "Only the sender will see this. If it is about their own support, explain how to complain and contact SENDIASS."
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["ground"].choices = Ground.choices
        for name in ("ground", "response"):
            self.fields[name].required = True


class ChangeForm(OpenForm):
    """What changed because of a comment."""

    class Meta:
        model = Comment
        fields = ["changed", "changed_address"]
        widgets = {"changed": AdminAutoHeightTextInput}
        help_texts = {
            "changed": f"This will be published. {TELL_NOBODY} Clear the field to remove an earlier update.",
            "changed_address": "A page on this site, such as /local-offer/guides/short-breaks/.",
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["changed"].required = not self.instance.changed
        self.initial["changed_address"] = self.instance.changed_address or self.instance.about_address

    def clean_changed_address(self) -> str:
        address: str = self.cleaned_data["changed_address"].strip()
        if address and (not address.startswith("/") or address.startswith("//") or "\\" in address):
            raise forms.ValidationError("Enter the path of a page on this site, starting with /.", code="external_link")
        return address


class AssignForm(forms.Form):
    """Who answers a comment."""

    owner = forms.ModelChoiceField(get_user_model().objects.none(), label="Assign to", empty_label=None)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["owner"].queryset = who_may("change_comment")  # type: ignore[attr-defined]  # a ModelChoiceField


class BareForm(forms.Form):
    """Only a button."""
