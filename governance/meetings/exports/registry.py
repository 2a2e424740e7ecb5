"""The printable documents of a meeting, and when each becomes public."""

from collections.abc import Callable
from dataclasses import dataclass

from governance.meetings.exports.action_sheet import action_sheet
from governance.meetings.exports.agenda import agenda, pack
from governance.meetings.exports.decision_notice import notice
from governance.meetings.minutes import previous_minutes
from governance.meetings.minutes.exports.minutes import minutes
from governance.models import Decision, Meeting
from governance.models.hiding.reader import as_the_public
from governance.states import MeetingState
from signpost.exports.outline import Outline


@dataclass(frozen=True, slots=True)
class ExportType:
    """A type of printable document."""

    title: str
    build: Callable[[Meeting], Outline]
    is_public: Callable[[Meeting], bool]

    def outline(self, meeting: Meeting) -> Outline:
        """Build the outline with public redactions, whoever requests it."""
        with as_the_public():
            return self.build(Meeting.objects.select_related("body").get(pk=meeting.pk))


def _is_published(meeting: Meeting) -> bool:
    return meeting.papers_published_at is not None


def _was_held(meeting: Meeting) -> bool:
    return meeting.state in (MeetingState.HELD, MeetingState.ADJOURNED)


def _has_decided(meeting: Meeting) -> bool:
    """Return whether the meeting has a decision that is fully or partly public."""
    decisions = Decision.records.open(), Decision.records.open_in_part()
    return any(queryset.filter(agenda_item__meeting=meeting).exists() for queryset in decisions)


KINDS: dict[str, ExportType] = {
    "agenda": ExportType("Agenda", agenda, _is_published),
    "pack": ExportType("Agenda pack", pack, _is_published),
    "minutes": ExportType("Minutes", minutes, previous_minutes.are_published),
    "notice": ExportType("Decision notice", notice, _has_decided),
    "actions": ExportType("Action sheet", action_sheet, _was_held),
}


def get_public_kinds(meeting: Meeting) -> list[str]:
    """Return the keys of the meeting's documents that are public now."""
    if meeting.is_external:
        return []
    return [kind for kind, printed in KINDS.items() if printed.is_public(meeting)]
