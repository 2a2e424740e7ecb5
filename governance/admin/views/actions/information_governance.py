"""Information governance actions: redaction, erasure, rectification, retention and legal holds."""

from typing import Any

from governance.admin.forms import data_protection as erasure_forms
from governance.admin.forms import withholding as forms
from governance.admin.forms.base import ReasonForm
from governance.admin.views.actions.base import GovernanceAction
from governance.data_protection.actions import dispose, erase, rectify
from governance.models import Person
from governance.redaction import actions as redaction_actions


def _reason_kwargs(data: dict[str, Any], by: Person) -> dict[str, Any]:
    return {"why": data["reason"]}


# Actions for every record that the public can read.
REDACTABLE = {
    "withhold": GovernanceAction(
        "Redact from public view",
        "Redacted from public view. If a board report on an agenda quotes this, it is withheld too. "
        "Ask the clerk to replace it.",
        redaction_actions.withhold,
        "subject",
        redaction_actions.validate_withholding,
        form=forms.WithholdForm,
    ),
}

WITHHOLDING = {
    "lift": GovernanceAction(
        "Lift redaction",
        "Redaction lifted.",
        redaction_actions.lift,
        "withholding",
        redaction_actions.validate_lift,
        form=forms.LiftForm,
        to_kwargs=_reason_kwargs,
    ),
}

# Actions for every record that has free text.
ERASABLE = {
    "erase": GovernanceAction(
        "Request erasure",
        "Erasure requested. A second officer must approve it.",
        erase.request_erasure,
        "subject",
        erase.validate_erasure_request,
        form=erasure_forms.EraseForm,
    ),
    "hold": GovernanceAction(
        "Place legal hold",
        "Legal hold placed.",
        dispose.place_hold,
        "subject",
        dispose.validate_hold,
        form=erasure_forms.HoldForm,
    ),
}

# Actions for decisions and meetings.
NOTE = {
    "note": GovernanceAction(
        "Add rectification note",
        "Note added to: {about}.",
        rectify.add_note,
        "about",
        rectify.validate_note,
        form=erasure_forms.NoteForm,
    ),
}

ERASURE = {
    "approve": GovernanceAction(
        "Approve and erase permanently",
        "Erased permanently.",
        erase.approve_erasure,
        "request",
        erase.validate_erasure_approval,
        form=erasure_forms.ApproveErasureForm,
        to_kwargs=lambda data, by: {},
    ),
    "refuse": GovernanceAction(
        "Refuse erasure",
        "Erasure refused.",
        erase.refuse_erasure,
        "request",
        erase.validate_erasure_refusal,
        form=ReasonForm,
        to_kwargs=_reason_kwargs,
    ),
}

RETENTION_RULE = {
    "change": GovernanceAction(
        "Change retention period",
        "Retention period changed: {about}.",
        dispose.change_rule,
        "retention_rule",
        dispose.validate_rule_change,
        form=erasure_forms.RuleForm,
    ),
}

HOLD = {
    "extend": GovernanceAction(
        "Extend legal hold",
        "Legal hold extended.",
        dispose.extend_hold,
        "placed",
        dispose.validate_hold_change,
        form=erasure_forms.ExtendHoldForm,
        to_kwargs=lambda data, by: {"why": data["reason"], "until": data["until"]},
    ),
    "lift": GovernanceAction(
        "Lift legal hold",
        "Legal hold lifted.",
        dispose.lift_hold,
        "placed",
        dispose.validate_hold_change,
        form=ReasonForm,
        to_kwargs=_reason_kwargs,
    ),
}
