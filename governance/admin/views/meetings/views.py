"""A meeting on one page: the clerk holds it, takes attendance and records what was resolved; the chair
confirms. Every refusal stands on the page before the button; what was typed stays on it after one."""

from datetime import time
from functools import partial
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from wagtail.admin import messages

from governance.admin.base import act, change, form, screen, show, why_not
from governance.admin.forms import AgendaItemForm, AttendanceForm, MeetingForm, attendance_forms
from governance.admin.views import agenda_item_panel, available_actions
from governance.admin.views.actions import registry as action_registry
from governance.admin.views.meetings.context import Typed, crumb, meeting_of, page, parts, waiting
from governance.audit import timeline
from governance.decisions import confirmation_summary
from governance.decisions.actions import confirm as confirm_actions
from governance.documents import approval_status
from governance.exceptions import ActionError
from governance.exports import letterhead, signed_minutes_diff
from governance.exports import registry as export_registry
from governance.files import actions as file_actions
from governance.lib import dates
from governance.lib.dates import when
from governance.meetings.actions import agenda, attendance
from governance.meetings.actions import base as meeting_base
from governance.meetings.actions import schedule as schedule_actions
from governance.models import (
    AgendaItem,
    Appointment,
    Attendance,
    Body,
    Decision,
    Meeting,
    Minutes,
    Person,
    Post,
    Submission,
    Terms,
)
from governance.public.views.exports import as_file
from governance.redaction import permissions as redaction_permissions
from governance.rules import attendance as attendance_rules
from governance.rules import quorum, terms_of_reference


@screen
def meetings(request: HttpRequest) -> HttpResponse:
    """All meetings, those to come first."""
    found = Meeting.objects.select_related("body").order_by("starts_at")
    to_come = found.filter(state__in=schedule_actions.TO_COME)
    past = found.exclude(state__in=schedule_actions.TO_COME).reverse()
    return show(request, "meetings/meetings", "Meetings", to_come=to_come, past=past)


