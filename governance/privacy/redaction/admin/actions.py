"""Admin actions for redacting a record and lifting a redaction."""

from governance.core.redaction import actions as redaction_actions
from governance.models.hiding.kinds import KINDS
from governance.privacy.redaction.admin.forms import LiftForm, WithholdForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.buttons.registry import MODELS


class RedactView(RecordActionView):
    is_urgent = True
    page_title = "Redact from public view"
    form_class = WithholdForm
    action = staticmethod(redaction_actions.withhold)
    validator = staticmethod(redaction_actions.validate_withholding)
    subject = "subject"
    success_message = (
        "Redacted from public view. If a board report on an agenda quotes this, it is withheld too. "
        "Ask the clerk to replace it."
    )

    def is_listed(self) -> bool:
        return self.by is not None and not redaction_actions.validate_monitoring_officer(self.by)


class LiftRedactionView(RecordActionView):
    page_title = "Lift redaction"
    form_class = LiftForm
    action = staticmethod(redaction_actions.lift)
    validator = staticmethod(redaction_actions.validate_lift)
    success_message = "Redaction lifted."


ACTIONS: Actions = {"withholding": {"lift": LiftRedactionView}}
# Actions for every record that the public can read.
COMMON_ACTIONS: Actions = {
    kind: {"withhold": RedactView} for kind, model in MODELS.items() if KINDS[str(model._meta.model_name)].is_redactable
}
