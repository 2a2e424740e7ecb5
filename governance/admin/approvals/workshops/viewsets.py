"""List, plan, complete and cancel workshops, and set up the default strategy route."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import URLPattern, path, reverse

from governance.admin.approvals.workshops.forms import (
    CancelWorkshopForm,
    CompleteWorkshopForm,
    DefaultRouteForm,
    PlanWorkshopForm,
)
from governance.admin.base import Crumb, form_view, get_blocking_errors, get_current_person
from governance.admin.form_pages import post_data, process_form
from governance.admin.ledger_views import FormScreen, LedgerViewSet
from governance.approvals import selectors
from governance.approvals.actions import default_route, workshops
from governance.models import Edition, Person, Workshop


def _save(action: Callable[..., Workshop], *, workshop: Workshop, **values: Any) -> Workshop:
    """Call an action that takes the draft. The form omits the route when there is no choice."""
    values.setdefault("route", workshop.route if workshop.route_id else None)
    return action(edition=workshop.edition, **values)


class WorkshopViewSet(LedgerViewSet):
    """The workshop screens. A draft has one workshop at most, so their URLs take the edition's ID."""

    model = Workshop
    name = "workshops_admin"
    url_prefix = "workshops"
    add_path = edit_path = None
    index_template_name = "governance/admin/workshops/index.html"
    list_display = list_export = ["edition", "held_on", "venue", "state"]
    export_headings = {"edition": "Draft", "state": "Status"}
    search_fields = ["edition__title", "venue"]
    screens = [
        FormScreen(
            "plan",
            "editions/<int:pk>/plan/",
            PlanWorkshopForm,
            partial(_save, workshops.plan_workshop),
            validate=lambda workshop, by: workshops.validate_planning(edition=workshop.edition, by=by),
            title="Plan workshop",
            success="Workshop saved.",
        ),
        FormScreen(
            "complete",
            "editions/<int:pk>/complete/",
            CompleteWorkshopForm,
            partial(_save, workshops.complete_workshop),
            validate=lambda workshop, by: workshops.validate_completion(edition=workshop.edition, by=by),
            title="Complete workshop",
            button="Complete workshop",
            success="Workshop completed. You can revise the draft, then submit it for approval.",
        ),
        FormScreen(
            "cancel",
            "editions/<int:pk>/cancel/",
            CancelWorkshopForm,
            workshops.cancel_workshop,
            validate=workshops.validate_cancellation,
            title="Cancel workshop",
            button="Cancel workshop",
            success="Workshop cancelled.",
        ),
    ]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Workshop]:
        return selectors.current_workshops().reverse()

    def get_row(self, request: HttpRequest, pk: int | None = None, parent_pk: int | None = None) -> Workshop:
        """Return the draft's workshop, or an unsaved one on the most likely route."""
        edition = get_object_or_404(Edition, pk=pk)
        if workshop := selectors.workshop_for(edition):
            return workshop
        route = selectors.default_route(edition) or selectors.workshop_routes().first()
        return Workshop(edition=edition, route=route) if route else Workshop(edition=edition)

    def run_screen(self, request: HttpRequest, by: Person | None, screen: FormScreen, **keys: int) -> HttpResponse:
        workshop = self.get_row(request, **keys)
        if screen.name == "cancel" and not workshop.pk:
            raise Http404
        if screen.name == "complete" and workshop.is_completed:
            screen = replace(screen, title="Edit workshop record", button="Save changes", success="Workshop updated.")
        return super().run_screen(request, by, screen, **keys)

    def get_crumbs(self, row: Workshop) -> list[Crumb]:
        return [
            *super().get_crumbs(row),
            (str(row.edition), reverse("governance_admin:edition", args=[row.edition_id])),
        ]

    def get_row_url(self, row: Workshop, by: Person | None) -> str:
        return reverse("governance_admin:edition-people", args=[row.edition_id]) + "#workshop-section"

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        by = get_current_person(request)
        has_route = selectors.workshop_routes().exists()
        can_create_route = not has_route and not get_blocking_errors(default_route.validate_default_route, by=by)
        return {"has_route": has_route, "can_create_route": can_create_route}

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), path("default-route/", create_default_route, name="default-route")]


@form_view
def create_default_route(request: HttpRequest, by: Person) -> HttpResponse:
    return process_form(
        request,
        DefaultRouteForm(post_data(request)),
        partial(default_route.create_default_route, by=by),
        title="Set up the default strategy route",
        crumbs=[("Workshops", reverse("workshops_admin:index"))],
        blocking_errors=get_blocking_errors(default_route.validate_default_route, by=by),
        button="Create route",
        success="Default strategy route created.",
        next_url=lambda route: reverse("governance_admin:route", args=[route.pk]),
    )
