"""Place a page's text, boxes and pictures by following its drawing operators (ISO 32000-1, 8 and 9)."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import chain
from math import hypot
from typing import Any

from pypdf import PageObject, PdfReader, Transformation
from pypdf.generic import ContentStream

from signpost.hidden_content.pdf_canvas import Canvas, Colour, Concealment, Run, is_black
from signpost.hidden_content.pdf_geometry import Area, Point, is_box, read_area
from signpost.hidden_content.pdf_objects import get_entry, list_comments, list_entry
from signpost.inputs import limits
from signpost.inputs.limits import LimitError

UNITS_PER_EM = 1000
# For the standard fonts, whose widths a PDF may leave out.
AVERAGE_WIDTH = 480
SPACE = 32
TRUETYPE_SPACE_GLYPH = 3
# In points. Anything thinner is a border, an underline or a crossing-out.
MIN_BOX_SIDE = 4
MIN_POINT_SIZE = 2
INVISIBLE_MODES = (3, 7)
OUTLINED_MODES = (1, 5)
# The height of a small letter's middle, as a share of the font's size.
LETTER_MIDDLE = 0.3
FILL_OPERATORS = (b"f", b"F", b"f*", b"B", b"B*", b"b", b"b*")
IDENTITY = Transformation()


class Font:
    def __init__(self, font: Any) -> None:
        # Each is a first code, a last code and their width.
        self.ranges: list[tuple[int, int, float]] = []
        self.widths: dict[int, float] = {}
        # Only a Type 3 font chooses its own units.
        matrix = list_entry(font, "/FontMatrix")
        self.unit: float = matrix[0] if matrix else 1 / UNITS_PER_EM
        descendants = list_entry(font, "/DescendantFonts")
        if descendants:
            self.code_bytes = 2
            self.space = TRUETYPE_SPACE_GLYPH
            self.default_width = get_entry(descendants[0], "/DW") or UNITS_PER_EM
            self._read_composite_widths(iter(list_entry(descendants[0], "/W")))
        else:
            self.code_bytes = 1
            self.space = SPACE
            self.default_width = AVERAGE_WIDTH
            first = get_entry(font, "/FirstChar") or 0
            self.widths.update(enumerate(list_entry(font, "/Widths"), first))

    def read_codes(self, text: bytes) -> Iterator[int]:
        for start in range(0, len(text), self.code_bytes):
            yield int.from_bytes(text[start : start + self.code_bytes])

    def get_width(self, code: int) -> float:
        """Return the width as a share of the font's size."""
        if code not in self.widths:
            matches = (width for first, last, width in self.ranges if first <= code <= last)
            self.widths[code] = next(matches, self.default_width)
        return self.widths[code] * self.unit

    def _read_composite_widths(self, entries: Iterator[Any]) -> None:
        for first in entries:
            following = next(entries)
            if isinstance(following, list):
                self.widths.update(enumerate(following, first))
            else:
                self.ranges.append((first, following, next(entries)))


@dataclass
class State:
    font: Font
    clip: Area
    clip_has_hole: bool = False
    matrix: Transformation = IDENTITY
    colour: Colour = (0, 0, 0)
    opacity: float = 1
    font_size: float = 0
    letter_spacing: float = 0
    word_spacing: float = 0
    leading: float = 0
    text_mode: int = 0
    is_blended: bool = False
    is_masked: bool = False
    in_translucent_drawing: bool = False
    in_blended_drawing: bool = False
    clip_is_box: bool = True

    @property
    def is_opaque(self) -> bool:
        if self.in_translucent_drawing or self.in_blended_drawing:
            return False
        return self.opacity == 1 and not (self.is_blended or self.is_masked)

    @property
    def paints_solid_boxes(self) -> bool:
        return self.is_opaque and self.clip_is_box and not self.clip_has_hole

    @property
    def paints_black(self) -> bool:
        """Black hides text even when it is blended with it, as a highlighter's ink is."""
        return is_black(self.colour) and not (self.is_masked or self.in_translucent_drawing)


