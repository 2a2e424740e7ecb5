"""Admin actions for the work programme."""

from governance.admin.action_views.base import GovernanceAction
from governance.admin.base_forms import ReasonForm
from governance.admin.meetings.work_programme.forms import ListPlannedForm
from governance.meetings.actions import work_programme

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

ACTIONS = {"work": WORK}
