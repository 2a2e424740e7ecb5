"""Estimate where paragraphs fall, in points from the top left of the text. A Word file does not store its layout."""

import math
import re
from dataclasses import dataclass

from signpost.word.appearance.table_styles import CELLS, ROWS
from signpost.word.elements import Element, find, find_all, is_on, parse_points, w
from signpost.word.styles import Styles

EMUS_PER_POINT = 12_700
# A4, with Word's usual margins.
MARGIN = 72
PAGE_HEIGHT = 842
_TEXT_WIDTH = 451
# As multiples of the font size.
_LINE_HEIGHT = 1.2
_LETTER_WIDTH = 0.48
_OWN_RUNS = "(w:r | */w:r | w:sdt/w:sdtContent/w:r)"


@dataclass(frozen=True, slots=True)
class Box:
    left: float
    top: float
    width: float
    height: float

    def overlaps(self, other: "Box", *, by: float = 3) -> bool:
        across = min(self.left + self.width, other.left + other.width) - max(self.left, other.left)
        down = min(self.top + self.height, other.top + other.height) - max(self.top, other.top)
        return across > by and down > by

    def grow(self, across: float, down: float) -> "Box":
        return Box(self.left - across, self.top - down, self.width + 2 * across, self.height + 2 * down)


@dataclass(frozen=True, slots=True)
class Place:
    """A paragraph's box, and the area of its page inside the margins."""

    box: Box
    page: Box
    has_text: bool


class Layout:
    """The `places` of the paragraphs that are not in text boxes."""

    def __init__(self, root: Element, styles: Styles) -> None:
        self.places: dict[Element, Place] = {}
        self._styles = styles
        self._page_top = 0.0
        self._width = _read_text_width(root)
        self._place_all(root, 0, 0, self._width)

    def _place_all(self, parent: Element, left: float, top: float, width: float) -> float:
        """Place the children one below another, and return where they end."""
        for child in parent:
            if child.tag == w("p"):
                top = self._place_paragraph(child, left, top, width)
            elif child.tag == w("tbl"):
                for row in find_all(child, ROWS):
                    top = self._place_row(row, left, top, width)
            else:
                top = self._place_all(child, left, top, width)
        return top

    def _place_row(self, row: Element, left: float, top: float, width: float) -> float:
        bottom = top + parse_points(find(row, "w:trPr/w:trHeight/@w:val"))
        cells = find_all(row, CELLS)
        for cell in cells:
            cell_width = parse_points(find(cell, "w:tcPr/w:tcW[@w:type='dxa']/@w:w")) or width / len(cells)
            bottom = max(bottom, self._place_all(cell, left, top, cell_width))
            left += cell_width
        return bottom

    def _place_paragraph(self, paragraph: Element, left: float, top: float, width: float) -> float:
        if find_all(paragraph, "w:r/w:lastRenderedPageBreak") or top > self._page_top + PAGE_HEIGHT:
            self._page_top = top
        text = "".join(find_all(paragraph, f"{_OWN_RUNS}/w:t/text()"))
        height = max(self._measure_text(paragraph, text, width), _measure_pictures(paragraph, width))
        height += parse_points(self._get_setting(paragraph, "w:pPr/w:spacing/@w:before"))
        page = Box(0, self._page_top, self._width, PAGE_HEIGHT - 2 * MARGIN)
        self.places[paragraph] = Place(Box(left, top, width, height), page, has_text=bool(text.strip()))
        if find_all(paragraph, "w:r/w:br[@w:type='page'] | w:pPr/w:sectPr[not(w:type/@w:val='continuous')]"):
            self._page_top = top + height + PAGE_HEIGHT
            return self._page_top
        return top + height + self._measure_space_after(paragraph)

    def _measure_space_after(self, paragraph: Element) -> float:
        following = paragraph.getnext()
        is_same_style = following is not None and self._styles.get_id(following) == self._styles.get_id(paragraph)
        if is_same_style and is_on(self._styles.get_paragraph_value(paragraph, "w:pPr/w:contextualSpacing")):
            return 0  # as between the items of a list
        return parse_points(self._get_setting(paragraph, "w:pPr/w:spacing/@w:after"))

    def _measure_text(self, paragraph: Element, text: str, width: float) -> float:
        half_points = find(paragraph, "w:r/w:rPr/w:sz/@w:val") or self._get_setting(paragraph, "w:rPr/w:sz/@w:val")
        size = parse_points(half_points, per_point=2) or 11
        lines = math.ceil(len(text) * size * _LETTER_WIDTH / max(width, 1)) or 1
        lines += len(find_all(paragraph, "w:r/w:br"))
        spacing = parse_points(self._get_setting(paragraph, "w:pPr/w:spacing/@w:line")) / 12 or 1
        return lines * size * _LINE_HEIGHT * spacing

    def _get_setting(self, paragraph: Element, path: str) -> str | None:
        inherited = self._styles.get_element(self._styles.get_id(paragraph), path)
        table_style = find(paragraph, "ancestor::w:tbl[1]/w:tblPr/w:tblStyle/@w:val")
        from_table = self._styles.get_element(table_style, path)
        return find(paragraph, path) or inherited or from_table or self._styles.get_default(path)


def read_css(shape: Element) -> dict[str, str]:
    """Return the style of a shape in Word's older format, VML."""
    return dict(re.findall(r"([\w-]{1,50}): ?([^;]*)", shape.get("style", "")))


def _read_text_width(root: Element) -> float:
    paper = parse_points(find(root, "w:sectPr/w:pgSz/@w:w"))
    margins = find_all(root, "w:sectPr/w:pgMar/@w:left | w:sectPr/w:pgMar/@w:right")
    return paper - sum(map(parse_points, margins)) if paper else _TEXT_WIDTH


def _measure_pictures(paragraph: Element, width: float) -> float:
    """Return the height of the pictures that are in line with the text."""
    heights = [0.0]
    total_width = 0.0
    for extent in find_all(paragraph, f"{_OWN_RUNS}/w:drawing/wp:inline/wp:extent"):
        heights.append(parse_points(extent.get("cy"), per_point=EMUS_PER_POINT))
        total_width += parse_points(extent.get("cx"), per_point=EMUS_PER_POINT)
    for shape in find_all(paragraph, f"{_OWN_RUNS}/w:pict/v:*[not(contains(@style, 'absolute'))]"):
        heights.append(parse_points(read_css(shape).get("height")))
    return sum(heights) if total_width > width else max(heights)
