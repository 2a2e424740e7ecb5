"""Read a table of local figures, with periods and figures as officers type them, and list its template's rows.

The functions that parse a cell raise ValueError, with a message for the user.
"""

import re
from calendar import monthrange
from collections import Counter
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import IO

from governance.indicators import values
from governance.indicators.periods import MONTHS, PART_YEARS, TERMS, Period, list_periods, parse_period
from governance.indicators.selectors import choose_cycle, load_series
from governance.indicators.series import Series
from governance.indicators.values import Unit, format_value
from governance.models import Indicator, Reading
from signpost.dates import months_after
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.cells import normalise_text
from signpost.tables.csv_safety import unescape_formula
from signpost.tables.dates import parse_uk_date
from signpost.tables.headings import name_key, normalise_heading
from signpost.tables.reader import Table, describe_hidden, open_table

# About 100 times, allowing for a real rise or fall as well.
_DOUBTFUL_RATIO = 50
YEAR = re.compile(r"(?<!\d)(?P<first>\d{4}|\d\d(?= ?[/–-] ?\d\d))(?: ?(?:[/–-]|to) ?(?P<second>\d{4}|\d\d))?(?!\d)")
YEAR_TYPES = {
    "academic years": ("academic year", "school year", "ay"),
    "financial years": ("financial year", "fy"),
    "calendar years": ("calendar year",),
}
QUARTER = re.compile(r"(?:fy )?(?:q|qtr|quarter) ?([1-4])(?: fy)?")
MONTH_RANGE = re.compile(r"([a-z]{3})[a-z]* (?:to )?([a-z]{3})[a-z]*")
_SHORT_MONTHS = [month[:3] for month in MONTHS]
EXAMPLES = {
    "monthly": "a month, such as October 2026",
    "quarterly": "a quarter, such as Q1 2026/27 or April to June 2026",
    "termly": "a term, such as Autumn 2026",
    "academic years": "a year, such as 2026/27",
    "financial years": "a year, such as 2026/27",
    "calendar years": "a year, such as 2026",
}
_MULTIPLIERS = {"k": 10**3, "thousand": 10**3, "m": 10**6, "million": 10**6, "bn": 10**9, "billion": 10**9}
_ABBREVIATED = re.compile(rf"([-£\d,.]*\d) ?({'|'.join(_MULTIPLIERS)})", re.IGNORECASE)
_THREE_DECIMALS = re.compile(r"-?£?[1-9]\d{0,2}\.\d{3}")
KINDS = {
    "": "",
    "actual": Reading.Kind.ACTUAL,
    "forecast": Reading.Kind.FORECAST,
    **dict.fromkeys(("figure_so_far", "so_far", "to_date", "year_to_date", "ytd"), Reading.Kind.SO_FAR),
}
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


def read_period(text: str, cycle: str, *, is_first: bool = False) -> Period:
    """Return the period of an indicator with this cycle. Its first yearly figure can be for any type of year."""
    if cycle == PART_YEARS:
        raise ValueError("This indicator’s figures are not yearly. Edit it and set its frequency.")
    folded = text.casefold()
    start = None
    if cycle == "monthly":
        start = _find_month(folded)
    elif match := YEAR.search(folded):
        year = _format_year(match)
        words = " ".join(re.findall(r"\w+", folded.replace(match[0], " ", 1)))
        if cycle == "quarterly":
            start = _find_quarter(year, words)
        elif cycle == "termly":
            start = _find_term(year, words)
        elif year_type := _find_year_type(year, words, cycle, is_first):
            return parse_period(year, year_type.removesuffix("s"))
    if start is None:
        raise ValueError(f"“{text[:40]}” is not clearly one of this indicator’s periods. Give {EXAMPLES[cycle]}.")
    return list_periods(cycle, start, start)[0]


def _format_year(match: re.Match[str]) -> str:
    """Return "2026" or "2026/27", also for "26-27"."""
    first = match["first"] if len(match["first"]) == 4 else f"20{match['first']}"
    return f"{first}/{match['second']}" if match["second"] else first