class BoxFinder:
    """Reads the pages of one PDF, which share a limit on the work."""

    def __init__(self, reader: PdfReader) -> None:
        self.reader = reader
        self.bytes_left: float = limits.MAX_CHECKED_PDF_BYTES

    def read_runs(self, page: PageObject) -> list[Run]:
        """Return the page's text, both visible and hidden. Raises LimitError."""
        self.spend(0)
        contents = page.get_contents()
        if contents is None:
            return []
        canvas = Canvas(self)
        shown = read_area(page.cropbox)
        paper = read_area(page.mediabox)
        Painter(canvas, get_entry(page, "/Resources"), State(Font(None), shown)).run(contents)
        if shown != paper:
            for run in canvas.runs:
                if any(paper.contains(letter) and not shown.contains(letter) for letter in run.letters):
                    run.hide(Concealment.CROPPED)
        for comment in list_comments(page):
            if rectangle := list_entry(comment, "/Rect"):
                canvas.add_possible_cover(read_area(rectangle))
        return canvas.runs

    def spend(self, size: float) -> None:
        self.bytes_left -= size
        if self.bytes_left < 0:
            raise LimitError("has too much to check", code="too_large")


class Painter:
    """Follows the operators of a page, or of a drawing that it includes."""

    def __init__(self, canvas: Canvas, resources: Any, state: State) -> None:
        self.canvas = canvas
        self.resources = resources
        self.state = state
        self.saved_states: list[State] = []
        self.fonts: dict[str, Font] = {}
        self.outlines: list[list[Point]] = []
        self.line = IDENTITY
        self.advance = 0.0

    def run(self, stream: Any) -> None:
        finder = self.canvas.finder
        finder.spend(len(stream.get_data()))
        for values, operator in ContentStream(stream, finder.reader, "bytes").operations:
            self._set_state(operator, values)
            self._draw(operator, values)
            self._write(operator, values)

    def _set_state(self, operator: bytes, values: Any) -> None:
        state = self.state
        match operator:
            case b"q":
                self.saved_states.append(replace(state))
            case b"Q" if self.saved_states:
                self.state = self.saved_states.pop()
            case b"cm":
                state.matrix = Transformation(values).transform(state.matrix)
            case b"g" | b"rg" | b"k" | b"sc" | b"scn":
                state.colour = _read_colour(operator, values)
            case b"gs":
                self._set_transparency(get_entry(self.resources, "/ExtGState", values[0]))
            case b"Tc":
                state.letter_spacing = values[0]
            case b"Tw":
                state.word_spacing = values[0]
            case b"TL":
                state.leading = values[0]

    def _set_transparency(self, parameters: Any) -> None:
        opacity = get_entry(parameters, "/ca")
        if opacity is not None:
            self.state.opacity = opacity
        if blend_mode := get_entry(parameters, "/BM"):
            self.state.is_blended = blend_mode not in ("/Normal", "/Compatible")
        if mask := get_entry(parameters, "/SMask"):
            self.state.is_masked = mask != "/None"

    def _draw(self, operator: bytes, values: Any) -> None:
        state = self.state
        match operator:
            case b"re":
                self.outlines.append(self._place_rectangle(*values))
            case b"m":
                self.outlines.append([state.matrix.apply_on((values[0], values[1]))])
            case b"l" | b"c" | b"v" | b"y" if self.outlines:
                self.outlines[-1].append(state.matrix.apply_on((values[-2], values[-1])))
            case b"W" | b"W*" if self.outlines:
                state.clip = state.clip.crop_to(list(chain.from_iterable(self.outlines)))
                state.clip_has_hole |= len(self.outlines) > 1
                state.clip_is_box &= is_box(self.outlines[0])
            case b"n" | b"S" | b"s":
                self.outlines = []
            case b"sh":
                self.canvas.add_background(state.clip)
            case b"INLINE IMAGE":
                self._place_picture(values["settings"])
            case b"Do":
                self._include(get_entry(self.resources, "/XObject", values[0]))
            case _ if operator in FILL_OPERATORS:
                self._fill()
                self.outlines = []

    def _place_rectangle(self, x: float, y: float, width: float, height: float) -> list[Point]:
        corners = [(x, y), (x + width, y), (x + width, y + height), (x, y + height)]
        return [self.state.matrix.apply_on(corner) for corner in corners]

    def _fill(self) -> None:
        state = self.state
        areas = [state.clip.crop_to(outline) for outline in self.outlines]
        # One outline inside another makes a frame.
        has_hole = state.clip_has_hole or (len(areas) > 1 and areas[0].overlaps(areas[1]))
        for area, outline in zip(areas, self.outlines, strict=True):
            if min(area.right - area.left, area.top - area.bottom) < MIN_BOX_SIDE:
                continue
            if state.opacity < 1 or has_hole or not is_box(outline):
                self.canvas.add_background(area)
            elif state.paints_solid_boxes or state.paints_black:
                self.canvas.add_box(area, state.colour)
            else:
                self.canvas.add_possible_cover(area)

    def _place_picture(self, picture: Any) -> None:
        outline = self._place_rectangle(0, 0, 1, 1)
        area = self.state.clip.crop_to(outline)
        if self.state.opacity < 1 or any(name in picture for name in ("/SMask", "/Mask", "/ImageMask", "/IM")):
            self.canvas.add_background(area)
        elif self.state.paints_solid_boxes and is_box(outline):
            self.canvas.add_picture(area)
        else:
            self.canvas.add_possible_cover(area)

    def _include(self, drawing: Any) -> None:
        kind = get_entry(drawing, "/Subtype")
        if kind == "/Image":
            self._place_picture(drawing)
        elif kind == "/Form":
            state = replace(self.state)
            state.in_translucent_drawing |= "/Group" in drawing and (state.opacity < 1 or state.is_masked)
            state.in_blended_drawing |= "/Group" in drawing and state.is_blended
            if matrix := list_entry(drawing, "/Matrix"):
                state.matrix = Transformation(tuple(matrix)).transform(state.matrix)
            painter = Painter(self.canvas, get_entry(drawing, "/Resources") or self.resources, state)
            if bounds := list_entry(drawing, "/BBox"):
                left, bottom, right, top = bounds
                state.clip = state.clip.crop_to(painter._place_rectangle(left, bottom, right - left, top - bottom))
            painter.run(drawing)

    def _write(self, operator: bytes, values: Any) -> None:
        match operator:
            case b"Tf":
                self._set_font(*values)
            case b"BT" | b"Tm":
                self.line = Transformation(values) if values else IDENTITY
                self.advance = 0
            case b"Tr":
                self.state.text_mode = values[0]
            case b"Td":
                self._start_line(*values)
            case b"TD":
                self.state.leading = -values[1]
                self._start_line(*values)
            case b"T*" | b"'" | b'"':
                self._start_line(0, -self.state.leading)
                self._show(values[-1:])
            case b"Tj":
                self._show(values)
            case b"TJ":
                self._show(values[0])

    def _set_font(self, name: str, size: float) -> None:
        if name not in self.fonts:
            self.fonts[name] = Font(get_entry(self.resources, "/Font", name))
        self.state.font = self.fonts[name]
        self.state.font_size = size

    def _start_line(self, x: float, y: float) -> None:
        self.line = IDENTITY.translate(x, y).transform(self.line)
        self.advance = 0

    def _show(self, pieces: list[Any]) -> None:
        """Each piece is some text, or a distance to move back."""
        state = self.state
        matrix = self.line.transform(state.matrix)
        letters = []
        for piece in pieces:
            if not isinstance(piece, bytes):
                self.advance -= piece / UNITS_PER_EM * state.font_size
                continue
            for code in state.font.read_codes(piece):
                width = state.font.get_width(code) * state.font_size
                if code != state.font.space:
                    middle = matrix.apply_on((self.advance + width / 2, LETTER_MIDDLE * state.font_size))
                    letters.append(middle)
                elif code == SPACE:
                    self.advance += state.word_spacing
                self.advance += width + state.letter_spacing
        colour = None if state.text_mode in OUTLINED_MODES else state.colour
        run = self.canvas.add_run(pieces, letters, colour)
        if not letters:  # A space still separates the words around it.
            return
        size = abs(state.font_size) * hypot(*matrix.ctm[2:4])
        if not run.is_under(state.clip):
            run.hide(Concealment.CROPPED)
        elif state.text_mode in INVISIBLE_MODES or state.opacity == 0 or size < MIN_POINT_SIZE:
            run.hide(None)


def _read_colour(operator: bytes, values: list[Any]) -> Colour:
    is_pattern = isinstance(values[-1], str)
    is_spot_colour = operator == b"scn" and len(values) == 1
    if is_pattern or is_spot_colour:
        return None
    match values:
        case [cyan, magenta, yellow, black]:
            light = 1 - black
            return (1 - cyan) * light, (1 - magenta) * light, (1 - yellow) * light
        case [red, green, blue]:
            return red, green, blue
        case _:
            grey = max(values)
            return grey, grey, grey
