"""Read-only registers: filterable lists that export to CSV or XLSX, configured by `REGISTERS`."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property

from django.db.models import BooleanField, Case, F, Model, QuerySet, When
from django.http import HttpRequest, HttpResponse
from django.urls import URLPattern, path, reverse
from django.utils import timezone
from wagtail.admin.auth import permission_required
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import BooleanColumn, Column, TitleColumn
from wagtail.admin.views.reports import ReportView
from wagtail.admin.widgets.button import Button

from governance.admin.base import get_current_person, read_only_view, render_admin
from governance.admin.views.actions import registry as action_registry
from governance.documents import review_dates
from governance.models import (
    Body,
    CallIn,
    Condition,
    Decision,
    Edition,
    ErasureRequest,
    LegalHold,
    MeetingAction,
    Override,
    PlannedDecision,
    Withholding,
    WorkItem,
)
from governance.permissions import PERMISSION


@dataclass(frozen=True, slots=True)
class Register:
    """A register's configuration. `word` is its URL slug, and `columns` maps accessors to headings."""

    word: str
    title: str
    about: str
    model: type[Model]
    columns: dict[str, str]
    filters: tuple[str, ...]
    rows: Callable[[], QuerySet]
    # The name of the body action that adds an entry.
    adds: str = ""


def _editions_by_review_date() -> QuerySet[Edition]:
    ids = [review.edition.pk for review in review_dates.register()]
    position = Case(*(When(pk=pk, then=index) for index, pk in enumerate(ids)), default=0)
    return Edition.objects.filter(pk__in=ids).select_related("document__overseen_by").order_by(position)


REGISTERS = (
    Register(
        "decisions",
        "Decisions",
        "All recorded decisions, newest first.",
        Decision,
        {
            "title": "Decision",
            "body_name": "Body",
            "get_outcome_display": "Outcome",
            "get_basis_display": "Basis",
            "decided_on": "Decided",
            "recorded_at": "Recorded",
            "minute_number": "Minute",
            "taken_back": "Later status",
        },
        ("body", "outcome", "basis", "kind"),
        lambda: Decision.objects.current().with_fate().select_related("body"),
    ),
    Register(
        "conditions",
        "Conditions",
        "Conditions attached to approvals.",
        Condition,
        {
            "text": "Condition",
            "decision.title": "Decision",
            "decision.body_name": "Body",
            "owner_title": "Owner’s job title",
            "owner": "Owner",
            "due_on": "Due",
            "standing": "Status",
            "suspensive": "Must be met first",
        },
        ("decision__body", "state", "suspensive"),
        lambda: Condition.objects.select_related("decision__body", "owner").order_by(
            "state", F("due_on").asc(nulls_last=True), "pk"
        ),
    ),
    Register(
        "actions",
        "Action log",
        "Actions and recommendations arising from meetings.",
        MeetingAction,
        {
            "text": "Action",
            "body.name": "Body",
            "owner_title": "Owner’s job title",
            "owner": "Owner",
            "due_on": "Due",
            "get_state_display": "Status",
            "progress": "Progress",
            "chased_on": "Last reminder",
            "asked_of": "Recommended to",
            "received_on": "Received on",
            "answered_on": "Response date",
            "answer": "Response",
        },
        ("body", "state", "owner"),
        lambda: MeetingAction.objects.select_related("body", "owner", "asked_of").order_by(
            "-state", F("due_on").asc(nulls_last=True), "pk"
        ),
        "assign",
    ),
    Register(
        "work-programme",
        "Work programme",
        "Items planned for future meetings.",
        WorkItem,
        {
            "title": "Item",
            "body_name": "Body",
            "get_purpose_display": "Purpose",
            "wanted_by": "Target date",
            "meeting": "Meeting",
            "get_state_display": "Status",
            "note": "Note",
        },
        ("body", "state", "purpose"),
        lambda: WorkItem.objects.select_related("body", "meeting__body").order_by(
            "-state", F("wanted_by").asc(nulls_last=True), "pk"
        ),
        "work",
    ),
    Register(
        "forward-plan",
        "Forward plan",
        "Upcoming executive decisions and notices of key decisions.",
        PlannedDecision,
        {
            "title": "Decision",
            "body_name": "Body",
            "is_key": "Key decision",
            "decide_from": "From",
            "decide_to": "To",
            "noticed_at": "Notice given",
            "get_urgency_display": "Urgency",
            "in_private": "In private",
            "get_state_display": "Status",
        },
        ("body", "state", "is_key"),
        lambda: PlannedDecision.objects.select_related("body", "decision__body"),
        "plan",
    ),
    Register(
        "call-ins",
        "Call-ins",
        "Executive decisions called in for scrutiny. To record a call-in, open the decision.",
        CallIn,
        {
            "decision.title": "Decision",
            "decision.body_name": "Body",
            "received_at": "Received",
            "get_state_display": "Status",
            "heard_at": "Heard at",
            "grounds": "Grounds",
            "answer": "Outcome",
        },
        ("decision__body", "state"),
        lambda: CallIn.objects.select_related("decision__body", "heard_at__body").order_by("-received_at"),
    ),
    Register(
        "overrides",
        "Separation of duties",
        "Approved overrides. The public see job titles, not names. To request an override, open the agenda item.",
        Override,
        {
            "agenda_item.title": "Item",
            "agenda_item.meeting": "Meeting",
            "person": "Person",
            "get_duty_display": "Permitted to",
            "reason": "Reason",
            "asked_by": "Requested by",
            "agreed_by": "Approved by",
            "at": "Date",
        },
        ("agenda_item__meeting__body", "duty"),
        lambda: Override.objects.select_related(
            "agenda_item__meeting__body", "person", "asked_by", "agreed_by"
        ).order_by("-at"),
    ),
    Register(
        "reviews",
        "Review dates",
        "Strategies and plans in force, in order of review date.",
        Edition,
        {
            "title": "Edition",
            "document.title": "Document",
            "standing": "Status",
            "document.overseen_by": "Overseen by",
            "effective_on": "In force from",
            "period": "Period",
            "review_due_on": "Review by",
            "under_review_since": "Under review since",
        },
        ("document__overseen_by",),
        _editions_by_review_date,
    ),
    Register(
        "withheld",
        "Redactions",
        "Content removed from public view, with the grounds.",
        Withholding,
        {
            "subject": "Record",
            "part": "Field",
            "get_ground_display": "Ground",
            "withheld_at": "Date redacted",
            "withheld_by": "Redacted by",
            "lifted_at": "Date lifted",
        },
        ("ground",),
        lambda: Withholding.objects.select_related("withheld_by"),
    ),
    Register(
        "erasures",
        "Erasure requests",
        "Requests to erase data permanently, with receipts.",
        ErasureRequest,
        {
            "subject": "Record",
            "part": "Field",
            "get_basis_display": "Basis",
            "get_state_display": "Status",
            "asked_by": "Requested by",
            "asked_at": "Date requested",
            "answered_by": "Decided by",
            "answered_at": "Date decided",
        },
        ("basis", "state"),
        lambda: ErasureRequest.objects.select_related("asked_by", "answered_by"),
    ),
    Register(
        "holds",
        "Legal holds",
        "Records that must not be disposed of or erased.",
        LegalHold,
        {
            "subject": "Record",
            "reason": "Reason",
            "until": "Review date",
            "placed_by": "Placed by",
            "placed_at": "Date placed",
            "lifted_at": "Date lifted",
        },
        (),
        lambda: LegalHold.objects.select_related("placed_by"),
    ),
)

