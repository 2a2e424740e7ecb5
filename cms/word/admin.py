"""The URLs of the Word import, and its button on a list of pages."""

from collections.abc import Iterator
from typing import Any

from django.urls import URLResolver, include, path, reverse
from wagtail.admin.widgets import Button
from wagtail.models import Page

from cms.word import views


def admin_urls() -> list[URLResolver]:
    patterns = [
        path("new/<int:parent_id>/", views.NewPageView.as_view(), name="new"),
        path("pages/<int:page_id>/", views.RevisePageView.as_view(), name="revise"),
    ]
    return [path("word/", include((patterns, "word")))]


def page_header_buttons(page: Page, user: Any, view_name: str, **kwargs: Any) -> Iterator[Button]:
    if view_name == "index" and views.get_child_model(page) and page.permissions_for_user(user).can_add_subpage():
        yield Button(
            "Import child page from Word", reverse("word:new", args=[page.pk]), icon_name="upload", priority=16
        )
