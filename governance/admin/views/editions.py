"""An edition on one page: where it is on its route, what can happen now and why not, its text, its
decisions, its history."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django.db.models import QuerySet
from django.forms import Form
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from wagtail.admin import messages

from governance.admin.base import Possibility, act, acting, change, form, screen, show, why_not
from governance.admin.forms import AgendaOfForm, DocumentForm, EditionForm, RouteForm
from governance.admin.views.actions import registry as action_registry
from governance.admin.views.available_actions import meetings_for, possibilities, workshop_links
from governance.approvals import selectors as approval_selectors
from governance.approvals.actions import submit as submit_actions
from governance.audit import timeline
from governance.coproduction import selectors as coproduction_selectors
from governance.decisions.actions import amend
from governance.documents import draft_diff, implications, text_diff
from governance.documents.actions import editions as edition_actions
from governance.documents.text_diff import Difference
from governance.meetings.actions import agenda
from governance.models import OPEN_STATES, Condition, Decision, Document, Edition, Person, Route, Submission
from governance.public import selectors as public_selectors
from governance.redaction import permissions as redaction_permissions


@screen
def editions(request: HttpRequest) -> HttpResponse:
    """Every edition of every document."""
    documents = Document.objects.prefetch_related("editions").select_related("overseen_by").order_by("title")
    return show(request, "documents/editions", "Editions", documents=documents)


@form
def new(request: HttpRequest, by: Person | None) -> HttpResponse:
    """A new edition, with its page; then on to writing it."""
    typed = EditionForm(request.POST or None, documents=Document.objects.all(), initial=request.GET.dict())
    if by and typed.is_valid():
        writes = partial(edition_actions.begin_edition, by=by, **typed.cleaned_data)
        if made := change(request, "The edition has its page now. Write its text here.", writes):
            return redirect("wagtailadmin_pages:edit", made.page_id)
    refusals = why_not(edition_actions.refusals_to_begin, by=by)
    return show(request, "form", "New edition", _crumb(), form=typed, refusals=refusals, button="Make its page")


@form
def new_document(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Another document, of which editions can be begun then."""
    typed = DocumentForm(request.POST or None)
    if by and typed.is_valid():
        writes = partial(edition_actions.create_document, by=by, **typed.cleaned_data)
        if change(request, "The document is entered. Begin its first edition.", writes):
            return redirect("governance_admin:edition-new")
    refusals = why_not(edition_actions.refusals_to_begin, by=by)
    return show(request, "form", "New document", _crumb(), form=typed, refusals=refusals, button="Enter it")


@screen
def edition(request: HttpRequest, pk: int) -> HttpResponse:
    found, by = _edition(pk), acting(request)
    others = _acts(found, by)
    workshop = approval_selectors.workshop_for(found)
    return show(
        request,
        "documents/edition",
        str(found),
        _crumb(),
        edition=found,
        may_edit_page=found.page and found.page.specific.permissions_for_user(request.user).can_edit(),
        route=public_selectors.route_of(found),
        possibilities=[*possibilities(found, by), *(each for each in others if not each.refusals)],
        impossible=[each for each in others if each.refusals],
        workshop=workshop,
        workshop_links=workshop_links(workshop, by),
        referral=amend.referral_of(found),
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


@act
def submit(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Pins the text and starts its passage."""
    found = _edition(pk)
    typed = RouteForm(request.POST, routes=Route.objects.all(), edition=found)
    writes = partial(submit_actions.submit_edition, edition=found, by=by)
    success = "Submitted. Its text is pinned as it stands."
    if "engagement_reason" not in typed.fields or submit_actions.refusals(edition=found, by=by):
        return _done(request, found, typed, writes, success)
    if typed.is_valid() and change(request, success, partial(writes, **typed.cleaned_data)):
        return redirect("governance_admin:edition", found.pk)
    # Show the form again, so that the reason is not lost.
    crumb = str(found), reverse("governance_admin:edition", args=[found.pk])
    return show(request, "form", "Submit for approval", _crumb(), crumb, form=typed, button="Submit for approval")


@act
def put_on_agenda(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Puts what waits for a body on the agenda of one of its meetings; what waits no more is refused in words."""
    found = _edition(pk)
    waiting = Submission.objects.filter(passage__edition=found).order_by("pk").last()
    if waiting is None:
        raise Http404
    typed = AgendaOfForm(request.POST, meetings=meetings_for(waiting))
    return _done(request, found, typed, partial(agenda.list_item, submission=waiting, by=by), "On the agenda.")


def _edition(pk: int) -> Edition:
    return get_object_or_404(Edition.objects.select_related("document__overseen_by", "page"), pk=pk)


def _crumb() -> tuple[str, str]:
    return "Editions", reverse("governance_admin:editions")


def _done(
    request: HttpRequest, edition: Edition, typed: Form, writes: Callable[..., Any], success: str
) -> HttpResponse:
    """Does what was asked with what was typed, or says why not; back to the edition either way."""
    if typed.is_valid():
        change(request, success, partial(writes, **typed.cleaned_data))
    else:
        messages.error(request, " ".join(str(error) for errors in typed.errors.values() for error in errors))
    return redirect("governance_admin:edition", edition.pk)


def _decisions(edition: Edition) -> QuerySet[Decision]:
    """All of them, also those recorded anew, in the order in which they were recorded."""
    of_edition = Decision.objects.with_fate().filter(submission__passage__edition=edition)
    return of_edition.select_related("body", "recorded_by", "confirmation", "replaced_by").order_by("recorded_at", "pk")
