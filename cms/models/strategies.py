"""The parent page for strategies and plans."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.models import Page

from governance.documents.permissions import GovernedIndexPermissions
from signpost.forms.pages import PageForm


class StrategiesPage(Page):
    """The parent of all governed pages. The public list at /strategies/ is served from the governance data."""

    base_form_class = PageForm
    max_count = 1
    may_use_reserved_urls = True
    is_searchable = False
    parent_page_types = ["cms.HomePage"]
    # It only redirects, so there is nothing to preview.
    preview_modes: list[tuple[str, str]] = []
    subpage_types = [
        "cms.StrategyPage",
        "cms.NeedsAssessmentPage",
        "cms.SelfEvaluationPage",
        "cms.ActionPlanPage",
        "cms.LocalOfferReportPage",
        "cms.ShortBreaksStatementPage",
    ]

    class Meta:
        verbose_name = "strategies and plans"

    def permissions_for_user(self, user: Any) -> GovernedIndexPermissions:
        return GovernedIndexPermissions(user, self)

    def serve(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponse:
        return redirect("governance:documents")

    def get_sitemap_urls(self, request: HttpRequest | None = None) -> list[dict[str, Any]]:
        """The sitemap already has the list to which this page redirects."""
        return []
