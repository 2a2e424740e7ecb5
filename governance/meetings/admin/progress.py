"""Load how far a meeting has got, in a fixed number of queries."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from django.db.models import QuerySet
from django.template.defaultfilters import pluralize
from django.utils import timezone

from governance.core.permissions import validate_clerk
from governance.decisions import sign_off
from governance.meetings.actions import papers
from governance.meetings.admin.agenda.panel import get_current_decisions
from governance.meetings.minutes import previous_minutes
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import AgendaItem, Attendance, Decision, Meeting, Minutes, Person
from governance.rules import attendance as attendance_rules
from governance.rules import exempt_information
from governance.states import HAS_MET, TO_COME, MeetingState
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_correction_url, get_item_url
from signpost.caching.expiry import has_passed


@dataclass(frozen=True)
class ItemLine:
    """A row of the agenda, with the item's latest decision."""

    item: AgendaItem
    decision: Decision | None
    is_queried: bool
    is_withdrawn: bool

    @property
    def is_outstanding(self) -> bool:
        """Whether its draft or recommendation still needs a decision."""
        return self._is_open and bool(self.item.submission_id or self.item.recommendation)

    @property
    def may_get_decision(self) -> bool:
        """Whether the clerk is taken through it. Much business has only a title."""
        is_business = self.item.purpose != AgendaItem.Purpose.STANDING
        return self.is_for_decision or (self._is_open and is_business)

    @property
    def is_for_decision(self) -> bool:
        is_to_decide = self._is_open and self.item.purpose == AgendaItem.Purpose.DECIDE
        return self.is_outstanding or self.awaits_minutes_approval or is_to_decide

    @cached_property
    def minutes(self) -> Minutes | None:
        """The earlier meeting's minutes that the item puts before the body."""
        return previous_minutes.get_versions(self.item).last()

    @property
    def awaits_minutes_approval(self) -> bool:
        return self._is_open and self.minutes is not None and self.minutes.state == Minutes.State.DRAFT

    @property
    def _is_open(self) -> bool:
        was_adjourned = self.item.meeting.state == MeetingState.ADJOURNED and self.item.taken_at is None
        return not (self.decision or self.is_withdrawn or was_adjourned)

    @property
    def is_private(self) -> bool:
        return exempt_information.is_private(self.item)

    @property
    def url(self) -> str:
        return get_item_url(self.item)

    @property
    def correction_url(self) -> str:
        if self.decision is None or self.decision.taken_back:
            return ""
        return get_correction_url(self.decision)


@dataclass(frozen=True, slots=True)
class Tab:
    step: Step
    url: str
    status: str
    is_done: bool


