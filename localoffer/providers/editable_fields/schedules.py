"""Fields for days and times, and for cancelled dates."""

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from datetime import date, time
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.text import capfirst

from localoffer.exceptions import field_error
from localoffer.models import Frequency, Schedule, Season, Service
from localoffer.providers.editable_fields.base import Change, DeletedRowError, Field, Input, RelatedField, Value
from localoffer.providers.form_fields import ClockField, DayField
from localoffer.schedules.descriptions import DAY_NAMES, describe_days, describe_pattern
from localoffer.schedules.occurrences import DAYS
from localoffer.schedules.session_notes import get_full_description
from localoffer.schedules.yearly_limits import LIMIT_FIELDS, MONTH_CHOICES, YearlyLimits, get_yearly_limits
from signpost import settable_clock
from signpost.dates import format_date, format_hours, format_time, format_weekday_date

# Week-of-month prefixes in Open Referral UK's `byday`.
WEEKS = {"1": "first", "2": "second", "3": "third", "4": "fourth", "-1": "last"}
_FORTNIGHTLY = "fortnightly"
OTHER_FREQUENCIES = {
    _FORTNIGHTLY: "Fortnightly (every 2 weeks)",
    **{code: f"Monthly ({nth} in the month)" for code, nth in WEEKS.items()},
}


