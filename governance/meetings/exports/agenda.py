"""The agenda, and the agenda pack as a web page or Word file. `governance.meetings.packs` builds the pack's PDF."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date, datetime
from itertools import takewhile

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.text import capfirst

from governance.approvals import exports as cover_report
from governance.coproduction import selectors as coproduction_selectors
from governance.core.files import snapshot_html
from governance.core.ledger import corrections, verification
from governance.documents import implications
from governance.meetings import papers, work_programme
from governance.meetings.exports import attendance_list, formatting
from governance.meetings.minutes import previous_minutes
from governance.meetings.minutes.exports import minutes
from governance.models import AgendaItem, Body, Meeting, MeetingAction, Paper, Pin
from governance.models.work_programme import FROM_SCRUTINY
from governance.rules import exempt_information
from governance.rules.agenda import is_standing_title
from governance.scrutiny import selectors
from governance.scrutiny.selectors import ScrutinyItem
from governance.states import CALLED_OFF
from signpost.dates import format_date
from signpost.exports.letterhead import get_letterhead
from signpost.exports.outline import Bullets, Heading, Outline, Paragraph, Part, PinnedText, Table, paragraphs


def agenda(meeting: Meeting) -> Outline:
    """Return the outline of the agenda. Private items show only their public details."""
    return Outline(
        "Agenda",
        formatting.format_meeting(meeting),
        (*details(meeting), *describe_lateness(papers.get_agenda_late_reason(meeting)), *business(meeting)),
        describe_status(meeting, meeting.papers_published_at),
    )


def pack(meeting: Meeting) -> Outline:
    """Return the outline of the agenda followed by each public paper: a submitted text, or a link to a file."""
    printed = papers.printed_papers(meeting)
    return Outline(
        "Agenda pack",
        formatting.format_meeting(meeting),
        (
            *details(meeting),
            *describe_lateness(papers.get_agenda_late_reason(meeting)),
            *_business(meeting, printed, has_cover_reports=True),
            *_minutes(meeting),
            *build_papers(meeting, printed),
            verification.build_line(),
        ),
        describe_status(meeting, meeting.papers_published_at),
    )


def describe_status(meeting: Meeting, published_at: datetime | None, verb: str = "Published") -> str:
    if meeting.state in CALLED_OFF:
        continuation = meeting.continued_as
        instead = (
            f" Its business will be considered on {formatting.format_datetime(continuation.starts_at)}."
            if continuation
            else ""
        )
        return f"{meeting.get_state_display()}: no business will be conducted at this meeting.{instead}"
    if published_at:
        return f"{verb} on {formatting.format_datetime(published_at)}"
    return "Draft, not yet published"


def details(meeting: Meeting) -> Iterator[Part]:
    yield from formatting.describe_meeting(meeting)
    if meeting.body.how_to_attend:
        yield Paragraph(meeting.body.how_to_attend, "How to attend")
    yield from attendance_list.list_members(meeting)
    yield from _contact(meeting.body)


def describe_lateness(reason: str) -> Iterator[Part]:
    if reason:
        yield Paragraph(reason, "Reason for late publication")


def _contact(body: Body) -> Iterator[Part]:
    """Yield only details that were entered for publication, so never the address of the clerk's account."""
    if body.clerk_contact:
        yield Paragraph(body.clerk_contact, "Contact the clerk")
    elif contact := get_letterhead(None).contact:
        yield Paragraph(f"{contact} (ask for the clerk to the {body})", "Contact")


def business(meeting: Meeting, *, has_cover_reports: bool = False) -> Iterator[Part]:
    """Yield the items. A pack gives each draft's implications in its cover report instead."""
    yield from _business(meeting, papers.printed_papers(meeting), has_cover_reports=has_cover_reports)


def _business(meeting: Meeting, current_papers: list[Paper], *, has_cover_reports: bool) -> Iterator[Part]:
    related = "submission__passage__edition__document", "work_item__decision__current", "minutes_of"
    items = list(meeting.agenda.order_by("number").select_related(*related).for_the_public())
    corrected = corrections.get_public_corrections(item for item in items if item.recommendation)

    def build_items(listed: list[AgendaItem]) -> Iterator[Part]:
        for item in listed:
            item_papers = [paper for paper in current_papers if paper.agenda_item_id == item.pk]
            yield from _item(item, item_papers, has_cover_reports, corrected.get(item))

    outstanding = work_programme.brought_forward(meeting)
    if meeting.papers_published_at and not meeting.agenda_has_responses:
        yield from _matters_arising(outstanding)
        yield from build_items(items)
        return
    opening = list(takewhile(_is_opening_item, items))
    yield from build_items(opening)
    yield from _matters_arising(outstanding.exclude(FROM_SCRUTINY))
    yield from _scrutiny_responses(meeting)
    yield from build_items(items[len(opening) :])


def _is_opening_item(item: AgendaItem) -> bool:
    return item.purpose == AgendaItem.Purpose.STANDING or is_standing_title(exempt_information.title(item))


def _matters_arising(outstanding: QuerySet[MeetingAction]) -> Iterator[Part]:
    if not outstanding:
        return
    corrected = corrections.get_public_corrections(outstanding)
    rows = tuple(
        (corrections.add_note(action.text, corrected.get(action)), action.owner_title, _due_date(action))
        for action in outstanding
    )
    yield Heading("Matters arising")
    yield Table("Outstanding actions", ("Action", "Owner", "Due date"), rows)


