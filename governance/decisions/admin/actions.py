"""Admin actions for decisions."""

from typing import Any

from governance.decisions.actions import amend, confirm, delegated, duty_overrides, publish, queries
from governance.decisions.admin.correction import CorrectDecisionView
from governance.decisions.admin.external import PublishForm
from governance.decisions.admin.forms import (
    ApproveOverrideForm,
    BetweenMeetingsForm,
    ConfirmForm,
    LinkForm,
    LockVersionForm,
    MakePublicForm,
    OverrideForm,
    ReplyForm,
    SheetForm,
)
from governance.meetings.actions import private_session
from governance.meetings.actions.base import run_elsewhere_error
from governance.rules import effective_dates
from governance.rules.types import Formalities, Mandate, Privacy, Resolution, Votes, pop_fields
from governance.states import ConditionState
from governance.ui.buttons.base import Actions, RecordActionView


class ConfirmDecisionView(RecordActionView):
    page_title = "Confirm decision"
    form_class = ConfirmForm
    action = staticmethod(confirm.confirm_decision)
    validator = staticmethod(confirm.validate_confirmation)
    success_message = "Confirmed: {object}."


class ReplyToQueriesView(RecordActionView):
    page_title = "Reply to query"
    button = "Send reply"
    form_class = ReplyForm
    action = staticmethod(queries.reply_to_queries)
    validator = staticmethod(queries.validate_reply)
    success_message = "Reply sent."


class PublishNoticeView(RecordActionView):
    page_title = "Start call-in period"
    form_class = PublishForm
    action = staticmethod(publish.publish_notice)
    validator = staticmethod(publish.validate_publication)
    success_message = "Call-in period started: {object}."

    def is_listed(self) -> bool:
        return not effective_dates.validate_can_be_called_in(self.object)


class SendLinkView(RecordActionView):
    page_title = "Send confirmation link to chair"
    form_class = LinkForm
    action = staticmethod(confirm.send_link)
    validator = staticmethod(confirm.validate_send_link)
    success_message = "Link sent to the chair."


class ConfirmAgainstSheetView(RecordActionView):
    page_title = "Confirm from the signed sheet"
    form_class = SheetForm
    action = staticmethod(confirm.confirm_against_sheet)
    validator = staticmethod(confirm.validate_sheet_confirmation)
    success_message = "Confirmed from the signed sheet: {object}."


class AmendForConditionView(RecordActionView):
    page_title = "Lock version amended for a condition"
    form_class = LockVersionForm
    action = staticmethod(amend.amend_under)
    validator = staticmethod(amend.validate_amendment_under)
    success_message = "Version locked: {object}."

    def is_listed(self) -> bool:
        return self.object.conditions.filter(state=ConditionState.OPEN, changes_text=False).exists()


class MakeDecisionPublicView(RecordActionView):
    page_title = "Make public"
    form_class = MakePublicForm
    action = staticmethod(private_session.make_decision_public)
    validator = staticmethod(private_session.validate_make_decision_public)
    success_message = "Made public: {object}."


class AmendInMeetingView(RecordActionView):
    page_title = "Lock version amended at the meeting"
    form_class = LockVersionForm
    action = staticmethod(amend.amend_in_meeting)
    validator = staticmethod(amend.validate_meeting_amendment)
    subject = "agenda_item"
    success_message = "Version locked: {object}."


class ProposeOverrideView(RecordActionView):
    page_title = "Request a separation of duties exception"
    form_class = OverrideForm
    action = staticmethod(duty_overrides.propose_override)
    validator = staticmethod(duty_overrides.validate_proposal)
    subject = "agenda_item"
    success_message = "Exception requested: {object}."


class AgreeOverrideView(RecordActionView):
    page_title = "Approve a separation of duties exception"
    form_class = ApproveOverrideForm
    action = staticmethod(duty_overrides.agree_override)
    validator = staticmethod(duty_overrides.validate_approval)
    subject = "agenda_item"
    success_message = "Exception approved: {object}."


class DecideBetweenMeetingsView(RecordActionView):
    page_title = "Record a decision between meetings"
    form_class = BetweenMeetingsForm
    action = staticmethod(delegated.decide_outside_a_meeting)
    validator = staticmethod(delegated.validate_delegated_decision)
    success_message = "Decision recorded for the {object}."

    def get_blocking_errors(self) -> list[str]:
        if self.object.is_recorded_elsewhere:
            return [run_elsewhere_error(self.object)]
        return super().get_blocking_errors()

    def run(self, **values: Any) -> Any:
        mandate = Mandate(**pop_fields(Mandate, values))
        privacy = Privacy(**pop_fields(Privacy, values))
        formalities = Formalities(**pop_fields(Formalities, values))
        votes = Votes(**pop_fields(Votes, values))
        resolution = Resolution(formalities=formalities, votes=votes, **pop_fields(Resolution, values))
        return super().run(mandate=mandate, privacy=privacy, resolution=resolution, **values)


ACTIONS: Actions = {
    "decision": {
        "confirm": ConfirmDecisionView,
        "correct-record": CorrectDecisionView,
        "reply": ReplyToQueriesView,
        "publish": PublishNoticeView,
        "send-link": SendLinkView,
        "confirm-from-sheet": ConfirmAgainstSheetView,
        "amend": AmendForConditionView,
        "make-public": MakeDecisionPublicView,
    },
    "item": {"amend": AmendInMeetingView, "override": ProposeOverrideView, "approve-override": AgreeOverrideView},
    "body": {"decide": DecideBetweenMeetingsView},
}