class SchedulesField(RelatedField):
    """A weekly, fortnightly, monthly or one-off schedule. The days of any other pattern cannot be edited."""

    model = Schedule
    relation = "schedules"
    noun = "time"
    ignored_when_empty = ("season", "week")

    def parts(self, service: Service) -> list[Schedule]:
        return [schedule for schedule in super().parts(service) if not schedule.is_offer]

    def changes(self, service: Service) -> Iterator[Change]:
        followed = {f"{self.code}-{part.pk}" for part in self.parts(service) if part.follows_calendar}
        return (change for change in super().changes(service) if change.key not in followed)

    def serialize(self, part: Schedule) -> dict[str, Any]:
        if part.follows_calendar:
            return {"words": "Dates from a calendar", "opens": None, "closes": None, "season": part.season}
        value: dict[str, Any] = {}
        if part.is_one_off:
            value["day"] = part.valid_from.isoformat() if part.valid_from else None
        elif ticks := _get_day_choices(part):
            value |= ticks
        else:
            value["words"] = describe_pattern(part) or get_full_description(part)  # for display only
        limits = get_yearly_limits(part)
        if any(limits):
            value |= limits._asdict()
        return value | {
            "opens": _serialize_time(part.opens_at),
            "closes": _serialize_time(part.closes_at),
            "season": part.season,
        }

    def deserialize(self, part: Schedule, value: dict[str, Any]) -> None:
        if "byday" in value:
            _set_pattern(part, value)
        if value.get("day"):
            part.valid_from = part.valid_to = date.fromisoformat(value["day"])
        part.opens_at, part.closes_at = _parse_hours(value)
        part.season = value["season"]
        for name in value.keys() & LIMIT_FIELDS:
            setattr(part, name, value[name])

    def get_row_inputs(self, value: Value) -> Input:
        days: Input = {}
        if value is None or "byday" in value:
            days["byday"] = forms.MultipleChoiceField(
                label="Which days?",
                choices=list(zip(DAYS, DAY_NAMES, strict=True)),
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )
            days["week"] = forms.ChoiceField(
                label="How often?",
                choices=[("", "Every week"), *OTHER_FREQUENCIES.items()],
                widget=forms.RadioSelect,
                required=False,
            )
            days["start"] = DayField(
                label="If it is fortnightly, from what date?",
                help_text="Give the date of the next session, such as 28/11/2026",
                required=False,
            )
        if value is None or "day" in value:
            label = "Or is it on one day only?" if value is None else "Which day?"
            days["day"] = DayField(label=label, help_text="For example, 28/11/2026", required=False)
        inputs = days | {
            "opens": ClockField(label="Starts at", help_text="For example, 10:00 or 10am", required=False),
            "closes": ClockField(
                label="Ends at", help_text="For example, 16:30 or 4:30pm. All day is 00:00 to 23:59", required=False
            ),
            "overnight": forms.BooleanField(label="It ends the next morning", required=False),
            "season": forms.ChoiceField(
                label="When in the year?", choices=Season.choices, widget=forms.RadioSelect, initial=Season.ALL_YEAR
            ),
        }
        if value and "months" in value:
            inputs |= build_limit_inputs()
        return inputs

    def initial(self, value: Value) -> dict[str, Any]:
        initial = super().initial(value) | {"overnight": value is not None and is_overnight(*_parse_hours(value))}
        if initial.get("start"):
            with suppress(TypeError, ValueError):  # it may have come back from the browser
                initial["start"] = date.fromisoformat(initial["start"])
        return initial

    def clean_row(self, cleaned: Mapping[str, Any], old: Value) -> dict[str, Any]:
        value: dict[str, Any] = {}
        days = [day for day in DAYS if day in cleaned.get("byday", [])]
        day = cleaned["day"].isoformat() if cleaned.get("day") else None
        if (old is None and day) or (old and "day" in old):
            value["day"] = day
            if day and day < settable_clock.today().isoformat() and day != (old or {}).get("day"):
                raise field_error("day", "This date has passed. Enter a future date.", code="past_date")
        if (old is None and (days or cleaned.get("start") or not day)) or (old and "byday" in old):
            value["byday"] = days
            value |= _clean_frequency(cleaned, old or {})
        if not value:
            value["words"] = old.get("words", "")
        value |= {"opens": _serialize_time(cleaned.get("opens")), "closes": _serialize_time(cleaned.get("closes"))}
        if error := check_end(cleaned.get("opens"), cleaned.get("closes"), is_ticked=bool(cleaned.get("overnight"))):
            raise ValidationError({"closes": error})
        if old and "months" in old:
            value |= {name: cleaned[name] for name in LIMIT_FIELDS}
        return value | {"season": cleaned.get("season") or Season.ALL_YEAR.value}

    def validate(self, value: dict[str, Any]) -> None:
        if "byday" in value and not value["byday"]:
            raise field_error("byday", "Select the days that the session runs.", code="required")
        if "day" in value and not value["day"]:
            raise field_error("day", "Enter the date.", code="required")
        if "day" in value and "byday" in value:
            raise field_error(
                "day",
                "Select days of the week or enter one date, not both. You can add the other afterwards.",
                code="conflicting_days",
            )
        if value.get("week") == _FORTNIGHTLY:
            _validate_start(value)
        if value["closes"] and not value["opens"]:
            raise field_error("opens", "Enter a start time.", code="required")

    def format(self, value: Value) -> str:
        if value is None:
            return ""
        day = format_weekday_date(date.fromisoformat(value["day"])) if value.get("day") else ""
        days = describe_days([day for day, code in enumerate(DAYS) if code in value.get("byday", [])])
        if value.get("week") == _FORTNIGHTLY:
            days = f"every other {days} from {format_date(date.fromisoformat(value['start']))}"
        elif value.get("week"):
            days = f"the {WEEKS[value['week']]} {days} of the month"
        hours = format_hours(*_parse_hours(value))
        season = dict(Season.choices).get(value["season"], "") if value["season"] != Season.ALL_YEAR else ""
        limits = YearlyLimits(value.get("months", ()), value.get("skips_bank_holidays", False)).describe()
        return ", ".join(filter(None, (day or days or value.get("words", ""), hours, str(season).lower(), limits)))

    def get_label(self, key: str, value: Value) -> str:
        return f"Time: {self.format(value)}" if value else "A new time"


TIMES = SchedulesField("schedule", "times", "Days and times", at_once=True)


class CancelledDatesField(Field):
    """A schedule's cancelled dates. They are changed by quick updates, not by a form."""

    def _schedule(self, service: Service, key: str) -> Schedule | None:
        return TIMES._find_row(service, key.replace(self.code, TIMES.code, 1))

    def read(self, service: Service, key: str) -> Value:
        schedule = self._schedule(service, key)
        return [] if schedule is None else list(schedule.except_dates or [])

    def write(self, service: Service, key: str, value: Value) -> None:
        schedule = self._schedule(service, key)
        if schedule is None:
            raise DeletedRowError("This time has been deleted.", code="row_deleted")
        schedule.except_dates = value

    def save(self, service: Service, key: str, value: Value, *, by: Any, reason: str) -> None:
        self.write(service, key, value)
        schedule = self._schedule(service, key)
        assert schedule is not None
        schedule.save_as(by, reason)

    def format(self, value: Value) -> str:
        return ", ".join(format_weekday_date(date.fromisoformat(day)) for day in value or [])


