"""The list of decisions, and the register of exceptions to the separation of duties."""

from datetime import date

from django.db.models import F, QuerySet
from django.http import HttpRequest
from django.utils import timezone
from django.utils.text import capfirst
from django_filters import DateFromToRangeFilter
from wagtail.admin.filters import DateRangePickerWidget, WagtailFilterSet

from governance.models import Basis, Decision, Override, Person
from governance.ui.ledger_views import LedgerViewSet
from governance.ui.record_urls import get_detail_url
from governance.ui.registers import RegisterViewSet


class DecisionFilters(WagtailFilterSet):
    decided_on = DateFromToRangeFilter(label="Decided", widget=DateRangePickerWidget)

    class Meta:
        model = Decision
        fields = ["body", "outcome", "decided_on", "basis", "kind"]


class DecisionViewSet(LedgerViewSet):
    model = Decision
    name = "decisions_admin"
    url_prefix = "governance/decisions"
    menu_label = "Decisions"
    add_path = None
    edit_path = None
    list_display = ["title", "body_name", "outcome", "decided_on", "status"]
    export_headings = {
        "title": "Decision",
        "body_name": "Committee or board",
        "outcome": "Outcome",
        "basis": "Basis",
        "decided_on": "Decided",
        "recorded_at": "Recorded",
        "minute_number": "Minute",
        "taken_back": "Later status",
    }
    list_export = list(export_headings)
    filterset_class = DecisionFilters
    search_fields = ["title", "wording", "minute_number"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Decision]:
        decisions = Decision.records.exclude_text_corrections()
        decisions = decisions.alias(decided_on=F("current__decided_on"))  # to filter and sort by
        return decisions.select_related("body", "confirmation", "replaced_by").order_by("-decided_on", "-pk")

    def get_list_queryset(self, request: HttpRequest) -> QuerySet[Decision]:
        """Export only the latest version of each decision, so that a spreadsheet counts none twice."""
        decisions = self.get_queryset(request)
        if "export" in request.GET:
            return decisions.filter(pk__in=Decision.records.latest_versions())
        return decisions

    def get_export_filename(self) -> str:
        return f"decisions-{timezone.localdate()}"

    def get_row_url(self, row: Decision, by: Person | None) -> str:
        return get_detail_url(row)

    def decided_on_column(self, decision: Decision) -> date | str:
        return decision.decided_on or decision.date_stated or "not stated"

    def status_column(self, decision: Decision) -> str:
        if hasattr(decision, "replaced_by"):
            return "Replaced"
        if decision.taken_back:
            return capfirst(decision.taken_back)
        if decision.is_external:
            return "From their record"
        if decision.basis == Basis.IMPORTED:
            return "Imported"
        return "Confirmed" if decision.is_settled else "Awaiting confirmation"


class OverrideRegisterViewSet(RegisterViewSet):
    model = Override
    name = "overrides_register"
    url_prefix = "governance/registers/overrides"
    menu_label = "Separation of duties exceptions"
    intro = "Each exception lets one person hold two roles in a decision. The public see job titles, not names. To request one, open the agenda item."
    export_headings = {
        "agenda_item.title": "Item",
        "agenda_item.meeting": "Meeting",
        "person": "Person",
        "duty": "Permitted to",
        "reason": "Reason",
        "asked_by": "Requested by",
        "agreed_by": "Approved by",
        "at": "Date",
    }
    list_filter = ["agenda_item__meeting__body", "duty"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[Override]:
        return Override.objects.select_related(
            "agenda_item__meeting__body", "person", "asked_by", "agreed_by"
        ).order_by("-at")
