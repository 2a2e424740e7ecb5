"""The pages on which a lead officer sends a correction to an approved text, and another officer checks it."""

from functools import partial
from typing import Any, cast

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect

from governance.admin.base import action_view, form_view, get_blocking_errors, run_action
from governance.admin.base_forms import BaseActionForm, correction_reason_field
from governance.admin.documents.views import get_edition, get_edition_crumbs
from governance.admin.fields import textarea
from governance.admin.form_pages import post_data, process_form
from governance.admin.hidden_content import DraftAttachmentsMixin
from governance.admin.record_urls import get_detail_url
from governance.documents import draft_diff, text_diff
from governance.files import snapshot_html
from governance.models import Edition, Person, Pin, TextCorrection
from governance.redaction.permissions import can_read_draft
from governance.text_corrections import actions, permissions, preview, selectors


class SendCorrectionForm(DraftAttachmentsMixin, BaseActionForm):
    reason = correction_reason_field()

    def configure(self, about: Edition) -> None:
        self.ask_about_attachments(about)


class CheckCorrectionForm(forms.Form):
    is_meaning_unchanged = forms.BooleanField(required=False, label="I confirm that the meaning is unchanged")
    reason = forms.CharField(required=False, widget=textarea(2), label="Reason for returning it")


@form_view
def correct(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Show the edits to an approved text, and send them to be checked."""
    edition = get_edition(pk)
    _require_access(request, edition)
    current = actions.find_correctable_text(edition)
    draft = preview.preview_correction(current) if current else None
    earlier = selectors.find_open(edition)
    initial = {"reason": earlier.reason} if earlier else {}
    # With no page there is no text to edit, so a POST gets the blocking error instead of the form.
    data = post_data(request) if edition.page_id else None
    return process_form(
        request,
        SendCorrectionForm(data, about=edition, initial=initial),
        partial(actions.send_correction, edition=edition, by=cast(Person, by)),  # None is a blocking error
        title="Correct the text",
        crumbs=get_edition_crumbs(edition),
        blocking_errors=get_blocking_errors(actions.validate_send, by=by, edition=edition),
        success="Correction sent. The text will change once another officer accepts it.",
        next_url=get_detail_url,
        template="documents/correct",
        edition=edition,
        correction=earlier,
        has_unsent_edits=earlier and not draft_diff.matches_draft(earlier.pin),
        **_compare(current, draft),
    )


@form_view
def check(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Show a correction as it was sent, and accept or return it."""
    correction = get_object_or_404(TextCorrection, pk=pk)
    pin = correction.pin
    _require_access(request, pin.edition)
    is_return = "return" in request.POST

    def run(*, is_meaning_unchanged: bool, reason: str) -> None:
        assert by is not None  # `form_view` refuses a POST without a person
        if is_return:
            actions.return_correction(correction=correction, reason=reason, by=by)
        else:
            actions.accept_correction(correction=correction, is_meaning_unchanged=is_meaning_unchanged, by=by)

    return process_form(
        request,
        CheckCorrectionForm(post_data(request)),
        run,
        title=str(correction),
        crumbs=get_edition_crumbs(pin.edition),
        blocking_errors=get_blocking_errors(actions.validate_check, by=by, correction=correction),
        success="Correction returned to the lead officer." if is_return else "Correction accepted.",
        template="documents/correction",
        correction=correction,
        latest=selectors.find_open(pin.edition),
        checkers=permissions.list_checkers(pin),
        files=snapshot_html.list_attachments(pin),
        may_withdraw=not get_blocking_errors(actions.validate_withdrawal, by=by, correction=correction),
        **_compare(pin.amends, pin),
    )


@action_view
def withdraw(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    correction = get_object_or_404(TextCorrection, pk=pk)
    success = "Correction withdrawn. You can discard your edits or send them again."
    run_action(request, success, partial(actions.withdraw_correction, correction=correction, by=by))
    return redirect("governance_admin:edition-correct", correction.pin.edition_id)


@action_view
def discard_edits(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    edition = get_edition(pk)
    run_action(request, "Edits discarded.", partial(actions.discard_edits, edition=edition, by=by))
    return redirect(get_detail_url(edition))


def _require_access(request: HttpRequest, edition: Edition) -> None:
    if not can_read_draft(edition, request.user):
        raise PermissionDenied


def _compare(before: Pin | None, after: Pin | None) -> dict[str, Any]:
    if before is None or after is None:
        return {}
    return {"difference": text_diff.between(before, after)}
