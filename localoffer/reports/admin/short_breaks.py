"""The page on which the short breaks statement is written, checked and sent for approval."""

from typing import Any

from django.db import transaction
from django.urls import URLPattern, path, reverse
from wagtail.admin.admin_url_finder import ModelAdminURLFinder
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList

from localoffer.models import ShortBreaksStatement
from localoffer.reports.actions import create_statement_draft
from localoffer.reports.admin.base import PublicationView, send_draft
from localoffer.reports.governance_port import get_boards
from localoffer.reports.short_breaks import get_short_breaks
from localoffer.ui.views import WorkListViewSet
from signpost import settable_clock


class StatementView(PublicationView):
    """Show the statement's status, gaps, text and listings."""

    model = ShortBreaksStatement
    page_title = "Short breaks statement"
    template_name = "localoffer/admin/reports/short_breaks.html"
    edit_permission = "localoffer.change_shortbreaksstatement"
    panel = ObjectList(
        [
            FieldPanel("about"),
            MultiFieldPanel([FieldPanel("universal"), FieldPanel("targeted"), FieldPanel("specialist")], "Eligibility"),
            FieldPanel("how_to_ask"),
            FieldPanel("how_it_suits_carers"),
            FieldPanel("carers_said"),
            FieldPanel("if_we_say_no"),
            FieldRowPanel([FieldPanel("reviewed_on"), FieldPanel("review_by")]),
        ]
    ).bind_to_model(ShortBreaksStatement)
    form_class = panel.get_form_class()

    def get_object(self) -> ShortBreaksStatement:
        return ShortBreaksStatement.objects.first() or ShortBreaksStatement()

    @transaction.atomic
    def submit(self, form: Any) -> None:
        self.save(form)
        self.success_message = "The statement has been saved and published."
        if "send" in self.request.POST:
            self.success_message += f" {send_draft(create_statement_draft(by=self.by), self.by)}"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        held = get_short_breaks()
        page = held.statement.page
        links = held.build_first_links()
        return super().get_context_data(
            held=held,
            kinds=[(group, links[group.code]) for group in held.by_kind],
            to_do=list(held.to_do(today=settable_clock.today())),
            standing=get_boards().standing(page) if page else None,
            **kwargs,
        )


class StatementURLFinder(ModelAdminURLFinder):
    def construct_edit_url(self, instance: ShortBreaksStatement) -> str:
        return reverse("short_breaks:index")


class ShortBreaksViewSet(WorkListViewSet):
    """There is a single statement, so there is no list."""

    model = ShortBreaksStatement
    name = "short_breaks"
    icon = "home"
    menu_label = "Short breaks statement"
    form_fields = ["about"]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [path("", self.construct_view(StatementView), name="index")]
