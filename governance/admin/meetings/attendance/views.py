"""Views for attendance and declared interests."""

from datetime import time
from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.shortcuts import redirect
from wagtail.admin import messages

from governance.admin.base import action_view, read_only_view
from governance.admin.meetings.attendance.forms import AttendanceForm, attendance_forms
from governance.admin.meetings.attendance.recount import update_decisions
from governance.admin.meetings.context import get_meeting, render_meeting
from governance.admin.meetings.steps import Step, get_step_url
from governance.audit import timeline
from governance.exceptions import ActionError
from governance.lib.dates import format_moment
from governance.meetings.actions import attendance
from governance.models import Attendance, Meeting, Person
from governance.rules import attendance as attendance_rules
from governance.rules import quorum
from signpost.errors import ErrorDetail


@action_view
def take_attendance(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    """Save all changed attendance rows, or none of them."""
    meeting = get_meeting(pk)
    if rows := save_attendance(request, meeting, by):
        return render_meeting(request, pk, Step.ATTENDANCE, attendance=rows)
    messages.success(request, " ".join(["Attendance saved.", *quorum.of_meeting(meeting).sentences]))
    return redirect(get_step_url(meeting, Step.DECISIONS))


def save_attendance(request: HttpRequest, meeting: Meeting, by: Person) -> list[AttendanceForm]:
    """Save the posted attendance. Return the rows to show again if it could not be saved, otherwise an empty list."""
    rows = attendance_forms(meeting, request.POST)
    if not all(row.is_valid() for row in rows):
        return rows
    try:
        _record_attendance(meeting, request.POST, by)
        update_decisions(request, meeting, by)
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
            data[name] = _format_input(value)
    rows = {row.membership.pk: row for row in attendance_forms(meeting, data)}
    recorded = {record.membership_id: record for record in meeting.attendance.select_related("membership__person")}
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


def _format_input(value: object) -> str:
    if value is None:
        return ""
    if isinstance(value, time):
        return f"{value:%H:%M}"
    return str(value)


def _presence(row: AttendanceForm) -> attendance_rules.Presence:
    place = row.cleaned_data["in_place_of"]
    return attendance_rules.Presence(
        person=row.membership.person_id,
        seat=place.seat if place else row.membership.seat,
        stretches=(attendance_rules.AttendancePeriod(online=row.cleaned_data["mode"] == Attendance.Mode.ONLINE),),
        stands_for=place.person_id if place else None,
    )
