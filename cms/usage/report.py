"""Build the Use of the site report. The screen and every download show this one outline."""

from collections import Counter
from collections.abc import Iterator
from datetime import date, timedelta

from cms.usage import sections
from governance.indicators.charts import Panel, Trace, draw
from governance.indicators.values import Unit
from localoffer.models import Measure
from localoffer.usage import selectors
from localoffer.usage.selectors import Month, Period, Ranking, Readership, present_totals
from search.unmet_needs.report import MIN_PUBLISHED_COUNT
from signpost.dates import AcademicYear, format_date
from signpost.exports.outline import Heading, Image, Outline, Paragraph, Part, Table

TITLE = "Use of the site"


def list_periods(today: date) -> list[Period]:
    """Return the months, then the school years, from today back to the first count. Last month is always one."""
    months = [Month.containing(today), Month.containing(today).before]
    first_day = selectors.find_first_day() or today
    while months[-1].first > first_day:
        months.append(months[-1].before)
    years = dict.fromkeys(AcademicYear.containing(month.first) for month in months)
    return [*months, *years]


def name_period(period: Period) -> str:
    if isinstance(period, AcademicYear):
        return f"School year {period}"
    return str(period)


def build_report(period: Period) -> Outline:
    return Outline(TITLE, name_period(period), tuple(_list_parts(period)))


def _list_parts(period: Period) -> Iterator[Part]:
    views = selectors.count_by_day(Measure.VIEWS, period)
    if not views:
        yield Paragraph("No views were counted in this period.")
        if first_day := selectors.find_first_day():
            yield Paragraph(f"The figures start on {format_date(first_day)}.")
        return
    step = "month" if isinstance(period, AcademicYear) else "day"
    rows = _group(views, selectors.count_by_day(Measure.SEARCHES, period), step)
    yield Heading("Totals")
    yield from present_totals(period, compare=True)
    yield _draw_chart(rows, step)

    yield Heading("Most read pages")
    yield _compare(selectors.rank_pages(period, sections.TITLES), "Page", period)
    yield Heading("Most read listings")
    yield _compare(selectors.rank_listings(period), "Listing", period)

    yield Heading("Searches that found nothing")
    yield Paragraph(
        "These searches had no full match. They are grouped by a fixed list of topics and activities, not by what "
        "families typed. More searches than this may have found nothing: to protect privacy, other subjects and counts "
        f"under {MIN_PUBLISHED_COUNT} are left out, and a month’s counts appear when it ends."
    )
    yield _tabulate(selectors.list_not_found(period), "Topics and activities", ("Topic or activity", "Searches"))

    yield Heading(f"Each {step}")
    cells = tuple((label, f"{viewed:,}", f"{searched:,}") for label, viewed, searched in rows)
    yield Table(f"Views and searches by {step}", (step.capitalize(), "Page views", "Searches"), cells)


def _group(views: Counter[date], searches: Counter[date], step: str) -> list[tuple[str, int, int]]:
    """Return the label, views and searches of each day or month, from the first with a view to the last."""
    grouped_views: Counter[str] = Counter()
    grouped_searches: Counter[str] = Counter()
    day = min(views)
    while day <= max(views):
        label = f"{day:%b %Y}" if step == "month" else f"{day.day} {day:%b}"
        grouped_views[label] += views[day]
        grouped_searches[label] += searches[day]
        day += timedelta(days=1)
    return [(label, count, grouped_searches[label]) for label, count in grouped_views.items()]


def _draw_chart(rows: list[tuple[str, int, int]], step: str) -> Image:
    labels, views, searches = zip(*rows, strict=True)
    traces = (Trace("Page views", 0, tuple(enumerate(views))), Trace("Searches", 1, tuple(enumerate(searches))))
    panel = Panel(f"Views and searches by {step}", Unit.COUNT, tuple(enumerate(labels)), traces)
    alt = f"Line chart of page views and searches. Its figures are in the table under “Each {step}”."
    return Image(draw((panel,), "png"), alt, caption="")


def _compare(rows: list[Readership], noun: str, period: Period) -> Part:
    caption = f"{noun}s by views"
    if all(row.views_before is None for row in rows):
        return _tabulate([(row.title, row.views) for row in rows], caption, (noun, "Views"))
    cells = []
    for row in rows:
        before = "Not counted" if row.views_before is None else f"{row.views_before:,}"
        cells.append((row.title, f"{row.views:,}", before, _describe_change(row)))
    return Table(caption, (noun, "Views", str(period.before), "Change"), tuple(cells))


def _describe_change(row: Readership) -> str:
    if row.views_before is None:
        return "Not known"
    change = row.views - row.views_before
    if change == 0:
        return "No change"
    direction = "Up" if change > 0 else "Down"
    return f"{direction} {abs(change):,}"


def _tabulate(ranking: Ranking, caption: str, columns: tuple[str, str]) -> Part:
    if not ranking:
        return Paragraph("There are none to show for this period.")
    return Table(caption, columns, tuple((name, f"{count:,}") for name, count in ranking))
