"""The editors' screens of the annual reports: every year, one year's report in the making or frozen, and the review of
the Offer that belongs to it."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import PermissionDenied
from django.db.models import Min
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, ObjectList
from wagtail.admin.ui.tables import Column
from wagtail.admin.viewsets.model import ModelViewSet

from localoffer.admin_base.tables import DayColumn
from localoffer.admin_base.views import AdminScreen, WorkListViewSet
from localoffer.exceptions import ActionError
from localoffer.lib.outline import Paper
from localoffer.models import AnnualReport, Comment, ConsultedGroup, OfferReview
from localoffer.reports.actions import (
    correct,
    freeze,
    place,
    refusals_to_correct,
    refusals_to_freeze,
    refusals_to_place,
)
from localoffer.reports.annual_report import annual_report
from localoffer.reports.exports import csv_file, pdf_file
from localoffer.reports.governance_port import boards
from localoffer.reports.selectors import public_report
from search.lib import dates
from search.lib.dates import AcademicYear
from signpost.admin_actions import AdminAction

IN_THE_MAKING = "Draft. The figures update automatically until you publish the report."


@dataclass(frozen=True, slots=True)
class Line:
    """One school year in the list: its report, where it is frozen, and whether its review is written."""

    year: AcademicYear
    report: AnnualReport | None
    review: OfferReview | None


def lines() -> list[Line]:
    """From this school year back to the first of which there is a comment, a review or a report; the two years before
    this one always."""
    reports = {each.begins: each for each in AnnualReport.objects.latest_versions()}
    reviews = {each.begins: each for each in OfferReview.objects.all()}
    this = AcademicYear.of(dates.today()).begins
    first_comment = Comment.objects.aggregate(first=Min("received_on"))["first"]
    known = [*reports, *reviews, *([AcademicYear.of(first_comment).begins] if first_comment else ())]
    first = min([this - 2, *known])
    return [
        Line(AcademicYear(begins), reports.get(begins), reviews.get(begins)) for begins in range(this, first - 1, -1)
    ]


class OnReports(AdminScreen):
    """A screen for those who look after the Local Offer."""

    model = AnnualReport
    header_icon = "doc-full"
    permission_required = "view"


class YearsView(OnReports, TemplateView):
    """Every school year, with how far its report is."""

    page_title = "Annual reports"
    template_name = "localoffer/admin/reports/annual_reports.html"
    year_url_name = ""

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        found = [(line, reverse(self.year_url_name, args=[line.year.slug])) for line in lines()]
        return super().get_context_data(lines=found, today=dates.today(), **kwargs)


class OneYear(OnReports):
    """The report of one school year: as it was frozen, or as the records make it now."""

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
        if self.year > AcademicYear.of(dates.today()):
            raise Http404

    def get_page_title(self) -> str:
        return f"Annual report {self.year}"

    def way_here(self) -> list[tuple[str, str]]:
        return [(reverse(self.index_url_name), "Annual reports")]

    @cached_property
    def report(self) -> AnnualReport | None:
        reports = AnnualReport.objects.latest_versions().filter(begins=self.year.begins)
        return reports.select_related("page").first()

    @cached_property
    def shown(self) -> AnnualReport | None:
        """The frozen report; none where somebody wants to read what a corrected one would say."""
        return None if "now" in self.request.GET else self.report

    @cached_property
    def paper(self) -> Paper:
        return self.shown.paper if self.shown else annual_report(self.year, today=dates.today())

    @property
    def worth(self) -> str:
        return public_report(self.shown).worth if self.shown else IN_THE_MAKING

    def address(self, name: str, *more: str) -> str:
        return reverse(name, args=[self.year.slug, *more])


class ReportView(OneYear, TemplateView):
    """What the report says, with what can be done now, or why not yet."""

    template_name = "localoffer/admin/reports/annual_report.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        review = OfferReview.objects.filter(begins=self.year.begins).first()
        acts = [
            (act, self.address(self.act_url_name, code), act.refusals(self))
            for code, act in ACTS.items()
            if act.is_offered(self)
        ]
        return super().get_context_data(
            report=self.report,
            here=self.address(self.year_url_name),
            paper=self.paper,
            worth=self.worth,
            acts=acts if self.may("add") else [],
            review_url=self._review_url(review),
            review=review,
            files=[("CSV", self.address(self.file_url_name, "csv"))]
            + ([("PDF", self.address(self.file_url_name, "pdf"))] if boards().can_print() else []),
            **kwargs,
        )

    def may(self, verb: str) -> bool:
        return bool(self.permission_policy.user_has_permission(self.request.user, verb))

    def _review_url(self, review: OfferReview | None) -> str:
        if review:
            return reverse("offer_reviews:edit", args=[review.pk])
        return f"{reverse('offer_reviews:add')}?begins={self.year.begins}"


class ReportFileView(OneYear, TemplateView):
    """The same as a file."""

    http_method_names = ["get", "head"]

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if kwargs["ending"] == "csv":
            return csv_file(self.paper)
        if kwargs["ending"] == "pdf":
            return pdf_file(self.paper, self.worth, request)
        raise Http404


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportAction(AdminAction):
    """An action on an annual report. `run` takes the view and the user."""

    is_offered: Callable[[OneYear], bool]
    refusals: Callable[[OneYear], list[str]]
    # What has to be written for it.
    asks: str = ""


def _report(screen: OneYear) -> AnnualReport:
    if screen.report is None:
        raise ActionError("Publish the report first.", code="not_published")
    return screen.report


def _read(screen: OneYear) -> AnnualReport:
    """The version that somebody had before them, who may have pressed twice."""
    version = screen.request.POST.get("version", "")
    found = AnnualReport.objects.filter(begins=screen.year.begins, version=int(version) if version.isdecimal() else 0)
    if (report := found.first()) is None:
        raise ActionError("Read the report before you correct it.", code="version_required")
    return report


ACTS = {
    "freeze": ReportAction(
        "Publish report",
        "The report has been published.",
        lambda screen, by: freeze(screen.year, by=by),
        help_text="Check the report below first. It will be public immediately and cannot be edited afterwards.",
        is_offered=lambda screen: screen.report is None,
        refusals=lambda screen: refusals_to_freeze(screen.year),
    ),
    "place": ReportAction(
        "Create draft for approval",
        "Draft created under Strategies. The lead officer can now submit it for approval.",
        lambda screen, by: place(_report(screen), by=by),
        help_text="Copies the report to a draft under Strategies, for the lead officer to submit for approval.",
        is_offered=lambda screen: screen.report is not None and screen.report.page is None,
        refusals=lambda screen: refusals_to_place(_report(screen)),
    ),
    "correct": ReportAction(
        "Publish a corrected version",
        "The corrected version has been published. The previous version links to it.",
        lambda screen, by: correct(
            _read(screen),
            wrong=screen.request.POST.get("said", ""),
            withholds="withholds" in screen.request.POST,
            by=by,
        ),
        help_text=(
            "Correct the underlying records first, such as the Local Offer review or a response to a "
            "comment. The corrected version uses the current records. This version keeps its URL, with a "
            "notice and a link to the correction."
        ),
        is_offered=lambda screen: screen.report is not None,
        refusals=lambda screen: refusals_to_correct(_report(screen)),
        asks="Reason for correction (this will be published)",
    ),
}


class ReportActView(ReportView):
    """One act, by its button; then back to the report. What was written for it stays where it is refused."""

    http_method_names = ["post"]
    permission_required = "add"

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if kwargs["act"] not in ACTS:
            raise Http404
        if not isinstance(request.user, AbstractBaseUser):
            raise PermissionDenied
        act = ACTS[kwargs["act"]]
        try:
            act.run(self, request.user)
            messages.success(request, act.success_message)
        except ActionError as refused:
            messages.error(request, str(refused))
            if act.asks:
                return self.render_to_response(
                    self.get_context_data(said=request.POST.get("said", ""), withholds="withholds" in request.POST)
                )
        return redirect(self.address(self.year_url_name))


class AnnualReportViewSet(WorkListViewSet):
    """Reports are made from the records and frozen, never written by hand."""

    model = AnnualReport
    name = "annual_reports"
    icon = "doc-full"
    menu_label = "Annual reports"
    form_fields = ["begins"]
    leads_to = ("index", "year", "file", "act")

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.construct_view(YearsView, year_url_name=self.get_url_name("year")), name="index"),
            path("<slug:year>/", self.screen(ReportView), name="year"),
            path("<slug:year>/file/<slug:ending>/", self.screen(ReportFileView), name="file"),
            path("<slug:year>/<slug:act>/", self.screen(ReportActView), name="act"),
        ]


class OfferReviewViewSet(ModelViewSet):
    """The review of the Offer, a year at a time."""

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


class _NewReviewView(ModelViewSet.add_view_class):
    """Begins with the school year that the address names."""

    def get_initial(self) -> dict[str, Any]:
        begins = self.request.GET.get("begins", "")
        return super().get_initial() | ({"begins": begins} if begins.isdecimal() else {})


class ConsultedGroupViewSet(ModelViewSet):
    model = ConsultedGroup
    name = "consulted_groups"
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
