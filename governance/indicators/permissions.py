"""Decide who may change an indicator and its figures. `governance.plan.permissions` decides who may read them."""

from collections import defaultdict
from datetime import date

from django.utils import timezone

from governance.core.ledger.actors import Actor
from governance.core.permissions import get_clerked_bodies
from governance.documents.approval_status import BEGUN
from governance.models import Appointment, Indicator, Measure, Person, Post
from signpost.caching.lookups import cache_until_changed
from signpost.errors import ErrorDetail


def validate_editor(*indicators: Indicator, by: Actor) -> list[str]:
    """Check that `by` is the lead officer or clerk of a board that oversees each indicator. Commands always may.

    Any lead officer or clerk may change an indicator that no approved plan measures.
    """
    if not isinstance(by, Person):
        return []
    own_boards = _list_boards(by, timezone.localdate())
    if not own_boards:
        return [ErrorDetail("Only a lead officer or clerk can do this.", code="not_lead_or_clerk")]
    for indicator in indicators:
        overseers = _map_overseers().get(indicator.pk)
        if overseers and own_boards.isdisjoint(overseers):
            message = "Only the lead officer or clerk of the board whose plan measures this indicator can do this."
            return [ErrorDetail(message, code="other_boards_indicator")]
    return []


def validate_reporter(indicator: Indicator, by: Actor) -> list[str]:
    """Check that `by` owns the indicator or may edit it."""
    is_owner = isinstance(by, Person) and by.pk == indicator.owner_id
    return [] if is_owner else validate_editor(indicator, by=by)


@cache_until_changed
def _list_boards(person: Person, on: date) -> frozenset[int]:
    """Return the IDs of the bodies for which the person is lead officer or clerk."""
    led = Appointment.objects.on(on).filter(person=person, post=Post.LEAD_OFFICER).values_list("body", flat=True)
    return frozenset([*led, *get_clerked_bodies(person, on).values_list("pk", flat=True)])


@cache_until_changed
def _map_overseers() -> dict[int, set[int]]:
    """Map each indicator that an approved plan measures to the IDs of those plans' boards."""
    measures = Measure._base_manager.filter(is_removed=False, priority__year__edition__state__in=BEGUN)
    overseers = defaultdict(set)
    for indicator, board in measures.values_list("indicator", "priority__year__edition__document__overseen_by"):
        overseers[indicator].add(board)
    return dict(overseers)
