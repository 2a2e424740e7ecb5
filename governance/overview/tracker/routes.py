"""An edition's place on its route, and the meeting that it goes to next."""

from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property

from django.utils import timezone

from governance.approvals.public import Step
from governance.core.ledger.serializers import subject_of
from governance.models import Body, Meeting
from governance.models.hiding.reader import unredacted
from governance.overview.editions.admin.facts import SharedFacts
from governance.overview.editions.admin.route import list_steps
from governance.rules import approval_routes
from governance.states import TO_COME
from governance.ui.record_urls import get_detail_url


@dataclass(frozen=True, slots=True)
class NextMeeting:
    """`is_booked` is false if this is only the board's next meeting, and the draft is not on its agenda yet."""

    board: str
    day: date | None = None
    url: str = ""
    is_booked: bool = False


@dataclass(frozen=True, slots=True)
class Progress:
    stages: tuple[Step, ...]
    meeting: NextMeeting | None
    # The ledger's identifier for the submission at which it stands, which decides who may see the meeting.
    submission: str = ""


def list_boards(facts: SharedFacts) -> set[int]:
    """Return the IDs of the bodies that an edition will go to, or went to."""
    with unredacted():
        if facts.is_draft:
            return {stage.body_id for stage in facts.expected_stages}
        stages = approval_routes.stages(facts.passage) if facts.passage else ()
        return {stage.body for stage in stages}


class ProgressFinder:
    """Finds the progress of many editions, and loads every board's next meeting once for them all."""

    def __init__(self, today: date) -> None:
        self._today = today

    def get_progress(self, facts: SharedFacts) -> Progress:
        """Return the progress of an edition that is not yet in force. It quotes none of the record's text."""
        with unredacted():
            stages = tuple(replace(stage, detail="") for stage in list_steps(facts))
            if facts.is_draft:
                return Progress(stages, self._find_first_meeting(facts))

            submission = subject_of(facts.submission) if facts.submission else ""
            return Progress(stages, self._find_board_meeting(facts), submission)

    def _find_first_meeting(self, facts: SharedFacts) -> NextMeeting | None:
        """Return an unsubmitted draft's planned workshop, or else the next meeting of the first body that it goes to."""
        workshop = facts.workshop
        if workshop and not workshop.is_completed:
            return NextMeeting(str(workshop.body), workshop.held_on, get_detail_url(workshop), is_booked=True)
        for stage in facts.expected_stages:
            is_done = stage.is_workshop and workshop is not None
            if not is_done:
                return self._next_meetings[stage.body_id]
        return None

    def _find_board_meeting(self, facts: SharedFacts) -> NextMeeting | None:
        """Return the meeting that lists a submitted draft, or else the next meeting of the next board to decide on it."""
        submission = facts.submission
        if submission is None:
            return None
        if facts.item:
            return _describe(facts.item.meeting, is_booked=True)
        if facts.open_submission:
            return self._next_meetings[submission.body_id]
        for stage in approval_routes.stages(submission.passage):
            if stage.number > submission.stage:
                return self._next_meetings[stage.body]
        return None

    @cached_property
    def _next_meetings(self) -> dict[int, NextMeeting]:
        """By body ID."""
        undated = {body.pk: NextMeeting(str(body)) for body in Body.objects.all()}
        upcoming = Meeting.objects.filter(state__in=TO_COME, starts_at__date__gte=self._today)
        first = {meeting.body_id: meeting for meeting in upcoming.select_related("body").order_by("-starts_at")}
        return undated | {body_id: _describe(meeting, is_booked=False) for body_id, meeting in first.items()}


def _describe(meeting: Meeting, *, is_booked: bool) -> NextMeeting:
    return NextMeeting(str(meeting.body), timezone.localdate(meeting.starts_at), get_detail_url(meeting), is_booked)
