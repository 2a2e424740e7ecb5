"""Attach a file to the response to a recommendation, or take it down."""

import hashlib

from django.core.files import File

from governance.core.files import actions as file_actions
from governance.core.ledger import chain
from governance.exceptions import raise_if_errors
from governance.models import MeetingAction, Person, ResponseAttachment
from governance.models.hiding.reader import public_redactor
from governance.scrutiny import emails
from signpost.errors import ErrorDetail


def replace_attachment(*, action: MeetingAction, upload: File | None, by: Person) -> None:
    """Take down any current attachment and add `upload`, in the transaction of an action that has checked `by`."""
    for current in action.attachments.filter(is_removed=False):
        current.is_removed = True
        chain.save_with_entry(current, action="responseattachment.removed", by=by)
        if MeetingAction.objects.public().contains(action):
            emails.notify_attachment_taken_down(current)
    if upload is None:
        return
    raise_if_errors(validate_upload(upload))
    file = file_actions.store_file(name=str(upload.name), data=read_upload(upload), by=by)
    attachment = ResponseAttachment(meeting_action=action, file=file)
    chain.save_with_entry(attachment, action="responseattachment.added", by=by)


def validate_upload(upload: File) -> list[str]:
    data = read_upload(upload)
    if hashlib.sha256(data).hexdigest() in public_redactor().hidden.files:
        message = (
            "This file has been taken down or redacted. Choose another, or ask the monitoring officer to restore it."
        )
        return [ErrorDetail(message, code="file_withheld")]
    return file_actions.validate_file(name=str(upload.name), data=data)


def read_upload(upload: File) -> bytes:
    """Return the whole file, even if it has been read before."""
    return b"".join(upload.chunks())
