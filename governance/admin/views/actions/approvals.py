"""Actions that move an edition through approval and review."""

from django.utils import timezone

from governance import permissions
from governance.admin.forms import decisions as decision_forms
from governance.admin.views.actions.base import GovernanceAction
from governance.approvals.actions import adopt
from governance.decisions.actions import amend
from governance.documents.actions import reviews
from governance.models import (
    Edition,
    Person,
    Post,
)


def _validate_bring_into_force(*, edition: Edition, by: Person) -> list[str]:
    """The daily job brings an edition into force on its date. Only the lead officer may do so ahead of that job."""
    lead = permissions.validate_post(
        by, post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate()
    )
    return [*lead, *adopt.validate_bring_into_force(edition=edition)]


PASSAGE = {
    "minor": GovernanceAction(
        "Accept as a minor change",
        "Accepted as a minor change: {about}.",
        amend.agree_minor,
        "passage",
        amend.validate_change_assessment,
        form=decision_forms.AgreeMinorForm,
    ),
    "material": GovernanceAction(
        "Treat as a material change",
        "Recorded as a material change: {about}.",
        amend.mark_as_material,
        "passage",
        amend.validate_change_assessment,
        form=decision_forms.FindMaterialForm,
    ),
}

EDITION = {
    "resubmit": GovernanceAction(
        "Resubmit with minor changes",
        "Resubmitted with minor changes: {about}.",
        amend.resubmit_as_minor,
        "edition",
        amend.validate_resubmission,
        form=decision_forms.ResubmitForm,
    ),
    "into-force": GovernanceAction(
        "Bring into force",
        "Brought into force: {about}.",
        adopt.bring_into_force,
        "edition",
        _validate_bring_into_force,
    ),
    "review": GovernanceAction(
        "Set review date",
        "Review date set: {about}.",
        reviews.set_review,
        "edition",
        reviews.validate_set_review,
        form=decision_forms.ReviewForm,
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
        form=decision_forms.EndReviewForm,
    ),
}
