"""The screen that hands a leaver's posts, seats and work to a successor."""

from collections.abc import Iterator
from datetime import date
from functools import cached_property
from typing import Any

from django import forms
from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from wagtail.admin import messages

from governance.bodies.admin.access import report_access_problems
from governance.bodies.admin.forms import NEW_PERSON_HELP_TEXT
from governance.models import Person, ReportingRound
from governance.overview.handover import actions, selectors
from governance.plan.rounds.selectors import list_requested
from governance.ui.action_view import GovernanceActionView
from governance.ui.fields import DayInput, selectable_people, set_queryset
from signpost.dates import format_date
from signpost.screens.action_view import Crumb

# An appointment that has ended cannot be reopened, so a slip in the year must not get through.
MAX_DAYS_FROM_TODAY = 180


class SuccessorField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Any) -> str:
        return f"{obj} ({obj.contact_email or 'no email address'})"


class HandoverForm(forms.Form):
    successor = SuccessorField(
        Person.objects.none(),
        empty_label="Select a person",
        help_text=NEW_PERSON_HELP_TEXT,
        error_messages={"required": "Select a successor."},
    )
    starts_on = forms.DateField(
        label="Successor’s first day",
        widget=DayInput(),
        initial=timezone.localdate,
        help_text="Posts, drafts and seats change hands on this day. Actions, indicators and risks move straight away.",
    )

    def __init__(self, *args: Any, leaver: Person, offered: list[selectors.Responsibility], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        set_queryset(self, "successor", selectable_people().exclude(pk=leaver.pk).select_related("user"))
        for responsibility in offered:
            self.fields[responsibility.key] = forms.BooleanField(
                label=responsibility.label, required=False, initial=not responsibility.gives_access
            )
        self.checkboxes = [(self[responsibility.key], responsibility.details) for responsibility in offered]

    def clean_starts_on(self) -> date:
        starts_on: date = self.cleaned_data["starts_on"]
        if abs((starts_on - timezone.localdate()).days) > MAX_DAYS_FROM_TODAY:
            message = f"Enter a date within {MAX_DAYS_FROM_TODAY} days of today. Check the year."
            raise forms.ValidationError(message, code="date_too_far")
        return starts_on


class HandoverView(GovernanceActionView):
    model = Person
    form_class = HandoverForm
    template_name = "governance/admin/overview/handover.html"
    page_title = "Hand over from {object}"
    button = "Hand over responsibilities"
    success_message = "Handed over from {object}."

    def get_blocking_errors(self) -> list[str]:
        return actions.validate_handover(by=self.by)

    @cached_property
    def responsibilities(self) -> list[selectors.Responsibility]:
        return [] if self.blocking_errors else selectors.list_responsibilities(self.object, by=self.by)

    def get_form_kwargs(self) -> dict[str, Any]:
        offered = [responsibility for responsibility in self.responsibilities if not responsibility.errors]
        return super().get_form_kwargs() | {"leaver": self.object, "offered": offered}

    @transaction.atomic
    def run(self, **values: Any) -> Person:
        successor = values.pop("successor")
        starts_on = values.pop("starts_on")
        keys = [key for key, is_ticked in values.items() if is_ticked]
        held = actions.hand_over(leaver=self.object, successor=successor, keys=keys, starts_on=starts_on, by=self.by)
        report_access_problems(self.request, held)
        if notes := list(_list_next_steps(self.object, successor, held)):
            messages.warning(self.request, " ".join(notes))
        return successor

    def get_crumbs(self) -> list[Crumb]:
        people = ("People", reverse("governance_people_modeladmin_index"))
        return [people, (str(self.object), _get_person_url(self.object))]

    def get_success_url(self) -> str:
        return _get_person_url(self.result)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            leaver=self.object,
            refused=[responsibility for responsibility in self.responsibilities if responsibility.errors],
            conditions=[] if self.blocking_errors else selectors.list_conditions(self.object, by=self.by),
            **kwargs,
        )


def _get_person_url(person: Person) -> str:
    return reverse("governance_people_modeladmin_inspect", args=[person.pk])


def _list_next_steps(leaver: Person, successor: Person, held: list[actions.Held]) -> Iterator[str]:
    for row in held:
        if row.valid_to:
            yield f"{successor}’s {row._meta.verbose_name} at the {row.body} ends on {format_date(row.valid_to)}."
    if not successor.contact_email:
        yield f"{successor} has no email address, so will get no papers or reminders."
    open_rounds = ReportingRound.objects.filter(closed_on=None).exclude(links__owner=successor)
    if any(list_requested(open_round, successor) for open_round in open_rounds):
        yield f"A reporting round is open. Email {successor} their link from “Reporting rounds”."
    if leaver.user and leaver.user.is_active:
        yield f"{leaver} can still sign in. If they are leaving, ask an administrator to deactivate their account."
