"""Read a table of local figures as text, and list its template's rows."""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from typing import IO

from governance.indicators.periods import PART_YEARS, Period, list_periods
from governance.indicators.selectors import choose_cycle, load_series
from governance.indicators.series import Series
from governance.models import Indicator
from signpost.dates import months_after
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.cells import normalise_text
from signpost.tables.csv_safety import unescape_formula
from signpost.tables.headings import name_key
from signpost.tables.reader import Table, describe_hidden, open_table

HEADINGS = ("Indicator", "Period", "Value", "Type")
REQUIRED = ("indicator", "period", "value")
FIELD_BY_COLUMN = {
    **dict.fromkeys(("indicator", "measure"), "indicator"),
    **dict.fromkeys(("period", "year", "term", "quarter", "month", "date"), "period"),
    **dict.fromkeys(("value", "figure"), "value"),
    **dict.fromkeys(("type", "kind"), "kind"),
}
# A title with one of these says that the figures below it are not in full.
SCALE_WORDS = {"£000", "£000s", "£k", "£m", "£bn", "000s", "thousands", "millions"}


@dataclass(frozen=True, slots=True)
class FigureRow:
    line: int
    indicator: str
    period: str
    value: str
    kind: str = ""


def read(file: IO[bytes], warn: Callable[[str], None]) -> list[FigureRow]:
    """Return the rows, and pass `warn` what was ignored. Raises UnreadableInputError."""
    rows: list[FigureRow] = []
    with open_table(file, expected=FIELD_BY_COLUMN) as table:
        positions = _find_columns(table)
        _reject_scaled_table(table)
        for row in table:
            if content := table.describe_non_data(row):
                warn(f"Line {row.line} holds {content} and is ignored.")
                continue
            if len(rows) == limits.MAX_LOCAL_FIGURE_ROWS:
                message = f"The table has more than {len(rows):,} rows. Split it and upload each part."
                raise UnreadableInputError(message, code="too_many_rows")
            texts = {name: _tidy(row.cells[position]) for name, position in positions.items()}
            rows.append(FigureRow(row.line, **texts))
    for warning in table.describe_ignored(positions.values()):
        warn(warning)
    if table.hidden_lines:
        warn(describe_hidden(table.hidden_lines))
    return rows


def _reject_scaled_table(table: Table) -> None:
    for line, title in table.titles.items():
        words = name_key(title).replace("£_", "£").split("_")
        if SCALE_WORDS.intersection(words):
            message = (
                f"Line {line}, “{title[:100]}”, gives a scale such as thousands. "
                "Write each figure in full, like £4,200,000 or £4.2m, and remove that line."
            )
            raise UnreadableInputError(message, code="scaled_figures")


def _tidy(cell: str) -> str:
    return " ".join(normalise_text(unescape_formula(cell)).split())


def _find_columns(table: Table) -> dict[str, int]:
    positions: dict[str, int] = {}
    for position, column in enumerate(table.columns):
        name = FIELD_BY_COLUMN.get(column)
        if name is None:
            continue
        heading = table.headings[position]
        if position in table.hidden_columns:
            message = f"The column “{heading}” is hidden. Unhide it to import it, or delete it."
            raise UnreadableInputError(message, code="hidden_column")
        if name in positions:
            other = table.headings[positions[name]]
            message = f"The columns “{other}” and “{heading}” mean the same thing. Remove or rename one."
            raise UnreadableInputError(message, code="repeated_column")
        positions[name] = position
    if missing := [name.capitalize() for name in REQUIRED if name not in positions]:
        message = f"These columns are missing: {', '.join(missing)}. Use the template’s headings."
        raise UnreadableInputError(message, code="missing_columns")
    return positions


def list_template_rows(today: date) -> list[tuple[str, str, str, str]]:
    """Return a row for each figure that is due, for the indicators that the DfE does not supply."""
    all_series = load_series(Indicator.objects.filter(import_column=""), public=False).values()
    titles = Counter(name_key(indicator.title) for indicator in Indicator.objects.all())
    rows = []
    for series in all_series:
        indicator = series.indicator
        name = indicator.title if titles[name_key(indicator.title)] == 1 else indicator.slug
        rows += [(name, period.label, "", "") for period in _list_due(series, today)]
    return rows


def _list_due(series: Series, today: date) -> list[Period]:
    """Return the last year's periods that have no actual, including the current one."""
    points = (*series.council.points, *series.council.estimates) if series.council else ()
    cycle = choose_cycle(series.indicator, max((point.period for point in points), default=None))
    if cycle == PART_YEARS:
        return []
    known = series.council.known if series.council else {}
    return [period for period in list_periods(cycle, months_after(today, -12), today) if period not in known]
