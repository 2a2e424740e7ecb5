"""The public pages and downloads of meetings and their papers. Private items show only their public details."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from django.core.paginator import Paginator
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.utils.http import urlencode
from django.views.decorators.http import require_safe

from governance.coproduction import selectors as coproduction_selectors
from governance.core.files.responses import serve_file
from governance.core.ledger import corrections, visibility
from governance.decisions import selectors as decision_selectors
from governance.decisions.public.decision_list import Choice
from governance.documents import implications
from governance.meetings import papers
from governance.meetings.details import Detail, list_details, removed_attendance
from governance.meetings.exports import registry as export_registry
from governance.meetings.volumes import MAIN, Volume, list_supplements, list_volumes
from governance.models import AgendaItem, Attendance, Body, CallIn, Decision, Meeting, Paper, Rectification
from governance.rules import attendance as attendance_rules
from governance.rules import exempt_information
from governance.scrutiny import selectors as scrutiny_selectors
from governance.scrutiny.call_in import selectors as call_in_selectors
from governance.scrutiny.selectors import ScrutinyItem
from governance.states import CALLED_OFF, HAS_MET, TO_COME
from governance.ui.public.pages import Content, public_page, render_content
from signpost.caching.expiry import has_passed
from signpost.exports.formats import FORMATS
from signpost.exports.responses import file_response

PAGE_SIZE = 30


@dataclass(frozen=True, slots=True)
class PublicItem:
    """The public details of an agenda item."""

    number: int
    display_number: str
    title: str
    recommendation: str
    why_urgent: str
    ground: str
    summary: str
    papers: tuple[Paper, ...]
    to_follow: tuple[str, ...]
    decisions: tuple[Decision, ...]
    exclusion: str
    # See `AgendaItem.is_withdrawn`.
    is_withdrawn: bool
    # Decisions taken in private that have a public part.
    in_part: tuple[Decision, ...]
    scrutiny: tuple[ScrutinyItem, ...] = ()
    corrected_on: date | None = None
    awaits_publication: bool = False


@dataclass(frozen=True, slots=True)
class MeetingPage:
    meeting: Meeting
    items: tuple[PublicItem, ...]
    attendance: tuple[tuple[str, str], ...]
    printed: tuple[tuple[str, str], ...]
    notes: tuple[Rectification, ...]
    removed_attendance: str
    call_ins: tuple[CallIn, ...] = ()
    packs: tuple[Volume, ...] = ()
    corrected_call_ins: dict[CallIn, date] = field(default_factory=dict)

    @property
    def is_to_come(self) -> bool:
        return self.meeting.state in TO_COME and not has_passed(self.meeting.starts_at, timezone.now())

    @property
    def details(self) -> list[Detail]:
        return list_details(self.meeting, is_over=self.meeting.is_over)

    @property
    def was_called_off(self) -> bool:
        return self.meeting.state in CALLED_OFF

    @property
    def official_record_url(self) -> str:
        return self.meeting.official_record_url or self.meeting.body.official_record_url


@public_page("body", "year", "page")
def meetings(**query: str) -> Content:
    return render_content("governance/meetings/index.html", _get_list_context(query))


@public_page()
def meeting(pk: int) -> Content | HttpResponse:
    """Show a meeting. A discarded duplicate, whose `continued_as` has its business, redirects there."""
    match = Meeting.objects.select_related("body", "continued_as__body").filter(pk=pk).first()
    if match is None:
        merged = get_object_or_404(Meeting._base_manager, pk=pk, continued_as__isnull=False)
        return redirect("governance:meeting", pk=merged.continued_as_id, permanent=True)
    context = {"page": build_page(match), "corrected_on": corrections.get_corrected_on(match)}
    return render_content("governance/meetings/meeting.html", context)


@public_page()
def paper(pk: int, number: int) -> Content:
    """Show a published paper with its implications and outcome."""
    public_paper = _get_paper_or_404(pk, number)
    statements = implications.before_meeting(public_paper.meeting, public_paper.pin.edition) if public_paper.pin else []
    submission = public_paper.agenda_item.submission if public_paper.pin and public_paper.agenda_item else None
    recorded = Decision.records.open().exclude_replaced().filter(agenda_item=public_paper.agenda_item_id)
    decisions = decision_selectors.list_as_corrected(recorded.select_related("body", "confirmation"))
    # Prefer a confirmed decision to an unconfirmed one.
    decision = min(decisions, key=lambda decision: not decision.is_settled, default=None)
    context = {
        "paper": public_paper,
        "file": papers.public_file(public_paper),
        "implications": statements,
        "engagement_gap": coproduction_selectors.get_gap(submission) if submission else None,
        "has_coproduction": public_paper.pin and coproduction_selectors.has_public_record(public_paper.pin.edition),
        "difference": papers.difference(public_paper),
        "since_stage_before": papers.compare_with_stage_before(submission, public_paper) if submission else None,
        "standing": papers.status_label(public_paper) if decision is None else "",
        "decision": decision,
    }
    return render_content("governance/meetings/paper.html", context)


@require_safe
def paper_file(request: HttpRequest, pk: int, number: int, name: str) -> FileResponse:
    """Serve a paper's file unchanged."""
    file = _get_paper_or_404(pk, number).file
    if file is None or file.name != name:
        raise Http404
    return serve_file(file)


