"""Actions on meetings, agenda items, papers, minutes and meeting actions."""

from functools import partial
from typing import Any

from governance.admin.forms import meeting_actions as forms
from governance.admin.forms.attendance import ApologiesForm
from governance.admin.forms.base import ReasonForm
from governance.admin.forms.decisions import MakePublicForm
from governance.admin.forms.work_programme import DraftAgendaForm, RecurringItemsForm
from governance.admin.papers import forms as paper_forms
from governance.admin.views.actions.base import GovernanceAction, store_uploads
from governance.imports.actions import meetings
from governance.lib import dates
from governance.meetings.actions import (
    action_items,
    apologies,
    base,
    papers,
    private_session,
    schedule,
    takedowns,
    work_programme,
)
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions import minutes as minutes_actions
from governance.models import AgendaItem, Person, WorkItem
from governance.rules import agenda, exempt_information
from governance.scrutiny.actions import recommendations
from governance.states import MeetingState
from signpost.errors import ErrorDetail


def _describe_old_version(data: dict[str, Any]) -> str:
    if "take_down" not in data:
        return ""
    if data["take_down"]:
        return f" The old version has been taken down. {paper_forms.describe_oversight()}"
    return " The old version can still be read."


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


def _call_off_validator(state: MeetingState) -> partial[list[str]]:
    return partial(schedule.validate_call_off, state=state)


def _start_time_warning(data: dict[str, Any]) -> str:
    return dates.ambiguous_time_warning(data["starts_at"])


