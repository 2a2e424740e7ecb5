"""Decide who may read a private indicator or forecast: the board that oversees it, and those who keep it."""

from collections.abc import Collection
from typing import Any

from django.db.models import Q
from django.utils import timezone

from governance.models import Indicator, Measure, PlanYear
from governance.models.delivery.indicators import IndicatorQuerySet
from governance.plan.selectors import current_year, plans_in_force
from governance.privacy.redaction.permissions import redactor_for


def list_board_indicators(board_ids: Collection[int], main_plan: PlanYear | None) -> IndicatorQuerySet:
    """Return the indicators that the boards' approved plans measure. The main plan's board also gets those in no plan."""
    measured = Measure.objects.filter(priority__year__in=plans_in_force(), is_removed=False)
    own = measured.filter(priority__year__edition__document__overseen_by__in=board_ids)
    condition = Q(pk__in=own.values("indicator"))
    if main_plan and main_plan.edition.document.overseen_by_id in board_ids:
        condition |= ~Q(pk__in=measured.values("indicator"))
    return Indicator.objects.filter(condition)


def list_readable_indicators(user: Any) -> IndicatorQuerySet:
    """Return the indicators whose private figures the user may read."""
    redactor = redactor_for(user)
    if redactor.reads_every_figure:
        return Indicator.objects.all()
    of_boards = list_board_indicators(redactor.bodies or (), current_year(timezone.localdate()))
    return of_boards | Indicator.objects.filter(owner__user=user.pk)


def can_read_plan_figures(user: Any, plan: PlanYear) -> bool:
    redactor = redactor_for(user)
    return redactor.reads_every_figure or plan.edition.document.overseen_by_id in (redactor.bodies or ())