@public_page()
def printed(pk: int, kind: str) -> Content:
    meeting = _get_printable_or_404(pk, kind)
    context = {"meeting": meeting, "kind": kind, "outline": export_registry.KINDS[kind].outline(meeting)}
    supplements = list_supplements(meeting) if kind == MAIN else []
    return render_content("governance/meetings/printed.html", context | {"forms": FORMATS, "supplements": supplements})


@require_safe
def printed_file(request: HttpRequest, pk: int, kind: str, form: str) -> HttpResponse:
    return as_file(request, _get_printable_or_404(pk, kind), kind, form)


def as_file(request: HttpRequest, meeting: Meeting, kind: str, form: str) -> HttpResponse:
    """Return the document as a download. Raise Http404 if this server cannot produce the format."""
    return file_response(request, export_registry.KINDS[kind].outline(meeting), form)


def _get_printable_or_404(pk: int, kind: str) -> Meeting:
    meeting = get_object_or_404(Meeting.objects.select_related("body"), pk=pk)
    if kind not in export_registry.KINDS or not export_registry.KINDS[kind].is_public(meeting):
        raise Http404
    return meeting


def _get_paper_or_404(meeting: int, number: int) -> Paper:
    queryset = Paper.objects.public().select_related(
        "agenda_item", "meeting__body", "pin__edition__document", "file", "replaces"
    )
    return get_object_or_404(queryset, meeting=meeting, number=number)


def _get_list_context(params: Mapping[str, str]) -> dict[str, Any]:
    """Return the requested page. An unknown board or year matches nothing, and an out-of-range page is clamped."""
    chosen = {name: params.get(name, "") for name in ("body", "year")}
    meetings = Meeting.objects.select_related("body").order_by("-starts_at", "-pk")
    bodies = Body.objects.filter(pk__in=Meeting.objects.values("body")).order_by("name")
    years = [str(first.year) for first in meetings.datetimes("starts_at", "year", "DESC")]
    if slug := chosen["body"]:
        meetings = meetings.filter(body__in=[body for body in bodies if body.slug == slug])
    if year := chosen["year"]:
        meetings = meetings.filter(starts_at__year=int(year)) if year in years else meetings.none()
    filters = {name: value for name, value in chosen.items() if value}
    return {
        "page": Paginator(meetings, PAGE_SIZE).get_page(params.get("page", 1)),
        "page_url": lambda number: "?" + urlencode(filters | {"page": number}),
        "chosen": chosen,
        "bodies": [Choice(body.slug, body.name) for body in bodies],
        "years": [Choice(year, year) for year in years],
    }


