"""Forms for subject access searches, erasure, disposal and legal holds."""

from typing import Any

from django import forms
from django.db.models import Model
from django.urls import reverse
from django.utils.html import format_html

from governance.admin.forms.base import ActForm, WhyForm
from governance.admin.forms.fields import DayInput, lines, offer_choices
from governance.data_protection import erasure_scope
from governance.data_protection.actions import erase
from governance.data_protection.retention import DueForDisposal
from governance.ledger.serializers import subject_of
from governance.models import Body, Edition, ErasureRequest, RetentionRule
from governance.models.redaction.columns import texts
from governance.redaction.references import called


class DisclosureForm(forms.Form):
    name = forms.CharField(min_length=3, max_length=200, help_text="Of a person, or any words of a request.")
    body = forms.ModelChoiceField(Body.objects.all(), required=False, empty_label="All")
    since = forms.DateField(required=False, widget=DayInput(), label="Entered from")
    until = forms.DateField(required=False, widget=DayInput(), label="To")


class EraseForm(ActForm):
    part = forms.ChoiceField(required=False, help_text="What else repeats these words goes with them.")
    also_in = forms.MultipleChoiceField(
        required=False,
        widget=forms.CheckboxSelectMultiple,
        label="Where this person is meant",
        help_text="Others have the same name. Read each of these, and tick those from which it is to go. The rest stays.",
    )
    basis = forms.ChoiceField(
        choices=[each for each in ErasureRequest.Basis.choices if each[0] != ErasureRequest.Basis.RETENTION]
    )
    reason = forms.CharField(widget=lines(3), help_text="Without the words that are to go: the reason stays.")

    def choose(self, about: Any) -> None:
        filled = [each for each in texts(type(about)) if getattr(about, each) and about._meta.get_field(each).editable]
        offer_choices(self, "part", [("", "All its words"), *((each, called(about, each)) for each in filled)])
        if said := erasure_scope.may_mean_others(erasure_scope.own(about)):
            offer_choices(self, "also_in", [(each.subject, _to_read(each.row)) for each in said])
        else:
            del self.fields["also_in"]


class AgreeForm(ActForm):
    seen = forms.BooleanField(help_text="What is erased cannot be brought back. Its fingerprint, day and class stay.")

    def choose(self, about: ErasureRequest) -> None:
        what = f"{about.subject}, {about.part or 'all its words'}"
        seen = self.fields["seen"]
        seen.label = f"I have looked at {what}. {about.get_basis_display()}: {about.reason}"
        row = erasure_scope.row_of(about.subject)
        seen.help_text = format_html("{}. {}", _to_read(row) if row else about.subject, seen.help_text)
        if row and erasure_scope.namesakes(erasure_scope.own(row)):
            seen.help_text = format_html(
                "{} Others have the same name, so it stays in all that is not named here.", seen.help_text
            )
        if not self.is_bound and (others := erase.loses_words_too(about)):
            named = "; ".join(f"{each} ({subject_of(each)})" for each in others)
            seen.help_text = format_html("{} The same words go from: {}.", seen.help_text, named)
            if needed := [each for each in others if isinstance(each, Edition) and erasure_scope.duties(each)]:
                seen.help_text = format_html(
                    "{} What is still needed loses its title or other words for good: {}. To keep them, refuse this, and "
                    "have one part alone erased, such as the reasons.",
                    seen.help_text,
                    "; ".join(f"“{each}”" for each in needed),
                )


def _to_read(row: Model) -> str:
    """Leads to the row, beside the form."""
    address = reverse("governance_admin:record", args=subject_of(row).split(":"))
    return format_html('<a href="{}" target="_blank">Open {} in another tab</a>', address, row)


class NoteForm(ActForm):
    note = forms.CharField(
        widget=lines(3),
        label="What is not right, and what is",
        help_text="Anyone reads it beside the record, which stays as it was. Name nobody who need not be named.",
    )
    asked_on = forms.DateField(widget=DayInput(), label="Asked for on")


def until_looked_at() -> forms.DateField:
    """When the officers are asked whether a hold is still needed."""
    return forms.DateField(
        required=False,
        widget=DayInput(),
        label="Look at it again on",
        help_text="That day it comes to your desk. It is kept until somebody lifts the hold.",
    )


class HoldForm(ActForm):
    reason = forms.CharField(
        widget=lines(3), help_text="Such as an inquiry, a claim, or a request that is not answered."
    )
    until = until_looked_at()


class KeepHoldForm(WhyForm):
    until = until_looked_at()


class RuleForm(ActForm):
    months = forms.IntegerField(
        required=False, min_value=1, max_value=1200, label="Months", help_text="Leave empty to keep them for good."
    )
    authority = forms.CharField(max_length=200, label="By which authority", help_text="A law, or your schedule.")
    reason = forms.CharField(widget=lines(2), label="Why it changes")

    def choose(self, about: RetentionRule) -> None:
        self.initial = {"months": about.months, "authority": about.authority, **self.initial}


class BatchForm(forms.Form):
    """Which of the rows that are due go, and why."""

    rows = forms.MultipleChoiceField(label="", widget=forms.CheckboxSelectMultiple, required=False)
    every = forms.BooleanField(required=False)
    reason = forms.CharField(widget=lines(2), help_text="It stays, so it names nobody.")

    def __init__(self, *args: Any, due: list[DueForDisposal], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.due = {subject_of(line.row): line for line in due if not line.kept_because and not line.waits}
        offer_choices(self, "rows", [(subject, str(line.row)) for subject, line in self.due.items()])

    def chosen(self) -> list[Any]:
        chosen = self.due if self.cleaned_data["every"] else self.cleaned_data["rows"]
        return [self.due[subject].row for subject in chosen]
