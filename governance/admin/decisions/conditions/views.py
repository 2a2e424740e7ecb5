"""The page on which the lead officer sends the changes that a decision asks for, and its signers read them."""

from functools import partial
from http import HTTPStatus

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse

from governance.admin.base import form_view, get_blocking_errors, read_only_view, render_admin, run_action
from governance.admin.decisions.conditions import presenters
from governance.admin.decisions.conditions.forms import SendChangesForm
from governance.decisions import text_changes
from governance.decisions.actions import amend, send_changes
from governance.documents import amendments, draft_diff
from governance.exports import text_changes as text_changes_export
from governance.models import Decision, Edition, Person, Pin
from governance.redaction import permissions as redaction_permissions
from signpost.exports.responses import file_response


@form_view
def changes(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    decision = _get_decision(pk)
    edition = get_object_or_404(Edition, pins=decision.pin_id)
    edition_url = reverse("governance_admin:edition", args=[edition.pk])
    conditions = text_changes.list_open(decision)
    if not conditions:
        return redirect(edition_url)
    is_post = request.method == "POST"
    form = SendChangesForm(request.POST if is_post else None, about=decision)
    if by and form.is_valid():
        send = partial(send_changes.send_for_sign_off, decision=decision, by=by, **form.cleaned_data)
        if run_action(request, "Sent for checking.", send):
            return redirect("governance_admin:decision-changes", pk)
    may_edit = (
        by is not None
        and not amend.validate_lead_officer(edition, by)
        and redaction_permissions.can_read_draft(edition, request.user)
        and amendments.find_decision_awaiting_changes(edition) is not None
    )
    has_draft = may_edit and text_changes.has_unsent_changes(decision)
    sent = _get_sent_version(decision)
    return render_admin(
        request,
        "decisions/changes",
        "Make the changes" if has_draft else "Changes to check",
        (str(edition), edition_url),
        status=HTTPStatus.UNPROCESSABLE_ENTITY if is_post else HTTPStatus.OK,
        decision=decision,
        edition=edition,
        steps=[presenters.get_next_step(condition, by) for condition in conditions],
        sent=sent,
        may_edit=may_edit,
        has_draft=has_draft,
        difference=text_changes.compare(decision, draft_diff.preview_snapshot(edition) if has_draft else sent),
        form=form,
        blocking_errors=get_blocking_errors(send_changes.validate_send, decision=decision, by=by) if has_draft else [],
    )


@read_only_view
def download_changes(request: HttpRequest, pk: int) -> HttpResponse:
    decision = _get_decision(pk)
    sent = _get_sent_version(decision)
    if sent is None:
        raise Http404
    return file_response(request, text_changes_export.build_outline(decision, sent), "docx")


def _get_decision(pk: int) -> Decision:
    return get_object_or_404(Decision.objects.filter(pin__isnull=False).select_related("pin", "body"), pk=pk)


def _get_sent_version(decision: Decision) -> Pin | None:
    return next(filter(None, map(text_changes.get_sent_version, text_changes.list_open(decision))), None)
