"""Forms for writing a report, choosing its date and attaching it to an agenda item."""

from typing import Any

from django import forms
from django.utils import timezone

from governance.admin.forms.base import PrefilledForm
from governance.admin.forms.fields import DayInput, textarea
from governance.models import AgendaItem, BoardReport, Body, Indicator, Person
from governance.reports import actions, selectors

PARAGRAPHS = "Each line becomes a paragraph. Start a line with “- ” for a bullet point."
NOTE_ONLY = ("national_context", "local_context", "progress", "strategy_review", "health_inequalities")


def _narrative(label: str, help_text: str) -> forms.CharField:
    return forms.CharField(label=label, help_text=help_text, required=False, widget=textarea(4), max_length=20_000)


class ReportForm(PrefilledForm):
    intro = (
        "Write only the narrative. Dates, approvals, priorities and figures are added for you. "
        "Do not include exempt information: every governance officer can read this report."
    )

    title = forms.CharField(label="Subject", max_length=200)
    body = forms.ModelChoiceField(Body.objects.all(), label="To")
    as_at = forms.DateField(label="Date", widget=DayInput(), help_text="The report shows the position as at this date.")
    author_post = forms.CharField(label="Author’s job title", max_length=200, required=False)
    purpose = _narrative("Purpose of the note", PARAGRAPHS)
    recommendations = _narrative("Recommendations", "One on each line.")
    national_context = _narrative("National context", "Figures for the charts that you choose follow this text.")
    local_context = _narrative("Local context", "The JSNA, self-evaluation, priorities and ambitions follow this text.")
    progress = _narrative("Progress", "This text follows the priorities.")
    strategy_review = _narrative("Review of the strategy", "This text follows the workshop and the draft’s due date.")
    health_inequalities = _narrative("Health inequalities impact", "If there is no impact, say so.")
    indicator_ids = forms.TypedMultipleChoiceField(
        label="Charts",
        coerce=int,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="If you choose none, the report has charts for the first two measures in the action plan.",
    )

    def configure(self, about: BoardReport) -> None:
        if about.kind == BoardReport.Kind.HIGHLIGHT:
            for name in NOTE_ONLY:
                del self.fields[name]
            self.fields["purpose"].label = "Summary"
        for name, error in actions.REQUIRED[about.kind].items():
            self.fields[name].required = True
            self.fields[name].error_messages["required"] = error
        charts = self.fields["indicator_ids"]
        assert isinstance(charts, forms.ChoiceField)
        charts.choices = [(indicator.pk, indicator.title) for indicator in Indicator.objects.public()]
        self.initial.update({name: about.serializable_value(name) for name in self.fields})


class AsAtForm(forms.Form):
    as_at = forms.DateField(label="Show as at", widget=DayInput(), required=False)


class AgendaItemField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Any) -> str:
        return f"{obj.meeting}: item {obj.number}, {obj.title}"


class AttachForm(forms.Form):
    agenda_item = AgendaItemField(
        AgendaItem.objects.none(),
        error_messages={
            "required": "Choose an agenda item.",
            "invalid_choice": "Choose an item of an upcoming meeting that you clerk.",
        },
    )

    def __init__(self, *args: Any, by: Person | None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        field = self.fields["agenda_item"]
        assert isinstance(field, AgendaItemField)
        self.items = selectors.items_clerked_by(by, timezone.localdate()) if by else AgendaItem.objects.none()
        field.queryset = self.items
