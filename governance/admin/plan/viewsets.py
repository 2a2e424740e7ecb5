"""List the plans, and add, edit and remove what is in them."""

from collections.abc import Callable
from typing import Any

from django.db.models import Model, QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path
from wagtail.admin import messages

from governance.admin.base import Crumb, form_view, get_blocking_errors, get_current_person
from governance.admin.base_forms import BaseActionForm
from governance.admin.ledger_views import FormScreen, LedgerViewSet
from governance.admin.plan import forms, owner_views, plan_forms, views, workbooks
from governance.admin.plan.assign_owners import assign_owners
from governance.admin.plan.corrections import CORRECTION_SCREENS
from governance.admin.plan.measure_forms import MeasureForm
from governance.admin.plan.navigation import crumbs_to, detail_url
from governance.admin.plan.next_plan.views import next_plan
from governance.admin.plan.strategy import STRATEGY_SCREEN
from governance.documents.actions import editions
from governance.models import Ambition, Measure, Milestone, Person, PlanAction, PlanYear, Priority
from governance.plan import selectors
from governance.plan.actions import content, progress, revisions, years
from governance.plan.permissions import validate_plan_editor, validate_plan_lead

NO_EMAIL = "{name} has no email address, so a reporting round cannot reach them. Ask a clerk to add one."


class PlanViewSet(LedgerViewSet):
    """Forms that lead back to the page of the row that they saved."""

    url_prefix = "plan"

    def get_crumbs(self, row: Any) -> list[Crumb]:
        return crumbs_to(row if row.pk else None)

    def get_success_url(self, row: Any, result: Any) -> str:
        return detail_url(content.parent_of(result) if getattr(result, "is_removed", False) else result)

    def handle_form(
        self, request: HttpRequest, row: Model, form_class: type[BaseActionForm], run: Callable[..., Any], **page: Any
    ) -> HttpResponse:
        def save_and_warn(**values: Any) -> Any:
            saved = run(**values)
            if (owner := values.get("owner")) and not owner.contact_email:
                messages.warning(request, NO_EMAIL.format(name=owner.name))
            return saved

        return super().handle_form(request, row, form_class, save_and_warn, **page)


class YearViewSet(PlanViewSet):
    model = PlanYear
    name = "plan_admin"
    menu_label = "Action plan"
    index_template_name = "governance/admin/plan/index.html"
    noun = "draft plan"
    row_argument = "year"
    add_title = "Start a new year"
    edit_path = None
    form_class = plan_forms.StartYearForm
    list_display = ["plan", "period", "edition", "status"]
    list_export = [*list_display, "summary"]
    search_fields = ["edition__title", "summary"]
    screens = [
        FormScreen(
            "edit-year",
            "<int:pk>/edit/",
            plan_forms.YearForm,
            years.edit_year,
            validate=lambda year, by: validate_plan_editor(edition=year.edition, by=by),
            title="Edit plan details",
            button="Save details",
            success="Details saved.",
        ),
        FormScreen(
            "start-plan",
            "new/other-dates/",
            plan_forms.StartPlanForm,
            lambda year, **values: years.start_plan(**values),
            title="Start a plan with other dates",
            button="Save draft plan",
            success="Draft plan saved.",
        ),
        STRATEGY_SCREEN,
        FormScreen(
            "revise",
            "<int:pk>/revise/",
            plan_forms.RevisionForm,
            revisions.start_revision,
            validate=revisions.validate_revision,
            title="Start a revised plan",
            button="Start revised plan",
            success="Revised plan started. Make your changes, then submit it for approval.",
        ),
        FormScreen(
            "restart",
            "<int:pk>/restart/",
            plan_forms.RestartForm,
            years.restart_plan,
            validate=years.validate_restart,
            title="Continue in a new draft",
            button="Create draft",
            success="Draft created.",
        ),
    ]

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

    def edit(self, request: HttpRequest, by: Person | None, **keys: int) -> HttpResponse:
        """Start from the latest approved annual plan, if there is one."""
        for year in selectors.plans_in_force():
            if year.is_annual and not get_blocking_errors(validate_plan_lead, edition=year.edition, by=by):
                return redirect("plan_admin:next", year.pk)
        return super().edit(request, by, **keys)

    def save(self, row: None, **values: Any) -> PlanYear:
        if "document" in values:
            return years.start_year(**values)
        return years.start_first_year(**values)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("<int:pk>/", views.year, name="year"),
            path("<int:pk>/next/", next_plan, name="next"),
            path("<int:pk>/owners/", assign_owners, name="assign-owners"),
            path("<int:pk>/workbook/", workbooks.download_plan, name="workbook"),
            path("rounds/<int:pk>/workbook/", workbooks.download_round, name="round-workbook"),
            path("priorities/<int:pk>/", views.priority, name="priority"),
            path("actions/<int:pk>/", views.action, name="action"),
            path("actions/<int:pk>/update/", owner_views.update, name="update"),
            path("updates/<int:pk>/remove/", owner_views.remove_update, name="remove-update"),
            path("my-actions/", owner_views.my_actions, name="my-actions"),
            path("add/<slug:item_type>/<int:pk>/", item_view, {"verb": "add"}, name="add-item"),
            path("edit/<slug:item_type>/<int:pk>/", item_view, {"verb": "edit"}, name="edit-item"),
            path("remove/<slug:item_type>/<int:pk>/", item_view, {"verb": "remove"}, name="remove-item"),
            path("correct/<slug:item_type>/<int:pk>/", correct_item_view, name="correct-item"),
        ]


