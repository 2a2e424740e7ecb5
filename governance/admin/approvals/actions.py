"""Admin actions for approval routes and for taking an edition through one."""

from typing import Any

from django.utils import timezone

from governance import permissions
from governance.admin.action_views.base import GovernanceAction
from governance.admin.approvals.forms import (
    AgreeMinorForm,
    FindMaterialForm,
    ResubmitForm,
    SubmitPrivatelyForm,
    WithdrawForm,
)
from governance.admin.base_forms import ReasonForm
from governance.approvals.actions import adopt, submit
from governance.bodies.actions import registers
from governance.decisions.actions import amend
from governance.models import Edition, Person, Post
from governance.rules.types import Privacy


def _private_submission_kwargs(data: dict[str, Any], by: Person) -> dict[str, Any]:
    privacy = Privacy(**{name: data.pop(name) for name in ("access", "exempt_paragraph", "closed_reason")})
    return {"privacy": privacy, **data}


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
        form=AgreeMinorForm,
    ),
    "material": GovernanceAction(
        "Treat as a material change",
        "Recorded as a material change: {about}.",
        amend.mark_as_material,
        "passage",
        amend.validate_change_assessment,
        form=FindMaterialForm,
    ),
}

EDITION = {
    "resubmit": GovernanceAction(
        "Resubmit with minor changes",
        "Resubmitted with minor changes: {about}.",
        amend.resubmit_as_minor,
        "edition",
        amend.validate_resubmission,
        form=ResubmitForm,
    ),
    "into-force": GovernanceAction(
        "Bring into force",
        "Brought into force: {about}.",
        adopt.bring_into_force,
        "edition",
        _validate_bring_into_force,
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
    "return-to-draft": GovernanceAction(
        "Return to draft",
        "Returned to draft: {about}.",
        submit.return_to_draft,
        "edition",
        submit.validate_return_to_draft,
        form=ReasonForm,
    ),
    "withdraw": GovernanceAction(
        "Withdraw draft",
        "Withdrawn: {about}.",
        submit.withdraw_edition,
        "edition",
        submit.validate_withdrawal,
        form=WithdrawForm,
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

ACTIONS = {"passage": PASSAGE, "edition": EDITION, "route-stage": ROUTE_STAGE}
