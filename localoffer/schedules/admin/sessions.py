"""The editor's form for a listing's days and times, with a preview of its next dates.

It has the provider's questions, and more options for unusual patterns. The preview uses the public pages' rules.
"""

from itertools import product
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_POST
from wagtail.admin.auth import any_permission_required
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import InlinePanel, Panel

from localoffer.exceptions import field_error
from localoffer.models import Frequency, Schedule
from localoffer.models.fields import LinesFormField
from localoffer.models.schedules import Purpose
from localoffer.providers.editable_fields.schedules import (
    TIMES,
    WEEKS,
    build_limit_inputs,
    check_end,
    check_weekday,
    is_overnight,
)
from localoffer.providers.editable_fields.session_details import PRICE_FIELDS, build_detail_inputs, clean_details
from localoffer.providers.form_fields import DayField
from localoffer.schedules.calendar_dates import split_dates
from localoffer.schedules.descriptions import describe_pattern, describe_season
from localoffer.schedules.details import DETAIL_FIELDS, get_details
from localoffer.schedules.occurrences import (
    DAYS,
    Occurrence,
    SchoolCalendar,
    find_first_omitted_day,
    planned_occurrences,
)
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.session_notes import remove_cost
from localoffer.schedules.yearly_limits import LIMIT_FIELDS
from signpost import settable_clock
from signpost.dates import format_hours, format_weekday_date
from signpost.forms.text_limits import TextLimitsMixin

PROVIDER_FIELDS = TIMES.get_row_inputs(None) | build_detail_inputs() | build_limit_inputs()
MORE_OPTIONS = [
    *DETAIL_FIELDS,
    "interval", "dtstart", "bymonthday", "valid_from", "valid_to", "except_dates",
    "description", "notes", "schedule_link", "attending_type",
]  # fmt: skip
SET_BY_CALENDAR = [
    "byday", "weeks", "day", "opens_at", "closes_at", "overnight", "season", *LIMIT_FIELDS,
    "interval", "dtstart", "bymonthday", "valid_from", "valid_to",
]  # fmt: skip
DATES_SHOWN = 5


