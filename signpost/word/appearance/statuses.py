"""Put into words the colours that a table uses for a status, such as red, amber and green."""

import re
from collections import defaultdict
from dataclasses import dataclass

from signpost.colours import WHITE
from signpost.tables.workbook.fills import name_hue
from signpost.word.appearance.palette import Palette, is_black
from signpost.word.elements import Element, find, find_all, get_text, get_value, make, make_text
from signpost.word.notices import Notices

_STATUSES = {"red", "amber", "green"}
_NAMES_A_COLOUR = re.compile(r"\b(?:red|amber|yellow|orange|green|blue|purple|grey)\b|^[ragb]$", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class _Cell:
    element: Element
    text: str
    colour: str


def name_statuses(body: Element, palette: Palette, notices: Notices) -> None:
    for table in find_all(body, ".//w:tbl[w:tr/w:tc[2]]"):
        title = " ".join(map(get_text, find_all(table, "w:tr[1]/w:tc")))
        columns = _read_columns(table, palette)
        for cells in columns:
            for cell in _find_statuses(cells):
                _write_colour(cell)
                notices.add("status_colour", title)
        if _has_unnamed_statuses(table, palette):
            notices.add("table_colour", title)


def _read_columns(table: Element, palette: Palette) -> list[list[_Cell]]:
    """Return the cells by column, without spacer rows or the bands of colour across headings and stripes."""
    columns = defaultdict(list)
    for number, row in enumerate(find_all(table, "w:tr")):
        cells = [_read_cell(cell, palette) for cell in find_all(row, "w:tc")]
        colours = {cell.colour for cell in cells}
        is_band = len(colours) == 1 and all(colours)
        if is_band or not get_text(row):
            continue
        column = int(get_value(row, "w:trPr/w:gridBefore") or 0)
        for cell in cells:
            is_heading = number == 0 and len(cell.text) > 1
            is_continued = find_all(cell.element, "w:tcPr/w:vMerge[not(@w:val='restart')]")
            has_picture = find_all(cell.element, ".//a:blip | .//v:imagedata")
            if not (is_heading or is_continued or has_picture):
                columns[column].append(cell)
            column += int(get_value(cell.element, "w:tcPr/w:gridSpan") or 1)
    return list(columns.values())


def _read_cell(cell: Element, palette: Palette) -> _Cell:
    text = get_text(cell)
    candidates = [palette.read_shading(find(cell, path)) for path in ("w:p/w:pPr/w:shd", "w:tcPr/w:shd")]
    if len(text) <= 1 and not text.isdigit():  # a traffic light, which is typed or drawn
        candidates.insert(0, palette.read_font(find(cell, "w:p/w:r[normalize-space(w:t) or w:sym]/w:rPr/w:color")))
        candidates.insert(0, palette.read_drawing(find(cell, ".//*[a:prstGeom]/a:solidFill/*")))
    for colour in candidates:
        if colour and colour != WHITE and not is_black(colour):
            return _Cell(cell, text, _name_colour(colour))
    return _Cell(cell, text, "")


def _name_colour(colour: str) -> str:
    return name_hue(bytes.fromhex(colour[1:])) or "grey"


def _find_statuses(column: list[_Cell]) -> list[_Cell]:
    """Return the cells whose colour says something that their text does not."""
    shaded = [cell for cell in column if cell.colour]
    colours = {cell.colour for cell in shaded}
    if len(colours & _STATUSES) > 1:
        return [cell for cell in shaded if not _NAMES_A_COLOUR.search(cell.text) and not _has_words(cell)]
    # A colour that is also behind text is part of the table's design.
    design = {cell.colour for cell in shaded if len(cell.text) > 1 or cell.text.isalnum()}
    # Grey alone means "not applicable", unless it is all that tells two empty cells apart, as in a timeline.
    has_blank = any(not cell.text and not cell.colour for cell in column)
    if colours == {"grey"} and not has_blank:
        design.add("grey")
    return [cell for cell in shaded if cell.colour not in design]


def _has_words(cell: _Cell) -> bool:
    return sum(map(str.isalpha, cell.text)) > 1


def _has_unnamed_statuses(table: Element, palette: Palette) -> bool:
    cells = [_read_cell(cell, palette) for cell in find_all(table, "w:tr[position() > 1]/w:tc[.//w:shd]")]
    colours = {cell.colour for cell in cells if not _NAMES_A_COLOUR.search(cell.text)}
    return len(colours & _STATUSES) > 1


def _write_colour(cell: _Cell) -> None:
    name = cell.colour.capitalize()
    for paragraph in find_all(cell.element, "w:p[last()]"):
        paragraph.append(make("r", make_text(f" ({name})" if cell.text else name)))
