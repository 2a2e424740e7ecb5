"""The lead's review of submitted updates. These pages show private notes, so nobody else can open them."""

from functools import cached_property
from typing import Any

from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse
from wagtail.admin import messages

from governance.exceptions import ActionError
from governance.models import Person, PlanYear, SubmittedUpdate
from governance.plan import selectors as plans
from governance.plan.admin.navigation import crumbs_to_round
from governance.plan.admin.owner_views import UpdateView
from governance.plan.permissions import validate_plan_amender, validate_plan_lead
from governance.plan.rounds import selectors
from governance.plan.rounds.actions import review
from governance.plan.rounds.admin.forms import ReturnForm, ReviewSettingForm
from governance.plan.rounds.items import Item
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import can_view_governance, form_view, get_blocking_errors, render_admin
from signpost.screens.action_view import Crumb

TITLE = "Review updates"
PER_PAGE = 50


@form_view
def queue(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    year = plans.version_in_force(get_object_or_404(PlanYear, pk=pk))
    _require_lead(year, by)
    page = Paginator(selectors.list_waiting(year), PER_PAGE).get_page(request.GET.get("page"))
    verb = "Accept" if any(item.risk for item in page) else "Publish"  # a risk is never published
    if request.method == "POST":
        _publish(request, year, by, verb)
        return redirect(request.get_full_path())
    round = selectors.get_open_round(year)
    return render_admin(
        request,
        "governance/admin/plan/rounds/review.html",
        TITLE,
        *crumbs_to_round(round),
        year=year,
        round=round,
        page=page,
        verb=verb,
        overtaken=review.find_overtaken(page),
        rows=[
            (item, item.pending, item.describe(item.pending), not review.validate_owner_can_reply(item))
            for item in page
            if item.pending
        ],
        blocking_errors=validate_plan_amender(year=year, by=by),
    )


class EditView(UpdateView):
    @cached_property
    def update(self) -> SubmittedUpdate:
        return _get_update(self.kwargs["pk"], self.by)

    def user_has_permission(self, permission: str) -> bool:
        return can_view_governance(self.request.user)

    def get_object(self) -> Item:
        return selectors.get_item_of(self.update)

    def get_initial(self) -> dict[str, Any]:
        return {"dated": self.update.dated}

    def get_crumbs(self) -> list[Crumb]:
        return _get_crumbs(self.request, self.update)


class RejectView(GovernanceActionView):
    subject = "update"
    template_name = "governance/admin/plan/rounds/reject.html"

    def get_object(self) -> SubmittedUpdate:
        return _get_update(self.kwargs["pk"], self.by)

    @cached_property
    def item(self) -> Item:
        return selectors.get_item_of(self.object)

    def get_crumbs(self) -> list[Crumb]:
        return _get_crumbs(self.request, self.object)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(item=self.item, lines=self.item.describe(self.object), **kwargs)


class ReturnView(RejectView):
    form_class = ReturnForm
    action = staticmethod(review.return_update)
    validator = staticmethod(review.validate_return)
    page_title = "Return update"

    def get_success_message(self) -> str:
        return f"Update returned to {self.item.owner}."


class DiscardView(RejectView):
    action = staticmethod(review.discard_update)
    validator = staticmethod(review.validate_review)
    page_title = "Discard update"
    button = "Discard without telling the owner"
    success_message = "Update discarded."


class SettingView(GovernanceActionView):
    model = PlanYear
    subject = "year"
    form_class = ReviewSettingForm
    action = staticmethod(review.set_review)
    validator = staticmethod(validate_plan_lead)
    page_title = "Review setting: {object}"
    button = "Save setting"
    success_message = "Setting saved."

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to_round()


def _publish(request: HttpRequest, year: PlanYear, by: Person, verb: str) -> None:
    posted = request.POST.getlist("shown" if "all" in request.POST else "selected")
    ids = {int(pk) for pk in posted if pk.isdecimal()}
    try:
        published = review.publish_updates(year=year, update_ids=ids, by=by)
    except ActionError as error:
        messages.error(request, f"Nothing was {verb.lower()}ed. {error}")
        return
    if published:
        messages.success(request, f"{verb}ed {published} update{pluralize(published)}.")
    if skipped := len(ids) - published:
        messages.warning(
            request,
            f"Skipped {skipped} update{pluralize(skipped)} that changed after you opened the page, or would replace a newer value.",
        )
    if not ids:
        messages.warning(request, f"Select the updates to {verb.lower()}.")


def _require_lead(year: PlanYear, by: Person | None) -> None:
    if get_blocking_errors(validate_plan_lead, by=by, year=year):
        raise PermissionDenied


def _get_update(pk: int, by: Person | None) -> SubmittedUpdate:
    update = get_object_or_404(SubmittedUpdate, pk=pk)
    _require_lead(update.year, by)
    return update


def _get_crumbs(request: HttpRequest, update: SubmittedUpdate) -> list[Crumb]:
    """Return breadcrumbs that end at the lead's place in the list."""
    page = request.GET.get("page", "1")
    row = request.GET.get("row", "1")
    url = reverse("rounds_admin:review", args=[update.year_id], query={"page": page}, fragment=f"row-{row}")
    return [*crumbs_to_round(update.open_round), (TITLE, url)]
