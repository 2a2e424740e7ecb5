"""Admin actions for a document that is already in force."""

from typing import Any

from django.forms import model_to_dict

from governance.approvals.prior_approvals import actions, selectors
from governance.approvals.prior_approvals.admin.forms import AcceptForm, CorrectForm, WithdrawForm
from governance.ui.base_forms import ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.record_urls import get_detail_url


class AcceptDocumentView(RecordActionView):
    page_title = "Accept and publish"
    form_class = AcceptForm
    action = staticmethod(actions.accept_document)
    validator = staticmethod(actions.validate_accept)
    subject = "approval"
    success_message = "Published: {object}."

    def get_also_shown(self) -> dict[str, Any]:
        rows = [row for action in selectors.list_draft_actions(self.object) for row in (action.priority, action)]
        return super().get_also_shown() | {"the plan’s actions": [list(model_to_dict(row).values()) for row in rows]}

    def run(self, **values: Any) -> Any:
        """The form has only ticks, which are not stored."""
        return super().run()


class ReturnDocumentView(RecordActionView):
    page_title = "Return to the lead officer"
    form_class = ReasonForm
    action = staticmethod(actions.return_document)
    validator = staticmethod(actions.validate_return)
    subject = "approval"
    success_message = "Returned: {object}."


class CorrectDocumentView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectForm
    action = staticmethod(actions.correct_document)
    validator = staticmethod(actions.validate_correct)
    subject = "approval"
    success_message = "Correction sent for checking."

    def get_success_url(self) -> str:
        return get_detail_url(self.result)


class WithdrawDocumentView(RecordActionView):
    page_title = "Withdraw"
    form_class = WithdrawForm
    action = staticmethod(actions.withdraw_document)
    validator = staticmethod(actions.validate_withdraw)
    subject = "approval"
    success_message = "Withdrawn: {object}."


ACTIONS: Actions = {
    "priorapproval": {
        "accept": AcceptDocumentView,
        "return": ReturnDocumentView,
        "correct": CorrectDocumentView,
        "withdraw": WithdrawDocumentView,
    }
}
