"""List scrutiny's questions and recommendations, and record what followed."""

from functools import partial

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.admin.base import (
    Crumb,
    form_view,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
)
from governance.admin.form_pages import process_form
from governance.admin.scrutiny import forms
from governance.admin.views import agenda_item_panel
from governance.models import AgendaItem, LegalKind, Meeting, Person, Terms
from governance.permissions import validate_partnership_officer
from governance.scrutiny import selectors
from governance.scrutiny.actions import questions
from governance.states import HAS_MET

PAGE_SIZE = 25
RECENT_MEETINGS = 5


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    page = Paginator(selectors.list_actions(public=False), PAGE_SIZE).get_page(request.GET.get("page"))
    boards = Terms.objects.filter(legal_kind=LegalKind.SCRUTINY).values("body")
    meetings = Meeting.objects.filter(body__in=boards, state__in=HAS_MET).order_by("-starts_at")[:RECENT_MEETINGS]
    agenda_items = AgendaItem.objects.listed().filter(meeting__in=meetings).select_related("meeting__body")
    return render_admin(
        request,
        "scrutiny/index",
        "Scrutiny",
        page=page,
        items=selectors.build_items(page, public=False),
        agenda_items=agenda_items.order_by("-meeting__starts_at", "meeting", "number"),
        can_edit=not get_blocking_errors(validate_partnership_officer, by=get_current_person(request)),
    )


@form_view
def question_form(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    item = get_object_or_404(AgendaItem.objects.select_related("meeting__body"), pk=pk)
    return process_form(
        request,
        forms.QuestionForm(request.POST or None, about=item),
        title="Record question",
        crumbs=_crumbs(),
        about=(item.title, agenda_item_panel.get_item_url(item)),
        blocking_errors=get_blocking_errors(questions.validate_question, agenda_item=item, by=by),
        run=partial(questions.record_question, agenda_item=item, by=by),
        success="Question recorded.",
    )


@form_view
def response_form(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    question = get_object_or_404(selectors.list_actions(public=False), pk=pk)
    return process_form(
        request,
        forms.ResponseForm(request.POST or None, about=question),
        title="Record response",
        crumbs=_crumbs(),
        about=(question.text, reverse("governance_admin:record", args=["meetingaction", pk])),
        blocking_errors=get_blocking_errors(questions.validate_response, question=question, by=by),
        run=partial(questions.record_response, question=question, by=by),
        success="Response recorded.",
    )


@form_view
def plan_action_form(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    action = get_object_or_404(selectors.list_actions(public=False), pk=pk)
    return process_form(
        request,
        forms.PlanActionForm(request.POST or None, about=action),
        title="Link plan action",
        crumbs=_crumbs(),
        about=(action.text, reverse("governance_admin:record", args=["meetingaction", pk])),
        blocking_errors=get_blocking_errors(questions.validate_link, action=action, by=by),
        run=partial(questions.link_plan_action, action=action, by=by),
        success="Plan action saved.",
    )


def _crumbs() -> list[Crumb]:
    return [("Scrutiny", reverse("scrutiny_admin:index"))]
