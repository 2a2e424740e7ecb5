"""Admin views for checking the short breaks statement and creating a draft for approval."""

from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.views.generic import TemplateView
from wagtail.admin import messages

from localoffer.admin_base.views import BaseAdminView, WorkListViewSet
from localoffer.exceptions import ActionError
from localoffer.models import ShortBreaksStatement
from localoffer.reports.actions import create_statement_draft, validate_statement_draft
from localoffer.reports.governance_port import get_boards
from localoffer.reports.short_breaks import get_short_breaks
from search.lib import dates

SETTING = "localoffer", "shortbreaksstatement"


class BaseStatementView(BaseAdminView):
    model = ShortBreaksStatement
    page_title = "Short breaks statement"
    header_icon = "home"
    permission_required = "view"
    index_url_name = ""
    place_url_name = ""


class StatementView(BaseStatementView, TemplateView):
    """Show the statement, its gaps and the available actions."""

    template_name = "localoffer/admin/reports/short_breaks.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        held = get_short_breaks()
        page = held.statement.page
        links = held.build_first_links()
        return super().get_context_data(
            held=held,
            kinds=[(group, links[group.code]) for group in held.by_kind],
            to_do=list(held.to_do(today=dates.today())),
            may_change=self.permission_policy.user_has_permission(self.request.user, "change"),
            words_url=reverse("wagtailsettings:edit", args=SETTING),
            place_url=reverse(self.place_url_name),
            refusals=validate_statement_draft(held),
            standing=get_boards().standing(page) if page else None,
            **kwargs,
        )


class CreateDraftView(BaseStatementView, TemplateView):
    """Create a draft of the current statement for approval."""

    http_method_names = ["post"]
    permission_required = "change"

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if not isinstance(request.user, AbstractBaseUser):
            raise PermissionDenied
        try:
            create_statement_draft(by=request.user)
            messages.success(
                request, "Draft created under Strategies. The lead officer can now submit it for approval."
            )
        except ActionError as error:
            messages.error(request, str(error))
        return redirect(self.index_url_name)


class ShortBreaksViewSet(WorkListViewSet):
    """There is a single statement, whose text is edited under Settings."""

    model = ShortBreaksStatement
    name = "short_breaks"
    icon = "home"
    menu_label = "Short breaks statement"
    form_fields = ["about"]
    linked_url_names = ("index", "place")

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.screen(StatementView), name="index"),
            path("create-draft/", self.screen(CreateDraftView), name="place"),
        ]
