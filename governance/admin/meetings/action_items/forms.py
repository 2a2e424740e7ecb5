"""Forms for the action log."""

from typing import Any

from django import forms

from governance.admin.base_forms import ActionModelForm, BaseActionForm, OptimisticLockForm
from governance.admin.fields import selectable_people, set_choices, set_queryset, textarea
from governance.admin.meetings.forms import LaterMeetingForm
from governance.meetings.actions.action_items import CLOSED_STATES
from governance.models import Body, MeetingAction, Person


class ActionForm(ActionModelForm):
    owner = forms.ModelChoiceField(selectable_people(), required=False, empty_label="Not specified")

    class Meta(ActionModelForm.Meta):
        model = MeetingAction
        fields = ["text", "owner_title", "owner", "due_on"]
        labels = {"text": "Action", "owner_title": "Responsible post"}
        help_texts = {"owner_title": "Job title or role. This is published."}


class ProgressForm(OptimisticLockForm):
    progress = forms.CharField(
        widget=textarea(2), label="Progress", error_messages={"required": "Enter a progress update."}
    )

    def current_state(self) -> str:
        return str(self.about.progress)


class CloseActionForm(LaterMeetingForm):
    state = forms.ChoiceField(label="Status")
    progress = forms.CharField(required=False, widget=textarea(2), label="Outcome, or reason for dropping the action")

    def configure(self, about: Any) -> None:
        super().configure(about)
        set_choices(self, "state", [(each.value, each.label) for each in MeetingAction.State if each in CLOSED_STATES])

    def clean_state(self) -> MeetingAction.State:
        return MeetingAction.State(self.cleaned_data["state"])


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
