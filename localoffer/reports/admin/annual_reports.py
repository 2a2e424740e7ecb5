"""Admin views for each year's Local Offer review and annual report, and for consultees."""

from typing import Any

from django import forms
from django.db import transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin.admin_url_finder import ModelAdminURLFinder
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.exceptions import ActionError
from localoffer.models import AnnualReport, ConsultedGroup, OfferReview
from localoffer.models.reports import FIRST_YEAR
from localoffer.reports.actions import (
    correct_report,
    create_report_draft,
    freeze_report,
    validate_correction,
    validate_freeze,
    validate_report_draft,
)
from localoffer.reports.admin.base import PublicationView, send_draft
from localoffer.reports.annual_report import build_annual_report, find_records_start
from localoffer.reports.exports import PDF, csv_response, pdf_response
from localoffer.reports.governance_port import get_boards
from localoffer.reports.selectors import get_public_report
from localoffer.ui.views import BaseAdminView, WorkListViewSet
from signpost import settable_clock
from signpost.dates import AcademicYear, format_date
from signpost.errors import ErrorDetail
from signpost.exports.outline import Outline
from signpost.screens.action_view import ActionView, Crumb
from signpost.screens.viewsets import StaffModelViewSet

DRAFT_NOTICE = "Draft. The figures update automatically until you publish the report."


def describe_status(year: AcademicYear) -> str:
    """Return the one status of a year's review, report and approval."""
    if report := _find_report(year):
        approval = get_boards().standing(report.page).words if report.page else ""
        return f"Published on {format_date(report.frozen_on)}. {approval}".strip()
    if not validate_freeze(year):
        return "Ready to publish"
    today = settable_clock.today()
    if today <= year.last:
        return "Year in progress"
    if find_records_start(today) > year.last and not OfferReview.objects.filter(begins=year.begins).exists():
        return "Before this site was set up"
    return "Review not complete"


def list_years() -> list[AcademicYear]:
    """Return the last three academic years, extended to the site's first and to any with a review or report."""
    current = AcademicYear.containing(settable_clock.today()).begins
    records_start = AcademicYear.containing(find_records_start(settable_clock.today()))
    years = [current, current - 2, records_start.begins]
    years += AnnualReport.objects.values_list("begins", flat=True)
    years += OfferReview.objects.values_list("begins", flat=True)
    return [AcademicYear(begins) for begins in range(max(years), min(years) - 1, -1)]


class BaseReportView(BaseAdminView):
    model = AnnualReport
    header_icon = "doc-full"
    permission_required = "view"


class YearsView(BaseReportView, TemplateView):
    """List the academic years and the status of their reports."""

    page_title = "Annual reports"
    template_name = "localoffer/admin/reports/annual_reports.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        years = list_years()
        earlier = years[-1].before
        return super().get_context_data(
            rows=[(year, describe_status(year)) for year in years],
            earlier=earlier if earlier.begins >= FIRST_YEAR else None,
            **kwargs,
        )


def _parse_year(slug: str) -> AcademicYear:
    """Return a listed or earlier academic year, or raise Http404."""
    try:
        year = AcademicYear.from_slug(slug)
    except ValueError as error:
        raise Http404 from error
    if not FIRST_YEAR <= year.begins <= list_years()[0].begins:
        raise Http404
    return year


def _find_report(year: AcademicYear) -> AnnualReport | None:
    return AnnualReport.objects.latest_versions().filter(begins=year.begins).select_related("page").first()


class BaseYearView(BaseReportView):
    """Base view for one year's report, either as published or built from the current records."""

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.year = _parse_year(kwargs["year"])

    def get_page_title(self) -> str:
        return f"Annual report {self.year}"

    def get_crumbs(self) -> list[Crumb]:
        return [("Annual reports", reverse("annual_reports:index"))]

    @cached_property
    def report(self) -> AnnualReport | None:
        return _find_report(self.year)

    @cached_property
    def shown(self) -> AnnualReport | None:
        """The published report, or None when previewing a correction."""
        return None if "now" in self.request.GET else self.report

    @cached_property
    def paper(self) -> Outline:
        return self.shown.paper if self.shown else build_annual_report(self.year, today=settable_clock.today())

    @property
    def status_note(self) -> str:
        return get_public_report(self.shown).status_note if self.shown else DRAFT_NOTICE

    def year_url(self, name: str, *more: str) -> str:
        return reverse(f"annual_reports:{name}", args=[self.year.slug, *more])


