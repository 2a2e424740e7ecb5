"""Admin actions for a body that keeps its own record."""

from dataclasses import fields
from typing import Any

from governance.admin.action_views.base import GovernanceAction, store_uploads
from governance.admin.external import forms
from governance.decisions.actions import external
from governance.exceptions import ActionError
from governance.meetings.actions import external as external_meetings
from governance.meetings.actions import minutes
from governance.models import Decision, Edition, Person
from governance.rules.types import Resolution


def _decision_kwargs(data: dict[str, Any], by: Person) -> dict[str, Any]:
    resolved = {field.name: data.pop(field.name) for field in fields(Resolution) if field.name in data}
    return {"resolution": Resolution(**resolved), **store_uploads(data, by)}


def _record_on_edition(*, edition: Edition, **values: Any) -> Decision:
    submission = external_meetings.find_waiting_submission(edition)
    if submission is None:
        raise ActionError([external_meetings.NOT_WAITING])
    return external.record_external_decision(body=submission.body, submission=submission, **values)


def _validate_on_edition(*, edition: Edition, by: Person) -> list[str]:
    submission = external_meetings.find_waiting_submission(edition)
    if submission is None:
        return [external_meetings.NOT_WAITING]
    return external.validate_external_decision(body=submission.body, submission=submission, by=by)


# These are offered as the edition's next steps, not in its list of actions.
EDITION = {
    "send": GovernanceAction(
        "Enter the meeting date",
        "Date saved. Now download the papers and send them to the board’s clerk.",
        external_meetings.send_to_board,
        "edition",
        external_meetings.validate_send,
        form=forms.SendForm,
        button="Save date",
    ),
    "correct-date": GovernanceAction(
        "Correct",
        "Date corrected. The cover report now has the new date.",
        external_meetings.correct_meeting_date,
        "edition",
        external_meetings.validate_date_correction,
        form=forms.CorrectDateForm,
        button="Save correction",
    ),
    "their-decision": GovernanceAction(
        "Record their decision",
        "Decision recorded: {about}.",
        _record_on_edition,
        "edition",
        _validate_on_edition,
        form=forms.TheirDecisionForm,
        to_kwargs=_decision_kwargs,
    ),
}

BODY = {
    "their-decision": GovernanceAction(
        "Record their decision",
        "Decision recorded for the {about}.",
        external.record_external_decision,
        "body",
        external.validate_external_decision,
        form=forms.TheirDecisionForm,
        to_kwargs=_decision_kwargs,
    ),
    "their-meeting": GovernanceAction(
        "Record their meeting",
        "Meeting recorded. Add its questions and recommendations below.",
        external_meetings.record_scrutiny_item,
        "body",
        external_meetings.validate_scrutiny_item,
        form=forms.ScrutinyItemForm,
        success_url_name="scrutiny_admin:index",
    ),
}

MEETING = {
    "add-minutes": GovernanceAction(
        "Add the minutes",
        "Minutes added: {about}.",
        minutes.file_official_record,
        "meeting",
        external_meetings.validate_minutes_link,
        form=forms.MinutesLinkForm,
        to_kwargs=store_uploads,
    ),
    "correct-minutes": GovernanceAction(
        "Correct",
        "Corrected: the minutes of {about}.",
        external_meetings.correct_minutes_link,
        "meeting",
        external_meetings.validate_minutes_link,
        form=forms.CorrectMinutesLinkForm,
        to_kwargs=store_uploads,
        button="Save correction",
    ),
}

ITEM = {
    "correct-title": GovernanceAction(
        "Correct",
        "Correction saved.",
        external_meetings.correct_item_title,
        "agenda_item",
        external_meetings.validate_title_correction,
        form=forms.CorrectTitleForm,
        button="Save correction",
    ),
}

ACTIONS = {"item": ITEM, "edition": EDITION, "body": BODY, "meeting": MEETING}
