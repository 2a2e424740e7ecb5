"""The screens that write, publish, approve and correct minutes."""

from collections.abc import Iterator
from copy import copy
from typing import Any

from django import forms
from django.http import HttpResponse
from django.utils.html import linebreaks
from wagtail.admin.rich_text import DraftailRichTextArea
from wagtail.rich_text import expand_db_html

from governance.core.emails import absolute_url
from governance.decisions import sign_off
from governance.meetings.admin.forms import LaterMeetingForm
from governance.meetings.minutes import minutes_text, previous_minutes
from governance.meetings.minutes.actions import approval
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.actions import notes as note_actions
from governance.meetings.minutes.actions.notes import build_html
from governance.meetings.minutes.exports.minutes import apply_corrections
from governance.meetings.minutes.exports.minutes_record import list_empty_items
from governance.models import AgendaItem, Meeting, Minutes
from governance.rules import exempt_information
from governance.ui.base_forms import OLD_WORDING_STAYS, BaseActionForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.fields import MeetingChoiceField, build_file_field, set_queryset, textarea
from governance.ui.record_urls import get_detail_url
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import MAX_DOCUMENT_TEXT

FEATURES = ["bold", "italic", "h3", "ol", "ul", "link", "superscript", "subscript", "strikethrough"]

WORD_FILE = "word_file"
_EXEMPT_HELP = "Never published. Only people who can read this item in full can see it."


