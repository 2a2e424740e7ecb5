"""The screens that send a draft to a body that keeps its own record, and record what it decided."""

from functools import cached_property
from typing import Any

from django import forms
from django.urls import reverse_lazy
from django.utils import timezone

from governance.decisions.actions import external
from governance.decisions.admin.decision_forms import ConditionFormSet, ConditionsMixin
from governance.decisions.conditions.admin.forms import AgendaItemField
from governance.meetings.actions import external as external_meetings
from governance.meetings.imports import matches
from governance.meetings.minutes.actions import minutes
from governance.meetings.minutes.actions.minutes import get_signed_file_id
from governance.models import AgendaItem, Body, Decision, Edition, Meeting, Submission
from governance.rules import approval_routes, attendance
from governance.rules.types import Resolution, pop_fields
from governance.states import Outcome
from governance.ui.base_forms import BaseActionForm, BaseCorrectionForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.fields import DayInput, build_file_field, set_choices, set_queryset, textarea


def _build_meeting_date_field(help_text: str = "") -> forms.DateField:
    return forms.DateField(widget=DayInput(), label="Date of their meeting", help_text=help_text)


def _build_link_field(help_text: str = "This is published.") -> forms.URLField:
    return forms.URLField(
        required=False, max_length=200, assume_scheme="https", label="Link to the minutes", help_text=help_text
    )


def _build_copy_field() -> forms.FileField:
    return build_file_field(required=False, label="Or a copy of the minutes", help_text="A copy is not published.")


def build_publication_field(*, required: bool) -> forms.DateField:
    return forms.DateField(
        required=required,
        widget=DayInput(),
        label="Date they published the decision",
        help_text="The call-in period runs from this date.",
    )


class SendForm(BaseActionForm):
    intro = "Next, download the papers and send them to the board’s clerk. Signpost does not email them."
    meeting_on = _build_meeting_date_field("This is published.")


class CorrectDateForm(BaseCorrectionForm):
    meeting_on = _build_meeting_date_field()

    def configure(self, about: Edition) -> None:
        submission = external_meetings.find_waiting_submission(about)
        if submission and (sent := external_meetings.find_sent_item(submission)):
            self.initial["meeting_on"] = attendance.day_of(sent.meeting)


class ScrutinyItemForm(BaseActionForm):
    intro = "You can then add its questions and recommendations under Governance > Scrutiny."
    meeting_on = _build_meeting_date_field()
    title = forms.CharField(max_length=255, label="Agenda item", help_text="This is published.")


class CorrectTitleForm(BaseCorrectionForm):
    title = forms.CharField(max_length=255, label="Agenda item")


class MinutesLinkForm(BaseActionForm):
    address = _build_link_field()
    signed = _build_copy_field()

    def configure(self, about: Meeting) -> None:
        self.initial["address"] = about.official_record_url
        self.also_shown = {"copy of the minutes": get_signed_file_id(about)}


class CorrectMinutesLinkForm(MinutesLinkForm, BaseCorrectionForm):
    pass


class PublishForm(BaseActionForm):
    intro = "This publishes the decision notice today. The decision cannot take effect until the call-in period ends."

    def configure(self, about: Decision) -> None:
        if about.is_external:
            self.intro = "The call-in period runs from the day on which they published the decision."
            self.fields["published_on"] = build_publication_field(required=True)


