"""The lead's review of submitted updates. These pages show private notes, so nobody else can open them."""

from functools import partial

from django import forms
from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse
from wagtail.admin import messages

from governance.admin.base import Crumb, form_view, get_blocking_errors, render_admin
from governance.admin.form_pages import post_data, process_form
from governance.admin.plan.owner_views import process_update
from governance.admin.rounds.forms import ReturnForm, ReviewSettingForm
from governance.admin.rounds.navigation import crumbs_to
from governance.exceptions import ActionError
from governance.models import Person, PlanYear, SubmittedUpdate
from governance.plan import selectors as plans
from governance.plan.permissions import validate_plan_amender
from governance.rounds import permissions, selectors
from governance.rounds.actions import review

TITLE = "Review updates"
PER_PAGE = 50


@form_view
def queue(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    year = plans.version_in_force(get_object_or_404(PlanYear, pk=pk))
    _require_lead(year, by)
    if request.method == "POST":
        _publish(request, year, by)
        return redirect(request.get_full_path())
    page = Paginator(selectors.list_waiting(year), PER_PAGE).get_page(request.GET.get("page"))
    round = selectors.get_open_round(year)
    return render_admin(
        request,
        "rounds/review",
        TITLE,
        *crumbs_to(round),
        year=year,
        round=round,
        page=page,
        rows=[
            (item, item.pending, item.describe(item.pending), not review.validate_owner_can_reply(item))
            for item in page
            if item.pending
        ],
        blocking_errors=validate_plan_amender(year=year, by=by),
    )


@form_view
def edit(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    update, crumbs = _load(request, pk, by)
    return process_update(request, selectors.get_item_of(update), by, crumbs, initial={"dated": update.dated})


@form_view
def return_update(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    update, crumbs = _load(request, pk, by)
    item = selectors.get_item_of(update)
    return process_form(
        request,
        ReturnForm(post_data(request)),
        partial(review.return_update, update=update, by=by),
        title="Return update",
        crumbs=crumbs,
        button="Return update",
        success=f"Update returned to {item.owner}.",
        blocking_errors=review.validate_return(update=update, by=by),
        template="rounds/reject",
        item=item,
        lines=item.describe(update),
    )


@form_view
def discard(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    update, crumbs = _load(request, pk, by)
    item = selectors.get_item_of(update)
    return process_form(
        request,
        forms.Form(post_data(request)),
        partial(review.discard_update, update=update, by=by),
        title="Discard update",
        crumbs=crumbs,
        button="Discard without telling the owner",
        success="Update discarded.",
        blocking_errors=review.validate_review(update=update, by=by),
        template="rounds/reject",
        item=item,
        lines=item.describe(update),
    )


@form_view
def setting(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    year = get_object_or_404(PlanYear, pk=pk)
    return process_form(
        request,
        ReviewSettingForm(post_data(request), about=year),
        partial(review.set_review, year=year, by=by),
        title=f"Review setting: {year}",
        crumbs=crumbs_to(),
        button="Save setting",
        success="Setting saved.",
        blocking_errors=get_blocking_errors(permissions.validate_lead, by=by, year=year),
    )


def _publish(request: HttpRequest, year: PlanYear, by: Person) -> None:
    posted = request.POST.getlist("shown" if "all" in request.POST else "selected")
    ids = {int(pk) for pk in posted if pk.isdecimal()}
    try:
        published = review.publish_updates(year=year, update_ids=ids, by=by)
    except ActionError as error:
        messages.error(request, f"Nothing was published. {error}")
        return
    if published:
        messages.success(request, f"Published {published} update{pluralize(published)}.")
    if skipped := len(ids) - published:
        messages.warning(
            request, f"Skipped {skipped} update{pluralize(skipped)} that changed after you opened the page."
        )
    if not ids:
        messages.warning(request, "Select the updates to publish.")


def _require_lead(year: PlanYear, by: Person | None) -> None:
    if get_blocking_errors(permissions.validate_lead, by=by, year=year):
        raise PermissionDenied


def _load(request: HttpRequest, pk: int, by: Person) -> tuple[SubmittedUpdate, list[Crumb]]:
    """Return the update, and breadcrumbs that end at the lead's place in the list."""
    update = get_object_or_404(SubmittedUpdate, pk=pk)
    _require_lead(update.year, by)
    page = request.GET.get("page", "1")
    row = request.GET.get("row", "1")
    url = reverse("rounds_admin:review", args=[update.year_id], query={"page": page}, fragment=f"row-{row}")
    return update, [*crumbs_to(update.open_round), (TITLE, url)]
