"""Public views of the annual reports and the short breaks statement."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.views.decorators.http import require_safe

from localoffer.listings.link_lists import Link, render_link_list
from localoffer.listings.presenters.text import paragraphs
from localoffer.models import AnnualReport
from localoffer.models.reports import VERSION
from localoffer.reports.exports import PDF, csv_response, pdf_response
from localoffer.reports.governance_port import get_boards
from localoffer.reports.selectors import PublicReport, get_public_report
from localoffer.reports.short_breaks import build_statement_paper, get_short_breaks
from signpost import settable_clock
from signpost.dates import AcademicYear


@require_safe
def annual_reports(request: HttpRequest) -> HttpResponse:
    context = {
        "reports": AnnualReport.objects.latest_versions(),
        "year": AcademicYear.containing(settable_clock.today()),
    }
    return render(request, "localoffer/reports/annual_reports.html", context)


@require_safe
def annual_report(request: HttpRequest, slug: str) -> HttpResponse:
    return render(
        request,
        "localoffer/reports/annual_report.html",
        {"page": _get_report_or_404(slug), "can_print": PDF.is_available()},
    )


@require_safe
def annual_report_csv(request: HttpRequest, slug: str) -> HttpResponse:
    return csv_response(_get_report_or_404(slug).paper)


@require_safe
def annual_report_pdf(request: HttpRequest, slug: str) -> HttpResponse:
    report = _get_report_or_404(slug)
    return pdf_response(report.paper, report.status_note, request)


def _get_report_or_404(slug: str) -> PublicReport:
    year, _, version = slug.partition(VERSION)
    try:
        lookup = {"begins": AcademicYear.from_slug(year).begins, "version": int(version or 1)}
    except ValueError as error:
        raise Http404 from error
    report = get_object_or_404(AnnualReport.objects.select_related("page"), **lookup)
    if report.slug != slug:
        raise Http404  # each version has one canonical URL
    return get_public_report(report)


@require_safe
def short_breaks_statement(request: HttpRequest) -> HttpResponse:
    held = get_short_breaks()
    page = held.statement.page
    context = {"held": held, "lines": paragraphs, "standing": get_boards().standing(page) if page else None}
    context |= {"links": held.build_first_links(), "can_print": PDF.is_available()}
    return render(request, "localoffer/reports/short_breaks.html", context)


@require_safe
def short_breaks_group(request: HttpRequest, code: str) -> HttpResponse:
    """List all the short breaks of one type or tier."""
    held = get_short_breaks()
    group = next((group for group in (*held.by_kind, *held.by_tier) if group.code == code), None)
    if group is None:
        raise Http404
    parent = Link("Short breaks statement", reverse("localoffer:short-breaks-statement"))
    return render_link_list(request, group.breaks, title=f"Short breaks: {group.name}", parent=parent)


@require_safe
def short_breaks_pdf(request: HttpRequest) -> HttpResponse:
    return pdf_response(build_statement_paper(get_short_breaks()), "", request)
