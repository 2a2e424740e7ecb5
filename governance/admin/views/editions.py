"""An edition on one page: where it is on its route, what can happen now and why not, its text, its
decisions, its history."""

from functools import partial
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from wagtail.admin import messages
from wagtail.models import Page

from governance.admin.base import Possibility, act, acting, change, form, screen, show, why_not
from governance.admin.forms import AgendaOfForm, DocumentForm, EditionForm
from governance.admin.views.actions import registry as action_registry
from governance.admin.views.available_actions import meetings_for, possibilities, workshop_links
from governance.admin.views.submit_form import SubmitForm
from governance.approvals import selectors as approval_selectors
from governance.approvals.actions import submit as submit_actions
from governance.audit import timeline
from governance.coproduction import selectors as coproduction_selectors
from governance.decisions.actions import amend
from governance.documents import draft_diff, implications, text_diff
from governance.documents.actions import editions as edition_actions
from governance.documents.actions import snapshots
from governance.documents.text_diff import Difference
from governance.exceptions import ActionError
from governance.meetings.actions import agenda
from governance.models import OPEN_STATES, Condition, Decision, Document, Edition, Person, Route, Submission
from governance.public import selectors as public_selectors
from governance.redaction import permissions as redaction_permissions
from governance.states import EditionState


@screen
def editions(request: HttpRequest) -> HttpResponse:
    """Every edition of every document."""
    documents = Document.objects.prefetch_related("editions").select_related("overseen_by").order_by("title")
    return show(request, "documents/editions", "Strategies and plans", documents=documents)