class NotesForm(BaseActionForm):
    """A subclass calls `add_notes()` from `configure()`. Its `text` field stays only for minutes in plain text."""

    def add_notes(self, meeting: Meeting, text: str) -> None:
        self.stored_text = text
        self.items: list[AgendaItem] = []
        self.has_notes = "text" not in self.data and (not text or minutes_text.has_sections(text))
        if not self.has_notes:
            return
        del self.fields["text"]
        self.items = list(meeting.agenda.order_by("number"))
        self.has_stray_note = False
        self.notices: list[str] = []
        self.left_out: dict[str, str] = {}
        notes = minutes_text.read_notes(text)
        self.initial.update(notes)
        self.sections = build_html(meeting, notes)
        self.fields[WORD_FILE] = forms.FileField(
            required=False,
            label="Minutes written in Word",
            help_text="Optional. The text under each item’s heading goes into its note, for you to check.",
            widget=forms.FileInput({"accept": ".docx"}),
        )
        self.fields[minutes_text.OPENING] = build_note_field("Opening note", "For example, the officers who attended.")
        for item in self.items:
            self._add_item_fields(item)
        self.fields[minutes_text.CLOSING] = build_note_field("Closing note", "For example, when the meeting closed.")
        for item in meeting.items.exclude(pk__in=[item.pk for item in self.items]):
            self._show_removed_note(item)

    def _add_item_fields(self, item: AgendaItem) -> None:
        name = minutes_text.get_note_name(item)
        exempt_name = _get_exempt_name(item)
        is_private = exempt_information.is_private(item)
        self.initial[exempt_name] = minutes_text.clean_html(item.exempt_note)
        # Text that was typed as exempt stays so, even if the item has since been made public.
        if is_private or item.exempt_note or exempt_name in self.data:
            self.fields[exempt_name] = build_note_field(f"Exempt note on item {item.display_number}", _EXEMPT_HELP)
        if not is_private:
            self.fields[name] = build_note_field(f"Note on item {item.display_number}")
            return
        self.initial[exempt_name] += self.initial.pop(name, "")
        if name in self.data:  # it became private while the page was open
            self._set_posted(exempt_name, self._read_posted(exempt_name) + self._read_posted(name))

    def _show_removed_note(self, item: AgendaItem) -> None:
        name = minutes_text.get_note_name(item)
        posted = self._read_posted(name) + self._read_posted(_get_exempt_name(item))
        if posted:
            self.has_stray_note = True
        if html := posted or self.initial.get(name):
            self.left_out[f"Your note on “{item.display_title}”, which was removed from the agenda"] = html

    def _read_posted(self, name: str) -> str:
        return str(self.fields[minutes_text.OPENING].widget.value_from_datadict(self.data, self.files, name))

    def _set_posted(self, name: str, html: str) -> None:
        data: Any = copy(self.data)
        data[name] = self.fields[name].widget.format_value(html)
        self.data = data

    def list_rows(self) -> Iterator[dict[str, Any]]:
        """Yield the page in the order of the minutes: HTML from the record, or a field."""
        exempt_names = {minutes_text.get_note_name(item): _get_exempt_name(item) for item in self.items}
        for name, html in self.sections.items():
            names = [field_name for field_name in (name, exempt_names.get(name, "")) if field_name in self.fields]
            yield from ({"field": self[field_name]} for field_name in names)
            if html and not names:
                yield {"html": html}
        yield from ({"field": self[name]} for name in self.base_fields if name in self.fields)

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean()
        if not self.has_notes:
            return cleaned
        if self.has_stray_note:
            message = "An item has been removed from the agenda. Copy anything you need from its note, then save again."
            self.add_error(None, forms.ValidationError(message, code="item_removed"))
        if file := cleaned.pop(WORD_FILE, None):
            self._import_word(file.read())
        elif "from-word" in self.data and WORD_FILE not in self.errors:
            self.add_error(WORD_FILE, forms.ValidationError("Choose a Word file.", code="required"))
        notes = {name: cleaned.pop(name) for name in self.sections if name in cleaned}
        exempt_notes = {}
        for item in self.items:
            notes.setdefault(minutes_text.get_note_name(item), "")
            exempt_notes[item.pk] = cleaned.pop(_get_exempt_name(item), "")
        return cleaned | {"notes": notes, "exempt_notes": exempt_notes}

    def _import_word(self, data: bytes) -> None:
        """Fill in the notes, keeping what was typed. Nothing is saved until the clerk has seen the result."""
        from governance.meetings.minutes import imports  # noqa: PLC0415 (slow to import)

        try:
            imported = imports.read_minutes(data, self.items, self.sections)
        except UnreadableInputError as error:
            self.add_error(WORD_FILE, forms.ValidationError(str(error), code=error.code))
            return
        private = filter(exempt_information.is_private, self.items)
        exempt_names = {minutes_text.get_note_name(item): _get_exempt_name(item) for item in private}
        for note_name, html in imported.notes.items():
            name = exempt_names.get(note_name, note_name)
            earlier = imports.find_missing_text(self._read_posted(name), html)
            self._set_posted(name, html + earlier)
            if earlier:
                label = self.fields[name].label
                self.notices.append(f"{label}: your earlier text is kept at the end. Delete any that is out of date.")
        self.notices += imported.notices
        self.left_out |= imported.left_out
        self.needs_review = True


def _get_exempt_name(item: AgendaItem) -> str:
    return f"exempt_note_{item.pk}"


class NoteEditor(DraftailRichTextArea):
    def value_from_datadict(self, data: Any, files: Any, name: str) -> str:
        try:
            html = super().value_from_datadict(data, files, name) or ""
        except (ValueError, TypeError, LookupError, AttributeError):  # not the editor's JSON
            html = linebreaks(data[name], autoescape=True)
        # A link to a page must also work from a downloaded file.
        html = expand_db_html(html).replace('<a href="/', f'<a href="{absolute_url("/")}')
        return minutes_text.clean_html(html)


def build_note_field(label: str, help_text: str = "") -> forms.CharField:
    editor = NoteEditor(features=FEATURES)
    editor.options["ariaLabel"] = label
    return forms.CharField(label=label, help_text=help_text, required=False, widget=editor)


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


class ApproveMinutesView(RecordActionView):
    page_title = "Record approval of minutes"
    form_class = ItemApprovalForm
    action = staticmethod(approval.approve_minutes)
    validator = staticmethod(approval.validate_approval)
    subject = "agenda_item"
    success_message = "Approval of the minutes recorded."

    def is_listed(self) -> bool:
        return self.object.minutes_of_id is not None


