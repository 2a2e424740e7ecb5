"""Register the status page, and the task to get the site backed up."""

from django.urls import path

from cms import site
from cms.operations.status import report, views
from signpost import features
from signpost.admin_menu import has_permission

features.admin_urls.add(path("status/", views.StatusView.as_view(), name="system-status"))
site.settings_menu.add(
    views.TITLE, "system-status", icon="info-circle", order=1500, shown_if=has_permission(report.PERMISSION)
)
features.add_tasks(views.get_tasks)