def build_page(meeting: Meeting) -> MeetingPage:
    call_ins = call_in_selectors.list_public_hearings(meeting) if meeting.has_met else ()
    return MeetingPage(
        meeting=meeting,
        items=tuple(_items(meeting)) if meeting.has_public_agenda else (),
        attendance=_attendance(meeting),
        printed=tuple((kind, export_registry.KINDS[kind].title) for kind in export_registry.get_public_kinds(meeting)),
        packs=tuple(volume for volume in list_volumes(meeting) if volume.published_at),
        notes=tuple(meeting.rectifications.for_the_public()),
        removed_attendance=removed_attendance(meeting) if meeting.state in HAS_MET else "",
        call_ins=call_ins,
        corrected_call_ins=corrections.get_public_corrections(call_ins),
    )


def _items(meeting: Meeting) -> list[PublicItem]:
    readable = list(papers.public(meeting))
    public_decisions = Decision.records.open().exclude_replaced().filter(agenda_item__meeting=meeting)
    decided = list(public_decisions.select_related("body", "confirmation"))
    agenda = list(
        meeting.agenda.order_by("number").select_related("submission", "work_item__decision__current").for_the_public()
    )
    if any(map(exempt_information.is_private, agenda)):
        decided += Decision.records.open_in_part().filter(agenda_item__meeting=meeting)
    scrutiny = scrutiny_selectors.list_meeting_items(meeting) if meeting.has_begun else []
    corrected = corrections.get_public_corrections(
        item for item in agenda if item.recommendation or meeting.is_external
    )
    embargoed = Decision.records.unpublished().filter(agenda_item__meeting=meeting)
    waiting = set(embargoed.exclude_replaced().values_list("agenda_item", flat=True)) if meeting.has_met else set()
    to_follow = list(filter(papers.is_to_follow, papers.current_papers(meeting)))

    def build_item(item: AgendaItem) -> PublicItem:
        private = exempt_information.is_private(item)
        recorded = [decision for decision in decided if decision.agenda_item_id == item.pk]
        item_decisions = tuple(decision_selectors.list_as_corrected(recorded))
        return PublicItem(
            number=item.number,
            display_number=item.display_number,
            title=exempt_information.title(item),
            recommendation="" if private or item.is_withdrawn else item.recommendation,
            corrected_on=corrected.get(item),
            awaits_publication=item.pk in waiting and not recorded,
            why_urgent=exempt_information.public_urgency_reason(item),
            ground=exempt_information.describe_ground(item),
            summary=item.public_summary if private else "",
            papers=tuple(paper for paper in readable if paper.agenda_item_id == item.pk),
            to_follow=() if private else tuple(paper.title for paper in to_follow if paper.agenda_item_id == item.pk),
            decisions=() if private else item_decisions,
            exclusion=item.exclusion_resolution if private else "",
            is_withdrawn=item.is_withdrawn,
            in_part=item_decisions if private else (),
            scrutiny=tuple(raised for raised in scrutiny if raised.action.agenda_item_id == item.pk),
        )

    return [build_item(item) for item in agenda]


def _attendance(meeting: Meeting) -> tuple[tuple[str, str], ...]:
    """Return each member's public name and attendance."""
    if meeting.state in TO_COME or meeting.state in CALLED_OFF or visibility.has_unpublished_attendance(meeting):
        return ()
    recorded = meeting.attendance.select_related("membership__person", "in_place_of__person").order_by(
        "membership__seat", "pk"
    )
    return tuple(
        (attendance_rules.display_name(attendance.membership), _describe_attendance(attendance))
        for attendance in recorded
    )


def _describe_attendance(attendance: Attendance) -> str:
    if attendance.state != Attendance.State.PRESENT:
        return attendance.get_state_display()
    place = f", substituting for {attendance.in_place_of.public_name}" if attendance.in_place_of else ""
    return f"{attendance.get_mode_display()}{place}"
