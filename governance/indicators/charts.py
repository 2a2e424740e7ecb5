"""Draw an indicator's chart as SVG (pages and PDFs) or PNG (Word files).

Lines differ in marker and dash as well as colour. The text stays legible when the chart is 330 pixels wide.
"""

import io
import math
import re
import textwrap
import threading
from dataclasses import dataclass
from functools import lru_cache
from typing import TYPE_CHECKING, Any, Literal

from governance.indicators.periods import Period
from governance.indicators.series import Line, Series
from governance.indicators.values import Unit

if TYPE_CHECKING:
    from matplotlib.axes import Axes

Format = Literal["svg", "png"]

WIDTH_INCHES = 5
PANEL_INCHES = 3.0
TEXT_LINE_INCHES = 0.27
MAX_TICKS = 4
MAX_MARKERS = 20
LABEL_CHARACTERS = 36
# Colours from the Government Analysis Function's accessible palette.
LINE_STYLES: tuple[dict[str, Any], ...] = (
    {"color": "#12436d", "marker": "o", "linestyle": "-", "linewidth": 2.5, "zorder": 3},
    {"color": "#f46a25", "marker": "s", "linestyle": "--"},
    {"color": "#801650", "marker": "^", "linestyle": "-."},
    {"color": "#28a197", "marker": "D", "linestyle": (0, (5, 1, 1, 1, 1, 1))},
    {"color": "#12436d", "marker": "o", "linestyle": ":", "markerfacecolor": "white"},
)
PROJECTION_STYLE = len(LINE_STYLES) - 1
RC_PARAMS: dict[Any, Any] = {
    "font.size": 13,
    "text.parse_math": False,
    "svg.hashsalt": "signpost",
    "axes.spines.top": False,
    "axes.spines.right": False,
    "axes.spines.left": False,
    "lines.linewidth": 2,
}
# Matplotlib's settings are global, and the web server has threads.
_lock = threading.Lock()


@dataclass(frozen=True, slots=True)
class Trace:
    label: str
    style: int
    values: tuple[tuple[Period, float], ...]


@dataclass(frozen=True, slots=True)
class Panel:
    title: str
    unit: str
    periods: tuple[Period, ...]
    traces: tuple[Trace, ...]
    starts_at_zero: bool = True


def render_chart(series: Series, image_format: Format = "svg") -> bytes:
    """Draw a series for which `has_chart` is true. Use `series.description` as the alternative text."""
    return _draw(build_panels(series), image_format)


def build_panels(series: Series) -> tuple[Panel, ...]:
    """Decide what to plot. England's totals would flatten a council's, so totals are compared as growth instead."""
    unit, lines = series.indicator.unit, series.lines
    traces = [_make_trace(line, style) for style, line in enumerate(lines)]
    periods = tuple(sorted({point.period for line in lines for point in line.points}))
    growth: tuple[Panel, ...] = ()
    if unit in (Unit.COUNT, Unit.POUNDS) and series.benchmarks and series.council and series.council.known:
        own = len(lines) - len(series.benchmarks)
        growth = _build_growth_panel([traces[0], *traces[own:]], periods)
        traces = traces[:own]
    if series.projection:
        projected = _make_trace(Line("Projection (straight-line trend)", series.projection.points), PROJECTION_STYLE)
        traces.append(projected)
        periods = tuple(sorted({*periods, *(point.period for point in series.projection.points)}))
    title = series.indicator.title + (" (invented data)" if series.indicator.is_invented else "")
    return (Panel(title, unit, periods, tuple(traces)), *growth)


def _make_trace(line: Line, style: int) -> Trace:
    return Trace(line.label, style, tuple((period, float(value)) for period, value in line.known.items()))


