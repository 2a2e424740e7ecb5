"""Draw the chart of an indicator or a measure, as SVG for pages or PNG for documents.

Lines differ in marker and dash as well as colour. The layouts for screens have the width of the site's column and its
16 pixel text. The one for reports suits half the width of a printed page.
"""

import io
import math
import re
import textwrap
import threading
from collections.abc import Container, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import lru_cache
from typing import TYPE_CHECKING, Any, Literal

from lxml import etree

from governance.indicators.periods import MONTHS, Period, list_periods
from governance.indicators.series import Line, Point, Series
from governance.indicators.values import TOTAL_UNITS, Unit
from governance.models import Indicator

if TYPE_CHECKING:
    from matplotlib.axes import Axes

Format = Literal["svg", "png"]

PIXELS_PER_INCH = 96
POINTS_PER_INCH = 72
LINE_SPACING = 1.5
TEXT_COLOUR = "#0b0c0c"
# An SVG's text is set by the browser, in the fonts that `frontend/scss/_design-system.scss` names.
SITE_FONTS = '-apple-system, BlinkMacSystemFont, "Segoe UI", Roboto, "Liberation Sans", "Noto Sans", arial, sans-serif'
MAX_MARKERS = 20
# Colours from the Government Analysis Function's accessible palette.
LINE_STYLES: tuple[dict[str, Any], ...] = (
    {"color": "#12436d", "marker": "o", "linestyle": "-", "linewidth": 2.5, "zorder": 3},
    {"color": "#f46a25", "marker": "s", "linestyle": "--"},
    {"color": "#801650", "marker": "^", "linestyle": "-."},
    {"color": "#28a197", "marker": "D", "linestyle": (0, (5, 1, 1, 1, 1, 1))},
    {"color": "#3d3d3d", "marker": "x", "linestyle": (0, (3, 3))},
    {"color": "#12436d", "marker": "D", "linestyle": "none", "markerfacecolor": "white", "markersize": 9},
    {"color": "#12436d", "marker": "o", "linestyle": ":", "markerfacecolor": "white"},
)
ESTIMATE_STYLE = len(LINE_STYLES) - 2
PROJECTION_STYLE = len(LINE_STYLES) - 1
RC_PARAMS: dict[Any, Any] = {
    "font.family": "sans-serif",
    # The first that is installed measures the text, and draws it in a PNG. Matplotlib supplies the last.
    "font.sans-serif": ["Liberation Sans", "Arial", "DejaVu Sans"],
    "svg.fonttype": "none",
    "text.color": TEXT_COLOUR,
    "xtick.color": TEXT_COLOUR,
    "ytick.color": TEXT_COLOUR,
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
class Layout:
    width_inches: float
    panel_inches: float
    max_ticks: int
    label_characters: int
    legend_columns: int
    font_points: int = 12
    # A web page names the chart in the heading above it.
    has_title: bool = False

    def wrap(self, text: str, columns: int = 1) -> str:
        return textwrap.fill(text, self.label_characters // columns)


NARROW = Layout(330 / PIXELS_PER_INCH, panel_inches=2.3, max_ticks=3, label_characters=34, legend_columns=1)
WIDE = Layout(630 / PIXELS_PER_INCH, panel_inches=3, max_ticks=7, label_characters=66, legend_columns=2)
REPORT = Layout(5, panel_inches=2.8, max_ticks=4, label_characters=36, legend_columns=1, font_points=13, has_title=True)


def choose_layout(query: Container[str]) -> Layout:
    """Return the layout for a screen, given the query string of the chart's URL."""
    return WIDE if "wide" in query else NARROW


@dataclass(frozen=True, slots=True)
class Trace:
    label: str
    style: int
    # Positions along the time axis, with their values.
    values: tuple[tuple[int, float], ...]
    # The positions of missing or suppressed values, where the line breaks.
    gaps: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class Panel:
    title: str
    unit: str
    # The positions that can be labelled, in order. As many as fit are shown.
    ticks: tuple[tuple[int, str], ...]
    traces: tuple[Trace, ...]
    starts_at_zero: bool = True
    note: str = ""
    # The period at each position. Empty if the positions are days.
    periods: tuple[Period, ...] = ()
    # What to draw in place of the title, under a page's heading.
    subtitle: str = ""

    def get_heading(self, layout: Layout) -> str:
        return layout.wrap(self.title if layout.has_title else self.subtitle)


def render_chart(series: Series, image_format: Format, layout: Layout = REPORT) -> bytes:
    """Draw a series for which `has_chart` is true. Use `series.description` as the alternative text."""
    return draw(build_panels(series), image_format, layout)


def build_panels(series: Series) -> tuple[Panel, ...]:
    """Decide what to plot. England's totals would flatten a council's, so totals are compared as growth instead."""
    unit = series.indicator.unit
    is_total = unit in TOTAL_UNITS and series.council and series.council.known
    lines = dict(enumerate(series.own_lines if is_total else series.lines))
    if series.council and (estimates := series.council.estimates):
        labels = dict.fromkeys(point.label for point in estimates)
        lines[ESTIMATE_STYLE] = Line(" or ".join(labels).capitalize(), estimates)
    if series.projection:
        lines[PROJECTION_STYLE] = Line("Projection (straight-line trend)", series.projection.points)
    periods = {point.period for line in (*series.lines, *lines.values()) for point in line.points}
    if frequency := series.indicator.frequency:  # so that a month with no reading leaves a gap
        periods.update(list_periods(frequency, min(periods).start, max(periods).start))
    panel = _build_panel(_get_title(series.indicator), unit, lines, sorted(periods))
    panels = [replace(panel, subtitle=_get_subtitle(series.indicator))]
    if growth := series.growth:
        council, *others = growth.lines
        lines = {0: council, **dict(enumerate(others, start=len(series.own_lines)))}
        compared = sorted({point.period for line in growth.lines for point in line.points})
        panel = _build_panel(growth.title, Unit.NUMBER, lines, compared, starts_at_zero=False)
        panels.append(replace(panel, subtitle=growth.title))
    return tuple(panels)


def build_target_panel(
    indicator: Indicator, points: Sequence[Point], targets: Sequence[tuple[date, Decimal | None]]
) -> Panel:
    """Plot readings, each at the end of its period, against a dated baseline and targets."""
    lines = {
        "Figures, drawn at period end": [(point.period.end, point.value) for point in points],
        "Baseline and targets": targets,
    }
    traces = (
        _make_trace(label, style, [(day.toordinal(), value) for day, value in values])
        for style, (label, values) in enumerate(lines.items())
        if values
    )
    days = sorted({day for values in lines.values() for day, _ in values})
    ticks = tuple((day.toordinal(), f"{day:%b %Y}") for day in days)
    # From zero, a target to go from 88% to 91% would look flat, and hide which line is ahead.
    figures = [value for values in lines.values() for _, value in values if value is not None]
    is_zoomed = bool(figures) and max(figures) / 2 < min(figures) < max(figures)
    note = "The scale does not start at zero" if is_zoomed else ""
    return Panel(
        _get_title(indicator),
        indicator.unit,
        ticks,
        tuple(traces),
        starts_at_zero=not is_zoomed,
        note=note,
        subtitle=_get_subtitle(indicator),
    )


def _get_title(indicator: Indicator) -> str:
    return indicator.title + (" (invented data)" if indicator.is_invented else "")


def _get_subtitle(indicator: Indicator) -> str:
    return "Invented data" if indicator.is_invented else ""


def _build_panel(
    title: str, unit: str, lines: dict[int, Line], periods: list[Period], *, starts_at_zero: bool = True
) -> Panel:
    """Plot lines, given by their style, with a position for each period."""
    traces = (
        _make_trace(line.label, style, list(enumerate(map(line.known.get, periods)))) for style, line in lines.items()
    )
    ticks = tuple(enumerate(map(_abbreviate, periods)))
    return Panel(title, unit, ticks, tuple(traces), starts_at_zero, periods=tuple(periods))


def _abbreviate(period: Period) -> str:
    label = re.sub("|".join(MONTHS), lambda month: month[0][:3], period.label, flags=re.IGNORECASE)
    return label.replace(" to ", "–").removesuffix(" term")


def _make_trace(label: str, style: int, values: list[tuple[int, Decimal | None]]) -> Trace:
    known = tuple((position, float(value)) for position, value in values if value is not None)
    return Trace(label, style, known, tuple(position for position, value in values if value is None))


@lru_cache(maxsize=128)
def draw(panels: tuple[Panel, ...], image_format: Format, layout: Layout = REPORT) -> bytes:
    # Imported here because it is slow to load and most processes never draw a chart.
    import matplotlib as mpl  # noqa: PLC0415
    from matplotlib.figure import Figure  # noqa: PLC0415

    columns = layout.legend_columns
    heights = [_measure_height(panel, layout) for panel in panels]
    output = io.BytesIO()
    with _lock, mpl.rc_context(RC_PARAMS | {"font.size": layout.font_points}):
        figure = Figure(figsize=(layout.width_inches, sum(heights)), layout="constrained")
        sections = figure.subfigures(len(panels), squeeze=False, height_ratios=heights)[:, 0]
        for section, panel in zip(sections, panels, strict=True):
            if heading := panel.get_heading(layout):
                section.suptitle(heading, x=0.01, ha="left", fontsize="medium", fontweight="bold")
            axes = section.subplots()
            _plot(axes, panel, layout)
            labels = [layout.wrap(trace.label, columns) for trace in panel.traces]
            section.legend(axes.lines, labels, loc="outside lower left", frameon=False, handlelength=2.5, ncols=columns)
        figure.savefig(output, format=image_format, dpi=200, metadata={"Date": None})
    return _restyle(output.getvalue()) if image_format == "svg" else output.getvalue()


@lru_cache(maxsize=8)
def draw_bars(names: tuple[str, str], rows: tuple[tuple[str, tuple[int, int]], ...], layout: Layout) -> bytes:
    """Draw a labelled pair of bars for each row, as SVG. The second bar is hatched as well as another colour."""
    import matplotlib as mpl  # noqa: PLC0415
    from matplotlib.figure import Figure  # noqa: PLC0415

    output = io.BytesIO()
    with _lock, mpl.rc_context(RC_PARAMS | {"font.size": layout.font_points}):
        figure = Figure(figsize=(layout.width_inches, 0.6 + 0.7 * len(rows)), layout="constrained")
        axes = figure.subplots()
        for index, name in enumerate(names):
            positions = [row + 0.4 * index - 0.2 for row in range(len(rows))]
            style: dict[str, Any] = {"color": LINE_STYLES[index]["color"], "hatch": "//" * index, "edgecolor": "white"}
            bars = axes.barh(positions, [values[index] for _, values in rows], height=0.4, label=name, **style)
            axes.bar_label(bars, fmt="{:,.0f}", padding=4)
        axes.set_yticks(range(len(rows)), [layout.wrap(label, 2) for label, _ in rows])
        axes.tick_params(length=0, labelbottom=False)
        axes.margins(x=0.2)
        axes.invert_yaxis()
        figure.legend(loc="outside upper left", frameon=False, ncols=2)
        figure.savefig(output, format="svg", metadata={"Date": None})
    return _restyle(output.getvalue())


def _measure_height(panel: Panel, layout: Layout) -> float:
    columns = layout.legend_columns
    legend = sum(len(layout.wrap(trace.label, columns).splitlines()) for trace in panel.traces)
    lines = len(panel.get_heading(layout).splitlines()) + math.ceil(legend / columns) + bool(panel.note)
    line_inches = LINE_SPACING * layout.font_points / POINTS_PER_INCH
    return layout.panel_inches + line_inches * lines


def _plot(axes: "Axes", panel: Panel, layout: Layout) -> None:
    for trace in panel.traces:
        points = sorted([*trace.values, *((position, math.nan) for position in trace.gaps)])
        every = math.ceil(len(points) / MAX_MARKERS)
        axes.plot(*zip(*points, strict=True), markevery=every, **LINE_STYLES[trace.style])
    first = panel.ticks[0][0]
    last = panel.ticks[-1][0]
    span = last - first or 1
    ticks: dict[int, str] = {}
    for position, label in reversed(panel.ticks):
        if not ticks or min(ticks) - position > span / layout.max_ticks:
            ticks[position] = textwrap.fill(label, 7, break_long_words=False)
    axes.set_xticks(list(ticks), list(ticks.values()))
    axes.set_title(panel.note, loc="left", fontsize="medium")
    axes.set_xlim(first - span / 12, last + span / 12)
    plotted = [value for trace in panel.traces for _, value in trace.values]
    if panel.starts_at_zero and min(plotted, default=0) >= 0:
        axes.set_ylim(0, max(plotted, default=0) * 1.1 or 1)
    axes.locator_params(axis="y", nbins=5, steps=[1, 2, 5, 10], integer=panel.unit == Unit.COUNT)
    axes.yaxis.set_major_formatter(lambda value, _: _format_tick(value, panel.unit))
    axes.tick_params(axis="y", length=0)
    axes.grid(axis="y", color="#d9d9d9")


def _format_tick(value: float, unit: str) -> str:
    number = f"{value / 1e6:,g}m" if abs(value) >= 1e6 else f"{value:,g}"
    if unit == Unit.POUNDS:
        return f"£{number}"
    return f"{number}%" if unit == Unit.PERCENT else number


def _restyle(svg: bytes) -> bytes:
    """Use the site's fonts, and attributes in place of CSS, because the content security policy blocks inline styles."""
    # `recover` drops any control character in a label, which XML does not allow.
    root = etree.fromstring(svg, etree.XMLParser(recover=True, remove_comments=True, resolve_entities=False))
    etree.strip_elements(root, "{*}style")
    for element in root.iter():
        for declaration in element.attrib.pop("style", "").split(";"):
            name, _, value = declaration.partition(":")
            if value:
                element.set(name.strip(), value.strip())
    for text in root.iter("{*}text"):
        text.set("font-family", SITE_FONTS)
    return etree.tostring(root, encoding="utf-8")
