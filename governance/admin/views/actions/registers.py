"""Actions on bodies, documents, editions, memberships, approval routes and the work programme."""

from typing import Any

from governance.admin.forms.base import ReasonForm
from governance.admin.forms.bodies import AmendMemberForm, AmendTermsForm, AmendVoteForm, CorrectHolderForm
from governance.admin.forms.decisions import MakePublicForm, WithdrawForm
from governance.admin.forms.editions import AmendDocumentForm, AmendEditionForm
from governance.admin.forms.implications import ImplicationForm, RequireImplicationForm, ReviewImplicationsForm
from governance.admin.forms.meeting_actions import ActionForm, HandOverForm, SubmitPrivatelyForm
from governance.admin.forms.work_programme import ListPlannedForm, PlanItemForm
from governance.admin.views.actions.base import GovernanceAction
from governance.approvals.actions import submit
from governance.bodies.actions import appointments, registers
from governance.documents.actions import editions, implications
from governance.meetings.actions import action_items, attendance, private_session, work_programme
from governance.models import Person
from governance.rules.types import Privacy


def _private_submission_kwargs(data: dict[str, Any], by: Person) -> dict[str, Any]:
    privacy = Privacy(**{name: data.pop(name) for name in ("access", "exempt_paragraph", "closed_reason")})
    return {"privacy": privacy, **data}


BODY = {
    "work": GovernanceAction(
        "Add to the work programme",
        "Added to the work programme: {about}.",
        work_programme.plan_item,
        "body",
        work_programme.validate_work_item,
        form=PlanItemForm,
    ),
    "assign": GovernanceAction(
        "Add action",
        "Action added for the {about}.",
        action_items.assign_action,
        "body",
        action_items.validate_action,
        form=ActionForm,
    ),
    "reassign": GovernanceAction(
        "Reassign actions",
        "Actions reassigned for the {about}.",
        action_items.reassign_actions,
        "body",
        action_items.validate_reassignment,
        form=HandOverForm,
    ),
    "implication": GovernanceAction(
        "Set required implications",
        "Required implications saved for the {about}.",
        implications.add_implication_type,
        "body",
        implications.validate_add_implication_type,
        form=RequireImplicationForm,
    ),
}

DOCUMENT = {
    "edit": GovernanceAction(
        "Edit document details",
        "Updated: {about}.",
        editions.amend_document,
        "document",
        editions.validate_amend_document,
        form=AmendDocumentForm,
    ),
}

EDITION = {
    "edit": GovernanceAction(
        "Edit details",
        "Updated: {about}.",
        editions.amend_edition,
        "edition",
        editions.validate_amend_edition,
        form=AmendEditionForm,
    ),
    "submit-privately": GovernanceAction(
        "Submit as exempt or confidential",
        "Submitted in private: {about}. This version is now locked.",
        submit.submit_edition,
        "edition",
        submit.validate_submission,
        form=SubmitPrivatelyForm,
        to_kwargs=_private_submission_kwargs,
    ),
    "make-public": GovernanceAction(
        "Make public",
        "Made public: {about}.",
        private_session.make_text_public,
        "edition",
        private_session.validate_make_text_public,
        form=MakePublicForm,
    ),
    "return-to-draft": GovernanceAction(
        "Return to draft",
        "Returned to draft: {about}.",
        submit.return_to_draft,
        "edition",
        submit.validate_return_to_draft,
        form=ReasonForm,
    ),
    "withdraw": GovernanceAction(
        "Withdraw edition",
        "Withdrawn: {about}.",
        submit.withdraw_edition,
        "edition",
        submit.validate_withdrawal,
        form=WithdrawForm,
    ),
    "implication": GovernanceAction(
        "Add implications",
        "Implications saved: {about}.",
        implications.record_implication,
        "edition",
        implications.validate_record_implication,
        form=ImplicationForm,
    ),
    "review-implications": GovernanceAction(
        "Confirm or renew implications",
        "Implications saved: {about}.",
        implications.review_implications,
        "edition",
        implications.validate_review,
        form=ReviewImplicationsForm,
    ),
}

WORK = {
    "list": GovernanceAction(
        "Add to an agenda",
        "Added to the agenda: {about}.",
        work_programme.add_to_agenda,
        "work_item",
        work_programme.validate_add_to_agenda,
        form=ListPlannedForm,
    ),
    "remove": GovernanceAction(
        "Remove from the work programme",
        "Removed from the work programme: {about}.",
        work_programme.drop_planned,
        "work_item",
        work_programme.validate_drop,
        form=ReasonForm,
    ),
}


INTEREST = {
    "void": GovernanceAction(
        "Void declaration",
        "Declaration voided: {about}.",
        attendance.withdraw_interest,
        "interest",
        attendance.validate_interest_withdrawal,
        form=ReasonForm,
    ),
}
CORRECT_HOLDER = {
    "correct-person": GovernanceAction(
        "Correct the person named",
        "Corrected. The previous entry was: {about}.",
        appointments.reassign,
        "held",
        appointments.validate_reassignment,
        form=CorrectHolderForm,
    ),
}
MEMBERSHIP = {
    **CORRECT_HOLDER,
    "edit": GovernanceAction(
        "Edit public details",
        "Updated: {about}.",
        appointments.amend_member,
        "membership",
        appointments.validate_member_amendment,
        form=AmendMemberForm,
    ),
    "vote": GovernanceAction(
        "Correct voting rights",
        "Updated: {about}.",
        appointments.amend_vote,
        "membership",
        appointments.validate_vote_amendment,
        form=AmendVoteForm,
    ),
}
TERMS = {
    "edit": GovernanceAction(
        "Correct terms of reference",
        "Updated: {about}.",
        appointments.amend_terms,
        "mistaken",
        appointments.validate_terms_amendment,
        form=AmendTermsForm,
    ),
}
ROUTE_STAGE = {
    "remove": GovernanceAction(
        "Remove stage",
        "Stage removed: {about}.",
        registers.remove_stage,
        "stage",
        registers.validate_stage_removal,
        form=ReasonForm,
    ),
}
