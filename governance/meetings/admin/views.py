"""Views for scheduling and running meetings."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property, partial
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone

from governance.approvals.admin import next_steps
from governance.core.files.responses import serve_file
from governance.core.permissions import get_clerked_bodies, validate_clerk
from governance.core.redaction import permissions as redaction_permissions
from governance.decisions.admin.import_view import DecisionsImportView
from governance.meetings import papers
from governance.meetings.actions import agenda, schedule, status
from governance.meetings.admin.agenda.context import render_item
from governance.meetings.admin.context import crumb, get_meeting, parts, render_meeting
from governance.meetings.admin.forms import MeetingForm
from governance.meetings.admin.import_views import MeetingImportView
from governance.meetings.exports import registry as export_registry
from governance.meetings.public import as_file
from governance.models import AgendaItem, Body, Meeting, Paper, Person, Submission
from governance.models.meeting_fields import DETAIL_FIELDS
from governance.overview.next_steps import meetings as meeting_steps
from governance.overview.next_steps.meeting_step import MeetingStep
from governance.rules import dates
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import action_view, get_current_person, read_only_view, render_admin, run_action
from governance.ui.meeting_steps import Step
from signpost.exports.formats import FORMATS
from signpost.screens.action_view import Crumb


@dataclass(frozen=True, slots=True)
class MeetingRow:
    meeting: Meeting
    items: list[AgendaItem]
    step: MeetingStep | None


def list_rows() -> list[MeetingRow]:
    """Return every meeting in date order. Standing items, such as apologies, are left out."""
    business = AgendaItem.objects.listed().exclude(purpose=AgendaItem.Purpose.STANDING)
    items: dict[int, list[AgendaItem]] = defaultdict(list)
    for item in business.order_by("number"):
        items[item.meeting_id].append(item)
    unfinished = Meeting.objects.filter(meeting_steps.may_have_steps(timezone.localdate()))
    steps = meeting_steps.get_next_steps(unfinished)
    in_order = Meeting.objects.select_related("body").order_by("starts_at")
    return [MeetingRow(meeting, items[meeting.pk], steps.get(meeting.pk)) for meeting in in_order]


@read_only_view
def meetings(request: HttpRequest) -> HttpResponse:
    """List all meetings, upcoming ones first."""
    rows = list_rows()
    upcoming = [row for row in rows if row.meeting.state in schedule.TO_COME]
    past = [row for row in reversed(rows) if row.meeting.state not in schedule.TO_COME]
    buttons = _get_list_buttons(get_current_person(request))
    return render_admin(
        request, "governance/admin/meetings/meetings.html", "Meetings", to_come=upcoming, past=past, buttons=buttons
    )


class ScheduleView(GovernanceActionView):
    """Schedule meetings. With `?submission=`, schedule one for that draft's board and add the draft to the agenda."""

    form_class = MeetingForm
    template_name = "governance/admin/meetings/schedule.html"
    page_title = "Schedule a meeting"
    button = "Schedule meeting"

    @cached_property
    def submission(self) -> Submission | None:
        number = self.request.GET.get("submission")
        if number is None:
            return None
        return get_object_or_404(Submission, pk=number if number.isdecimal() else 0)

    @cached_property
    def bodies(self) -> QuerySet[Body]:
        return _get_schedulable_bodies(self.by)

    def get_blocking_errors(self) -> list[str]:
        if self.submission:
            return validate_clerk(body=self.submission.body, by=self.by)
        return [] if self.bodies else ["Only the clerk of a committee or board can schedule its meetings."]

    def get_initial(self) -> dict[str, Any]:
        return self.request.GET.dict()

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"bodies": self.bodies, "submission": self.submission, "by": self.by}

    def submit(self, form: Any) -> list[Meeting]:
        details = {name: form.cleaned_data[name] for name in ("body", "in_the_past", *DETAIL_FIELDS)}
        return _schedule(self.submission, sorted(form.start_times), by=self.by, **details)

    def get_crumbs(self) -> list[Crumb]:
        return [crumb()]

    def get_success_message(self) -> str:
        return _describe_scheduled(self.submission, [meeting.starts_at for meeting in self.result])

    def get_success_url(self) -> str:
        if len(self.result) > 1:
            return reverse("governance_admin:meetings")
        return reverse("governance_admin:meeting", args=[self.result[0].pk])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        existing = None
        if self.submission and not self.blocking_errors:
            existing = next_steps.add_to_existing_meeting(self.submission)
        return super().get_context_data(submission=self.submission, existing=existing, **kwargs)


