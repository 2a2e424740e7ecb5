"""Register the screens and tasks for starter pages."""

from django.urls import include, path
from wagtail import hooks

from cms import site
from cms.starter import home_tasks, outlines, permissions, views
from signpost import features
from signpost.pages import publishing

site.settings_menu.add(views.TITLE, "starter:index", icon="doc-full", shown_if=permissions.can_manage)
hooks.register("find_unfinished_outlines", outlines.find_unfinished_outlines)
hooks.register(publishing.VALIDATE_HOOK, outlines.validate_outline)
# Before other urgent tasks, because one of these can be a safety correction.
features.add_tasks(home_tasks.get_tasks, order=-2)
# Last, because its redirect skips any hook after it.
hooks.register("after_edit_page", views.return_after_edit, order=1000)

_STARTER_URLS = [
    path("", views.index, name="index"),
    path("add/", views.add, name="add"),
    path("add-again/", views.add_again, name="add-again"),
    path("local-details/", views.LocalDetailsView.as_view(), name="local-details"),
    path("publish/", views.publish_ticked, name="publish"),
    path("<int:pk>/", views.review, name="review"),
    path("<int:pk>/undo/", views.undo, name="undo"),
    path("<int:pk>/update/", views.update, name="update"),
]
features.admin_urls.add(path("starter-pages/", include((_STARTER_URLS, "starter"))))
