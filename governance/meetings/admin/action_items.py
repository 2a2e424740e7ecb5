"""The screens of the action log."""

from typing import Any

from django import forms
from django.db.models import F, QuerySet
from django.http import HttpRequest

from governance.meetings.actions import action_items
from governance.meetings.actions.action_items import CLOSED_STATES
from governance.meetings.admin.forms import LaterMeetingForm
from governance.models import Body, MeetingAction, Person
from governance.models.hiding.reader import stored_value
from governance.scrutiny.actions import corrections, recommendations
from governance.scrutiny.admin.forms import RECEIVED_ON_HELP_TEXT, ResponseFieldsMixin
from governance.ui.base_forms import ActionModelForm, BaseActionForm, BaseCorrectionForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.fields import DayInput, selectable_people, set_queryset, textarea
from governance.ui.registers import RegisterViewSet, get_body_buttons
from governance.ui.repeats import RepeatCheckForm, find_similar
from signpost.screens.action_view import Crumb


class ActionForm(RepeatCheckForm, ActionModelForm):
    owner = forms.ModelChoiceField(selectable_people(), required=False, empty_label="Not specified")

    class Meta(ActionModelForm.Meta):
        model = MeetingAction
        fields = ["text", "owner_title", "owner", "due_on"]
        labels = {"text": "Action", "owner_title": "Responsible post"}
        help_texts = {"owner_title": "Job title or role. This is published."}

    def find_repeat(self, values: dict[str, Any]) -> Any:
        parent = {"body" if isinstance(self.about, Body) else "agenda_item": self.about}
        open_actions = MeetingAction.objects.filter(state=MeetingAction.State.OPEN, **parent)
        return find_similar(open_actions, "text", values["text"])


class CorrectActionForm(ResponseFieldsMixin, BaseCorrectionForm):
    text = forms.CharField(widget=textarea(3), label="Action")
    owner_title = forms.CharField(required=False, max_length=200, label="Responsible post")
    due_on = forms.DateField(required=False, widget=DayInput(), label="Due date")
    asked_of = forms.ModelChoiceField(Body.objects.none(), label="To", empty_label=None)
    received_on = forms.DateField(widget=DayInput(), help_text=RECEIVED_ON_HELP_TEXT)
    progress = forms.CharField(widget=textarea(2))

    def configure(self, about: MeetingAction) -> None:
        self.fields = {name: self.fields[name] for name in corrections.list_correctable_fields(about)}
        if about.asked_of_id:
            self.fields["text"].label = "Recommendation"
        elif hasattr(about, "scrutiny"):
            self.fields["text"].label = "Question"
            self.fields["owner_title"].label = "Put to"
            self.fields["due_on"].label = "Deadline for a written response"
        if about.asked_of_id and "asked_of" in self.fields:
            current = Body.objects.filter(pk=about.asked_of_id)
            set_queryset(self, "asked_of", recommendations.list_executives() | current)
        super().configure(about)


class ProgressForm(BaseActionForm):
    progress = forms.CharField(
        widget=textarea(2), label="Progress", error_messages={"required": "Enter a progress update."}
    )

    def configure(self, about: MeetingAction) -> None:
        # Do not prefill a redaction notice, which would be saved over the real text.
        is_readable = stored_value(about, "progress") == about.progress
        self.initial["progress"] = about.progress if is_readable else ""


class CloseActionForm(LaterMeetingForm):
    state = forms.ChoiceField(
        choices=[(state.value, state.label) for state in MeetingAction.State if state in CLOSED_STATES], label="Status"
    )
    progress = forms.CharField(required=False, widget=textarea(2), label="Outcome, or reason for dropping the action")


class HandOverForm(BaseActionForm):
    owner = forms.ModelChoiceField(
        Person.objects.none(),
        label="Current owner",
        empty_label=None,
        help_text="All their open actions will be reassigned. Your reason is recorded against each one.",
    )
    to = forms.ModelChoiceField(selectable_people(), label="New owner")
    reason = forms.CharField(widget=textarea(2), label="Reason", help_text="For example: they left on 3 May.")

    def configure(self, about: Body) -> None:
        still_open = MeetingAction.objects.filter(body=about, state=MeetingAction.State.OPEN)
        set_queryset(self, "owner", Person.objects.filter(pk__in=still_open.values("owner")))


class ReportProgressView(RecordActionView):
    page_title = "Update progress"
    form_class = ProgressForm
    action = staticmethod(action_items.report_progress)
    validator = staticmethod(action_items.validate_progress)
    subject = "action"
    success_message = "Progress updated: {object}."


class CloseActionView(RecordActionView):
    page_title = "Close action"
    form_class = CloseActionForm
    action = staticmethod(action_items.close_action)
    validator = staticmethod(action_items.validate_close)
    subject = "action"
    success_message = "Closed: {object}."


class CorrectActionView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectActionForm
    action = staticmethod(corrections.correct_action)
    validator = staticmethod(corrections.validate_action_correction)
    subject = "action"
    success_message = "Correction saved."
    stores_uploads = False


class AssignItemActionView(RecordActionView):
    page_title = "Add action"
    form_class = ActionForm
    action = staticmethod(action_items.assign_action)
    subject = "agenda_item"
    success_message = "Action added: {object}."

    def get_blocking_errors(self) -> list[str]:
        return action_items.validate_action(body=self.object.meeting.body, agenda_item=self.object, by=self.by)


class AssignActionView(RecordActionView):
    page_title = "Add action"
    form_class = ActionForm
    action = staticmethod(action_items.assign_action)
    validator = staticmethod(action_items.validate_action)
    success_message = "Action added for the {object}."


class ReassignActionsView(RecordActionView):
    page_title = "Reassign actions"
    form_class = HandOverForm
    action = staticmethod(action_items.reassign_actions)
    validator = staticmethod(action_items.validate_reassignment)
    success_message = "Actions reassigned for the {object}."


class ActionRegisterViewSet(RegisterViewSet):
    model = MeetingAction
    name = "actions_register"
    url_prefix = "governance/registers/actions"
    menu_label = "Action log"
    section = "After a decision"
    intro = "Actions and recommendations arising from meetings."
    export_headings = {
        "text": "Action",
        "body.name": "Committee or board",
        "owner_title": "Owner’s job title",
        "owner": "Owner",
        "due_on": "Due",
        "state": "Status",
        "progress": "Progress",
        "chased_on": "Last reminder",
        "asked_of": "Recommended to",
        "received_on": "Received on",
        "answered_on": "Response date",
        "answer": "Response",
        "outcome": "Outcome",
    }
    list_filter = ["body", "state", "owner"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[MeetingAction]:
        return MeetingAction.objects.select_related("body", "owner", "asked_of").order_by(
            "-state", F("due_on").asc(nulls_last=True), "pk"
        )

    def get_list_buttons(self, by: Person) -> list[Crumb]:
        return get_body_buttons("assign", by)


ACTIONS: Actions = {
    "action": {"progress": ReportProgressView, "close": CloseActionView, "correct": CorrectActionView},
    "item": {"action": AssignItemActionView},
    "body": {"assign": AssignActionView, "reassign": ReassignActionsView},
}
