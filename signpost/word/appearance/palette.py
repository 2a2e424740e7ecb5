"""Resolve Word's ways of writing a colour to "#rrggbb"."""

import re

from lxml import etree
from PIL import ImageColor

from signpost.colours import BLACK, WHITE, contrast_ratio, mix
from signpost.word.elements import Element, find, find_all, w

_THEME_ALIASES = {
    **dict.fromkeys(("text1", "dark1", "tx1"), "dk1"),
    **dict.fromkeys(("text2", "dark2", "tx2"), "dk2"),
    **dict.fromkeys(("background1", "light1", "bg1"), "lt1"),
    **dict.fromkeys(("background2", "light2", "bg2"), "lt2"),
    "hyperlink": "hlink",
}
# Word's other highlighters have the same names as in CSS.
_HIGHLIGHTS = {"green": "lime", "darkGreen": "green", "darkYellow": "olive", "darkGray": "gray", "lightGray": "silver"}
_MAX_DARK_CONTRAST = 2.5


class Palette:
    """A document's theme colours. Each method returns None for an automatic colour, or none."""

    def __init__(self, theme: Element) -> None:
        self._theme = {"dk1": BLACK, "lt1": WHITE}
        for entry in find_all(theme, "a:themeElements/a:clrScheme/*"):
            if colour := parse_colour(find(entry, "a:srgbClr/@val | a:sysClr/@lastClr")):
                self._theme[etree.QName(entry).localname] = colour

    def read_font(self, colour: Element | None) -> str | None:
        """Read a `w:color`."""
        return None if colour is None else self._read(colour, "val", "themeColor")

    def read_shading(self, shading: Element | None) -> str | None:
        """Read a `w:shd`, which is a pattern in one colour over a fill in another."""
        if shading is None or shading.get(w("val")) == "nil":
            return None
        fill = self._read(shading, "fill", "themeFill")
        ink = self._read(shading, "color", "themeColor") or BLACK
        pattern = shading.get(w("val"), "")
        if dots := re.fullmatch(r"pct(\d\d?)", pattern):
            return mix(fill or WHITE, ink, int(dots[1]) / 100)
        return ink if pattern == "solid" else fill

    def read_drawing(self, colour: Element | None) -> str | None:
        """Read a shape's colour, such as an `a:schemeClr`."""
        if colour is None:
            return None
        name = colour.get("lastClr") or colour.get("val")
        base = self._look_up(name) or parse_colour(name)
        if base is None:
            return None
        if lighter := find(colour, "a:lumOff/@val"):
            return mix(base, WHITE, parse_fraction(lighter))
        return mix(BLACK, base, parse_fraction(find(colour, "a:lumMod/@val") or "100%"))

    def _look_up(self, name: str) -> str | None:
        return self._theme.get(_THEME_ALIASES.get(name, name))

    def _read(self, element: Element, attribute: str, theme_attribute: str) -> str | None:
        colour = self._look_up(element.get(w(theme_attribute)))
        if colour is None:
            return parse_colour(element.get(w(attribute)))
        prefix = theme_attribute.removesuffix("Color")
        for change, towards in (("Tint", WHITE), ("Shade", BLACK)):
            if kept := element.get(w(prefix + change)):
                colour = mix(towards, colour, int(kept[:2], 16) / 255)
        return colour


def parse_colour(value: str | None) -> str | None:
    """Read "1F3864", or an older shape's "#333" or "black [3213]"."""
    name = (value or "").partition(" ")[0]
    if re.fullmatch("[0-9A-Fa-f]{6}", name):
        return f"#{name.lower()}"
    try:
        return "#" + bytes(ImageColor.getrgb(name)[:3]).hex()
    except ValueError:
        return None


def parse_highlight(name: str | None) -> str | None:
    return parse_colour(_HIGHLIGHTS.get(name, name)) if name else None


def parse_fraction(value: str) -> float:
    """Read "25000", or a Strict file's "25%", as a number from 0 to 1."""
    fraction = float(value[:-1]) / 100 if value.endswith("%") else int(value) / 100_000
    return min(max(fraction, 0), 1)


def is_dark(colour: str) -> bool:
    return contrast_ratio(colour, BLACK) < _MAX_DARK_CONTRAST


def is_black(colour: str) -> bool:
    """Return whether the colour is black or charcoal, unlike the navy of a heading."""
    return max(ImageColor.getrgb(colour)) <= 0x40