def _build_growth_panel(traces: list[Trace], periods: tuple[Period, ...]) -> tuple[Panel, ...]:
    base = next((period for period in periods if all(dict(trace.values).get(period, 0) > 0 for trace in traces)), None)
    if base is None or base == periods[-1]:
        return ()
    indexed = []
    for trace in traces:
        start = dict(trace.values)[base]
        values = tuple((period, 100 * value / start) for period, value in trace.values)
        indexed.append(Trace(trace.label, trace.style, values))
    return (Panel(f"Growth compared ({base.label} = 100)", Unit.NUMBER, periods, tuple(indexed), starts_at_zero=False),)


@lru_cache(maxsize=128)
def _draw(panels: tuple[Panel, ...], image_format: Format) -> bytes:
    # Imported here because it is slow to load and most processes never draw a chart.
    import matplotlib as mpl  # noqa: PLC0415
    from matplotlib.figure import Figure  # noqa: PLC0415

    heights = [
        PANEL_INCHES
        + TEXT_LINE_INCHES * sum(len(_wrap(text)) for text in (panel.title, *(trace.label for trace in panel.traces)))
        for panel in panels
    ]
    output = io.BytesIO()
    with _lock, mpl.rc_context(RC_PARAMS):
        figure = Figure(figsize=(WIDTH_INCHES, sum(heights)), layout="constrained")
        sections = figure.subfigures(len(panels), squeeze=False, height_ratios=heights)[:, 0]
        for section, panel in zip(sections, panels, strict=True):
            section.suptitle("\n".join(_wrap(panel.title)), x=0.01, ha="left", fontsize=13, fontweight="bold")
            axes = section.subplots()
            _plot(axes, panel)
            labels = ["\n".join(_wrap(trace.label)) for trace in panel.traces]
            section.legend(axes.lines, labels, loc="outside lower left", frameon=False, handlelength=3)
        figure.savefig(output, format=image_format, dpi=200, metadata={"Date": None})
    return _replace_inline_styles(output.getvalue()) if image_format == "svg" else output.getvalue()


def _plot(axes: "Axes", panel: Panel) -> None:
    count = len(panel.periods)
    for trace in panel.traces:
        values = dict(trace.values)
        # NaN breaks the line at a missing or suppressed value.
        heights = [values.get(period, math.nan) for period in panel.periods]
        axes.plot(range(count), heights, markevery=math.ceil(count / MAX_MARKERS), **LINE_STYLES[trace.style])
    ticks = range(count - 1, -1, -math.ceil(count / MAX_TICKS))
    axes.set_xticks(ticks, [textwrap.fill(panel.periods[tick].label, 9) for tick in ticks])
    axes.set_xlim(-0.5, count - 0.5)
    plotted = [value for trace in panel.traces for _, value in trace.values]
    if panel.starts_at_zero and min(plotted, default=0) >= 0:
        axes.set_ylim(0, max(plotted, default=0) * 1.1 or 1)
    axes.locator_params(axis="y", nbins=5, steps=[1, 2, 5, 10], integer=panel.unit == Unit.COUNT)
    axes.yaxis.set_major_formatter(lambda value, _: _format_tick(value, panel.unit))
    axes.tick_params(axis="y", length=0)
    axes.grid(axis="y", color="#d9d9d9")


def _format_tick(value: float, unit: str) -> str:
    number = f"{value / 1e6:,g}m" if abs(value) >= 1e6 else f"{value:,g}"
    return f"£{number}" if unit == Unit.POUNDS else f"{number}%" if unit == Unit.PERCENT else number


def _wrap(text: str) -> list[str]:
    return textwrap.wrap(text, LABEL_CHARACTERS)


def _replace_inline_styles(svg: bytes) -> bytes:
    """Turn CSS into presentation attributes, because the content security policy blocks inline styles."""

    def to_attributes(match: re.Match[str]) -> str:
        declarations = (declaration.partition(":") for declaration in match[1].split(";") if declaration.strip())
        return "".join(f' {name.strip()}="{value.strip()}"' for name, _, value in declarations)

    text = re.sub(r"<!--.*?-->|<style.*?</style>|<!DOCTYPE.*?>", "", svg.decode(), flags=re.DOTALL)
    return re.sub(r' style="([^"]*)"', to_attributes, text).encode()
