"""Find the meeting that a draft goes to next."""

from dataclasses import dataclass
from datetime import date

from django.utils import timezone

from governance.admin.documents.page.facts import EditionFacts
from governance.admin.record_urls import get_detail_url
from governance.models import Body, Meeting
from governance.rules import approval_routes
from governance.states import TO_COME, EditionState


@dataclass(frozen=True, slots=True)
class NextMeeting:
    """`is_booked` is false if this is only the board's next meeting, and the draft is not on its agenda yet."""

    body: Body
    day: date | None = None
    url: str = ""
    is_booked: bool = False


class Diary:
    """Each body's next meeting, loaded once for all drafts."""

    def __init__(self, today: date) -> None:
        self.bodies = Body.objects.in_bulk()
        upcoming = Meeting.objects.filter(state__in=TO_COME, starts_at__date__gte=today)
        self.meetings: dict[int, Meeting] = {}
        for meeting in upcoming.order_by("starts_at"):
            self.meetings.setdefault(meeting.body_id, meeting)

    def find_next(self, facts: EditionFacts) -> NextMeeting | None:
        """Return the draft's planned workshop, the meeting that lists it, or else its next board's next meeting."""
        if facts.is_draft:
            return self._find_for_draft(facts)
        if facts.edition.state != EditionState.IN_GOVERNANCE or facts.submission is None:
            return None
        if facts.item:
            return self._describe(facts.item.meeting, is_booked=True)
        if facts.open_submission:
            return self._find_for_body(facts.submission.body_id)
        for stage in approval_routes.stages(facts.submission.passage):
            if stage.number > facts.submission.stage:
                return self._find_for_body(stage.body)
        return None

    def _find_for_draft(self, facts: EditionFacts) -> NextMeeting | None:
        workshop = facts.workshop
        if workshop and not workshop.is_completed:
            return NextMeeting(workshop.body, workshop.held_on, get_detail_url(workshop), is_booked=True)
        for stage in facts.expected_stages:
            is_done = stage.is_workshop and workshop is not None
            if not is_done:
                return self._find_for_body(stage.body_id)
        return None

    def _find_for_body(self, body_id: int) -> NextMeeting:
        if meeting := self.meetings.get(body_id):
            return self._describe(meeting, is_booked=False)
        return NextMeeting(self.bodies[body_id])

    def _describe(self, meeting: Meeting, *, is_booked: bool) -> NextMeeting:
        day = timezone.localdate(meeting.starts_at)
        return NextMeeting(self.bodies[meeting.body_id], day, get_detail_url(meeting), is_booked)


def list_route_bodies(facts: EditionFacts) -> list[int]:
    """Return the IDs of the bodies on the edition's route or, for a draft, on the route that it is expected to take."""
    if facts.is_draft:
        return [stage.body_id for stage in facts.expected_stages]
    passage = facts.edition.latest_passage
    if passage is None:
        return []
    return [stage.body for stage in approval_routes.stages(passage)]
