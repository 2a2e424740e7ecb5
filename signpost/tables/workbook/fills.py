"""Name the background colour of a workbook's cell."""

import colorsys
import re
from typing import Any

from signpost.colours import BLACK, WHITE, mix

# The hue, in degrees, at which each colour ends.
HUES = ((15, "red"), (68, "amber"), (170, "green"), (255, "blue"), (335, "purple"), (360, "red"))
MIN_SATURATION = 0.08
# A cell refers to a theme's six accent colours as 4 to 9.
ACCENT_OFFSET = 3
ACCENT = re.compile(rb'accent([1-6])>\s*<\w+:srgbClr val="([0-9A-Fa-f]{6})"')
# The theme's first colours are white, black, and a light and a dark neutral.
THEME_NEUTRALS = {0: "FFFFFF", 1: "000000", 2: "E7E6E6", 3: "44546A"}
GREY_LEVELS = range(48, 248)


def read_theme(workbook: Any) -> dict[int, str]:
    return {int(number) + ACCENT_OFFSET: rgb.decode() for number, rgb in ACCENT.findall(workbook.loaded_theme or b"")}


def name_fill(cell: Any, theme: dict[int, str]) -> str:
    """Return one of the names in `HUES`, or "" for white, grey or no fill."""
    return name_hue(_read_fill(cell, theme))


def name_hue(rgb: bytes) -> str:
    """Return one of the names in `HUES`, or "" for white, grey or black."""
    hue, saturation, _ = colorsys.rgb_to_hsv(*rgb)
    return next(name for end, name in HUES if hue * 360 <= end) if saturation >= MIN_SATURATION else ""


def name_shading(cell: Any, theme: dict[int, str]) -> str:
    """Return one of the names in `HUES`, or "grey", or "" for white, black or no fill."""
    if getattr(cell.fill, "patternType", None) != "solid":
        return ""
    if name := name_fill(cell, THEME_NEUTRALS | theme):
        return name
    return "grey" if max(read_shading(cell, theme)) in GREY_LEVELS else ""


def read_shading(cell: Any, theme: dict[int, str]) -> bytes:
    """Return the red, green and blue of a solid fill, with its tint."""
    base = _read_fill(cell, THEME_NEUTRALS | theme)
    tint = cell.fill.fgColor.tint
    tinted = mix(f"#{base.hex()}", WHITE if tint > 0 else BLACK, abs(tint))
    return bytes.fromhex(tinted[1:])


def _read_fill(cell: Any, theme: dict[int, str]) -> bytes:
    """Return the red, green and blue of the fill, before any tint."""
    from openpyxl.styles.colors import COLOR_INDEX  # noqa: PLC0415 (slow to import)

    if getattr(cell.fill, "patternType", None) != "solid":
        return bytes.fromhex("FFFFFF")
    colour = cell.fill.fgColor
    palette = dict(enumerate(COLOR_INDEX)) if colour.type == "indexed" else theme
    rgb = colour.rgb if colour.type == "rgb" else palette.get(colour.value, "FFFFFF")
    return bytes.fromhex(rgb[-6:])
