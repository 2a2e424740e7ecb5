from collections.abc import Callable
from functools import wraps

from django.db import transaction

from search.models import LoadedTable

Repair = Callable[[], None]


def run_once(name: str) -> Callable[[Repair], Repair]:
    """Make a repair run once on each site. Sites store `name`, so it must never change."""

    def decorate(repair: Repair) -> Repair:
        @wraps(repair)
        @transaction.atomic
        def run() -> None:
            _, is_first_run = LoadedTable.objects.get_or_create(name=name, defaults={"version": "1"})
            if is_first_run:
                repair()

        return run

    return decorate
