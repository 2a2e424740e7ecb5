"""Admin actions for approval routes and for taking an edition through one."""

from django.utils import timezone

from governance import permissions
from governance.admin.action_views.base import GovernanceAction
from governance.admin.approvals.forms import AgreeMinorForm, FindMaterialForm, ResubmitForm
from governance.admin.base_forms import ReasonForm
from governance.approvals.actions import adopt
from governance.bodies.actions import registers
from governance.decisions.actions import amend
from governance.models import Edition, Person, Post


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
