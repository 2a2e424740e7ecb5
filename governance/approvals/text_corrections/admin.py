"""The pages on which a lead officer sends a correction to an approved text, and another officer checks it."""

from functools import partial
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect

from governance.approvals.text_corrections import actions, permissions
from governance.core.files import snapshot_html
from governance.core.redaction.permissions import can_read_draft
from governance.documents import corrections, draft_diff, text_diff
from governance.documents.admin.hidden_content import DraftAttachmentsMixin
from governance.documents.admin.views import get_edition, get_edition_crumbs
from governance.models import Edition, Person, Pin, TextCorrection
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import action_view, get_blocking_errors, run_action
from governance.ui.base_forms import BaseActionForm, correction_reason_field
from governance.ui.fields import textarea
from governance.ui.record_urls import get_detail_url
from signpost.screens.action_view import Crumb


class SendCorrectionForm(DraftAttachmentsMixin, BaseActionForm):
    reason = correction_reason_field()

    def configure(self, about: Edition) -> None:
        self.ask_about_attachments(about)


class CheckCorrectionForm(forms.Form):
    is_meaning_unchanged = forms.BooleanField(required=False, label="I confirm that the meaning is unchanged")
    reason = forms.CharField(required=False, widget=textarea(2), label="Reason for returning it")


class CorrectView(GovernanceActionView):
    """Show the edits to an approved text, and send them to be checked."""

    form_class = SendCorrectionForm
    action = staticmethod(actions.send_correction)
    validator = staticmethod(actions.validate_send)
    template_name = "governance/admin/approvals/text_corrections/correct.html"
    page_title = "Correct the text"
    success_message = "Correction sent. The text will change once another officer accepts it."

    def get_object(self) -> Edition:
        edition = get_edition(self.kwargs["pk"])
        _require_access(self.request, edition)
        return edition

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.object.page_id is None:
            # There is no text to edit, so show the blocking error instead of the form.
            return self.render_to_response(self.get_context_data(form=SendCorrectionForm(about=self.object)))
        return super().post(*args, **kwargs)

    def get_initial(self) -> dict[str, Any]:
        earlier = corrections.find_open(self.object)
        return {"reason": earlier.reason} if earlier else {}

    def get_crumbs(self) -> list[Crumb]:
        return get_edition_crumbs(self.object)

    def get_success_url(self) -> str:
        return get_detail_url(self.result)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        current = actions.find_correctable_text(self.object)
        draft = actions.preview_correction(current) if current else None
        earlier = corrections.find_open(self.object)
        return super().get_context_data(
            edition=self.object,
            correction=earlier,
            has_unsent_edits=earlier and not draft_diff.matches_draft(earlier.pin),
            **_compare(current, draft),
            **kwargs,
        )


class CheckView(GovernanceActionView):
    """Show a correction as it was sent, and accept or return it."""

    subject = "correction"
    form_class = CheckCorrectionForm
    validator = staticmethod(actions.validate_check)
    template_name = "governance/admin/approvals/text_corrections/correction.html"
    page_title = "{object}"

    def get_object(self) -> TextCorrection:
        correction = get_object_or_404(TextCorrection, pk=self.kwargs["pk"])
        _require_access(self.request, correction.pin.edition)
        return correction

    def run(self, **values: Any) -> None:
        if "return" in self.request.POST:
            actions.return_correction(reason=values["reason"], **self.get_arguments())
        else:
            actions.accept_correction(is_meaning_unchanged=values["is_meaning_unchanged"], **self.get_arguments())

    def get_crumbs(self) -> list[Crumb]:
        return get_edition_crumbs(self.object.pin.edition)

    def get_success_message(self) -> str:
        return "Correction returned to the lead officer." if "return" in self.request.POST else "Correction accepted."

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        pin = self.object.pin
        return super().get_context_data(
            correction=self.object,
            latest=corrections.find_open(pin.edition),
            checkers=permissions.list_checkers(pin),
            files=snapshot_html.list_attachments(pin),
            may_withdraw=not get_blocking_errors(actions.validate_withdrawal, by=self.by, correction=self.object),
            **_compare(pin.amends, pin),
            **kwargs,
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
