"""Views for running a meeting: the clerk records attendance and decisions, and the chair confirms them.

Blocking errors are shown before a form is submitted, and input is preserved if it is rejected.
"""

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

from governance.admin.base import action_view, form_view, get_blocking_errors, read_only_view, render_admin, run_action
from governance.admin.forms import AgendaItemForm, AttendanceForm, MeetingForm, attendance_forms
from governance.admin.views import agenda_item_panel, available_actions
from governance.admin.views.actions import registry as action_registry
from governance.admin.views.meetings.context import (
    UnsavedInput,
    crumb,
    get_meeting,
    get_waiting_submissions,
    parts,
    render_meeting,
)
from governance.audit import timeline
from governance.decisions import confirmation_summary, text_changes
from governance.decisions.actions import confirm as confirm_actions
from governance.documents import approval_status
from governance.exceptions import ActionError
from governance.exports import registry as export_registry
from governance.files import actions as file_actions
from governance.lib import dates
from governance.lib.dates import format_moment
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
from signpost.errors import ErrorDetail
from signpost.exports import letterhead
from signpost.exports.formats import FORMATS


@read_only_view
def meetings(request: HttpRequest) -> HttpResponse:
    """List all meetings, upcoming ones first."""
    queryset = Meeting.objects.select_related("body").order_by("starts_at")
    upcoming = queryset.filter(state__in=schedule_actions.TO_COME)
    past = queryset.exclude(state__in=schedule_actions.TO_COME).reverse()
    return render_admin(request, "meetings/meetings", "Meetings", to_come=upcoming, past=past)


