"""Find the shading and font colour of table cells, which depend on their position (ECMA-376 part 1, 17.7.6)."""

from dataclasses import dataclass

from signpost.word.elements import Element, find, find_all, get_first, get_value, is_on, make
from signpost.word.styles import Styles

ROWS = "w:tr | w:sdt/w:sdtContent/w:tr"
CELLS = "w:tc | w:sdt/w:sdtContent/w:tc"
# The Table Style Options. Word 2007 stores them only as bits.
_OPTIONS = {
    "firstRow": 0x20,
    "lastRow": 0x40,
    "firstColumn": 0x80,
    "lastColumn": 0x100,
    "noHBand": 0x200,
    "noVBand": 0x400,
}
_CORNERS = {
    ("firstRow", "firstCol"): "nwCell",
    ("firstRow", "lastCol"): "neCell",
    ("lastRow", "firstCol"): "swCell",
    ("lastRow", "lastCol"): "seCell",
}


@dataclass(frozen=True, slots=True)
class CellLook:
    shading: Element | None
    font_colour: Element | None


def read_cell_looks(table: Element, styles: Styles) -> dict[Element, CellLook]:
    style = get_value(table, "w:tblPr/w:tblStyle")
    options = _read_options(table)
    table_shading = find(table, "w:tblPr/w:shd")
    looks = {}
    rows = find_all(table, ROWS)
    for y, row in enumerate(rows):
        cells = find_all(row, CELLS)
        is_heading = is_on(get_value(row, "w:trPr/w:tblHeader"))
        for x, cell in enumerate(cells):
            regions = _list_regions(options, x, 0 if is_heading else y, len(cells), len(rows))
            paths = [f"w:tblStylePr[@w:type='{region}']" for region in regions] + ["."]
            shading = get_first(
                find(cell, "w:tcPr/w:shd"),
                *(styles.get_element(style, f"{path}/w:tcPr/w:shd") for path in paths),
                table_shading,
                styles.get_element(style, "w:tblPr/w:shd"),
            )
            font_colour = get_first(*(styles.get_element(style, f"{path}/w:rPr/w:color") for path in paths))
            if regions and regions[0] in _CORNERS.values():
                # Programs disagree on whether the row or the column wins, and no style means to hide its corner.
                font_colour = make("color", val="auto")
            looks[cell] = CellLook(shading, font_colour)
    return looks


def _read_options(table: Element) -> set[str]:
    bits = int(find(table, "w:tblPr/w:tblLook/@w:val") or "04A0", 16)
    options = set()
    for name, bit in _OPTIONS.items():
        if is_on(find(table, f"w:tblPr/w:tblLook/@w:{name}") or str(bits & bit)):
            options.add(name)
    return options


def _list_regions(options: set[str], x: int, y: int, width: int, height: int) -> list[str]:
    """Return the parts of a table style that apply to a cell, strongest first."""
    row_band = (y - ("firstRow" in options)) % 2 + 1
    column_band = (x - ("firstColumn" in options)) % 2 + 1
    is_first_row = "firstRow" in options and y == 0
    applies = {
        "firstRow": is_first_row,
        "lastRow": "lastRow" in options and y == height - 1,
        "firstCol": "firstColumn" in options and x == 0,
        "lastCol": "lastColumn" in options and x == width - 1,
        f"band{row_band}Horz": "noHBand" not in options and not is_first_row,
        f"band{column_band}Vert": "noVBand" not in options,
    }
    corners = [corner for (row, column), corner in _CORNERS.items() if applies[row] and applies[column]]
    return corners + [region for region in applies if applies[region]]
