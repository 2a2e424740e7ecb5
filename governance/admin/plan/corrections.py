"""The screen that corrects a typo in a priority, action or milestone of an approved plan."""

from typing import Any

from django import forms

from governance.admin.base_forms import ActionModelForm, BaseCorrectionForm
from governance.admin.ledger_views import FormScreen
from governance.models import Milestone, PlanAction, Priority
from governance.plan import selectors
from governance.plan.actions import amendments, content
from governance.states import EditionState


class CorrectItemForm(BaseCorrectionForm, ActionModelForm):
    intro = (
        "Correct a typo or a similar slip. The public plan and reports will show the new wording and the date of the "
        "correction. The version that the boards approved keeps its wording."
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["is_meaning_unchanged"] = forms.BooleanField(
            label="I confirm that the meaning is unchanged",
            error_messages={"required": amendments.MEANING_NOT_CONFIRMED},
        )

    def configure(self, about: amendments.Correctable) -> None:
        super().configure(about)
        revised = selectors.pending_revision(content.year_of(about))
        if revised and revised.edition.state != EditionState.DRAFTING:
            self.intro += " A revised plan has been submitted. If it has the typo too, correct it once it is in force."


def _build_screen(model: type[amendments.Correctable], noun: str, title: str) -> FormScreen:
    form_class: Any = forms.modelform_factory(model, form=CorrectItemForm, fields=amendments.CORRECTABLE_FIELDS[model])
    return FormScreen(
        "correct",
        "",
        form_class,
        amendments.correct_item,
        validate=amendments.validate_correction,
        row_argument="item",
        title=title,
        button=CorrectItemForm.button,
        success=f"{noun.capitalize()} corrected.",
    )


CORRECTION_SCREENS = {
    "priority": _build_screen(Priority, "priority", "Correct priority {row.number}: {row.title}"),
    "action": _build_screen(PlanAction, "action", "Correct action {row.reference}: {row}"),
    "milestone": _build_screen(Milestone, "milestone", "Correct milestone: {row}"),
}
