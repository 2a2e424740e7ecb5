"""Admin actions for subject access, erasure, rectification, retention and legal holds."""

from typing import Any

from django.utils import timezone

from governance.core.permissions import INFORMATION_POSTS, holds
from governance.models import ErasureRequest, LegalHold, RetentionRule, Withholding
from governance.privacy.actions import dispose, erase, rectify
from governance.privacy.admin.forms import ApproveErasureForm, EraseForm, ExtendHoldForm, HoldForm, NoteForm, RuleForm
from governance.ui.base_forms import ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.buttons.registry import MODELS


class _OfficerActionView(RecordActionView):
    """Every record has these actions, so the record is checked only for someone who could use them."""

    def is_listed(self) -> bool:
        today = timezone.localdate()
        return self.by is not None and any(holds(self.by, post=post, body=None, on=today) for post in INFORMATION_POSTS)


class RequestErasureView(_OfficerActionView):
    page_title = "Request erasure"
    form_class = EraseForm
    action = staticmethod(erase.request_erasure)
    validator = staticmethod(erase.validate_erasure_request)
    subject = "subject"
    success_message = "Erasure requested. A second officer must approve it."


class PlaceHoldView(_OfficerActionView):
    is_urgent = True
    page_title = "Place legal hold"
    form_class = HoldForm
    action = staticmethod(dispose.place_hold)
    validator = staticmethod(dispose.validate_hold)
    subject = "subject"
    success_message = "Legal hold placed."


class AddNoteView(RecordActionView):
    page_title = "Add rectification note"
    form_class = NoteForm
    action = staticmethod(rectify.add_note)
    validator = staticmethod(rectify.validate_note)
    subject = "about"
    success_message = "Note added to: {object}."


class ApproveErasureView(RecordActionView):
    page_title = "Approve and erase permanently"
    form_class = ApproveErasureForm
    action = staticmethod(erase.approve_erasure)
    validator = staticmethod(erase.validate_erasure_approval)
    subject = "request"
    success_message = "Erased permanently."

    def run(self, **values: Any) -> Any:
        return super().run(leave=values.get("leave", ()), mentions=values.get("mentions", ()))


class RefuseErasureView(RecordActionView):
    page_title = "Refuse erasure"
    form_class = ReasonForm
    action = staticmethod(erase.refuse_erasure)
    validator = staticmethod(erase.validate_erasure_refusal)
    subject = "request"
    success_message = "Erasure refused."


class ChangeRuleView(RecordActionView):
    page_title = "Change retention period"
    form_class = RuleForm
    action = staticmethod(dispose.change_rule)
    validator = staticmethod(dispose.validate_rule_change)
    subject = "retention_rule"
    success_message = "Retention period changed: {object}."


class ExtendHoldView(RecordActionView):
    page_title = "Extend legal hold"
    form_class = ExtendHoldForm
    action = staticmethod(dispose.extend_hold)
    validator = staticmethod(dispose.validate_hold_change)
    subject = "placed"
    success_message = "Legal hold extended."


class LiftHoldView(RecordActionView):
    page_title = "Lift legal hold"
    form_class = ReasonForm
    action = staticmethod(dispose.lift_hold)
    validator = staticmethod(dispose.validate_hold_change)
    subject = "placed"
    success_message = "Legal hold lifted."


ACTIONS: Actions = {
    "decision": {"note": AddNoteView},
    "meeting": {"note": AddNoteView},
    "erasure": {"approve": ApproveErasureView, "refuse": RefuseErasureView},
    "hold": {"extend": ExtendHoldView, "lift": LiftHoldView},
    "retention-rule": {"change": ChangeRuleView},
}
# Actions for every record that has free text.
COMMON_ACTIONS: Actions = {
    kind: {"erase": RequestErasureView, "hold": PlaceHoldView}
    for kind, model in MODELS.items()
    if not issubclass(model, ErasureRequest | LegalHold | RetentionRule | Withholding)
}
