"""The live blocks: progress on a priority of an approved action plan, and an indicator's chart and figures."""

from base64 import b64encode
from datetime import date
from functools import lru_cache
from io import BytesIO
from typing import Any

from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.safestring import SafeString
from PIL import Image
from wagtail import blocks

from governance.indicators import charts
from governance.indicators.selectors import get_series
from governance.models import Indicator, Priority
from governance.models.hiding.reader import as_the_public
from governance.plan import measures, selectors
from governance.plan.progress import NO_UPDATE
from governance.ui.public.cache import cache_as_public
from signpost.blocks import LiveBlock


class _PublicBlock(LiveBlock):
    """Every reader shares what a page shows. A snapshot is always read afresh."""

    def render(self, value: Any, context: Any = None) -> SafeString:
        return _render(type(self), timezone.localdate(), **value)


@cache_as_public
def _render(block_type: type[LiveBlock], today: date, **value: str) -> SafeString:
    block = block_type()
    return block.render_snapshot(block.snapshot_value(value))


def _public_priorities() -> QuerySet[Priority]:
    return Priority.objects.filter(year__in=selectors.approved_years(), is_removed=False).select_related("year")


def _priority_choices() -> list[tuple[str, str]]:
    return _list_priority_choices(timezone.localdate())


@cache_as_public
def _list_priority_choices(today: date) -> list[tuple[str, str]]:
    priorities = _public_priorities().order_by("-year__start_year", "number")
    return [(str(priority.key), f"{priority.year}, {priority}") for priority in priorities]


class PlanPriorityBlock(_PublicBlock):
    priority = blocks.ChoiceBlock(choices=_priority_choices, help_text="Only approved plans are listed.")

    def snapshot_value(self, value: Any) -> dict[str, Any]:
        with as_the_public():
            key = value["priority"] or 0
            priority = _public_priorities().filter(Q(pk=key) | Q(original=key)).first()
            if priority is None:
                return {}
            progress = selectors.priority_progress(priority)
            rounds = selectors.closed_rounds(priority.year)
            return {
                "title": str(priority),
                "url": priority.get_absolute_url(),
                "year": priority.year.label,
                "has_ended": priority.year.edition.has_ended(),
                "description": priority.description,
                "status": str(progress.status),
                "status_label": measures.describe_status(progress, measures.for_plan(priority.year)),
                "unreported_count": progress.status_counts.get(NO_UPDATE, 0),
                "stale_count": sum(action.is_stale(rounds) for action in progress.actions),
                "actions": [
                    {
                        "title": action_progress.action.title,
                        "status": str(action_progress.standing),
                        "status_label": str(action_progress.standing_label),
                    }
                    for action_progress in progress.actions
                ],
            }

    class Meta:
        icon = "tasks"
        template = "blocks/plan_priority.html"
        description = "A priority from the action plan, with the status of its actions."


def _indicator_choices() -> list[tuple[str, str]]:
    return [(str(indicator.pk), indicator.title) for indicator in Indicator.objects.public()]


@lru_cache(maxsize=32)
def _data_url(png: bytes) -> str:
    """Reduce the chart to a small palette, because it is sent inside the page."""
    output = BytesIO()
    Image.open(BytesIO(png)).convert("RGB").quantize(32, Image.Quantize.MAXCOVERAGE).save(output, "PNG", optimize=True)
    return f"data:image/png;base64,{b64encode(output.getvalue()).decode()}"


class IndicatorChartBlock(_PublicBlock):
    indicator = blocks.ChoiceBlock(choices=_indicator_choices, help_text="Only public indicators are listed.")

    def snapshot_value(self, value: Any) -> dict[str, Any]:
        """Return the public figures, with the chart as a data URL so that a snapshot never redraws it."""
        with as_the_public():
            indicator = Indicator.objects.public().filter(pk=value["indicator"] or None).first()
            if indicator is None:
                return {}
            series = get_series(indicator)
        table = series.table
        return {
            "title": indicator.title,
            "url": indicator.get_absolute_url(),
            "chart": _data_url(charts.render_chart(series, "png", charts.NARROW)) if series.has_chart else "",
            "description": series.description if series.has_chart else "",
            "columns": table.columns,
            "rows": table.rows,
            "source": indicator.source,
            "local_note": series.local_note,
            "neighbours_note": series.neighbours_note,
            "is_invented": indicator.is_invented,
        }

    class Meta:
        icon = "table"
        template = "blocks/indicator_chart.html"
        description = "An indicator’s chart and its latest figures."
