"""Forms for scheduling a meeting and adding agenda items."""

from datetime import datetime, time
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.utils import timezone

from governance.admin.forms.fields import ClockInput, DayInput, set_choices, set_queryset, textarea
from governance.models import Access, AgendaItem, Body, Meeting, Submission
from governance.rules import exempt_information


class MeetingForm(forms.Form):
    """The date and venue of a new meeting. Given a `submission`, the meeting is for that submission's board."""

    body = forms.ModelChoiceField(Body.objects.none(), empty_label=None, label="Committee or board")
    day = forms.DateField(widget=DayInput(), label="Date")
    begins = forms.TimeField(widget=ClockInput(), label="Start time", initial=time(14, 0))
    place = forms.CharField(max_length=200, required=False, label="Venue", help_text="A room, or how to join online.")
    in_the_past = forms.BooleanField(required=False, label="This meeting has already taken place")

    def __init__(self, *args: Any, bodies: QuerySet[Body], submission: Submission | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "body", bodies.filter(pk=submission.body_id) if submission else bodies)

    @property
    def starts_at(self) -> datetime:
        moment = datetime.combine(self.cleaned_data["day"], self.cleaned_data["begins"])
        return timezone.make_aware(moment)


class SubmissionChoiceField(forms.ModelChoiceField):
    def label_from_instance(self, submission: Submission) -> str:
        return submission.passage.edition.title


class AgendaItemForm(forms.Form):
    submission = SubmissionChoiceField(
        Submission.objects.none(),
        required=False,
        label="Edition for decision",
        empty_label="None (other business)",
    )
    title = forms.CharField(max_length=255, required=False, help_text="Leave blank to use the edition’s own title.")
    recommendation = forms.CharField(
        required=False,
        widget=textarea(3),
        help_text="This prefills the resolution. Leave blank to use the lead officer’s recommendation for an edition.",
    )
    purpose = forms.ChoiceField(
        choices=[("", "Automatic"), *AgendaItem.Purpose.choices],
        required=False,
        help_text="Automatic makes apologies, declarations of interest and minutes standing items, which go first. "
        "A report to a scrutiny board is “To discuss”. Anything else is “To decide”.",
    )
    presented_by = forms.CharField(max_length=200, required=False, help_text="Job title.")
    urgent_reason = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Reason for urgency",
        help_text="Only needed after the agenda is published. Give the chair’s reason for accepting a late item.",
    )
    access = forms.ChoiceField(
        choices=Access,
        initial=Access.OPEN,
        label="Public or exempt",
        help_text="For a private item, add its public title and ground afterwards with “Make exempt (Part 2)”.",
        error_messages={"invalid_choice": "This board cannot exclude the public on that ground. Select another."},
    )

    def __init__(self, *args: Any, waiting: QuerySet[Submission], meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "submission", waiting)
        lawful = exempt_information.available_grounds(meeting.body, timezone.localdate(meeting.starts_at))
        set_choices(self, "access", [(each.value, each.label) for each in (Access.OPEN, *lawful)])

    def clean_purpose(self) -> AgendaItem.Purpose | None:
        return AgendaItem.Purpose(self.cleaned_data["purpose"]) if self.cleaned_data["purpose"] else None