class ActionViewSet(PlanViewSet):
    """Changes to an action that need no approval."""

    model = PlanAction
    name = "plan_actions_admin"
    row_argument = "action"
    index_path = add_path = edit_path = None
    screens = [
        FormScreen(
            "owner",
            "actions/<int:pk>/owner/",
            forms.ChangeOwnerForm,
            progress.assign_owner,
            title="Change owner",
            button="Save owner",
            success="Owner saved.",
        ),
        FormScreen(
            "listings",
            "actions/<int:pk>/listings/",
            forms.ListingsForm,
            progress.link_listings,
            title="Link Local Offer listings",
            button="Save listings",
            success="Listings saved.",
        ),
    ]

    def get_queryset(self, request: HttpRequest) -> QuerySet[PlanAction]:
        return selectors.actions()

    def get_form_context(self, row: PlanAction) -> dict[str, Any]:
        return {"about": (f"{row.reference} {row}", detail_url(row))}


class ItemViewSet(PlanViewSet):
    """One type of item that the boards approve. The types share their URL patterns, so `item_view` routes to them."""

    row_argument = "item"
    add: Callable[..., content.PlanItem]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return self.model.objects.filter(is_removed=False)

    def get_crumbs(self, row: content.PlanItem) -> list[Crumb]:
        return crumbs_to(content.parent_of(row))

    def validate(self, row: content.PlanItem, by: Person) -> list[str]:
        return content.validate_change(item=row, by=by)

    def save(self, row: content.PlanItem | None, **values: Any) -> content.PlanItem:
        if row is None:
            return self.add(**values)
        changes = {name: values[name] for name in content.EDITABLE_FIELDS[self.model]}
        return content.edit_item(item=row, changes=changes, by=values["by"])

    def remove(self, request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
        title = f"Remove {self.noun}"
        success = f"{self.noun.capitalize()} removed."
        screen = FormScreen(
            "",
            "",
            forms.RemoveItemForm,
            content.remove_item,
            title=title,
            button=title,
            success=success,
            validate=content.validate_removal,
        )
        return self.run_screen(request, by, screen, pk=pk)


ITEM_VIEWSETS = {
    noun: ItemViewSet(noun=noun, model=model, parent_field=parent_field, form_class=form_class, add=add)
    for noun, model, parent_field, form_class, add in [
        ("ambition", Ambition, "year", forms.AmbitionForm, content.add_ambition),
        ("priority", Priority, "year", forms.PriorityForm, content.add_priority),
        ("action", PlanAction, "priority", forms.ActionForm, content.add_action),
        ("milestone", Milestone, "action", forms.MilestoneForm, content.add_milestone),
        ("measure", Measure, "priority", MeasureForm, content.add_measure),
    ]
}


@form_view
def item_view(request: HttpRequest, by: Person | None, verb: str, item_type: str, pk: int) -> HttpResponse:
    """Add, edit or remove an item. When adding, `pk` is the parent's."""
    if (viewset := ITEM_VIEWSETS.get(item_type)) is None:
        raise Http404
    if verb == "add":
        return viewset.edit(request, by, parent_pk=pk)
    return viewset.edit(request, by, pk=pk) if verb == "edit" else viewset.remove(request, by, pk)


@form_view
def correct_item_view(request: HttpRequest, by: Person | None, item_type: str, pk: int) -> HttpResponse:
    if item_type not in CORRECTION_SCREENS:
        raise Http404
    return ITEM_VIEWSETS[item_type].run_screen(request, by, CORRECTION_SCREENS[item_type], pk=pk)
