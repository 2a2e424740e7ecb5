"""Admin actions for documents and their editions."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.decisions.forms import MakePublicForm
from governance.admin.documents.forms import (
    AmendDocumentForm,
    AmendEditionForm,
    EndReviewForm,
    ReturnToEditorForm,
    ReviewForm,
)
from governance.admin.documents.implication_forms import (
    ImplicationsForm,
    RequireImplicationForm,
    ReviewImplicationsForm,
)
from governance.approvals.selectors import expected_implications, expected_route
from governance.documents import review_dates
from governance.documents.actions import editions, implications, reviews
from governance.documents.drafting import actions as drafting
from governance.meetings.actions import private_session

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
        "Start review",
        "Review started: {about}.",
        reviews.begin_review,
        "edition",
        reviews.validate_begin_review,
        is_listed=lambda edition: review_dates.find_replacement(edition) is None and not edition.has_ended(),
    ),
    "end-review": GovernanceAction(
        "Close review with no changes",
        "Review closed with no changes: {about}.",
        reviews.end_review,
        "edition",
        reviews.validate_end_review,
        form=EndReviewForm,
        is_listed=lambda edition: not edition.has_ended(),
    ),
    "edit": GovernanceAction(
        "Edit details",
        "Updated: {about}.",
        editions.amend_edition,
        "edition",
        editions.validate_amend_edition,
        form=AmendEditionForm,
    ),
    "return-to-editor": GovernanceAction(
        "Return to the editor",
        "Returned to the editor: {about}.",
        drafting.return_to_editor,
        "edition",
        drafting.validate_return,
        form=ReturnToEditorForm,
    ),
    "make-public": GovernanceAction(
        "Make public",
        "Made public: {about}.",
        private_session.make_text_public,
        "edition",
        private_session.validate_make_text_public,
        form=MakePublicForm,
    ),
    "implication": GovernanceAction(
        "Add implications",
        "Implications saved: {about}.",
        implications.record_implications,
        "edition",
        implications.validate_record_implication,
        form=ImplicationsForm,
        is_listed=lambda edition: bool(expected_implications(edition, expected_route(edition))),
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

BODY = {
    "implication": GovernanceAction(
        "Set required implications",
        "Required implications saved for the {about}.",
        implications.add_implication_type,
        "body",
        implications.validate_add_implication_type,
        form=RequireImplicationForm,
    ),
}

ACTIONS = {"document": DOCUMENT, "edition": EDITION, "body": BODY}
