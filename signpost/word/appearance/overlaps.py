"""Work out what is drawn over, or behind, a document's pictures and text."""

import re
from collections.abc import Iterator

from signpost.colours import WHITE
from signpost.inputs.limits import LimitError
from signpost.word.appearance.layout import Box, Layout
from signpost.word.appearance.palette import Palette, is_black
from signpost.word.appearance.shapes import BEHIND_TEXT, IN_FRONT, IN_LINE, Shape, list_shapes
from signpost.word.elements import Element, find_all
from signpost.word.styles import Styles

# These point at part of a picture, and are not there to hide it.
_POINTER = re.compile("arrow|line|connector|callout|brace|bracket", re.IGNORECASE)
# In points: how far out an estimate may be, from a nearby paragraph and from the top of the page.
_NEARBY_ERROR = 20
_PAGE_ERROR = 150
# Anything thinner is a rule.
_MIN_BAR_HEIGHT = 6
# Anything narrower is a traffic light or a margin rule, unless it is a black or blank strip.
_MIN_BOX_WIDTH = 25
_MAX_COMPARISONS = 5_000_000


class Overlaps:
    def __init__(self, root: Element, styles: Styles, palette: Palette) -> None:
        self._places = {}
        self.shapes: dict[Element, Shape] = {}
        if find_all(root, ".//w:drawing | .//w:pict"):
            layout = Layout(root, styles)
            self._places = layout.places
            self.shapes = {shape.element: shape for shape in list_shapes(layout, palette)}
        if len(self.shapes) * (len(self.shapes) + len(self._places)) > _MAX_COMPARISONS:
            raise LimitError("has too many pictures and shapes", code="too_many_pictures")

    def find_covered_pictures(self) -> Iterator[Element]:
        shapes = list(self.shapes.values())
        for position, lower in enumerate(shapes, 1):
            if lower.picture is not None and any(self._covers(upper, lower) for upper in shapes[position:]):
                yield lower.picture

    def find_covered_paragraphs(self) -> Iterator[Element]:
        """Yield the paragraphs under a filled box. Only Word can tell which of their words it covers."""
        for bar in filter(_is_bar, self.shapes.values()):
            for paragraph, place in self._places.items():
                is_anchor = paragraph is bar.frame.paragraph
                error = _PAGE_ERROR if is_anchor and bar.frame.is_fixed_on_page else 0
                if place.has_text and bar.box.overlaps(place.box.grow(0, error)):
                    yield paragraph
            for shape in self.shapes.values():
                if shape is bar:
                    break
                if shape.has_text and bar.box.overlaps(shape.box):
                    yield from find_all(shape.element, ".//w:p")

    def has_backdrop(self, element: Element) -> bool:
        """Return whether a picture or a coloured shape may be behind a paragraph of the main text."""
        if element not in self._places:
            return False
        for shape in self.shapes.values():
            is_behind = shape.frame.layer == BEHIND_TEXT and not shape.frame.displaces_text
            is_coloured = shape.picture is not None or (shape.is_filled and shape.colour != WHITE)
            error = _PAGE_ERROR if shape.frame.is_fixed_on_page else _NEARBY_ERROR
            if is_behind and is_coloured and shape.box.overlaps(self._places[element].box.grow(0, error)):
                return True
        return False

    def _covers(self, upper: Shape, lower: Shape) -> bool:
        is_wallpaper = lower.frame.layer == BEHIND_TEXT and not lower.frame.displaces_text
        if is_wallpaper and (upper.has_text or upper.picture is not None):
            return False
        area = self._get_exposed_area(upper, lower)
        if area is None:
            return False
        if upper.picture is not None:
            return _is_sticker(upper.box, lower.box)
        return upper.is_opaque and not _POINTER.search(upper.geometry) and upper.box.overlaps(area)

    def _get_exposed_area(self, upper: Shape, lower: Shape) -> Box | None:
        """Return where the lower shape may be, or None if Word keeps the two apart."""
        if upper.frame is lower.frame:
            return lower.box
        area = lower.box
        if lower.frame.layer == IN_LINE:
            if upper.frame.displaces_text:
                return None
            # Text, indents and alignment can move a picture anywhere in its paragraph.
            line = self._places[lower.frame.paragraph].box
            is_moved = find_all(lower.frame.paragraph, "w:pPr/*[not(self::w:rPr)] | w:r/w:t | w:r/w:tab")
            if is_moved or len(find_all(lower.frame.paragraph, "w:r/w:drawing/wp:inline")) > 1:
                area = Box(line.left, line.top, max(line.width, area.width), line.height)
        if upper.has_text:
            return area
        if upper.frame.is_fixed_on_page != lower.frame.is_fixed_on_page:
            return area.grow(0, _PAGE_ERROR)
        return area if upper.frame.paragraph is lower.frame.paragraph else area.grow(0, _NEARBY_ERROR)


def _is_sticker(upper: Box, lower: Box) -> bool:
    """Return whether a small picture is on a larger one, as over a face, and does not just overlap its edge."""
    is_small = upper.width * upper.height * 4 < lower.width * lower.height
    return is_small and upper.overlaps(lower, by=0.9 * min(upper.width, upper.height))


def _is_bar(shape: Shape) -> bool:
    if shape.frame.layer != IN_FRONT or shape.frame.displaces_text or not shape.is_opaque:
        return False
    if shape.box.height < _MIN_BAR_HEIGHT or _POINTER.search(shape.geometry):
        return False
    is_dark = shape.colour is not None and is_black(shape.colour)
    if shape.has_text:
        return is_dark  # labelled "Redacted", for example
    if shape.colour == WHITE and shape.outline not in (None, WHITE):
        return False  # a box to fill in
    if shape.box.width >= _MIN_BOX_WIDTH:
        return True
    return (is_dark or shape.colour == WHITE) and shape.box.width > shape.box.height
