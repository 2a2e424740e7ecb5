"""Admin actions for committees, boards and people."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.bodies.forms import AmendMemberForm, AmendTermsForm, AmendVoteForm, CorrectHolderForm
from governance.admin.documents.implication_forms import RequireImplicationForm
from governance.admin.meetings.action_items.forms import ActionForm, HandOverForm
from governance.admin.meetings.work_programme.forms import PlanItemForm
from governance.bodies.actions import appointments
from governance.documents.actions import implications
from governance.meetings.actions import action_items, work_programme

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

ACTIONS = {"body": BODY, "appointment": CORRECT_HOLDER, "membership": MEMBERSHIP, "terms": TERMS}
