"""Load the school calendar from the database."""

from collections.abc import Iterator
from datetime import timedelta
from itertools import pairwise

from localoffer.models import BankHoliday, SchoolTerm
from localoffer.models.schedules import TO_CONFIRM
from localoffer.schedules.occurrences import SchoolCalendar
from search.registry import SchoolBreak


def school_calendar() -> SchoolCalendar:
    terms = list(SchoolTerm.objects.values_list("starts_on", "ends_on", "note").order_by("starts_on"))
    return SchoolCalendar(
        terms=tuple((starts, ends) for starts, ends, _ in terms),
        is_confirmed=all(note != TO_CONFIRM for _, _, note in terms),
        bank_holidays=frozenset(BankHoliday.objects.values_list("on", flat=True)),
    )


def school_breaks() -> Iterator[SchoolBreak]:
    """Yield the school holidays, which are the gaps between consecutive half terms."""
    terms = list(SchoolTerm.objects.values_list("starts_on", "ends_on").order_by("starts_on"))
    for (_, ended), (starts, _) in pairwise(terms):
        if (starts - ended).days > 1:
            yield SchoolBreak(ended + timedelta(1), starts - timedelta(1))
