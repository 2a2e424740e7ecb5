"""Admin actions for redacting a record and lifting a redaction."""

from governance.admin.action_views.base import GovernanceAction, pass_reason_as_why
from governance.admin.action_views.registry import MODELS
from governance.admin.redaction.forms import LiftForm, WithholdForm
from governance.models.redaction.kinds import KINDS
from governance.redaction import actions as redaction_actions

# Actions for every record that the public can read.
REDACTABLE = {
    "withhold": GovernanceAction(
        "Redact from public view",
        "Redacted from public view. If a board report on an agenda quotes this, it is withheld too. "
        "Ask the clerk to replace it.",
        redaction_actions.withhold,
        "subject",
        redaction_actions.validate_withholding,
        form=WithholdForm,
    ),
}

WITHHOLDING = {
    "lift": GovernanceAction(
        "Lift redaction",
        "Redaction lifted.",
        redaction_actions.lift,
        "withholding",
        redaction_actions.validate_lift,
        form=LiftForm,
        to_kwargs=pass_reason_as_why,
    ),
}

ACTIONS = {"withholding": WITHHOLDING}
COMMON_ACTIONS = {
    kind: REDACTABLE for kind, model in MODELS.items() if KINDS[str(model._meta.model_name)].is_redactable
}
