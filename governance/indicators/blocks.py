"""The live block that shows an indicator's chart and figures."""

from base64 import b64encode
from functools import lru_cache
from io import BytesIO
from typing import Any

from PIL import Image
from wagtail import blocks

from governance.indicators import charts, selectors
from governance.models import Indicator
from governance.models.hiding.reader import as_the_public
from signpost.blocks import LiveBlock


def _indicator_choices() -> list[tuple[str, str]]:
    return [(str(indicator.pk), indicator.title) for indicator in Indicator.objects.public()]


@lru_cache(maxsize=32)
def _data_url(png: bytes) -> str:
    """Reduce the chart to a small palette, because it is sent inside the page."""
    output = BytesIO()
    Image.open(BytesIO(png)).convert("RGB").quantize(32, Image.Quantize.MAXCOVERAGE).save(output, "PNG", optimize=True)
    return f"data:image/png;base64,{b64encode(output.getvalue()).decode()}"


class IndicatorChartBlock(LiveBlock):
    indicator = blocks.ChoiceBlock(choices=_indicator_choices, help_text="Only public indicators are listed.")

    def snapshot_value(self, value: Any) -> dict[str, Any]:
        """Return the public figures, with the chart as a data URL so that a snapshot never redraws it."""
        with as_the_public():
            indicator = Indicator.objects.public().filter(pk=value["indicator"] or None).first()
            if indicator is None:
                return {}
            series = selectors.get_series(indicator)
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
