"""Forms for writing a report, choosing its date and attaching it to an agenda item."""

from typing import Any

from django import forms
from django.core.validators import MaxLengthValidator
from django.utils import timezone

from governance.admin.forms.base import ActionModelForm
from governance.admin.forms.fields import DayInput, set_choices, textarea
from governance.models import AgendaItem, BoardReport, Indicator, Person
from governance.reports import actions, selectors

PARAGRAPHS = "Each line becomes a paragraph. Start a line with “- ” for a bullet point."
NOTE_ONLY = ("national_context", "local_context", "progress", "strategy_review", "health_inequalities")
NARRATIVE = ("purpose", "recommendations", *NOTE_ONLY)
MAX_NARRATIVE_LENGTH = 20_000


class ReportForm(ActionModelForm):
    intro = (
        "Write only the narrative. Dates, approvals, priorities and figures are added for you. "
        "Do not include exempt information: every governance officer can read this report."
    )

    indicator_ids = forms.TypedMultipleChoiceField(
        label="Charts",
        coerce=int,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="If you choose none, the report has charts for the first two measures in the action plan.",
    )

    class Meta(ActionModelForm.Meta):
        model = BoardReport
        fields = ["kind", "title", "body", "as_at", "author_post", *NARRATIVE, "indicator_ids"]
        widgets = {"kind": forms.HiddenInput, **dict.fromkeys(NARRATIVE, textarea(4))}
        labels = {
            "title": "Subject",
            "body": "To",
            "as_at": "Date",
            "author_post": "Author’s job title",
            "purpose": "Purpose of the note",
            "strategy_review": "Review of the strategy",
        }
        help_texts = {
            "as_at": "The report shows the position as at this date.",
            "purpose": PARAGRAPHS,
            "recommendations": "One on each line.",
            "national_context": "Figures for the charts that you choose follow this text.",
            "local_context": "The JSNA, self-evaluation, priorities and ambitions follow this text.",
            "progress": "This text follows the priorities.",
            "strategy_review": "This text follows the workshop and the draft’s due date.",
            "health_inequalities": "If there is no impact, say so.",
        }

    def configure(self, about: BoardReport) -> None:
        self.fields["kind"].disabled = True
        if about.kind == BoardReport.Kind.HIGHLIGHT:
            for name in NOTE_ONLY:
                del self.fields[name]
            self.fields["purpose"].label = "Summary"
        for name, error in actions.REQUIRED[about.kind].items():
            self.fields[name].required = True
            self.fields[name].error_messages["required"] = error
        for name in self.fields.keys() & NARRATIVE:
            self.fields[name].validators.append(MaxLengthValidator(MAX_NARRATIVE_LENGTH))
        set_choices(self, "indicator_ids", ((str(each.pk), each.title) for each in Indicator.objects.public()))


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
