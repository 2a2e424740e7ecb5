"""Decide who may read a private indicator or forecast: the board that oversees it, and those who keep it."""

from collections.abc import Collection
from datetime import date

from django.db.models import Q
from django.http import HttpRequest
from django.utils import timezone

from governance.core.redaction.permissions import OfficerRedactor
from governance.models import Indicator, Measure, PlanYear, ReportingLink
from governance.models.delivery.indicators import IndicatorQuerySet
from governance.plan.selectors import current_year, plans_in_force
from signpost.caching.lookups import cache_until_changed


def list_board_indicators(board_ids: Collection[int], main_plan: PlanYear | None) -> IndicatorQuerySet:
    """Return the indicators that the boards' approved plans measure. The main plan's board also gets those in no plan."""
    measured = Measure.objects.filter(priority__year__in=plans_in_force(), is_removed=False)
    own = measured.filter(priority__year__edition__document__overseen_by__in=board_ids)
    condition = Q(pk__in=own.values("indicator"))
    if main_plan and main_plan.edition.document.overseen_by_id in board_ids:
        condition |= ~Q(pk__in=measured.values("indicator"))
    return Indicator.objects.filter(condition)


def find_officers_indicators(redactor: OfficerRedactor) -> frozenset[int] | None:
    """Return the IDs of the indicators whose private figures an admin user may read, or None for all."""
    if redactor.bodies is None or redactor.reads_every_figure:
        return None
    return _find_members_indicators(redactor.user.pk, redactor.bodies, timezone.localdate())


@cache_until_changed
def _find_members_indicators(user_id: int | None, board_ids: frozenset[int], on: date) -> frozenset[int]:
    """Return those that the user owns, those of their boards, and those in their boards' draft plans."""
    planned = Measure.objects.filter(priority__year__edition__document__overseen_by__in=board_ids, is_removed=False)
    indicators = list_board_indicators(board_ids, current_year(on))
    indicators |= Indicator.objects.filter(Q(owner__user__in=[user_id]) | Q(pk__in=planned.values("indicator")))
    return frozenset(indicators.values_list("pk", flat=True))


def find_visitors_indicators(request: HttpRequest) -> frozenset[int]:
    """Return the IDs of the indicators that a visitor owns, if the URL is their reporting link."""
    token = request.resolver_match.kwargs.get("token") if request.resolver_match else None
    if not token:
        return frozenset()
    owners = ReportingLink.objects.filter(token=token).values("owner")
    return frozenset(Indicator.objects.filter(owner__in=owners).values_list("pk", flat=True))
