"""The decisions that apply to a whole import."""

from typing import Any

from django import forms
from django.template.defaultfilters import pluralize

from localoffer.imports.forms import SUGGESTIONS_LABEL
from localoffer.imports.preview.categories import IGNORE, NO_MATCH
from localoffer.lib.tokens import digest
from localoffer.listings.edits.consent import MAX_BASIS_LENGTH
from localoffer.models import ImportPlan, Term

HIDE = "hide"
PUBLISH = "publish"


class DecisionsForm(forms.Form):
    accepts_suggestions = forms.BooleanField(label=SUGGESTIONS_LABEL, required=False)
    consent = forms.ChoiceField(
        label="Have they all agreed to be shown on this site?",
        choices=[(HIDE, "No, or not sure: keep them hidden"), (PUBLISH, "Yes: publish their details")],
        widget=forms.RadioSelect,
        required=False,
    )
    consent_basis = forms.CharField(
        label="If yes, how did they agree?",
        max_length=MAX_BASIS_LENGTH,
        required=False,
        help_text="For example, “Ticked the box on our directory’s sign-up form”.",
    )

    def __init__(self, data: Any = None, *, plan: ImportPlan) -> None:
        initial = {
            "accepts_suggestions": plan.accepts_suggestions,
            "consent": PUBLISH if plan.consent_basis else HIDE,
            "consent_basis": plan.consent_basis,
        }
        super().__init__(data, initial=initial)
        self.plan = plan
        commonest_first = sorted(plan.categories.values(), key=lambda question: (-question["count"], question["name"]))
        self.questions = {f"category-{digest(question['name'])}": question for question in commonest_first}
        choices = _get_category_choices()
        for name, question in self.questions.items():
            count = question["count"]
            self.fields[name] = forms.ChoiceField(
                label=question["name"],
                choices=choices,
                initial=question["answer"],
                required=False,
                help_text=f"{count:,} listing{pluralize(count, ':,s such as')} {question['example']}",
            )

    @property
    def category_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in self.questions]

    @property
    def changes_rows(self) -> bool:
        """Whether the rows must be compared again."""
        return bool(set(self.changed_data) - {"consent", "consent_basis"})

    def clean_consent_basis(self) -> str:
        if self.cleaned_data.get("consent") != PUBLISH:
            return ""
        if not self.cleaned_data["consent_basis"]:
            raise forms.ValidationError("Enter how they agreed, or keep them hidden.", code="consent_details_required")
        return str(self.cleaned_data["consent_basis"])

    def save(self) -> None:
        for name, question in self.questions.items():
            question["answer"] = self.cleaned_data[name]
        self.plan.accepts_suggestions = self.cleaned_data["accepts_suggestions"]
        self.plan.consent_basis = self.cleaned_data["consent_basis"]
        self.plan.save(update_fields=["categories", "accepts_suggestions", "consent_basis"])


def _get_category_choices() -> list[tuple[str, Any]]:
    choices: list[tuple[str, Any]] = [(NO_MATCH, "No single match"), (IGNORE, "Ignore this category")]
    for vocabulary, label in (("topic", "Topics"), ("need", "Needs")):
        terms = Term.objects.of(vocabulary)
        choices.append((label, [(f"{vocabulary}:{term.code}", term.public_name) for term in terms]))
    return choices
