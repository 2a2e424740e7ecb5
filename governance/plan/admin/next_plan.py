"""Start the next plan, or change which priorities, actions, measures and risks its draft keeps."""

from copy import deepcopy
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cached_property
from typing import Any

from django import forms
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from wagtail.admin import messages

from governance.indicators.series import Point
from governance.indicators.values import to_number
from governance.models import Measure, PlanYear, Risk
from governance.models.delivery.due_dates import EXAMPLES, format_due, parse_due
from governance.plan import carry_over, selectors, validators
from governance.plan.actions import years
from governance.plan.actions.carry_over import apply_choices, validate_carry_over
from governance.plan.admin.forms import StartPlanForm
from governance.plan.admin.navigation import crumbs_to, detail_url, get_next_plan_label
from governance.plan.admin.table import ActionRow, load_rows
from governance.plan.measures import build_trajectory
from governance.plan.permissions import validate_unlocked
from governance.plan.progress import PriorityProgress
from governance.plan.risks.permissions import can_read_risks
from governance.plan.risks.selectors import list_risks
from governance.plan.rounds import selectors as rounds
from governance.plan.trajectory import Trajectory
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_blocking_errors, get_current_person
from governance.ui.base_forms import BaseActionForm
from governance.ui.fields import add_errors
from signpost.screens.action_view import Crumb


@dataclass(frozen=True, slots=True)
class ActionFields:
    row: ActionRow
    keep: forms.BoundField
    due: forms.BoundField


@dataclass(frozen=True, slots=True)
class MeasureFields:
    measure: Measure
    trajectory: Trajectory
    latest: Point | None
    is_target_beaten: bool
    keep: forms.BoundField
    baseline: forms.BoundField
    target: forms.BoundField


@dataclass(frozen=True, slots=True)
class PriorityFields:
    progress: PriorityProgress
    keep: forms.BoundField
    actions: list[ActionFields] = field(default_factory=list)
    measures: list[MeasureFields] = field(default_factory=list)


class NextPlanForm(BaseActionForm):
    """`about` is the previous plan. `year` is the next one: a draft, or unsaved if it has not been started."""

    def __init__(self, *args: Any, year: PlanYear, **kwargs: Any) -> None:
        self.year = year
        self.copies = carry_over.Copies(year)
        self.details: list[forms.BoundField] = []
        self.groups: dict[int, PriorityFields] = {}
        self.risks: list[tuple[Risk, forms.BoundField]] = []
        super().__init__(*args, **kwargs)

    def configure(self, about: PlanYear) -> None:
        if not (self.year.pk or self.year.is_annual):
            self._add_details()
        plan = selectors.priorities_with_progress(about)
        for progress in plan:
            priority = progress.priority
            keep = self._add_checkbox(f"priority-{priority.key}", f"Keep priority {priority.number}", True)
            if self.year.pk:
                self.initial[keep.name] = priority.key in self.copies.priorities
            self.groups[priority.pk] = PriorityFields(progress, keep)
        for row in load_rows(about, plan):
            self.groups[row.action.priority_id].actions.append(self._add_action(row))
        for measure, latest in carry_over.load_latest_figures(about):
            self.groups[measure.priority_id].measures.append(self._add_measure(measure, latest))
        if can_read_risks(get_current_person(self.request), about):
            self._add_risks(about)

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        if any(detail.errors for detail in self.details):
            return data
        year = self.year
        if self.details:
            year = PlanYear(first_day=data["starts_on"], last_day=data["ends_on"])
            if errors := validators.validate_plan_dates(year.starts_on, year.ends_on):
                add_errors(self, "ends_on", errors, code="invalid")
                return data
        choices = carry_over.Choices(risks={risk.pk for risk, keep in self.risks if data[keep.name]})
        for group in self.groups.values():
            if data[group.keep.name]:
                choices.priorities.add(group.progress.priority.key)
                for action in group.actions:
                    self._read_action(action, year, choices)
                for measure in group.measures:
                    self._read_measure(measure, choices)
        return {"choices": choices} | {detail.name: data[detail.name] for detail in self.details}

    def _add(self, name: str, form_field: forms.Field, suggested: object) -> forms.BoundField:
        self.fields[name] = form_field
        form_field.initial = suggested
        return self[name]

    def _add_checkbox(self, name: str, label: str, is_kept: bool) -> forms.BoundField:
        return self._add(name, forms.BooleanField(label=label, required=False), is_kept)

    def _add_figure(self, name: str, label: str, value: float) -> forms.BoundField:
        return self._add(name, forms.FloatField(label=label, required=False), _format_figure(value))

    def _add_details(self) -> None:
        initial = {"title": self.year.title, "starts_on": self.year.starts_on, "ends_on": self.year.ends_on, "slug": ""}
        for name, value in initial.items():
            self.details.append(self._add(name, deepcopy(StartPlanForm.base_fields[name]), value))

    def _add_action(self, row: ActionRow) -> ActionFields:
        action = row.action
        copy = self.copies.actions.get(action.key)
        due = ""  # it depends on the dates that are entered
        if not self.details:
            due = format_due(*carry_over.propose_due(row.progress.due, self.year))
        due_field = forms.CharField(label=f"New due date for {action.reference}", max_length=60, required=False)
        fields = ActionFields(
            row,
            keep=self._add_checkbox(
                f"action-{action.key}", f"Keep action {action.reference}", row.progress.is_unfinished
            ),
            due=self._add(f"due-{action.key}", due_field, due),
        )
        if action.priority.key in self.copies.priorities:
            self.initial[fields.keep.name] = copy is not None
        if copy:
            self.initial[fields.due.name] = format_due(copy.due_on, copy.due_period)
        return fields

    def _add_measure(self, measure: Measure, latest: Point | None) -> MeasureFields:
        copy = self.copies.find_measure(measure)
        proposed = carry_over.propose_figures(measure, latest)
        fields = MeasureFields(
            measure,
            build_trajectory(measure, self.about, measure.indicator.unit, public=False),
            latest,
            is_target_beaten=proposed.target != measure.target,
            keep=self._add_checkbox(f"measure-{measure.pk}", f"Keep measure: {measure}", True),
            baseline=self._add_figure(f"baseline-{measure.pk}", f"New baseline for {measure}", proposed.baseline),
            target=self._add_figure(f"target-{measure.pk}", f"New target for {measure}", proposed.target),
        )
        if measure.priority.key in self.copies.priorities:
            self.initial[fields.keep.name] = copy is not None
        if copy:
            self.initial[fields.baseline.name] = _format_figure(copy.baseline)
            self.initial[fields.target.name] = _format_figure(copy.target)
        return fields

    def _add_risks(self, previous: PlanYear) -> None:
        carried = {copy.carried_from_id for copy in list_risks([self.year])} if self.year.pk else set()
        for risk in list_risks([previous]):
            keep = self._add_checkbox(f"risk-{risk.pk}", f"Keep {risk}", not risk.is_closed)
            if self.year.pk:
                self.initial[keep.name] = risk.pk in carried
            self.risks.append((risk, keep))

    def _read_action(self, fields: ActionFields, year: PlanYear, choices: carry_over.Choices) -> None:
        if not self.cleaned_data[fields.keep.name]:
            return
        due = carry_over.propose_due(fields.row.progress.due, year)
        if text := self.cleaned_data.get(fields.due.name):
            try:
                due = parse_due(text, year.ends_on)
            except ValueError as error:
                add_errors(self, fields.due.name, [str(error)], code="invalid")
        add_errors(self, fields.due.name, validators.validate_due_date(due.due_on, year), code="outside_year")
        choices.actions[fields.row.action.key] = due

    def _read_measure(self, fields: MeasureFields, choices: carry_over.Choices) -> None:
        if not self.cleaned_data[fields.keep.name]:
            return
        values = []
        for value_field in (fields.baseline, fields.target):
            value = self.cleaned_data.get(value_field.name)
            if value is not None:
                values.append(value)
                errors = validators.validate_measure_value(value, fields.measure.indicator)
                add_errors(self, value_field.name, errors, code="out_of_range")
            elif not value_field.errors:
                add_errors(self, value_field.name, ["Enter a figure, or untick the measure."], code="required")
        if not self.errors:
            choices.measures[fields.measure.pk] = carry_over.Figures(*values)


