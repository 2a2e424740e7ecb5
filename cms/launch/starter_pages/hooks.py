"""Register the screens for adding, reading and publishing starter pages."""

from django.urls import path
from wagtail import hooks

from cms import site
from cms.launch.starter_pages import views
from cms.starter.permissions import can_manage
from cms.starter.views import TITLE

site.settings_menu.add(TITLE, "starter:index", icon="doc-full", shown_if=can_manage)
# Last, because its redirect skips any hook after it.
hooks.register("after_edit_page", views.return_after_edit, order=1000)

site.starter_urls.add(
    path("", views.index, name="index"),
    path("add/", views.add, name="add"),
    path("add-again/", views.add_again, name="add-again"),
    path("publish/", views.publish_ticked, name="publish"),
    path("<int:pk>/", views.review, name="review"),
    path("<int:pk>/undo/", views.undo, name="undo"),
)
