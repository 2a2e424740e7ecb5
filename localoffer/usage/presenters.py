"""The figures that the Use of the site report and the annual report share."""

from collections.abc import Iterator

from localoffer.models import Measure
from localoffer.usage import selectors
from signpost.dates import format_date
from signpost.exports.outline import Paragraph, Part, Table


def present_totals(period: selectors.Period, *, compare: bool = False) -> Iterator[Part]:
    """Yield the numbers of views and searches, or nothing if none was counted."""
    views = selectors.count_by_day(Measure.VIEWS, period)
    if not views:
        return
    searches = selectors.count_by_day(Measure.SEARCHES, period)
    yield Paragraph(
        f"These figures run from {format_date(min(views))} to {format_date(max(views))}. They count views, not people. "
        "Signed-in staff and known robots are left out."
    )
    columns = ["Measure", "Total"]
    view_cells = ["Page views", f"{views.total():,}"]
    search_cells = ["Searches", f"{searches.total():,}"]
    if compare and (earlier := selectors.count_by_day(Measure.VIEWS, period.before)):
        yield Paragraph(f"They are compared with {format_date(min(earlier))} to {format_date(max(earlier))}.")
        columns.append(str(period.before))
        view_cells.append(f"{earlier.total():,}")
        search_cells.append(f"{selectors.count_by_day(Measure.SEARCHES, period.before).total():,}")
    yield Table("Views and searches", tuple(columns), (tuple(view_cells), tuple(search_cells)))
