"""Join weekly schedules for display, where a source gives the same hours once for each day."""

from collections.abc import Hashable, Iterable
from copy import copy

from localoffer.models import Schedule
from localoffer.schedules.descriptions import describe_season, has_run
from localoffer.schedules.details import get_details
from localoffer.schedules.occurrences import DAYS, weekdays


def join_day_runs(schedules: Iterable[Schedule]) -> list[Schedule]:
    """Return the schedules, with one unsaved copy in place of those that together read "Tuesday to Sunday"."""
    groups: dict[Hashable, list[Schedule]] = {}
    for schedule in schedules:
        groups.setdefault(_get_group_key(schedule), []).append(schedule)
    joined = []
    for group in groups.values():
        days = {day for schedule in group for day in weekdays(schedule.byday)}
        if len(group) > 1 and has_run(days):
            run = copy(group[0])
            run.byday = ",".join(DAYS[day] for day in sorted(days))
            joined.append(run)
        else:
            joined += group
    return joined


def _get_group_key(schedule: Schedule) -> Hashable:
    """Return everything that is shown about a weekly schedule except its days. Any other stays alone."""
    is_weekly = schedule.freq == "WEEKLY" and (schedule.interval or 1) == 1 and bool(weekdays(schedule.byday))
    if not is_weekly:
        return id(schedule)
    hours = schedule.opens_at, schedule.closes_at
    period = schedule.valid_from, schedule.valid_to, describe_season(schedule)
    notes = schedule.description, schedule.notes, schedule.schedule_link
    return hours, period, notes, get_details(schedule)
