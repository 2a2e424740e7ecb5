"""Save the clerk's notes with the meeting's record around them. `minutes.py` has the rules.

`notes` maps the names in `minutes_text` to HTML, and `exempt_notes` maps agenda item IDs to HTML. A note that is
not given stays as it was.
"""

from collections.abc import Mapping

from governance.core.ledger import chain
from governance.exceptions import raise_if_errors
from governance.meetings.minutes import minutes_text
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.exports import minutes_record
from governance.models import KeptFile, Meeting, Minutes, Person
from governance.models.hiding.reader import as_the_public
from governance.rules import exempt_information
from signpost.errors import ErrorDetail


def write_notes(
    *, meeting: Meeting, notes: Mapping[str, str], by: Person, exempt_notes: Mapping[int, str] | None = None
) -> Minutes:
    """Create or update the draft minutes."""
    with chain.write_transaction():
        meeting = Meeting.objects.select_for_update().get(pk=meeting.pk)
        raise_if_errors(validate_notes(meeting=meeting, by=by))
        draft = minutes_actions.latest(meeting)
        stored = minutes_text.read_notes(draft.text) if draft else {}
        notes = {**stored, **notes}
        text = minutes_text.join_sections(build_html(meeting, notes))
        minutes = minutes_actions.write_minutes(meeting=meeting, text=text, by=by)
        _save_exempt_notes(meeting, notes, exempt_notes or {}, by)
        return minutes


def validate_notes(*, meeting: Meeting, by: Person) -> list[str]:
    errors = minutes_actions.validate_draft(meeting=meeting, by=by)
    draft = minutes_actions.latest(meeting)
    if draft and draft.text and not minutes_text.has_sections(draft.text):
        message = "These minutes are plain text, which notes would replace. Edit the text instead."
        errors.append(ErrorDetail(message, code="minutes_are_plain_text"))
    return errors


def correct_notes(
    *,
    minutes: Minutes,
    notes: Mapping[str, str],
    correction: str,
    at_meeting: Meeting,
    by: Person,
    exempt_notes: Mapping[int, str] | None = None,
    signed: KeptFile | None = None,
) -> Minutes:
    """Correct approved minutes. Their decisions are brought up to date, and `notes` can include the attendance,
    apologies and declarations.

    A change to exempt notes alone makes no new public version.
    """
    with chain.write_transaction():
        minutes = Minutes.objects.get(pk=minutes.pk)
        raise_if_errors(minutes_actions.validate_correction(minutes=minutes, at_meeting=at_meeting, by=by))
        meeting = minutes.meeting
        current = build_html(meeting, {})
        approved = minutes_text.read_sections(minutes.text)
        sections = {**current, **approved, **notes}
        for name in minutes_text.STANDING_SECTIONS:
            if approved and name not in approved and not notes.get(name):
                del sections[name]
        has_exempt_change = _save_exempt_notes(meeting, sections, exempt_notes or {}, by)
        sections[minutes_text.SHORTFALLS] = current[minutes_text.SHORTFALLS]
        for item in meeting.agenda:
            name = minutes_text.get_decisions_name(item)
            sections[name] = current[name]
            if exempt_information.is_private(item):
                heading = f"heading_{item.pk}"
                has_become_private = sections[heading] != minutes_text.clean_html(current[heading])
                if has_become_private and minutes_text.DECLARATIONS in sections:
                    sections[minutes_text.DECLARATIONS] = current[minutes_text.DECLARATIONS]
                sections[heading] = current[heading]
                sections[minutes_text.get_note_name(item)] = ""
        text = minutes_text.join_sections(sections)
        if has_exempt_change and text == minutes.text and signed is None:
            return minutes
        return minutes_actions.correct_minutes(
            minutes=minutes, text=text, correction=correction, at_meeting=at_meeting, signed=signed, by=by
        )


def refresh_draft(*, minutes: Minutes, by: Person) -> None:
    """Store the record as the draft now shows it. Call this before publishing, signing or approving the draft."""
    with chain.write_transaction():
        minutes = Minutes.objects.get(pk=minutes.pk)
        # The clerk must read the notes again after an item becomes private.
        if not minutes_text.follows_record(minutes) or minutes_actions.describe_newly_private(minutes):
            return
        text = minutes_text.join_sections(build_html(minutes.meeting, minutes_text.read_notes(minutes.text)))
        if text != minutes.text:
            minutes_actions.write_minutes(meeting=minutes.meeting, text=text, by=by)


def build_html(meeting: Meeting, notes: Mapping[str, str]) -> dict[str, str]:
    """Return each section's HTML, with the record as the public may read it."""
    with as_the_public():
        sections = minutes_record.build_sections(meeting, notes)
    return {name: minutes_record.to_html(parts) for name, parts in sections.items()}


def _save_exempt_notes(meeting: Meeting, notes: Mapping[str, str], exempt_notes: Mapping[int, str], by: Person) -> bool:
    """Store exempt notes on their items, with any other note on a private item. Return whether any changed."""
    has_changed = False
    for item in meeting.agenda:
        html = exempt_notes.get(item.pk, item.exempt_note)
        if exempt_information.is_private(item):
            html += notes.get(minutes_text.get_note_name(item), "")
        html = minutes_text.clean_html(html)
        if html != item.exempt_note:
            item.exempt_note = html
            chain.save_with_entry(item, action="item.minuted", by=by)
            has_changed = True
    return has_changed
