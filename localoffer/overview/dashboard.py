"""The Local Offer on the admin home page: the health of the directory."""

from typing import Any

from django.contrib.auth.models import PermissionsMixin
from django.http import HttpRequest
from wagtail.admin.ui.components import Component

from localoffer.coverage.admin import count_coverage
from localoffer.coverage.selectors import CoverageStatus
from localoffer.listings.admin.home_tasks import count_current_listings
from signpost import settable_clock


class WorkPanel(Component):
    """The health of the directory."""

    name = "localoffer-work"
    order = 60
    template_name = "localoffer/admin/overview/home_panel.html"

    def get_context_data(self, parent_context: dict[str, Any] | None) -> dict[str, Any]:
        today = settable_clock.today()
        coverage = count_coverage(today)
        return {
            "listings": count_current_listings(today),
            "covered": coverage[CoverageStatus.COVERED],
            "requirements": sum(coverage.values()),
        }


def _can_change_directory(user: PermissionsMixin) -> bool:
    codenames = ("change_service", "change_comment", "change_patch", "change_webhook")
    return any(user.has_perm(f"localoffer.{codename}") for codename in codenames)


def add_work_panel(request: HttpRequest, panels: list[Component]) -> None:
    user = request.user
    if isinstance(user, PermissionsMixin) and _can_change_directory(user) and user.has_perm("localoffer.view_service"):
        panels.append(WorkPanel())
