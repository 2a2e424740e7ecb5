"""Preview a session's next dates, from the same rules as the public pages."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_POST
from wagtail.admin.auth import any_permission_required

from localoffer.models import Schedule
from localoffer.schedules.admin.sessions.forms import SessionForm
from localoffer.schedules.calendar_dates import split_dates
from localoffer.schedules.descriptions import describe_pattern, describe_season
from localoffer.schedules.details import get_details
from localoffer.schedules.occurrences import Occurrence, SchoolCalendar, find_first_omitted_day, planned_occurrences
from localoffer.schedules.school_calendar import school_calendar
from signpost import settable_clock
from signpost.dates import format_hours, format_weekday_date

DATES_SHOWN = 5


@require_POST
@any_permission_required("localoffer.add_service", "localoffer.change_service", "localoffer.change_serviceatlocation")
def preview_session(request: HttpRequest) -> HttpResponse:
    """Render the preview for one session's unsaved fields. `id` identifies the saved schedule, if there is one."""
    try:
        schedule = Schedule.objects.filter(pk=request.POST.get("id", "")).first()
    except ValueError:
        schedule = None
    form = SessionForm(request.POST, instance=schedule)
    return render(request, "localoffer/admin/schedules/session_preview.html", present_preview(form))


def present_preview(form: SessionForm) -> dict[str, Any]:
    if form.errors:
        return {"problems": [error for errors in form.errors.values() for error in errors]}
    schedule = form.instance
    calendar = school_calendar()
    sessions = []
    for part in split_dates([schedule]):
        sessions += planned_occurrences(part, on=settable_clock.today(), calendar=calendar, days=366)
    sessions = [session for session in sessions if session.starts.date() >= settable_clock.today()]
    details = get_details(schedule)
    times = [describe_pattern(schedule), format_hours(schedule.opens_at, schedule.closes_at), describe_season(schedule)]
    if schedule.follows_calendar:
        times = ["On set dates"]
    summary = [*times, details.ages, details.cost]
    if details.is_online:
        summary.append("online only")
    return {
        "schedule": schedule,
        "summary": ", ".join(filter(None, summary)),
        "omitted_from": find_first_omitted_day([schedule], settable_clock.today(), calendar),
        "dates": [_describe_date(session, schedule.season, calendar) for session in sessions[:DATES_SHOWN]],
    }


def _describe_date(session: Occurrence, season: str, calendar: SchoolCalendar) -> str:
    day = session.starts.date()
    text = format_weekday_date(day)
    if session.is_cancelled:
        return f"{text} (cancelled)"
    if calendar.is_public_holiday(day):
        return f"{text} (public holiday)"
    return text if calendar.is_certain(season, day) else f"{text} (term dates not confirmed)"
