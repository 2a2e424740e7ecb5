"""Forms for running a round and for reporting while signed in."""

from datetime import date
from typing import Any

from django import forms
from django.utils import timezone

from governance.models import ReportingLink, ReportingRound
from governance.plan.rounds.actions.updates import validate_date
from governance.plan.rounds.forms import UpdateForm, build_text_field
from governance.plan.rounds.items import Item
from governance.plan.rounds.selectors import name_period
from governance.ui.base_forms import BaseActionForm, PrefilledForm, ReasonForm
from governance.ui.fields import DayInput


class RoundForm(PrefilledForm):
    starts_on = forms.DateField(label="Period start", widget=DayInput())
    ends_on = forms.DateField(label="Period end", widget=DayInput())
    due_on = forms.DateField(
        label="Deadline", widget=DayInput(), help_text="Owners can still answer after this, until you close the round."
    )
    name = forms.CharField(
        required=False, max_length=100, help_text="Shown to the public. Leave it empty to use the period’s months."
    )

    def configure(self, about: ReportingRound) -> None:
        super().configure(about)
        if about.name == name_period(about.starts_on, about.ends_on):
            self.initial["name"] = ""  # so that it follows a change of dates
        if about.pk is None:
            for name, value in list(self.initial.items()):
                self.suggest(name, value)

    def clean_due_on(self) -> date:
        due_on: date = self.cleaned_data["due_on"]
        if due_on < timezone.localdate() and due_on != self.about.due_on:
            raise forms.ValidationError("The deadline must be today or later.", code="deadline_passed")
        return due_on

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if not self.errors:
            data["name"] = data["name"] or name_period(data["starts_on"], data["ends_on"])
        return data


class CloseForm(BaseActionForm):
    """`about` is the items waiting for review, which may have arrived since the page was opened."""

    def configure(self, about: list[Item]) -> None:
        if any(item.round for item in about):
            self.fields["leave_out"] = forms.BooleanField(
                label="Leave the unreviewed updates out of this round",
                error_messages={"required": "Review the updates first, or tick this box."},
            )

    def clean(self) -> dict[str, Any]:
        return {}


class ReopenForm(ReasonForm):
    intro = (
        "Owners’ links will work again, but nobody is emailed until you chase them. The public plan will say that the "
        "round has been reopened. Closing it again freezes the statuses, figures and risk scores as they are on that day."
    )
    warning = (
        "If you downloaded a report on this round and sent it to a board, make the change in the next round instead."
    )

    def configure(self, about: ReportingRound) -> None:
        self.fields["reason"].help_text = "Kept in the audit trail. It is not shown on the public plan."
        self.fields["reason"].error_messages["required"] = "Enter a reason for reopening the round."


class ReplaceLinkForm(BaseActionForm):
    def configure(self, about: ReportingLink) -> None:
        if about.owner.contact_email:
            delivery = f"The new link will be emailed to {about.owner.contact_email}."
        else:
            delivery = "They have no email address, so pass on the new link yourself."
        self.intro = f"The current link for {about.owner} will stop working. Their updates will stay. {delivery}"


class ReviewSettingForm(PrefilledForm):
    review_updates = forms.BooleanField(
        label="Review signed-in owners’ updates before they are published",
        required=False,
        help_text="Updates sent by link are always reviewed. Your own are published at once.",
    )


class ReturnForm(forms.Form):
    reason = build_text_field(
        "What needs to change",
        "This is emailed to the owner, so do not quote a private note.",
        missing="Say what needs to change.",
    )


class SignedInUpdateForm(UpdateForm):
    round_id = forms.IntegerField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, item: Item, **kwargs: Any) -> None:
        super().__init__(*args, item=item, **kwargs)
        self.initial["round_id"] = item.round.pk if item.round else None
        if item.progress:
            self.fields["dated"] = forms.DateField(label="Date", widget=DayInput(), initial=timezone.localdate)

    def clean_dated(self) -> date:
        dated: date = self.cleaned_data["dated"]
        if errors := validate_date(dated, self.item):
            raise forms.ValidationError(errors[0], code="out_of_range")
        return dated

    def clean(self) -> dict[str, Any]:
        if self.cleaned_data.pop("round_id", None) not in (None, self.initial["round_id"]):
            self.replace_input("round_id", self.initial["round_id"])
            message = (
                "The round closed after you opened this page. Send the update again to record it after that round."
            )
            raise forms.ValidationError(message, code="round_closed")
        return self.cleaned_data
