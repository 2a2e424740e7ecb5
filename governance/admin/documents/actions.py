"""Admin actions for documents and their editions."""

from typing import Any

from governance.admin.action_views.base import GovernanceAction
from governance.admin.approvals.forms import SubmitPrivatelyForm, WithdrawForm
from governance.admin.base_forms import ReasonForm
from governance.admin.decisions.forms import MakePublicForm
from governance.admin.documents.forms import AmendDocumentForm, AmendEditionForm, EndReviewForm, ReviewForm
from governance.admin.documents.implication_forms import ImplicationForm, ReviewImplicationsForm
from governance.approvals.actions import submit
from governance.documents.actions import editions, implications, reviews
from governance.meetings.actions import private_session
from governance.models import Person
from governance.rules.types import Privacy


def _private_submission_kwargs(data: dict[str, Any], by: Person) -> dict[str, Any]:
    privacy = Privacy(**{name: data.pop(name) for name in ("access", "exempt_paragraph", "closed_reason")})
    return {"privacy": privacy, **data}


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
    "review": GovernanceAction(
        "Set review date",
        "Review date set: {about}.",
        reviews.set_review,
        "edition",
        reviews.validate_set_review,
        form=ReviewForm,
    ),
    "begin-review": GovernanceAction(
        "Start review", "Review started: {about}.", reviews.begin_review, "edition", reviews.validate_begin_review
    ),
    "end-review": GovernanceAction(
        "Close review with no changes",
        "Review closed with no changes: {about}.",
        reviews.end_review,
        "edition",
        reviews.validate_end_review,
        form=EndReviewForm,
    ),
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

ACTIONS = {"document": DOCUMENT, "edition": EDITION}