def _format_figure(value: float) -> object:
    return to_number(Decimal(str(value)))


class NextPlanView(GovernanceActionView):
    form_class = NextPlanForm
    template_name = "governance/admin/plan/next_plan.html"
    button = "Save draft plan"
    success_message = "Draft plan saved. Add any new priorities and actions, then submit it for approval."

    def get_object(self) -> PlanYear:
        """Return the previous plan. The URL names any version of it."""
        return selectors.version_in_force(get_object_or_404(PlanYear, pk=self.kwargs["pk"]))

    @cached_property
    def started(self) -> PlanYear | None:
        return selectors.find_next_plan(self.object) or years.find_abandoned_next(self.object)

    def get(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_started() or super().get(*args, **kwargs)

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_started() or super().post(*args, **kwargs)

    def _go_to_started(self) -> HttpResponse | None:
        """Open the next plan if it is too late to change what it carries over."""
        started = self.started
        if started and (started.follows_id != self.object.key or validate_unlocked(started.edition)):
            messages.warning(self.request, "The next plan has already been started. Make any changes from this page.")
            return redirect(detail_url(started))
        return None

    def get_blocking_errors(self) -> list[str]:
        if self.started:
            return validate_carry_over(year=self.started, by=self.by)
        return years.validate_next_plan(previous=self.object, by=self.by)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"year": self.started or carry_over.propose_plan(self.object)}

    def run(self, **values: Any) -> PlanYear:
        if self.started:
            return apply_choices(year=self.started, by=self.by, **values)
        return years.start_next_plan(previous=self.object, by=self.by, **values)

    def get_page_title(self) -> str:
        return "Change what is carried over" if self.started else get_next_plan_label(self.object)

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to(self.started or self.object)

    def get_success_url(self) -> str:
        return detail_url(self.result)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            previous=self.object,
            started=self.started,
            is_lead=not self.blocking_errors,
            to_review=len(rounds.list_waiting(self.object)),
            may_revise=not get_blocking_errors(years.validate_revision, by=self.by, year=self.object),
            due_examples=EXAMPLES,
            **kwargs,
        )
