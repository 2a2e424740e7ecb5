"""Open the sheets of a workbook, and stream their rows as text that says no more and no less than each cell shows."""

import re
import tempfile
import warnings
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import cache, cached_property
from itertools import islice, repeat
from typing import IO, Any

from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError
from signpost.tables.headings import MAX_ROWS_BEFORE_HEADINGS, count_expected

from .crossed_out import RUN_END, split_crossed_out
from .layout import Layout, read_layout
from .links import read_link_formula
from .trim import trim_workbook

# Colours, locales and quoted text. "[h]" is a number of hours.
FORMAT_LITERAL = re.compile(r'\[(?!h+]).*?]|".*?"|\\.|;.*')
# This format follows the computer's settings, so in the UK it shows no AM or PM even if it has them.
SYSTEM_TIME = ("[$-f400]", "[$-x-systime]")
FIXED_DECIMALS = re.compile(r"0\.(0+)")
# In `0.0,,"m"`, each comma divides the number by 1,000, and the letter is only text.
SCALE = re.compile(r'[0#](?P<commas>,*)[\\" ]*(?P<suffix>k|thousand|m|million|bn|billion)(?![a-z])', re.IGNORECASE)
POWERS_OF_1000 = {"k": 1, "thousand": 1, "m": 2, "million": 2, "bn": 3, "billion": 3}
# A cell shown as "Mar-28" is stored as 1 March, but nobody chose that day.
PARTIAL_DATES = {"my": "%B %Y", "y": "%Y", "m": "%B"}
MAX_EXCEL_ROWS = 1_048_576


@dataclass
class Worksheet:
    """`source` is openpyxl's sheet of values. openpyxl reads values or formulas, so those need a second workbook."""

    source: Any
    load_formulas: Callable[[], Any]

    @property
    def name(self) -> str:
        return self.source.title

    @property
    def is_hidden(self) -> bool:
        return self.source.sheet_state != "visible"

    @cached_property
    def layout(self) -> Layout:
        with report_damage():
            return read_layout(self.source)

    def read_rows(self) -> Iterator[tuple[int, list[str], tuple[Any, ...]]]:
        """Yield the number, text and openpyxl cells of each row with content.

        Adds formulas' links and crossed-out cells to `layout`.
        """
        with report_damage():
            formulas = self.load_formulas()[self.name].values if self.layout.has_link_formulas else repeat(())
            for line, (cells, row_formulas) in enumerate(zip(self.source.rows, formulas, strict=False), start=1):
                if line > MAX_EXCEL_ROWS:
                    raise LimitError(f"has more than {MAX_EXCEL_ROWS:,} rows", code="too_many_rows")
                if cells and (texts := self._read_row(line, cells, row_formulas)):
                    yield line, texts, cells[: limits.MAX_CSV_COLUMNS]

    def _read_row(self, line: int, cells: tuple[Any, ...], formulas: tuple[Any, ...]) -> list[str]:
        texts = list(map(format_cell, cells))
        self._read_crossing_out(line, cells, texts)
        for column, formula in enumerate(formulas):
            if isinstance(formula, str) and formula.startswith("="):
                link, label = read_link_formula(formula, line, texts)
                if link:
                    self.layout.links[line, column] = link
                # A workbook that a program wrote has no result for a formula, or has 0.
                if texts[column] in ("", "0") and formula.upper().startswith("=HYPERLINK("):
                    texts[column] = label or link
        while texts and not texts[-1].strip():
            texts.pop()
        if len(texts) > limits.MAX_CSV_COLUMNS:
            raise LimitError(f"has more than {limits.MAX_CSV_COLUMNS} columns in row {line}", code="too_many_columns")
        return texts

    @cached_property
    def _has_crossed_out_font(self) -> bool:
        """Saves looking up every cell's font. openpyxl has no public list of them."""
        return any(font.strike for font in self.source.parent._fonts)

    def _read_crossing_out(self, line: int, cells: tuple[Any, ...], texts: list[str]) -> None:
        """Remove crossed-out words. A cell with no others keeps its text, so that its row can be identified."""
        for column, text in enumerate(texts):
            is_crossed_out = bool(text and self._has_crossed_out_font and cells[column].font.strike)
            if not is_crossed_out and RUN_END not in text:
                continue
            remaining, removed = split_crossed_out(text, is_cell_crossed_out=is_crossed_out)
            texts[column] = remaining or removed
            if removed and remaining:
                self.layout.partly_crossed_out.add((line, column))
            elif removed:
                self.layout.crossed_out.add((line, column))


@contextmanager
def open_sheets(file: IO[bytes]) -> Iterator[list[Worksheet]]:
    """Open the sheets for streaming. Raises UnreadableInputError or LimitError, then or while they are read."""
    with tempfile.TemporaryFile() as trimmed:
        with report_damage():
            trim_workbook(file, trimmed)
            workbook = _load(trimmed, data_only=True)
        load_formulas = cache(lambda: _load(trimmed, data_only=False))
        yield [Worksheet(sheet, load_formulas) for sheet in workbook.worksheets]


