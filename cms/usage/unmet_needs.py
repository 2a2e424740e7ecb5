"""The part of Use of the site that breaks down “I could not find what I needed” by area and age."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin
from wagtail.admin.views.mixins import SpreadsheetExportMixin

from cms.usage.report import TITLE
from search.unmet_needs.actions import RETENTION_MONTHS
from search.unmet_needs.forms import UnmetNeedForm
from search.unmet_needs.report import AXES, FACETS, MIN_PUBLISHED_COUNT, SUPPRESSED, Line, Table, choices, unmet_needs
from signpost import settable_clock
from signpost.screens.action_view import build_breadcrumbs


class UnmetNeedView(SpreadsheetExportMixin, WagtailAdminTemplateMixin, TemplateView):
    """A table of counts. `?export=csv` or `xlsx` exports it with the same suppression."""

    template_name = "wagtailadmin/usage/unmet_needs.html"
    page_title = "What families could not find"
    header_icon = "search"

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.is_export:
            spreadsheet: HttpResponse = self.as_spreadsheet(self.table.lines, request.GET["export"])
            return spreadsheet
        return super().get(request, *args, **kwargs)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            form=self.form,
            table=self.table,
            smallest=MIN_PUBLISHED_COUNT,
            held_back=SUPPRESSED,
            years_kept=RETENTION_MONTHS // 12,
            **kwargs,
        )

    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        return build_breadcrumbs(self.page_title, (TITLE, reverse("usage")))

    @cached_property
    def form(self) -> UnmetNeedForm:
        first = {"facet": next(iter(FACETS)), "by": next(iter(AXES))}
        return UnmetNeedForm(first | self.request.GET.dict(), offered=choices())

    @cached_property
    def table(self) -> Table:
        facet, by, only = self.form.chosen()
        return unmet_needs(facet=facet, by=by, only=only)

    @property
    def list_export(self) -> list[str]:
        facet, _, _ = self.form.chosen()
        return [FACETS[facet], *self.table.headings]

    def get_filename(self) -> str:
        return f"unmet-needs-{settable_clock.today():%Y-%m-%d}"

    def to_row_dict(self, item: Line) -> dict[str, int | str]:
        return dict(zip(self.list_export, (item.name, *item.numbers), strict=True))
