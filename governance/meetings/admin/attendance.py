"""The screens for attendance, apologies and declared interests."""

from typing import Any

from django.http import HttpRequest, HttpResponse, JsonResponse, QueryDict
from django.shortcuts import redirect
from django.template.defaultfilters import pluralize
from django.utils.text import get_text_list
from wagtail.admin import messages

from governance.audit import timeline
from governance.decisions.actions.recount import recount_decisions
from governance.exceptions import ActionError
from governance.meetings.actions import attendance
from governance.meetings.admin.attendance_forms import ApologiesForm, AttendanceForm, attendance_forms
from governance.meetings.admin.context import get_meeting, render_meeting
from governance.models import Attendance, Meeting, Person
from governance.rules import attendance as attendance_rules
from governance.rules import quorum
from governance.rules.dates import format_moment
from governance.ui.base import action_view, read_only_view
from governance.ui.base_forms import ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.meeting_steps import Step, get_step_url
from signpost.errors import ErrorDetail
from signpost.forms.concurrent_edits import CONFLICT_CODE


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
    try:
        _record_attendance(meeting, request.POST, by)
        update_decisions(request, meeting, by)
    except ActionError as error:
        rows = attendance_forms(meeting, request.POST)
        if all(row.is_valid() for row in rows):
            messages.error(request, " ".join(error.reasons))
        _name_other_clerks(rows, meeting)
        return rows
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
    """Save the changed rows, merging them with the saved ones under the write lock."""

    def get_changes() -> list[dict[str, Any]]:
        rows = attendance_forms(meeting, data)
        if not all(row.is_valid() for row in rows):
            raise ActionError([ErrorDetail("Correct the errors in the attendance.", code="invalid_attendance")])
        return [
            {"membership": row.membership} | row.action_kwargs
            for row in rows
            if row.cleaned_data["state"] and (row.has_changed() or row.is_first)
        ]

    return attendance.record_all(meeting=meeting, said=get_changes, by=by)


def _name_other_clerks(rows: list[AttendanceForm], meeting: Meeting) -> None:
    """Say who recorded each row that conflicts with this clerk's."""
    recorded = {record.membership_id: record for record in meeting.attendance.all()}
    for row in rows:
        saved = recorded.get(row.membership.pk)
        if saved and any(row.has_error(name, CONFLICT_CODE) for name in row.fields):
            who, at = timeline.get_last_edit(saved)
            row.add_error(None, f"{row.membership.person}: already recorded by {who} {format_moment(at)}.")


def _presence(row: AttendanceForm) -> attendance_rules.Presence:
    place = row.cleaned_data["in_place_of"]
    return attendance_rules.Presence(
        person=row.membership.person_id,
        seat=place.seat if place else row.membership.seat,
        stretches=(attendance_rules.AttendancePeriod(online=row.cleaned_data["mode"] == Attendance.Mode.ONLINE),),
        stands_for=place.person_id if place else None,
    )


def update_decisions(request: HttpRequest, meeting: Meeting, by: Person) -> None:
    result = recount_decisions(meeting=meeting, by=by)
    if result.updated:
        numbers = get_text_list([str(item.display_number) for item in result.updated], "and")
        plural = pluralize(result.updated)
        messages.success(request, f"Attendance updated in the decision{plural} on item{plural} {numbers}.")
    for item, reasons in result.to_correct.items():
        problem = f"The decision on item {item.display_number} cannot be confirmed until it is corrected."
        messages.warning(request, " ".join([problem, *reasons]))


class VoidInterestView(RecordActionView):
    page_title = "Void declaration"
    form_class = ReasonForm
    action = staticmethod(attendance.withdraw_interest)
    validator = staticmethod(attendance.validate_interest_withdrawal)
    success_message = "Declaration voided: {object}."

    def run(self, **values: Any) -> Any:
        voided = super().run(**values)
        recount_decisions(meeting=voided.agenda_item.meeting, by=self.by)
        return voided


class RecordApologiesView(RecordActionView):
    page_title = "Record apologies"
    button = "Save apologies"
    form_class = ApologiesForm
    action = staticmethod(attendance.record_apologies)
    validator = staticmethod(attendance.validate_apologies)
    success_message = "Apologies saved."


ACTIONS: Actions = {"interest": {"void": VoidInterestView}, "meeting": {"apologies": RecordApologiesView}}
