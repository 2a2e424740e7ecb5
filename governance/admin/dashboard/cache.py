"""Cache a dashboard list for the one officer who read it."""

from collections.abc import Callable
from typing import TypeVar

from django.http import HttpRequest
from django.utils import timezone

from governance.models import Person
from governance.models.redaction.reader import as_officer, current_officer
from governance.redaction.permissions import OfficerRedactor, redactor_for
from signpost.caching.lookups import cache_until_changed

Row = TypeVar("Row")

# Some tasks come and go with the time of day, such as when a meeting starts. Midnight always begins a new period.
PERIOD_SECONDS = 15 * 60


def cache_for_officer(list_rows: Callable[[Person], list[Row]]) -> Callable[[HttpRequest], list[Row]]:
    """Turn a function of a person into a cached function of their request. A user with no `Person` has no rows.

    A result is used only for the same user with the same rights, until a table that it read changes or the period ends.
    """

    @cache_until_changed
    def load(user_id: int, bodies: frozenset[int] | None, period: int) -> list[Row]:
        # The request's redactor may have loaded the redactions already, and the cache would not notice the dependency.
        with as_officer(OfficerRedactor(current_officer().user)):
            person = Person.objects.filter(user=user_id).first()
            return list_rows(person) if person else []

    def get_rows(request: HttpRequest) -> list[Row]:
        redactor = redactor_for(request.user)
        with as_officer(redactor):
            return load(redactor.user.pk, redactor.bodies, int(timezone.now().timestamp()) // PERIOD_SECONDS)

    return get_rows
