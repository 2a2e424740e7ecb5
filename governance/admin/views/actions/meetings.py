"""What is done to a meeting, its items, papers, minutes and actions, besides attendance and decisions."""

from functools import partial
from typing import Any

from governance.admin.forms import meeting_actions as forms
from governance.admin.forms.decisions import OpenForm, WhyForm
from governance.admin.forms.withholding import DraftAgendaForm, TakeAgainForm
from governance.admin.views.actions.base import Act, with_files
from governance.imports.actions import meetings
from governance.lib import dates
from governance.meetings.actions import action_items, base, papers, private_session, schedule, work_programme
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions import minutes as minutes_actions
from governance.models import AgendaItem, Person, WorkItem
from governance.rules import agenda, exempt_information
from governance.scrutiny.actions import recommendations
from governance.states import MeetingState


def _may_plan(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    return [*agenda.refusals(agenda_item), *work_programme.refusals(body=agenda_item.meeting.body, by=by)]


def _plan(*, agenda_item: AgendaItem, by: Person, **typed: Any) -> WorkItem:
    """What an item asked for, in its own body's work programme."""
    return work_programme.plan_item(body=agenda_item.meeting.body, arose_from=agenda_item, by=by, **typed)


def _may_assign(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    return action_items.refusals(body=agenda_item.meeting.body, agenda_item=agenda_item, by=by)


def _may_close(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    clerk = base.refusals(body=agenda_item.meeting.body, by=by)
    return [
        *agenda.refusals(agenda_item),
        *clerk,
        *private_session.refusals_of_what_is_public(agenda_item=agenda_item),
    ]


def _may_summarise(*, agenda_item: AgendaItem, by: Person) -> list[str]:
    is_open = (
        agenda.refusals(agenda_item)
        if exempt_information.is_private(agenda_item)
        else ["The item is open: everyone reads it as it is."]
    )
    return [*is_open, *base.refusals(body=agenda_item.meeting.body, by=by)]


def _may_call_off(state: MeetingState) -> partial[list[str]]:
    return partial(schedule.refusals_to_call_off, state=state)


def _on_the_clock(typed: dict[str, Any]) -> str:
    return dates.caution(typed["starts_at"])


MEETING = {
    "publish": Act(
        "Publish the papers",
        "Papers published: {about}.",
        "meeting",
        papers.publish_papers,
        papers.refusals_to_publish,
        forms.PublishForm,
    ),
    "put-right": Act(
        "Put right when and where it is",
        "Put right when and where it is.",
        "meeting",
        schedule.amend_meeting,
        schedule.refusals_to_amend_meeting,
        forms.AmendMeetingForm,
        cautions=_on_the_clock,
    ),
    "postpone": Act(
        "Put it off to another day",
        "Put off to another day: {about}.",
        "meeting",
        schedule.postpone_meeting,
        schedule.refusals_to_postpone,
        forms.OtherDayForm,
        cautions=_on_the_clock,
    ),
    "cancel": Act(
        "Cancel it",
        "Cancelled: {about}.",
        "meeting",
        schedule.cancel_meeting,
        _may_call_off(MeetingState.CANCELLED),
        WhyForm,
    ),
    "inquorate": Act(
        "Too few came",
        "Noted that too few came: {about}.",
        "meeting",
        schedule.find_inquorate,
        _may_call_off(MeetingState.INQUORATE),
        WhyForm,
    ),
    "not-held": Act(
        "It was not held after all",
        "Not held after all: {about}.",
        "meeting",
        schedule.take_back_held,
        schedule.refusals_to_take_back_held,
        WhyForm,
    ),
    "adjourn": Act(
        "Adjourn it to another day",
        "Adjourned to another day: {about}.",
        "meeting",
        schedule.adjourn_meeting,
        schedule.refusals_to_adjourn,
        forms.OtherDayForm,
        cautions=_on_the_clock,
    ),
    "relist": Act(
        "Put its items on another agenda",
        "Items put on another agenda: {about}.",
        "meeting",
        schedule.relist,
        schedule.refusals_to_relist,
        forms.RelistForm,
    ),
    "relist-anew": Act(
        "Schedule another meeting with its items",
        "Another meeting scheduled, with its items: {about}.",
        "meeting",
        schedule.relist_anew,
        schedule.refusals_to_relist_anew,
        forms.MeetAnewForm,
        cautions=_on_the_clock,
    ),
    "draft-agenda": Act(
        "Put it on this agenda",
        "On the agenda: what was planned for {about}.",
        "meeting",
        work_programme.draft_agenda,
        work_programme.refusals_to_draft,
        DraftAgendaForm,
    ),
    "take-again": Act(
        "Put these on this agenda",
        "On the agenda: what is taken again at {about}.",
        "meeting",
        work_programme.take_again,
        work_programme.refusals_to_take_again,
        TakeAgainForm,
    ),
    "minutes": Act(
        "Write the minutes",
        "Minutes saved: {about}.",
        "meeting",
        minutes_actions.write_minutes,
        minutes_actions.refusals,
        forms.MinutesForm,
    ),
    "record": Act(
        "Say where its official record is",
        "Saved where the official record is: {about}.",
        "meeting",
        minutes_actions.file_official_record,
        minutes_actions.refusals_to_file_record,
        forms.OfficialRecordForm,
        with_files,
    ),
}
ITEM = {
    "paper": Act(
        "Attach a paper",
        "Paper attached: {about}.",
        "agenda_item",
        papers.attach_paper,
        papers.refusals,
        forms.PaperForm,
        with_files,
    ),
    "action": Act(
        "Note an action",
        "Action noted: {about}.",
        "agenda_item",
        action_items.assign_action,
        _may_assign,
        forms.ActionForm,
    ),
    "outcome": Act(
        "Enter what was decided",
        "Entered what was decided: {about}.",
        "agenda_item",
        meetings.enter_outcome,
        meetings.refusals_to_enter,
        forms.EnterOutcomeForm,
    ),
    "recommend": Act(
        "Recommend it to an executive",
        "Recommended to an executive: {about}.",
        "agenda_item",
        recommendations.recommend,
        recommendations.refusals,
        forms.RecommendForm,
    ),
    "refer": Act(
        "Refer it to another body",
        "Referred to another body: {about}.",
        "agenda_item",
        work_programme.refer_item,
        work_programme.refusals_to_refer,
        forms.ReferForm,
    ),
    "programme": Act(
        "Add to the work programme",
        "Added to the work programme: {about}.",
        "agenda_item",
        _plan,
        _may_plan,
        forms.ProgrammeForm,
    ),
    "put-right": Act(
        "Put it right, or move it on the agenda",
        "Put right on the agenda.",
        "agenda_item",
        agenda_actions.amend_item,
        agenda_actions.refusals_to_amend,
        forms.AmendItemForm,
    ),
    "take-off": Act(
        "Take it off the agenda",
        "Taken off the agenda: {about}.",
        "agenda_item",
        agenda_actions.take_off_item,
        agenda_actions.refusals_to_take_off,
        WhyForm,
    ),
    "close": Act(
        "Take it in private",
        "Taken in private: {about}.",
        "agenda_item",
        private_session.close_item,
        _may_close,
        forms.CloseItemForm,
    ),
    "open": Act(
        "Open it to the public",
        "Open to the public: {about}.",
        "agenda_item",
        private_session.open_item,
        private_session.refusals_to_open_item,
        OpenForm,
    ),
    "summarise": Act(
        "Write what everyone may read of it",
        "Saved what everyone may read: {about}.",
        "agenda_item",
        private_session.summarise_item,
        _may_summarise,
        forms.SummaryForm,
    ),
}
PAPER = {
    "supply": Act(
        "Hand it in",
        "Handed in: {about}.",
        "paper",
        papers.supply_paper,
        papers.refusals_to_supply,
        forms.SupplyForm,
        with_files,
    ),
    "correct": Act(
        "Replace it",
        "Replaced: {about}.",
        "paper",
        papers.correct_paper,
        papers.refusals_to_correct,
        forms.CorrectPaperForm,
        with_files,
    ),
}
MINUTES = {
    "publish": Act(
        "Publish the draft",
        "Draft published: {about}.",
        "minutes",
        minutes_actions.publish_minutes,
        minutes_actions.refusals_to_publish,
        forms.PublishMinutesForm,
    ),
    "confirm": Act(
        "Say that they were confirmed",
        "Noted as confirmed: {about}.",
        "minutes",
        minutes_actions.confirm_minutes,
        minutes_actions.refusals_to_confirm,
        forms.ConfirmMinutesForm,
        with_files,
    ),
    "correct": Act(
        "Enter the corrected minutes",
        "Corrected minutes entered: {about}.",
        "minutes",
        minutes_actions.correct_minutes,
        minutes_actions.refusals_to_correct,
        forms.CorrectMinutesForm,
        with_files,
    ),
    "sign": Act(
        "Attach the signed minutes",
        "Signed minutes attached: {about}.",
        "minutes",
        minutes_actions.sign_minutes,
        minutes_actions.refusals_to_sign,
        forms.SignedForm,
        with_files,
    ),
}
ACTION = {
    "progress": Act(
        "Say how far it is",
        "Progress noted: {about}.",
        "action",
        action_items.report_progress,
        action_items.refusals_to_report,
        forms.ProgressForm,
    ),
    "answer": Act(
        "Enter the answer",
        "Answer entered: {about}.",
        "action",
        recommendations.answer,
        recommendations.refusals_to_answer,
        forms.AnswerRecommendationForm,
    ),
    "close": Act(
        "Close it",
        "Closed: {about}.",
        "action",
        action_items.close_action,
        action_items.refusals_to_close,
        forms.CloseActionForm,
    ),
}
