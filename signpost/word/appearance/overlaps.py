"""Work out what is drawn over, or behind, a document's pictures and text, in DrawingML or Word's older format, VML."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from signpost.colours import BLACK, WHITE
from signpost.inputs.limits import LimitError
from signpost.word.appearance.layout import EMUS_PER_POINT, MARGIN, Box, Layout, Place, read_css
from signpost.word.appearance.palette import Palette, is_black, parse_colour, parse_fraction
from signpost.word.elements import Element, find, find_all, is_on, parse_points
from signpost.word.styles import Styles

BEHIND_TEXT = -1
IN_LINE = 0
IN_FRONT = 1
_MIN_OPACITY = 0.8
_VML_SHAPES = "v:group | v:rect | v:roundrect | v:oval | v:image | v:shape[not(v:textpath)]"
_VML_OFF = ("f", "false")
_GROUPS = "*[local-name()='wgp' or local-name()='grpSp' or local-name()='wpc']"
# The namespace depends on the kind of shape.
_PROPERTIES = "*[local-name()='spPr' or local-name()='grpSpPr']"
_ALIGNMENTS = {"center": 0.5, "right": 1, "bottom": 1}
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


@dataclass(frozen=True, slots=True)
class Frame:
    """A drawing, which holds one shape or a group."""

    paragraph: Element
    box: Box
    layer: int = IN_LINE
    z_index: float = 0
    displaces_text: bool = True
    is_fixed_on_page: bool = False


@dataclass(frozen=True, slots=True)
class Shape:
    element: Element
    frame: Frame
    box: Box
    # Its `a:blip` or `v:imagedata`.
    picture: Element | None
    geometry: str
    has_text: bool
    is_filled: bool
    is_opaque: bool
    # None unless the fill is one plain colour.
    colour: str | None
    outline: str | None


def _list_shapes(layout: Layout, palette: Palette) -> list[Shape]:
    """Return the shapes from back to front."""
    shapes: list[Shape] = []
    for paragraph, place in layout.places.items():
        frames: dict[Element, Frame] = {}
        for drawing in find_all(paragraph, ".//w:drawing/*"):
            # A picture in a text box is wherever the box is.
            outer = frames.get(find(drawing, "ancestor::wp:anchor"))
            frame = frames[drawing] = outer or _read_frame(drawing, paragraph, place)
            for element in find_all(drawing, "a:graphic/a:graphicData/*"):
                shapes += _read_shapes(element, frame, frame.box, palette)
        for drawing in find_all(paragraph, ".//w:pict"):
            for element in find_all(drawing, _VML_SHAPES):
                frame = _read_vml_frame(element, paragraph, place)
                shapes += _read_vml_shapes(element, frame, frame.box)
    return sorted(shapes, key=lambda shape: (shape.frame.layer, shape.frame.z_index))


def _measure(element: Element, path: str) -> float:
    return parse_points(find(element, path), per_point=EMUS_PER_POINT)


def _get_origin(relative_to: str | None, place: Place) -> Box:
    if relative_to in ("page", "leftMargin", "topMargin"):
        return place.page.grow(MARGIN, MARGIN)
    return place.page if relative_to == "margin" else place.box


def _read_frame(drawing: Element, paragraph: Element, place: Place) -> Frame:
    width = _measure(drawing, "wp:extent/@cx")
    height = _measure(drawing, "wp:extent/@cy")
    across = _get_origin(find(drawing, "wp:positionH/@relativeFrom"), place)
    down = _get_origin(find(drawing, "wp:positionV/@relativeFrom"), place)
    left = across.left + _measure(drawing, "wp:positionH/wp:posOffset/text()")
    left += (across.width - width) * _ALIGNMENTS.get(find(drawing, "wp:positionH/wp:align/text()"), 0)
    top = down.top + _measure(drawing, "wp:positionV/wp:posOffset/text()")
    top += (down.height - height) * _ALIGNMENTS.get(find(drawing, "wp:positionV/wp:align/text()"), 0)
    box = Box(left, top, width, height)
    if find_all(drawing, "self::wp:inline"):
        return Frame(paragraph, box)
    return Frame(
        paragraph,
        box,
        layer=BEHIND_TEXT if is_on(drawing.get("behindDoc")) else IN_FRONT,
        z_index=int(drawing.get("relativeHeight", 0)),
        displaces_text=not find_all(drawing, "wp:wrapNone"),
        is_fixed_on_page=down is not place.box,
    )


def _read_shapes(element: Element, frame: Frame, box: Box, palette: Palette) -> Iterator[Shape]:
    if find_all(element, f"self::{_GROUPS}"):
        grid = _read_box(element, "chOff", "chExt")
        for member in find_all(element, f"*[{_PROPERTIES}]"):
            yield from _read_shapes(member, frame, _fit(_read_box(member, "off", "ext"), grid, box), palette)
        return
    fill = find(element, f"{_PROPERTIES}/a:*[contains(local-name(), 'Fill')]")
    if fill is None:
        fill = find(element, "*/a:fillRef[@idx != 0]")
    is_filled = fill is not None and not fill.tag.endswith("noFill")
    is_opaque = is_filled and parse_fraction(find(fill, ".//a:alpha/@val") or "100%") >= _MIN_OPACITY
    yield Shape(
        element,
        frame,
        box,
        picture=find(element, "*/a:blip | */a:blipFill/a:blip"),
        geometry=find(element, "*/a:prstGeom/@prst") or "",
        has_text=bool(find_all(element, ".//w:t[normalize-space()]")),
        is_filled=is_filled,
        is_opaque=is_opaque,
        colour=palette.read_drawing(find(fill, "*[@val]")) if is_opaque else None,
        outline=palette.read_drawing(find(element, "*/a:ln/a:solidFill/* | */a:ln/a:noFill | */a:lnRef/*")),
    )


def _read_box(element: Element, offset: str, extent: str) -> Box:
    paths = f"{offset}/@x", f"{offset}/@y", f"{extent}/@cx", f"{extent}/@cy"
    return Box(*(_measure(element, f"{_PROPERTIES}/a:xfrm/a:{path}") for path in paths))


def _fit(member: Box, grid: Box, group: Box) -> Box:
    """Convert a box from its group's own coordinates."""
    across = group.width / grid.width if grid.width else 1
    down = group.height / grid.height if grid.height else 1
    left = group.left + (member.left - grid.left) * across
    top = group.top + (member.top - grid.top) * down
    return Box(left, top, member.width * across, member.height * down)


