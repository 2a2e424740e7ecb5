"""The form for one update, shared by the admin and the page that an owner's link opens."""

from copy import copy
from decimal import Decimal
from typing import Any

from django import forms
from django.core.validators import MaxLengthValidator
from django.utils import timezone

from governance import action_statuses
from governance.exceptions import ActionError
from governance.indicators.forecasts import get_default_kind
from governance.indicators.values import parse_value, to_number, validate_value
from governance.models import Indicator, Reading, Risk, SubmittedUpdate
from governance.models.delivery.risks import Impact, Likelihood
from governance.plan.progress import ActionProgress
from governance.plan.rounds import selectors
from governance.plan.rounds.actions import updates
from governance.plan.rounds.items import Item
from signpost.dates import format_date
from signpost.forms.text_limits import TextLimitsMixin

MAX_LENGTH = 2000
UNIT_HINTS: dict[str, str] = {
    Indicator.Unit.COUNT: "A whole number",
    Indicator.Unit.PERCENT: "A percentage, like 63.4",
    Indicator.Unit.POUNDS: "An amount in pounds",
}


class FigureField(forms.CharField):
    def __init__(self, *, unit: str, **options: Any) -> None:
        super().__init__(required=False, help_text=UNIT_HINTS.get(unit, ""), **options)
        self.unit = unit

    def clean(self, value: Any) -> Decimal | None:
        try:
            number = parse_value(super().clean(value))
        except ValueError:
            raise forms.ValidationError("Enter a number, or leave the box empty", code="invalid") from None
        if errors := validate_value(number, self.unit):
            raise forms.ValidationError(errors[0], code="out_of_range")
        return number


class UpdateForm(TextLimitsMixin, forms.Form):
    """It starts from the answer being corrected, never from an earlier round's status or from a private note."""

    version = forms.IntegerField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, item: Item, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.item = item
        self.initial["version"] = item.version
        # After a concurrent edit, the labels and text of the other person's version.
        self.conflict: list[tuple[str, str]] = []
        self.periods = {f"figure-{period.start}": period for period in item.periods}
        if item.risk:
            self._add_risk_fields(item.risk, item.answer)
            return  # all of it is private, so it needs no private note
        if isinstance(item.subject, Indicator):
            self._add_figure_fields(item.subject)
        elif item.progress:
            self._add_action_fields(item.progress, item.answer)
        self.fields["private_note"] = build_text_field(
            "Private note for the board (optional)",
            "Only the lead officer and the board’s members can read this. It is never published."
            + (" A note has already been sent. Anything that you write here is added to it." if item.notes else ""),
            required=False,
        )

    def _add_risk_fields(self, risk: Risk, answer: SubmittedUpdate | None) -> None:
        for name, scale in (("likelihood", Likelihood), ("impact", Impact)):
            self.fields[name] = forms.TypedChoiceField(
                choices=scale.choices,
                coerce=int,
                widget=forms.RadioSelect,
                error_messages={"required": f"Select the {name}"},
            )
        self.fields["text"] = build_text_field(
            "What is being done",
            "This is never published. Do not name or describe a child or family.",
            missing="Say what is being done",
        )
        self.initial["text"] = risk.mitigation
        if answer and answer.state in answer.PENDING:
            self.initial.update(likelihood=str(answer.likelihood), impact=str(answer.impact), text=answer.text)
        elif answer:  # an officer may have corrected the register since
            self.initial.update(likelihood=str(risk.likelihood), impact=str(risk.impact))

    def _add_figure_fields(self, indicator: Indicator) -> None:
        for name, period in self.periods.items():
            value = self.item.figures.get(period)
            initial = "" if value is None else str(to_number(value))
            self.fields[name] = FigureField(label=period.label, unit=indicator.unit, initial=initial)
            if get_default_kind(indicator, period, timezone.localdate()) == Reading.Kind.FORECAST:
                self.fields[name].label = f"{period.label} (a private forecast, because the period has not ended)"

    def _add_action_fields(self, progress: ActionProgress, answer: SubmittedUpdate | None) -> None:
        self.fields["status"] = forms.ChoiceField(
            choices=action_statuses.list_choices(),
            widget=forms.RadioSelect,
            error_messages={"required": "Select a status"},
        )
        self.fields["text"] = build_text_field(
            "Progress for the public",
            "Say what has happened and what is next. Do not name or describe a child or family.",
            missing="Describe the progress",
        )
        if progress.milestones:
            self.fields["completed_milestones"] = forms.TypedMultipleChoiceField(
                choices=[
                    (milestone.key, f"{milestone} (due {format_date(milestone.due_on)})")
                    for milestone in progress.milestones
                ],
                initial=[milestone.key for milestone in progress.milestones if milestone.completed_on],
                coerce=int,
                required=False,
                widget=forms.CheckboxSelectMultiple,
            )
        if answer:
            self.initial.update(status=answer.status, text=answer.display_text)
            if answer.completed_milestones is not None:
                self.initial["completed_milestones"] = answer.completed_milestones

    def submit(self, **values: Any) -> SubmittedUpdate:
        """Pass the cleaned data and `by` to the action. After a concurrent edit, sending the form again succeeds."""
        item = self.item
        figures = {period: values.pop(name) for name, period in self.periods.items()}
        values["figures"] = {period: value for period, value in figures.items() if value is not None}
        if item.progress and (keys := values.get("completed_milestones")) is not None:
            values["completed_milestones"] = [
                milestone for milestone in item.progress.milestones if milestone.key in keys
            ]
        try:
            return updates.submit_update(year=item.year, round=item.round, subject=item.subject, **values)
        except ActionError as error:
            if "concurrent_edit" in error.codes:
                current = selectors.get_item(item.year, item.subject, item.round)
                self.conflict = current.describe(current.updates[-1]) if current.updates else []
                self.replace_input("version", current.version)
            raise

    def replace_input(self, name: str, value: Any) -> None:
        data: Any = copy(self.data)  # a QueryDict's copy is mutable
        data[name] = value
        self.data = data


def build_text_field(label: str, hint: str, *, missing: str = "", required: bool = True) -> forms.CharField:
    too_long = "Use %(limit_value)d characters or fewer. You have used %(show_value)d"
    return forms.CharField(
        label=label,
        help_text=hint,
        required=required,
        # Not `max_length`, with which a browser silently cuts pasted text.
        validators=[MaxLengthValidator(MAX_LENGTH)],
        widget=forms.Textarea({"rows": 5 if required else 3}),
        error_messages={"required": missing, "max_length": too_long},
    )
