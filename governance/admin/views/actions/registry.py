"""The registry of governance actions, and the view that shows and runs any of them."""

from collections.abc import Collection
from http import HTTPStatus
from typing import Any

from django.db.models import Model
from django.forms import Form
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse

from governance.admin.base import Possibility, change, form, show, why_not
from governance.admin.views import agenda_item_panel
from governance.admin.views.actions import (
    approvals,
    decisions,
    forward_plan,
    information_governance,
    meetings,
    registers,
)
from governance.admin.views.actions.base import GovernanceAction
from governance.exceptions import raise_if_errors
from governance.models import (
    AgendaItem,
    Appointment,
    Body,
    CallIn,
    Condition,
    Decision,
    Document,
    Edition,
    ErasureRequest,
    Finding,
    Implication,
    InspectionCriterion,
    Interest,
    Judgement,
    KeptFile,
    LegalHold,
    Meeting,
    MeetingAction,
    Membership,
    Minutes,
    NationalDocument,
    Paper,
    Passage,
    Person,
    Pin,
    PinnedFile,
    PlannedDecision,
    Rectification,
    RetentionRule,
    RouteStage,
    Terms,
    Withholding,
    WorkItem,
    Workshop,
)
from governance.redaction.references import kinds

# What acts are done to, by the word in the address.
ABOUT: dict[str, type[Model]] = {
    "decision": Decision,
    "condition": Condition,
    "call-in": CallIn,
    "passage": Passage,
    "edition": Edition,
    "item": AgendaItem,
    "body": Body,
    "plan": PlannedDecision,
    "meeting": Meeting,
    "paper": Paper,
    "minutes": Minutes,
    "action": MeetingAction,
    "work": WorkItem,
    "pin": Pin,
    "pinned-file": PinnedFile,
    "file": KeptFile,
    "appointment": Appointment,
    "membership": Membership,
    "document": Document,
    "finding": Finding,
    "judgement": Judgement,
    "inspection-criterion": InspectionCriterion,
    "national-document": NationalDocument,
    "interest": Interest,
    "implication": Implication,
    "terms": Terms,
    "person": Person,
    "withholding": Withholding,
    "erasure": ErasureRequest,
    "hold": LegalHold,
    "retention-rule": RetentionRule,
    "rectification": Rectification,
    "route-stage": RouteStage,
    "workshop": Workshop,
}


ACTS: dict[str, dict[str, GovernanceAction]] = {
    "decision": decisions.DECISION | information_governance.NOTE,
    "condition": decisions.CONDITION,
    "call-in": decisions.CALL_IN,
    "passage": approvals.PASSAGE,
    "edition": approvals.EDITION | registers.EDITION,
    "item": decisions.ITEM | meetings.ITEM,
    "meeting": meetings.MEETING | information_governance.NOTE,
    "paper": meetings.PAPER,
    "minutes": meetings.MINUTES,
    "action": meetings.ACTION,
    "body": decisions.BODY | forward_plan.BODY | registers.BODY,
    "document": registers.DOCUMENT,
    "work": registers.WORK,
    "route-stage": registers.ROUTE_STAGE,
    "interest": registers.INTEREST,
    "appointment": registers.GIVEN_TO_ANOTHER,
    "membership": registers.MEMBERSHIP,
    "terms": registers.TERMS,
    "withholding": information_governance.WITHHOLDING,
    "erasure": information_governance.ERASURE,
    "hold": information_governance.HOLD,
    "retention-rule": information_governance.RETENTION_RULE,
    "plan": forward_plan.PLAN,
}
# Whatever the public reads can be taken from it.
for _word, _model in ABOUT.items():
    if _model._meta.model_name in kinds():
        ACTS[_word] = ACTS.get(_word, {}) | information_governance.PUBLIC_PART
    if not issubclass(_model, ErasureRequest | LegalHold | RetentionRule | Withholding):
        ACTS[_word] = ACTS.get(_word, {}) | information_governance.WORDS