class TheirDecisionForm(ConditionsMixin):
    """A decision on an edition or, from the body's page, on any other subject."""

    title = forms.CharField(max_length=255, help_text="Record a decision on a draft from that draft’s page instead.")
    agenda_item = AgendaItemField(
        AgendaItem.objects.none(),
        required=False,
        label="Item imported from Modern.gov",
        empty_label="None of these",
        help_text="Select the item that was about this draft, so that the decision is listed once.",
    )
    decided_on = forms.DateField(widget=DayInput(), label="Date of decision")
    outcome = forms.TypedChoiceField(
        coerce=Outcome,
        help_text="For “approved subject to a change”, choose “Approved with conditions” and open Conditions below.",
    )
    wording = forms.CharField(widget=textarea(4), label="Resolution", help_text="Copy the wording from their record.")
    public_wording = forms.CharField(widget=textarea(2), label="Public summary of the resolution")
    reasons = forms.CharField(
        required=False, widget=textarea(2), help_text="Needed if it was referred back or withdrawn."
    )
    published_on = build_publication_field(required=False)
    address = _build_link_field("If they are not out yet, leave this blank. You will get a task.")
    signed = _build_copy_field()

    def configure(self, about: Body | Edition) -> None:
        submission = None
        if isinstance(about, Body):
            self._configure_body(about, submission=None)
            del self.fields["agenda_item"]
            del self.fields["public_wording"]
        elif submission := external_meetings.find_waiting_submission(about):
            self._configure_submission(submission)
        has_text = submission is not None
        self.conditions = ConditionFormSet(self.data, prefix="condition", more=3, form_kwargs={"has_text": has_text})

    def _configure_body(self, body: Body, submission: Submission | None) -> None:
        self.intro = (
            f"Enter what the {body} decided. Nobody confirms this: it is public and applies as soon as you save."
        )
        outcomes = approval_routes.list_outcomes(submission)
        set_choices(self, "outcome", [("", "Choose"), *((outcome.value, outcome.label) for outcome in outcomes)])
        if not body.terms.filter(call_in_days__gt=0).exists():
            del self.fields["published_on"]

    def _configure_submission(self, submission: Submission) -> None:
        self._configure_body(submission.body, submission)
        del self.fields["title"]
        if external.is_private(submission):
            self.intro = "This draft is private, so the public sees only the outcome and your summary. The decision applies as soon as you save."
        else:
            del self.fields["public_wording"]

        sent = external_meetings.find_sent_item(submission)
        if sent and sent.meeting.starts_at <= timezone.now():
            self.fields["decided_on"].initial = attendance.day_of(sent.meeting)
            self.fields["address"].initial = sent.meeting.official_record_url

        imported = external.get_imported_items(submission)
        if not imported or (sent and sent.modern_gov_id):
            del self.fields["agenda_item"]
            return
        set_queryset(self, "agenda_item", imported)
        titles = {item.pk: item.title for item in imported}
        self.fields["agenda_item"].initial = matches.suggest(submission.passage.edition.title, titles)


class TheirDecisionView(RecordActionView):
    page_title = "Record their decision"
    form_class = TheirDecisionForm
    action = staticmethod(external.record_external_decision)
    validator = staticmethod(external.validate_external_decision)
    success_message = "Decision recorded for the {object}."

    def run(self, **values: Any) -> Any:
        resolution = Resolution(**pop_fields(Resolution, values))
        return super().run(resolution=resolution, **values)


class SendToBoardView(RecordActionView):
    page_title = "Enter the meeting date"
    button = "Save date"
    form_class = SendForm
    action = staticmethod(external_meetings.send_to_board)
    validator = staticmethod(external_meetings.validate_send)
    success_message = "Date saved. Now download the papers and send them to the board’s clerk."


class CorrectMeetingDateView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectDateForm
    action = staticmethod(external_meetings.correct_meeting_date)
    validator = staticmethod(external_meetings.validate_date_correction)
    success_message = "Date corrected. The cover report now has the new date."


class TheirDecisionOnDraftView(TheirDecisionView):
    success_message = "Decision recorded: {object}."

    @cached_property
    def submission(self) -> Any:
        """The submission that is waiting for the board. Without one there is a blocking error."""
        return external_meetings.find_waiting_submission(self.object)

    def get_arguments(self) -> dict[str, Any]:
        return {"body": self.submission.body, "submission": self.submission, "by": self.by}

    def get_blocking_errors(self) -> list[str]:
        return super().get_blocking_errors() if self.submission else [external_meetings.NOT_WAITING]


class RecordScrutinyItemView(RecordActionView):
    page_title = "Record their meeting"
    form_class = ScrutinyItemForm
    action = staticmethod(external_meetings.record_scrutiny_item)
    validator = staticmethod(external_meetings.validate_scrutiny_item)
    success_message = "Meeting recorded. Add its questions and recommendations below."
    success_url = reverse_lazy("scrutiny_admin:index")


class AddMinutesLinkView(RecordActionView):
    page_title = "Add the minutes"
    form_class = MinutesLinkForm
    action = staticmethod(minutes.file_official_record)
    validator = staticmethod(external_meetings.validate_minutes_link)
    success_message = "Minutes added: {object}."


class CorrectMinutesLinkView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectMinutesLinkForm
    action = staticmethod(external_meetings.correct_minutes_link)
    validator = staticmethod(external_meetings.validate_minutes_link)
    success_message = "Corrected: the minutes of {object}."


class CorrectItemTitleView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectTitleForm
    action = staticmethod(external_meetings.correct_item_title)
    validator = staticmethod(external_meetings.validate_title_correction)
    subject = "agenda_item"
    success_message = "Correction saved."


# An edition's actions are offered as its next steps, not in its list of actions.
ACTIONS: Actions = {
    "item": {"correct-title": CorrectItemTitleView},
    "edition": {
        "send": SendToBoardView,
        "correct-date": CorrectMeetingDateView,
        "their-decision": TheirDecisionOnDraftView,
    },
    "body": {"their-decision": TheirDecisionView, "their-meeting": RecordScrutinyItemView},
    "meeting": {"add-minutes": AddMinutesLinkView, "correct-minutes": CorrectMinutesLinkView},
}
