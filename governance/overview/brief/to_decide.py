"""Items for decision, drafts and reports that are not on the agenda, and owners' private notes."""

from django.urls import reverse
from django.utils import timezone

from governance.coproduction.selectors import reportable_editions
from governance.models import AgendaItem, Basis, Submission, SubmittedUpdate
from governance.models.submissions import OPEN_STATES
from governance.overview.brief.lines import Group, Line, Section
from governance.overview.brief.reader import Reader
from governance.plan.admin.owner_views import can_own_actions
from governance.plan.rounds.selectors import list_private_notes
from governance.reports.selectors import list_unattached
from governance.rules.attendance import day_of
from governance.states import SubmissionState
from governance.ui.record_urls import get_detail_url
from signpost.dates import format_date


def build_section(reader: Reader) -> Section:
    groups = [_list_items(reader), _list_waiting(reader), _list_notes(reader)]
    return Section("To decide", groups, "Nothing is waiting for a decision.")


def _sees_agenda(reader: Reader) -> bool:
    return reader.is_officer or reader.meeting.has_public_agenda


def _list_items(reader: Reader) -> Group:
    title = "Items for decision"
    if not _sees_agenda(reader):
        return Group(title, [], 0, withheld="The agenda has not been published yet.")
    items = reader.meeting.agenda.filter(purpose=AgendaItem.Purpose.DECIDE, decisions=None)
    lines = [
        Line(
            what=str(item),
            url=reader.get_item_url(item),
            who=item.presented_by,
            detail=item.recommendation,
            is_private=reader.is_private(item),
        )
        for item in items.select_related("submission", "work_item__decision__current")
        if reader.can_read(item) and not item.is_withdrawn
    ]
    return Group(title, lines, 5, "No item on the agenda is for decision.")


def _list_waiting(reader: Reader) -> Group:
    title = "Not on the agenda" if _sees_agenda(reader) else "Waiting for this board"
    if not reader.is_officer:  # a report has no other reader until it is a paper
        return Group(title, _list_drafts(reader), 3, "No draft is waiting for a place on an agenda.")
    lines = _list_drafts(reader) + _list_reports(reader)
    return Group(title, lines, 3, "No draft or report is waiting for a place on an agenda.")


def _list_drafts(reader: Reader) -> list[Line]:
    submitted = Submission.objects.filter(body=reader.meeting.body_id, basis=Basis.MEETING, state__in=OPEN_STATES)
    if _sees_agenda(reader):
        submitted = submitted.filter(state=SubmissionState.PROPOSED)
    if not reader.is_officer:
        submitted = submitted.filter(passage__edition__in=reportable_editions())
    lines = []
    for submission in submitted.select_related("passage__edition__document").order_by("submitted_at"):
        edition = submission.passage.edition
        if reader.can_read(submission):
            line = Line(
                what=edition.title,
                url=get_detail_url(edition) if reader.is_officer else edition.document.get_absolute_url(),
                who="Clerk",
                detail=submission.recommendation,
                status=f"Submitted {format_date(timezone.localdate(submission.submitted_at))}",
                is_private=reader.is_private(submission),
            )
            lines.append(line)
    return lines


def _list_reports(reader: Reader) -> list[Line]:
    since = day_of(reader.last_meeting) if reader.last_meeting else None
    return [
        Line(
            what=str(report),
            url=reverse("governance_reports:detail", args=[report.pk]),
            who="Clerk" if report.is_with_clerk else report.author_name,
            detail=report.recommendations,
            status=f"Dated {format_date(report.as_at)}",
        )
        for report in list_unattached(reader.meeting.body, since)
    ]


def _list_notes(reader: Reader) -> Group:
    title = "Owners’ private notes"
    if not reader.is_on_board:
        return Group(title, [], 0, withheld="Only the board’s members and lead officer can read private notes.")
    updates = list_private_notes([reader.meeting.body])
    if reader.last_meeting:
        updates = updates.filter(dated__gte=day_of(reader.last_meeting))
    # A corrected update may repeat its note.
    latest: dict[tuple[str, str], SubmittedUpdate] = {}
    for update in updates:
        latest.setdefault((update.subject_key, update.private_note), update)
    lines = [
        Line(
            what=update.private_note,
            url=f"{reverse('rounds_admin:notes')}#note-{update.pk}" if can_own_actions(reader.user) else "",
            who=str(update.author or ""),
            detail=f"About “{update.subject_title}”",
            status=f"Sent {format_date(update.dated)}",
            is_private=True,
        )
        for update in latest.values()
    ]
    return Group(title, lines, 3, "No owner has sent a private note since the last meeting.")
