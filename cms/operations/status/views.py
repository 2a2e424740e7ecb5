"""The status page and its menu item."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.views.decorators.http import require_safe
from wagtail.admin.auth import permission_required
from wagtail.admin.menu import MenuItem

from cms.operations.status import report

PERMISSION = "cms.change_sitesettings"
TITLE = "System status"


class StatusMenuItem(MenuItem):
    def is_shown(self, request: Any) -> bool:
        return bool(request.user.has_perm(PERMISSION))


@permission_required(PERMISSION)
@require_safe
def status(request: HttpRequest) -> HttpResponse:
    site, jobs = report.get_site_statuses(), report.get_job_statuses()
    context = {
        "header_title": TITLE,
        "header_icon": "info-circle",
        "breadcrumbs_items": [{"label": "Home", "url": reverse("wagtailadmin_home")}, {"label": TITLE, "url": ""}],
        "sections": [("Site", site), ("Scheduled jobs", jobs)],
        "warnings": [item.warning for item in (*site, *jobs) if item.warning],
    }
    return render(request, "wagtailadmin/status/status.html", context)