class SessionForm(TextLimitsMixin, WagtailAdminModelForm):
    """Checks and rewrites only the answers that changed, because an import can store more than the form can show."""

    byday = PROVIDER_FIELDS["byday"]
    weeks = forms.MultipleChoiceField(
        label="Which weeks of the month?",
        help_text="Leave blank for every week.",
        choices=[(code, name.capitalize()) for code, name in WEEKS.items()],
        widget=forms.CheckboxSelectMultiple,
        required=False,
    )
    day = PROVIDER_FIELDS["day"]
    opens_at = PROVIDER_FIELDS["opens"]
    closes_at = PROVIDER_FIELDS["closes"]
    overnight = PROVIDER_FIELDS["overnight"]
    season = PROVIDER_FIELDS["season"]
    months = PROVIDER_FIELDS["months"]
    skips_bank_holidays = PROVIDER_FIELDS["skips_bank_holidays"]
    minimum_age = PROVIDER_FIELDS["minimum_age"]
    maximum_age = PROVIDER_FIELDS["maximum_age"]
    age_description = PROVIDER_FIELDS["age_description"]
    price = PROVIDER_FIELDS["price"]
    price_description = PROVIDER_FIELDS["price_description"]
    is_online = PROVIDER_FIELDS["is_online"]
    purpose = forms.ChoiceField(
        label="Opening hours or a session?",
        choices=[*Purpose.choices, ("", "Work it out from the times and description")],
        widget=forms.RadioSelect,
        required=False,
    )

    dtstart = DayField(
        label="Date of the first session", help_text="Needed if it skips weeks or months.", required=False
    )
    valid_from = DayField(label="Runs from", required=False)
    valid_to = DayField(label="Runs until", required=False)
    except_dates = LinesFormField(
        label="Cancelled dates",
        help_text="One per line.",
        clean_line=lambda line: DayField().clean(line).isoformat(),
        required=False,
    )

    class Meta(WagtailAdminModelForm.Meta):
        model = Schedule
        fields = [
            "byday",
            "weeks",
            "day",
            "opens_at",
            "closes_at",
            "overnight",
            "season",
            "purpose",
            *LIMIT_FIELDS,
            *MORE_OPTIONS,
        ]
        labels = {"interval": "Every how many weeks or months?", "schedule_link": "Link to a timetable"}
        help_texts = {"interval": "Enter 2 for a fortnightly session.", "bymonthday": "For example, 1, 15"}

    class Media:
        js = ["localoffer/session-preview.js"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        schedule = self.instance
        self.initial["byday"], self.initial["weeks"] = _split_days(schedule)
        self.initial["overnight"] = is_overnight(schedule.opens_at, schedule.closes_at)
        if schedule.is_one_off:
            self.initial.update(day=schedule.valid_from, valid_from=None, valid_to=None)
        elif not self.initial["byday"] and (pattern := describe_pattern(schedule) or schedule.byday):
            self.fields["byday"].help_text = f"Saved as “{pattern}”. Leave the days blank to keep this."
        for name in ("opens_at", "closes_at"):
            self.fields[name].widget.format = "%H:%M"
            if at := getattr(schedule, name):
                self.initial[name] = at.replace(second=0)
        for name in SET_BY_CALENDAR:
            self.fields[name].disabled = schedule.follows_calendar

    @property
    def is_of_place_to_go(self) -> bool:
        if venue := self.instance.service_at_location:
            return bool(venue.service.is_place_to_go)
        return bool(self.instance.service and self.instance.service.is_place_to_go)

    @property
    def more_options(self) -> list[forms.BoundField]:
        return [self[name] for name in MORE_OPTIONS if not self.fields[name].disabled]

    @property
    def has_option_errors(self) -> bool:
        return any(field.errors for field in self.more_options)

    def clean(self) -> None:
        days = self.cleaned_data.get("byday", [])
        self.cleaned_data["byday"] = self.instance.byday
        if self.errors:
            return
        self._keep_unchanged_values()
        if self._any_changed("byday", "weeks", "day", "bymonthday", "valid_from", "valid_to") or not self.instance.pk:
            self._validate_days(days)
        if self._any_changed("byday", "interval", "dtstart"):
            self._validate_first_date(days)
        self._set_days(days)
        if self._any_changed("opens_at", "closes_at", "overnight"):
            self._validate_times()
        if self._any_changed(*DETAIL_FIELDS):
            self._clean_details()

    def _clean_details(self) -> None:
        old = get_details(self.instance)
        details = clean_details(self.cleaned_data, old)
        if not self._any_changed(*PRICE_FIELDS):
            return
        self.cleaned_data.update(price=details.price, price_description=details.price_description)
        if details.cost != old.cost:
            for name in ("description", "notes"):
                self.cleaned_data[name] = remove_cost(self.cleaned_data[name])

    def _any_changed(self, *names: str) -> bool:
        return any(name in self.changed_data for name in names)

    def _keep_unchanged_values(self) -> None:
        """Restore the seconds and line endings that are lost in the browser, which would count as an edit."""
        for name in ("opens_at", "closes_at"):
            if name not in self.changed_data:
                self.cleaned_data[name] = getattr(self.instance, name)
        for name in ("description", "notes", "age_description", "price_description"):
            stored = getattr(self.instance, name)
            if self.cleaned_data[name].splitlines() == stored.strip().splitlines():
                self.cleaned_data[name] = stored

    def _validate_days(self, days: list[str]) -> None:
        values = self.cleaned_data
        if values["day"] and days:
            raise field_error("day", "Select days of the week or enter one date, not both.", "conflicting_days")
        if values["day"] and (values["valid_from"] or values["valid_to"]):
            field = "valid_from" if values["valid_from"] else "valid_to"
            raise field_error(field, "Leave this blank for a session on one day only.", "conflicting_days")
        if days and values["bymonthday"] and self._any_changed("byday", "bymonthday"):
            raise field_error("bymonthday", "Use days of the week or days of the month, not both.", "conflicting_days")
        keeps_days = self.instance.byday and not self._any_changed("byday", "day")
        alternatives = ("day", "bymonthday", "valid_from", "dtstart", "description", "notes", "schedule_link")
        if not days and (values["weeks"] or not (keeps_days or any(values[name] for name in alternatives))):
            raise field_error("byday", "Select the days it runs, or enter one date.", "required")

    def _validate_first_date(self, days: list[str]) -> None:
        first = self.cleaned_data["dtstart"]
        skips_weeks = days and self.cleaned_data["interval"] > 1
        if first and skips_weeks and (error := check_weekday(first, days)):
            raise forms.ValidationError({"dtstart": error})

    def _set_days(self, days: list[str]) -> None:
        values = self.cleaned_data
        if values["day"]:
            values["valid_from"] = values["valid_to"] = values["day"]
        if self._any_changed("byday", "weeks", "day"):
            values["byday"] = ",".join(_day_codes(days, values["weeks"]))
        if self._any_changed("byday", "weeks", "day", "bymonthday"):
            self.instance.freq = ""  # Schedule.clean() works it out again

    def _validate_times(self) -> None:
        values = self.cleaned_data
        if values["closes_at"] and not values["opens_at"]:
            raise field_error("opens_at", "Enter a start time.", "required")
        if error := check_end(values["opens_at"], values["closes_at"], is_ticked=values["overnight"]):
            raise forms.ValidationError({"closes_at": error})


def _day_codes(days: list[str], weeks: list[str]) -> list[str]:
    return [week + day for week, day in product(weeks or [""], days)]


def _split_days(schedule: Schedule) -> tuple[list[str], list[str]]:
    """Return the days and weeks to tick, or none if the boxes cannot express the schedule."""
    codes = set(schedule.byday.upper().replace(",", " ").split())
    days = [day for day in DAYS if any(code[-2:] == day for code in codes)]
    weeks = [week for week in WEEKS if any(code[:-2] == week for code in codes)]
    is_exact = set(_day_codes(days, weeks)) == codes and bool(weeks) == (schedule.freq == Frequency.MONTHLY)
    return (days, weeks) if is_exact and not schedule.is_one_off else ([], [])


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


class SessionPanel(Panel):
    """One session's fields and preview."""

    def get_form_options(self) -> dict[str, Any]:
        return {"fields": SessionForm.Meta.fields}

    class BoundPanel(Panel.BoundPanel):
        template_name = "localoffer/admin/schedules/session.html"

        def get_context_data(self, parent_context: Any = None) -> dict[str, Any]:
            return {"form": self.form, **present_preview(self.form)}


class SessionsPanel(InlinePanel):
    """An inline panel that uses SessionForm. Wagtail has no argument for the form of an inline row."""

    def get_form_options(self) -> dict[str, Any]:
        options: dict[str, Any] = super().get_form_options()
        options["formsets"][self.relation_name]["form"] = SessionForm
        return options