class ReportView(BaseYearView, PublicationView):
    """Show the year's status, its available actions, the form for its review, and its report."""

    model = AnnualReport
    template_name = "localoffer/admin/reports/annual_report.html"
    edit_permission = "localoffer.change_offerreview"
    success_message = "The review has been saved."
    panel = ObjectList(
        [
            FieldPanel("reviewed_on"),
            FieldPanel("next_on"),
            InlinePanel(
                "consultations",
                heading="Consultation",
                label="Group",
                help_text="Do not name individuals. The annual report lists any statutory consultees who were not consulted.",
                panels=[
                    FieldRowPanel([FieldPanel("group"), FieldPanel("asked_on")]),
                    FieldPanel("how"),
                    FieldPanel("said"),
                ],
            ),
            FieldPanel("how_families_took_part"),
            FieldPanel("what_changed"),
            FieldPanel("without_the_internet"),
        ]
    ).bind_to_model(OfferReview)
    form_class = panel.get_form_class()

    def get_object(self) -> OfferReview:
        return OfferReview.objects.filter(begins=self.year.begins).first() or OfferReview(begins=self.year.begins)

    @transaction.atomic
    def submit(self, form: Any) -> None:
        review = self.save(form)
        # A year that has a review is owed a report.
        if review.is_blank():
            review.delete()
            self.success_message = "The review is blank, so this year has none."

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        page = self.report.page if self.report else None
        return super().get_context_data(
            report=self.report,
            status=describe_status(self.year),
            standing=get_boards().standing(page) if page else None,
            here=self.year_url("year"),
            paper=self.paper,
            worth=self.status_note,
            acts=self._list_actions() if self.user_has_permission("add") else [],
            files=[("CSV", self.year_url("file", "csv"))]
            + ([("PDF", self.year_url("file", "pdf"))] if PDF.is_available() else []),
            **kwargs,
        )

    def _list_actions(self) -> list[dict[str, Any]]:
        if self.report is None:
            return [self._describe("publish", PublishView, validate_freeze(self.year))]
        correct = self._describe("correct", CorrectView, validate_correction(self.report))
        correct["form"] = CorrectionForm(initial={"version": self.report.version})
        if self.report.page:
            return [correct]
        return [self._describe("create_draft", CreateDraftView, validate_report_draft(self.report)), correct]

    def _describe(self, url_name: str, view: type[ActionView], errors: list[str]) -> dict[str, Any]:
        return {"url": self.year_url(url_name), "label": view.page_title, "intro": view.intro, "errors": errors}


class ReportFileView(BaseYearView, TemplateView):
    """Download the report as CSV or PDF."""

    http_method_names = ["get", "head"]

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if kwargs["ending"] == "csv":
            return csv_response(self.paper)
        if kwargs["ending"] == "pdf":
            return pdf_response(self.paper, self.status_note, request)
        raise Http404


class ReportActionView(ActionView):
    """An action on a year's report. Its form is on the report's page."""

    model = AnnualReport
    permission_required = "add"
    http_method_names = ["post"]

    @cached_property
    def year(self) -> AcademicYear:
        return _parse_year(self.kwargs["year"])

    def get_object(self) -> AnnualReport | None:
        return _find_report(self.year)

    def get_crumbs(self) -> list[Crumb]:
        return [
            ("Annual reports", reverse("annual_reports:index")),
            (f"Annual report {self.year}", reverse("annual_reports:year", args=[self.year.slug])),
        ]


class PublishView(ReportActionView):
    page_title = "Publish report"
    intro = "Check the report first. It will be public immediately and cannot be edited afterwards."
    success_message = "The report has been published."

    def run(self, **values: Any) -> None:
        freeze_report(self.year, by=self.by)


class CreateDraftView(ReportActionView):
    page_title = "Send for approval"
    intro = "The lead officer gets a copy of the report to submit to the boards."

    def get_blocking_errors(self) -> list[str]:
        return [] if self.object else [ErrorDetail("Publish the report first.", code="not_published")]

    def run(self, **values: Any) -> None:
        self.success_message = send_draft(create_report_draft(self.object, by=self.by), self.by)


class CorrectionForm(forms.Form):
    """`version` is the one that the user was viewing, so that a double submission is detected."""

    version = forms.IntegerField(required=False, widget=forms.HiddenInput)
    said = forms.CharField(label="Reason for correction (this will be published)", widget=AdminAutoHeightTextInput)
    withholds = forms.BooleanField(label="Withhold the previous version because it identifies someone", required=False)


class CorrectView(ReportActionView):
    page_title = "Publish a corrected version"
    intro = (
        "Correct the underlying records first, such as the Local Offer review or a response to a "
        "comment. The corrected version uses the current records. This version keeps its URL, with a "
        "notice and a link to the correction."
    )
    form_class = CorrectionForm
    success_message = "The corrected version has been published. The previous version links to it."

    def run(self, **values: Any) -> None:
        report = AnnualReport.objects.filter(begins=self.year.begins, version=values["version"]).first()
        if report is None:
            raise ActionError("Read the report before you correct it.", code="version_required")
        correct_report(report, wrong=values["said"], withholds=values["withholds"], by=self.by)


class AnnualReportViewSet(WorkListViewSet):
    """Reports are generated from the records, so there is no add or edit view."""

    model = AnnualReport
    name = "annual_reports"
    icon = "doc-full"
    menu_label = "Annual reports"
    form_fields = ["begins"]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.construct_view(YearsView), name="index"),
            path("<slug:year>/", self.construct_view(ReportView), name="year"),
            path("<slug:year>/file/<slug:ending>/", self.construct_view(ReportFileView), name="file"),
            path("<slug:year>/publish/", self.construct_view(PublishView), name="publish"),
            path("<slug:year>/create-draft/", self.construct_view(CreateDraftView), name="create_draft"),
            path("<slug:year>/correct/", self.construct_view(CorrectView), name="correct"),
        ]


class ReviewURLFinder(ModelAdminURLFinder):
    def construct_edit_url(self, instance: OfferReview) -> str:
        return reverse("annual_reports:year", args=[instance.year.slug])


class ConsultedGroupViewSet(StaffModelViewSet):
    model = ConsultedGroup
    name = "consulted_groups"
    url_prefix = "consultees"
    icon = "group"
    menu_label = "Consultees"
    copy_view_enabled = False
    list_display = ["plain_words", Column("reference", label="Legal reference")]
    edit_handler = ObjectList(
        [
            FieldPanel("plain_words"),
            FieldPanel("name"),
            FieldRowPanel([FieldPanel("code"), FieldPanel("position")]),
            FieldPanel("reference"),
        ]
    )
