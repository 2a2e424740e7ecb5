"""The starter pages' URLs, menu entry and dashboard task."""

from typing import Any

from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import URLResolver, include, path, reverse
from wagtail.admin.menu import MenuItem
from wagtail.admin.utils import get_valid_next_url_from_request
from wagtail.models import Page

from cms.starter import permissions, views
from cms.starter.selectors import StarterPage, get_progress
from signpost.admin_menu import RestrictedMenuItem
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group, TaskRow


def admin_urls() -> list[URLResolver]:
    patterns = [
        path("", views.index, name="index"),
        path("add/", views.add, name="add"),
        path("add-again/", views.add_again, name="add-again"),
        path("local-details/", views.LocalDetailsView.as_view(), name="local-details"),
        path("<int:pk>/", views.review, name="review"),
        path("<int:pk>/undo/", views.undo, name="undo"),
        path("<int:pk>/update/", views.update, name="update"),
    ]
    return [path("starter-pages/", include((patterns, "starter")))]


def return_after_edit(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Go back to the starter screen after "Save draft" too. Wagtail only does so after publishing."""
    next_url = get_valid_next_url_from_request(request)
    is_autosave = not request.accepts("text/html")
    if is_autosave or not next_url.startswith(reverse("starter:index")):
        return None
    return HttpResponseRedirect(next_url)


def menu_item() -> MenuItem:
    return RestrictedMenuItem(
        views.TITLE,
        reverse("starter:index"),
        name="starter-pages",
        icon_name="doc-full",
        shown_if=permissions.can_manage,
    )


def get_tasks(user: Any) -> list[TaskRow]:
    tasks = _find_update_tasks()
    if tasks and permissions.can_manage(user):
        return tasks
    return []


@cache_until_changed
def _find_update_tasks() -> list[TaskRow]:
    return [_build_update_task(starter) for starter in get_progress().updates]


def _build_update_task(starter: StarterPage) -> TaskRow:
    if starter.page.live and starter.has_safety_update:
        group = Group.URGENT
        title = "Check a safety correction"
    else:
        group = Group.DUE_SOON
        title = "Check Signpost’s new starter text"
    return TaskRow(group, title, starter.page.draft_title, "Compare text", starter.update_url, can_email_context=True)