# The sections of the index page. The other registers are in the Information governance menu.
SECTIONS = {
    "Planning ahead": ("forward-plan", "work-programme", "reviews"),
    "Decisions and scrutiny": ("decisions", "call-ins"),
    "Follow-up": ("actions", "conditions"),
}


class RegisterView(ReportView):
    """A Wagtail report view for one register."""

    register: Register
    header_icon = "clipboard-list"
    template_name = "governance/admin/registers/register.html"

    def get_page_title(self) -> str:
        return self.register.title

    def get_page_subtitle(self) -> str:
        return self.register.about

    def get_base_queryset(self) -> QuerySet:
        return self.register.rows()

    def get_filename(self) -> str:
        return f"{self.register.word}-{timezone.localdate()}"

    @cached_property
    def columns(self) -> list[Column]:
        first, *others = self.register.columns.items()
        return [
            TitleColumn("title", label=first[1], accessor=first[0], get_url=_row_url),
            *(
                self._column_class(accessor)(accessor.replace(".", "_"), label=label, accessor=accessor)
                for accessor, label in others
            ),
        ]

    def _column_class(self, accessor: str) -> type[Column]:
        is_boolean = accessor in {
            each.name for each in self.register.model._meta.concrete_fields if isinstance(each, BooleanField)
        }
        return BooleanColumn if is_boolean else Column

    @cached_property
    def header_more_buttons(self) -> list[Button]:
        """Return the buttons that add an entry: for most registers, one for each body that the user clerks."""
        if self.register.model is Withholding:
            return [Button("Redact a record", url=reverse("governance_admin:withhold"), icon_name="no-view")]
        person = get_current_person(self.request)
        if not self.register.adds or person is None:
            return []
        buttons = []
        for body in Body.objects.all():
            for action in action_registry.get_available("body", body, person, names=[self.register.adds]):
                buttons.append(Button(f"{action.label}: {body}", url=action.url, icon_name="plus"))
        return buttons


def _row_url(row: Model) -> str:
    if isinstance(row, ErasureRequest) and row.state == ErasureRequest.State.DONE:
        return reverse("governance_admin:erasure-receipt", args=[row.pk])
    return (
        action_registry.get_detail_url(row)
        if isinstance(row, Decision | Edition)
        else action_registry.get_record_url(row)
    )


def get_urlpatterns() -> list[URLPattern]:
    """Return the URL patterns for each register and for the index page."""
    patterns = [path("registers/", registers, name="registers")]
    for register in REGISTERS:
        for results in (False, True):
            view = _view(register).as_view(results_only=results)
            ending, name = ("results/", "-results") if results else ("", "")
            patterns.append(
                path(
                    f"registers/{register.word}/{ending}",
                    permission_required(PERMISSION)(view),
                    name=f"register-{register.word}{name}",
                )
            )
    return patterns


def _view(register: Register) -> type[RegisterView]:
    meta = type("Meta", (), {"model": register.model, "fields": list(register.filters)})
    name = f"governance_admin:register-{register.word}"
    return type(
        f"{register.model.__name__}Register",
        (RegisterView,),
        {
            "register": register,
            "model": register.model,
            "filterset_class": type("Filters", (WagtailFilterSet,), {"Meta": meta}),
            "list_export": list(register.columns),
            "export_headings": register.columns,
            "index_url_name": name,
            "index_results_url_name": f"{name}-results",
        },
    )


@read_only_view
def registers(request: HttpRequest) -> HttpResponse:
    """List the everyday registers by section, with the number of entries in each."""
    by_slug = {each.word: each for each in REGISTERS}
    sections = {
        heading: [
            (by_slug[slug], reverse(f"governance_admin:register-{slug}"), by_slug[slug].rows().count())
            for slug in slugs
        ]
        for heading, slugs in SECTIONS.items()
    }
    return render_admin(request, "registers/index", "Registers", sections=sections)
