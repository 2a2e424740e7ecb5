"""The papers of a meeting: when they are due, which of them stand, and which anyone may read."""

from dataclasses import dataclass
from datetime import date, datetime

from django.utils import timezone

from governance.documents import text_diff
from governance.documents.actions import snapshots
from governance.documents.text_diff import Difference
from governance.files import storage
from governance.models import AgendaItem, Decision, KeptFile, Meeting, Paper, Submission
from governance.models.meetings import PaperQuerySet
from governance.models.redaction import reader
from governance.rules import approval_routes, attendance, exempt_information, terms_of_reference
from governance.rules.notice_periods import ClearDays
from governance.states import CALLED_OFF
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# Sections 100A(6) and 100B(3) of the Local Government Act 1972, for a body whose terms are not entered.
USUAL_DAYS = 5
COUNTING = ClearDays()


@dataclass(frozen=True, slots=True)
class Notice:
    """How much notice a meeting's papers give, or would give now."""

    days: int
    given: int
    # The last day on which they are in time.
    due_on: date
    is_published: bool

    @property
    def is_late(self) -> bool:
        return self.given < self.days

    @property
    def sentence(self) -> str:
        if self.is_published:
            return f"Published {self.given} clear days before the meeting; {self.days} are required."
        if self.is_late:
            return (
                f"The papers were due on {format_date(self.due_on)}, {self.days} clear days before the meeting. "
                f"Publishing now gives only {self.given}, so a reason for late publication is required."
            )
        return f"The papers are due on {format_date(self.due_on)}, {self.days} clear days before the meeting."


def notice(meeting: Meeting, *, at: datetime | None = None) -> Notice:
    """The notice that its papers gave, or that they would give if they came out `at` that moment (now)."""
    days = days_needed(meeting)
    meets_on = attendance.day_of(meeting)
    published_at = at or meeting.papers_published_at
    return Notice(
        days=days,
        given=COUNTING.given(published_at or timezone.now(), meets_on),
        due_on=COUNTING.latest(meets_on, days),
        is_published=at is None and published_at is not None,
    )


def days_needed(meeting: Meeting) -> int:
    """The clear days that its terms ask for; more, where the route of something on its agenda asks for more."""
    in_force = terms_of_reference.in_force(meeting.body, attendance.day_of(meeting))
    by_terms = in_force.papers_days if in_force else USUAL_DAYS
    on_it = Submission.objects.filter(agenda_items__in=meeting.agenda).select_related("passage")
    by_route = [stage.notice_days for each in on_it if (stage := approval_routes.stage(each.passage, each.stage))]
    return max([by_terms, *by_route])


def is_late(meeting: Meeting) -> bool:
    """Whether what comes out now comes too late for the meeting."""
    return notice(meeting, at=timezone.now()).is_late


def standing(meeting: Meeting) -> PaperQuerySet:
    """Its papers without those that a corrected one replaces or whose item was taken off."""
    found = meeting.papers.filter(replaced_by__isnull=True, agenda_item__in=meeting.agenda)
    return found.select_related("agenda_item", "pin", "file").order_by("agenda_item__number", "number")


def public(meeting: Meeting) -> PaperQuerySet:
    """What anyone may read: published, and not private. A paper that was replaced stays readable."""
    found = meeting.papers.public()
    return found.select_related("agenda_item", "pin", "file", "replaced_by").order_by("agenda_item__number", "number")


def for_decision(decision: Decision) -> list[Paper]:
    """What its body had before it besides the text that it decided, as far as anyone may read it. Of a paper that was
    corrected, what was out when the meeting began; the last, where nothing of it was."""
    if decision.agenda_item is None:
        return []
    began = decision.agenda_item.meeting.starts_at
    public = Paper.objects.public().filter(agenda_item=decision.agenda_item, pin=None)
    found = list(public.select_related("file").order_by("number"))
    in_time = {each for each in found if each.published_at and each.published_at <= began}
    first: dict[int | None, int] = {}
    had: dict[int, Paper] = {}
    for paper in found:
        first[paper.pk] = begins = first.get(paper.replaces_id, paper.pk)
        if paper in in_time or had.get(begins) not in in_time:
            had[begins] = paper
    return list(had.values())


def how_it_stands(paper: Paper) -> str:
    """What a paper is for, or what became of that, as long as its body decided nothing on it."""
    item, meeting = paper.agenda_item, paper.meeting
    if meeting.state in CALLED_OFF:
        return "This meeting did not take place"
    if item.is_withdrawn:
        return "Withdrawn"
    if meeting.starts_at <= timezone.now():
        return f"Was for the meeting of {meeting.date_stated or format_date(attendance.day_of(meeting))}"
    if paper.is_background:
        return "Background paper"
    return "Draft for decision" if item.purpose == AgendaItem.Purpose.DECIDE else item.get_purpose_display()


def is_public(paper: Paper) -> bool:
    return paper.published_at is not None and not exempt_information.is_private_paper(paper)


def is_to_follow(paper: Paper) -> bool:
    """Whether it was promised and is not there yet."""
    return paper.pin_id is None and paper.file_id is None


def file_of(paper: Paper) -> KeptFile | None:
    """Its file, unless nobody outside reads that: then its name is not read either."""
    return None if paper.file is None or reader.hides(paper.file) else paper.file


def difference(paper: Paper) -> Difference | None:
    """What changed in a paper's text since what its body had decided on the edition when the paper came out; None where
    it had decided nothing in public."""
    if paper.pin is None:
        return None
    public = Decision.objects.open().settled().exclude(agenda_item__meeting=paper.meeting_id)
    before = public.filter(body=paper.meeting.body_id, recorded_at__lt=paper.published_at or timezone.now())
    return text_diff.since_last(before, paper.pin)


def faults(paper: Paper) -> list[str]:
    """What no longer holds of a paper: its text, or the bytes of its file."""
    if paper.pin:
        return snapshots.validate_integrity(paper.pin)
    if paper.file and not storage.is_intact(paper.file.sha256):
        return [
            ErrorDetail(
                f"The file for paper {paper.number}, {paper.file.name}, is missing or has been altered.",
                code="file_damaged",
            )
        ]
    return []
