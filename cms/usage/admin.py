"""The Use of the site report's screens and downloads, with “I could not find what I needed” by area and age."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.decorators.http import require_safe
from django.views.generic import TemplateView
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin
from wagtail.admin.views.mixins import SpreadsheetExportMixin

from cms.models import PrivacySettings
from cms.usage.report import TITLE, build_report, list_periods, name_period
from localoffer.models import Measure
from localoffer.reports.exports import csv_response
from localoffer.usage.selectors import Month, Period, count_by_day
from search.unmet_needs.actions import RETENTION_MONTHS
from search.unmet_needs.forms import UnmetNeedForm
from search.unmet_needs.report import AXES, FACETS, MIN_PUBLISHED_COUNT, SUPPRESSED, Line, Table, choices, unmet_needs
from signpost import settable_clock
from signpost.exports.formats import available_formats
from signpost.exports.responses import file_response
from signpost.screens.action_view import build_breadcrumbs

PERMISSION = "search.view_unmetneed"


@require_safe
def show_report(request: HttpRequest) -> HttpResponse:
    periods = {period.slug: period for period in list_periods(settable_clock.today())}
    period = periods.get(request.GET.get("period", "")) or _choose_default_period()
    report = build_report(period)
    if extension := request.GET.get("download"):
        if extension == "csv":
            return csv_response(report, name=report.file_name)
        return file_response(request, report, extension)
    context = {
        "header_title": TITLE,
        "header_icon": "view",
        "breadcrumbs_items": build_breadcrumbs(TITLE),
        "choices": {slug: name_period(period) for slug, period in periods.items()},
        "period": period,
        "paper": report,
        "formats": available_formats() | {"csv": "CSV"},
        "is_on": PrivacySettings.objects.filter(counts_usage=True).exists(),
    }
    return render(request, "wagtailadmin/usage/report.html", context)


def _choose_default_period() -> Period:
    """Return last month, which is what a manager asks for, unless it has no figures."""
    this_month = Month.containing(settable_clock.today())
    if count_by_day(Measure.VIEWS, this_month.before):
        return this_month.before
    return this_month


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
