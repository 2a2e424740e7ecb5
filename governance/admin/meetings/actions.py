"""Admin actions for scheduling and running meetings."""

from functools import partial
from typing import Any

from governance.admin.action_views.base import GovernanceAction, store_uploads
from governance.admin.base_forms import ReasonForm
from governance.admin.meetings.attendance.forms import ApologiesForm
from governance.admin.meetings.forms import AmendMeetingForm, MeetingDateForm, RelistForm, RescheduleForm
from governance.admin.meetings.minutes.forms import MinutesForm, OfficialRecordForm
from governance.admin.meetings.papers.forms import PublishForm
from governance.admin.meetings.work_programme.forms import DraftAgendaForm, RecurringItemsForm
from governance.lib import dates
from governance.meetings.actions import apologies, papers, schedule, work_programme
from governance.meetings.actions import minutes as minutes_actions
from governance.states import MeetingState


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
        form=PublishForm,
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
        form=AmendMeetingForm,
        get_warning=_start_time_warning,
    ),
    "postpone": GovernanceAction(
        "Postpone meeting",
        "Meeting postponed: {about}.",
        schedule.postpone_meeting,
        "meeting",
        schedule.validate_postponement,
        form=RescheduleForm,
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
        form=RescheduleForm,
        get_warning=_start_time_warning,
    ),
    "move-items": GovernanceAction(
        "Move items to another meeting",
        "Items moved to another meeting: {about}.",
        schedule.carry_forward,
        "meeting",
        schedule.validate_carry_forward,
        form=RelistForm,
    ),
    "move-items-to-new": GovernanceAction(
        "Move items to a new meeting",
        "Items moved to a new meeting: {about}.",
        schedule.carry_forward_to_new_meeting,
        "meeting",
        schedule.validate_carry_forward_to_new_meeting,
        form=MeetingDateForm,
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
        form=MinutesForm,
        button="Save minutes",
    ),
    "record": GovernanceAction(
        "Save official record",
        "Official record saved: {about}.",
        minutes_actions.file_official_record,
        "meeting",
        minutes_actions.validate_official_record,
        form=OfficialRecordForm,
        to_kwargs=store_uploads,
    ),
}

ACTIONS = {"meeting": MEETING}