@form
def act(request: HttpRequest, by: Person | None, kind: str, pk: int, name: str) -> HttpResponse:
    """One act: its form with what stands in its way, or what was typed, done."""
    chosen = ACTS.get(kind, {}).get(name)
    if chosen is None:
        raise Http404
    about = get_object_or_404(ABOUT[kind], pk=pk)
    sent = request.method == "POST"
    typed = chosen.form(*((request.POST, request.FILES) if sent else ()), about=about)
    if sent and by and typed.is_valid() and _do(request, chosen, about, typed, by):
        return redirect(there(about))
    status = HTTPStatus.UNPROCESSABLE_ENTITY if sent else HTTPStatus.OK
    refusals = [] if sent else why_not(chosen.asks, by=by, **{chosen.subject: about})
    way_back = (str(about), there(about))
    context = {"form": typed, "refusals": refusals, "button": chosen.button or chosen.label, "about": way_back}
    return show(request, "form", chosen.label, way_back, status=status, **context)


def _do(request: HttpRequest, chosen: GovernanceAction, about: Model, typed: Form, by: Person) -> Any:
    def writes() -> Any:
        # What takes the form away must stop it too when it is sent all the same.
        raise_if_errors(chosen.asks(by=by, **{chosen.subject: about}))
        read = chosen.reads(dict(typed.cleaned_data), by)
        return chosen.run(by=by, **{chosen.subject: about}, **read)

    done = chosen.success_message.format(about=str(about).rstrip("."))
    return change(request, done + chosen.cautions(typed.cleaned_data), writes)


def possible(
    kind: str, about: Model, by: Person | None, *, names: Collection[str] | None = None, in_place: bool = False
) -> list[Possibility]:
    """What can be done to it now, each with its address (and, `in_place`, with its form); what cannot is left out."""
    return [each for each in survey(kind, about, by, names=names, in_place=in_place) if not each.refusals]


def survey(
    kind: str, about: Model, by: Person | None, *, names: Collection[str] | None = None, in_place: bool = False
) -> list[Possibility]:
    """Every act there is for it, or those of `names` in their order, with what stands in the way of it."""
    found = ACTS.get(kind, {}) if names is None else {name: ACTS[kind][name] for name in names}
    return [
        Possibility(
            chosen.label,
            why_not(chosen.asks, by=by, **{chosen.subject: about}),
            reverse("governance_admin:act", args=[kind, about.pk, name]),
            # Several forms stand on one page, so each has its own names for what is labelled.
            chosen.form(about=about, auto_id=f"{kind}-{about.pk}-{name}-%s") if in_place else None,
            name=name,
        )
        for name, chosen in found.items()
    ]


def there(about: Model) -> str:
    """The page on which it stands."""
    match about:
        case Decision():
            return reverse("governance_decisions_modeladmin_inspect", args=[about.pk])
        case Edition():
            return reverse("governance_admin:edition", args=[about.pk])
        case AgendaItem():
            return agenda_item_panel.address(about)
        case Meeting():
            return reverse("governance_admin:meeting", args=[about.pk])
        case Body():
            return reverse("governance_bodies_modeladmin_inspect", args=[about.pk])
        case RouteStage():
            return reverse("governance_routes_modeladmin_inspect", args=[about.route_id])
    part_of = _part_of(about)
    return there(part_of) if part_of else record_address(about)


def record_address(about: Model) -> str:
    """The page that shows one row of the record as it is held, with its history."""
    return reverse("governance_admin:record", args=[about._meta.model_name, about.pk])


def word_of(about: Model) -> str:
    """Its word in the addresses of acts; empty when nothing is done to it."""
    return next((word for word, model in ABOUT.items() if isinstance(about, model)), "")


def _part_of(about: Model) -> Model | None:
    """What it is a part of; None for what has a page of its own."""
    match about:
        case Condition() | CallIn():
            return about.decision
        case Passage() | Workshop():
            return about.edition
        case Paper() | Interest():
            return about.agenda_item
        case Minutes():
            return about.meeting
        case MeetingAction():
            return about.agenda_item or about.body
        case PlannedDecision():
            return about.body
    return None
