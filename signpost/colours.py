"""Contrast and mixing for colours written as "#rrggbb"."""

WHITE = "#ffffff"
BLACK = "#000000"


def contrast_ratio(one: str, other: str) -> float:
    """Return the WCAG 2.2 contrast ratio, from 1 to 21."""
    darker, lighter = sorted((_luminance(one), _luminance(other)))
    return (lighter + 0.05) / (darker + 0.05)


def mix(colour: str, other: str, share: float) -> str:
    """Return `colour` blended with `share` (0 to 1) of `other`."""
    pairs = zip(_channels(colour), _channels(other), strict=True)
    return "#" + bytes(round(own + (added - own) * share) for own, added in pairs).hex()


def _channels(colour: str) -> bytes:
    return bytes.fromhex(colour.removeprefix("#"))


def _luminance(colour: str) -> float:
    scaled = (channel / 255 for channel in _channels(colour))
    red, green, blue = (value / 12.92 if value <= 0.04045 else ((value + 0.055) / 1.055) ** 2.4 for value in scaled)
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue
