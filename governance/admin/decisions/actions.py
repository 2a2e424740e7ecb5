"""Admin actions for decisions."""

from typing import Any

from governance.admin.action_views.base import GovernanceAction, store_uploads
from governance.admin.decisions.correction_forms import CorrectDecisionForm
from governance.admin.decisions.forms import (
    WRITTEN_VOTE_FIELDS,
    ApproveOverrideForm,
    BetweenMeetingsForm,
    ConfirmForm,
    CorrectImportedDecisionForm,
    LinkForm,
    LockVersionForm,
    MakePublicForm,
    OverrideForm,
    ReplyForm,
    RerecordCorrectionForm,
    SheetForm,
    VoidDecisionForm,
)
from governance.admin.external.forms import PublishForm
from governance.admin.meetings.agenda.decision_forms import FormalitiesForm
from governance.decisions.actions import amend, confirm, correct, delegated, duty_overrides, publish, queries
from governance.imports.actions import historic
from governance.meetings.actions import private_session
from governance.meetings.actions.base import run_elsewhere_error
from governance.models import Body, Person
from governance.rules import effective_dates
from governance.rules.types import Formalities, Mandate, Privacy, Resolution, Votes
from governance.states import ConditionState


def _between_meetings_kwargs(data: dict[str, Any], by: Person) -> dict[str, Any]:
    mandate_fields = ("basis", "decided_by", "authorised_by", "clause")
    mandate = Mandate(**{name: data.pop(name) for name in mandate_fields})
    privacy = Privacy(**{name: data.pop(name) for name in ("access", "exempt_paragraph", "closed_reason")})
    about: dict[str, Any] = {name: data.pop(name) for name in ("submission", "title") if name in data}
    formal = Formalities(**{name: data.pop(name) for name in FormalitiesForm.base_fields if name in data})
    votes = Votes(**{name: data.pop(name) for name in WRITTEN_VOTE_FIELDS if name in data})
    resolution = Resolution(formalities=formal, votes=votes, **data)
    return {**about, "mandate": mandate, "privacy": privacy, "resolution": resolution}


def _validate_between_meetings(*, body: Body, by: Person) -> list[str]:
    if body.is_recorded_elsewhere:
        return [run_elsewhere_error(body)]
    return delegated.validate_delegated_decision(body=body, by=by)


DECISION = {
    "confirm": GovernanceAction(
        "Confirm decision",
        "Confirmed: {about}.",
        confirm.confirm_decision,
        "decision",
        confirm.validate_confirmation,
        form=ConfirmForm,
    ),
    "correct-record": GovernanceAction(
        "Correct",
        "Correction saved.",
        correct.correct_decision,
        "decision",
        correct.validate_correct_decision,
        form=CorrectDecisionForm,
        opens_result=True,
    ),
    "reply": GovernanceAction(
        "Reply to query",
        "Reply sent.",
        queries.reply_to_queries,
        "decision",
        queries.validate_reply,
        form=ReplyForm,
        button="Send reply",
    ),
    "void": GovernanceAction(
        "Void decision",
        "Voided as entered by mistake: {about}.",
        delegated.void_decision,
        "replaces",
        delegated.validate_void,
        form=VoidDecisionForm,
    ),
    "edit": GovernanceAction(
        "Correct",
        "Correction saved.",
        historic.correct_imported_decision,
        "decision",
        historic.validate_correct_imported_decision,
        form=CorrectImportedDecisionForm,
        opens_result=True,
    ),
    "publish": GovernanceAction(
        "Start call-in period",
        "Call-in period started: {about}.",
        publish.publish_notice,
        "decision",
        publish.validate_publication,
        form=PublishForm,
        is_listed=lambda decision: not effective_dates.validate_can_be_called_in(decision),
    ),
    "send-link": GovernanceAction(
        "Send confirmation link to chair",
        "Link sent to the chair.",
        confirm.send_link,
        "decision",
        confirm.validate_send_link,
        form=LinkForm,
    ),
    "confirm-from-sheet": GovernanceAction(
        "Confirm from the signed sheet",
        "Confirmed from the signed sheet: {about}.",
        confirm.confirm_against_sheet,
        "decision",
        confirm.validate_sheet_confirmation,
        form=SheetForm,
        to_kwargs=store_uploads,
    ),
    "amend": GovernanceAction(
        "Lock version amended for a condition",
        "Version locked: {about}.",
        amend.amend_under,
        "decision",
        amend.validate_amendment_under,
        form=LockVersionForm,
        is_listed=lambda decision: decision.conditions.filter(state=ConditionState.OPEN, changes_text=False).exists(),
    ),
    "re-record-correction": GovernanceAction(
        "Correct",
        "Correction saved.",
        amend.rerecord_correction,
        "replaces",
        amend.validate_rerecord_correction,
        form=RerecordCorrectionForm,
    ),
    "make-public": GovernanceAction(
        "Make public",
        "Made public: {about}.",
        private_session.make_decision_public,
        "decision",
        private_session.validate_make_decision_public,
        form=MakePublicForm,
    ),
}

ITEM = {
    "amend": GovernanceAction(
        "Lock version amended at the meeting",
        "Version locked: {about}.",
        amend.amend_in_meeting,
        "agenda_item",
        amend.validate_meeting_amendment,
        form=LockVersionForm,
    ),
    "override": GovernanceAction(
        "Request a separation of duties exception",
        "Exception requested: {about}.",
        duty_overrides.propose_override,
        "agenda_item",
        duty_overrides.validate_proposal,
        form=OverrideForm,
    ),
    "approve-override": GovernanceAction(
        "Approve a separation of duties exception",
        "Exception approved: {about}.",
        duty_overrides.agree_override,
        "agenda_item",
        duty_overrides.validate_approval,
        form=ApproveOverrideForm,
    ),
}

BODY = {
    "decide": GovernanceAction(
        "Record a decision between meetings",
        "Decision recorded for the {about}.",
        delegated.decide_outside_a_meeting,
        "body",
        _validate_between_meetings,
        form=BetweenMeetingsForm,
        to_kwargs=_between_meetings_kwargs,
    ),
}

ACTIONS = {"decision": DECISION, "item": ITEM, "body": BODY}
