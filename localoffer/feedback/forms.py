"""Public and admin forms for comments."""

from copy import copy
from datetime import date
from typing import Any

from django import forms
from django.contrib.auth import get_user_model
from django.core.validators import validate_email
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.lib import antispam
from localoffer.lib.antispam import SpamProtectedForm
from localoffer.models import Comment, CommentState, Ground, Theme
from localoffer.permissions import users_with_permission
from signpost import settable_clock
from signpost.forms.staff import StaffModelForm
from signpost.phones.recogniser import has_full_number

MAX_LENGTH = 5_000
INVALID_CONTACT = "Enter a full email address or phone number, or leave this blank"
ANONYMISE_HELP = "Remove names and anything else that could identify someone."


class CommentForm(SpamProtectedForm):
    """The public comment form."""

    letters = ("words",)
    theme = forms.ChoiceField(choices=Theme.choices, error_messages={"required": "Choose what your comment is about"})
    words = forms.CharField(
        max_length=MAX_LENGTH,
        error_messages={
            "required": "Enter your comment",
            "max_length": f"Your comment must be {MAX_LENGTH:,} characters or fewer",
        },
    )
    contact = forms.CharField(
        required=False,
        max_length=254,
        error_messages={"max_length": "The email address or phone number is too long"},
    )

    def clean_contact(self) -> str:
        """Reject an incomplete email address or phone number, which would never get a response."""
        contact: str = self.cleaned_data["contact"]
        try:
            if "@" in contact:
                validate_email(contact)
            elif contact and not has_full_number(contact):
                raise forms.ValidationError("", code="invalid_contact")
        except forms.ValidationError:
            raise forms.ValidationError(INVALID_CONTACT, code="invalid_contact") from None
        return contact

    @property
    def comment(self) -> dict[str, str]:
        """Keyword arguments for `submit_comment()`, once the form is valid."""
        sent = {name: self.cleaned_data[name] for name in ("theme", "words", "contact")}
        return sent | {"token": antispam.idempotency_key(self.cleaned_data["seal"], sent["words"])}


class AnswerForm(StaffModelForm):
    """The public version of a comment, with the response."""

    state_seen = forms.CharField(required=False, widget=forms.HiddenInput)

    class Meta:
        model = Comment
        fields = ["public_words", "response", "action", "act_by"]
        widgets = {
            "public_words": AdminAutoHeightTextInput,
            "response": AdminAutoHeightTextInput,
            "action": AdminAutoHeightTextInput,
        }
        help_texts = {
            "public_words": ANONYMISE_HELP,
            "response": f"Use plain English. {ANONYMISE_HELP}",
            "action": "If nothing will change, explain why.",
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["state_seen"].initial = self.instance.state
        was_private = self.instance.state == CommentState.NOT_PUBLISHED
        if was_private or self.instance.state == CommentState.WAITING:
            self.initial["response"] = ""  # any existing response was private
        if not was_private and self.instance.referred_on is None:
            # Prefill the public text, unless the comment was ever declined or referred.
            self.initial["public_words"] = self.instance.public_words or self.instance.words
        for name in ("public_words", "response", "action"):
            self.fields[name].required = True

    def clean(self) -> dict[str, Any]:
        """Reject the form once if the comment was declined after the page was opened.

        The guard against lost changes cannot tell, because a private response is never put in this form.
        """
        super().clean()
        state = self.instance.state
        state_seen = self.cleaned_data.pop("state_seen", "") or state
        if state == CommentState.NOT_PUBLISHED and state_seen != state:
            data: Any = copy(self.data)
            data["state_seen"] = state
            self.data = data
            message = (
                f"After you opened the page, this private response was sent: “{self.instance.response}”. "
                "Save again to replace it and publish the comment."
            )
            self.add_error(None, forms.ValidationError(message, code="already_answered"))
        return self.cleaned_data

    def clean_act_by(self) -> date | None:
        day: date | None = self.cleaned_data["act_by"]
        if day and day < settable_clock.today() and day != self.instance.act_by:
            raise forms.ValidationError("Enter today’s date or a future date.", code="past_date")
        return day


class DeclineForm(StaffModelForm):
    """The ground for not publishing, and a private response."""

    class Meta:
        model = Comment
        fields = ["ground", "response"]
        widgets = {"ground": forms.RadioSelect, "response": AdminAutoHeightTextInput}
        help_texts = {
            "response": "Only the sender will see this. If it is about their own support, explain how to complain and contact SENDIASS."
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        ground: Any = self.fields["ground"]
        ground.choices = Ground.choices
        for name in ("ground", "response"):
            self.fields[name].required = True


class ChangeForm(StaffModelForm):
    """An update on what changed because of a comment."""

    class Meta:
        model = Comment
        fields = ["changed", "changed_address"]
        widgets = {"changed": AdminAutoHeightTextInput}
        help_texts = {
            "changed": f"This will be published. {ANONYMISE_HELP} Clear the field to remove an earlier update.",
            "changed_address": "A page on this site, such as /local-offer/guides/short-breaks/.",
        }

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["changed"].required = not self.instance.changed
        self.initial["changed_address"] = self.instance.changed_address or self.instance.subject_url

    def clean_changed_address(self) -> str:
        address: str = self.cleaned_data["changed_address"].strip()
        if address and (not address.startswith("/") or address.startswith("//") or "\\" in address):
            raise forms.ValidationError("Enter the path of a page on this site, starting with /.", code="external_link")
        return address


class AssignForm(forms.Form):
    """Choose who responds to a comment."""

    owner = forms.ModelChoiceField(get_user_model().objects.none(), label="Assign to", empty_label=None)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["owner"].queryset = users_with_permission("change_comment")  # type: ignore[attr-defined]  # a ModelChoiceField
