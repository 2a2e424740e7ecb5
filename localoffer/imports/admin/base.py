"""Base views for imports."""

from typing import Any

from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.views.generic import TemplateView
from django.views.generic.detail import SingleObjectMixin

from localoffer.admin_base.views import BaseAdminView
from localoffer.imports import tasks
from localoffer.imports.preview.presenters import get_progress
from localoffer.models import ImportPlan
from signpost.refresh import set_refresh

REFRESH_SECONDS = 3


class BaseImportView(BaseAdminView):
    """Base view for imports. Requires the change permission."""

    model = ImportPlan
    header_icon = "download"
    permission_required = "change"

    def get_parent_breadcrumbs(self) -> list[tuple[str, str]]:
        return [(reverse("imports:index"), "Imports")]


class BasePlanView(BaseImportView, SingleObjectMixin):
    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.object = self.get_object()

    def get_queryset(self) -> QuerySet[ImportPlan]:
        return ImportPlan.objects.select_related("source", "made_by", "applied_by", "undone_by")

    def get_page_title(self) -> str:
        if self.object.is_bulk_change:
            return self.object.title
        return "Schools import" if self.object.is_for_schools else f"Import from {self.object.source}"

    def get_page_subtitle(self) -> str:
        return self.object.get_state_display()


class ProgressView(BasePlanView, TemplateView):
    """Base view that shows progress in place of its page while a task works on the plan."""

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if not tasks.is_in_queue(self.object):
            self.object.refresh_from_db()  # the task may have just finished
            return super().get(request, *args, **kwargs)
        self.template_name = "localoffer/admin/imports/progress.html"
        context = super().get_context_data(progress=get_progress(self.object))
        response = self.render_to_response(context)
        set_refresh(response, url=request.get_full_path(), seconds=REFRESH_SECONDS)
        return response