def build_limit_inputs() -> Input:
    return {
        "months": forms.TypedMultipleChoiceField(
            label="Which months?",
            help_text="Leave blank if it runs in every month.",
            choices=MONTH_CHOICES,
            coerce=int,
            widget=forms.CheckboxSelectMultiple,
            required=False,
        ),
        "skips_bank_holidays": forms.BooleanField(label="It does not run on bank holidays", required=False),
    }


def is_overnight(opens: time | None, closes: time | None) -> bool:
    """Return whether the times need “It ends the next morning”. Midnight does, as “12am” is often meant as midday."""
    return opens is not None and closes is not None and closes <= opens


def check_end(opens: time | None, closes: time | None, *, is_ticked: bool) -> ValidationError | None:
    """Return an error if the times disagree with the box for “It ends the next morning”."""
    if opens is None or closes is None:
        return None
    if is_overnight(opens, closes) and not is_ticked:
        message = "The session must end later than it starts. If it runs overnight, tick that it ends the next morning."
        return ValidationError(message, code="end_before_start")
    if closes > opens and is_ticked:
        message = f"{format_time(closes)} is on the same day. Change the time, or untick that it ends the next morning."
        return ValidationError(capfirst(message), code="ends_same_day")
    return None


def _clean_frequency(cleaned: Mapping[str, Any], old: Mapping[str, Any]) -> dict[str, Any]:
    week = cleaned.get("week")
    start = cleaned["start"].isoformat() if cleaned.get("start") else None
    if week == _FORTNIGHTLY:
        return {"week": week, "start": start}
    if start and start != old.get("start"):
        message = "Select “Fortnightly”, or delete this date."
        raise field_error("start", message, code="not_fortnightly")
    return {"week": week} if week in WEEKS else {}


def _validate_start(value: dict[str, Any]) -> None:
    if not value["start"]:
        message = "Enter the date of the next session, so that we show the right weeks."
        raise field_error("start", message, code="required")
    if error := check_weekday(date.fromisoformat(value["start"]), value["byday"]):
        raise ValidationError({"start": error})


def check_weekday(day: date, day_codes: Collection[str]) -> ValidationError | None:
    """Return an error unless the date that fixes a session's weeks is on one of its days."""
    if DAYS[day.weekday()] in day_codes:
        return None
    message = f"That date is a {DAY_NAMES[day.weekday()]}. Enter a date on which the session runs."
    return ValidationError(message, code="wrong_weekday")


def _set_pattern(schedule: Schedule, value: dict[str, Any]) -> None:
    week = value.get("week", "")
    prefix = week if week in WEEKS else ""
    schedule.byday = ",".join(prefix + day for day in value["byday"])
    schedule.freq = Frequency.MONTHLY if prefix else Frequency.WEEKLY
    if week == _FORTNIGHTLY:
        schedule.interval = 2
        schedule.dtstart = date.fromisoformat(value["start"])
    elif schedule.interval > 1:
        schedule.interval = 1
        schedule.dtstart = None


def _serialize_time(at: time | None) -> str | None:
    return None if at is None else f"{at:%H:%M}"


def _parse_time(text: str | None) -> time | None:
    return None if text is None else time.fromisoformat(text)


def _parse_hours(value: Mapping[str, Any]) -> tuple[time | None, time | None]:
    return _parse_time(value["opens"]), _parse_time(value["closes"])


def _get_day_choices(schedule: Schedule) -> dict[str, Any]:
    """Return the schedule's days and frequency, or {} if the form cannot express its pattern."""
    parts = [part.strip() for part in schedule.byday.split(",") if part.strip()]
    days = {part[-2:] for part in parts}
    weeks = {part[:-2] for part in parts}
    if len(weeks) != 1 or not days <= set(DAYS):
        return {}
    ticked = {"byday": [day for day in DAYS if day in days]}
    week = weeks.pop()
    if schedule.interval > 1:
        start = schedule.dtstart
        is_fortnightly = schedule.interval == 2 and schedule.freq == Frequency.WEEKLY and not week
        if is_fortnightly and start and DAYS[start.weekday()] in days:
            return {**ticked, "week": _FORTNIGHTLY, "start": start.isoformat()}
        return {}
    if week:
        return ticked | {"week": week} if week in WEEKS and schedule.freq == Frequency.MONTHLY else {}
    return ticked if schedule.freq in ("", Frequency.WEEKLY) else {}
