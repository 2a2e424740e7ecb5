"""Work out which background, contact and appendices a board has, and which changed after it was given them."""

from dataclasses import dataclass
from datetime import datetime

from django.db.models import QuerySet
from django.utils import timezone

from governance.core.redaction import report_files
from governance.models import OPEN_STATES, AgendaItem, Appendix, CoverNote, Edition, Paper, Submission
from governance.states import ON_AN_AGENDA, SubmissionState
from signpost.dates import format_date


@dataclass(frozen=True, slots=True)
class ListedAppendix:
    appendix: Appendix
    # Says that it was added or withdrawn after the board was given its papers.
    change: str = ""
    is_withdrawn: bool = False

    @property
    def is_withheld(self) -> bool:
        return report_files.is_withheld(self.appendix.file)


@dataclass(frozen=True, slots=True)
class BoardPapers:
    note: CoverNote | None
    note_change: str
    appendices: list[ListedAppendix]


def current_appendices(edition: Edition) -> QuerySet[Appendix]:
    return edition.appendices.filter(removed_at=None).select_related("file")


def find_item(submission: Submission) -> AgendaItem | None:
    if submission.state == SubmissionState.PROPOSED:  # any earlier meeting was cancelled, or deferred it
        return None
    return submission.agenda_items.listed().select_related("meeting").order_by("pk").last()


def find_draft_paper(item: AgendaItem | None) -> Paper | None:
    """Return the paper that holds the submitted text. An item at a meeting that another team runs has none."""
    if item is None or item.submission is None:
        return None
    return item.papers.filter(pin=item.submission.pin_id, is_removed=False).order_by("pk").last()


def find_pending_item(edition: Edition) -> AgendaItem | None:
    """Return the agenda item at which the draft is waiting for a decision."""
    submission = Submission.objects.filter(passage__edition=edition, state__in=ON_AN_AGENDA).first()
    item = find_item(submission) if submission else None
    if item is None or item.decisions.still_valid().exists():
        return None
    return item


def get_issue_time(item: AgendaItem | None) -> datetime | None:
    """Return when the draft was published for this item, or sent to the team that runs its meeting."""
    if item is None:
        return None
    if paper := find_draft_paper(item):
        return paper.published_at
    return item.history.filter(submission=item.submission_id).earliest().history_date


def for_submission(submission: Submission) -> BoardPapers:
    """Return the board's papers up to its decision, marking each change since they were issued."""
    item = find_item(submission)
    until = _get_closing_time(submission)
    return _collect(submission, find_draft_paper(item), issued_at=get_issue_time(item) or until, until=until)


def for_paper(paper: Paper, submission: Submission) -> BoardPapers:
    """Return the papers as they were when the draft was published. Later ones go in a supplement."""
    until = paper.published_at or _get_closing_time(submission)
    return _collect(submission, paper, issued_at=until, until=until)


def _get_closing_time(submission: Submission) -> datetime:
    """Return when the submission was decided or withdrawn, or now if it is still open."""
    closed_at = timezone.now()
    if submission.state in OPEN_STATES:
        return closed_at
    for state, saved_at in submission.history.order_by("-history_id").values_list("state", "history_date"):
        if state in OPEN_STATES:
            break
        closed_at = saved_at
    return closed_at


def _collect(submission: Submission, paper: Paper | None, *, issued_at: datetime, until: datetime) -> BoardPapers:
    edition = submission.passage.edition
    note = edition.cover_notes.filter(saved_at__lte=until).last()
    note_change = ""
    if note and paper is None and note.saved_at > issued_at:
        note_change = _describe_change("The background or contact was changed", note.saved_at)

    appendices = edition.appendices.filter(added_at__lte=until).exclude(removed_at__lte=min(issued_at, until))
    if paper:
        on_agenda = paper.agenda_item.papers.filter(is_removed=False)
        appendices = appendices.filter(file__sha256__in=on_agenda.values("file__sha256"))
    listed = [_mark_change(appendix, issued_at, until) for appendix in appendices.select_related("file")]
    return BoardPapers(note, note_change, listed)


def _mark_change(appendix: Appendix, issued_at: datetime, until: datetime) -> ListedAppendix:
    if appendix.removed_at and appendix.removed_at <= until:
        return ListedAppendix(appendix, _describe_change("withdrawn", appendix.removed_at), is_withdrawn=True)
    if appendix.added_at > issued_at:
        return ListedAppendix(appendix, _describe_change("added", appendix.added_at))
    return ListedAppendix(appendix)


def _describe_change(change: str, at: datetime) -> str:
    return f"{change} on {format_date(timezone.localdate(at))}, after the papers were issued"
