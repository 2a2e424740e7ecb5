"""Admin views for editing and confirming school term dates."""

from functools import cached_property
from typing import Any

from django.contrib import messages
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.views.generic import TemplateView
from wagtail.admin.panels import FieldPanel
from wagtail.admin.views.generic import IndexView
from wagtail.log_actions import log

from localoffer.models import SchoolTerm
from localoffer.schedules.admin.school_year_form import SchoolYearForm, suggest_year
from localoffer.ui.views import BaseAdminView
from signpost import settable_clock
from signpost.dates import AcademicYear
from signpost.screens.action_view import ActionView, Crumb
from signpost.screens.viewsets import StaffModelViewSet


class ConfirmTermsView(ActionView):
    """List the unconfirmed terms, and confirm them."""

    model = SchoolTerm
    page_title = "Confirm school terms"
    button = "Confirm term dates"
    success_message = "School term dates confirmed. Families are no longer asked to check them."
    template_name = "localoffer/admin/schedules/school_terms.html"

    def get_crumbs(self) -> list[Crumb]:
        return [(SchoolTermViewSet.menu_label, reverse("schoolterm:index"))]

    def get_also_shown(self) -> dict[str, Any]:
        return {"term dates": SchoolTerm.objects.to_confirm()}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(terms=SchoolTerm.objects.to_confirm(), **kwargs)

    def run(self, **values: Any) -> None:
        SchoolTerm.objects.confirm()


class SchoolYearView(BaseAdminView, TemplateView):
    """Add or edit the terms of the year in `?year=`, or else of the next year that needs them."""

    model = SchoolTerm
    header_icon = "calendar"
    permission_required = "change"
    any_permission_required = ["add"]
    template_name = "localoffer/admin/schedules/school_year.html"

    @cached_property
    def year(self) -> AcademicYear:
        if "year" not in self.request.GET:
            return suggest_year(settable_clock.today())
        try:
            return AcademicYear.from_slug(self.request.GET["year"])
        except ValueError as error:
            raise Http404 from error

    @cached_property
    def form(self) -> SchoolYearForm:
        return SchoolYearForm(self.year, self.request.POST or None)

    def get_page_title(self) -> str:
        return f"Term dates for {self.year}"

    def get_crumbs(self) -> list[Crumb]:
        return [(SchoolTermViewSet.menu_label, reverse("schoolterm:index"))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            rows=self.form.rows,
            media=self.form.rows[0].media,
            year=self.year,
            next_year=AcademicYear(self.year.begins + 1),
            action_url=f"{self.request.path}?year={self.year.slug}",
            submit_button_label="Save term dates",
            submit_button_active_label="Saving…",
            **kwargs,
        )

    def post(self, request: HttpRequest) -> HttpResponse:
        if not self.form.is_valid():
            messages.error(request, "The term dates were not saved. Correct the errors below.")
            return self.get(request)
        if self.form.changed_rows:
            self._save()
            messages.success(request, f"Term dates for {self.year} saved.")
        else:
            messages.warning(request, "No term dates were added or changed.")
        return redirect("schoolterm:index")

    @transaction.atomic
    def _save(self) -> None:
        for row in self.form.changed_rows:
            action = "wagtail.edit" if row.instance.pk else "wagtail.create"
            log(row.save(), action, user=self.user, content_changed=True)


class _TermsIndexView(IndexView):
    add_item_label = "Enter a school year"


class SchoolTermViewSet(StaffModelViewSet):
    model = SchoolTerm
    icon = "calendar"
    menu_label = "School terms"
    index_view_class = _TermsIndexView
    copy_view_enabled = False
    list_display = ["name", "starts_on", "ends_on", "note"]
    panels = [FieldPanel(name) for name in list_display]

    @property
    def add_view(self) -> Any:
        return self.construct_view(SchoolYearView)

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            *super().get_urlpatterns(),
            path("confirm/", self.construct_view(ConfirmTermsView), name="confirm"),
        ]
