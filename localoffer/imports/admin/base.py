"""The bases of the import screens."""

from typing import Any

from django.http import HttpRequest
from django.urls import reverse

from localoffer.imports import tasks
from localoffer.imports.preview.presenters import get_progress
from localoffer.models import ImportPlan
from signpost.refresh import set_refresh
from signpost.screens.action_view import ActionView, Crumb

REFRESH_SECONDS = 3


def get_plan_title(plan: ImportPlan) -> str:
    if plan.is_bulk_change:
        return plan.title
    return "Schools import" if plan.is_for_schools else f"Import from {plan.source}"


def get_plan_url(plan: ImportPlan) -> str:
    return reverse("imports:plan", args=[plan.pk])


class ProgressMixin:
    """Show progress in place of the page while a task works on the plan."""

    def get(self: Any, request: HttpRequest, *args: Any, **kwargs: Any) -> Any:
        if not tasks.is_in_queue(self.object):
            self.object.refresh_from_db()  # the task may have just finished
            return super().get(request, *args, **kwargs)  # type: ignore[misc]  # a mixin
        self.template_name = "localoffer/admin/imports/progress.html"
        context = super().get_context_data(progress=get_progress(self.object))  # type: ignore[misc]  # a mixin
        response = self.render_to_response(context)
        set_refresh(response, url=request.get_full_path(), seconds=REFRESH_SECONDS)
        return response


class ImportActionView(ActionView):
    """Where an import goes next depends on what happened, so `run()` gives any message and returns the URL."""

    model = ImportPlan
    success_message = ""

    def get_crumbs(self) -> list[Crumb]:
        crumbs = [("Imports", reverse("imports:index"))]
        if self.object:
            crumbs.append((get_plan_title(self.object), get_plan_url(self.object)))
        return crumbs

    def get_success_url(self) -> str:
        return str(self.result)
