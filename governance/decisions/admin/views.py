"""A decision's page, and the page on which the chair confirms a meeting's decisions or queries them."""

from http import HTTPStatus

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from wagtail.admin import messages

from governance.core.ledger.serializers import subject_of
from governance.core.permissions import cache_lookups, validate_clerk
from governance.core.redaction.permissions import redactor_for
from governance.decisions import follow_up, sign_off
from governance.decisions.actions import correct
from governance.decisions.forms import Entry, SignOffForm
from governance.documents import approval_status
from governance.models import Condition, Decision, Person
from governance.ui.base import (
    AvailableAction,
    form_view,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
)
from governance.ui.buttons import registry
from governance.ui.record_urls import get_detail_url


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
