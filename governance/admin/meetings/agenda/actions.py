"""Admin actions for agenda items."""

from typing import Any

from governance.admin.action_views.base import GovernanceAction, store_uploads
from governance.admin.base_forms import ReasonForm
from governance.admin.decisions.forms import MakePublicForm
from governance.admin.meetings.action_items.forms import ActionForm
from governance.admin.meetings.agenda.forms import AmendItemForm, CloseItemForm, EnterOutcomeForm, SummaryForm
from governance.admin.meetings.papers.forms import PaperForm
from governance.admin.meetings.work_programme.forms import ProgrammeForm, ReferForm
from governance.admin.scrutiny.forms import RecommendForm
from governance.imports.actions import meetings
from governance.meetings.actions import action_items, base, papers, private_session, work_programme
from governance.meetings.actions import agenda as agenda_actions
from governance.models import AgendaItem, Person, WorkItem
from governance.rules import agenda, exempt_information
from governance.scrutiny.actions import recommendations
from signpost.errors import ErrorDetail


def _validate_add_to_programme(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    return [
        *agenda.validate_on_agenda(agenda_item),
        *work_programme.validate_work_item(body=agenda_item.meeting.body, by=by),
    ]


def _add_to_programme(*, agenda_item: AgendaItem, by: Person, **values: Any) -> WorkItem:
    """Add work arising from an item to the work programme of the same body."""
    return work_programme.plan_item(body=agenda_item.meeting.body, arose_from=agenda_item, by=by, **values)


def _validate_assign(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    return action_items.validate_action(body=agenda_item.meeting.body, agenda_item=agenda_item, by=by)


def _validate_make_exempt(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    clerk = base.validate_clerk(body=agenda_item.meeting.body, by=by)
    return [
        *agenda.validate_on_agenda(agenda_item),
        *clerk,
        *private_session.validate_not_already_public(agenda_item=agenda_item),
    ]


def _validate_summarise(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    errors = (
        agenda.validate_on_agenda(agenda_item)
        if exempt_information.is_private(agenda_item)
        else [ErrorDetail("This item is public, so it does not need a public summary.", code="item_is_public")]
    )
    return [*errors, *base.validate_clerk(body=agenda_item.meeting.body, by=by)]


ITEM = {
    "paper": GovernanceAction(
        "Attach a paper",
        "Paper attached: {about}.",
        papers.attach_paper,
        "agenda_item",
        papers.validate_paper,
        form=PaperForm,
        to_kwargs=store_uploads,
    ),
    "action": GovernanceAction(
        "Add action",
        "Action added: {about}.",
        action_items.assign_action,
        "agenda_item",
        _validate_assign,
        form=ActionForm,
    ),
    "outcome": GovernanceAction(
        "Record outcome",
        "Outcome recorded: {about}.",
        meetings.enter_outcome,
        "agenda_item",
        meetings.validate_enter_outcome,
        form=EnterOutcomeForm,
    ),
    "recommend": GovernanceAction(
        "Make recommendation to executive",
        "Recommended to an executive: {about}.",
        recommendations.recommend,
        "agenda_item",
        recommendations.validate_recommendation,
        form=RecommendForm,
    ),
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
    "edit": GovernanceAction(
        "Edit or reorder item",
        "Agenda item updated.",
        agenda_actions.amend_item,
        "agenda_item",
        agenda_actions.validate_item_amendment,
        form=AmendItemForm,
    ),
    "remove": GovernanceAction(
        "Remove from agenda",
        "Removed from the agenda: {about}.",
        agenda_actions.remove_item,
        "agenda_item",
        agenda_actions.validate_item_removal,
        form=ReasonForm,
    ),
    "make-exempt": GovernanceAction(
        "Make exempt (Part 2)",
        "Moved to Part 2: {about}.",
        private_session.make_item_private,
        "agenda_item",
        _validate_make_exempt,
        form=CloseItemForm,
    ),
    "make-public": GovernanceAction(
        "Make public",
        "Made public: {about}.",
        private_session.make_item_public,
        "agenda_item",
        private_session.validate_make_item_public,
        form=MakePublicForm,
    ),
    "summarise": GovernanceAction(
        "Write public summary",
        "Public summary saved: {about}.",
        private_session.summarise_item,
        "agenda_item",
        _validate_summarise,
        form=SummaryForm,
    ),
}

ACTIONS = {"item": ITEM}
