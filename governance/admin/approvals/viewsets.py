"""ModelAdmin classes for approval routes and their stages."""

from typing import Any

from django.contrib.admin import display
from django.db.models import Prefetch, QuerySet
from django.http import HttpRequest
from wagtail.admin.panels import FieldPanel, ObjectList

from governance.admin.action_views import registry as action_registry
from governance.admin.approvals.forms import RouteStageForm
from governance.admin.base import get_current_person
from governance.admin.model_admin import GovernanceModelAdmin, Inspect, RegisterForm
from governance.models import Route, RouteStage
from governance.states import Outcome


class RouteInspect(Inspect):
    """Show a route with its stages in order."""

    page_title = "Approval route"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        by = get_current_person(self.request)
        stages = []
        for stage in self.instance.stages.current():
            outcomes = _join_outcomes(stage.accepts)
            actions = action_registry.get_available("route-stage", stage, by, names=("remove",))
            stages.append((stage, outcomes, actions))
        taken_off = self.instance.stages.exclude(taken_off_on=None).select_related("body").order_by("taken_off_on")
        may_keep = self.permission_helper.user_can_edit_obj(self.request.user, self.instance)
        return super().get_context_data(stages=stages, taken_off=taken_off, may_keep=may_keep, **kwargs)


def _join_outcomes(outcomes: list[str]) -> str:
    return " or ".join(Outcome(outcome).label.lower() for outcome in outcomes)


class RouteAdmin(GovernanceModelAdmin):
    """Approval routes. An approval round in progress keeps its own copy of the route."""

    model = Route
    base_url_path = "governance/routes"
    menu_icon = "arrow-right-full"
    list_display = ("name", "stage_names")
    search_fields = ("name",)
    inspect_view_class = RouteInspect
    inspect_template_name = "governance/admin/bodies/route.html"
    edit_handler = ObjectList([FieldPanel("name"), FieldPanel("assumption")], base_form_class=RegisterForm)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Route]:
        return super().get_queryset(request).prefetch_related(Prefetch("stages", RouteStage.objects.current()))

    @display(description="Stages")
    def stage_names(self, route: Route) -> str:
        return ", then ".join(str(stage.body) for stage in route.stages.all())


class RouteStageAdmin(GovernanceModelAdmin):
    model = RouteStage
    base_url_path = "governance/route-stages"
    menu_icon = "arrow-right-full"
    list_display = ("route", "number", "body", "purpose", "taken_off_on")
    list_filter = ("route",)
    ordering = ("route", "number")
    inspect_view_fields = [
        "route", "number", "body", "purpose", "accepts", "notice_days", "effective_after_days", "amending",
    ]  # fmt: skip
    edit_handler = ObjectList(
        [
            FieldPanel("route"),
            FieldPanel("number"),
            FieldPanel("body"),
            FieldPanel("purpose"),
            FieldPanel("accepts"),
            FieldPanel("notice_days"),
            FieldPanel("effective_after_days"),
            FieldPanel("amending"),
        ],
        base_form_class=RouteStageForm,
    )
