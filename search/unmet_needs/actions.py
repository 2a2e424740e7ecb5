"""Counts what families could not find. Called without anybody's name: nobody signs in to say so."""

from datetime import date, datetime, timedelta

from django.db import transaction
from django.db.models import F

from search.lib import dates
from search.models import CountedForm, UnmetNeed
from search.unmet_needs.summary import SECONDS_VALID, Asking

# What a council's families do not reach, and a program that presses the button does.
MOST_AN_HOUR = 100
# Three years: what a joint commissioning cycle looks back on. Older counts are deleted with the next one.
MONTHS_KEPT = 36
# As long as a form may still be sent again, and the hour in which it was counted.
MARKS_KEPT = timedelta(seconds=SECONDS_VALID, hours=1)

ALREADY = "This was counted already."
TOO_MANY = "More was counted this hour than families ask."


def refusals_to_count(mark: str) -> list[str]:
    """Why a form known by `mark` is not counted; empty when it is."""
    this_hour = datetime.now(dates.LONDON).replace(minute=0, second=0, microsecond=0)
    CountedForm.objects.filter(hour__lt=this_hour - MARKS_KEPT).delete()
    if CountedForm.objects.filter(mark=mark).exists():
        return [ALREADY]
    if CountedForm.objects.filter(hour=this_hour).count() >= MOST_AN_HOUR:
        return [TOO_MANY]
    _, is_first = CountedForm.objects.get_or_create(mark=mark, defaults={"hour": this_hour})
    return [] if is_first else [ALREADY]


@transaction.atomic
def count_unmet_need(*, asking: Asking, month: date, times: int = 1) -> None:
    """Adds to the counts of `month`, and deletes those that are past keeping."""
    first = month.replace(day=1)
    for facet, code in (("", ""), *asking.codes):
        row, _ = UnmetNeed.objects.get_or_create(
            month=first, area=asking.area, age_band=asking.age_band, facet=facet, code=code
        )
        UnmetNeed.objects.filter(pk=row.pk).update(times=F("times") + times)
    UnmetNeed.objects.filter(month__lt=months_before(dates.today(), MONTHS_KEPT)).delete()


def months_before(day: date, months: int) -> date:
    """The first day of the month so many months before the one of `day`."""
    whole = day.year * 12 + day.month - 1 - months
    return date(whole // 12, whole % 12 + 1, 1)