def _scrutiny_responses(meeting: Meeting) -> Iterator[Part]:
    items = selectors.list_earlier_business(meeting)
    if not items:
        return
    as_at = timezone.localdate(selectors.get_cut_off(meeting))
    yield Heading("Responses to earlier questions and recommendations")
    yield Paragraph(f"This was the position on {format_date(as_at)}.")
    for item in items:
        yield from describe_scrutiny_item(item, as_at, timezone.localdate(meeting.starts_at))


def describe_scrutiny_item(item: ScrutinyItem, as_at: date, meets_on: date) -> Iterator[Part]:
    action = item.action
    heading = f"{item.kind} to {action.owner_title}"
    if action.agenda_item:
        heading += f", {format_date(timezone.localdate(action.agenda_item.meeting.starts_at))}"
    yield Heading(heading, 3)
    yield from paragraphs(corrections.add_note(action.text, item.corrected_on))
    yield Paragraph(item.get_status(as_at), "Status")
    if action.answered_on:
        yield from paragraphs(action.answer, label=f"Response of {format_date(action.answered_on)}")
    elif action.due_on:
        yield Paragraph(format_date(action.due_on), "Deadline")
    if item.attachment:
        path = reverse("governance:scrutiny-attachment", args=[action.pk])
        yield formatting.link(item.attachment.file.name, path, label="Attachment")
    if item.report_back_on and item.report_back_on <= meets_on:
        yield Paragraph("Due at this meeting.", "Report back")
    elif item.report_back_on:
        yield Paragraph(f"At the first meeting on or after {format_date(item.report_back_on)}.", "Report back")


def _due_date(action: MeetingAction) -> str:
    return format_date(action.due_on) if action.due_on else "No date set"


def _item(
    item: AgendaItem, item_papers: list[Paper], has_cover_reports: bool, corrected_on: date | None
) -> Iterator[Part]:
    yield Heading(f"{item.display_number}. {exempt_information.title(item)}")
    if item.purpose != AgendaItem.Purpose.STANDING:
        yield Paragraph(item.get_purpose_display(), "Purpose")
    if urgent := exempt_information.public_urgency_reason(item):
        yield Paragraph(urgent, "Reason for urgency")
    if exempt_information.is_private(item):
        yield Paragraph(exempt_information.describe_ground(item))
        return
    public_papers = [paper for paper in item_papers if not exempt_information.is_private_paper(paper)]
    yield from item_details(item, public_papers, corrected_on)
    if not has_cover_reports:
        yield from _implications(item, public_papers)


def item_details(item: AgendaItem, item_papers: list[Paper], corrected_on: date | None = None) -> Iterator[Part]:
    """Yield the parts of an item that are not public if it is private."""
    if item.presented_by:
        yield Paragraph(item.presented_by, "Presented by")
    if item.is_withdrawn:
        yield Paragraph("This item has been withdrawn.")
    else:
        yield from paragraphs(corrections.add_note(item.recommendation, corrected_on), label="Recommendation")
    titles = [formatting.format_paper(paper) for paper in item_papers]
    if item.minutes_of:
        titles.insert(0, _name_minutes(item.minutes_of))
    if titles:
        yield Bullets(tuple(titles))


def _name_minutes(earlier: Meeting) -> str:
    title = capfirst(previous_minutes.format_title(earlier))
    if previous_minutes.are_published(earlier):
        return title
    return f"{title} (to follow)"


def _implications(item: AgendaItem, item_papers: list[Paper]) -> Iterator[Part]:
    if item.submission and any(paper.pin_id for paper in item_papers):
        for implication in implications.before_meeting(item.meeting, item.submission.passage.edition):
            yield Paragraph(
                f"{implication.text} {implication.signed_off}".strip(), f"Implications ({implication.name})"
            )
        if gap := coproduction_selectors.get_gap(item.submission):
            yield Paragraph(f"{gap.summary} Reason: {gap.reason}", "Stakeholder groups")


def _minutes(meeting: Meeting) -> Iterator[Part]:
    for item, outline in minutes.list_for_pack(meeting):
        yield Heading(f"Item {item.display_number}: {outline.title}")
        yield from _demote_headings(outline.parts)


def _demote_headings(parts: Iterable[Part]) -> Iterator[Part]:
    for part in parts:
        yield replace(part, level=3) if isinstance(part, Heading) else part


def build_papers(meeting: Meeting, printed: list[Paper]) -> Iterator[Part]:
    """Yield each public paper: a submitted text, or a link to a file."""
    for paper in printed:
        if exempt_information.is_private_paper(paper):
            continue
        yield Heading(formatting.format_paper(paper))
        if paper.late_reason:
            yield Paragraph(paper.late_reason, "Why this paper was late")
        if paper.pin:
            yield from submitted_text(paper, paper.pin)
        elif file := papers.public_file(paper):
            yield formatting.link(file.name, reverse("governance:paper", args=[meeting.pk, paper.number]), label="File")
        else:
            yield Paragraph("This paper is to follow." if papers.is_to_follow(paper) else "This paper is withheld.")


def submitted_text(paper: Paper, pin: Pin) -> Iterator[Part]:
    """Yield the cover report and then the draft, to go under the paper's heading."""
    if report := cover_report.for_paper(paper, with_checkpoint=False):
        yield from _demote_headings(report.parts)
        yield Heading(f"The draft: {paper.title}")
    yield PinnedText(snapshot_html.with_embedded_images(pin))