@transaction.atomic
def _schedule(
    submission: Submission | None, start_times: list[datetime], *, by: Person, **values: Any
) -> list[Meeting]:
    created = [schedule.schedule_meeting(starts_at=start, by=by, **values) for start in start_times]
    if submission:
        agenda.list_item(meeting=created[0], submission=submission, by=by)
    return created


def _describe_scheduled(submission: Submission | None, start_times: list[datetime]) -> str:
    message = "Meeting scheduled."
    if len(start_times) > 1:
        message = f"{len(start_times)} meetings scheduled."
    if submission:
        message += f" “{submission.passage.edition}” is on the agenda."
    return message + "".join(map(dates.ambiguous_time_warning, start_times))


@read_only_view
def meeting(request: HttpRequest, pk: int) -> HttpResponse:
    """Show the item in `?item=`, the step in `?step=`, or else the step that is due."""
    if "item" in request.GET:
        return render_item(request, pk, request.GET["item"])
    step = request.GET.get("step", "")
    return render_meeting(request, pk, Step(step) if step in Step.values else None)


@action_view
def hold(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    run_action(request, "Meeting marked as held.", partial(status.hold_meeting, meeting=get_meeting(pk), by=by))
    return redirect("governance_admin:meeting", pk)


@read_only_view
def printed(request: HttpRequest, pk: int, kind: str) -> HttpResponse:
    """Preview a printable document, including one that is not public yet."""
    meeting = _printable(pk, kind)
    outline = export_registry.KINDS[kind].outline(meeting)
    return render_admin(
        request,
        "governance/admin/meetings/printed.html",
        outline.title,
        crumb(),
        (str(meeting), reverse("governance_admin:meeting", args=[pk])),
        meeting=meeting,
        kind=kind,
        outline=outline,
        parts=parts(outline),
        forms=FORMATS,
        is_public=kind in export_registry.get_public_kinds(meeting),
    )


@read_only_view
def printed_file(request: HttpRequest, pk: int, kind: str, form: str) -> HttpResponse:
    return as_file(request, _printable(pk, kind), kind, form)


def _printable(pk: int, kind: str) -> Meeting:
    if kind not in export_registry.KINDS:
        raise Http404
    return get_meeting(pk)


def _get_schedulable_bodies(by: Person | None) -> QuerySet[Body]:
    return get_clerked_bodies(by).exclude(official_record=Body.OfficialRecord.EXTERNAL)


def _get_list_buttons(by: Person | None) -> list[Crumb]:
    """Return the label and URL of each screen that `by` may use."""
    buttons = []
    if _get_schedulable_bodies(by).exists():
        buttons.append(("Schedule a meeting", reverse("governance_admin:meeting-new")))
    for view, url_name in ((MeetingImportView, "import-meeting"), (DecisionsImportView, "import-decisions")):
        if by and not view(by=by).validate():
            buttons.append((view.page_title, reverse(f"governance_admin:{url_name}")))
    return buttons


@read_only_view
def open_paper(request: HttpRequest, pk: int) -> HttpResponseBase:
    """Serve the file or show the submitted version and its changes. Other boards’ officers get the public page."""
    paper = get_object_or_404(Paper.objects.select_related("meeting__body", "file", "pin"), pk=pk)
    if not redaction_permissions.can_open_files(paper, request.user):
        return redirect("governance:paper", paper.meeting_id, paper.number)
    if paper.file and papers.is_taken_down(paper):
        return redirect("governance_admin:record", "paper", paper.pk)
    if paper.file:
        return serve_file(paper.file)
    if paper.pin is None:
        raise Http404
    meeting_crumb = (str(paper.meeting), reverse("governance_admin:meeting", args=[paper.meeting_id]))
    submission = paper.agenda_item.submission
    return render_admin(
        request,
        "governance/admin/meetings/paper.html",
        str(paper),
        crumb(),
        meeting_crumb,
        pin=paper.pin,
        difference=papers.difference(paper),
        since_stage_before=papers.compare_with_stage_before(submission, paper) if submission else None,
    )
