"""Confirm the erasure of a name or a family's comment, and that past erasures were checked."""

from typing import Any, NamedTuple

from django import forms
from django.utils.text import capfirst

from cms.integrations.personal_data.actions import find_mentions
from cms.integrations.personal_data.matches import describe_comment
from governance.privacy.admin.forms import MentionsField, build_basis_field, build_reason_field
from governance.ui.base_forms import BaseActionForm
from localoffer.models import Comment


class EraseCommentForm(BaseActionForm):
    button = "Erase comment permanently"
    warning = "This erases the comment, the response and the sender’s contact details. It cannot be undone."

    def configure(self, about: Comment) -> None:
        self.intro = capfirst(describe_comment(about))


class NameInRecord(NamedTuple):
    """A name, and the key of the record that the officer opened, if any."""

    name: str
    record: str


class EraseNameForm(BaseActionForm):
    button = "Erase ticked mentions permanently"
    warning = "This cannot be undone."

    def configure(self, about: NameInRecord) -> None:
        self.mentions = sorted(find_mentions(about.name), key=lambda mention: mention.record.key != about.record)
        opened = [mention for mention in self.mentions if mention.record.key == about.record]
        self.fields["mentions"] = MentionsField(
            self.mentions,
            initial=[mention.key for mention in opened if mention.is_full_name],
            help_text="A match may be a namesake or an ordinary word. Tick only those that mean this person.",
        )
        self.intro = (
            f"Each mention of “{about.name}” that you tick becomes “[erased]”, in earlier versions and history too. "
            "Pictures and files keep their contents. "
            "Afterwards, search for other ways to identify the person, such as their first name, address or phone number."
        )
        if any(mention.record.needs_two_officers for mention in self.mentions):
            self.fields["basis"] = build_basis_field(required=False, label="Basis, for the second officer")
            self.fields["reason"] = build_reason_field(required=False, label="Reason, for the second officer")

    def clean(self) -> dict[str, Any]:
        values = super().clean()
        ticked = [mention for mention in self.mentions if mention.key in values.get("mentions", ())]
        if any(mention.record.needs_two_officers for mention in ticked) and not values.get("reason"):
            message = "Enter a reason, because a second officer must approve some of what you ticked."
            self.add_error("reason", forms.ValidationError(message, code="reason_required"))
        return values


class PastErasuresForm(forms.Form):
    is_checked = forms.BooleanField(
        label="I have searched again for each of these names",
        error_messages={"required": "Tick the box once you have searched for them all."},
    )
