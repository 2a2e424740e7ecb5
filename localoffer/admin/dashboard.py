"""The Local Offer panel on the admin dashboard."""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any

from django.contrib.auth.models import PermissionsMixin
from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin.ui.components import Component

from localoffer.admin import todo
from localoffer.coverage.selectors import CoverageStatus, get_checklist
from localoffer.imports.actions.plan import UNDECIDED
from localoffer.models import Comment, ImportPlan, PaperRequest, SafeguardingAlert
from search.crisis import checks as crisis_checks
from search.lib import dates
from search.models import CrisisContact

# A task line: its count, noun, description and URL.
Line = tuple[int, str, str, str]
SETTINGS = "localoffer", "offersettings"


class WorkPanel(Component):
    """The "Local Offer tasks" panel. Each line links to a filtered list."""

    name = "localoffer-work"
    order = 60
    template_name = "localoffer/admin/dashboard_panel.html"

    def __init__(self, user: PermissionsMixin) -> None:
        self.user = user

    def get_context_data(self, parent_context: dict[str, Any] | None) -> dict[str, Any]:
        return {"lines": list(get_task_lines(self.user, today=dates.today()))}


def get_task_lines(user: PermissionsMixin, *, today: date) -> Iterator[Line]:
    """Yield the outstanding tasks that `user` has permission to do."""
    has_perm = user.has_perm
    yield from _safeguarding_lines(user)
    if has_perm("search.change_crisiscontact"):
        yield from _crisis_contacts(today)
    if has_perm("localoffer.change_comment"):
        for code, description, count in todo.count_comment_tasks(today=today):
            yield count, "comment", description, f"{reverse('comment:index')}?to_do={code}"
    if has_perm("localoffer.change_patch"):
        for noun, description, target, count in todo.count_provider_tasks():
            name, _, query = target.partition("?")
            yield count, noun, description, f"{reverse(name)}?{query}"
    if has_perm("localoffer.change_service"):
        yield from _editor_lines(today)
    elif has_perm("localoffer.suspend_service"):
        yield from _listings([work for work in todo.LISTINGS if work.for_moderators], today)
    if has_perm("localoffer.change_webhook") and (count := todo.count_stopped_webhooks()):
        yield count, "webhook", "switched off after failed deliveries", reverse("webhooks:index")


def _safeguarding_lines(user: PermissionsMixin) -> Iterator[Line]:
    has_perm = user.has_perm
    if has_perm("localoffer.read_disclosure") and (count := Comment.objects.unread_disclosures().count()):
        yield count, "comment", "referred to safeguarding: read now", f"{reverse('comment:index')}?to_do=unread"
    if has_perm("localoffer.read_disclosure") and (count := SafeguardingAlert.objects.count()):
        yield count, "safeguarding alert", "to read now", reverse("safeguarding-alerts")
    if has_perm("localoffer.read_disclosure") and (count := Comment.objects.unread_flagged().count()):
        flagged_url = f"{reverse('comment:index')}?to_do=flagged"
        yield count, "comment", "flagged as a possible safeguarding concern: read now", flagged_url


def _crisis_contacts(today: date) -> Iterator[Line]:
    """Count the crisis contacts whose check is overdue or due within a month."""
    horizon = today + crisis_checks.WARNING_PERIOD
    if count := sum(1 for _ in crisis_checks.validate_contacts(CrisisContact.objects.all(), on=horizon)):
        yield count, "crisis contact", "to check and confirm", reverse("crisis_contacts:confirm")


def _editor_lines(today: date) -> Iterator[Line]:
    for duty in todo.find_unassigned_roles():
        yield 1, "role", f"with nobody assigned: {duty}", reverse("wagtailsettings:edit", args=SETTINGS)
    for description, count in todo.count_call_tasks():
        yield count, "organisation", description, reverse("reviews:index")
    if count := ImportPlan.objects.filter(state__in=UNDECIDED).count():
        yield count, "import", "to review", reverse("imports:index")
    if count := PaperRequest.objects.to_send().count():
        yield count, "print request", "to send", f"{reverse('paper:index')}?sent_on__isnull=true"
    for count, noun, description, url_name in todo.count_school_term_tasks(today=today):
        yield count, noun, description, reverse(url_name)
    for noun, description, url_name in todo.find_overdue_reports(today=today):
        yield 1, noun, description, reverse(url_name)
    for status, count in get_checklist().counts.items():
        if count and status != CoverageStatus.COVERED:
            yield (
                count,
                "requirement",
                f"marked {status} on the coverage checklist",
                reverse("coverage_rows:write_next"),
            )
    yield from _listings(todo.LISTINGS, today)
    for work, count in todo.count_tasks(todo.GUIDES, today=today):
        yield count, "guide", work.says, f"{reverse('guides:index')}?to_do={work.code}"


def _listings(task_types: Iterable[todo.TaskType], today: date) -> Iterator[Line]:
    for work, count in todo.count_tasks(task_types, today=today):
        yield count, "listing", work.says, f"{reverse('service:index')}?to_do={work.code}"


def add_work_panel(request: HttpRequest, panels: list[Component]) -> None:
    """Add the panel for users who can change something in the directory."""
    codenames = ("change_service", "change_comment", "change_patch", "change_webhook")
    user = request.user
    if isinstance(user, PermissionsMixin) and any(user.has_perm(f"localoffer.{codename}") for codename in codenames):
        panels.append(WorkPanel(user))
