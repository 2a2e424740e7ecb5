"""Tasks for unconfirmed school terms, and for when the known dates are running out."""

from collections.abc import Iterator
from datetime import date, timedelta

from django.urls import reverse

from localoffer.models import SchoolTerm
from localoffer.schedules.school_calendar import school_calendar
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from signpost.dates import format_date
from signpost.home.tasks import Group, TaskRow

# A little over the longest term.
TERM_DATES_NOTICE = timedelta(days=120)


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    if count := SchoolTerm.objects.to_confirm().count():
        context = describe_count(count, "school term", "to confirm (used for club dates)")
        yield build_task(
            Group.HOUSEKEEPING,
            "Update school term dates",
            context,
            "Check dates",
            reverse("schoolterm:confirm"),
            is_set_up_step=True,
        )
    # The task starts on the day that the last known term comes within the notice period.
    if unknown := school_calendar().find_unknown_day(today, today + TERM_DATES_NOTICE + timedelta(days=1)):
        description = f"to add: term-time and holiday clubs have no dates from {format_date(unknown)}"
        context = describe_count(1, "school year", description)
        yield build_task(
            Group.DUE_SOON, "Add the next school term dates", context, "Add dates", reverse("schoolterm:add")
        )
