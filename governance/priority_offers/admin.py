"""The buttons that accept an offer."""

from functools import partial

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.views.decorators.http import require_POST
from wagtail.models import Page

from governance.models import Edition, PlanYear
from governance.priority_offers import actions
from governance.ui.base import can_view_governance, get_current_person, run_action


@require_POST
def add_to_plan(request: HttpRequest, pk: int) -> HttpResponse:
    by = get_current_person(request)
    if by is None or not can_view_governance(request.user):
        raise PermissionDenied
    year = get_object_or_404(PlanYear, pk=pk)
    add = partial(actions.add_to_plan, year=year, key=request.POST.get("add-priorities", ""), by=by)
    run_action(request, "Priorities added. Add actions to each one.", add)
    return redirect("plan_admin:year", pk)


def add_to_draft(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Add the priorities once the editor's own changes are saved (an `after_edit_page` hook)."""
    key = request.POST.get("add-priorities")
    if not key:
        return None
    edition = get_object_or_404(Edition, page_id=page.pk)
    add = partial(actions.add_to_draft, edition=edition, key=key, by=request.user)
    run_action(request, "Priorities added at the end of the text. You can move and reword them.", add)
    return redirect("wagtailadmin_pages:edit", page.pk)
