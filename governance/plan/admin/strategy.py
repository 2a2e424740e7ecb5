"""The screen that links a plan to its strategy, and makes it the main plan."""

from typing import Any

from django import forms

from governance.models import Document, PlanYear
from governance.plan import selectors
from governance.plan.actions.strategy import link_plan
from governance.plan.admin.base import PlanView
from governance.plan.permissions import validate_plan_lead
from governance.plan.strategy import list_public_strategies, list_strategies
from governance.ui.base_forms import BaseActionForm


class StrategyForm(BaseActionForm):
    intro = (
        "These links take families from the strategy to its progress. They need no approval, and carry into "
        "revised versions and next year’s plan."
    )

    is_main = forms.BooleanField(label="Make this the main plan", required=False)

    def configure(self, about: PlanYear) -> None:
        document = about.edition.document
        strategies = list_strategies()
        self.initial["is_main"] = document.is_main_plan
        self.fields["is_main"].help_text = _describe_main_plan()
        self.initial["strategy"] = document.delivers_id
        self.fields["strategy"] = forms.ModelChoiceField(
            Document.objects.filter(pk__in=[strategy.pk for strategy in strategies]),
            label="Strategy that this plan delivers",
            help_text="You can match each priority to one of its sections once its approved text is on this website.",
            empty_label="None",
            required=False,
        )
        self.priority_ids: dict[str, int] = {}
        sections = _group_sections(strategies)
        if not sections:
            return
        known = {key for _, group in sections for key, _ in group}
        for priority in selectors.priorities(about):
            name = f"section-{priority.pk}"
            self.priority_ids[name] = priority.pk
            self.initial[name] = priority.strategy_section
            choices = [("", "Not matched"), *sections]
            if priority.strategy_section and priority.strategy_section not in known:
                choices.insert(1, (priority.strategy_section, "Matched to a version that is not in force"))
            self.fields[name] = forms.ChoiceField(label=str(priority), choices=choices, required=False)

    def clean(self) -> dict[str, Any]:
        values = super().clean()
        values["sections"] = {pk: values.pop(name, "") for name, pk in self.priority_ids.items()}
        return values


def _describe_main_plan() -> str:
    rule = "“Our plan” on the website opens the main plan, from its first day to its last."
    if main := selectors.current_year():
        return f"{rule} Today it opens the plan for {main.label}."
    return rule


def _group_sections(strategies: list[Document]) -> list[tuple[str, Any]]:
    public = list_public_strategies([document.pk for document in strategies])
    return [(strategy.document.title, list(strategy.sections.items())) for strategy in public if strategy.sections]


class StrategyView(PlanView):
    model = PlanYear
    subject = "year"
    form_class = StrategyForm
    action = staticmethod(link_plan)
    validator = staticmethod(validate_plan_lead)
    page_title = "Set strategy and main plan"
    button = "Save choices"
    success_message = "Choices saved."
