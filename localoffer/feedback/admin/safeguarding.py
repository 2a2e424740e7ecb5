"""The admin view in which moderators read safeguarding alerts."""

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import redirect
from django.views.generic import ListView
from wagtail.admin import messages

from localoffer.admin_base.views import AdminScreen
from localoffer.feedback.safeguarding import READ, acknowledge_alert
from localoffer.models import SafeguardingAlert


class AlertListView(AdminScreen, ListView):
    """List the unread alerts, phrase matches first. A POST marks one as read."""

    model = SafeguardingAlert
    paginate_by = 50
    page_title = "Safeguarding alerts"
    header_icon = "warning"
    template_name = "localoffer/admin/feedback/safeguarding_alerts.html"

    def dispatch(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponseBase:
        if not self.user.has_perm(f"localoffer.{READ}"):
            raise PermissionDenied
        return super().dispatch(request, *args, **kwargs)

    def post(self, request: HttpRequest) -> HttpResponse:
        pk = request.POST.get("alert", "")
        if pk.isdecimal() and (alert := SafeguardingAlert.objects.filter(pk=pk).first()):
            acknowledge_alert(alert=alert, by=self.user)
            messages.success(request, "The alert has been marked as read.")
        return redirect("safeguarding-alerts")
