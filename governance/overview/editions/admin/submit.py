"""The last step of preparing a draft: check it and submit it for approval."""

from functools import cached_property
from typing import Any

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse

from governance.approvals.actions import submit
from governance.approvals.admin.forms import SubmitForm
from governance.coproduction.admin import open_comments
from governance.documents.admin.views import get_edition, get_edition_crumbs
from governance.models import Edition, Route
from governance.overview.editions.admin.facts import EditionFacts
from governance.overview.editions.admin.task_list import list_tasks
from governance.overview.editions.admin.views import get_parallel_warnings
from governance.rules import approval_routes
from governance.ui.action_view import GovernanceActionView
from signpost.screens.action_view import Crumb


class SubmitView(GovernanceActionView):
    """Show what has been prepared, and submit the draft for approval."""

    form_class = SubmitForm
    action = staticmethod(submit.submit_edition)
    validator = staticmethod(submit.validate_submission)
    template_name = "governance/admin/overview/editions/submit.html"
    page_title = "Check and submit"

    def get_object(self) -> Edition:
        return get_edition(self.kwargs["pk"])

    @cached_property
    def routes(self) -> list[Route]:
        return [route for route in Route.objects.order_by("name") if not approval_routes.validate_route(route)]

    def get(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return redirect(self.get_success_url()) if self.blocking_errors else super().get(*args, **kwargs)

    def get_form_kwargs(self) -> dict[str, Any]:
        routes = Route.objects.filter(pk__in=[route.pk for route in self.routes]).order_by("name")
        return super().get_form_kwargs() | {"edition": self.object, "routes": routes}

    def get_crumbs(self) -> list[Crumb]:
        return get_edition_crumbs(self.object)

    def get_success_message(self) -> str:
        return f"Submitted to the {self.result.body}. This version is now locked."

    def get_success_url(self) -> str:
        return reverse("governance_admin:edition", args=[self.object.pk])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        edition = self.object
        return super().get_context_data(
            edition=edition,
            tasks=list_tasks(EditionFacts(edition, self.request))[:-1],
            comment_warnings=open_comments.get_submission_warnings(edition, self.request),
            routes=[(route, approval_routes.board_stages(route)) for route in self.routes],
            warnings=get_parallel_warnings(edition),
            **kwargs,
        )
