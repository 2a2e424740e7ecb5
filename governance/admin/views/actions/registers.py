"""What is done from the registers: to the work programme and the forward plan, and to what the public may no longer
read, or must go for good."""

from typing import Any

from governance.admin.forms import data_protection as erasing_forms
from governance.admin.forms import withholding as forms
from governance.admin.forms.bodies import AmendMemberForm, AmendTermsForm, AmendVoteForm, GiveToAnotherForm
from governance.admin.forms.decisions import OpenForm, WhyForm, WithdrawForm
from governance.admin.forms.editions import AmendDocumentForm, AmendEditionForm, AskForImplicationForm, ImplicationForm
from governance.admin.forms.meeting_actions import SubmitPrivatelyForm
from governance.admin.views.actions.base import Act
from governance.approvals.actions import submit
from governance.bodies.actions import appointments, registers
from governance.data_protection.actions import dispose, erase, rectify
from governance.documents.actions import editions, implications
from governance.forward_plan import actions as forward_plan_actions
from governance.meetings.actions import action_items, attendance, private_session, work_programme
from governance.models import Person
from governance.redaction import actions as redaction_actions
from governance.rules.types import Privacy


def _why(typed: dict[str, Any], by: Person) -> dict[str, Any]:
    return {"why": typed["reason"]}


def _privately(typed: dict[str, Any], by: Person) -> dict[str, Any]:
    privacy = Privacy(**{name: typed.pop(name) for name in ("access", "exempt_paragraph", "closed_reason")})
    return {"privacy": privacy, **typed}


BODY = {
    "work": Act(
        "Add to the work programme",
        "Added to the work programme: {about}.",
        "body",
        work_programme.plan_item,
        work_programme.refusals,
        forms.PlanItemForm,
    ),
    "assign": Act(
        "Note something to be done",
        "Noted as something to be done for the {about}.",
        "body",
        action_items.assign_action,
        action_items.refusals,
        forms.AssignForm,
    ),
    "hand-over": Act(
        "Hand over what somebody has to do",
        "Handed over for the {about}.",
        "body",
        action_items.hand_over,
        action_items.refusals_to_hand_over,
        forms.HandOverForm,
    ),
    "implication": Act(
        "Say what its papers must set out",
        "Saved what the papers of the {about} must set out.",
        "body",
        implications.ask_for,
        implications.refusals_to_ask,
        AskForImplicationForm,
    ),
}

DOCUMENT = {
    "put-right": Act(
        "Put right what is said of it",
        "Put right: {about}.",
        "document",
        editions.amend_document,
        editions.refusals_to_amend_document,
        AmendDocumentForm,
    ),
}

EDITION = {
    "put-right": Act(
        "Put right its title or period",
        "Put right: {about}.",
        "edition",
        editions.amend_edition,
        editions.refusals_to_amend_edition,
        AmendEditionForm,
    ),
    "submit-privately": Act(
        "Submit it in private",
        "Submitted in private: {about}. Its text is pinned as it stands.",
        "edition",
        submit.submit_edition,
        submit.refusals,
        SubmitPrivatelyForm,
        _privately,
    ),
    "open": Act(
        "Open it to the public",
        "Open to the public: {about}.",
        "edition",
        private_session.open_text,
        private_session.refusals_to_open_text,
        OpenForm,
    ),
    "take-back": Act(
        "Take it back to its draft",
        "Taken back to its draft: {about}.",
        "edition",
        submit.take_back_edition,
        submit.refusals_to_take_back,
        WhyForm,
    ),
    "withdraw": Act(
        "Withdraw it",
        "Withdrawn: {about}.",
        "edition",
        submit.withdraw_edition,
        submit.refusals_to_withdraw,
        WithdrawForm,
    ),
    "implication": Act(
        "Set out what it means",
        "Saved what it means: {about}.",
        "edition",
        implications.set_out,
        implications.refusals,
        ImplicationForm,
    ),
}

WORK = {
    "list": Act(
        "Put it on an agenda",
        "Put on an agenda: {about}.",
        "work_item",
        work_programme.list_planned,
        work_programme.refusals_to_list,
        forms.ListPlannedForm,
    ),
    "drop": Act(
        "Drop it",
        "Dropped: {about}.",
        "work_item",
        work_programme.drop_planned,
        work_programme.refusals_to_drop,
        WhyForm,
    ),
}

