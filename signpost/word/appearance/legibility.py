"""Decide whether text can be read against what is behind it."""

from dataclasses import dataclass
from enum import Enum, auto
from functools import lru_cache

from PIL import ImageColor

from signpost.colours import BLACK, WHITE, contrast_ratio
from signpost.word.appearance.overlaps import Overlaps
from signpost.word.appearance.palette import Palette, is_black, is_dark, parse_highlight
from signpost.word.appearance.table_styles import CellLook, read_cell_looks
from signpost.word.elements import Element, find, find_all, get_first, w
from signpost.word.styles import Styles

# Grey text or a blue link still shows faintly under a black highlighter, but it was meant to be hidden.
_MIN_CONTRAST_ON_BAR = 4.5
_MIN_CONTRAST_ON_DARK = 1.5
_MIN_CONTRAST = 1.25
# Colours that are equally bright, such as red and green, can be told apart if one channel differs by this much.
_DISTINCT_CHANNEL = 150
_FONT_COLOUR = "w:rPr/w:color"


class Look(Enum):
    READABLE = auto()
    # Under a highlighter or shading of its own.
    BARRED = auto()
    ON_DARK = auto()
    ON_LIGHT = auto()


@dataclass(frozen=True, slots=True)
class Page:
    """A document's colours. `has_cover_art` means that a header puts a large picture or shape behind the text."""

    palette: Palette
    colour: str = WHITE
    has_cover_art: bool = False


class Legibility:
    def __init__(self, root: Element, styles: Styles, page: Page, overlaps: Overlaps) -> None:
        self._styles = styles
        self._page = page
        self._palette = page.palette
        self._overlaps = overlaps
        self._cells: dict[Element, CellLook] = {}
        for table in root.iter(w("tbl")):
            self._cells |= read_cell_looks(table, styles)
        self._cover = _list_first_page(root) if page.has_cover_art else set()

    def judge(self, paragraph: Element, runs: list[Element]) -> list[Look]:
        """Return the look of each of a paragraph's runs."""
        background = self._get_background(paragraph)
        style = self._styles.get_id(paragraph)
        inherited = self._get_font_colour(paragraph, style)
        return [self._judge_run(run, style, inherited, background) for run in runs]

    def _judge_run(self, run: Element, style: str | None, inherited: Element | None, background: str | None) -> Look:
        own = self._styles.get_run_element(run, None, _FONT_COLOUR)
        colour = self._palette.read_font(get_first(own, inherited))
        shading = self._palette.read_shading(self._styles.get_run_element(run, style, "w:rPr/w:shd"))
        highlight = parse_highlight(self._styles.get_run_element(run, style, "w:rPr/w:highlight/@w:val"))
        if colour is None:
            # Word turns automatic text white on dark shading, but takes no account of a highlighter.
            if highlight is None:
                return Look.READABLE
            colour = WHITE if is_dark(shading or background or WHITE) else BLACK
        return _compare(colour, highlight or shading, background)

    def _get_font_colour(self, paragraph: Element, style: str | None) -> Element | None:
        from_style = self._styles.get_element(style, _FONT_COLOUR)
        cell = self._cells.get(next(paragraph.iterancestors(w("tc"), w("txbxContent")), None))
        from_table = cell.font_colour if cell else None
        if not find_all(paragraph, "w:pPr/w:pStyle"):
            from_style = get_first(from_table, from_style)
        if find_all(paragraph, "ancestor::w:txbxContent/../../*/a:fontRef/*"):  # the shape has its own default
            return get_first(from_style, from_table)
        return get_first(from_style, from_table, self._styles.get_default(_FONT_COLOUR))

    def _get_background(self, paragraph: Element) -> str | None:
        """Return the colour behind a paragraph, or None if it may be a picture or a mixture."""
        inherited = self._styles.get_element(self._styles.get_id(paragraph), "w:pPr/w:shd")
        if colour := self._palette.read_shading(get_first(find(paragraph, "w:pPr/w:shd"), inherited)):
            return colour
        for ancestor in paragraph.iterancestors():
            if ancestor in self._overlaps.shapes:
                return self._overlaps.shapes[ancestor].colour
            if ancestor in self._cells and (colour := self._palette.read_shading(self._cells[ancestor].shading)):
                return colour
        if paragraph in self._cover or self._overlaps.has_backdrop(paragraph):
            return None
        return self._page.colour


def _list_first_page(root: Element) -> set[Element]:
    paragraphs = set()
    for paragraph in root.iter(w("p")):
        paragraphs.add(paragraph)
        if find_all(paragraph, "w:r/w:lastRenderedPageBreak | w:r/w:br[@w:type='page'] | w:pPr/w:sectPr"):
            break
    return paragraphs


@lru_cache(maxsize=256)
def _compare(colour: str, bar: str | None, background: str | None) -> Look:
    behind = bar or background
    if behind is None:
        return Look.READABLE
    contrast = contrast_ratio(colour, behind)
    if bar and is_black(bar) and contrast < _MIN_CONTRAST_ON_BAR:
        return Look.BARRED
    channels = zip(ImageColor.getrgb(colour), ImageColor.getrgb(behind), strict=True)
    is_distinct = any(abs(one - other) >= _DISTINCT_CHANNEL for one, other in channels)
    minimum = _MIN_CONTRAST_ON_DARK if is_dark(behind) else _MIN_CONTRAST
    if is_distinct or contrast >= minimum:
        return Look.READABLE
    if bar and bar != background:
        return Look.BARRED
    return Look.ON_DARK if is_dark(behind) else Look.ON_LIGHT
