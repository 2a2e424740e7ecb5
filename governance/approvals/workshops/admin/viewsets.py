"""List, plan, complete and cancel workshops, and set up the default strategy route."""

from collections.abc import Callable
from typing import Any

from django.db.models import QuerySet
from django.http import Http404, HttpRequest
from django.shortcuts import get_object_or_404
from django.urls import URLPattern, path, reverse

from governance.approvals.actions import default_route
from governance.approvals.workshops import actions as workshop_actions
from governance.approvals.workshops.admin.forms import (
    CancelWorkshopForm,
    CompleteWorkshopForm,
    DefaultRouteForm,
    PlanWorkshopForm,
)
from governance.documents import routes
from governance.models import Edition, Person, Workshop
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_blocking_errors, get_current_person
from governance.ui.ledger_views import LedgerViewSet, ViewSetActionView
from signpost.screens.action_view import Crumb


class PlanWorkshopView(ViewSetActionView):
    form_class: type[Any] = PlanWorkshopForm
    action: Callable[..., Any] = staticmethod(workshop_actions.plan_workshop)
    validator = staticmethod(workshop_actions.validate_planning)
    page_title = "Plan workshop"
    button = "Save"
    success_message = "Workshop saved."

    def get_arguments(self) -> dict[str, Any]:
        return {"edition": self.object.edition, "by": self.by}

    def run(self, **values: Any) -> Workshop:
        """The form omits the route when there is no choice."""
        values.setdefault("route", self.object.route if self.object.route_id else None)
        return super().run(**values)


class CompleteWorkshopView(PlanWorkshopView):
    form_class = CompleteWorkshopForm
    action = staticmethod(workshop_actions.complete_workshop)
    validator = staticmethod(workshop_actions.validate_completion)

    def get_page_title(self) -> str:
        return "Edit workshop record" if self.object.is_completed else "Complete workshop"

    def get_button(self) -> str:
        return "Save changes" if self.object.is_completed else "Complete workshop"

    def get_success_message(self) -> str:
        if self.object.is_completed:
            return "Workshop updated."
        return "Workshop completed. You can revise the draft, then submit it for approval."


class CancelWorkshopView(ViewSetActionView):
    form_class = CancelWorkshopForm
    action = staticmethod(workshop_actions.cancel_workshop)
    validator = staticmethod(workshop_actions.validate_cancellation)
    page_title = "Cancel workshop"
    success_message = "Workshop cancelled."

    def get_object(self) -> Workshop:
        workshop = super().get_object()
        if not workshop.pk:
            raise Http404
        return workshop


class DefaultRouteView(GovernanceActionView):
    form_class = DefaultRouteForm
    action = staticmethod(default_route.create_default_route)
    validator = staticmethod(default_route.validate_default_route)
    page_title = "Set up the default strategy route"
    button = "Create route"
    success_message = "Default strategy route created."

    def get_crumbs(self) -> list[Crumb]:
        return [("Workshops", reverse("workshops_admin:index"))]

    def get_success_url(self) -> str:
        return reverse("governance_admin:route", args=[self.result.pk])


class WorkshopViewSet(LedgerViewSet):
    """The workshop screens. A draft has one workshop at most, so their URLs take the edition's ID."""

    model = Workshop
    name = "workshops_admin"
    url_prefix = "workshops"
    add_path = edit_path = None
    index_template_name = "governance/admin/approvals/workshops/index.html"
    list_display = list_export = ["edition", "held_on", "venue", "state"]
    export_headings = {"edition": "Draft", "state": "Status"}
    search_fields = ["edition__title", "venue"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Workshop]:
        return routes.current_workshops().reverse()

    def get_row(self, request: HttpRequest, pk: int | None = None, parent_pk: int | None = None) -> Workshop:
        """Return the draft's workshop, or an unsaved one on the most likely route."""
        edition = get_object_or_404(Edition, pk=pk)
        if workshop := routes.workshop_for(edition):
            return workshop
        route = routes.default_route(edition) or routes.workshop_routes().first()
        return Workshop(edition=edition, route=route) if route else Workshop(edition=edition)

    def get_crumbs(self, row: Workshop) -> list[Crumb]:
        return [
            *super().get_crumbs(row),
            (str(row.edition), reverse("governance_admin:edition", args=[row.edition_id])),
        ]

    def get_row_url(self, row: Workshop, by: Person | None) -> str:
        return reverse("governance_admin:edition-people", args=[row.edition_id]) + "#workshop-section"

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        by = get_current_person(request)
        has_route = routes.workshop_routes().exists()
        can_create_route = not has_route and not get_blocking_errors(default_route.validate_default_route, by=by)
        return {"has_route": has_route, "can_create_route": can_create_route}

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("editions/<int:pk>/plan/", PlanWorkshopView.as_view(viewset=self), name="plan"),
            path("editions/<int:pk>/complete/", CompleteWorkshopView.as_view(viewset=self), name="complete"),
            path("editions/<int:pk>/cancel/", CancelWorkshopView.as_view(viewset=self), name="cancel"),
            path("default-route/", DefaultRouteView.as_view(), name="default-route"),
        ]
