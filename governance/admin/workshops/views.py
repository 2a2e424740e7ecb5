"""List, plan, complete and cancel workshops, and set up the default strategy route."""

from functools import partial

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.admin.base import Crumb, form_view, get_blocking_errors, read_only_view, render_admin
from governance.admin.form_pages import post_data, process_form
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


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    current = selectors.current_workshops()
    drafts = Edition.objects.filter(state=EditionState.DRAFTING).exclude(pk__in=current.values("edition"))
    return render_admin(
        request,
        "workshops/index",
        "Workshops",
        workshops=current.reverse(),
        drafts=drafts.select_related("document"),
        has_route=selectors.workshop_routes().exists(),
    )


@form_view
def plan(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    edition = get_object_or_404(Edition, pk=pk)
    workshop = _get_or_build(edition)
    return process_form(
        request,
        PlanWorkshopForm(post_data(request), about=workshop),
        partial(workshops.plan_workshop, edition=edition, route=workshop.route if workshop.route_id else None, by=by),
        title="Plan workshop",
        crumbs=_crumbs(edition),
        blocking_errors=get_blocking_errors(workshops.validate_planning, edition=edition, by=by),
        success="Workshop saved.",
    )


@form_view
def complete(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    edition = get_object_or_404(Edition, pk=pk)
    workshop = _get_or_build(edition)
    if workshop.is_completed:
        title, button, success = "Edit workshop record", "Save changes", "Workshop record updated."
    else:
        title = button = "Complete workshop"
        success = "Workshop completed. You can revise the draft, then submit it for approval."
    return process_form(
        request,
        CompleteWorkshopForm(post_data(request), about=workshop),
        partial(
            workshops.complete_workshop, edition=edition, route=workshop.route if workshop.route_id else None, by=by
        ),
        title=title,
        crumbs=_crumbs(edition),
        blocking_errors=get_blocking_errors(workshops.validate_completion, edition=edition, by=by),
        button=button,
        success=success,
    )


@form_view
def cancel(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    edition = get_object_or_404(Edition, pk=pk)
    workshop = selectors.workshop_for(edition)
    if workshop is None:
        raise Http404
    return process_form(
        request,
        CancelWorkshopForm(post_data(request)),
        partial(workshops.cancel_workshop, workshop=workshop, by=by),
        title="Cancel workshop",
        crumbs=_crumbs(edition),
        blocking_errors=get_blocking_errors(workshops.validate_cancellation, workshop=workshop, by=by),
        button="Cancel workshop",
        success="Workshop cancelled.",
    )


@form_view
def create_default_route(request: HttpRequest, by: Person) -> HttpResponse:
    return process_form(
        request,
        DefaultRouteForm(post_data(request)),
        partial(default_route.create_default_route, by=by),
        title="Set up the default strategy route",
        crumbs=_crumbs(),
        blocking_errors=get_blocking_errors(default_route.validate_default_route, by=by),
        button="Create route",
        success="Default strategy route created.",
        next_url=lambda route: reverse("governance_routes_modeladmin_inspect", args=[route.pk]),
    )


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
