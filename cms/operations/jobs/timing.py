"""Recurring times for scheduled jobs. Times of day are local."""

from dataclasses import dataclass
from datetime import datetime, time, timedelta

from django.utils import timezone

from signpost.dates import format_time, months_after


@dataclass(frozen=True, slots=True)
class Every:
    minutes: int

    def next_after(self, moment: datetime) -> datetime:
        return moment + timedelta(minutes=self.minutes)

    def __str__(self) -> str:
        return {1: "Every minute", 60: "Hourly"}.get(self.minutes, f"Every {self.minutes} minutes")


@dataclass(frozen=True, slots=True)
class Daily:
    at: time

    def next_after(self, moment: datetime) -> datetime:
        day = timezone.localdate(moment)
        today = timezone.make_aware(datetime.combine(day, self.at))
        return today if today > moment else timezone.make_aware(datetime.combine(day + timedelta(days=1), self.at))

    def __str__(self) -> str:
        return f"Daily at {format_time(self.at)}"


@dataclass(frozen=True, slots=True)
class Monthly:
    """The first day of each month."""

    at: time

    def next_after(self, moment: datetime) -> datetime:
        first = timezone.localdate(moment).replace(day=1)
        this_month = timezone.make_aware(datetime.combine(first, self.at))
        if this_month > moment:
            return this_month
        return timezone.make_aware(datetime.combine(months_after(first, 1), self.at))

    def __str__(self) -> str:
        return f"Monthly on the 1st at {format_time(self.at)}"