PLAN = {
    "move": Act(
        "Move it to other days",
        "Moved to other days: {about}.",
        "planned",
        forward_plan_actions.move_decision,
        forward_plan_actions.refusals_to_move,
        forms.MoveForm,
    ),
}

# To every part of the record that the public reads.
PUBLIC_PART = {
    "withhold": Act(
        "Withhold it from the public",
        "Withheld from the public.",
        "subject",
        redaction_actions.withhold,
        redaction_actions.refusals,
        forms.WithholdForm,
    ),
}

WITHHOLDING = {
    "lift": Act(
        "Give it back to the public",
        "Given back to the public.",
        "withholding",
        redaction_actions.lift,
        redaction_actions.refusals_to_lift,
        forms.LiftForm,
        _why,
    ),
}

# To every part of the record that holds words.
WORDS = {
    "erase": Act(
        "Ask that it be erased for good",
        "Asked that it be erased for good.",
        "subject",
        erase.ask_erasure,
        erase.refusals,
        erasing_forms.EraseForm,
    ),
    "hold": Act(
        "Keep it longer than its time",
        "Kept longer than its time.",
        "subject",
        dispose.hold,
        dispose.refusals_to_hold,
        erasing_forms.HoldForm,
    ),
}

INTEREST = {
    "take-back": Act(
        "Take it back: it was not declared",
        "Taken back: {about}.",
        "interest",
        attendance.take_back_interest,
        attendance.refusals_to_take_back,
        WhyForm,
    ),
}
GIVEN_TO_ANOTHER = {
    "give": Act(
        "Give it to another: the wrong person was entered",
        "Given to another, and no longer so: {about}.",
        "held",
        appointments.give_to_another,
        appointments.refusals_to_give,
        GiveToAnotherForm,
    ),
}
MEMBERSHIP = {
    **GIVEN_TO_ANOTHER,
    "put-right": Act(
        "Put right how the public reads them",
        "Put right: {about}.",
        "membership",
        appointments.amend_member,
        appointments.refusals_to_amend_member,
        AmendMemberForm,
    ),
    "vote": Act(
        "Put right whether they vote",
        "Put right: {about}.",
        "membership",
        appointments.amend_vote,
        appointments.refusals_to_amend_vote,
        AmendVoteForm,
    ),
}
TERMS = {
    "put-right": Act(
        "Put right how they were typed",
        "Put right: {about}.",
        "mistaken",
        appointments.amend_terms,
        appointments.refusals_to_amend_terms,
        AmendTermsForm,
    ),
}
ROUTE_STAGE = {
    "take-off": Act(
        "Take it off the route",
        "Taken off the route: {about}.",
        "stage",
        registers.take_off,
        registers.refusals_to_take_off,
        WhyForm,
    ),
}

# To a decision and to what is recorded of a meeting.
NOTE = {
    "note": Act(
        "Add a note of what is not right",
        "Note added to: {about}.",
        "about",
        rectify.add_note,
        rectify.refusals,
        erasing_forms.NoteForm,
    ),
}

ERASURE = {
    "agree": Act(
        "Agree, and erase it now",
        "Agreed, and erased for good.",
        "request",
        erase.agree_erasure,
        erase.refusals_to_agree,
        erasing_forms.AgreeForm,
        lambda typed, by: {},
    ),
    "refuse": Act(
        "Refuse, so that it stays",
        "Refused: it stays.",
        "request",
        erase.refuse_erasure,
        erase.refusals_to_refuse,
        WhyForm,
        _why,
    ),
}

RETENTION_RULE = {
    "change": Act(
        "Change how long it is kept",
        "Changed how long it is kept: {about}.",
        "retention_rule",
        dispose.change_rule,
        dispose.refusals_to_change_rule,
        erasing_forms.RuleForm,
    ),
}
HOLD = {
    "keep": Act(
        "Keep the hold",
        "Hold kept.",
        "placed",
        dispose.keep_hold,
        dispose.refusals_to_lift,
        erasing_forms.KeepHoldForm,
        lambda typed, by: {"why": typed["reason"], "until": typed["until"]},
    ),
    "lift": Act("Lift the hold", "Hold lifted.", "placed", dispose.lift_hold, dispose.refusals_to_lift, WhyForm, _why),
}
