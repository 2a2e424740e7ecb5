"""The status page and its menu item."""

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods
from wagtail.admin import messages
from wagtail.admin.auth import permission_required

from cms.operations.status import report
from cms.operations.status.forms import SendTestEmailForm

PERMISSION = "cms.change_sitesettings"
TITLE = "System status"


@permission_required(PERMISSION)
@require_http_methods(["GET", "HEAD", "POST"])
def status(request: HttpRequest) -> HttpResponse:
    data = request.POST if request.method == "POST" else None
    form = SendTestEmailForm(data, initial={"to": request.user.get_username()})
    if form.is_valid() and form.send():
        addresses = f"from {settings.DEFAULT_FROM_EMAIL} to {form.cleaned_data['to']}"
        messages.success(request, f"The mail server accepted a test email {addresses}. Check that it arrives.")
        return redirect("system-status")
    site = report.get_site_statuses()
    jobs = report.get_job_statuses()
    context = {
        "header_title": TITLE,
        "header_icon": "info-circle",
        "breadcrumbs_items": [{"label": "Home", "url": reverse("wagtailadmin_home")}, {"label": TITLE, "url": ""}],
        "form": form,
        "sections": [("Site", site), ("Scheduled jobs", jobs)],
        "warnings": [item.warning for item in (*site, *jobs) if item.warning],
    }
    return render(request, "wagtailadmin/status/status.html", context)
