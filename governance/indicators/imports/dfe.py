"""Read one indicator from a Department for Education table (the Explore Education Statistics format).

Only the time and place columns are fixed, so the caller names the value column and the filters. The file is streamed,
and rows are never added up.

The tables do not state a column's unit, so it is worked out, because small counts are suppressed.
"""

import difflib
import re
import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from decimal import Decimal
from typing import IO

from governance.indicators.periods import Period, parse_period
from governance.indicators.values import NUMBER, Unit, is_symbol, parse_value, round_estimate, validate_value
from governance.models import Indicator, Reading
from governance.models.hiding.small_counts import is_small
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.cells import normalise_text
from signpost.tables.headings import normalise_heading
from signpost.tables.reader import Row, Table, describe_hidden, format_lines, open_table

Level = Reading.Level
Progress = Callable[[Iterable[Row]], Iterable[Row]]

REQUIRED_COLUMNS = ("time_period", "time_identifier", "geographic_level")
# For each level: its code columns in order of preference, and its name column.
LEVELS = {
    "national": (Level.NATIONAL, ("country_code",), "country_name"),
    "regional": (Level.REGIONAL, ("region_code",), "region_name"),
    "local authority": (Level.LOCAL_AUTHORITY, ("new_la_code", "old_la_code"), "la_name"),
}
TIME_AND_PLACE = {*REQUIRED_COLUMNS, *(column for _, codes, name in LEVELS.values() for column in (*codes, name))}
MAX_ERRORS = 10
MAX_CHOICES = 300
MAX_EXAMPLES = 8
TOTAL = re.compile(r"(total|all)\b", re.IGNORECASE)
# Totals in “Education, health and care plans”, as labelled in 2025 and in 2026. A saved filter matches either.
RENAMED_LABELS = {
    "all ehc plans issued": "all ehc plans",
    "all requests for ehc needs assessments": "all requests for an ehc needs assessment",
    "all annual reviews": "all reviews of ehc plans",
}
# Percentages that the 2026 release gives only as two counts: those that met the limit, and the rest.
SPLIT_PERCENTAGES = {"pc_decsion_4weeks": ("decision_4_weeks", "decision_over_4_weeks")}
NOT_APPLICABLE = "z"


@dataclass(frozen=True, slots=True)
class Observation:
    line: int
    level: str
    area_code: str
    area_name: str
    region_code: str
    period: Period
    value: Decimal | None
    symbol: str
    dfe_code: str = ""


@dataclass(slots=True)
class Extract:
    """The rows of a table that match the filters: one for each area and period."""

    column: str
    filters: dict[str, str]
    observations: list[Observation] = field(default_factory=list)
    # Matching rows that are not imported, counted by reason.
    skipped: Counter[str] = field(default_factory=Counter)
    # The unit shown by a "%" or "£" in the cells.
    marked_unit: str = ""
    # The publisher's notes by area name. None for a table that came without its guidance.
    footnotes: dict[str, str] | None = None


@dataclass(frozen=True, slots=True)
class Source:
    """The positions of an indicator's column. For a split percentage, `rest` is the position of the second count."""

    positions: list[int]
    rest: int | None = None


@dataclass(frozen=True, slots=True)
class Layout:
    """A table's columns of figures, and its filter columns with their values."""

    columns: list[str]
    filters: dict[str, list[str]]


def read_layout(file: IO[bytes]) -> Layout:
    """Tell filters from figures by their cells, as the published files have no metadata. Raises UnreadableInputError."""
    with _open(file) as table:
        values = _collect_values(table, table)
    filters = {heading: cells for heading, cells in values.items() if _is_filter(cells)}
    columns = [heading for heading in values if heading not in filters]
    columns += [column for column in SPLIT_PERCENTAGES if _find_split_percentage(table, column)]
    if not columns or not any(values.values()):
        raise UnreadableInputError("The table has no figures.", code="no_figures")
    return Layout(columns, filters)


