"""The acts that follow a decision, an item or a text: each a form, what stands in its way, and the function that does
it. One table; one view shows and does all of them."""

from collections.abc import Collection
from http import HTTPStatus
from typing import Any

from django.db.models import Model
from django.forms import Form
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone

from governance import permissions
from governance.admin.base import Possibility, change, form, show, why_not
from governance.admin.forms import decisions as act_forms
from governance.admin.forms.agenda_items import FormalitiesForm
from governance.admin.forms.base import WhyForm
from governance.admin.forms.work_programme import NoticeForm, PlanForm
from governance.admin.views import agenda_item_panel
from governance.admin.views.actions import meetings, registers
from governance.admin.views.actions.base import GovernanceAction, with_files
from governance.approvals.actions import adopt
from governance.decisions.actions import amend, conditions, confirm, delegated, duty_overrides, publish
from governance.documents.actions import reviews
from governance.exceptions import refuse_for
from governance.forward_plan import actions as forward_plan_actions
from governance.imports.actions import historic
from governance.meetings.actions import private_session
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
    Post,
    Rectification,
    RetentionRule,
    RouteStage,
    Terms,
    Withholding,
    WorkItem,
    Workshop,
)
from governance.redaction.references import kinds
from governance.rules.types import Formalities, Mandate, Privacy, Resolution, Votes
from governance.scrutiny.actions import call_in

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


def _discharge(typed: dict[str, Any], by: Person) -> dict[str, Any]:
    return with_files({"outcome": typed.pop("is_met"), **typed}, by)


def _may_bring_into_force(*, edition: Edition, by: Person) -> list[str]:
    """Its day brings it into force; who would not wait for the night is its lead officer."""
    lead = permissions.lacks(by, post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
    return [*lead, *adopt.refusals_to_bring_into_force(edition=edition)]


def _between_meetings(typed: dict[str, Any], by: Person) -> dict[str, Any]:
    power = ("basis", "decided_by", "authorised_by", "clause")
    mandate = Mandate(**{name: typed.pop(name) for name in power})
    privacy = Privacy(**{name: typed.pop(name) for name in ("access", "exempt_paragraph", "closed_reason")})
    about = {name: typed.pop(name) for name in ("submission", "title") if name in typed}
    formal = Formalities(**{name: typed.pop(name) for name in FormalitiesForm.base_fields if name in typed})
    votes = Votes(**{name: typed.pop(name) for name in act_forms.ANSWERS if name in typed})
    resolution = Resolution(formalities=formal, votes=votes, **typed)
    return {**about, "mandate": mandate, "privacy": privacy, "resolution": resolution}


def _plan(typed: dict[str, Any], by: Person) -> dict[str, Any]:
    return {"about": typed.pop("about_it"), **typed}


ACTS: dict[str, dict[str, GovernanceAction]] = {
    "decision": {
        "confirm": GovernanceAction(
            "Confirm that this is right",
            "Confirmed: {about}.",
            confirm.confirm_decision,
            "decision",
            confirm.refusals_to_confirm,
            form=act_forms.ConfirmForm,
        ),
        "anew": GovernanceAction(
            "Record it anew",
            "Recorded anew: {about}.",
            delegated.record_anew,
            "replaces",
            delegated.refusals_to_record_anew,
            form=act_forms.RecordAnewForm,
            reads=_between_meetings,
        ),
        "strike-out": GovernanceAction(
            "It was entered by mistake",
            "Noted as entered by mistake: {about}.",
            delegated.strike_out,
            "replaces",
            delegated.refusals_to_strike_out,
            form=act_forms.StrikeOutForm,
        ),
        "put-right": GovernanceAction(
            "Put right how it was taken in",
            "Put right: {about}.",
            historic.put_right,
            "decision",
            historic.refusals_to_put_right,
            form=act_forms.PutRightForm,
        ),
        "publish": GovernanceAction(
            "Publish it", "Published: {about}.", publish.publish_notice, "decision", publish.refusals
        ),
        "link": GovernanceAction(
            "Send the chair a link",
            "Link sent to the chair: {about}.",
            confirm.send_link,
            "decision",
            confirm.refusals_to_send_link,
            form=act_forms.LinkForm,
        ),
        "sheet": GovernanceAction(
            "Confirm from the signed sheet",
            "Confirmed from the signed sheet: {about}.",
            confirm.confirm_against_sheet,
            "decision",
            confirm.refusals_to_confirm_against_sheet,
            form=act_forms.SheetForm,
            reads=with_files,
        ),
        "call-in": GovernanceAction(
            "Enter a call-in",
            "Call-in entered: {about}.",
            call_in.receive_call_in,
            "decision",
            call_in.refusals,
            form=act_forms.CallInForm,
        ),
        "amend": GovernanceAction(
            "Pin the draft as a text changed by its leave",
            "Text pinned: {about}.",
            amend.amend_under,
            "decision",
            amend.refusals_to_amend_under,
        ),
        "correct": GovernanceAction(
            "Record the correction of a slip",
            "Correction recorded: {about}.",
            amend.correct_text,
            "decision",
            amend.refusals_to_correct,
            form=act_forms.CorrectionForm,
        ),
        "correct-anew": GovernanceAction(
            "Record the correction anew",
            "Recorded anew: {about}.",
            amend.record_correction_anew,
            "replaces",
            amend.refusals_to_record_correction_anew,
            form=act_forms.CorrectionAnewForm,
        ),
        "open": GovernanceAction(
            "Open it to the public",
            "Open to the public: {about}.",
            private_session.open_decision,
            "decision",
            private_session.refusals_to_open_decision,
            form=act_forms.OpenForm,
        ),
        **registers.NOTE,
    },
    "condition": {
        "discharge": GovernanceAction(
            "Record that it is met",
            "Recorded: {about}.",
            conditions.discharge_condition,
            "condition",
            conditions.refusals,
            form=act_forms.DischargeForm,
            reads=_discharge,
        ),
        "anew": GovernanceAction(
            "Record anew whether it is met",
            "Recorded anew: {about}.",
            conditions.record_anew,
            "condition",
            conditions.refusals_to_record_anew,
            form=act_forms.DischargeAnewForm,
            reads=_discharge,
        ),
    },
    "call-in": {
        "accept": GovernanceAction(
            "It is valid", "Found valid: {about}.", call_in.accept_call_in, "call_in", call_in.refusals_to_accept
        ),
        "refuse": GovernanceAction(
            "It is not valid",
            "Found not valid: {about}.",
            call_in.refuse_call_in,
            "call_in",
            call_in.refusals_to_refuse,
            form=WhyForm,
        ),
        "answer": GovernanceAction(
            "Enter the answer",
            "Answer entered: {about}.",
            call_in.answer_call_in,
            "call_in",
            call_in.refusals_to_answer,
            form=act_forms.AnswerForm,
        ),
        "end": GovernanceAction(
            "It ends without a hearing",
            "Ended without a hearing: {about}.",
            call_in.end_call_in,
            "call_in",
            call_in.refusals_to_end,
            form=WhyForm,
        ),
    },
    "passage": {
        "minor": GovernanceAction(
            "Agree that the change is minor",
            "Agreed that the change is minor: {about}.",
            amend.agree_minor,
            "passage",
            amend.refusals_to_judge,
            form=act_forms.AgreeMinorForm,
        ),
        "material": GovernanceAction(
            "Find the change material",
            "Change found material: {about}.",
            amend.find_material,
            "passage",
            amend.refusals_to_judge,
            form=act_forms.FindMaterialForm,
        ),
    },
    "edition": {
        "resubmit": GovernanceAction(
            "Go on where it was referred back: the change is minor",
            "Gone on where it was referred back: {about}.",
            amend.resubmit_as_minor,
            "edition",
            amend.refusals_to_resubmit,
            form=act_forms.ResubmitForm,
        ),
        "into-force": GovernanceAction(
            "Bring it into force",
            "Brought into force: {about}.",
            adopt.bring_into_force,
            "edition",
            _may_bring_into_force,
        ),
        "review": GovernanceAction(
            "Set the day of its review",
            "Day of the review set: {about}.",
            reviews.set_review,
            "edition",
            reviews.refusals,
            form=act_forms.ReviewForm,
        ),
        "begin-review": GovernanceAction(
            "Begin its review", "Review begun: {about}.", reviews.begin_review, "edition", reviews.refusals_to_begin
        ),
        "end-review": GovernanceAction(
            "End its review: it stays as it is",
            "Review ended, and it stays as it is: {about}.",
            reviews.end_review,
            "edition",
            reviews.refusals_to_end,
            form=act_forms.EndReviewForm,
        ),
        **registers.EDITION,
    },
    "item": {
        "amend": GovernanceAction(
            "Pin the draft as the text that the body changed",
            "Text pinned: {about}.",
            amend.amend_in_meeting,
            "agenda_item",
            amend.refusals_to_amend_in_meeting,
        ),
        "override": GovernanceAction(
            "Ask that one person does two duties",
            "Asked that one person does two duties: {about}.",
            duty_overrides.propose_override,
            "agenda_item",
            duty_overrides.refusals_to_propose,
            form=act_forms.OverrideForm,
        ),
        "agree-override": GovernanceAction(
            "Agree that one person does two duties",
            "Agreed that one person does two duties: {about}.",
            duty_overrides.agree_override,
            "agenda_item",
            duty_overrides.refusals_to_agree,
            form=act_forms.AgreeForm,
        ),
        **meetings.ITEM,
    },
    "meeting": meetings.MEETING | registers.NOTE,
    "paper": meetings.PAPER,
    "minutes": meetings.MINUTES,
    "action": meetings.ACTION,
    "body": {
        "decide": GovernanceAction(
            "Record a decision between meetings",
            "Decision recorded for the {about}.",
            delegated.decide_outside_a_meeting,
            "body",
            delegated.refusals,
            form=act_forms.BetweenMeetingsForm,
            reads=_between_meetings,
        ),
        "plan": GovernanceAction(
            "Enter a decision in the forward plan",
            "Entered in the forward plan of the {about}.",
            forward_plan_actions.plan_decision,
            "body",
            forward_plan_actions.refusals,
            form=PlanForm,
            reads=_plan,
        ),
        **registers.BODY,
    },
    "document": registers.DOCUMENT,
    "work": registers.WORK,
    "route-stage": registers.ROUTE_STAGE,
    "interest": registers.INTEREST,
    "appointment": registers.GIVEN_TO_ANOTHER,
    "membership": registers.MEMBERSHIP,
    "terms": registers.TERMS,
    "withholding": registers.WITHHOLDING,
    "erasure": registers.ERASURE,
    "hold": registers.HOLD,
    "retention-rule": registers.RETENTION_RULE,
    "plan": {
        "notice": GovernanceAction(
            "Give notice of it",
            "Notice given: {about}.",
            forward_plan_actions.give_notice,
            "planned",
            forward_plan_actions.refusals_of_notice,
            form=NoticeForm,
        ),
        "withdraw": GovernanceAction(
            "Withdraw it",
            "Withdrawn: {about}.",
            forward_plan_actions.withdraw_plan,
            "planned",
            forward_plan_actions.refusals_to_withdraw,
            form=WhyForm,
        ),
        **registers.PLAN,
    },
}
# Whatever the public reads can be taken from it.
for _word, _model in ABOUT.items():
    if _model._meta.model_name in kinds():
        ACTS[_word] = ACTS.get(_word, {}) | registers.PUBLIC_PART
    if not issubclass(_model, ErasureRequest | LegalHold | RetentionRule | Withholding):
        ACTS[_word] = ACTS.get(_word, {}) | registers.WORDS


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
    context = {"form": typed, "refusals": refusals, "button": chosen.label, "about": way_back}
    return show(request, "form", chosen.label, way_back, status=status, **context)


def _do(request: HttpRequest, chosen: GovernanceAction, about: Model, typed: Form, by: Person) -> Any:
    def writes() -> Any:
        # What takes the form away must stop it too when it is sent all the same.
        refuse_for(chosen.asks(by=by, **{chosen.subject: about}))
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
