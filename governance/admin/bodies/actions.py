"""Admin actions for committees, boards and people."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.bodies.forms import (
    AmendMemberForm,
    AmendTermsForm,
    AmendVoteForm,
    CorrectHolderForm,
    PublishingForm,
)
from governance.bodies.actions import appointments, memberships, terms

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
        memberships.amend_member,
        "membership",
        memberships.validate_member_amendment,
        form=AmendMemberForm,
    ),
    "vote": GovernanceAction(
        "Correct voting rights",
        "Updated: {about}.",
        memberships.amend_vote,
        "membership",
        memberships.validate_vote_amendment,
        form=AmendVoteForm,
    ),
}
TERMS = {
    "edit": GovernanceAction(
        "Correct terms of reference",
        "Updated: {about}.",
        terms.amend_terms,
        "mistaken",
        terms.validate_terms_amendment,
        form=AmendTermsForm,
    ),
    "publishing": GovernanceAction(
        "Change when decisions become public",
        "Updated: {about}.",
        terms.change_publishing,
        "terms",
        terms.validate_publishing_change,
        form=PublishingForm,
    ),
}

ACTIONS = {"appointment": CORRECT_HOLDER, "membership": MEMBERSHIP, "terms": TERMS}
