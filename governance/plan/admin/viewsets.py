"""List the plans, start and revise one, and give the plan's screens their URLs."""

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path

from governance.documents.actions import editions
from governance.models import Person, PlanAction, PlanYear
from governance.plan import selectors
from governance.plan.actions import progress, years
from governance.plan.admin import amendments, forms, items, owner_views, views
from governance.plan.admin.assign_owners import AssignOwnersView
from governance.plan.admin.base import PlanView
from governance.plan.admin.navigation import detail_url
from governance.plan.admin.next_plan import NextPlanView
from governance.plan.admin.strategy import StrategyView
from governance.plan.permissions import validate_plan_editor, validate_plan_lead
from governance.ui.base import get_blocking_errors, get_current_person
from governance.ui.ledger_views import LedgerFormView, LedgerViewSet


class StartYearView(LedgerFormView):
    """Start from the latest approved annual plan, if there is one."""

    def get(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_next_plan() or super().get(*args, **kwargs)

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_next_plan() or super().post(*args, **kwargs)

    def _go_to_next_plan(self) -> HttpResponse | None:
        for year in selectors.plans_in_force():
            if year.is_annual and not get_blocking_errors(validate_plan_lead, year=year, by=self.by):
                return redirect("plan_admin:next", year.pk)
        return None


class StartPlanView(PlanView):
    form_class = forms.StartPlanForm
    action = staticmethod(years.start_plan)
    validator = staticmethod(editions.validate_begin_edition)
    page_title = "Start a plan with other dates"
    button = "Save draft plan"
    success_message = "Draft plan saved."

    def get_object(self) -> PlanYear:
        return PlanYear()

    def get_arguments(self) -> dict[str, Any]:
        return {"by": self.by}


class EditYearView(PlanView):
    model = PlanYear
    subject = "year"
    form_class = forms.YearForm
    action = staticmethod(years.edit_year)
    page_title = "Edit plan details"
    button = "Save details"
    success_message = "Details saved."

    def get_blocking_errors(self) -> list[str]:
        return validate_plan_editor(edition=self.object.edition, by=self.by)


class ReviseView(PlanView):
    model = PlanYear
    subject = "year"
    form_class = forms.RevisionForm
    action = staticmethod(years.start_revision)
    validator = staticmethod(years.validate_revision)
    page_title = "Start a revised plan"
    button = "Start revised plan"
    success_message = "Revised plan started. Make your changes, then submit it for approval."


class RestartView(PlanView):
    model = PlanYear
    subject = "year"
    form_class = forms.RestartForm
    action = staticmethod(years.restart_plan)
    validator = staticmethod(years.validate_restart)
    page_title = "Continue in a new draft"
    button = "Create draft"
    success_message = "Draft created."


class PlanActionView(PlanView):
    """A change to an action that needs no approval."""

    subject = "action"

    def get_queryset(self) -> QuerySet[PlanAction]:
        return selectors.actions()

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        about = (f"{self.object.reference} {self.object}", detail_url(self.object))
        return super().get_context_data(about=about, **kwargs)


class ChangeOwnerView(PlanActionView):
    form_class = forms.ChangeOwnerForm
    action = staticmethod(progress.assign_owner)
    page_title = "Change owner"
    button = "Save owner"
    success_message = "Owner saved."


class LinkListingsView(PlanActionView):
    form_class = forms.ListingsForm
    action = staticmethod(progress.link_listings)
    page_title = "Link Local Offer listings"
    button = "Save listings"
    success_message = "Listings saved."


class YearViewSet(LedgerViewSet):
    model = PlanYear
    name = "plan_admin"
    url_prefix = "plan"
    menu_label = "Action plan"
    index_template_name = "governance/admin/plan/index.html"
    noun = "draft plan"
    add_title = "Start a new year"
    add_view_class = StartYearView
    edit_path = None
    form_class = forms.StartYearForm
    list_display = ["plan", "period", "edition", "status"]
    list_export = [*list_display, "summary"]
    search_fields = ["edition__title", "summary"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[PlanYear]:
        return PlanYear.objects.select_related("edition__document")

    def get_index_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_index_view_kwargs(verbose_name_plural="plans", **kwargs)

    def plan_column(self, row: PlanYear) -> str:
        return str(row)

    def period_column(self, row: PlanYear) -> str:
        return row.label

    def status_column(self, row: PlanYear) -> str:
        return row.edition.status_label

    def get_row_url(self, row: PlanYear, by: Person | None) -> str:
        return detail_url(row)

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        return {"can_add": self.can_add(get_current_person(request))}

    def validate(self, row: PlanYear, by: Person) -> list[str]:
        return editions.validate_begin_edition(by=by)

    def get_success_url(self, row: PlanYear, result: PlanYear) -> str:
        return detail_url(result)

    def save(self, row: None, **values: Any) -> PlanYear:
        if "document" in values:
            return years.start_year(**values)
        return years.start_first_year(**values)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("new/other-dates/", StartPlanView.as_view(), name="start-plan"),
            path("<int:pk>/", views.year, name="year"),
            path("<int:pk>/edit/", EditYearView.as_view(), name="edit-year"),
            path("<int:pk>/strategy/", StrategyView.as_view(), name="strategy"),
            path("<int:pk>/add-priorities/", views.add_offered_priorities, name="add-priorities"),
            path("<int:pk>/revise/", ReviseView.as_view(), name="revise"),
            path("<int:pk>/restart/", RestartView.as_view(), name="restart"),
            path("<int:pk>/next/", NextPlanView.as_view(), name="next"),
            path("<int:pk>/owners/", AssignOwnersView.as_view(), name="assign-owners"),
            path("<int:pk>/workbook/", views.download_plan, name="workbook"),
            path("rounds/<int:pk>/workbook/", views.download_round, name="round-workbook"),
            path("priorities/<int:parent_pk>/amend/", amendments.AddActionView.as_view(), name="add-action"),
            path("actions/<int:pk>/", views.action, name="action"),
            path("actions/<int:pk>/reschedule/", amendments.RescheduleView.as_view(), name="reschedule"),
            path("actions/<int:pk>/withdraw/", amendments.WithdrawView.as_view(), name="withdraw"),
            path("actions/<int:pk>/reinstate/", amendments.ReinstateView.as_view(), name="reinstate"),
            path("actions/<int:pk>/owner/", ChangeOwnerView.as_view(), name="owner"),
            path("actions/<int:pk>/listings/", LinkListingsView.as_view(), name="listings"),
            path("actions/<int:pk>/update/", owner_views.UpdateActionView.as_view(), name="update"),
            path("updates/<int:pk>/remove/", owner_views.RemoveUpdateView.as_view(), name="remove-update"),
            path("my-actions/", owner_views.my_actions, name="my-actions"),
            path("add/<slug:item_type>/<int:pk>/", items.AddItemView.as_view(), name="add-item"),
            path("edit/<slug:item_type>/<int:pk>/", items.EditItemView.as_view(), name="edit-item"),
            path("remove/<slug:item_type>/<int:pk>/", items.RemoveItemView.as_view(), name="remove-item"),
            path("correct/<slug:item_type>/<int:pk>/", amendments.CorrectItemView.as_view(), name="correct-item"),
        ]
