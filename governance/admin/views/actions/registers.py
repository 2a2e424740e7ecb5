"""What is done from the registers: to the work programme and the forward plan, and to what the public may no longer
read, or must go for good."""

from typing import Any

from governance.admin.forms import data_protection as erasing_forms
from governance.admin.forms import withholding as forms
from governance.admin.forms.base import WhyForm
from governance.admin.forms.bodies import AmendMemberForm, AmendTermsForm, AmendVoteForm, GiveToAnotherForm
from governance.admin.forms.decisions import OpenForm, WithdrawForm
from governance.admin.forms.editions import AmendDocumentForm, AmendEditionForm, AskForImplicationForm, ImplicationForm
from governance.admin.forms.meeting_actions import AssignForm, HandOverForm, SubmitPrivatelyForm
from governance.admin.forms.work_programme import ListPlannedForm, MoveForm, PlanItemForm
from governance.admin.views.actions.base import GovernanceAction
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
    "work": GovernanceAction(
        "Add to the work programme",
        "Added to the work programme: {about}.",
        work_programme.plan_item,
        "body",
        work_programme.refusals,
        form=PlanItemForm,
    ),
    "assign": GovernanceAction(
        "Note something to be done",
        "Noted as something to be done for the {about}.",
        action_items.assign_action,
        "body",
        action_items.refusals,
        form=AssignForm,
    ),
    "hand-over": GovernanceAction(
        "Hand over what somebody has to do",
        "Handed over for the {about}.",
        action_items.hand_over,
        "body",
        action_items.refusals_to_hand_over,
        form=HandOverForm,
    ),
    "implication": GovernanceAction(
        "Say what its papers must set out",
        "Saved what the papers of the {about} must set out.",
        implications.ask_for,
        "body",
        implications.refusals_to_ask,
        form=AskForImplicationForm,
    ),
}

DOCUMENT = {
    "put-right": GovernanceAction(
        "Put right what is said of it",
        "Put right: {about}.",
        editions.amend_document,
        "document",
        editions.refusals_to_amend_document,
        form=AmendDocumentForm,
    ),
}

EDITION = {
    "put-right": GovernanceAction(
        "Put right its title or period",
        "Put right: {about}.",
        editions.amend_edition,
        "edition",
        editions.refusals_to_amend_edition,
        form=AmendEditionForm,
    ),
    "submit-privately": GovernanceAction(
        "Submit it in private",
        "Submitted in private: {about}. Its text is pinned as it stands.",
        submit.submit_edition,
        "edition",
        submit.refusals,
        form=SubmitPrivatelyForm,
        reads=_privately,
    ),
    "open": GovernanceAction(
        "Open it to the public",
        "Open to the public: {about}.",
        private_session.open_text,
        "edition",
        private_session.refusals_to_open_text,
        form=OpenForm,
    ),
    "take-back": GovernanceAction(
        "Take it back to its draft",
        "Taken back to its draft: {about}.",
        submit.take_back_edition,
        "edition",
        submit.refusals_to_take_back,
        form=WhyForm,
    ),
    "withdraw": GovernanceAction(
        "Withdraw it",
        "Withdrawn: {about}.",
        submit.withdraw_edition,
        "edition",
        submit.refusals_to_withdraw,
        form=WithdrawForm,
    ),
    "implication": GovernanceAction(
        "Set out what it means",
        "Saved what it means: {about}.",
        implications.set_out,
        "edition",
        implications.refusals,
        form=ImplicationForm,
    ),
}

WORK = {
    "list": GovernanceAction(
        "Put it on an agenda",
        "Put on an agenda: {about}.",
        work_programme.list_planned,
        "work_item",
        work_programme.refusals_to_list,
        form=ListPlannedForm,
    ),
    "drop": GovernanceAction(
        "Drop it",
        "Dropped: {about}.",
        work_programme.drop_planned,
        "work_item",
        work_programme.refusals_to_drop,
        form=WhyForm,
    ),
}

PLAN = {
    "move": GovernanceAction(
        "Move it to other days",
        "Moved to other days: {about}.",
        forward_plan_actions.move_decision,
        "planned",
        forward_plan_actions.refusals_to_move,
        form=MoveForm,
    ),
}

# To every part of the record that the public reads.
PUBLIC_PART = {
    "withhold": GovernanceAction(
        "Withhold it from the public",
        "Withheld from the public.",
        redaction_actions.withhold,
        "subject",
        redaction_actions.refusals,
        form=forms.WithholdForm,
    ),
}

WITHHOLDING = {
    "lift": GovernanceAction(
        "Give it back to the public",
        "Given back to the public.",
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
        "Ask that it be erased for good",
        "Asked that it be erased for good.",
        erase.ask_erasure,
        "subject",
        erase.refusals,
        form=erasing_forms.EraseForm,
    ),
    "hold": GovernanceAction(
        "Keep it longer than its time",
        "Kept longer than its time.",
        dispose.hold,
        "subject",
        dispose.refusals_to_hold,
        form=erasing_forms.HoldForm,
    ),
}

INTEREST = {
    "take-back": GovernanceAction(
        "Take it back: it was not declared",
        "Taken back: {about}.",
        attendance.take_back_interest,
        "interest",
        attendance.refusals_to_take_back,
        form=WhyForm,
    ),
}
GIVEN_TO_ANOTHER = {
    "give": GovernanceAction(
        "Give it to another: the wrong person was entered",
        "Given to another, and no longer so: {about}.",
        appointments.give_to_another,
        "held",
        appointments.refusals_to_give,
        form=GiveToAnotherForm,
    ),
}
MEMBERSHIP = {
    **GIVEN_TO_ANOTHER,
    "put-right": GovernanceAction(
        "Put right how the public reads them",
        "Put right: {about}.",
        appointments.amend_member,
        "membership",
        appointments.refusals_to_amend_member,
        form=AmendMemberForm,
    ),
    "vote": GovernanceAction(
        "Put right whether they vote",
        "Put right: {about}.",
        appointments.amend_vote,
        "membership",
        appointments.refusals_to_amend_vote,
        form=AmendVoteForm,
    ),
}
TERMS = {
    "put-right": GovernanceAction(
        "Put right how they were typed",
        "Put right: {about}.",
        appointments.amend_terms,
        "mistaken",
        appointments.refusals_to_amend_terms,
        form=AmendTermsForm,
    ),
}
ROUTE_STAGE = {
    "take-off": GovernanceAction(
        "Take it off the route",
        "Taken off the route: {about}.",
        registers.take_off,
        "stage",
        registers.refusals_to_take_off,
        form=WhyForm,
    ),
}

# To a decision and to what is recorded of a meeting.
NOTE = {
    "note": GovernanceAction(
        "Add a note of what is not right",
        "Note added to: {about}.",
        rectify.add_note,
        "about",
        rectify.refusals,
        form=erasing_forms.NoteForm,
    ),
}

ERASURE = {
    "agree": GovernanceAction(
        "Agree, and erase it now",
        "Agreed, and erased for good.",
        erase.agree_erasure,
        "request",
        erase.refusals_to_agree,
        form=erasing_forms.AgreeForm,
        reads=lambda typed, by: {},
    ),
    "refuse": GovernanceAction(
        "Refuse, so that it stays",
        "Refused: it stays.",
        erase.refuse_erasure,
        "request",
        erase.refusals_to_refuse,
        form=WhyForm,
        reads=_why,
    ),
}

RETENTION_RULE = {
    "change": GovernanceAction(
        "Change how long it is kept",
        "Changed how long it is kept: {about}.",
        dispose.change_rule,
        "retention_rule",
        dispose.refusals_to_change_rule,
        form=erasing_forms.RuleForm,
    ),
}
HOLD = {
    "keep": GovernanceAction(
        "Keep the hold",
        "Hold kept.",
        dispose.keep_hold,
        "placed",
        dispose.refusals_to_lift,
        form=erasing_forms.KeepHoldForm,
        reads=lambda typed, by: {"why": typed["reason"], "until": typed["until"]},
    ),
    "lift": GovernanceAction(
        "Lift the hold", "Hold lifted.", dispose.lift_hold, "placed", dispose.refusals_to_lift, form=WhyForm, reads=_why
    ),
}
