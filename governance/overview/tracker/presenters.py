"""The tracker's rows: one for each document, with what needs attention first."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cached_property
from typing import Any

from django.utils import timezone

from governance.approvals import public as route_steps
from governance.approvals.public import Step
from governance.core.ledger.serializers import subject_of
from governance.core.redaction.permissions import redactor_for, rights_of
from governance.documents.review_dates import Review
from governance.models import Body, Document, Edition, Meeting, Person, PriorApproval
from governance.models.hiding.reader import unredacted
from governance.overview.editions.admin.facts import SharedFacts, list_route_steps, load_facts
from governance.overview.next_steps.edition_step import EditionStep
from governance.overview.next_steps.editions import get_steps_by_edition
from governance.overview.next_steps.jobs import Job
from governance.rules import approval_routes
from governance.states import TO_COME, EditionState
from governance.ui.record_urls import get_detail_url

# Of a document's editions that are equally late, its row shows the first in this order.
_TRACKED_STATES = (EditionState.IN_GOVERNANCE, EditionState.DRAFTING, EditionState.ADOPTED, EditionState.IN_FORCE)
_NO_STEP = EditionStep(job=Job.UNTRACKED)
_PRIVATE_STEP = EditionStep(job=Job.IN_PRIVATE)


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
            stages = tuple(replace(stage, detail="") for stage in list_route_steps(facts))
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


@dataclass(slots=True)
class Row:
    """A document, with the title and progress of the edition that most needs attention."""

    document: Document
    title: str
    url: str
    stage: str
    edition: Edition | None = None
    route: Sequence[route_steps.Step] = ()
    step: EditionStep = _NO_STEP
    # The names of the people whose task the step is.
    names: str = ""
    days_late: int = 0
    # How long a step with no due date has been waiting.
    days_waiting: int = 0
    meeting: NextMeeting | None = None
    review: Review | None = None
    is_in_force: bool = False
    is_exempt: bool = False
    other_drafts: int = 0
    edition_count: int = 0
    # The IDs of the body that oversees it, and of those on the routes of its drafts and its edition in force.
    boards: set[int] = field(default_factory=set)

    @property
    def document_url(self) -> str:
        return get_detail_url(self.document)

    @property
    def position(self) -> str:
        """The place of the current stage on the route, such as "Stage 2 of 4"."""
        for number, stage in enumerate(self.route, start=1):
            if stage.state == "here":
                return f"Stage {number} of {len(self.route)}"
        return ""

    @property
    def review_date(self) -> date | None:
        return self.review.edition.review_due_on if self.review else None


def list_rows(user: Any, today: date) -> list[Row]:
    """Return the rows that the user may see. Private documents and editions of other bodies are left out."""
    documents = list(Document.objects.prefetch_related("editions", "prior_approvals").select_related("overseen_by"))
    editions = [edition for document in documents for edition in document.editions.all()]
    tracker = _Tracker(user, today, [edition.pk for edition in editions if edition.state in _TRACKED_STATES])
    rows = [tracker.build_row(document) for document in documents if tracker.can_see(document)]
    people = Person.objects.in_bulk({pk for row in rows for pk in row.step.people})
    for row in rows:
        row.names = ", ".join(sorted(people[pk].name for pk in row.step.people))
    return sorted(rows, key=_get_urgency)


def _get_urgency(row: Row) -> tuple[int, bool, date, int, date, str]:
    """Sort by days late, the next date of work in hand, the longest wait and then review date."""
    dates = [row.step.due_on or date.max]
    if row.meeting and row.meeting.is_booked:
        dates.append(row.meeting.day or date.max)
    is_idle = not row.step.waits_for and not row.route
    review_date = row.review_date or date.max
    return (
        -row.days_late,
        is_idle,
        min(dates),
        -row.days_waiting,
        review_date,
        row.title.casefold(),
    )


class _Tracker:
    def __init__(self, user: Any, today: date, edition_ids: list[int]) -> None:
        self.today = today
        self.private = redactor_for(user).rights.private
        self.exempt = rights_of(frozenset()).private
        all_facts = load_facts(Edition.objects.filter(pk__in=edition_ids))
        self.facts = {facts.edition.pk: facts for facts in all_facts}
        self.steps = get_steps_by_edition(all_facts, today)
        self.finder = ProgressFinder(today)

    def can_see(self, record: Document | Edition) -> bool:
        return subject_of(record) not in self.private

    def build_row(self, document: Document) -> Row:
        visible = [edition for edition in document.editions.all() if self.can_see(edition)]
        editions = [edition for edition in visible if edition.state in _TRACKED_STATES]
        editions.sort(key=lambda edition: _TRACKED_STATES.index(EditionState(edition.state)))
        candidates = [self._build_edition_row(edition) for edition in editions]
        if not candidates:
            candidates = [_build_empty_row(document)]

        row = max(candidates, key=lambda candidate: candidate.days_late)
        row.edition_count = len(visible)
        row.boards.add(document.overseen_by_id)
        for other in candidates:
            row.boards |= other.boards
            row.review = row.review or other.review
            if other is not row and not other.is_in_force:
                row.other_drafts += 1
        row.is_exempt = row.is_exempt or subject_of(document) in self.exempt
        return row

    def _build_edition_row(self, edition: Edition) -> Row:
        row = Row(edition.document, edition.title, get_detail_url(edition), edition.status_label, edition)
        row.is_exempt = subject_of(edition) in self.exempt
        row.step = self.steps[edition.pk][0]
        facts = self.facts[edition.pk]
        row.boards = list_boards(facts)
        if edition.state == EditionState.IN_FORCE:
            row.is_in_force = True
            row.review = Review(edition, self.today)
        else:
            self._add_route(row, self.finder.get_progress(facts))
        row.days_late = row.step.get_days_late(self.today)
        if row.step.since and row.step.due_on is None:
            row.days_waiting = (self.today - row.step.since).days
        return row

    def _add_route(self, row: Row, progress: Progress) -> None:
        row.route = progress.stages
        row.stage = next((stage.title for stage in row.route if stage.state == "here"), row.stage)
        if progress.submission in self.private:
            row.step = _PRIVATE_STEP
            return
        row.meeting = progress.meeting
        if progress.submission in self.exempt:
            row.is_exempt = True


def _build_empty_row(document: Document) -> Row:
    """Return the row of a document that has no draft and no edition in force."""
    for approval in document.prior_approvals.all():
        if approval.state in PriorApproval.OPEN:
            return Row(document, approval.title, get_detail_url(approval), approval.get_state_display())
    return Row(document, document.title, get_detail_url(document), "No current version")
