"""Apply Open Referral UK 1.0 holiday schedules, which close a service or change its hours, to its schedules."""

from dataclasses import dataclass
from datetime import date, time, timedelta
from uuid import UUID, uuid5

from localoffer.imports.formats.oruk.records import Holiday
from localoffer.imports.formats.recurrence import as_text, days_between, describe_hours, describe_period
from localoffer.imports.types import Values
from localoffer.models import Season

# A longer closure is not listed date by date.
LONGEST_CLOSURE = timedelta(days=3 * 366)


@dataclass(frozen=True, slots=True)
class Closure:
    """A period without the usual sessions. If it has `opens_at`, they run at that time instead."""

    first: date | None
    last: date | None
    opens_at: time | None = None
    closes_at: time | None = None

    @property
    def period(self) -> tuple[date, date] | None:
        """The first and last days, or None if the dates between them cannot be listed."""
        if self.first and self.last and timedelta(0) <= self.last - self.first <= LONGEST_CLOSURE:
            return self.first, self.last
        return None

    def __str__(self) -> str:
        state = f"Open {describe_hours(self.opens_at, self.closes_at)}" if self.opens_at else "Closed"
        return f"{state} {describe_period(self.first, self.last) or 'on some holidays'}."


def read_closure(holiday: Holiday) -> Closure | None:
    """Return the closure or change of hours in a holiday schedule, or None if it has neither."""
    opens = holiday.prefer("opens_at", "open_at")
    first = holiday.start_date
    last = holiday.end_date
    if holiday.closed or (holiday.closed is None and not opens and (first or last)):
        return Closure(first, last)
    return Closure(first, last, opens, holiday.closes_at) if opens else None


def apply_closure(closure: Closure, schedules: list[Values]) -> bool:
    """Cancel or move the sessions during `closure`, in place. Returns False if it must also be stated as text."""
    if closure.period is None:
        if closure.first or closure.last:
            schedules[:] = [as_text(item) if _may_overlap(closure, item) else item for item in schedules]
        return False
    is_shown = bool(schedules)
    for schedule in list(schedules):
        days = days_between(schedule, *closure.period) if schedule["opens_at"] else []
        if not days:
            is_shown = is_shown and not closure.opens_at and bool(schedule["opens_at"]) and schedule["interval"] == 1
            continue
        if closure.opens_at:
            if (closure.opens_at, closure.closes_at) == (schedule["opens_at"], schedule["closes_at"]):
                continue
            schedules.append(
                schedule
                | {
                    "oruk_id": uuid5(schedule["oruk_id"], str(closure)),
                    "dtstart": days[0],
                    "valid_from": days[0],
                    "valid_to": days[-1],
                    "opens_at": closure.opens_at,
                    "closes_at": closure.closes_at,
                    "description": "",
                }
            )
        schedule["except_dates"] = sorted({*schedule["except_dates"], *(day.isoformat() for day in days)})
    return is_shown


def closure_as_schedule(closure: Closure, owner: UUID) -> Values:
    """Return a schedule that only describes `closure`. It has no end date, which would mark the listing as ended."""
    return {
        "oruk_id": uuid5(owner, str(closure)),
        **dict.fromkeys(("valid_from", "valid_to", "dtstart", "opens_at", "closes_at")),
        **dict.fromkeys(("freq", "byday", "bymonthday", "schedule_link", "attending_type", "notes"), ""),
        "interval": 1,
        "season": Season.ALL_YEAR.value,
        "except_dates": [],
        "description": str(closure),
    }


def _may_overlap(closure: Closure, schedule: Values) -> bool:
    first, last = sorted((closure.first or date.min, closure.last or date.max))
    return bool((schedule["valid_from"] or date.min) <= last and first <= (schedule["valid_to"] or date.max))
