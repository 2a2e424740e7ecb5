"""The base of the import screens that call an action."""

from django.urls import reverse

from localoffer.models import ImportPlan
from signpost.screens.action_view import ActionView, Crumb


def get_plan_title(plan: ImportPlan) -> str:
    if plan.is_bulk_change:
        return plan.title
    return "Schools import" if plan.is_for_schools else f"Import from {plan.source}"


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


def get_plan_url(plan: ImportPlan) -> str:
    return reverse("imports:plan", args=[plan.pk])
