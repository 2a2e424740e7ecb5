"""Correct a meeting's action, or a scrutiny question or recommendation."""

import re
from typing import Any

from django.core.files import File

from governance.core import permissions
from governance.core.ledger import chain, corrections
from governance.core.permissions import validate_clerk
from governance.exceptions import raise_if_errors
from governance.meetings.exports.formatting import format_action
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import Meeting, MeetingAction, Minutes, Person
from governance.rules import notice_periods
from governance.scrutiny import emails as scrutiny_emails
from governance.scrutiny.actions import questions, recommendations
from signpost.errors import ErrorDetail

REQUEST_FIELDS = ("asked_of", "received_on")
_RESPONSE_FIELDS = ("outcome", "answer", "answered_on")


def list_correctable_fields(action: MeetingAction) -> list[str]:
    names = ["text"]
    if action.asked_of_id is None:  # a recommendation's deadline is set by law
        names += ["owner_title", "due_on"]
    elif action.answered_on:
        names += ["received_on", "outcome"]
    else:
        names += REQUEST_FIELDS
    if action.answered_on:
        names += ["answer", "answered_on"]
    if action.progress:
        names.append("progress")
    return names


def correct_action(
    *,
    action: MeetingAction,
    reason: str,
    by: Person,
    attachment: File | None = None,
    remove_attachment: bool = False,
    **values: Any,
) -> MeetingAction:
    """Correct an open or closed action, and its line in the draft minutes. See `list_correctable_fields()`."""
    with chain.write_transaction():
        action = MeetingAction.objects.select_for_update().get(pk=action.pk)
        raise_if_errors(validate_action_correction(action=action, by=by))
        if unknown := values.keys() - set(list_correctable_fields(action)):
            raise ValueError(f"These fields cannot be corrected: {', '.join(sorted(unknown))}")
        old_line = format_action(action)
        was_asked_of = action.asked_of
        changes_attachment = attachment is not None or remove_attachment
        if changes_attachment and not (action.asked_of_id and action.answered_on):
            raise ValueError("Only the response to a recommendation has an attachment.")
        changed = {name for name, value in values.items() if corrections.is_different(getattr(action, name), value)}
        if changed or not changes_attachment:
            corrections.apply_values(action, values)
        raise_if_errors(_validate_changes(action, changed, by))
        _update_request(action, changed)
        is_public = MeetingAction.objects.public().filter(pk=action.pk).exists()
        corrections.save_correction(action, reason=reason, was_public=is_public, by=by)
        if is_public and action.agenda_item:
            _correct_draft_minutes(action.agenda_item.meeting, old_line, format_action(action), reason, by)
        if changes_attachment:
            recommendations.replace_attachment(action=action, upload=attachment, by=by)
        if action.asked_of_id and (changes_attachment or changed.intersection(_RESPONSE_FIELDS)):
            scrutiny_emails.notify_answered(action, is_correction=True)
        is_awaited = action.state == MeetingAction.State.OPEN and action.answered_on is None
        if was_asked_of and is_awaited and changed.intersection(REQUEST_FIELDS):
            scrutiny_emails.notify_request_corrected(action, was_asked_of=was_asked_of, by=by)
        return action


def _update_request(action: MeetingAction, changed: set[str]) -> None:
    """Update the fields that follow from a recommendation's addressee and date received."""
    if action.asked_of and "asked_of" in changed:
        action.owner_title = action.asked_of.name
        action.chased_on = None
    if action.received_on and "received_on" in changed:
        action.due_on = notice_periods.response_due(action.received_on)
        action.chased_on = None


def validate_action_correction(*, action: MeetingAction, by: Person) -> list[str]:
    """Allow anyone who could have entered the action or its response."""
    if action.answered_on and recommendations.can_respond(action, by):
        return []
    return _validate_author(action, by)


def _validate_author(action: MeetingAction, by: Person) -> list[str]:
    if action.asked_of_id:
        return permissions.validate_scrutiny_officer(by, body=action.body)
    errors = validate_clerk(body=action.body, by=by)
    if errors and not questions.validate_response(question=action, by=by):
        return []
    return errors


def _validate_changes(action: MeetingAction, changed: set[str], by: Person) -> list[str]:
    errors = corrections.validate_wording(action.text)
    if changed.difference(_RESPONSE_FIELDS) and _validate_author(action, by):
        message = f"You can correct only the response. Ask the clerk of the {action.body} to correct anything else."
        errors.append(ErrorDetail(message, code="response_only"))
    if "owner_title" in changed and not (action.owner_id or action.owner_title.strip()):
        errors.append(ErrorDetail("Enter the post that is responsible.", code="owner_required"))
    if "due_on" in changed and action.due_on and action.agenda_item:
        errors += questions.validate_deadline(agenda_item=action.agenda_item, due_on=action.due_on, response="")
    if changed.intersection(_RESPONSE_FIELDS):
        errors += _validate_response(action)
    if changed.intersection(REQUEST_FIELDS):
        errors += _validate_request(action)
    return errors


def _validate_request(action: MeetingAction) -> list[str]:
    if action.asked_of is None or action.received_on is None:
        return [ErrorDetail("Enter who must respond and the date received.", code="request_required")]
    if action.answered_on and action.received_on > action.answered_on:
        return [ErrorDetail("The date received cannot be after the date of response.", code="received_after_response")]
    if action.agenda_item is None:
        return []
    return recommendations.validate_details(
        agenda_item=action.agenda_item, to=action.asked_of, received_on=action.received_on
    )


def _validate_response(action: MeetingAction) -> list[str]:
    if action.answered_on is None or not action.answer.strip():
        return [ErrorDetail("Enter the response and its date.", code="response_required")]
    if action.asked_of_id:
        errors = recommendations.validate_outcome(action.outcome)
        return errors + recommendations.validate_response_date(action=action, answered_on=action.answered_on)
    return questions.validate_response_date(question=action, answered_on=action.answered_on)


def _correct_draft_minutes(meeting: Meeting, old_line: str, new_line: str, reason: str, by: Person) -> None:
    """Replace the generated line. Signed, approved or reworded minutes print the correction after their text."""
    minutes = minutes_actions.latest(meeting)
    if minutes is None or minutes.state != Minutes.State.DRAFT or minutes.signed_id or old_line == new_line:
        return
    parts = re.split(rf"{re.escape(old_line)}(?=\r?$)", minutes.text, flags=re.MULTILINE)
    occurrences = len(parts) - 1
    if occurrences == 1:
        minutes.text = new_line.join(parts)
        corrections.save_correction(minutes, reason=reason, was_public=not minutes.is_unpublished, by=by)
