"""Find the call-ins that are unresolved, and those that a meeting heard."""

from datetime import date

from django.db.models import QuerySet

from governance.models import CLOSED, CallIn, Decision, Meeting
from governance.rules.effective_dates import UNANSWERED
from governance.rules.terms_of_reference import get_executive_terms
from signpost.caching.lookups import cache_until_changed


@cache_until_changed
def is_in_use(today: date) -> bool:
    """Return whether any body's decisions can be called in, or one has been."""
    return get_executive_terms(today).filter(call_in_days__gt=0).exists() or CallIn.objects.exists()


def get_open_call_ins() -> QuerySet[CallIn]:
    """Return unresolved call-ins, oldest first."""
    queryset = CallIn.objects.filter(state__in=UNANSWERED)
    return queryset.select_related("decision__body", "decision__current", "heard_at").order_by("received_at")


def list_public_hearings(meeting: Meeting) -> tuple[CallIn, ...]:
    """Return the call-ins of public decisions that the meeting heard. None if any of its agenda was exempt.

    A call-in is not linked to an agenda item, so it may have been the exempt one.
    """
    heard = meeting.call_ins.filter(decision__in=Decision.records.open()).exclude(heard_at__items__access__in=CLOSED)
    return tuple(heard.select_related("decision__current").for_the_public())
