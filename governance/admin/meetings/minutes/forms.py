"""Forms for minutes."""

from typing import Any

from django import forms

from governance.admin.base_forms import BaseActionForm, OptimisticLockForm
from governance.admin.fields import build_file_field, textarea
from governance.admin.meetings.forms import LaterMeetingForm
from governance.exports.minutes import apply_corrections, generate_draft
from governance.meetings.actions import minutes as minutes_actions
from governance.models import Meeting


class OfficialRecordForm(BaseActionForm):
    address = forms.URLField(required=False, assume_scheme="https", label="URL of the official record")
    signed = build_file_field(required=False, label="Signed minutes", help_text="You can upload a scan.")

    def configure(self, about: Meeting) -> None:
        self.initial.setdefault("address", about.official_record_url)


class MinutesForm(OptimisticLockForm):
    text = forms.CharField(
        widget=textarea(24),
        label="Minutes",
        help_text="Prefilled from the meeting record. "
        "A line that begins with # is a heading; lines that begin with - are a list.",
    )

    def configure(self, about: Meeting) -> None:
        written = minutes_actions.latest(about)
        self.initial.setdefault("text", apply_corrections(about, written.text) if written else generate_draft(about))
        is_public = written is not None and not written.is_unpublished
        self.intro = (
            "The draft minutes are published, so your changes will be public as soon as you save."
            if is_public
            else "Only officers can see the draft minutes until you publish them."
        )
        if written and (private := minutes_actions.describe_newly_private(written)):
            self.intro += f" These minutes were written before {private}. Remove any exempt information."

    def current_state(self) -> str:
        written = minutes_actions.latest(self.about)
        return written.text if written else ""


class PublishMinutesForm(BaseActionForm):
    intro = "The draft minutes, and any later changes to them, will be public."


class SignedForm(BaseActionForm):
    signed = build_file_field(label="Signed minutes", help_text="You can upload a scan.")


class ConfirmMinutesForm(LaterMeetingForm):
    correction = forms.CharField(
        required=False, widget=textarea(2), label="Corrections", help_text="Leave blank if there were none."
    )
    signed = build_file_field(required=False, label="Signed minutes", help_text="You can upload a scan.")


class CorrectMinutesForm(LaterMeetingForm):
    text = forms.CharField(widget=textarea(24), label="Corrected minutes")
    correction = forms.CharField(widget=textarea(2), label="Corrections")
    signed = build_file_field(required=False, label="Signed corrected minutes")

    def configure(self, about: Any) -> None:
        super().configure(about)
        self.initial.setdefault("text", about.text)
