"""Screens for action owners and board members, who need no other access to governance."""

from functools import cached_property
from typing import Any

from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_safe
from wagtail.admin.auth import user_passes_test

from governance.meetings.admin.my_papers import ACTIONS
from governance.models import Body, Person, PlanAction, PlanYear, ProgressUpdate, ReportingRound, Risk, SubmittedUpdate
from governance.plan import selectors
from governance.plan.actions import progress as progress_actions
from governance.plan.admin import forms
from governance.plan.admin.navigation import crumbs_to, crumbs_to_round
from governance.plan.permissions import validate_plan_lead
from governance.plan.risks.permissions import can_read_risks
from governance.plan.rounds import permissions
from governance.plan.rounds import selectors as rounds
from governance.plan.rounds.actions.review import validate_owner_can_reply
from governance.plan.rounds.actions.updates import validate_submit
from governance.plan.rounds.admin.forms import SignedInUpdateForm
from governance.plan.rounds.items import Item, Subject
from governance.plan.rounds.permissions import list_note_boards
from governance.plan.rounds.selectors import list_private_notes
from governance.plan.scorecard import get_scorecard
from governance.plan.selectors import approved_years, current_year
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import can_view_governance, get_blocking_errors, get_current_person, render_admin
from signpost.screens.action_view import Crumb

TITLE = "My plan actions"


def can_own_actions(user: Any) -> bool:
    return user.has_perm(ACTIONS) or can_view_governance(user)


@user_passes_test(can_own_actions)
@require_safe
def my_actions(request: HttpRequest) -> HttpResponse:
    return render_admin(request, "governance/admin/plan/my_actions.html", TITLE, actions=_owned(request))


@user_passes_test(can_own_actions)
@require_safe
def private_notes(request: HttpRequest) -> HttpResponse:
    """Show a board's lead officer and members the notes on its plans."""
    notes = list_private_notes(list_note_boards(get_current_person(request)))
    return render_admin(
        request,
        "governance/admin/plan/rounds/notes.html",
        "Private notes",
        page=Paginator(notes, 50).get_page(request.GET.get("page")),
    )


class UpdateView(GovernanceActionView):
    """The form for a progress update. `object` is the `Item` that it is about."""

    form_class = SignedInUpdateForm
    template_name = "governance/admin/plan/update.html"
    page_title = "Update progress"

    def user_has_permission(self, permission: str) -> bool:
        return can_own_actions(self.request.user)

    @cached_property
    def needs_review(self) -> bool:
        return self.by is None or permissions.needs_review(self.object, self.by)

    def get_blocking_errors(self) -> list[str]:
        return validate_submit(item=self.object, by=self.by)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"item": self.object}

    def submit(self, form: Any) -> SubmittedUpdate:
        return form.submit(by=self.by, **form.cleaned_data)

    def get_button(self) -> str:
        if self.needs_review:
            return "Send for review"
        return "Update risk" if self.object.risk else "Publish update"

    def get_success_message(self) -> str:
        if self.needs_review:
            return "Update sent for review."
        return "Risk updated." if self.object.risk else "Progress update published."

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        item = self.object
        unpublished = [sent for sent in item.updates[::-1] if sent.state != sent.State.PUBLISHED]
        return super().get_context_data(
            item=item,
            can_report=not self.blocking_errors,
            progress=item.progress,
            needs_review=self.needs_review,
            can_return=not validate_owner_can_reply(item),
            is_lead=not get_blocking_errors(validate_plan_lead, by=self.by, year=item.year),
            unpublished=[(sent, item.describe(sent)) for sent in unpublished],
            **kwargs,
        )


class UpdateActionView(UpdateView):
    def get_object(self) -> Item:
        action = get_object_or_404(selectors.actions(), pk=self.kwargs["pk"])
        require_access(self.request, action)
        year = action.priority.year
        return rounds.get_item(year, action, rounds.get_open_round(year))

    def get_crumbs(self) -> list[Crumb]:
        return _crumbs(self.object.subject, self.by)


class AnswerRoundView(UpdateView):
    """Report on an action, an indicator or a risk in one particular round."""

    @cached_property
    def round(self) -> ReportingRound:
        return get_object_or_404(ReportingRound, pk=self.kwargs["pk"])

    def get_object(self) -> Item:
        subject = rounds.find_subject(self.round.year, self.kwargs["item_key"])
        if subject is None:
            raise Http404
        require_access(self.request, subject)
        return rounds.get_item(self.round.year, subject, self.round)

    def get_crumbs(self) -> list[Crumb]:
        return crumbs_to_round(self.round) if can_view_governance(self.request.user) else get_own_crumbs()


class RemoveUpdateView(GovernanceActionView):
    subject = "update"
    form_class = forms.RemoveUpdateForm
    action = staticmethod(progress_actions.remove_update)
    validator = staticmethod(progress_actions.validate_removal)
    page_title = "Remove update"
    success_message = "Progress update removed."

    def user_has_permission(self, permission: str) -> bool:
        return can_own_actions(self.request.user)

    def get_object(self) -> ProgressUpdate:
        update = get_object_or_404(ProgressUpdate, pk=self.kwargs["pk"], is_removed=False)
        require_access(self.request, update.action)
        return update

    def get_crumbs(self) -> list[Crumb]:
        return _crumbs(self.object.action, self.by)


def _owned(request: HttpRequest) -> list[Item]:
    person = get_current_person(request)
    return rounds.list_owned(person) if person else []


def require_access(request: HttpRequest, subject: Subject) -> None:
    """Raise PermissionDenied unless the user owns the subject or may read it."""
    by = get_current_person(request)
    is_owner = by is not None and subject.owner_id == by.pk
    if by and not is_owner and request.method == "POST":
        # Someone who was replaced while typing gets the action's error, with their text.
        is_owner = subject.history.filter(owner=by).exists()
    can_read = can_read_risks(by, subject.year) if isinstance(subject, Risk) else can_view_governance(request.user)
    if not (is_owner or can_read):
        raise PermissionDenied


def _crumbs(action: PlanAction, by: Person | None) -> list[Crumb]:
    """Return breadcrumbs that end with the page to go back to."""
    return get_own_crumbs() if by and action.owner_id == by.pk else crumbs_to(action)


def get_own_crumbs() -> list[Crumb]:
    return [(TITLE, reverse("plan_admin:my-actions"))]


def list_boards(person: Person | None) -> QuerySet[Body]:
    """Return the person's boards that oversee a plan. Any other has nothing private on its scorecard."""
    return list_note_boards(person).filter(pk__in=PlanYear.objects.values("edition__document__overseen_by"))


def board_scorecard(request: HttpRequest, pk: int) -> HttpResponse:
    board = list_note_boards(get_current_person(request)).filter(pk=pk).first()
    if board is None:
        raise PermissionDenied("Only the board’s members and lead officer can read its scorecard.")
    today = timezone.localdate()
    own_plans = [year for year in approved_years(today) if year.edition.document.overseen_by_id == board.pk]
    scorecard = get_scorecard(today, plan=current_year(today, years=own_plans), for_board=board)
    return render_admin(request, "governance/admin/plan/scorecard.html", f"Scorecard: {board}", scorecard=scorecard)