def choose_sheet(sheets: list[Worksheet], expected: Collection[str]) -> tuple[Worksheet, list[str]]:
    """Return the visible sheet with the most expected headings, or else the first, and the names of the others.

    An empty sheet is not named. Nor is a hidden one, such as a list of choices, unless it matches as well.
    """
    scores = {}
    for sheet in sheets:
        if rows := list(islice(sheet.read_rows(), MAX_ROWS_BEFORE_HEADINGS)):
            scores[sheet.name] = max(count_expected(texts, expected) for _, texts, _ in rows)
    visible = {sheet.name: sheet for sheet in sheets if sheet.name in scores and not sheet.is_hidden}
    if not visible:
        raise UnreadableInputError("The file is empty, or its sheets are hidden.", code="empty")
    top = max(scores[name] for name in visible)
    best = [name for name in visible if scores[name] == top]
    if len(best) > 1 and top:
        names = ", ".join(f"“{name}”" for name in best)
        raise UnreadableInputError(
            f"The workbook has more than one sheet with these columns: {names}. Save each as a separate file.",
            code="ambiguous_sheet",
        )
    return visible[best[0]], [name for name in scores if name != best[0] and (name in visible or scores[name] >= top)]


def _load(file: IO[bytes], *, data_only: bool) -> Any:
    from openpyxl import load_workbook  # noqa: PLC0415 (slow to import)

    with warnings.catch_warnings():
        # openpyxl warns about styles and extensions that it would lose on saving.
        warnings.simplefilter("ignore", UserWarning)
        workbook = load_workbook(file, read_only=True, data_only=data_only, keep_links=False)
    for sheet in workbook.worksheets:
        # Some programs record the wrong size for a sheet, which would cut rows off.
        sheet.reset_dimensions()
    return workbook


@contextmanager
def report_damage() -> Iterator[None]:
    try:
        yield
    except (LimitError, UnreadableInputError):
        raise
    except Exception as error:  # openpyxl has no exception class of its own for a damaged file.
        raise UnreadableInputError(
            "The file is damaged or is not an Excel workbook. Save it as .xlsx or “CSV UTF-8” and try again.",
            code="damaged_workbook",
        ) from error


def format_cell(cell: Any) -> str:
    """Return a date as "2025-03-13", and a number shown as a percentage as "61.8%" instead of 0.618."""
    value = cell.value
    if value is None:
        return ""
    if isinstance(value, timedelta) and value.days == 0:
        value = (datetime.combine(date.min, time.min) + value).time()
    if isinstance(value, time) and value.microsecond:
        value = _round_to_second(datetime.combine(date.min, value)).time()
    if isinstance(value, datetime) and value.microsecond:
        value = _round_to_second(value)
    if isinstance(value, date | time):
        return _format_moment(value, cell.number_format.lower())
    if isinstance(value, int | float) and not isinstance(value, bool):
        return _format_number(value, cell.number_format)
    # openpyxl leaves Excel's escape for a carriage return in the text.
    return str(value).replace("_x000D_", "")


def _round_to_second(value: datetime) -> datetime:
    """A Strict workbook can store 10:00 as 09:59:59.999."""
    return (value + timedelta(milliseconds=500)).replace(microsecond=0)


def _format_moment(value: date | time, number_format: str) -> str:
    codes = "h:mm" if number_format.startswith(SYSTEM_TIME) else FORMAT_LITERAL.sub("", number_format)
    parts = "".join(part for part in "dmyh" if part in codes)
    if isinstance(value, time):
        return _format_time(value, codes)
    if isinstance(value, datetime) and parts in ("h", "mh"):
        return _format_time(value.time(), codes)
    if parts in PARTIAL_DATES:
        return value.strftime(PARTIAL_DATES[parts])
    return f"{value:%A}" if codes in ("ddd", "dddd") else str(value).removesuffix(" 00:00:00")


def _format_time(value: time, codes: str) -> str:
    """Return "2:30", "02:30" or "2:30am". The first may mean the afternoon, which is for the importer to judge."""
    minutes = f"{value:%M:%S}" if value.second and "s" in codes else f"{value:%M}"
    if "am/pm" in codes or "a/p" in codes:
        return f"{value.hour % 12 or 12}:{minutes}{'am' if value.hour < 12 else 'pm'}"
    return f"{value:%H}:{minutes}" if "hh" in codes or not value.hour else f"{value.hour}:{minutes}"


def _format_number(value: float, number_format: str) -> str:
    if scale := SCALE.search(number_format):
        power = len(scale["commas"])
        is_stored_in_full = power == POWERS_OF_1000[scale["suffix"].lower()]
        if not is_stored_in_full:
            return f"{value / 1000**power:.15g}{scale['suffix']}"
    # Minute 4.10 is stored as 4.1, and only its format shows the zero.
    if (decimals := FIXED_DECIMALS.fullmatch(number_format)) and value % 1:
        shown = f"{value:.{len(decimals[1])}f}"
        if float(shown) == value:
            return shown
    # Excel works to 15 significant digits.
    return f"{value * 100:.15g}%" if "%" in FORMAT_LITERAL.sub("", number_format) else f"{value:.15g}"
