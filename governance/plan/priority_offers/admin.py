"""Offer priorities in a strategy's editor, and accept the offer."""

from functools import cached_property, partial

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from wagtail.admin.panels import Panel
from wagtail.models import Page

from governance.models import Edition
from governance.plan.priority_offers import actions, selectors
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


class PriorityOffersPanel(Panel):
    class BoundPanel(Panel.BoundPanel):
        template_name = "governance/admin/plan/priority_offers/draft.html"

        @cached_property
        def offers(self) -> list[selectors.Offer]:
            edition = self.instance.edition if self.instance.pk else None
            if edition is None or actions.validate_draft(edition=edition, user=self.request.user):
                return []
            return selectors.list_draft_offers(edition, self.request.user)

        def is_shown(self) -> bool:
            return bool(self.offers)