def read_extract(file: IO[bytes], *, column: str, filters: Mapping[str, str], progress: Progress = iter) -> Extract:
    """Read `column` from the rows that match `filters`. Raises UnreadableInputError if any of them is wrong."""
    with _open(file) as table:
        source = _find_split_percentage(table, column) or Source(_find_column(table, column))
        if table.columns[source.positions[0]] in TIME_AND_PLACE:
            message = f"“{column}” gives the time or place. Choose a column of figures."
            raise UnreadableInputError(message, code="not_a_figure_column")
        heading = table.headings[source.positions[0]] if source.rest is None else column
        extract = Extract(heading, dict(filters))
        duplicate = _read_rows(progress(_filter_rows(table, table, filters)), source, extract)
    if hidden := table.hidden_lines:
        extract.skipped[f"crossed out, hidden or filtered out ({format_lines(hidden)})"] = len(hidden)
    if duplicate:
        raise UnreadableInputError(_describe_duplicate(file, extract, *duplicate), code="duplicate_rows")
    if hidden and not extract.observations:
        raise UnreadableInputError(f"No visible row matches. {describe_hidden(hidden)}", code="no_matching_rows")
    if not extract.observations:
        raise UnreadableInputError(_describe_no_match(file, extract), code="no_matching_rows")
    return extract


def parse_filters(expressions: Iterable[str]) -> dict[str, str]:
    """Parse COLUMN=VALUE expressions. Raises UnreadableInputError."""
    filters: dict[str, str] = {}
    for expression in expressions:
        column, equals, value = (part.strip() for part in expression.partition("="))
        if not (column and equals):
            raise UnreadableInputError(f"Write the filter “{expression}” as COLUMN=VALUE.", code="invalid_filter")
        if filters.setdefault(column, value) != value:
            message = f"Give one value for “{column}”. Rows are never added up."
            raise UnreadableInputError(message, code="repeated_filter")
    return filters


def find_label(saved: str, labels: list[str]) -> str:
    """Return a saved column or filter value as it is written in `labels`, or "". Releases differ in case and wording."""
    if saved in labels:
        return saved
    return next((label for label in labels if _label_key(label) == _label_key(saved)), "")


def _label_key(label: str) -> str:
    folded = _fold(label)
    return RENAMED_LABELS.get(folded, folded)


@contextmanager
def _open(file: IO[bytes]) -> Iterator[Table]:
    with open_table(file, expected=REQUIRED_COLUMNS, full_rows=True) as table:
        if missing := [column for column in REQUIRED_COLUMNS if column not in table.positions]:
            raise UnreadableInputError(
                f"This is not a Department for Education data table: it has no {' or '.join(missing)} column. "
                "Use a file from the “data” folder of a release on Explore Education Statistics.",
                code="missing_columns",
            )
        if repeated := sorted(table.repeated & TIME_AND_PLACE):
            message = f"The table has more than one {repeated[0]} column. Remove one."
            raise UnreadableInputError(message, code="repeated_column")
        yield table


def _find_column(table: Table, name: str) -> list[int]:
    """Return the positions of a column. Published tables sometimes repeat a heading."""
    key = normalise_heading(name)
    positions = [index for index, heading in enumerate(table.headings) if heading == name] or [
        index for index, column in enumerate(table.columns) if key and column == key
    ]
    if positions:
        return positions
    others = [column for column in table.positions if column not in TIME_AND_PLACE]
    similar = difflib.get_close_matches(key, others, n=MAX_EXAMPLES)
    names = _quote([table.headings[table.positions[column]] for column in similar or others])
    raise UnreadableInputError(
        f"The table has no column “{name}”. {'Similar' if similar else 'Its'} columns: {names}.", code="unknown_column"
    )


def _find_split_percentage(table: Table, column: str) -> Source | None:
    """Return the two counts behind a percentage, if the table has them in its place."""
    counts = [table.positions.get(normalise_heading(name)) for name in SPLIT_PERCENTAGES.get(column.casefold(), ())]
    match counts:
        case [int(part), int(rest)] if normalise_heading(column) not in table.positions:
            return Source([part], rest)
    return None


def _filter_rows(table: Table, rows: Iterable[Row], filters: Mapping[str, str]) -> Iterator[Row]:
    wanted = [(_find_column(table, column)[0], _label_key(value)) for column, value in filters.items()]
    return (row for row in rows if all(_label_key(row.cells[position]) == value for position, value in wanted))


def _read_rows(rows: Iterable[Row], source: Source, extract: Extract) -> tuple[Observation, Observation] | None:
    """Fill `extract`, stopping to return the first two rows that share an area and period."""
    found: dict[tuple[str, str], Observation] = {}
    errors: list[str] = []
    for row in rows:
        try:
            observation = _read_row(row, source, extract)
        except ValueError as error:
            errors.append(f"Line {row.line}: {error}")
            if len(errors) == MAX_ERRORS:
                break
            continue
        if observation is None:
            continue
        first = found.setdefault((observation.area_code, observation.period.label), observation)
        if first is not observation:
            return first, observation
        if len(found) > limits.MAX_INDICATOR_READINGS:
            message = f"More than {limits.MAX_INDICATOR_READINGS:,} rows match. Add a filter."
            raise UnreadableInputError(message, code="too_many_rows")
    if errors:
        raise UnreadableInputError("\n".join(errors), code="invalid_rows")
    extract.observations = list(found.values())
    return None