@form_view
def schedule(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Schedule a meeting. With `?submission=`, schedule it for that draft's board and add the draft to the agenda."""
    submission = _requested_submission(request)
    bodies = get_clerked_bodies(by)
    meeting_form = MeetingForm(request.POST or None, bodies=bodies, submission=submission, initial=request.GET.dict())
    if submission:
        errors = get_blocking_errors(meeting_base.validate_clerk, body=submission.body, by=by)
    else:
        errors = [] if bodies else ["Only the clerk of a committee or board can schedule its meetings."]
    if by and meeting_form.is_valid():
        values = {name: meeting_form.cleaned_data[name] for name in ("body", "place", "in_the_past")}
        create = partial(_schedule, submission, starts_at=meeting_form.starts_at, by=by, **values)
        added = f" “{submission.passage.edition}” is on the agenda." if submission else ""
        if created := run_action(
            request, f"Meeting scheduled.{added}{dates.ambiguous_time_warning(meeting_form.starts_at)}", create
        ):
            return redirect("governance_admin:meeting", created.pk)
    return render_admin(
        request,
        "meetings/schedule",
        "Schedule a meeting",
        crumb(),
        form=meeting_form,
        blocking_errors=errors,
        button="Schedule meeting",
        submission=submission,
        existing=available_actions.add_to_existing_meeting(submission) if submission and not errors else None,
    )


def _requested_submission(request: HttpRequest) -> Submission | None:
    number = request.GET.get("submission")
    if number is None:
        return None
    return get_object_or_404(Submission, pk=number if number.isdecimal() else 0)


@transaction.atomic
def _schedule(submission: Submission | None, *, by: Person, **values: Any) -> Meeting:
    created = schedule_actions.schedule_meeting(by=by, **values)
    if submission:
        agenda.list_item(meeting=created, submission=submission, by=by)
    return created


@read_only_view
def meeting(request: HttpRequest, pk: int) -> HttpResponse:
    return render_meeting(request, pk)


@action_view
def hold(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    run_action(
        request, "Meeting marked as held.", partial(schedule_actions.hold_meeting, meeting=get_meeting(pk), by=by)
    )
    return redirect("governance_admin:meeting", pk)


@action_view
def list_item(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Add an item to the agenda."""
    meeting = get_meeting(pk)
    item_form = AgendaItemForm(request.POST, waiting=get_waiting_submissions(meeting), meeting=meeting)
    if item_form.is_valid():
        add_item = partial(agenda.list_item, meeting=meeting, by=by, **item_form.cleaned_data)
        if item := run_action(request, "Added to the agenda.", add_item):
            return _redirect_to_item(item)
    return render_meeting(request, pk, UnsavedInput(new_item=item_form))


@action_view
def take_attendance(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Save all changed attendance rows, or none of them."""
    meeting = get_meeting(pk)
    if rows := _save_attendance(request, meeting, by):
        return render_meeting(request, pk, UnsavedInput(attendance=rows))
    messages.success(request, "Attendance saved.")
    return redirect(f"{reverse('governance_admin:meeting', args=[pk])}#attendance")


def _save_attendance(request: HttpRequest, meeting: Meeting, by: Person) -> list[AttendanceForm]:
    """Save the posted attendance. Return the rows to show again if it could not be saved, otherwise an empty list."""
    rows = attendance_forms(meeting, request.POST)
    if not all(row.is_valid() for row in rows):
        return rows
    try:
        _record_attendance(meeting, request.POST, by)
    except ActionError as error:
        messages.error(request, " ".join(error.reasons))
        conflicts = _find_conflicts(attendance_forms(meeting, request.POST))
        return _add_conflict_errors(conflicts, meeting, request.POST) if conflicts else rows
    return []


@read_only_view
def preview_quorum(request: HttpRequest, pk: int) -> HttpResponse:
    """Return the quorum sentences for unsaved attendance as JSON, for the live preview."""
    meeting = get_meeting(pk)
    rows = [row for row in attendance_forms(meeting, request.GET) if row.is_valid() and row.has_a_vote]
    present = [_presence(row) for row in rows if row.cleaned_data["state"] == Attendance.State.PRESENT]
    unrecorded = sum(not row.cleaned_data["state"] for row in rows if not row.membership.substitute)
    return JsonResponse({"sentences": quorum.of_meeting(meeting, present, not_said=unrecorded).sentences})


@action_view
def write_up(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Save any attendance sent with an item, its time and interests and, if `record` was pressed, its decision.

    If the decision is refused, the rest stays saved and the page is shown again with the clerk's input.
    """
    item = _item(pk)
    if "with-attendance" in request.POST and (rows := _save_attendance(request, item.meeting, by)):
        item_forms = agenda_item_panel.build_forms(item, by, data=request.POST)
        return render_meeting(
            request, item.meeting_id, UnsavedInput(item=item_forms.without_validation(), attendance=rows)
        )
    item_forms = agenda_item_panel.build_forms(item, by, data=request.POST)
    try:
        agenda_item_panel.save_presence(item_forms, by)
        item_forms = agenda_item_panel.build_forms(_item(pk), by, data=request.POST, presence_is_saved=True)
        if "record" in request.POST:
            agenda_item_panel.record(item_forms, by, replaces=request.POST.get("replaces", ""))
            messages.success(request, f"Decision recorded for item {item.display_number}. {_describe_sign_off(item)}")
            return _redirect_to_item(item)
    except ActionError as error:
        return render_meeting(request, item.meeting_id, UnsavedInput(item=item_forms, action_errors=error.reasons))
    messages.success(request, f"Attendance and interests saved for item {item.display_number}.")
    more = "add-condition" in request.POST
    return render_meeting(request, item.meeting_id, UnsavedInput(item=item_forms.without_validation(more=more)))


@read_only_view
def printed(request: HttpRequest, pk: int, kind: str) -> HttpResponse:
    """Preview a printable document, including one that is not public yet."""
    meeting = _printable(pk, kind)
    outline = export_registry.KINDS[kind].outline(meeting)
    return render_admin(
        request,
        "meetings/printed",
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


@read_only_view
def signed(request: HttpRequest, pk: int) -> HttpResponse:
    """Show the signed minutes file and its differences from the recorded text."""
    minutes = get_object_or_404(Minutes.objects.select_related("meeting__body", "signed"), pk=pk, signed__isnull=False)
    if not (
        redaction_permissions.can_open_files(minutes, request.user)
        and minutes.signed
        and file_actions.is_intact(minutes.signed)
    ):
        raise Http404
    from governance.exports import signed_minutes_diff  # noqa: PLC0415 (python-docx is slow to import)

    is_word = signed_minutes_diff.can_be_compared(minutes)
    return render_admin(
        request,
        "meetings/signed_minutes",
        "Signed minutes",
        crumb(),
        (str(minutes.meeting), reverse("governance_admin:meeting", args=[minutes.meeting_id])),
        minutes=minutes,
        is_word=is_word,
        changed=signed_minutes_diff.get_differences(minutes, letterhead.get_letterhead(request)) if is_word else (),
    )


def _printable(pk: int, kind: str) -> Meeting:
    if kind not in export_registry.KINDS:
        raise Http404
    return get_meeting(pk)


@form_view
def confirm(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    """Show the chair a recorded decision on a page of its own, and confirm it."""
    decision = get_object_or_404(Decision, pk=pk)
    if by and request.method == "POST":
        run_action(request, "Decision confirmed.", partial(confirm_actions.confirm_decision, decision=decision, by=by))
        return redirect("governance_admin:decision-confirm", pk)
    item = decision.agenda_item
    submission = decision.submission or (decision.concerns.submission if decision.concerns else None)
    edition = submission.passage.edition if submission else None
    return render_admin(
        request,
        "decisions/confirm",
        "Decision confirmed" if decision.is_settled else "Confirm decision",
        (str(item.meeting), agenda_item_panel.get_item_url(item))
        if item
        else (str(decision), action_registry.get_detail_url(decision)),
        decision=decision,
        edition=edition,
        is_public=edition is not None and approval_status.is_public(edition),
        made_final=confirmation_summary.build_summary(decision),
        difference=text_changes.compare_signed_off(decision),
        blocking_errors=get_blocking_errors(confirm_actions.validate_confirmation, decision=decision, by=by),
    )


def _describe_sign_off(item: AgendaItem) -> str:
    """Return a sentence on how the decision is confirmed under the body's terms of reference."""
    body = item.meeting.body
    manner = terms_of_reference.confirmation_method(body, attendance_rules.day_of(item.meeting))
    if manner == Terms.Confirming.SHEET:
        return "Another officer can confirm it from the signed sheet now."
    if missing := confirm_actions.validate_chair_available(body):
        return " ".join(missing)
    if manner == Terms.Confirming.LINK:
        return "Send the chair a confirmation link."
    return "The chair can confirm it now."


def _item(pk: int) -> AgendaItem:
    return get_object_or_404(AgendaItem.objects.select_related("meeting__body", "submission__pin"), pk=pk)


def _redirect_to_item(item: AgendaItem) -> HttpResponse:
    return redirect(agenda_item_panel.get_item_url(item))


def get_clerked_bodies(by: Person | None) -> QuerySet[Body]:
    """Return the bodies that `by` is clerk of today."""
    today = Appointment.objects.on(timezone.localdate()).filter(person=by, post=Post.CLERK)
    return Body.objects.filter(appointments__in=today).distinct()


def _record_attendance(meeting: Meeting, data: QueryDict, by: Person) -> list[Attendance]:
    """Save the changed rows, comparing them with the saved ones under the write lock. Raise ActionError on a
    conflict.
    """

    def get_changes() -> list[dict[str, Any]]:
        rows = attendance_forms(meeting, data)
        if _find_conflicts(rows):
            raise ActionError(
                [
                    ErrorDetail(
                        "Someone else recorded attendance while you were editing. Compare their entries with yours below.",
                        code="attendance_conflict",
                    )
                ]
            )
        return [
            {"membership": row.membership} | row.action_kwargs
            for row in rows
            if row.cleaned_data["state"] and (row.has_changed() or row.is_first)
        ]

    return attendance.record_all(meeting=meeting, said=get_changes, by=by)


def _find_conflicts(rows: list[AttendanceForm]) -> list[AttendanceForm]:
    return [row for row in rows if row.is_valid() and row.has_conflict]


def _add_conflict_errors(conflicts: list[AttendanceForm], meeting: Meeting, data: QueryDict) -> list[AttendanceForm]:
    """Return the submitted rows with an error on each conflict. Submitting them again overwrites the saved values."""
    data = data.copy()
    for row in conflicts:
        for name, value in row.get_hidden_initial().items():
            data[name] = "" if value is None else f"{value:%H:%M}" if isinstance(value, time) else str(value)
    rows = {row.membership.pk: row for row in attendance_forms(meeting, data)}
    recorded = {each.membership_id: each for each in meeting.attendance.select_related("membership__person")}
    for row in conflicts:
        saved = recorded[row.membership.pk]
        rows[row.membership.pk].full_clean()
        who, at = timeline.get_last_edit(saved)
        rows[row.membership.pk].add_error(
            "state",
            f"{row.membership.person}: already recorded by {who} {format_moment(at)}: {saved.get_state_display().lower()}. Your entry "
            "has not been saved. Save again to replace theirs.",
        )
    return list(rows.values())


def _presence(row: AttendanceForm) -> attendance_rules.Presence:
    place = row.cleaned_data["in_place_of"]
    return attendance_rules.Presence(
        person=row.membership.person_id,
        seat=place.seat if place else row.membership.seat,
        stretches=(attendance_rules.AttendancePeriod(online=row.cleaned_data["mode"] == Attendance.Mode.ONLINE),),
        stands_for=place.person_id if place else None,
    )
