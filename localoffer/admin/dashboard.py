"""What the directory puts on the first page of the admin."""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import Any

from django.contrib.auth.models import PermissionsMixin
from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin.ui.components import Component

from localoffer.admin import todo
from localoffer.coverage.selectors import Standing, checklist
from localoffer.imports.actions.plan import UNDECIDED
from localoffer.models import Comment, ImportPlan, PaperRequest, SafeguardingAlert
from search.crisis import checks as crisis_checks
from search.lib import dates
from search.models import CrisisContact

# How many, of what, how the line goes on, and where it leads.
Line = tuple[int, str, str, str]
SETTINGS = "localoffer", "offersettings"


class WorkPanel(Component):
    """“Local Offer tasks”: what waits for somebody today, each a link to the list of just that."""

    name = "localoffer-work"
    order = 60
    template_name = "localoffer/admin/dashboard_panel.html"

    def __init__(self, user: PermissionsMixin) -> None:
        self.user = user

    def get_context_data(self, parent_context: dict[str, Any] | None) -> dict[str, Any]:
        return {"lines": list(lines(self.user, today=dates.today()))}


def lines(user: PermissionsMixin, *, today: date) -> Iterator[Line]:
    """All that waits for `user`: what they may not do is not their work."""
    may = user.has_perm
    yield from _safeguarding_lines(user)
    if may("search.change_crisiscontact"):
        yield from _crisis_contacts(today)
    if may("localoffer.change_comment"):
        for code, says, count in todo.comments(today=today):
            yield count, "comment", says, f"{reverse('comment:index')}?to_do={code}"
    if may("localoffer.change_patch"):
        for noun, says, address, count in todo.from_providers():
            name, _, query = address.partition("?")
            yield count, noun, says, f"{reverse(name)}?{query}"
    if may("localoffer.change_service"):
        yield from _of_editors(today)
    elif may("localoffer.suspend_service"):
        yield from _listings([work for work in todo.LISTINGS if work.for_moderators], today)
    if may("localoffer.change_webhook") and (count := todo.stopped_webhooks()):
        yield count, "webhook", "switched off after failed deliveries", reverse("webhooks:index")


def _safeguarding_lines(user: PermissionsMixin) -> Iterator[Line]:
    may = user.has_perm
    if may("localoffer.read_disclosure") and (count := Comment.objects.unread_disclosures().count()):
        yield count, "comment", "referred to safeguarding: read now", f"{reverse('comment:index')}?to_do=unread"
    if may("localoffer.read_disclosure") and (count := SafeguardingAlert.objects.count()):
        yield count, "safeguarding alert", "to read now", reverse("safeguarding-alerts")
    if may("localoffer.read_disclosure") and (count := Comment.objects.unread_flagged().count()):
        flagged_url = f"{reverse('comment:index')}?to_do=flagged"
        yield count, "comment", "flagged as a possible safeguarding concern: read now", flagged_url


def _crisis_contacts(today: date) -> Iterator[Line]:
    """Count the crisis contacts whose check is overdue or due within a month."""
    late = today + crisis_checks.NOTICE
    if count := sum(1 for _ in crisis_checks.refusals(CrisisContact.objects.all(), on=late)):
        yield count, "crisis contact", "to check and confirm", reverse("crisis_contacts:confirm")


def _of_editors(today: date) -> Iterator[Line]:
    for duty in todo.without_an_owner():
        yield 1, "role", f"with nobody assigned: {duty}", reverse("wagtailsettings:edit", args=SETTINGS)
    for says, count in todo.calls():
        yield count, "organisation", says, reverse("reviews:index")
    if count := ImportPlan.objects.filter(state__in=UNDECIDED).count():
        yield count, "import", "to review", reverse("imports:index")
    if count := PaperRequest.objects.to_send().count():
        yield count, "print request", "to send", f"{reverse('paper:index')}?sent_on__isnull=true"
    for count, noun, says, screen in todo.school_terms(today=today):
        yield count, noun, says, reverse(screen)
    for what, says, screen in todo.papers(today=today):
        yield 1, what, says, reverse(screen)
    for standing, count in checklist().counts.items():
        if count and standing != Standing.COVERED:
            yield (
                count,
                "requirement",
                f"marked {standing} on the coverage checklist",
                reverse("coverage_rows:write_next"),
            )
    yield from _listings(todo.LISTINGS, today)
    for work, count in todo.waiting(todo.GUIDES, today=today):
        yield count, "guide", work.says, f"{reverse('guides:index')}?to_do={work.code}"


def _listings(works: Iterable[todo.Work], today: date) -> Iterator[Line]:
    for work, count in todo.waiting(works, today=today):
        yield count, "listing", work.says, f"{reverse('service:index')}?to_do={work.code}"


def add_work_panel(request: HttpRequest, panels: list[Component]) -> None:
    """For whoever works on the directory. Who only reads has nothing to do."""
    works = ("change_service", "change_comment", "change_patch", "change_webhook")
    user = request.user
    if isinstance(user, PermissionsMixin) and any(user.has_perm(f"localoffer.{each}") for each in works):
        panels.append(WorkPanel(user))