def _read_row(row: Row, source: Source, extract: Extract) -> Observation | None:
    positions = source.positions
    if positions[0] in row.crossed_out:
        extract.skipped["crossed out"] += 1
        return None
    cell = row.cells[positions[0]]
    level_name = _fold(row.get("geographic_level"))
    if level_name not in LEVELS:
        if not level_name and cell:
            raise ValueError("The geographic_level is empty.")
        extract.skipped["not for England, a region or a local authority"] += 1
        return None
    level, _, name_column = LEVELS[level_name]
    code = _get_area_code(row)
    if not code:
        extract.skipped["without an area code"] += 1
        return None
    name = " ".join(normalise_text(row.get(name_column)).split()) or code
    region = row.get("region_code").upper() if level == Level.LOCAL_AUTHORITY else ""
    if not re.fullmatch(r"[A-Z0-9]{1,20}", code) or len(region) > 20 or len(name) > 200:
        raise ValueError(f"“{code[:40]}” and “{name[:40]}” are not an area's code and name.")
    if any(row.cells[position] != cell for position in positions[1:]):
        raise ValueError(f"There are two “{extract.column}” columns with different values. Rename one.")
    period = parse_period(row.get("time_period"), row.get("time_identifier"))
    if source.rest is not None:
        cell = _calculate_percentage(cell, row.cells[source.rest])
    value = parse_value(cell)
    if "%" in cell or "£" in cell:
        extract.marked_unit = Unit.PERCENT if "%" in cell else Unit.POUNDS
    number = re.fullmatch(r"([0-9]{3})(\.0+)?", row.get("old_la_code"))
    dfe_code = number[1] if number and level == Level.LOCAL_AUTHORITY else ""
    # Interned, because each area comes once for every period.
    code, name, region, dfe_code = map(sys.intern, (code, name, region, dfe_code))
    return Observation(row.line, level, code, name, region, period, value, cell if value is None else "", dfe_code)


def _calculate_percentage(part_cell: str, rest_cell: str) -> str:
    """Return the cell that would have been published: a percentage to one decimal place, or a symbol."""
    part = parse_value(part_cell)
    rest = parse_value(rest_cell)
    if part is None:
        return part_cell
    if rest is None:
        return rest_cell
    total = part + rest
    return f"{round_estimate(100 * part / total, Unit.PERCENT)}%" if total else NOT_APPLICABLE


def _get_area_code(row: Row) -> str:
    """Return the code for the row's own level. A council's row also has the codes of its region and country."""
    _, columns, _ = LEVELS.get(_fold(row.get("geographic_level")), ("", (), ""))
    return next((row.get(column).upper() for column in columns if not is_symbol(row.get(column))), "")


def _describe_duplicate(file: IO[bytes], extract: Extract, first: Observation, second: Observation) -> str:
    def is_same_reading(row: Row) -> bool:
        try:
            return (
                _get_area_code(row) == first.area_code
                and parse_period(row.get("time_period"), row.get("time_identifier")).label == first.period.label
            )
        except ValueError:
            return False

    with _open(file) as table:
        values = _collect_values(table, filter(is_same_reading, _filter_rows(table, table, extract.filters)))
    differing = {heading: cells for heading, cells in values.items() if len(cells) > 1 and heading != extract.column}
    filters = {heading: cells for heading, cells in differing.items() if _is_filter(cells)}
    problem = (
        f"More than one row matches {first.area_name} in {first.period.label} (lines {first.line} and {second.line}). "
        "Rows are never added up."
    )
    if not differing:
        return f"{problem} No other column tells them apart, so remove the repeated row."
    listed = list((filters or differing).items())[:MAX_ERRORS]
    return "\n".join(
        [
            f"{problem} Filter on the columns that tell them apart:",
            *(f"{heading}: {_quote(cells)}" for heading, cells in listed),
        ]
    )


def _describe_no_match(file: IO[bytes], extract: Extract) -> str:
    if extract.skipped or not extract.filters:
        return "The table has no rows with the code of England, a region or a local authority."
    with _open(file) as table:
        positions = {_find_column(table, column)[0] for column in extract.filters}
        values = _collect_values(table, table, positions)
    listed = (f"{heading}: {_quote(cells)}" for heading, cells in values.items())
    return "\n".join(["No row matches all the filters. The table has these values:", *listed])


