"""List, plan, complete and cancel workshops, and set up the default strategy route."""

from functools import partial

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse

from governance.admin.base import Crumb, change, form, screen, show, why_not
from governance.admin.workshops.forms import (
    CancelWorkshopForm,
    CompleteWorkshopForm,
    DefaultRouteForm,
    PlanWorkshopForm,
)
from governance.approvals import selectors
from governance.approvals.actions import default_route, workshops
from governance.models import Edition, Person, Workshop
from governance.states import EditionState


@screen
def index(request: HttpRequest) -> HttpResponse:
    current = selectors.current_workshops()
    drafts = Edition.objects.filter(state=EditionState.DRAFTING).exclude(pk__in=current.values("edition"))
    return show(
        request,
        "workshops/index",
        "Workshops",
        workshops=current.reverse(),
        drafts=drafts.select_related("document"),
        has_route=selectors.workshop_routes().exists(),
    )


@form
def plan(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    edition = get_object_or_404(Edition, pk=pk)
    workshop = _get_or_build(edition)
    details = PlanWorkshopForm(request.POST or None, about=workshop)
    if by and details.is_valid():
        values = {"route": workshop.route if workshop.route_id else None} | details.cleaned_data
        if change(request, "Workshop saved.", partial(workshops.plan_workshop, edition=edition, by=by, **values)):
            return redirect("governance_admin:edition", edition.pk)
    errors = why_not(workshops.validate_planning, edition=edition, by=by)
    return show(request, "form", "Plan workshop", *_crumbs(edition), form=details, refusals=errors, button="Save")


@form
def complete(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    edition = get_object_or_404(Edition, pk=pk)
    workshop = _get_or_build(edition)
    if workshop.is_completed:
        title, button, success = "Edit workshop record", "Save changes", "Workshop record updated."
    else:
        title = button = "Complete workshop"
        success = "Workshop completed. You can revise the draft, then submit it for approval."
    details = CompleteWorkshopForm(request.POST or None, about=workshop)
    if by and details.is_valid():
        values = {"route": workshop.route if workshop.route_id else None} | details.cleaned_data
        if change(request, success, partial(workshops.complete_workshop, edition=edition, by=by, **values)):
            return redirect("governance_admin:edition", edition.pk)
    errors = why_not(workshops.validate_completion, edition=edition, by=by)
    return show(request, "form", title, *_crumbs(edition), form=details, refusals=errors, button=button)


@form
def cancel(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    edition = get_object_or_404(Edition, pk=pk)
    workshop = selectors.workshop_for(edition)
    if workshop is None:
        raise Http404
    details = CancelWorkshopForm(request.POST or None)
    if by and details.is_valid():
        action = partial(workshops.cancel_workshop, workshop=workshop, by=by, **details.cleaned_data)
        if change(request, "Workshop cancelled.", action):
            return redirect("governance_admin:edition", edition.pk)
    errors = why_not(workshops.validate_cancellation, workshop=workshop, by=by)
    title = "Cancel workshop"
    return show(request, "form", title, *_crumbs(edition), form=details, refusals=errors, button=title)


@form
def create_default_route(request: HttpRequest, by: Person | None) -> HttpResponse:
    boards = DefaultRouteForm(request.POST or None)
    if by and boards.is_valid():
        action = partial(default_route.create_default_route, by=by, **boards.cleaned_data)
        if route := change(request, "Default strategy route created.", action):
            return redirect("governance_routes_modeladmin_inspect", route.pk)
    errors = why_not(default_route.validate_default_route, by=by)
    title = "Set up the default strategy route"
    return show(request, "form", title, *_crumbs(), form=boards, refusals=errors, button="Create route")


def _get_or_build(edition: Edition) -> Workshop:
    """Return the draft's workshop, or an unsaved one on the most likely route."""
    if workshop := selectors.workshop_for(edition):
        return workshop
    route = selectors.default_route(edition) or selectors.workshop_routes().first()
    return Workshop(edition=edition, route=route) if route else Workshop(edition=edition)


def _crumbs(edition: Edition | None = None) -> list[Crumb]:
    crumbs = [("Workshops", reverse("workshops_admin:index"))]
    if edition:
        crumbs.append((str(edition), reverse("governance_admin:edition", args=[edition.pk])))
    return crumbs
