"""Register the Use of the site and unmet needs reports."""

from django.urls import path
from wagtail.admin.auth import permission_required

from cms import site
from cms.usage import admin, report
from cms.usage.admin import UnmetNeedView
from signpost import features
from signpost.admin_menu import has_permission

site.reports_menu.add(report.TITLE, "usage", icon="view", order=20, shown_if=has_permission(admin.PERMISSION))

_require_permission = permission_required(admin.PERMISSION)
features.admin_urls.add(
    path("reports/use-of-the-site/", _require_permission(admin.show_report), name="usage"),
    path("reports/unmet-needs/", _require_permission(UnmetNeedView.as_view()), name="unmet_needs"),
)
