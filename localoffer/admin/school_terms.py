"""Admin views for editing and confirming school term dates."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.views.generic import TemplateView
from wagtail.admin.panels import FieldPanel
from wagtail.admin.viewsets.model import ModelViewSet

from localoffer.admin_base.views import BaseAdminView
from localoffer.models import SchoolTerm


class ConfirmTermsView(BaseAdminView, TemplateView):
    """List the unconfirmed terms, and confirm them on POST."""

    model = SchoolTerm
    header_icon = "calendar"
    permission_required = "change"
    page_title = "Confirm school terms"
    template_name = "localoffer/admin/listings/school_terms.html"

    def get_parent_breadcrumbs(self) -> list[tuple[str, str]]:
        return [(reverse("schoolterm:index"), str(SchoolTermViewSet.menu_label))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(terms=SchoolTerm.objects.to_confirm(), **kwargs)

    def post(self, request: HttpRequest) -> HttpResponse:
        SchoolTerm.objects.confirm()
        messages.success(request, "School term dates confirmed. Families are no longer asked to check them.")
        return redirect("schoolterm:index")


class SchoolTermViewSet(ModelViewSet):
    model = SchoolTerm
    icon = "calendar"
    menu_label = "School terms"
    list_display = ["name", "starts_on", "ends_on", "note"]
    panels = [FieldPanel(name) for name in list_display]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), path("confirm/", self.construct_view(ConfirmTermsView), name="confirm")]
