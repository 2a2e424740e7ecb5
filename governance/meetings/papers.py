"""Queries about a meeting's papers: their deadline, current versions and public visibility."""

from dataclasses import dataclass, replace
from datetime import date, datetime

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.core.files import storage
from governance.core.ledger.serializers import subject_of
from governance.core.redaction import report_files
from governance.core.redaction.permissions import readers_of
from governance.documents import approval_status, attachments, text_diff
from governance.documents.actions import snapshots
from governance.documents.text_diff import Difference
from governance.models import (
    CLOSED,
    AgendaItem,
    Appendix,
    Decision,
    Edition,
    KeptFile,
    Meeting,
    Paper,
    Pin,
    Submission,
    Withholding,
)
from governance.models.hiding.paper_files import FILE_PART
from governance.models.hiding.reader import Redactor, as_the_public
from governance.models.hiding.related_rows import by_kind
from governance.models.meetings import PaperQuerySet
from governance.rules import approval_routes, attendance, exempt_information, terms_of_reference
from governance.rules.notice_periods import ClearDays
from governance.states import CALLED_OFF
from signpost.caching.expiry import has_passed
from signpost.caching.lookups import cache_until_changed
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# For a body with no recorded terms of reference (Local Government Act 1972, sections 100A(6) and 100B(3)).
DEFAULT_NOTICE_DAYS = 5
CLEAR_DAYS = ClearDays()


@dataclass(frozen=True, slots=True)
class Notice:
    """The clear days' notice required and given for a meeting's papers."""

    days: int
    given: int
    # The last day on which they can be published in time.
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
    """Return the notice that the papers gave or, if unpublished or `at` is given, would give at that time."""
    days = days_needed(meeting)
    meets_on = attendance.day_of(meeting)
    published_at = at or meeting.papers_published_at
    return Notice(
        days=days,
        given=CLEAR_DAYS.given(published_at or timezone.now(), meets_on),
        due_on=CLEAR_DAYS.latest(meets_on, days),
        is_published=at is None and published_at is not None,
    )


def days_needed(meeting: Meeting) -> int:
    """Return the clear days that the terms of reference require, or more if a submission's route does."""
    in_force = terms_of_reference.in_force(meeting.body, attendance.day_of(meeting))
    by_terms = in_force.papers_days if in_force else DEFAULT_NOTICE_DAYS
    submissions = Submission.objects.filter(agenda_items__in=meeting.agenda).select_related("passage")
    by_route = [
        stage.notice_days
        for submission in submissions
        if (stage := approval_routes.stage(submission.passage, submission.stage))
    ]
    return max([by_terms, *by_route])


def is_late(meeting: Meeting) -> bool:
    """Return whether papers published now would be late."""
    return notice(meeting, at=timezone.now()).is_late


def get_agenda_late_reason(meeting: Meeting) -> str:
    """Return why the agenda and its pack were late. If they were in time, any stored reason is a supplement's."""
    if meeting.short_notice_reason and notice(meeting).is_late:
        return meeting.short_notice_reason
    return ""


def current_papers(meeting: Meeting) -> PaperQuerySet:
    """Return the meeting's papers, except superseded and removed ones, and those of removed items."""
    papers = meeting.papers.filter(replaced_by__isnull=True, is_removed=False, agenda_item__in=meeting.agenda)
    return papers.select_related("agenda_item", "pin", "file").order_by("agenda_item__number", "number")


def for_item(item: AgendaItem) -> PaperQuerySet:
    """Return the item's current papers, and the superseded ones that were published."""
    is_current = Q(replaced_by__isnull=True, is_removed=False)
    papers = item.papers.filter(is_current | Q(published_at__isnull=False))
    return papers.select_related("meeting__body", "file", "replaced_by").order_by("number")


def list_earlier_appendices(item: AgendaItem) -> list[Paper]:
    """Return the clerk's uploads from the last time that the item's draft was on this body's agenda.

    Withheld files are left out.
    """
    if item.submission is None:
        return []
    same_draft = AgendaItem.objects.listed().filter(submission__passage__edition=item.submission.passage.edition_id)
    earlier = same_draft.filter(meeting__body=item.meeting.body_id, pk__lt=item.pk).order_by("pk").last()
    if earlier is None:
        return []
    uploads = current_papers(earlier.meeting).filter(agenda_item=earlier, file__appendices=None)
    return [paper for paper in uploads if public_file(paper)]


