"""Information governance actions: redaction, erasure, rectification, retention and legal holds."""

from typing import Any

from governance.admin.forms import data_protection as erasing_forms
from governance.admin.forms import withholding as forms
from governance.admin.forms.base import WhyForm
from governance.admin.views.actions.base import GovernanceAction
from governance.data_protection.actions import dispose, erase, rectify
from governance.models import Person
from governance.redaction import actions as redaction_actions


def _why(typed: dict[str, Any], by: Person) -> dict[str, Any]:
    return {"why": typed["reason"]}


# To every part of the record that the public reads.
PUBLIC_PART = {
    "withhold": GovernanceAction(
        "Redact from public view",
        "Redacted from public view.",
        redaction_actions.withhold,
        "subject",
        redaction_actions.refusals,
        form=forms.WithholdForm,
    ),
}

WITHHOLDING = {
    "lift": GovernanceAction(
        "Lift redaction",
        "Redaction lifted.",
        redaction_actions.lift,
        "withholding",
        redaction_actions.refusals_to_lift,
        form=forms.LiftForm,
        reads=_why,
    ),
}

# To every part of the record that holds words.
WORDS = {
    "erase": GovernanceAction(
        "Request erasure",
        "Erasure requested. A second officer must approve it.",
        erase.ask_erasure,
        "subject",
        erase.refusals,
        form=erasing_forms.EraseForm,
    ),
    "hold": GovernanceAction(
        "Place legal hold",
        "Legal hold placed.",
        dispose.hold,
        "subject",
        dispose.refusals_to_hold,
        form=erasing_forms.HoldForm,
    ),
}

# To a decision and to what is recorded of a meeting.
NOTE = {
    "note": GovernanceAction(
        "Add rectification note",
        "Note added to: {about}.",
        rectify.add_note,
        "about",
        rectify.refusals,
        form=erasing_forms.NoteForm,
    ),
}

ERASURE = {
    "agree": GovernanceAction(
        "Approve and erase permanently",
        "Erased permanently.",
        erase.agree_erasure,
        "request",
        erase.refusals_to_agree,
        form=erasing_forms.AgreeForm,
        reads=lambda typed, by: {},
    ),
    "refuse": GovernanceAction(
        "Refuse erasure",
        "Erasure refused.",
        erase.refuse_erasure,
        "request",
        erase.refusals_to_refuse,
        form=WhyForm,
        reads=_why,
    ),
}

RETENTION_RULE = {
    "change": GovernanceAction(
        "Change retention period",
        "Retention period changed: {about}.",
        dispose.change_rule,
        "retention_rule",
        dispose.refusals_to_change_rule,
        form=erasing_forms.RuleForm,
    ),
}

HOLD = {
    "keep": GovernanceAction(
        "Extend legal hold",
        "Legal hold extended.",
        dispose.keep_hold,
        "placed",
        dispose.refusals_to_lift,
        form=erasing_forms.KeepHoldForm,
        reads=lambda typed, by: {"why": typed["reason"], "until": typed["until"]},
    ),
    "lift": GovernanceAction(
        "Lift legal hold",
        "Legal hold lifted.",
        dispose.lift_hold,
        "placed",
        dispose.refusals_to_lift,
        form=WhyForm,
        reads=_why,
    ),
}