@form
def new(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Create a draft edition and open it in the page editor."""
    if request.method != "POST" and not Document.objects.exists():
        return redirect("governance_admin:document-new")
    typed = EditionForm(request.POST or None, documents=Document.objects.all(), initial=request.GET.dict())
    if by and typed.is_valid():
        writes = partial(edition_actions.begin_edition, by=by, **typed.cleaned_data)
        if made := change(request, "Draft created.", writes):
            for warning in _parallel_warnings(made):
                messages.warning(request, warning)
            return redirect("wagtailadmin_pages:edit", made.page_id)
    refusals = why_not(edition_actions.refusals_to_begin, by=by)
    return show(request, "form", "New edition", _crumb(), form=typed, refusals=refusals, button="Create draft")


@form
def new_document(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Add a strategy or plan and, if the form gives a period, open its first draft in the page editor."""
    typed = DocumentForm(request.POST or None)
    if by and typed.is_valid():
        success = "Draft created." if typed.cleaned_data["period"] else "Saved. You can now start its first edition."
        made = change(request, success, partial(_create_document, by=by, **typed.cleaned_data))
        if isinstance(made, Edition):
            return redirect("wagtailadmin_pages:edit", made.page_id)
        if made:
            return redirect(f"{reverse('governance_admin:edition-new')}?document={made.pk}")
    refusals = why_not(edition_actions.refusals_to_begin, by=by)
    return show(request, "form", "New strategy or plan", _crumb(), form=typed, refusals=refusals, button="Save")


@transaction.atomic
def _create_document(*, by: Person, period: str, **values: Any) -> Document | Edition:
    document = edition_actions.create_document(by=by, **values)
    if not period:
        return document
    return edition_actions.begin_edition(document=document, title=document.title, period=period, by=by)


def continue_to_submit(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Open the edition's submit form after "Save and continue to submit" (an `after_edit_page` hook)."""
    found = Edition.objects.filter(page_id=page.pk).first() if "continue-to-submit" in request.POST else None
    return redirect("governance_admin:edition", found.pk) if found else None


def _parallel_warnings(edition: Edition) -> list[str]:
    if edition.state != EditionState.DRAFTING:
        return []
    return [
        f"Another edition, “{other}”, is already awaiting approval. Check that you need both before you submit this one."
        for other in approval_selectors.others_awaiting_approval(edition)
    ]


@screen
def edition(request: HttpRequest, pk: int) -> HttpResponse:
    found, by = _edition(pk), acting(request)
    others = _acts(found, by)
    workshop = approval_selectors.workshop_for(found)
    next_steps = possibilities(found, by)
    is_blocked = found.state == EditionState.DRAFTING and any(each.refusals for each in next_steps)
    return show(
        request,
        "documents/edition",
        str(found),
        _crumb(),
        edition=found,
        may_edit_page=found.page and found.page.specific.permissions_for_user(request.user).can_edit(),
        route=public_selectors.route_of(found),
        warnings=_parallel_warnings(found),
        draft_errors=snapshots.refusals(edition=found) if is_blocked else [],
        possibilities=next_steps,
        actions=[each for each in others if not each.refusals and not each.is_rare],
        rare_actions=[each for each in others if not each.refusals and each.is_rare],
        impossible=[each for each in others if each.refusals],
        workshop=workshop,
        workshop_links=workshop_links(workshop, by),
        referral=amend.find_referral(found),
        draft=draft_diff.compare(found, is_read=redaction_permissions.reads_draft(found, request.user)),
        difference=_difference(found),
        texts=[(pin, possible) for pin in found.pins.all() if (possible := action_registry.possible("pin", pin, by))],
        decisions=[(each, action_registry.possible("decision", each, by)) for each in _decisions(found)],
        conditions=[(each, action_registry.possible("condition", each, by)) for each in _conditions(found)],
        implications=implications.of_edition(found),
        coproduction=coproduction_selectors.get_record(found),
        history=timeline.of_edition(found),
    )


def _acts(edition: Edition, by: Person | None) -> list[Possibility]:
    """What else could be done to the edition, and to the passage on which it is, with what stands in the way."""
    passage = edition.passages.filter(ended_at__isnull=True).first()
    return [
        *action_registry.survey("edition", edition, by),
        *(action_registry.survey("passage", passage, by) if passage else ()),
    ]


def _difference(edition: Edition) -> Difference | None:
    """What the body that has the text before it sees changed since it decided on one itself."""
    waiting = Submission.objects.filter(passage__edition=edition, state__in=OPEN_STATES).select_related("body").last()
    return text_diff.since_own_decision(waiting.body, waiting.pin) if waiting and waiting.pin else None


def _conditions(edition: Edition) -> QuerySet[Condition]:
    """Of the decisions that stand, in the order in which they are due."""
    standing = Decision.objects.standing().filter(submission__passage__edition=edition)
    return (
        Condition.objects.filter(decision__in=standing)
        .select_related("decision__body", "owner")
        .order_by("due_on", "pk")
    )


@form
def submit(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Submit a draft for approval. The edition's page posts here, and any errors are shown here with the input kept."""
    found = _edition(pk)
    is_sent = request.method == "POST"
    routes = Route.objects.order_by("name")
    typed = SubmitForm(request.POST if is_sent else None, edition=found, routes=routes)
    if refusals := why_not(submit_actions.validate_submission, edition=found, by=by):
        if not is_sent:
            return redirect("governance_admin:edition", found.pk)
    elif by and typed.is_valid():
        try:
            submission = typed.save(by=by)
        except ActionError as refused:
            refusals = refused.reasons
        else:
            messages.success(request, f"Submitted to the {submission.body}. This version is now locked.")
            return redirect("governance_admin:edition", found.pk)
    crumb = str(found), reverse("governance_admin:edition", args=[found.pk])
    context: dict[str, Any] = {
        "form": typed,
        "refused": refusals,
        "edition": found,
        "warnings": _parallel_warnings(found),
    }
    return show(request, "documents/submit", "Submit for approval", _crumb(), crumb, **context)


@act
def put_on_agenda(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Puts what waits for a body on the agenda of one of its meetings; what waits no more is refused in words."""
    found = _edition(pk)
    waiting = Submission.objects.filter(passage__edition=found).order_by("pk").last()
    if waiting is None:
        raise Http404
    typed = AgendaOfForm(request.POST, meetings=meetings_for(waiting))
    if not typed.is_valid():
        messages.error(request, " ".join(str(error) for errors in typed.errors.values() for error in errors))
    elif item := change(
        request, "Added to the agenda.", partial(agenda.list_item, submission=waiting, by=by, **typed.cleaned_data)
    ):
        return redirect("governance_admin:meeting", item.meeting_id)
    return redirect("governance_admin:edition", found.pk)


def _edition(pk: int) -> Edition:
    return get_object_or_404(Edition.objects.select_related("document__overseen_by", "page"), pk=pk)


def _crumb() -> tuple[str, str]:
    return "Strategies and plans", reverse("governance_admin:editions")


def _decisions(edition: Edition) -> QuerySet[Decision]:
    """All of them, also those recorded anew, in the order in which they were recorded."""
    of_edition = Decision.objects.with_fate().filter(submission__passage__edition=edition)
    return of_edition.select_related("body", "recorded_by", "confirmation", "replaced_by").order_by("recorded_at", "pk")
