"""The actor and evidence for each state transition. The manual's diagrams and table are generated from this."""

from dataclasses import dataclass

from governance.states import CallInState, ConditionState, EditionState, ItemState, MeetingState, SubmissionState

# `*_OWNERS` gives the usual cause of each state. `*_ARROWS` labels the (from, to) changes that have another cause.
EDITION_OWNERS: dict[EditionState, str] = {
    EditionState.DRAFTING: ("the lead officer returns it to draft, or a body refers it back or rescinds its decision"),
    EditionState.IN_GOVERNANCE: "the lead officer submits it",
    EditionState.ADOPTED: "the last body's approval is confirmed, and any condition that must come first is met",
    EditionState.IN_FORCE: "its effective date arrives",
    EditionState.SUPERSEDED: "a later edition comes into force",
    EditionState.LAPSED: "the body rescinds its decision with no successor",
    EditionState.WITHDRAWN: "the lead officer withdraws it, or the body or its chair does once it is on an agenda",
    EditionState.REJECTED: "the body's rejection is confirmed",
    EditionState.DISCARDED: "the lead officer discards a draft that was never submitted or shared",
}

EDITION_ARROWS: dict[tuple[EditionState, EditionState], str] = {
    (EditionState.DRAFTING, EditionState.IN_GOVERNANCE): "the lead officer submits it, or a referral back is corrected",
    (EditionState.DRAFTING, EditionState.WITHDRAWN): "the lead officer withdraws it",
    (EditionState.ADOPTED, EditionState.DRAFTING): "a body rescinds its approval",
    (EditionState.ADOPTED, EditionState.IN_GOVERNANCE): "a call-in refers it back, or an approval is corrected",
    (EditionState.IN_FORCE, EditionState.ADOPTED): "a timely call-in is recorded late, or an approval is corrected",
    # Not in `EDITION_TRANSITIONS`, where it would let `withdraw_edition()` withdraw any edition in force.
    (EditionState.IN_FORCE, EditionState.WITHDRAWN): "the lead officer withdraws a document added as already in force",
    (EditionState.SUPERSEDED, EditionState.IN_FORCE): "its successor is called in or has its approval corrected",
    (EditionState.WITHDRAWN, EditionState.DRAFTING): "only if the body withdrew it, and rescinds that decision",
    (EditionState.WITHDRAWN, EditionState.IN_GOVERNANCE): "only if the body's decision is corrected to another outcome",
    (EditionState.REJECTED, EditionState.DRAFTING): "only if the body rescinds its rejection",
    (EditionState.REJECTED, EditionState.IN_GOVERNANCE): "only if the body's decision is corrected to another outcome",
}

SUBMISSION_OWNERS: dict[SubmissionState, str] = {
    SubmissionState.PROPOSED: "it leaves the agenda without a decision",
    SubmissionState.SCHEDULED: "the clerk adds it to an agenda",
    SubmissionState.PUBLISHED: "the clerk publishes the papers",
    SubmissionState.DECIDED: "the clerk records the decision",
    SubmissionState.WITHDRAWN: "its edition is withdrawn, or returns to draft or to an earlier body",
}

SUBMISSION_ARROWS: dict[tuple[SubmissionState, SubmissionState], str] = {
    (SubmissionState.DECIDED, SubmissionState.PROPOSED): "the outcome, such as a deferral, needs another meeting",
}

MEETING_OWNERS: dict[MeetingState, str] = {
    MeetingState.SCHEDULED: "the clerk schedules it",
    MeetingState.PUBLISHED: "the clerk publishes the papers",
    MeetingState.HELD: "the clerk marks it as held after it starts",
    MeetingState.ADJOURNED: "the clerk adjourns it to another day",
    MeetingState.INQUORATE: "the clerk records it as inquorate",
    MeetingState.POSTPONED: "the clerk sets a new date",
    MeetingState.CANCELLED: "the clerk cancels it",
    MeetingState.DISCARDED: "the clerk discards it as added by accident, or merges it",
    MeetingState.REPORTED: "it is taken from a historical source or the body's own record",
}

MEETING_ARROWS: dict[tuple[MeetingState, MeetingState], str] = {
    (MeetingState.HELD, MeetingState.SCHEDULED): "the clerk undoes marking it as held, with no papers published",
    (MeetingState.HELD, MeetingState.PUBLISHED): "the clerk undoes marking it as held, with its papers published",
}

ITEM_OWNERS: dict[ItemState, str] = {
    ItemState.LISTED: "the clerk adds it to an agenda",
    ItemState.TAKEN_OFF: "the clerk removes it before the papers are published",
}

CONDITION_OWNERS: dict[ConditionState, str] = {
    ConditionState.OPEN: "its sign-off is rescinded, or corrected to not met",
    ConditionState.MET: "the discharging authority (never its owner) signs it off",
    ConditionState.LAPSED: "its decision is rescinded, or replaced by a corrected record",
}