class ChooseMinutesView(RecordActionView):
    page_title = "Choose minutes to approve"
    button = "Save"
    form_class = ChooseMinutesForm
    action = staticmethod(approval.choose_minutes)
    validator = staticmethod(approval.validate_choice)
    subject = "agenda_item"
    success_message = "Agenda item updated."

    def is_listed(self) -> bool:
        item = self.object
        if item.minutes_of_id:
            return True
        return item.purpose == AgendaItem.Purpose.STANDING and previous_minutes.get_candidates(item.meeting).exists()


class _RefreshedMinutesView(RecordActionView):
    """Bring draft minutes up to date with the meeting's record before acting on them."""

    def run(self, **values: Any) -> Any:
        note_actions.refresh_draft(minutes=self.object, by=self.by)
        return super().run(**values)


class _NotesView(RecordActionView):
    """Minutes with a note for each item have their own page. Minutes in plain text use the usual one."""

    def render_to_response(self, context: dict[str, Any], **kwargs: Any) -> HttpResponse:
        if context["form"].has_notes:
            self.template_name = "governance/admin/meetings/minutes/notes.html"
        return super().render_to_response(context, **kwargs)


class PublishMinutesView(_RefreshedMinutesView):
    page_title = "Publish draft minutes"
    form_class = PublishMinutesForm
    action = staticmethod(minutes_actions.publish_minutes)
    validator = staticmethod(minutes_actions.validate_publication)
    success_message = "Draft published: {object}."


class ConfirmMinutesView(_RefreshedMinutesView):
    page_title = "Record approval of minutes"
    form_class = ConfirmMinutesForm
    action = staticmethod(minutes_actions.confirm_minutes)
    validator = staticmethod(minutes_actions.validate_confirmation)
    success_message = "Approval recorded: {object}."


class CorrectMinutesView(_NotesView):
    page_title = "Correct minutes"
    form_class = CorrectMinutesForm
    validator = staticmethod(minutes_actions.validate_correction)
    success_message = "Minutes corrected: {object}."

    def run(self, **values: Any) -> Any:
        correct = minutes_actions.correct_minutes if "text" in values else note_actions.correct_notes
        return correct(minutes=self.object, by=self.by, **values)


class SignMinutesView(_RefreshedMinutesView):
    page_title = "Attach signed minutes"
    form_class = SignedForm
    action = staticmethod(minutes_actions.sign_minutes)
    validator = staticmethod(minutes_actions.validate_signing)
    success_message = "Signed minutes attached: {object}."


class WriteMinutesView(_NotesView):
    page_title = "Write minutes"
    button = "Save minutes"
    form_class = MinutesForm
    validator = staticmethod(minutes_actions.validate_draft)
    success_message = "Minutes saved: {object}."

    def run(self, **values: Any) -> Any:
        write = minutes_actions.write_minutes if "text" in values else note_actions.write_notes
        return write(meeting=self.object, by=self.by, **values)

    def get_success_url(self) -> str:
        return get_detail_url(self.result)


class FileOfficialRecordView(RecordActionView):
    page_title = "Save official record"
    form_class = OfficialRecordForm
    action = staticmethod(minutes_actions.file_official_record)
    validator = staticmethod(minutes_actions.validate_official_record)
    success_message = "Official record saved: {object}."

    def run(self, **values: Any) -> Any:
        if draft := minutes_actions.latest(self.object):
            note_actions.refresh_draft(minutes=draft, by=self.by)
        return super().run(**values)


ACTIONS: Actions = {
    "minutes": {
        "publish": PublishMinutesView,
        "confirm": ConfirmMinutesView,
        "correct": CorrectMinutesView,
        "sign": SignMinutesView,
    },
    "meeting": {"minutes": WriteMinutesView, "record": FileOfficialRecordView},
    "item": {"approve-minutes": ApproveMinutesView, "choose-minutes": ChooseMinutesView},
}
