"""The Local Offer on the admin home page: the health of the directory, and the tasks that belong to no feature."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django.contrib.auth.models import PermissionsMixin
from django.db.models import F
from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin.ui.components import Component
from wagtail.models import PageLogEntry

from localoffer.coverage.admin import count_coverage
from localoffer.coverage.selectors import CoverageStatus
from localoffer.listings.admin.home_tasks import count_current_listings
from localoffer.models import OfferSettings
from localoffer.permissions import has_active_permission
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from search.crisis import checks as crisis_checks
from search.crisis import local_contacts
from search.models import CrisisContact
from signpost import settable_clock
from signpost.home.tasks import Group, TaskRow
from signpost.reserved_urls import PAGE_MOVED_ACTION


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


@cache_tasks
def find_crisis_contact_tasks(today: date) -> Iterator[TaskRow]:
    """Count the crisis contacts whose check is overdue or due within a month, and the local ones that are missing."""
    horizon = today + crisis_checks.WARNING_PERIOD
    contacts = list(CrisisContact.objects.all())
    if count := sum(1 for _ in crisis_checks.validate_contacts(contacts, on=horizon)):
        is_overdue = any(crisis_checks.validate_contacts(contacts, on=today))
        group = Group.LATE if is_overdue else Group.DUE_SOON
        url = reverse("crisis_contacts:confirm")
        context = describe_count(count, "crisis contact", "to check and confirm")
        yield build_task(group, "Check the helpline numbers", context, "Check contacts", url, is_set_up_step=is_overdue)
    if count := len(local_contacts.get_missing_slugs()):
        url = reverse("crisis_contacts:local")
        context = describe_count(count, "local urgent help number", "to add")
        yield build_task(
            Group.URGENT, "Add the council’s urgent numbers", context, "Add numbers", url, is_set_up_step=True
        )


@cache_tasks
def find_moved_page_tasks(today: date) -> Iterator[TaskRow]:
    """Find the pages that `set_up` moved from a reserved URL and nobody has saved since."""
    # Log entries outlive their pages. The join leaves out those of deleted pages.
    moves = PageLogEntry.objects.filter(action=PAGE_MOVED_ACTION).select_related("page")
    for move in moves.exclude(page__latest_revision_created_at__gt=F("timestamp")):
        moved = f"moved from {move.data['old_url']} to {move.page.url} by an upgrade"
        url = reverse("wagtailadmin_pages:edit", args=[move.page_id])
        context = describe_count(1, "page", f"{moved}: update any links to the old URL, then save the page")
        yield build_task(Group.DUE_SOON, "Check a page that has moved", context, "Edit page", url)


@cache_tasks
def find_role_tasks(today: date) -> Iterator[TaskRow]:
    """Find the roles with no owner, or whose owner has lost the permission."""
    offer_settings = OfferSettings.load()
    for name, codename in (("comments_owner", "change_comment"), ("providers_owner", "change_patch")):
        if not has_active_permission(getattr(offer_settings, name), codename):
            duty = OfferSettings._meta.get_field(name).verbose_name
            url = reverse("wagtailsettings:edit", args=("localoffer", "offersettings"))
            context = describe_count(1, "role", f"with nobody assigned: {duty}")
            yield build_task(Group.DUE_SOON, "Choose who is responsible", context, "Assign role", url)
