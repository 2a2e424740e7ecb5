"""Admin actions for the work programme."""

from typing import Any

from governance.admin.action_views.base import GovernanceAction
from governance.admin.base_forms import ReasonForm
from governance.admin.meetings.work_programme.forms import (
    DraftAgendaForm,
    ListPlannedForm,
    PlanItemForm,
    ProgrammeForm,
    RecurringItemsForm,
    ReferForm,
)
from governance.meetings.actions import work_programme
from governance.models import AgendaItem, Person, WorkItem
from governance.rules import agenda


def _validate_add_to_programme(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    return [
        *agenda.validate_on_agenda(agenda_item),
        *work_programme.validate_work_item(body=agenda_item.meeting.body, by=by),
    ]


def _add_to_programme(*, agenda_item: AgendaItem, by: Person, **values: Any) -> WorkItem:
    """Add work arising from an item to the work programme of the same body."""
    return work_programme.plan_item(body=agenda_item.meeting.body, arose_from=agenda_item, by=by, **values)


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

ITEM = {
    "refer": GovernanceAction(
        "Refer to another board",
        "Referred to another board: {about}.",
        work_programme.refer_item,
        "agenda_item",
        work_programme.validate_referral,
        form=ReferForm,
    ),
    "programme": GovernanceAction(
        "Add to work programme",
        "Added to the work programme: {about}.",
        _add_to_programme,
        "agenda_item",
        _validate_add_to_programme,
        form=ProgrammeForm,
    ),
}

MEETING = {
    "draft-agenda": GovernanceAction(
        "Add planned items",
        "Planned items added to {about}.",
        work_programme.draft_agenda,
        "meeting",
        work_programme.validate_draft_agenda,
        form=DraftAgendaForm,
    ),
    "add-recurring": GovernanceAction(
        "Add recurring items",
        "Recurring items added to {about}.",
        work_programme.copy_items,
        "meeting",
        work_programme.validate_copy_items,
        form=RecurringItemsForm,
    ),
}

BODY = {
    "work": GovernanceAction(
        "Add to the work programme",
        "Added to the work programme: {about}.",
        work_programme.plan_item,
        "body",
        work_programme.validate_work_item,
        form=PlanItemForm,
    ),
}

ACTIONS = {"work": WORK, "item": ITEM, "meeting": MEETING, "body": BODY}