def is_repeated(paper: Paper) -> bool:
    """Return whether the paper's file went with the same draft on the body's earlier agenda."""
    if paper.file_id is None:
        return False
    return any(earlier.file_id == paper.file_id for earlier in list_earlier_appendices(paper.agenda_item))


def printed_papers(meeting: Meeting) -> list[Paper]:
    """Return the papers that the agenda lists: the latest published version of each, and those that are to follow.

    A draft agenda lists all the current papers.
    """
    for_cover_reports = (
        "agenda_item__work_item",
        "agenda_item__submission__body",
        "agenda_item__submission__passage__edition__document__overseen_by",
    )
    current = list(current_papers(meeting).select_related(*for_cover_reports).for_the_public())
    if meeting.papers_published_at is None:
        return current
    versions = (paper if is_to_follow(paper) else _last_published(paper) for paper in current)
    return [version for version in versions if version]


def _last_published(paper: Paper | None) -> Paper | None:
    while paper and paper.published_at is None:
        paper = paper.replaces
    return paper


def get_readable_version(paper: Paper) -> Paper | None:
    """Return the paper's last published version, unless that has been taken down."""
    published = _last_published(paper)
    if published is None or is_taken_down(published):
        return None
    return published


def get_takedowns(paper: Paper) -> QuerySet[Withholding]:
    return active_takedowns().filter(subject=subject_of(paper))


def active_takedowns() -> QuerySet[Withholding]:
    """Return the redactions in force that cover a whole paper."""
    return Withholding.objects.filter(subject__startswith="paper:", part__in=("", FILE_PART), lifted_at=None)


def is_taken_down(paper: Paper) -> bool:
    return get_takedowns(paper).exists()


@cache_until_changed
def list_taken_down(meeting: Meeting) -> list[Paper]:
    ids = by_kind(active_takedowns().values_list("subject", flat=True))
    with as_the_public(Redactor()):
        return list(meeting.papers.filter(pk__in=ids.get("paper", ())))


def get_own_title(paper: Paper) -> str:
    """Return the paper's title, or "" if it is only the name of its file."""
    if paper.file and paper.title == paper.file.name:
        return ""
    return paper.title


def public(meeting: Meeting) -> PaperQuerySet:
    """Return the published, non-private papers, including superseded ones."""
    papers = meeting.papers.public()
    return papers.select_related("agenda_item", "pin", "file", "replaced_by").order_by("agenda_item__number", "number")


def for_decision(decision: Decision) -> list[Paper]:
    return for_decided_item(decision.agenda_item) if decision.agenda_item else []


def for_decided_item(item: AgendaItem) -> list[Paper]:
    """Return the public supporting papers for a decision on the item.

    For a corrected paper, return the version available when the meeting began, or the latest if none was.
    """
    began = item.meeting.starts_at
    public = Paper.objects.public().filter(agenda_item=item, pin=None)
    papers = list(public.select_related("file").order_by("published_at", "number"))
    in_time = {candidate for candidate in papers if candidate.published_at and candidate.published_at <= began}
    original_ids: dict[int | None, int] = {}
    versions: dict[int, Paper] = {}
    for paper in papers:
        original_ids[paper.pk] = original_id = original_ids.get(paper.replaces_id, paper.pk)
        if paper in in_time or versions.get(original_id) not in in_time:
            versions[original_id] = paper
    return list(versions.values())


def status_label(paper: Paper) -> str:
    """Return the label for a paper whose item has no decision."""
    item = paper.agenda_item
    meeting = paper.meeting
    if paper.is_withheld or (paper.file and public_file(paper) is None):
        return "Withheld"
    if meeting.state in CALLED_OFF:
        return "This meeting did not take place"
    if item.is_withdrawn:
        return "Withdrawn"
    if has_passed(meeting.starts_at, timezone.now()):
        return f"Was for the meeting of {meeting.date_stated or format_date(attendance.day_of(meeting))}"
    if paper.is_background:
        return "Background paper"
    return "Draft for decision" if item.purpose == AgendaItem.Purpose.DECIDE else item.get_purpose_display()


def is_public(paper: Paper) -> bool:
    return paper.published_at is not None and not exempt_information.is_private_paper(paper)


def is_to_follow(paper: Paper) -> bool:
    """Return whether the paper is a placeholder for one not yet supplied."""
    return paper.pin_id is None and paper.file_id is None


