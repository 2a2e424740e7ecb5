"""Minute the apologies and the declarations of interest from the meeting's record."""

import re
from collections.abc import Mapping, Sequence

from governance.meetings import details
from governance.meetings.exports import attendance_list
from governance.meetings.minutes import minutes_text
from governance.models import AgendaItem, Meeting
from governance.rules import agenda, attendance, exempt_information
from signpost.exports.outline import Paragraph, Part

_APOLOGIES = re.compile(r"\bapolog", re.IGNORECASE)
_DECLARATIONS = re.compile(r"\b(declarations?|interests?)\b", re.IGNORECASE)


class StandingItems:
    """Each section goes under its agenda item or, if there is none, after the attendance."""

    def __init__(self, meeting: Meeting, items: Sequence[AgendaItem], notes: Mapping[str, str]) -> None:
        self.meeting = meeting
        self.notes = notes
        self.public_items = [item for item in items if not exempt_information.is_private(item)]
        self.has_private_items = len(self.public_items) < len(items)
        self.attendance = list(
            meeting.attendance.select_related("membership__person").order_by("membership__seat", "pk")
        )
        self.is_recorded = bool(self.attendance) and not details.removed_attendance(meeting)
        self.apologies_item = self._find_item(_APOLOGIES)
        self.declarations_item = self._find_item(_DECLARATIONS)

    def build_sections(self, item: AgendaItem | None) -> dict[str, list[Part]]:
        """Return the sections for an item, or with None those that have no item."""
        sections = {}
        if item == self.apologies_item:
            sections[minutes_text.APOLOGIES] = self._minute_apologies()
        if item == self.declarations_item:
            sections[minutes_text.DECLARATIONS] = self._minute_declarations()
        return sections

    def _find_item(self, subject: re.Pattern[str]) -> AgendaItem | None:
        for item in self.public_items:
            is_standing = item.purpose == AgendaItem.Purpose.STANDING or agenda.is_standing_title(item.title)
            if is_standing and subject.search(item.title):
                return item
        return None

    def _minute_apologies(self) -> list[Part]:
        sentence = attendance_list.describe_apologies(self.meeting, self.attendance)
        if sentence and self.apologies_item:
            return [Paragraph(sentence)]
        if not sentence and self._can_say_none(self.apologies_item, _APOLOGIES):
            return [Paragraph("There were no apologies for absence.")]
        return []

    def _minute_declarations(self) -> list[Part]:
        """An interest in a private item is not public, and nor is whether there was one."""
        declared = [(item, interest) for item in self.public_items for interest in item.interests.all()]
        if declared:
            return [
                Paragraph(attendance.describe_interest(interest), f"Interest in item {item.display_number}")
                for item, interest in declared
                if item != self.declarations_item  # every item already lists its own
            ]
        if not self._can_say_none(self.declarations_item, _DECLARATIONS):
            return []
        if self.has_private_items:
            return [Paragraph("There were no declarations of interest in the public items.")]
        return [Paragraph("There were no declarations of interest.")]

    def _can_say_none(self, item: AgendaItem | None, subject: re.Pattern[str]) -> bool:
        """The clerk's note may give some that the record lacks, such as an officer's apologies."""
        name = minutes_text.get_note_name(item) if item else minutes_text.OPENING
        return self.is_recorded and not subject.search(self.notes.get(name, ""))
