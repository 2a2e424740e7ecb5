"""What a body's meetings left to be done: who, what, by when."""

from governance.exports import formatting
from governance.exports.outline import Outline, Paragraph, Part, Table
from governance.meetings import work_programme
from governance.models import Meeting, MeetingAction
from signpost.dates import format_date


def action_sheet(meeting: Meeting) -> Outline:
    """What the meeting asked for, and what was open from earlier ones."""
    rows = tuple(
        (
            each.text,
            each.owner_title or "Not assigned",
            format_date(each.due_on) if each.due_on else "No date set",
            _stands(each),
        )
        for each in work_programme.actions_for_meeting(meeting).order_by("due_on", "pk")
    )
    part: Part = Table("Actions", ("Action", "Owner", "Due date", "Status"), rows) if rows else Paragraph("No actions.")
    return Outline("Action sheet", formatting.heading(meeting), (part,))


def _stands(action: MeetingAction) -> str:
    """How far it is; of a recommendation also what the executive answered."""
    said = [f"{action.get_state_display()}.", action.progress]
    if action.answered_on and action.answer:
        said.append(f"Response of {format_date(action.answered_on)}: {action.answer}")
    return " ".join(filter(None, said))
