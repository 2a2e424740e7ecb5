"""Read a session that follows a calendar as one one-off session for each of its dates."""

from collections.abc import Iterable, Iterator
from copy import copy
from datetime import date, time, timedelta
from typing import Any
from uuid import uuid5

from localoffer.models import Schedule, Season
from localoffer.models.services.time_checks import NO_DATES

OUT_OF_DATE = "These dates may be out of date. Call first"
FRESH_FOR = timedelta(weeks=1)
# The columns that a calendar takes over, with their empty values.
NO_TIMES = NO_DATES | {"valid_to": None, "season": Season.ALL_YEAR, "months": [], "skips_bank_holidays": False}


def is_out_of_date(schedule: Any, today: date) -> bool:
    """Return whether a `Schedule`, or a row with its columns, follows a calendar that has gone a week unread."""
    return schedule.calendar_read_on is not None and today - schedule.calendar_read_on > FRESH_FOR


def iter_one_offs(schedule: Any) -> Iterator[dict[str, Any]]:
    """Yield the values that turn a schedule into each of its calendar's dates. A person can also cancel a day."""
    for entry in schedule.calendar_dates:
        day = date.fromisoformat(entry["day"])
        is_cancelled = entry["is_cancelled"] or entry["day"] in schedule.except_dates
        yield {
            "valid_from": day,
            "valid_to": day,
            "byday": "",
            "opens_at": time.fromisoformat(entry["opens"]),
            "closes_at": time.fromisoformat(entry["closes"]) if entry["closes"] else None,
            "except_dates": [entry["day"]] if is_cancelled else [],
        }


def split_dates(schedules: Iterable[Any]) -> list[Any]:
    """Return stored schedules, or named rows of their columns, with one-off copies of each that follows a calendar."""
    split = []
    for schedule in schedules:
        if schedule.calendar_read_on is None:
            split.append(schedule)
        split += [_copy_with(schedule, values) for values in iter_one_offs(schedule)]
    return split


def _copy_with(schedule: Any, values: dict[str, Any]) -> Any:
    if not isinstance(schedule, Schedule):
        return schedule._replace(**values)
    one_off = copy(schedule)
    vars(one_off).update(values)
    one_off.oruk_id = uuid5(schedule.oruk_id, f"{one_off.valid_from} {one_off.opens_at} {one_off.closes_at}")
    return one_off