@form
def schedule(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Schedule a meeting. With `?submission=`, schedule it for that draft's board and add the draft to the agenda."""
    submission = _requested_submission(request)
    bodies = clerked(by)
    typed = MeetingForm(request.POST or None, bodies=bodies, submission=submission, initial=request.GET.dict())
    if submission:
        refusals = why_not(meeting_base.refusals, body=submission.body, by=by)
    else:
        refusals = [] if bodies else ["Only the clerk of a committee or board can schedule its meetings."]
    if by and typed.is_valid():
        values = {name: typed.cleaned_data[name] for name in ("body", "place", "in_the_past")}
        writes = partial(_schedule, submission, starts_at=typed.starts_at, by=by, **values)
        added = f" “{submission.passage.edition}” is on the agenda." if submission else ""
        if made := change(request, f"Meeting scheduled.{added}{dates.caution(typed.starts_at)}", writes):
            return redirect("governance_admin:meeting", made.pk)
    return show(
        request,
        "meetings/schedule",
        "Schedule a meeting",
        crumb(),
        form=typed,
        refusals=refusals,
        button="Schedule meeting",
        submission=submission,
        existing=available_actions.add_to_existing_meeting(submission) if submission and not refusals else None,
    )


def _requested_submission(request: HttpRequest) -> Submission | None:
    number = request.GET.get("submission")
    if number is None:
        return None
    return get_object_or_404(Submission, pk=number if number.isdecimal() else 0)


@transaction.atomic
def _schedule(submission: Submission | None, *, by: Person, **values: Any) -> Meeting:
    made = schedule_actions.schedule_meeting(by=by, **values)
    if submission:
        agenda.list_item(meeting=made, submission=submission, by=by)
    return made


@screen
def meeting(request: HttpRequest, pk: int) -> HttpResponse:
    return page(request, pk)


@act
def hold(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    change(request, "Meeting marked as held.", partial(schedule_actions.hold_meeting, meeting=meeting_of(pk), by=by))
    return redirect("governance_admin:meeting", pk)


@act
def list_item(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Adds an item to the agenda."""
    found = meeting_of(pk)
    typed = AgendaItemForm(request.POST, waiting=waiting(found), meeting=found)
    if typed.is_valid():
        writes = partial(agenda.list_item, meeting=found, by=by, **typed.cleaned_data)
        if item := change(request, "Added to the agenda.", writes):
            return _to_item(item)
    return page(request, pk, Typed(new_item=typed))


@act
def take_attendance(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Records every row that was changed, or none."""
    found = meeting_of(pk)
    if rows := _save_attendance(request, found, by):
        return page(request, pk, Typed(attendance=rows))
    messages.success(request, "Attendance saved.")
    return redirect(f"{reverse('governance_admin:meeting', args=[pk])}#attendance")


def _save_attendance(request: HttpRequest, meeting: Meeting, by: Person) -> list[AttendanceForm]:
    """Save the posted attendance. Return the rows to show again if it could not be saved, otherwise an empty list."""
    rows = attendance_forms(meeting, request.POST)
    if not all(row.is_valid() for row in rows):
        return rows
    try:
        _record_attendance(meeting, request.POST, by)
    except ActionError as refused:
        messages.error(request, " ".join(refused.reasons))
        overtaken = _overtaken(attendance_forms(meeting, request.POST))
        return _told_of(overtaken, meeting, request.POST) if overtaken else rows
    return []


@screen
def quorum_as_typed(request: HttpRequest, pk: int) -> HttpResponse:
    """The quorum sentence for attendance that is not saved yet, for the page to show while one types."""
    found = meeting_of(pk)
    rows = [row for row in attendance_forms(found, request.GET) if row.is_valid() and row.has_a_vote]
    came = [_presence(row) for row in rows if row.cleaned_data["state"] == Attendance.State.PRESENT]
    unsaid = sum(not row.cleaned_data["state"] for row in rows if not row.membership.substitute)
    return JsonResponse({"sentences": quorum.of_meeting(found, came, not_said=unsaid).sentences})


@act
def write_up(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Save any attendance sent with an item, its time and interests and, if `record` was pressed, its decision.

    If the decision is refused, the rest stays saved and the page is shown again with the clerk's input.
    """
    item = _item(pk)
    if "with-attendance" in request.POST and (rows := _save_attendance(request, item.meeting, by)):
        typed = agenda_item_panel.forms_of(item, by, data=request.POST)
        return page(request, item.meeting_id, Typed(item=typed.unjudged(), attendance=rows))
    typed = agenda_item_panel.forms_of(item, by, data=request.POST)
    try:
        agenda_item_panel.save_presence(typed, by)
        typed = agenda_item_panel.forms_of(_item(pk), by, data=request.POST, presence_is_saved=True)
        if "record" in request.POST:
            agenda_item_panel.record(typed, by, replaces=request.POST.get("replaces", ""))
            messages.success(request, f"Decision recorded for item {item.number}. {_who_confirms(item)}")
            return _to_item(item)
    except ActionError as refusal:
        return page(request, item.meeting_id, Typed(item=typed, refused=refusal.reasons))
    messages.success(request, f"Attendance and interests saved for item {item.number}.")
    more = "add-condition" in request.POST
    return page(request, item.meeting_id, Typed(item=typed.unjudged(more=more)))


@screen
def printed(request: HttpRequest, pk: int, kind: str) -> HttpResponse:
    """What is printed of the meeting as it would come out now, also before anyone else may read it."""
    found = _printable(pk, kind)
    outline = export_registry.KINDS[kind].outline(found)
    return show(
        request,
        "meetings/printed",
        outline.title,
        crumb(),
        (str(found), reverse("governance_admin:meeting", args=[pk])),
        meeting=found,
        kind=kind,
        outline=outline,
        parts=parts(outline),
        forms=export_registry.FORMS,
        is_public=kind in export_registry.public(found),
    )


@screen
def printed_file(request: HttpRequest, pk: int, kind: str, form: str) -> HttpResponse:
    return as_file(request, _printable(pk, kind), kind, form)


@screen
def signed(request: HttpRequest, pk: int) -> HttpResponse:
    """The signed minutes: the file itself, and what it says otherwise than the text that stands here."""
    found = get_object_or_404(Minutes.objects.select_related("meeting__body", "signed"), pk=pk, signed__isnull=False)
    if not (
        redaction_permissions.opens_files_of(found, request.user)
        and found.signed
        and file_actions.is_intact(found.signed)
    ):
        raise Http404
    is_word = signed_minutes_diff.can_be_compared(found)
    return show(
        request,
        "meetings/signed_minutes",
        "Signed minutes",
        crumb(),
        (str(found.meeting), reverse("governance_admin:meeting", args=[found.meeting_id])),
        minutes=found,
        is_word=is_word,
        changed=signed_minutes_diff.otherwise(found, letterhead.of(request)) if is_word else (),
    )


def _printable(pk: int, kind: str) -> Meeting:
    if kind not in export_registry.KINDS:
        raise Http404
    return meeting_of(pk)


@form
def confirm(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Show the chair a recorded decision on a page of its own, and confirm it."""
    decision = get_object_or_404(Decision, pk=pk)
    if by and request.method == "POST":
        change(request, "Decision confirmed.", partial(confirm_actions.confirm_decision, decision=decision, by=by))
        return redirect("governance_admin:decision-confirm", pk)
    item = decision.agenda_item
    edition = decision.submission.passage.edition if decision.submission else None
    return show(
        request,
        "decisions/confirm",
        "Decision confirmed" if decision.is_settled else "Confirm decision",
        (str(item.meeting), agenda_item_panel.address(item))
        if item
        else (str(decision), action_registry.there(decision)),
        decision=decision,
        edition=edition,
        is_public=edition is not None and approval_status.is_public(edition),
        made_final=confirmation_summary.build_summary(decision),
        refusals=why_not(confirm_actions.validate_confirmation, decision=decision, by=by),
    )


def _who_confirms(item: AgendaItem) -> str:
    """What comes next, as the body's terms say."""
    body = item.meeting.body
    manner = terms_of_reference.manner_of_confirming(body, attendance_rules.day_of(item.meeting))
    if manner == Terms.Confirming.SHEET:
        return "Another officer can confirm it from the signed sheet now."
    if missing := confirm_actions.validate_chair_available(body):
        return " ".join(missing)
    if manner == Terms.Confirming.LINK:
        return "Send the chair a confirmation link."
    return "The chair can confirm it now."


def _item(pk: int) -> AgendaItem:
    return get_object_or_404(AgendaItem.objects.select_related("meeting__body", "submission__pin"), pk=pk)


def _to_item(item: AgendaItem) -> HttpResponse:
    return redirect(agenda_item_panel.address(item))


def clerked(by: Person | None) -> QuerySet[Body]:
    """The bodies that `by` is clerk of today."""
    today = Appointment.objects.on(timezone.localdate()).filter(person=by, post=Post.CLERK)
    return Body.objects.filter(appointments__in=today).distinct()


def _record_attendance(meeting: Meeting, sent: QueryDict, by: Person) -> list[Attendance]:
    """What was sent, compared with what is recorded while nobody else writes. Raises ActionError when somebody did before."""

    def said() -> list[dict[str, Any]]:
        rows = attendance_forms(meeting, sent)
        if _overtaken(rows):
            raise ActionError(
                ["Someone else recorded attendance while you were editing. Compare their entries with yours below."]
            )
        return [
            {"membership": row.membership} | row.said
            for row in rows
            if row.cleaned_data["state"] and (row.has_changed() or row.is_first)
        ]

    return attendance.record_all(meeting=meeting, said=said, by=by)


def _overtaken(rows: list[AttendanceForm]) -> list[AttendanceForm]:
    return [row for row in rows if row.is_valid() and row.is_overtaken]


def _told_of(overtaken: list[AttendanceForm], meeting: Meeting, sent: QueryDict) -> list[AttendanceForm]:
    """The rows as they were typed, each that somebody else recorded in the meantime with what they said. Sent again, what
    was typed takes its place."""
    sent = sent.copy()
    for row in overtaken:
        for name, value in row.as_recorded().items():
            sent[name] = "" if value is None else f"{value:%H:%M}" if isinstance(value, time) else str(value)
    rows = {row.membership.pk: row for row in attendance_forms(meeting, sent)}
    recorded = {each.membership_id: each for each in meeting.attendance.select_related("membership__person")}
    for row in overtaken:
        said = recorded[row.membership.pk]
        rows[row.membership.pk].full_clean()
        who, at = timeline.last_said_of(said)
        rows[row.membership.pk].add_error(
            "state",
            f"{row.membership.person}: already recorded by {who} {when(at)}: {said.get_state_display().lower()}. Your entry "
            "has not been saved. Save again to replace theirs.",
        )
    return list(rows.values())


def _presence(row: AttendanceForm) -> attendance_rules.Presence:
    place = row.cleaned_data["in_place_of"]
    return attendance_rules.Presence(
        person=row.membership.person_id,
        seat=place.seat if place else row.membership.seat,
        stretches=(attendance_rules.Stretch(online=row.cleaned_data["mode"] == Attendance.Mode.ONLINE),),
        stands_for=place.person_id if place else None,
    )
