"""Admin views for annual reports, Local Offer reviews and consultees."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, ObjectList
from wagtail.admin.ui.tables import Column

from localoffer.admin_base.tables import DayColumn
from localoffer.admin_base.views import BaseAdminView, WorkListViewSet, can_open
from localoffer.exceptions import ActionError
from localoffer.models import AnnualReport, ConsultedGroup, OfferReview
from localoffer.reports.actions import (
    correct_report,
    create_report_draft,
    freeze_report,
    validate_correction,
    validate_freeze,
    validate_report_draft,
)
from localoffer.reports.annual_report import build_annual_report, find_records_start
from localoffer.reports.exports import PDF, csv_response, pdf_response
from localoffer.reports.selectors import get_public_report
from search.lib import dates
from signpost.admin_actions import AdminAction
from signpost.dates import AcademicYear
from signpost.exports.outline import Outline
from signpost.screens.viewsets import StaffModelViewSet

DRAFT_NOTICE = "Draft. The figures update automatically until you publish the report."


@dataclass(frozen=True, slots=True)
class YearRow:
    """An academic year with its published report and its review, if they exist."""

    year: AcademicYear
    report: AnnualReport | None
    review: OfferReview | None


def get_year_rows() -> list[YearRow]:
    """Return rows from this academic year back to the site's first, or an earlier one with a review or report.

    The previous two years are always included.
    """
    reports = {item.begins: item for item in AnnualReport.objects.latest_versions()}
    reviews = {item.begins: item for item in OfferReview.objects.all()}
    current = AcademicYear.containing(dates.today()).begins
    records_start = AcademicYear.containing(find_records_start(dates.today()))
    first = min(current - 2, records_start.begins, *reports, *reviews)
    return [
        YearRow(AcademicYear(begins), reports.get(begins), reviews.get(begins))
        for begins in range(current, first - 1, -1)
    ]


class BaseReportView(BaseAdminView):
    model = AnnualReport
    header_icon = "doc-full"
    permission_required = "view"


class YearsView(BaseReportView, TemplateView):
    """List the academic years and the status of their reports."""

    page_title = "Annual reports"
    template_name = "localoffer/admin/reports/annual_reports.html"
    year_url_name = ""

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        rows = [(line, reverse(self.year_url_name, args=[line.year.slug])) for line in get_year_rows()]
        today = dates.today()
        return super().get_context_data(lines=rows, today=today, records_start=find_records_start(today), **kwargs)


class BaseYearView(BaseReportView):
    """Base view for one year's report, either as published or built from the current records."""

    index_url_name = ""
    year_url_name = ""
    file_url_name = ""
    act_url_name = ""

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        try:
            self.year = AcademicYear.from_slug(kwargs["year"])
        except ValueError as error:
            raise Http404 from error
        if self.year > AcademicYear.containing(dates.today()):
            raise Http404

    def get_page_title(self) -> str:
        return f"Annual report {self.year}"

    def get_parent_breadcrumbs(self) -> list[tuple[str, str]]:
        return [(reverse(self.index_url_name), "Annual reports")]

    @cached_property
    def report(self) -> AnnualReport | None:
        reports = AnnualReport.objects.latest_versions().filter(begins=self.year.begins)
        return reports.select_related("page").first()

    @cached_property
    def shown(self) -> AnnualReport | None:
        """The published report, or None when previewing a correction."""
        return None if "now" in self.request.GET else self.report

    @cached_property
    def paper(self) -> Outline:
        return self.shown.paper if self.shown else build_annual_report(self.year, today=dates.today())

    @property
    def status_note(self) -> str:
        return get_public_report(self.shown).status_note if self.shown else DRAFT_NOTICE

    def year_url(self, name: str, *more: str) -> str:
        return reverse(name, args=[self.year.slug, *more])


class ReportView(BaseYearView, TemplateView):
    """Show the report, the available actions and any errors that block them."""

    template_name = "localoffer/admin/reports/annual_report.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        review = OfferReview.objects.filter(begins=self.year.begins).first()
        review_url = self._review_url(review)
        acts = [
            (action, self.year_url(self.act_url_name, code), action.refusals(self))
            for code, action in ACTIONS.items()
            if action.is_offered(self)
        ]
        return super().get_context_data(
            report=self.report,
            here=self.year_url(self.year_url_name),
            paper=self.paper,
            worth=self.status_note,
            acts=acts if self.may("add") else [],
            review_url=review_url if can_open(self.request, review_url) else "",
            review=review,
            files=[("CSV", self.year_url(self.file_url_name, "csv"))]
            + ([("PDF", self.year_url(self.file_url_name, "pdf"))] if PDF.is_available() else []),
            **kwargs,
        )

    def may(self, verb: str) -> bool:
        return bool(self.permission_policy.user_has_permission(self.request.user, verb))

    def _review_url(self, review: OfferReview | None) -> str:
        if review:
            return reverse("offer_reviews:edit", args=[review.pk])
        return f"{reverse('offer_reviews:add')}?begins={self.year.begins}"


