"""The Registers index, and the filterable list that shows and exports any register."""

from functools import cached_property

from django.db.models import BooleanField, Model, QuerySet
from django.http import HttpRequest, HttpResponse
from django.urls import URLPattern, path, reverse
from django.utils import timezone
from wagtail.admin.auth import permission_required
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import BooleanColumn, Column, TitleColumn
from wagtail.admin.views.reports import ReportView
from wagtail.admin.widgets.button import Button

from governance.admin.action_views import registry as action_registry
from governance.admin.base import get_current_person, read_only_view, render_admin
from governance.admin.data_protection.registers import ERASURE_REQUESTS, LEGAL_HOLDS
from governance.admin.decisions.conditions.registers import CONDITIONS
from governance.admin.decisions.registers import DECISIONS, OVERRIDES
from governance.admin.documents.registers import REVIEW_DATES
from governance.admin.forward_plan.registers import FORWARD_PLAN
from governance.admin.meetings.action_items.registers import ACTION_LOG
from governance.admin.meetings.work_programme.registers import WORK_PROGRAMME
from governance.admin.record_urls import get_detail_url, get_record_url
from governance.admin.redaction.registers import REDACTIONS
from governance.admin.registers.base import Register
from governance.admin.scrutiny.call_in.registers import CALL_INS
from governance.models import Body, Decision, Edition, ErasureRequest, Withholding
from governance.permissions import PERMISSION
from governance.redaction.actions import validate_monitoring_officer

REGISTERS = (
    DECISIONS,
    CONDITIONS,
    ACTION_LOG,
    WORK_PROGRAMME,
    FORWARD_PLAN,
    CALL_INS,
    OVERRIDES,
    REVIEW_DATES,
    REDACTIONS,
    ERASURE_REQUESTS,
    LEGAL_HOLDS,
)

# The sections of the index page. The other registers have their own menu entries.
SECTIONS = {
    "Planning ahead": ("forward-plan", "work-programme"),
    "After a decision": ("actions", "conditions", "call-ins"),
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
            field.name for field in self.register.model._meta.concrete_fields if isinstance(field, BooleanField)
        }
        return BooleanColumn if is_boolean else Column

    @cached_property
    def header_more_buttons(self) -> list[Button]:
        """Return the buttons that add an entry: for most registers, one for each body that the user clerks."""
        person = get_current_person(self.request)
        if self.register.model is Withholding and person and not validate_monitoring_officer(person):
            return [Button("Redact a record", url=reverse("governance_admin:withhold"), icon_name="no-view")]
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
    return get_detail_url(row) if isinstance(row, Decision | Edition) else get_record_url(row)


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
    by_slug = {register.word: register for register in REGISTERS}
    sections = {
        heading: [
            (by_slug[slug], reverse(f"governance_admin:register-{slug}"), by_slug[slug].rows().count())
            for slug in slugs
        ]
        for heading, slugs in SECTIONS.items()
    }
    return render_admin(request, "registers/index", "Registers", sections=sections)
