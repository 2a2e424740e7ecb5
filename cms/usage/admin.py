"""The Use of the site report's screen and downloads."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from cms.models import PrivacySettings
from cms.usage.report import TITLE, build_report, list_periods, name_period
from localoffer.models import Measure
from localoffer.reports.exports import csv_response
from localoffer.usage.selectors import Month, Period, count_by_day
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
