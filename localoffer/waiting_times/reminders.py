"""The rule for when an editor must check a waiting time again."""

from datetime import date, timedelta

from django.db.models import Q

from localoffer.listings.waits import get_waiting_time_services

_CHECK_EVERY = timedelta(weeks=13)


def match_waits_to_check(on: date) -> Q:
    """Match the services in the Waiting times table whose wait has not been checked in the last three months."""
    is_due = Q(waiting_as_of=None) | Q(waiting_as_of__lte=on - _CHECK_EVERY)
    return Q(pk__in=get_waiting_time_services().filter(is_due).order_by().values("pk"))
