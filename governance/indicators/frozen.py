"""Copy the council's readings to JSON, and read them back as they were.

The copy points at a version in each indicator's history instead of holding its text, so redaction and erasure apply.
"""

from collections.abc import Collection
from datetime import date
from decimal import Decimal
from typing import Any

from django.db.models import Exists, Max, OuterRef

from governance.indicators import selectors
from governance.indicators.periods import Period
from governance.indicators.series import Line, Point, Series
from governance.indicators.values import SUPPRESSED, SYMBOLS, Unit, is_small_count
from governance.models import Indicator
from governance.models.hiding.reader import redact_for_reader

# Marks a copy that is judged against the plan's opening figure, and provisionally once the plan has ended.
# A copy without it keeps the verdicts that it was published with.
_RULES_KEY = "rules"
_RULES = 2


def dump_series(indicators: Collection[Indicator], as_at: date) -> dict[str, Any]:
    """Return the readings by the ID of each indicator's current version."""
    all_series = selectors.load_series(indicators, as_at=as_at, public=False)
    versions = (
        Indicator.history.filter(id__in=list(all_series)).order_by().values_list("id").annotate(Max("history_id"))
    )
    readings = {
        str(version): [_dump_point(point) for point in line.points] if (line := all_series[pk].council) else []
        for pk, version in versions
    }
    return {**readings, _RULES_KEY: _RULES}


def is_judged_by_path_only(stored: dict[str, Any]) -> bool:
    return _RULES_KEY not in stored


def load_series(stored: dict[str, Any], *, public: bool) -> dict[int, Series]:
    """Return the council's series by indicator pk."""
    found = {}
    # The unit may have been corrected to a count since.
    is_count_now = Exists(Indicator.objects.filter(pk=OuterRef("id"), unit=Unit.COUNT))
    version_ids = stored.keys() - {_RULES_KEY}
    for version in Indicator.history.filter(history_id__in=version_ids).annotate(is_count_now=is_count_now):
        indicator = redact_for_reader(version.instance)
        if version.is_count_now:
            indicator.unit = Unit.COUNT
        points = (_load_point(point, indicator.unit, public) for point in stored[str(version.history_id)])
        found[indicator.pk] = Series(indicator, Line(indicator.title, tuple(points)))
    return found


def _dump_point(point: Point) -> dict[str, Any]:
    return {
        "start": point.period.start.isoformat(),
        "period": point.period.label,
        "value": None if point.value is None else str(point.value),
        "text": point.text,
        "is_local": point.is_local,
    }


def _load_point(stored: dict[str, Any], unit: str, public: bool) -> Point:
    value = None if stored["value"] is None else Decimal(stored["value"])
    text = stored["text"]
    if public and is_small_count(value, unit):
        value = None
        text = SYMBOLS[SUPPRESSED]
    period = Period(date.fromisoformat(stored["start"]), stored["period"])
    return Point(period, value, text, is_local=stored["is_local"])