class ReportFileView(BaseYearView, TemplateView):
    """Download the report as CSV or PDF."""

    http_method_names = ["get", "head"]

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if kwargs["ending"] == "csv":
            return csv_response(self.paper)
        if kwargs["ending"] == "pdf":
            return pdf_response(self.paper, self.status_note, request)
        raise Http404


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportAction(AdminAction):
    """An action on an annual report. `run` takes the view and the user."""

    is_offered: Callable[[BaseYearView], bool]
    refusals: Callable[[BaseYearView], list[str]]
    # The label of the text field, if the action needs one.
    input_label: str = ""


def _get_report(view: BaseYearView) -> AnnualReport:
    if view.report is None:
        raise ActionError("Publish the report first.", code="not_published")
    return view.report


def _get_submitted_version(view: BaseYearView) -> AnnualReport:
    """Return the version that the user was viewing, so that a double submission is detected."""
    version = view.request.POST.get("version", "")
    reports = AnnualReport.objects.filter(begins=view.year.begins, version=int(version) if version.isdecimal() else 0)
    if (report := reports.first()) is None:
        raise ActionError("Read the report before you correct it.", code="version_required")
    return report


ACTIONS = {
    "publish": ReportAction(
        "Publish report",
        "The report has been published.",
        lambda view, by: freeze_report(view.year, by=by),
        help_text="Check the report below first. It will be public immediately and cannot be edited afterwards.",
        is_offered=lambda view: view.report is None,
        refusals=lambda view: validate_freeze(view.year),
    ),
    "create-draft": ReportAction(
        "Create draft for approval",
        "Draft created under Strategies. The lead officer can now submit it for approval.",
        lambda view, by: create_report_draft(_get_report(view), by=by),
        help_text="Copies the report to a draft under Strategies, for the lead officer to submit for approval.",
        is_offered=lambda view: view.report is not None and view.report.page is None,
        refusals=lambda view: validate_report_draft(_get_report(view)),
    ),
    "correct": ReportAction(
        "Publish a corrected version",
        "The corrected version has been published. The previous version links to it.",
        lambda view, by: correct_report(
            _get_submitted_version(view),
            wrong=view.request.POST.get("said", ""),
            withholds="withholds" in view.request.POST,
            by=by,
        ),
        help_text=(
            "Correct the underlying records first, such as the Local Offer review or a response to a "
            "comment. The corrected version uses the current records. This version keeps its URL, with a "
            "notice and a link to the correction."
        ),
        is_offered=lambda view: view.report is not None,
        refusals=lambda view: validate_correction(_get_report(view)),
        input_label="Reason for correction (this will be published)",
    ),
}


class ReportActionView(ReportView):
    """Run an action and redirect to the report. If it fails, the user's input is shown again."""

    http_method_names = ["post"]
    permission_required = "add"

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if kwargs["act"] not in ACTIONS:
            raise Http404
        if not isinstance(request.user, AbstractBaseUser):
            raise PermissionDenied
        action = ACTIONS[kwargs["act"]]
        try:
            action.run(self, request.user)
            messages.success(request, action.success_message)
        except ActionError as error:
            messages.error(request, str(error))
            if action.input_label:
                return self.render_to_response(
                    self.get_context_data(said=request.POST.get("said", ""), withholds="withholds" in request.POST)
                )
        return redirect(self.year_url(self.year_url_name))


class AnnualReportViewSet(WorkListViewSet):
    """Reports are generated from the records, so there is no add or edit view."""

    model = AnnualReport
    name = "annual_reports"
    icon = "doc-full"
    menu_label = "Annual reports"
    form_fields = ["begins"]
    linked_url_names = ("index", "year", "file", "act")

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.construct_view(YearsView, year_url_name=self.get_url_name("year")), name="index"),
            path("<slug:year>/", self.screen(ReportView), name="year"),
            path("<slug:year>/file/<slug:ending>/", self.screen(ReportFileView), name="file"),
            path("<slug:year>/<slug:act>/", self.screen(ReportActionView), name="act"),
        ]


class OfferReviewViewSet(StaffModelViewSet):
    """The yearly reviews of the Local Offer."""

    model = OfferReview
    name = "offer_reviews"
    icon = "view"
    menu_label = "Local Offer reviews"
    copy_view_enabled = False
    list_display = [
        "__str__",
        DayColumn("reviewed_on", label="Review date"),
        DayColumn("next_on", label="Next review due"),
    ]
    edit_handler = ObjectList(
        [
            FieldPanel("begins"),
            FieldRowPanel([FieldPanel("reviewed_on"), FieldPanel("next_on")]),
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
    )

    @property
    def add_view(self) -> Any:
        return self.construct_view(_NewReviewView, **self.get_add_view_kwargs())


class _NewReviewView(StaffModelViewSet.add_view_class):
    """Prefill the academic year from the query string."""

    def get_initial(self) -> dict[str, Any]:
        begins = self.request.GET.get("begins", "")
        return super().get_initial() | ({"begins": begins} if begins.isdecimal() else {})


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