MEETING = {
    "publish": GovernanceAction(
        "Publish agenda and papers",
        "Papers published: {about}.",
        papers.publish_papers,
        "meeting",
        papers.validate_publication,
        form=forms.PublishForm,
    ),
    "apologies": GovernanceAction(
        "Record apologies",
        "Apologies saved.",
        apologies.record_apologies,
        "meeting",
        apologies.validate_apologies,
        form=ApologiesForm,
        button="Save apologies",
    ),
    "edit": GovernanceAction(
        "Edit date and venue",
        "Date and venue updated.",
        schedule.amend_meeting,
        "meeting",
        schedule.validate_meeting_amendment,
        form=forms.AmendMeetingForm,
        get_warning=_start_time_warning,
    ),
    "postpone": GovernanceAction(
        "Postpone meeting",
        "Meeting postponed: {about}.",
        schedule.postpone_meeting,
        "meeting",
        schedule.validate_postponement,
        form=forms.RescheduleForm,
        get_warning=_start_time_warning,
    ),
    "cancel": GovernanceAction(
        "Cancel meeting",
        "Cancelled: {about}.",
        schedule.cancel_meeting,
        "meeting",
        _call_off_validator(MeetingState.CANCELLED),
        form=ReasonForm,
    ),
    "inquorate": GovernanceAction(
        "Record as inquorate",
        "Recorded as inquorate: {about}.",
        schedule.mark_inquorate,
        "meeting",
        _call_off_validator(MeetingState.INQUORATE),
        form=ReasonForm,
    ),
    "not-held": GovernanceAction(
        "Mark as not held",
        "Marked as not held: {about}.",
        schedule.undo_hold,
        "meeting",
        schedule.validate_undo_hold,
        form=ReasonForm,
    ),
    "adjourn": GovernanceAction(
        "Adjourn meeting",
        "Meeting adjourned: {about}.",
        schedule.adjourn_meeting,
        "meeting",
        schedule.validate_adjournment,
        form=forms.RescheduleForm,
        get_warning=_start_time_warning,
    ),
    "move-items": GovernanceAction(
        "Move items to another meeting",
        "Items moved to another meeting: {about}.",
        schedule.carry_forward,
        "meeting",
        schedule.validate_carry_forward,
        form=forms.RelistForm,
    ),
    "move-items-to-new": GovernanceAction(
        "Move items to a new meeting",
        "Items moved to a new meeting: {about}.",
        schedule.carry_forward_to_new_meeting,
        "meeting",
        schedule.validate_carry_forward_to_new_meeting,
        form=forms.MeetingDateForm,
        get_warning=_start_time_warning,
    ),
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
    "minutes": GovernanceAction(
        "Write minutes",
        "Minutes saved: {about}.",
        minutes_actions.write_minutes,
        "meeting",
        minutes_actions.validate_draft,
        form=forms.MinutesForm,
        button="Save minutes",
    ),
    "record": GovernanceAction(
        "Save official record",
        "Official record saved: {about}.",
        minutes_actions.file_official_record,
        "meeting",
        minutes_actions.validate_official_record,
        form=forms.OfficialRecordForm,
        to_kwargs=store_uploads,
    ),
}
ITEM = {
    "paper": GovernanceAction(
        "Attach a paper",
        "Paper attached: {about}.",
        papers.attach_paper,
        "agenda_item",
        papers.validate_paper,
        form=forms.PaperForm,
        to_kwargs=store_uploads,
    ),
    "action": GovernanceAction(
        "Add action",
        "Action added: {about}.",
        action_items.assign_action,
        "agenda_item",
        _validate_assign,
        form=forms.ActionForm,
    ),
    "outcome": GovernanceAction(
        "Record outcome",
        "Outcome recorded: {about}.",
        meetings.enter_outcome,
        "agenda_item",
        meetings.validate_enter_outcome,
        form=forms.EnterOutcomeForm,
    ),
    "recommend": GovernanceAction(
        "Make recommendation to executive",
        "Recommended to an executive: {about}.",
        recommendations.recommend,
        "agenda_item",
        recommendations.validate_recommendation,
        form=forms.RecommendForm,
    ),
    "refer": GovernanceAction(
        "Refer to another board",
        "Referred to another board: {about}.",
        work_programme.refer_item,
        "agenda_item",
        work_programme.validate_referral,
        form=forms.ReferForm,
    ),
    "programme": GovernanceAction(
        "Add to work programme",
        "Added to the work programme: {about}.",
        _add_to_programme,
        "agenda_item",
        _validate_add_to_programme,
        form=forms.ProgrammeForm,
    ),
    "edit": GovernanceAction(
        "Edit or reorder item",
        "Agenda item updated.",
        agenda_actions.amend_item,
        "agenda_item",
        agenda_actions.validate_item_amendment,
        form=forms.AmendItemForm,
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
        form=forms.CloseItemForm,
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
        form=forms.SummaryForm,
    ),
}
PAPER = {
    "upload": GovernanceAction(
        "Upload paper",
        "Paper uploaded: {about}.",
        papers.supply_paper,
        "paper",
        papers.validate_supply,
        form=forms.SupplyForm,
        to_kwargs=store_uploads,
    ),
    "correct": GovernanceAction(
        "Replace paper",
        "Replaced: {about}. Publish the papers to issue the new version.",
        papers.correct_paper,
        "paper",
        papers.validate_correction,
        form=paper_forms.CorrectPaperForm,
        to_kwargs=store_uploads,
        get_warning=_describe_old_version,
    ),
    "remove": GovernanceAction(
        "Remove paper",
        "Removed: {about}.",
        takedowns.remove_paper,
        "paper",
        takedowns.validate_removal,
        form=paper_forms.RemovePaperForm,
    ),
    "take-down": GovernanceAction(
        "Take down now",
        "The paper has been taken down.",
        takedowns.take_down_paper,
        "paper",
        takedowns.validate_takedown,
        form=paper_forms.TakeDownForm,
        get_warning=lambda data: f" {paper_forms.describe_oversight()}",
    ),
    "restore": GovernanceAction(
        "Restore paper",
        "Restored: {about}.",
        takedowns.restore_paper,
        "paper",
        takedowns.validate_restoration,
        form=paper_forms.RestorePaperForm,
    ),
}
MINUTES = {
    "publish": GovernanceAction(
        "Publish draft minutes",
        "Draft published: {about}.",
        minutes_actions.publish_minutes,
        "minutes",
        minutes_actions.validate_publication,
        form=forms.PublishMinutesForm,
    ),
    "confirm": GovernanceAction(
        "Record approval of minutes",
        "Approval recorded: {about}.",
        minutes_actions.confirm_minutes,
        "minutes",
        minutes_actions.validate_confirmation,
        form=forms.ConfirmMinutesForm,
        to_kwargs=store_uploads,
    ),
    "correct": GovernanceAction(
        "Correct minutes",
        "Minutes corrected: {about}.",
        minutes_actions.correct_minutes,
        "minutes",
        minutes_actions.validate_correction,
        form=forms.CorrectMinutesForm,
        to_kwargs=store_uploads,
    ),
    "sign": GovernanceAction(
        "Attach signed minutes",
        "Signed minutes attached: {about}.",
        minutes_actions.sign_minutes,
        "minutes",
        minutes_actions.validate_signing,
        form=forms.SignedForm,
        to_kwargs=store_uploads,
    ),
}
ACTION = {
    "progress": GovernanceAction(
        "Update progress",
        "Progress updated: {about}.",
        action_items.report_progress,
        "action",
        action_items.validate_progress,
        form=forms.ProgressForm,
    ),
    "answer": GovernanceAction(
        "Record response",
        "Response recorded: {about}.",
        recommendations.answer,
        "action",
        recommendations.validate_response,
        form=forms.AnswerRecommendationForm,
    ),
    "close": GovernanceAction(
        "Close action",
        "Closed: {about}.",
        action_items.close_action,
        "action",
        action_items.validate_close,
        form=forms.CloseActionForm,
    ),
}