class Progress:
    """The facts that a meeting's heading, tabs and steps share. Each is loaded when it is first needed."""

    def __init__(self, meeting: Meeting, by: Person | None) -> None:
        self.meeting = meeting
        self.by = by
        self.is_upcoming = meeting.state in TO_COME and not has_passed(meeting.starts_at, timezone.now())
        self.has_started = meeting.state in TO_COME | HAS_MET and not self.is_upcoming

    @cached_property
    def is_clerk(self) -> bool:
        return self.by is not None and not validate_clerk(body=self.meeting.body, by=self.by)

    @cached_property
    def lines(self) -> list[ItemLine]:
        return _load_lines([self.meeting])[self.meeting.pk]

    @cached_property
    def attendance(self) -> list[Attendance]:
        recorded = self.meeting.attendance.select_related("membership__person")
        return list(recorded.order_by("membership__person__name"))

    @cached_property
    def minutes(self) -> Minutes | None:
        return minutes_actions.latest(self.meeting)

    @cached_property
    def has_unpublished(self) -> bool:
        return papers.has_unpublished(self.meeting)

    @property
    def has_papers_to_publish(self) -> bool:
        if not self.lines or self.meeting.state not in TO_COME | HAS_MET:
            return False
        return self.meeting.papers_published_at is None or self.has_unpublished

    @cached_property
    def is_attendance_due(self) -> bool:
        if not self.has_started or self.meeting.body.has_minutes_elsewhere:
            return False
        if self.decisions or self.minutes or self.attendance:
            return False
        return attendance_rules.members(self.meeting).exists()

    @property
    def decisions(self) -> list[Decision]:
        return [line.decision for line in self.lines if line.decision]

    @property
    def unconfirmed(self) -> list[Decision]:
        return [decision for decision in self.decisions if not decision.is_settled]

    @property
    def to_record(self) -> list[ItemLine]:
        """The items that are due. One with only a title may need no decision, so it counts only at the start."""
        if not self.has_started:
            return []
        if self.decisions or self.minutes or self.meeting.official_record_url:
            return [line for line in self.lines if line.is_outstanding]
        return [line for line in self.lines if line.is_for_decision]

    def find_item_after(self, item: AgendaItem) -> ItemLine | None:
        """Return the next item on the agenda that may get a decision."""
        later = (line for line in self.lines if line.item.number > item.number)
        return next((line for line in later if line.may_get_decision), None)

    @property
    def due_step(self) -> Step:
        if not self.has_started:
            return Step.DECISIONS if self.decisions else Step.AGENDA
        if self.is_attendance_due:
            return Step.ATTENDANCE
        if self.to_record or self.unconfirmed or self.meeting.state in TO_COME:
            return Step.DECISIONS
        return Step.MINUTES

    @property
    def tabs(self) -> list[Tab]:
        statuses = {
            Step.AGENDA: self._describe_agenda(),
            Step.ATTENDANCE: self._describe_attendance(),
            Step.DECISIONS: self._describe_decisions(),
            Step.MINUTES: self._describe_minutes(),
        }
        return [Tab(step, get_step_url(self.meeting, step), *status) for step, status in statuses.items()]

    def _describe_agenda(self) -> tuple[str, bool]:
        if self.meeting.papers_published_at is None:
            return f"{len(self.lines)} item{pluralize(self.lines)}", False
        if self.has_papers_to_publish:
            return "Papers to publish", False
        return "Published", True

    def _describe_attendance(self) -> tuple[str, bool]:
        if self.attendance:
            present = [record.membership for record in self.attendance if record.state == Attendance.State.PRESENT]
            if non_voting := sum(not member.voting for member in present):
                return f"{len(present)} present ({non_voting} non-voting)", True
            return f"{len(present)} present", True
        if self.is_upcoming and (apologies := attendance_rules.members_with_apologies(self.meeting)):
            return f"{len(apologies)} sent apologies", False
        if self.meeting.body.has_minutes_elsewhere:
            return "Optional", False
        return "Not recorded", False

    def _describe_decisions(self) -> tuple[str, bool]:
        if self.to_record:
            return f"{len(self.to_record)} to record", False
        if self.unconfirmed:
            return f"{len(self.unconfirmed)} to confirm", False
        if self.decisions:
            return f"{len(self.decisions)} confirmed", True
        return "None recorded", False

    def _describe_minutes(self) -> tuple[str, bool]:
        if self.minutes is None:
            if self.meeting.body.has_minutes_elsewhere:
                return "Kept elsewhere", bool(self.meeting.official_record_url)
            return "Not written", False
        if self.minutes.state != Minutes.State.DRAFT:
            return "Approved", True
        if self.minutes.is_unpublished:
            return "Draft", False
        return "Draft published", False


def load_progress(meetings: QuerySet[Meeting]) -> list[Progress]:
    """Return the meetings' progress without a reader. Their agendas and minutes take the same queries for any number."""
    with_bodies = meetings.select_related("body").prefetch_related("body__terms")
    loaded = list(with_bodies.annotate(has_unpublished=papers.unpublished_exists()))
    lines = _load_lines(loaded)
    versions = Minutes.objects.filter(meeting__in=loaded).order_by("version")
    latest_minutes = {minutes.meeting_id: minutes for minutes in versions}
    all_progress = []
    for meeting in loaded:
        meeting.body.load_terms()
        progress = Progress(meeting, None)
        progress.lines = lines[meeting.pk]
        progress.has_unpublished = meeting.has_unpublished
        progress.minutes = latest_minutes.get(meeting.pk)
        if progress.minutes:
            progress.minutes.meeting = meeting
        all_progress.append(progress)
    return all_progress


def _load_lines(meetings: Sequence[Meeting]) -> dict[int, list[ItemLine]]:
    """Return each meeting's agenda, by meeting ID."""
    decisions = get_current_decisions(*meetings)
    queried = set()
    if unconfirmed := [decision for decision in decisions.values() if not decision.is_settled]:
        queries = sign_off.get_open_queries().filter(decision__in=unconfirmed)
        queried = set(queries.values_list("decision__agenda_item", flat=True))

    by_id = {meeting.pk: meeting for meeting in meetings}
    lines: dict[int, list[ItemLine]] = {pk: [] for pk in by_id}
    items = AgendaItem.objects.listed().filter(meeting__in=meetings)
    for item in items.select_related("submission", "work_item").order_by("number"):
        item.meeting = by_id[item.meeting_id]
        decision = decisions.get(item.pk)
        if decision:
            decision.agenda_item = item
            decision.body = item.meeting.body
        is_withdrawn = decision is None and item.is_withdrawn
        lines[item.meeting_id].append(ItemLine(item, decision, item.pk in queried, is_withdrawn))
    return lines
