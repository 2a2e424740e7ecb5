"""Forms for minutes."""

from typing import Any

from django import forms

from governance.decisions import sign_off
from governance.meetings.admin.forms import LaterMeetingForm
from governance.meetings.minutes import minutes_text, previous_minutes
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.admin.notes_form import WORD_FILE, NotesForm, build_note_field
from governance.meetings.minutes.exports.minutes import apply_corrections
from governance.meetings.minutes.exports.minutes_record import list_empty_items
from governance.models import AgendaItem, Meeting, Minutes
from governance.ui.base_forms import OLD_WORDING_STAYS, BaseActionForm
from governance.ui.fields import MeetingChoiceField, build_file_field, set_queryset, textarea
from signpost.inputs.limits import MAX_DOCUMENT_TEXT


class OfficialRecordForm(BaseActionForm):
    address = forms.URLField(required=False, assume_scheme="https", label="URL of the official record")
    signed = build_file_field(required=False, label="Signed minutes", help_text="You can upload a scan.")

    def configure(self, about: Meeting) -> None:
        self.initial.setdefault("address", about.official_record_url)
        self.also_shown = {"signed minutes": minutes_actions.get_signed_file_id(about)}


class MinutesForm(NotesForm):
    text = forms.CharField(
        max_length=MAX_DOCUMENT_TEXT,
        widget=textarea(24),
        label="Minutes",
        help_text="A line that begins with # is a heading; lines that begin with - are a list.",
    )

    def configure(self, about: Meeting) -> None:
        written = minutes_actions.latest(about)
        text = written.text if written else ""
        self.add_notes(about, text)
        if not self.has_notes:
            self.initial.setdefault("text", apply_corrections(about, text))
        is_public = written is not None and not written.is_unpublished
        self.intro = (
            "The draft minutes are published, so your changes will be public as soon as you save."
            if is_public
            else "Only officers can see the draft minutes until you publish them."
        )
        if self.has_notes:
            self.intro += " Attendance, decisions and actions come from the meeting’s page."
        if written and (private := minutes_actions.describe_newly_private(written)):
            self.intro += f" These minutes were written before {private}. Remove any exempt information."


class OpenQueriesForm(BaseActionForm):
    """Warn that a decision in the minutes is disputed, and continue only if the clerk chooses to."""

    def configure(self, about: Any) -> None:
        super().configure(about)
        queries = sign_off.get_open_queries().filter(decision__agenda_item__meeting=self.get_meeting_id())
        self.queries = list(queries.select_related("raised_by", "decision__agenda_item"))
        if self.queries:
            self.intro_template = "governance/admin/meetings/minutes/_open_queries.html"
            self.fields["despite_queries"] = forms.BooleanField(
                label="Continue with the disputed wording",
                error_messages={"required": "Deal with each query first, or tick this box to continue."},
            )

    def get_meeting_id(self) -> int | None:
        return self.about.meeting_id

    def clean(self) -> dict[str, Any]:
        self.cleaned_data.pop("despite_queries", None)
        return self.cleaned_data


class PublishMinutesForm(OpenQueriesForm):
    intro = "The draft minutes, and any later changes to them, will be public. So will the attendance and decisions."

    def configure(self, about: Minutes) -> None:
        super().configure(about)
        if not minutes_text.has_sections(about.text):
            return
        for item in list_empty_items(about.meeting, minutes_text.read_notes(about.text)):
            self.intro += f" Nothing is minuted under item {item.display_number}, “{item.title}”."


class SignedForm(OpenQueriesForm):
    signed = build_file_field(label="Signed minutes", help_text="You can upload a scan.")


class _ApprovalForm(OpenQueriesForm):
    correction = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Corrections",
        help_text="Say what the meeting changed, and under which item. Leave blank if nothing.",
    )
    signed = build_file_field(required=False, label="Signed minutes", help_text="You can upload a scan.")


class ConfirmMinutesForm(_ApprovalForm, LaterMeetingForm):
    """Record approval from the page of the meeting that was minuted."""


class ItemApprovalForm(_ApprovalForm):
    """Record approval from the later meeting's agenda item."""

    def configure(self, about: AgendaItem) -> None:
        super().configure(about)
        if about.minutes_of:
            title = previous_minutes.format_title(about.minutes_of)
            self.intro = f"The {title} will be public, and marked as approved at this meeting."

    def get_meeting_id(self) -> int | None:
        return self.about.minutes_of_id


class ChooseMinutesForm(BaseActionForm):
    minutes_of = MeetingChoiceField(
        Meeting.objects.none(),
        required=False,
        empty_label="None",
        label="Meeting",
        help_text="Its published minutes go in the agenda pack, under this item.",
    )

    def configure(self, about: AgendaItem) -> None:
        set_queryset(self, "minutes_of", previous_minutes.get_candidates(about.meeting))
        self.initial["minutes_of"] = about.minutes_of_id


class CorrectMinutesForm(NotesForm, LaterMeetingForm):
    text = forms.CharField(max_length=MAX_DOCUMENT_TEXT, widget=textarea(24), label="Corrected minutes")
    correction = forms.CharField(widget=textarea(2), label="Corrections", help_text=OLD_WORDING_STAYS)
    signed = build_file_field(required=False, label="Signed corrected minutes")

    def configure(self, about: Any) -> None:
        super().configure(about)
        self.initial.setdefault("text", about.text)
        self.add_notes(about.meeting, about.text)
        if self.has_notes:
            self.intro = "To change a resolution, correct its decision on the meeting’s page."
            del self.fields[WORD_FILE]
            self.fields[minutes_text.ATTENDANCE] = build_note_field("Attendance")
            self.fields[minutes_text.APOLOGIES] = build_note_field("Apologies")
            self.fields[minutes_text.DECLARATIONS] = build_note_field("Declarations of interest")
            approved = minutes_text.read_sections(about.text) or self.sections
            for name in (minutes_text.ATTENDANCE, *minutes_text.STANDING_SECTIONS):
                self.initial[name] = approved.get(name, "")
