"""Admin actions for minutes."""

from governance.admin.action_views.base import GovernanceAction, store_uploads
from governance.admin.meetings.minutes.forms import (
    ConfirmMinutesForm,
    CorrectMinutesForm,
    MinutesForm,
    OfficialRecordForm,
    PublishMinutesForm,
    SignedForm,
)
from governance.meetings.actions import minutes as minutes_actions

MINUTES = {
    "publish": GovernanceAction(
        "Publish draft minutes",
        "Draft published: {about}.",
        minutes_actions.publish_minutes,
        "minutes",
        minutes_actions.validate_publication,
        form=PublishMinutesForm,
    ),
    "confirm": GovernanceAction(
        "Record approval of minutes",
        "Approval recorded: {about}.",
        minutes_actions.confirm_minutes,
        "minutes",
        minutes_actions.validate_confirmation,
        form=ConfirmMinutesForm,
        to_kwargs=store_uploads,
    ),
    "correct": GovernanceAction(
        "Correct minutes",
        "Minutes corrected: {about}.",
        minutes_actions.correct_minutes,
        "minutes",
        minutes_actions.validate_correction,
        form=CorrectMinutesForm,
        to_kwargs=store_uploads,
    ),
    "sign": GovernanceAction(
        "Attach signed minutes",
        "Signed minutes attached: {about}.",
        minutes_actions.sign_minutes,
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

ACTIONS = {"minutes": MINUTES, "meeting": MEETING}
