"""List, show, add and edit approval routes and their stages."""

from typing import Any

from django.db.models import Prefetch, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.approvals.admin.forms import RouteStageForm
from governance.bodies.actions import registers
from governance.models import Person, Route, RouteStage
from governance.states import Outcome
from governance.ui.base import get_blocking_errors, get_current_person, read_only_view, render_admin
from governance.ui.buttons import registry as action_registry
from governance.ui.ledger_views import LedgerViewSet, apply_changes
from governance.ui.record_urls import get_detail_url, get_record_url


class _RoutePartViewSet(LedgerViewSet):
    """The clerk of any board on a route can edit it and its stages."""

    icon = "arrow-right-full"
    add_path = "create/"
    edit_path = "edit/<int:pk>/"

    def validate(self, row: Any, by: Person) -> list[str]:
        return registers.validate_can_edit(row=row, by=by)

    def save(self, row: Any, **values: Any) -> Any:
        by = values.pop("by")
        return registers.save_record(row=apply_changes(row or self.model(), values), by=by)

    def get_success_url(self, row: Any, result: Any) -> str:
        return get_detail_url(result)


class RouteViewSet(_RoutePartViewSet):
    """An approval round in progress keeps its own copy of the route."""

    model = Route
    name = "routes_admin"
    url_prefix = "governance/routes"
    menu_label = "Approval routes"
    form_fields = ["name", "assumption"]
    list_display = ["name", "stages"]
    search_fields = ["name"]

    def get_list_queryset(self, request: HttpRequest) -> QuerySet[Route]:
        return Route.objects.prefetch_related(Prefetch("stages", RouteStage.objects.current()))

    def get_row_url(self, row: Route, by: Person | None) -> str:
        return get_detail_url(row)

    def stages_column(self, route: Route) -> str:
        return ", then ".join(str(stage.body) for stage in route.stages.all())


class RouteStageViewSet(_RoutePartViewSet):
    model = RouteStage
    name = "route_stages_admin"
    url_prefix = "governance/route-stages"
    menu_label = "Route stages"
    form_class = RouteStageForm
    list_display = ["route", "number", "body", "purpose", "taken_off_on"]
    list_filter = ["route"]

    def get_list_queryset(self, request: HttpRequest) -> QuerySet[RouteStage]:
        return RouteStage.objects.select_related("route", "body")

    def get_row_url(self, row: RouteStage, by: Person | None) -> str:
        return get_record_url(row)


@read_only_view
def show_route(request: HttpRequest, pk: int) -> HttpResponse:
    """Show a route with its stages in order."""
    route = get_object_or_404(Route, pk=pk)
    by = get_current_person(request)
    stages = []
    for stage in route.stages.current():
        outcomes = " or ".join(Outcome(outcome).label.lower() for outcome in stage.accepts)
        actions = action_registry.get_available("route-stage", stage, by, names=("remove",))
        stages.append((stage, outcomes, actions))
    return render_admin(
        request,
        "governance/admin/approvals/route.html",
        route.name,
        ("Approval routes", reverse("routes_admin:index")),
        route=route,
        stages=stages,
        taken_off=route.stages.exclude(taken_off_on=None).select_related("body").order_by("taken_off_on"),
        can_edit=not get_blocking_errors(registers.validate_can_edit, row=route, by=by),
    )
