"""The lists of decisions and of exceptions to the separation of duties, a decision's page, and the chair's sign-off."""

from datetime import date
from http import HTTPStatus

from django.db.models import F, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.text import capfirst
from django_filters import DateFromToRangeFilter
from wagtail.admin import messages
from wagtail.admin.filters import DateRangePickerWidget, WagtailFilterSet

from governance.core.ledger.serializers import subject_of
from governance.core.permissions import cache_lookups, validate_clerk
from governance.core.redaction.permissions import redactor_for
from governance.decisions import follow_up, sign_off
from governance.decisions.actions import correct
from governance.decisions.forms import Entry, SignOffForm
from governance.documents import approval_status
from governance.models import Basis, Condition, Decision, Override, Person
from governance.ui.base import (
    AvailableAction,
    form_view,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
)
from governance.ui.buttons import registry
from governance.ui.ledger_views import LedgerViewSet
from governance.ui.record_urls import get_detail_url
from governance.ui.registers import RegisterViewSet


@read_only_view
@cache_lookups()
def detail(request: HttpRequest, pk: int) -> HttpResponse:
    """Show a decision with its later status and available actions."""
    decision = get_object_or_404(Decision.records.select_related("body", "agenda_item__meeting"), pk=pk)
    decision.body.load_terms()
    if decision.agenda_item:
        decision.agenda_item.meeting.body = decision.body
    by = get_current_person(request)
    status = follow_up.for_decision(decision)
    conditions = [*decision.conditions.all(), *Condition.objects.filter(discharge=decision)]
    available_actions = []
    for part in (decision, *conditions, *status.call_ins):
        if actions := registry.get_available(registry.get_kind(part), part, by):
            available_actions.append((part, actions))
    return render_admin(
        request,
        "governance/admin/decisions/decision.html",
        str(decision),
        ("Decisions", reverse("decisions_admin:index")),
        decision=decision,
        found=status,
        is_clerk=not get_blocking_errors(validate_clerk, body=decision.body, by=by),
        unconfirmed_correction=correct.find_unconfirmed_correction(decision),
        since=follow_up.describe(status),
        available_actions=available_actions,
    )


@form_view
def confirm(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Show every decision taken at the same meeting as decision `pk`, so that a link to any of them opens one page."""
    decision = get_object_or_404(Decision, pk=pk)
    form = SignOffForm(request.POST if request.method == "POST" else None, decision=decision, by=by)
    if message := form.submit():
        messages.success(request, message)
        return redirect(sign_off.get_url(decision))
    parent = decision.agenda_item.meeting if decision.agenda_item else decision
    return render_admin(
        request,
        "governance/admin/decisions/confirm.html",
        form.title,
        (str(parent), get_detail_url(parent)),
        status=HTTPStatus.UNPROCESSABLE_ENTITY if form.is_bound else HTTPStatus.OK,
        form=form,
        waiting=[(entry, _list_answers(entry, by)) for entry in form.waiting],
        confirmed=[(entry, _list_links(entry.decision)) for entry in form.confirmed],
        shows_queries=bool(form.open_entries) or redactor_for(request.user).can_read(subject_of(decision)),
    )


def _list_answers(entry: Entry, by: Person | None) -> list[AvailableAction]:
    """Return the clerk's ways to answer a query."""
    decision = entry.decision
    reply = registry.get_available("decision", decision, by, names=["reply"]) if entry.is_with_clerk else []
    if not reply:
        return []
    answers = registry.get_available("decision", decision, by, names=["correct-record"])
    if decision.agenda_item:
        answers.append(AvailableAction("Open agenda item", [], get_detail_url(decision.agenda_item)))
    return answers + reply


def _list_links(decision: Decision) -> list[tuple[str, str]]:
    links = [("View decision", get_detail_url(decision))]
    submission = decision.submission or (decision.concerns.submission if decision.concerns else None)
    if submission:
        edition = submission.passage.edition
        links.append(("View approval progress", get_detail_url(edition)))
        if approval_status.is_public(edition):
            links.append(("View the published document", edition.get_absolute_url()))
    return links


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
