"""Forms for writing a report, choosing its date and attaching it to an agenda item."""

from typing import Any

from django import forms
from django.utils import timezone

from governance.models import AgendaItem, BoardReport, Document, Indicator, Person
from governance.plan import selectors as plan_selectors
from governance.plan.rounds.selectors import group_rounds_by_plan
from governance.reports import actions, selectors
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from governance.ui.fields import DayInput, set_choices, textarea

PARAGRAPHS = "Each line becomes a paragraph. Start a line with “- ” for a bullet point. Write a link as [its text](https://www.example.org)."
AUTHOR = ("author_name", "author_post", "author_organisation", "author_contact")
NOTE_ONLY = ("national_context", "local_context", "progress", "strategy_review", "health_inequalities")
NARRATIVE = ("purpose", "recommendations", *NOTE_ONLY)
HIGHLIGHT_CHARTS = "If you choose none, the report charts each priority’s main measure."


class ReportForm(ActionModelForm):
    intro = (
        "Write only the narrative. Dates, approvals, priorities and figures are added for you. "
        "Do not include exempt information: every governance officer can read this report."
    )

    scope = forms.ChoiceField(label="Action plan", required=False)
    indicator_ids = forms.TypedMultipleChoiceField(
        label="Charts",
        coerce=int,
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="If you choose none, the report has charts for the first two measures in the action plan.",
    )

    class Meta(ActionModelForm.Meta):
        model = BoardReport
        fields = ["kind", "title", "document", "scope", "body", "as_at", *AUTHOR, *NARRATIVE, "indicator_ids"]
        widgets = {"kind": forms.HiddenInput, **dict.fromkeys(NARRATIVE, textarea(4))}
        labels = {
            "title": "Subject",
            "document": "Strategy or document that the note is about",
            "body": "To",
            "as_at": "Date",
            "author_name": "Author’s name",
            "author_post": "Author’s job title",
            "author_organisation": "Author’s organisation",
            "author_contact": "Author’s contact details",
            "purpose": "Purpose of the note",
            "strategy_review": "Review of the strategy",
        }
        help_texts = {
            "as_at": "The report shows the position as at this date.",
            "document": "A note about a strategy gives the action plan one paragraph. Any other note reports on it in full.",
            "author_contact": "A work email address or phone number. It is published with the report.",
            "purpose": PARAGRAPHS,
            "recommendations": "One on each line.",
            "national_context": "Figures for the charts that you choose follow this text.",
            "local_context": "The JSNA, self-evaluation and action plan follow this text.",
            "progress": "This text follows the action plan.",
            "strategy_review": "This text follows the summary, the workshop and where the draft is.",
            "health_inequalities": "If there is no impact, say so.",
        }

    def configure(self, about: BoardReport) -> None:
        self.fields["kind"].disabled = True
        if about.kind == BoardReport.Kind.HIGHLIGHT:
            for name in NOTE_ONLY:
                del self.fields[name]
            self.fields["purpose"].label = "Summary"
            del self.fields["document"]
            self.fields["scope"].label = "Plan and reporting round"
            self.fields["as_at"].help_text = "If you choose no round, the report shows the position as at this date."
            self.fields["indicator_ids"].help_text = HIGHLIGHT_CHARTS
        else:
            self._offer_documents()
        self._offer_plans(about)
        for name, error in actions.REQUIRED[about.kind].items():
            self.fields[name].required = True
            self.fields[name].error_messages["required"] = error
        set_choices(
            self, "indicator_ids", ((str(indicator.pk), indicator.title) for indicator in Indicator.objects.public())
        )

    def _offer_documents(self) -> None:
        """Choose the only strategy. With several, the officer must choose."""
        strategies = list(Document.objects.filter(kind=Document.Kind.STRATEGY).values_list("pk", flat=True))
        self.fields["document"].required = len(strategies) > 1
        self.fields["document"].error_messages["required"] = "Choose what the note is about."
        if len(strategies) == 1 and not self.initial["document"]:
            self.initial["document"] = strategies[0]

    def _offer_plans(self, report: BoardReport) -> None:
        is_highlight = report.kind == BoardReport.Kind.HIGHLIGHT
        labels = {} if is_highlight and report.plan else {"": "The main plan on the report’s date"}
        self.scopes: dict[str, dict[str, Any]] = {"": {"plan": None, "round": None}}
        rounds_by_plan = group_rounds_by_plan() if is_highlight else {}
        for year in plan_selectors.approved_years():
            rounds = rounds_by_plan.get(year.key, [])
            for update_round in rounds:
                labels[f"round-{update_round.pk}"] = (
                    f"{year}: {update_round} ({'closed' if update_round.closed_on else 'still open'})"
                )
                self.scopes[f"round-{update_round.pk}"] = {"round": update_round}
            labels[f"plan-{year.key}"] = f"{year}: position on the report’s date" if rounds else str(year)
            self.scopes[f"plan-{year.key}"] = {"plan": year, "round": None}
        set_choices(self, "scope", labels.items())
        if report.plan:
            self.initial["scope"] = f"round-{report.round_id}" if report.round_id else f"plan-{report.plan.key}"

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        scope = data.pop("scope", "")
        return data | self.scopes[scope]


class SendNoteForm(BaseActionForm):
    def configure(self, about: BoardReport) -> None:
        self.intro = (
            f"The clerk of the {about.body} will get a task to attach this note to an agenda item. "
            "The paper will include any changes that you make before they do."
        )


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
