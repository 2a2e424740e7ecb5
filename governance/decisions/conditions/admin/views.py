"""The page on which the lead officer sends the changes that a decision asks for, and its signers read them."""

from functools import cached_property
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse

from governance.core.permissions import validate_document_lead
from governance.core.redaction import permissions as redaction_permissions
from governance.decisions.conditions import exports as text_changes_export
from governance.decisions.conditions import text_changes
from governance.decisions.conditions.actions import send_changes
from governance.decisions.conditions.admin import presenters
from governance.decisions.conditions.admin.forms import SendChangesForm
from governance.documents import amendments, draft_diff
from governance.models import Decision, Edition, Pin
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import read_only_view
from signpost.exports.responses import file_response
from signpost.screens.action_view import Crumb


class ChangesView(GovernanceActionView):
    form_class = SendChangesForm
    action = staticmethod(send_changes.send_for_sign_off)
    validator = staticmethod(send_changes.validate_send)
    template_name = "governance/admin/decisions/conditions/changes.html"
    success_message = "Sent for checking."

    def get_object(self) -> Decision:
        return _get_decision(self.kwargs["pk"])

    @cached_property
    def edition(self) -> Edition:
        return get_object_or_404(Edition, pins=self.object.pin_id)

    @cached_property
    def may_edit(self) -> bool:
        return (
            self.by is not None
            and not validate_document_lead(self.edition.document, self.by)
            and redaction_permissions.can_read_draft(self.edition, self.request.user)
            and amendments.find_decision_awaiting_changes(self.edition) is not None
        )

    @cached_property
    def has_draft(self) -> bool:
        return self.may_edit and text_changes.has_unsent_changes(self.object)

    def get(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_edition() or super().get(*args, **kwargs)

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_edition() or super().post(*args, **kwargs)

    def _go_to_edition(self) -> HttpResponse | None:
        """Leave the page once there are no changes to make or check."""
        return None if text_changes.list_open(self.object) else redirect("governance_admin:edition", self.edition.pk)

    def get_page_title(self) -> str:
        return "Make the changes" if self.has_draft else "Changes to check"

    def get_crumbs(self) -> list[Crumb]:
        return [(str(self.edition), reverse("governance_admin:edition", args=[self.edition.pk]))]

    def get_success_url(self) -> str:
        return self.request.path

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        decision = self.object
        sent = _get_sent_version(decision)
        shown = draft_diff.preview_snapshot(self.edition) if self.has_draft else sent
        return super().get_context_data(
            decision=decision,
            edition=self.edition,
            steps=[presenters.get_next_step(condition, self.by) for condition in text_changes.list_open(decision)],
            sent=sent,
            may_edit=self.may_edit,
            has_draft=self.has_draft,
            difference=text_changes.compare(decision, shown),
            **kwargs,
        )


@read_only_view
def download_changes(request: HttpRequest, pk: int) -> HttpResponse:
    decision = _get_decision(pk)
    sent = _get_sent_version(decision)
    if sent is None:
        raise Http404
    return file_response(request, text_changes_export.build_outline(decision, sent), "docx")


def _get_decision(pk: int) -> Decision:
    return get_object_or_404(Decision.records.filter(pin__isnull=False).select_related("pin", "body"), pk=pk)


def _get_sent_version(decision: Decision) -> Pin | None:
    return next(filter(None, map(text_changes.get_sent_version, text_changes.list_open(decision))), None)