CALL_IN_OWNERS: dict[CallInState, str] = {
    CallInState.RECEIVED: "the clerk records the request",
    CallInState.REFUSED: "the clerk rules it invalid and gives a reason",
    CallInState.ACCEPTED: "the clerk rules it valid, which suspends the decision",
    CallInState.UPHELD: "the meeting upholds the decision, or the clerk closes it without a hearing",
    CallInState.REFERRED_BACK: "the meeting refers the decision back",
    CallInState.TO_COUNCIL: "scrutiny refers the decision to full Council",
}


@dataclass(frozen=True, slots=True)
class Event:
    """A transition, with its actor (`owner`), action function (`writes`), validator (`asks`) and what it records.

    Function paths are relative to `governance.`. An event with no validator follows automatically from another one.
    """

    step: str
    happens: str
    owner: str
    writes: str
    asks: str
    evidence: str


TRANSITIONS = (
    Event(
        "Drafting",
        "an edition is created",
        "lead officer",
        "documents.actions.editions.begin_edition",
        "documents.actions.editions.validate_begin_edition",
        "the previous edition, the period and the draft page",
    ),
    Event(
        "Submission",
        "an edition is submitted for approval",
        "lead officer",
        "approvals.actions.submit.submit_edition",
        "approvals.actions.submit.validate_submission",
        "a snapshot with its files and authors, and a copy of the route",
    ),
    Event(
        "Agenda",
        "an item is added to an agenda",
        "clerk",
        "meetings.actions.agenda.list_item",
        "meetings.actions.agenda.validate_new_item",
        "the item, its number and access",
    ),
    Event(
        "Agenda",
        "an item is removed before the papers are published",
        "clerk",
        "meetings.actions.agenda.remove_item",
        "meetings.actions.agenda.validate_item_removal",
        "the reason; any submission waits for another agenda",
    ),
    Event(
        "Agenda",
        "the papers are published",
        "clerk",
        "meetings.actions.papers.publish_papers",
        "meetings.actions.papers.validate_publication",
        "the time, the notice given and any reason for short notice",
    ),
    Event(
        "Agenda",
        "an edition is sent to a body recorded elsewhere",
        "lead officer",
        "meetings.actions.external.send_to_board",
        "meetings.actions.external.validate_send",
        "the date of its meeting and the snapshot",
    ),
    Event(
        "Decision",
        "a decision is copied from a body's own record",
        "clerk",
        "decisions.actions.external.record_external_decision",
        "decisions.actions.external.validate_external_decision",
        "the date, outcome, wording and conditions",
    ),
    Event(
        "Decision",
        "a body decides",
        "clerk",
        "decisions.actions.record.record_decision",
        "decisions.actions.record.validate_decision",
        "the wording, reasons, votes, quorum and snapshot",
    ),
    Event(
        "Decision",
        "a decision is taken between meetings",
        "clerk",
        "decisions.actions.delegated.decide_outside_a_meeting",
        "decisions.actions.delegated.validate_delegated_decision",
        "the decision-maker and authority; an item for the next meeting",
    ),
    Event(
        "Decision",
        "a decision between meetings is voided as entered by mistake",
        "clerk who recorded it",
        "decisions.actions.delegated.void_decision",
        "decisions.actions.delegated.validate_void",
        "the reason and both entries; once confirmed, the submission reopens",
    ),
    Event(
        "Decision",
        "the decision is confirmed",
        "chair or decision-maker",
        "decisions.actions.confirm.confirm_decision",
        "decisions.actions.confirm.validate_confirmation",
        "who confirmed, when and how",
    ),
    Event(
        "Decision",
        "the decision is confirmed from the signed sheet",
        "another officer",
        "decisions.actions.confirm.confirm_against_sheet",
        "decisions.actions.confirm.validate_sheet_confirmation",
        "the sheet itself",
    ),
    Event(
        "Decision",
        "the decision is confirmed by a one-time link",
        "chair",
        "decisions.actions.confirm.confirm_by_link",
        "decisions.actions.confirm.validate_link_confirmation",
        "when the link was sent and used",
    ),
    Event(
        "Decision",
        "the decision is published",
        "clerk",
        "decisions.actions.publish.publish_notice",
        "decisions.actions.publish.validate_publication",
        "the start of the call-in period",
    ),
    Event(
        "Decision",
        "the body amends the text",
        "lead officer",
        "decisions.actions.amend.amend_in_meeting",
        "decisions.actions.amend.validate_meeting_amendment",
        "an amended snapshot",
    ),
    Event(
        "Resubmission",
        "an edition is resubmitted with minor changes",
        "lead officer",
        "decisions.actions.amend.resubmit_as_minor",
        "decisions.actions.amend.validate_resubmission",
        "the reason and an amended snapshot",
    ),
    Event(
        "Resubmission",
        "the change is accepted as minor",
        "clerk of the body that referred it back",
        "decisions.actions.amend.agree_minor",
        "decisions.actions.amend.validate_change_assessment",
        "who agreed",
    ),
    Event(
        "Resubmission",
        "the change is ruled material",
        "clerk of the body that referred it back",
        "decisions.actions.amend.mark_as_material",
        "decisions.actions.amend.validate_change_assessment",
        "the reason; a new submission from the first body",
    ),
    Event(
        "Sign-off",
        "changes are sent for sign-off",
        "lead officer",
        "decisions.actions.send_changes.send_for_sign_off",
        "decisions.actions.send_changes.validate_send",
        "an amended snapshot",
    ),
    Event(
        "Sign-off",
        "a condition is met",
        "its discharging authority",
        "decisions.actions.conditions.discharge_condition",
        "decisions.actions.conditions.validate_discharge",
        "a separate decision and the evidence",
    ),
    Event(
        "Meeting",
        "a meeting is cancelled",
        "clerk",
        "meetings.actions.status.cancel_meeting",
        "meetings.actions.status.validate_call_off",
        "the reason; its items wait",
    ),
    Event(
        "Meeting",
        "a meeting is inquorate",
        "clerk",
        "meetings.actions.status.mark_inquorate",
        "meetings.actions.status.validate_call_off",
        "the reason; its items wait",
    ),
    Event(
        "Meeting",
        "a meeting was marked as held by mistake",
        "clerk",
        "meetings.actions.status.undo_hold",
        "meetings.actions.status.validate_undo_hold",
        "the reason; it can be called off",
    ),
    Event(
        "Withdrawal",
        "an edition is withdrawn",
        "lead officer",
        "approvals.actions.submit.withdraw_edition",
        "approvals.actions.submit.validate_withdrawal",
        "the reason",
    ),
    Event(
        "Withdrawal",
        "a document added as already in force is withdrawn",
        "lead officer",
        "prior_approvals.actions.withdraw_document",
        "prior_approvals.actions.validate_withdraw",
        "the reason; it leaves the public site",
    ),
    Event(
        "Withdrawal",
        "an edition that is not on an agenda is returned to draft",
        "lead officer",
        "approvals.actions.submit.return_to_draft",
        "approvals.actions.submit.validate_return_to_draft",
        "the reason; the submission ends",
    ),
    Event(
        "Adoption",
        "an edition advances to the next stage",
        "the previous decision",
        "approvals.actions.advance.apply_decision",
        "",
        "a submission of the text that was accepted",
    ),
    Event(
        "Adoption",
        "an edition is adopted",
        "the last decision",
        "approvals.actions.adopt.adopt_edition",
        "approvals.actions.adopt.validate_adoption",
        "the effective date",
    ),
    Event(
        "Adoption",
        "an edition comes into force and supersedes the previous one",
        "its effective date",
        "approvals.actions.adopt.bring_into_force",
        "approvals.actions.adopt.validate_bring_into_force",
        "both changes in one transaction; the review date",
    ),
    Event(
        "Call-in",
        "a call-in is received",
        "clerk",
        "scrutiny.actions.call_in.receive_call_in",
        "scrutiny.actions.call_in.validate_request",
        "the time received, grounds and signatories",
    ),
    Event(
        "Call-in",
        "a call-in is ruled valid",
        "clerk",
        "scrutiny.actions.call_in.accept_call_in",
        "scrutiny.actions.call_in.validate_acceptance",
        "the decision is suspended",
    ),
    Event(
        "Call-in",
        "an edition already in force is suspended by a call-in",
        "the call-in",
        "approvals.actions.adopt.suspend_edition",
        "",
        "the previous edition is restored in the same transaction",
    ),
    Event(
        "Call-in",
        "a call-in is ruled invalid",
        "clerk",
        "scrutiny.actions.call_in.refuse_call_in",
        "scrutiny.actions.call_in.validate_refusal",
        "the reason",
    ),
    Event(
        "Call-in",
        "a call-in is heard",
        "clerk of the meeting that heard it",
        "scrutiny.actions.call_in.answer_call_in",
        "scrutiny.actions.call_in.validate_hearing",
        "the outcome; if referred back, a new submission for the same text",
    ),
    Event(
        "Call-in",
        "a call-in ends without a hearing",
        "clerk",
        "scrutiny.actions.call_in.end_call_in",
        "scrutiny.actions.call_in.validate_end",
        "the reason; the decision stands",
    ),
    Event(
        "Review",
        "a review begins",
        "its review date, or the lead officer",
        "documents.actions.reviews.begin_review",
        "documents.actions.reviews.validate_begin_review",
        "the start date",
    ),
    Event(
        "Review",
        "a review ends with no changes",
        "lead officer",
        "documents.actions.reviews.end_review",
        "documents.actions.reviews.validate_end_review",
        "the findings and the next review date",
    ),
    Event(
        "Correction",
        "a typo in an approved text is corrected",
        "lead officer, then a second officer",
        "text_corrections.actions.accept_correction",
        "text_corrections.actions.validate_check",
        "the corrected snapshot and the reason",
    ),
    Event(
        "Correction",
        "the record of a decision is corrected",
        "clerk",
        "decisions.actions.correct.correct_decision",
        "decisions.actions.correct.validate_correct_decision",
        "both entries and the reason",
    ),
    Event(
        "Correction",
        "a decision is rescinded, or the minutes corrected",
        "clerk and chair, at a meeting",
        "decisions.actions.record.record_decision",
        "rules.resolutions.validate_kind",
        "a new decision; the first stays",
    ),
)