def _find_month(text: str) -> date | None:
    """A full date must start or end its month. Any other may have the month first, or be Excel's guess at “Oct 26”."""
    with suppress(ValueError):
        day = _parse_month_or_date(text)
        _, last_day = monthrange(day.year, day.month)
        if day.day in (1, last_day) and 1900 <= day.year < 2100:
            return day
    return None


def _parse_month_or_date(text: str) -> date:
    if re.fullmatch(r"\d{4}-\d\d", text):
        return parse_uk_date(f"{text}-01")
    if re.fullmatch(r"[a-z]+\W+(\d\d|\d{4})|\d\d?\W\d{4}", text):
        return parse_uk_date(f"1 {text}")
    return parse_uk_date(text)


def _find_quarter(year: str, words: str) -> date | None:
    """Numbered quarters are those of the financial year. “Q1 2026” could start in January or April."""
    is_split = "/" in year
    if is_split and (number := QUARTER.fullmatch(words)):
        return parse_period(year, f"Financial year Q{number[1]}").start
    if not is_split and (months := MONTH_RANGE.fullmatch(words)):
        for first in range(0, 12, 3):
            if months.groups() == (_SHORT_MONTHS[first], _SHORT_MONTHS[first + 2]):
                return parse_period(year, MONTHS[first]).start
    return None


def _find_term(year: str, words: str) -> date | None:
    for month, term in TERMS.items():
        if term.casefold() in (words, f"{words} term"):
            return parse_period(year, term if "/" in year else MONTHS[month - 1]).start
    return None


def _find_year_type(year: str, words: str, cycle: str, is_first: bool) -> str:
    if words:
        return next((year_type for year_type, names in YEAR_TYPES.items() if words in names), "")
    return "calendar years" if is_first and "/" not in year else cycle


def read_value(text: str, unit: str) -> Decimal | None:
    """Return the number, or None for an empty cell or a symbol such as "n/a"."""
    number = text.replace("£ ", "£").replace("\N{MINUS SIGN}", "-")
    multiplier = 1
    # Beside a wait, "m" could mean months.
    if unit == Unit.POUNDS and (match := _ABBREVIATED.fullmatch(number)):
        number = match[1]
        multiplier = _MULTIPLIERS[match[2].lower()]
    value = values.parse_value(number)
    if value is None:
        return None
    if ("%" in text and unit != Unit.PERCENT) or ("£" in text and unit != Unit.POUNDS):
        raise ValueError(f"“{text[:40]}” does not suit this indicator, whose unit is “{Unit(unit).label}”.")
    if unit == Unit.PERCENT and "%" not in text and 0 < value < 1:
        raise ValueError(f"“{text[:40]}” could mean {value.normalize()}% or {(value * 100).normalize():f}%. Write one.")
    if unit in values.TOTAL_UNITS and _THREE_DECIMALS.fullmatch(text):
        raise ValueError(f"“{text}” could be in thousands. Write it in full, with no full stop between the thousands.")
    if abs(value * multiplier) >= values.MAX_VALUE:
        raise ValueError(f"“{text[:40]}” is too large.")
    return value * multiplier


def read_kind(text: str) -> str:
    key = normalise_heading(text)
    if key not in KINDS:
        raise ValueError(f"“{text[:40]}” is not a type. Write Actual, Forecast or Figure so far, or leave it empty.")
    return KINDS[key]


def describe_scale_doubt(reading: Reading, others: Iterable[Reading]) -> str:
    """Compare a reading with the nearest in time of `others`. Return "" if their sizes are alike."""
    comparable = [other for other in others if other.value and other is not reading]
    if not reading.value or not comparable:
        return ""
    nearest = min(comparable, key=lambda other: abs(other.period_start - reading.period_start))
    assert nearest.value is not None
    smaller, larger = sorted([abs(reading.value), abs(nearest.value)])
    ratio = larger / smaller
    if ratio < _DOUBTFUL_RATIO:
        return ""
    unit = reading.indicator.unit
    direction = "larger" if abs(reading.value) == larger else "smaller"
    return (
        f"Check the scale. {format_value(reading.value, unit)} is {ratio:,.0f} times {direction} than "
        f"{format_value(nearest.value, unit)} ({nearest.indicator}, {nearest.period}). "
        "If the file is in thousands or millions, write its figures in full and upload it again."
    )
