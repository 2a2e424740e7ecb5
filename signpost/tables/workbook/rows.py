"""Open the sheets of a workbook, and stream their rows as text."""

import tempfile
import warnings
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache, cached_property
from itertools import islice, repeat
from typing import IO, Any

from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError
from signpost.tables.headings import MAX_ROWS_BEFORE_HEADINGS, count_expected

from .cell_text import format_cell
from .crossed_out import RUN_END, split_crossed_out
from .layout import Layout, read_layout
from .links import read_link_formula
from .trim import trim_workbook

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