def public_file(paper: Paper) -> KeptFile | None:
    """Return the paper's file, or None if it has none or the file, and so its name, is withheld."""
    return None if paper.file is None or report_files.is_withheld(paper.file) else paper.file


@cache_until_changed
def list_withheld(meeting: Meeting) -> list[Paper]:
    """Return the current papers whose files are withheld. It is cached because it searches the reports' text."""
    with as_the_public(Redactor()):
        return [paper for paper in current_papers(meeting) if paper.file and report_files.is_withheld(paper.file)]


def difference(paper: Paper) -> Difference | None:
    """Return the changes since the body's last public decision before the paper was published, or None."""
    if paper.pin is None:
        return None
    public = Decision.records.open().confirmed_or_imported().exclude(agenda_item__meeting=paper.meeting_id)
    before = public.filter(body=paper.meeting.body_id, recorded_at__lt=paper.published_at or timezone.now())
    return text_diff.since_last(text_diff.exclude_sign_offs(before), paper.pin)


def compare_with_stage_before(submission: Submission, paper: Paper | None = None) -> Difference | None:
    """Return the changes since the stage before, as far as everyone who reads the submission or its paper may see them.

    A workshop's text, or one taken in private, is shown only in a private report to a body that may read it.
    """
    pin = (paper or submission).pin
    if pin is None:
        return None
    decisions = Decision.records.confirmed_or_imported()
    if paper and paper.published_at:
        decisions = decisions.filter(recorded_at__lte=paper.published_at)
    found = text_diff.since_stage_before(decisions, submission, pin)
    if found is None or found.before == pin or approval_status.is_readable(found.before):
        return found
    is_private = exempt_information.is_private_paper(paper) if paper else submission.access in CLOSED
    if is_private and _may_read(submission.body_id, found.before):
        return found
    # A text that was amended at a meeting can be public although the one in the papers is not.
    if found.since and found.since.pin and approval_status.is_readable(found.since.pin):
        return text_diff.between(found.since.pin, pin, since=found.since)
    return replace(found, paragraphs=(), is_private=True)


def _may_read(body_id: int, pin: Pin) -> bool:
    subject = subject_of(pin)
    return any(reader.pk == body_id for reader in readers_of([subject]).get(subject, ()))


def validate_not_removed(paper: Paper) -> list[str]:
    if not paper.is_removed:
        return []
    return [
        ErrorDetail(f"Paper {paper.number} has been removed. Attach a new paper if you need one.", code="paper_removed")
    ]


def validate_not_confirmed(item: AgendaItem) -> list[str]:
    if not Decision.records.confirmed_or_imported().filter(agenda_item=item).exists():
        return []
    message = f"The papers for item {item.number} cannot be changed because its decision has been confirmed."
    return [ErrorDetail(message, code="decision_confirmed")]


def validate_integrity(paper: Paper) -> list[str]:
    """Return errors if the paper's snapshot or file is missing or altered."""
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


def describe_copies(paper: Paper, *, with_titles: bool) -> list[str]:
    """Name each other copy of the paper's files, which a takedown also reaches, because files are withheld by content.

    Titles are limited to those that the current officer may read.
    """
    hashes = _get_hashes(paper)
    is_copy = Q(file__sha256__in=hashes) | Q(pin__files__sha256__in=hashes)
    if paper.pin_id:
        is_copy |= Q(pin=paper.pin_id)
    others = Paper.objects.filter(is_copy, is_removed=False).exclude(pk=paper.pk)
    places = [f"paper {other.number} of {other.meeting}" for other in others.distinct()]

    snapshots = Pin.objects.filter(files__sha256__in=hashes).exclude(papers=paper)
    for edition in Edition.objects.filter(pins__in=snapshots).distinct():
        name = f"“{edition}”" if with_titles else f"a strategy or plan (edition:{edition.pk})"
        places.append(f"an attachment to {name}")

    if Appendix.objects.filter(file__sha256__in=hashes, removed_at=None).exists():
        places.append("a draft’s appendix, which later boards will not get")

    for document in attachments.find_documents(hashes):
        name = f"document {document.pk}"
        if with_titles and not attachments.is_hidden_from_current_user(type(document), document.pk):
            name = f"“{document.title}”"
        places.append(f"{name} in the document library")
    return places


def _get_hashes(paper: Paper) -> set[str]:
    if paper.pin:
        return {file.sha256 for file in paper.pin.files.all()}
    return {paper.file.sha256} if paper.file else set()
