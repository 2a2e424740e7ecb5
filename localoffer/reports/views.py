"""Public views of the annual reports and the short breaks statement."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from localoffer.models import AnnualReport
from localoffer.models.reports import VERSION
from localoffer.reports.exports import csv_file, pdf_file
from localoffer.reports.governance_port import boards
from localoffer.reports.selectors import PublicReport, public_report
from localoffer.reports.short_breaks import lines, short_breaks, statement_paper
from search.lib import dates
from search.lib.dates import AcademicYear


@require_safe
def annual_reports(request: HttpRequest) -> HttpResponse:
    context = {"reports": AnnualReport.objects.latest_versions(), "year": AcademicYear.of(dates.today())}
    return render(request, "localoffer/reports/annual_reports.html", context)


@require_safe
def annual_report(request: HttpRequest, slug: str) -> HttpResponse:
    return render(
        request, "localoffer/reports/annual_report.html", {"page": _public(slug), "can_print": boards().can_print()}
    )


@require_safe
def annual_report_csv(request: HttpRequest, slug: str) -> HttpResponse:
    return csv_file(_public(slug).paper)


@require_safe
def annual_report_pdf(request: HttpRequest, slug: str) -> HttpResponse:
    found = _public(slug)
    return pdf_file(found.paper, found.worth, request)


def _public(slug: str) -> PublicReport:
    year, _, version = slug.partition(VERSION)
    try:
        wanted = {"begins": AcademicYear.from_slug(year).begins, "version": int(version or 1)}
    except ValueError as error:
        raise Http404 from error
    report = get_object_or_404(AnnualReport.objects.select_related("page"), **wanted)
    if report.slug != slug:
        raise Http404  # one address each
    return public_report(report)


@require_safe
def short_breaks_statement(request: HttpRequest) -> HttpResponse:
    held = short_breaks()
    page = held.statement.page
    context = {"held": held, "lines": lines, "standing": boards().standing(page) if page else None}
    return render(request, "localoffer/reports/short_breaks.html", context | {"can_print": boards().can_print()})


@require_safe
def short_breaks_pdf(request: HttpRequest) -> HttpResponse:
    return pdf_file(statement_paper(short_breaks()), "", request)