def _collect_values(table: Table, rows: Iterable[Row], positions: Iterable[int] = ()) -> dict[str, list[str]]:
    """Return the first distinct values of each column, totals first. By default, of all but the time and place."""
    unfinished = list(positions) or [index for name, index in table.positions.items() if name not in TIME_AND_PLACE]
    values: dict[int, dict[str, None]] = defaultdict(dict, {position: {} for position in unfinished})
    for row in rows:
        for position in unfinished:
            values[position][row.cells[position][:200]] = None
        unfinished = [position for position in unfinished if len(values[position]) < MAX_CHOICES]
    return {
        table.headings[position]: sorted(cells, key=lambda cell: not TOTAL.match(cell))
        for position, cells in values.items()
    }


def _is_filter(cells: list[str]) -> bool:
    text = [cell for cell in cells if not (is_symbol(cell) or NUMBER.fullmatch(cell))]
    return bool(text) and (2 * len(text) >= len(cells) or bool(TOTAL.match(text[0])))


def _fold(text: str) -> str:
    return " ".join(text.casefold().split())


def _quote(values: list[str]) -> str:
    shown = ", ".join(f"“{value}”" for value in values[:MAX_EXAMPLES])
    return f"{shown} and others" if len(values) > MAX_EXAMPLES else shown


_WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|%")
_PERCENT_WORDS = {"pc", "pct", "perc", "cent", "percent", "percentage", "percentages", "%"}
_RATE_WORDS = {"rate", "proportion", "prop", "share", "ratio", "pt"}
_AVERAGE_WORDS = {"average", "avg", "mean", "median"}
_COUNT_WORDS = {"number", "num", "n", "t", "count", "headcount"}
_COUNTED_THINGS = {"plans", "ehcplans", "pupils", "children", "requests", "assessments", "appeals", "places", "total"}


def guess_unit(extract: Extract) -> str:
    """Return the unit that the heading and figures show, or "" if they may or may not be percentages."""
    if extract.marked_unit:
        return extract.marked_unit
    heading = [word.lower() for word in _WORD.findall(extract.column)]
    words = set(heading)
    values = [observation.value for observation in extract.observations if observation.value is not None]
    fits_percent = all(0 <= value <= 100 for value in values)
    # The DfE starts percentages with “pt_”, but the letters can also mean part time.
    if words & _PERCENT_WORDS or (heading[:1] == ["pt"] and fits_percent):
        return Unit.PERCENT
    if words & _RATE_WORDS:
        return ""
    if words & _AVERAGE_WORDS or not _could_be_counts(extract):
        return Unit.NUMBER
    # A council may have under 100 of something, but England or a region rarely does.
    is_local = all(observation.level == Level.LOCAL_AUTHORITY for observation in extract.observations)
    return Unit.COUNT if not fits_percent or words & _COUNT_WORDS or (is_local and words & _COUNTED_THINGS) else ""


def choose_safe_unit(extract: Extract) -> str:
    """Return the unit for figures whose unit is unclear. Whole numbers may be people, so they are counts."""
    return Unit.COUNT if _could_be_counts(extract) else Unit.NUMBER


def describe_unit_doubt(extract: Extract, indicator: Indicator) -> str:
    """Return the reason to check an existing indicator's unit before importing into it, or ""."""
    unit = guess_unit(extract)
    is_new_column = extract.column.casefold() != indicator.import_column.casefold()
    if unit == Unit.PERCENT and indicator.unit != unit and (is_new_column or indicator.unit == Unit.COUNT):
        finding = "seems to hold percentages"
    elif is_new_column and unit == Unit.COUNT and indicator.unit == Unit.PERCENT:
        finding = "seems to hold counts"
    elif is_new_column and not unit and indicator.unit == Unit.COUNT:
        finding = "may hold percentages or rates"
    elif is_new_column and indicator.unit == Unit.NUMBER and _may_hold_small_counts(extract):
        finding = "may hold counts that are too small to publish"
    else:
        return ""
    return f"“{extract.column}” {finding}, but this indicator’s unit is “{indicator.get_unit_display()}”."


def _could_be_counts(extract: Extract) -> bool:
    return not any(validate_value(observation.value, Unit.COUNT) for observation in extract.observations)


def _may_hold_small_counts(extract: Extract) -> bool:
    unit = guess_unit(extract) or choose_safe_unit(extract)
    return unit == Unit.COUNT and any(is_small(observation.value) for observation in extract.observations)
