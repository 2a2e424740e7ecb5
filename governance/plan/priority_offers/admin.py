"""Accept an offer in a strategy's editor."""

from functools import partial

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from wagtail.models import Page

from governance.models import Edition
from governance.plan.priority_offers import actions
from governance.ui.base import run_action


def add_to_draft(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Add the priorities once the editor's own changes are saved (an `after_edit_page` hook)."""
    key = request.POST.get("add-priorities")
    if not key:
        return None
    edition = get_object_or_404(Edition, page_id=page.pk)
    add = partial(actions.add_to_draft, edition=edition, key=key, by=request.user)
    run_action(request, "Priorities added at the end of the text. You can move and reword them.", add)
    return redirect("wagtailadmin_pages:edit", page.pk)
