"""Prepare Word's tables for mammoth."""

from signpost.tables.html_grid import MAX_SPAN
from signpost.word.elements import Element, find, find_all, get_value, is_on, make, remove_all, replace
from signpost.word.placeholders import Placeholders
from signpost.word.styles import Styles

SHADED = "w:tcPr/w:shd[@w:fill != 'auto' and translate(@w:fill, 'f', 'F') != 'FFFFFF']"
_PLAIN_TEXT = ".//w:r[normalize-space(w:t)][not(w:rPr/w:b)]"


def unwrap_boxes(body: Element, placeholders: Placeholders) -> None:
    """Replace each table of one cell, which is how people draw a box, with a callout."""
    remove_all(body, ".//w:tbl[not(w:tr/w:tc)]")
    for table in find_all(body, ".//w:tbl[count(w:tr/w:tc) = 1]"):
        content = find_all(table, "w:tr/w:tc/*[not(self::w:tcPr)]")
        replace(table, *placeholders.wrap('<div class="callout">', content))


def prepare_tables(body: Element, styles: Styles) -> None:
    """Mark heading rows and fill indented ones. Call this after the runs have their inherited formatting."""
    for table in find_all(body, ".//w:tbl"):
        rows = find_all(table, "w:tr")
        headings = _count_heading_rows(table, rows, styles)
        for number, row in enumerate(rows):
            if skipped := int(get_value(row, "w:trPr/w:gridBefore") or 0):
                row.insert(0, make("tc", make("tcPr", make("gridSpan", val=str(skipped)))))
            remove_all(row, "w:trPr")
            if number < headings:
                row.insert(0, make("trPr", make("tblHeader")))
    if find_all(body, f".//w:gridSpan[not(@w:val >= 1 and @w:val <= {MAX_SPAN})]"):
        raise ValueError("A cell spans an impossible number of columns.")
    # Mammoth's time depends on the number of elements.
    remove_all(body, ".//w:tcPr/*[not(self::w:gridSpan or self::w:vMerge)]")


def _count_heading_rows(table: Element, rows: list[Element], styles: Styles) -> int:
    """Few people mark a heading row, so a first row that is bold or shaded counts too."""
    if len(rows) < 2:
        return 0
    first = rows[0]
    is_styled = is_on(find(table, "w:tblPr/w:tblLook/@w:firstRow")) and styles.get_value(
        get_value(table, "w:tblPr/w:tblStyle"), "w:tblStylePr[@w:type='firstRow']"
    )
    stands_out = not find_all(first, _PLAIN_TEXT) or not find_all(first, f"w:tc[not({SHADED})]")
    is_short = not find_all(first, "w:tc[string-length() > 200]")
    if not (is_on(get_value(first, "w:trPr/w:tblHeader")) or (is_short and (is_styled or stands_out))):
        return 0
    # A merged cell cannot reach from the headings into the body.
    continued = "w:tc/w:tcPr/w:vMerge[not(@w:val='restart')]"
    return next((number for number, row in enumerate(rows) if number and not find_all(row, continued)), 0)
