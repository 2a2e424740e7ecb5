"""Read and keep a plan's risk register. A board member needs no other access to governance."""

from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_safe
from wagtail.admin.auth import user_passes_test

from governance.models import Person, PlanAction, PlanYear, Risk
from governance.models.delivery.risks import Impact, Likelihood
from governance.plan import selectors as plans
from governance.plan.admin import owner_views
from governance.plan.admin.owner_views import can_own_actions
from governance.plan.progress import ActionProgress
from governance.plan.risks import actions, selectors
from governance.plan.risks.permissions import can_read_risks, list_risk_boards, validate_risk_officer
from governance.plan.rounds import selectors as rounds
from governance.plan.rounds.items import Item
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import can_view_governance, get_blocking_errors, get_current_person, render_admin
from governance.ui.base_forms import ActionModelForm
from governance.ui.fields import PlanActionField, selectable_people, set_queryset
from signpost.screens.action_view import Crumb

TITLE = "Risks"


class ActionField(PlanActionField):
    def label_from_instance(self, action: PlanAction) -> str:
        return f"{action.reference} {action}"


class RiskForm(ActionModelForm):
    """`about` is the risk, or the plan for a new one."""

    likelihood = forms.TypedChoiceField(choices=Likelihood.choices, coerce=int, widget=forms.RadioSelect)
    impact = forms.TypedChoiceField(choices=Impact.choices, coerce=int, widget=forms.RadioSelect)
    action = ActionField(help_text="The action that this risk threatens, or that deals with it.")

    class Meta(ActionModelForm.Meta):
        model = Risk
        fields = ["description", "owner", "likelihood", "impact", "mitigation", "action"]
        help_texts = {
            "description": "Say what could happen, and what it would lead to. Do not name a child or family.",
            "owner": "They are asked to update it in each reporting round, and need no account.",
        }

    def configure(self, about: Any) -> None:
        year: PlanYear = about.year if isinstance(about, Risk) else about
        # An action's first version stands for all of them.
        set_queryset(self, "action", ActionField.ACTIONS.filter(priority__year__in=year.versions()))
        set_queryset(self, "owner", selectable_people())


@user_passes_test(can_own_actions)
@require_safe
def index(request: HttpRequest) -> HttpResponse:
    board_ids = {board.pk for board in list_risk_boards(get_current_person(request))}
    years = [year for year in plans.plans_in_force() if year.edition.document.overseen_by_id in board_ids]
    rows = _list_rows(years)
    return render_admin(request, "governance/admin/plan/risks/index.html", TITLE, years=years, rows=rows)


@user_passes_test(can_own_actions)
@require_safe
def register(request: HttpRequest, pk: int) -> HttpResponse:
    by = get_current_person(request)
    year = plans.version_in_force(get_object_or_404(PlanYear, pk=pk))
    _require_reader(by, year)
    return render_admin(
        request,
        "governance/admin/plan/risks/register.html",
        _get_title(year),
        (TITLE, reverse("risks_admin:index")),
        year=year,
        rows=_list_rows([year]),
        closed=selectors.list_risks([year]).filter(is_closed=True),
        may_edit=not get_blocking_errors(validate_risk_officer, by=by, year=year),
        can_open_plan=can_view_governance(request.user),
    )


class AddView(GovernanceActionView):
    subject = "year"
    form_class = RiskForm
    action = staticmethod(actions.add_risk)
    validator = staticmethod(validate_risk_officer)
    page_title = "Add risk"
    success_message = "Risk added."

    def get_object(self) -> PlanYear:
        year = get_object_or_404(PlanYear, pk=self.kwargs["pk"])
        _require_reader(self.by, year)
        return year

    def get_crumbs(self) -> list[Crumb]:
        return _get_crumbs(self.object)


class RiskView(GovernanceActionView):
    validator = staticmethod(actions.validate_edit)

    def get_object(self) -> Risk:
        risk = get_object_or_404(Risk, pk=self.kwargs["pk"])
        _require_reader(self.by, risk.year)
        return risk

    def get_crumbs(self) -> list[Crumb]:
        return _get_crumbs(self.object.year)


class EditView(RiskView):
    form_class = RiskForm
    action = staticmethod(actions.edit_risk)
    page_title = "Edit {object}"
    button = "Save risk"
    success_message = "{object} saved."


class ChangeStateView(RiskView):
    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(about=(self.object.description, self.get_success_url()), **kwargs)


class CloseView(ChangeStateView):
    action = staticmethod(actions.close_risk)
    page_title = "Close {object}"
    success_message = "{object} closed. Its owner will not be asked about it again, unless you reopen it."


class ReopenView(ChangeStateView):
    action = staticmethod(actions.reopen_risk)
    page_title = "Reopen {object}"
    success_message = "{object} reopened."


class UpdateView(owner_views.UpdateView):
    """The owner's update, in the open round if there is one."""

    def get_object(self) -> Item:
        risk = get_object_or_404(Risk, pk=self.kwargs["pk"])
        owner_views.require_access(self.request, risk)
        return rounds.get_item(risk.year, risk, rounds.get_open_round(risk.year))

    def get_crumbs(self) -> list[Crumb]:
        return owner_views.get_own_crumbs()


def _list_rows(years: list[PlanYear]) -> list[tuple[selectors.ScoredRisk, ActionProgress | None]]:
    """Return each open risk with the progress of its action."""
    risks = selectors.list_open_risks(years)
    linked = plans.progress_by_key([row.risk.action_id for row in risks if row.risk.action_id], timezone.localdate())
    return [(row, linked.get(row.risk.action_id or 0)) for row in risks]


def _require_reader(person: Person | None, year: PlanYear) -> None:
    if not can_read_risks(person, year):
        raise PermissionDenied


def _get_title(year: PlanYear) -> str:
    return f"Risk register: {year}"


def _get_crumbs(year: PlanYear) -> list[Crumb]:
    register_url = reverse("risks_admin:register", args=[year.key])
    return [(TITLE, reverse("risks_admin:index")), (_get_title(year), register_url)]
