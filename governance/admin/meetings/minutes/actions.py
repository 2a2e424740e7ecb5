"""Admin actions for minutes."""

from collections.abc import Callable
from functools import partial
from typing import Any

from governance.admin.action_views.base import GovernanceAction, store_uploads
from governance.admin.meetings.minutes.forms import (
    ConfirmMinutesForm,
    CorrectMinutesForm,
    MinutesForm,
    OfficialRecordForm,
    PublishMinutesForm,
    SignedForm,
)
from governance.admin.meetings.minutes.item_actions import ITEM
from governance.meetings.actions import minutes as minutes_actions
from governance.minutes import actions as note_actions
from governance.models import Meeting, Minutes, Person


def _write(*, meeting: Meeting, **values: Any) -> Minutes:
    if "text" in values:
        return minutes_actions.write_minutes(meeting=meeting, **values)
    return note_actions.write_notes(meeting=meeting, **values)


def _correct(*, minutes: Minutes, **values: Any) -> Minutes:
    if "text" in values:
        return minutes_actions.correct_minutes(minutes=minutes, **values)
    return note_actions.correct_notes(minutes=minutes, **values)


def _refresh_and_run(action: Callable[..., Minutes], *, minutes: Minutes, by: Person, **values: Any) -> Minutes:
    note_actions.refresh_draft(minutes=minutes, by=by)
    return action(minutes=minutes, by=by, **values)


def _file_official_record(*, meeting: Meeting, by: Person, **values: Any) -> Meeting:
    if draft := minutes_actions.latest(meeting):
        note_actions.refresh_draft(minutes=draft, by=by)
    return minutes_actions.file_official_record(meeting=meeting, by=by, **values)


MINUTES = {
    "publish": GovernanceAction(
        "Publish draft minutes",
        "Draft published: {about}.",
        partial(_refresh_and_run, minutes_actions.publish_minutes),
        "minutes",
        minutes_actions.validate_publication,
        form=PublishMinutesForm,
    ),
    "confirm": GovernanceAction(
        "Record approval of minutes",
        "Approval recorded: {about}.",
        partial(_refresh_and_run, minutes_actions.confirm_minutes),
        "minutes",
        minutes_actions.validate_confirmation,
        form=ConfirmMinutesForm,
        to_kwargs=store_uploads,
    ),
    "correct": GovernanceAction(
        "Correct minutes",
        "Minutes corrected: {about}.",
        _correct,
        "minutes",
        minutes_actions.validate_correction,
        form=CorrectMinutesForm,
        to_kwargs=store_uploads,
    ),
    "sign": GovernanceAction(
        "Attach signed minutes",
        "Signed minutes attached: {about}.",
        partial(_refresh_and_run, minutes_actions.sign_minutes),
        "minutes",
        minutes_actions.validate_signing,
        form=SignedForm,
        to_kwargs=store_uploads,
    ),
}

MEETING = {
    "minutes": GovernanceAction(
        "Write minutes",
        "Minutes saved: {about}.",
        _write,
        "meeting",
        minutes_actions.validate_draft,
        form=MinutesForm,
        button="Save minutes",
        opens_result=True,
    ),
    "record": GovernanceAction(
        "Save official record",
        "Official record saved: {about}.",
        _file_official_record,
        "meeting",
        minutes_actions.validate_official_record,
        form=OfficialRecordForm,
        to_kwargs=store_uploads,
    ),
}

ACTIONS = {"minutes": MINUTES, "meeting": MEETING, "item": ITEM}
