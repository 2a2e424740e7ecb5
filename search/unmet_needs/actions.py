"""Count the searches that families report as unsuccessful. Reports are anonymous."""

from datetime import date, datetime, timedelta

from django.db import transaction
from django.db.models import F

from search.models import CountedForm, UnmetNeed
from search.unmet_needs.summary import SECONDS_VALID, SearchSummary
from signpost import settable_clock
from signpost.dates import first_of_month
from signpost.errors import ErrorDetail

# A rate limit that real use does not reach, but a bot does.
MAX_PER_HOUR = 100
# A joint commissioning cycle looks back three years. Older counts are deleted on the next write.
RETENTION_MONTHS = 36
# A form's validity, plus the hour in which it was counted.
TOKEN_RETENTION = timedelta(seconds=SECONDS_VALID, hours=1)

ALREADY_COUNTED = ErrorDetail("This form has already been counted.", code="already_counted")
RATE_LIMITED = ErrorDetail("The hourly limit has been reached.", code="rate_limited")


def claim_token(mark: str) -> list[ErrorDetail]:
    """Record a form's token as used. Return an error if it was already used or the hourly limit is reached."""
    this_hour = datetime.now(settable_clock.LONDON).replace(minute=0, second=0, microsecond=0)
    CountedForm.objects.filter(hour__lt=this_hour - TOKEN_RETENTION).delete()
    if CountedForm.objects.filter(mark=mark).exists():
        return [ALREADY_COUNTED]
    if CountedForm.objects.filter(hour=this_hour).count() >= MAX_PER_HOUR:
        return [RATE_LIMITED]
    _, is_first = CountedForm.objects.get_or_create(mark=mark, defaults={"hour": this_hour})
    return [] if is_first else [ALREADY_COUNTED]


@transaction.atomic
def count_unmet_need(*, asking: SearchSummary, month: date, times: int = 1) -> None:
    """Add to the counts for `month`, and delete those past the retention period."""
    first = month.replace(day=1)
    for facet, code in (("", ""), *asking.codes):
        row, _ = UnmetNeed.objects.get_or_create(
            month=first, area=asking.area, age_band=asking.age_band, facet=facet, code=code
        )
        UnmetNeed.objects.filter(pk=row.pk).update(times=F("times") + times)
    UnmetNeed.objects.filter(month__lt=months_before(settable_clock.today(), RETENTION_MONTHS)).delete()


def months_before(day: date, months: int) -> date:
    """Return the first day of the month that is `months` before `day`."""
    return first_of_month(day, -months)