def _read_vml_frame(element: Element, paragraph: Element, place: Place) -> Frame:
    css = read_css(element)
    across = _get_origin(css.get("mso-position-horizontal-relative"), place)
    down = _get_origin(css.get("mso-position-vertical-relative"), place)
    own = _read_vml_box(element)
    box = Box(across.left + own.left, down.top + own.top, own.width, own.height)
    if css.get("position") != "absolute":
        return Frame(paragraph, box)
    z_index = parse_points(css.get("z-index"), per_point=1)
    return Frame(
        paragraph,
        box,
        layer=BEHIND_TEXT if z_index < 0 else IN_FRONT,
        z_index=z_index,
        displaces_text=bool(find_all(element, "*[local-name()='wrap'][@type != 'none']")),
        is_fixed_on_page=down is not place.box,
    )


def _read_vml_box(element: Element) -> Box:
    css = read_css(element)
    left = css.get("margin-left") or css.get("left")
    top = css.get("margin-top") or css.get("top")
    return Box(*map(parse_points, (left, top, css.get("width"), css.get("height"))))


def _read_vml_shapes(element: Element, frame: Frame, box: Box) -> Iterator[Shape]:
    if find_all(element, "self::v:group"):
        left, _, top = element.get("coordorigin", "").partition(",")
        width, _, height = element.get("coordsize", "").partition(",")
        grid = Box(*map(parse_points, (left, top, width, height)))
        for member in find_all(element, _VML_SHAPES):
            yield from _read_vml_shapes(member, frame, _fit(_read_vml_box(member), grid, box))
        return
    picture = find(element, "v:imagedata[@r:id]")
    is_filled = picture is None and element.get("filled") not in _VML_OFF
    is_opaque = is_filled and not find_all(element, "v:fill/@opacity")
    is_plain = is_opaque and not find_all(element, "v:fill/@type")
    # The numbered types, apart from a text box, are mostly arrows and connectors.
    is_box = element.get("type") in (None, "#_x0000_t202")
    yield Shape(
        element,
        frame,
        box,
        picture=picture,
        geometry="rect" if is_box else "arrow",
        has_text=bool(find_all(element, ".//w:t[normalize-space()]")),
        is_filled=is_filled,
        is_opaque=is_opaque,
        colour=parse_colour(element.get("fillcolor", WHITE)) if is_plain else None,
        outline=None if element.get("stroked") in _VML_OFF else parse_colour(element.get("strokecolor", BLACK)),
    )


class Overlaps:
    def __init__(self, root: Element, styles: Styles, palette: Palette) -> None:
        self._places = {}
        self.shapes: dict[Element, Shape] = {}
        if find_all(root, ".//w:drawing | .//w:pict"):
            layout = Layout(root, styles)
            self._places = layout.places
            self.shapes = {shape.element: shape for shape in _list_shapes(layout, palette)}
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
