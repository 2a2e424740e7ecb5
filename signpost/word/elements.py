"""Helpers for WordprocessingML elements (ECMA-376 part 1, section 17)."""

import re
from functools import cache
from typing import Any

from lxml import etree
from lxml.etree import _Element as Element

NAMESPACES = {
    "w": "http://schemas.openxmlformats.org/wordprocessingml/2006/main",
    "r": "http://schemas.openxmlformats.org/officeDocument/2006/relationships",
    "m": "http://schemas.openxmlformats.org/officeDocument/2006/math",
    "a": "http://schemas.openxmlformats.org/drawingml/2006/main",
    "wp": "http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing",
    "dgm": "http://schemas.openxmlformats.org/drawingml/2006/diagram",
    "mc": "http://schemas.openxmlformats.org/markup-compatibility/2006",
    "v": "urn:schemas-microsoft-com:vml",
}
_POINTS = {"pt": 1, "in": 72, "cm": 72 / 2.54, "mm": 72 / 25.4, "pc": 12, "pi": 12, "px": 0.75}
_LENGTH = re.compile(rf"(-?\d{{0,12}}\.?\d{{1,20}})({'|'.join(_POINTS)})?")


def w(name: str) -> str:
    return f"{{{NAMESPACES['w']}}}{name}"


@cache
def _compile(path: str) -> etree.XPath:
    return etree.XPath(path, namespaces=NAMESPACES, smart_strings=False)


def find_all(element: Element, path: str) -> list[Any]:
    return _compile(path)(element)


def find(element: Element, path: str) -> Any:
    return next(iter(find_all(element, path)), None)


def get_first(*candidates: Any) -> Any:
    """Return the first that is not None. `or` would skip an element that has no children."""
    return next((candidate for candidate in candidates if candidate is not None), None)


def parse_points(value: str | None, *, per_point: int = 20) -> float:
    """Return a length in points, or 0 if there is none. A bare number is usually in twentieths of a point."""
    match = _LENGTH.fullmatch((value or "").strip())
    if match is None:
        return 0
    number = float(match[1])
    return number * _POINTS[match[2]] if match[2] else number / per_point


def get_value(element: Element, path: str) -> str | None:
    """Return a property's value, or None if it is not set. A switch with no value, such as `<w:b/>`, gives "1"."""
    found = find(element, path)
    return None if found is None else found.get(w("val"), "1")


def is_on(value: str | None) -> bool:
    return value not in (None, "0", "false", "off")


def get_text(element: Element) -> str:
    return " ".join("".join(node.text or " " for node in element.iter(w("t"), w("tab"), w("br"))).split())


def make(tag: str, /, *children: Element, **attributes: str) -> Element:
    element = etree.Element(w(tag), {w(key): value for key, value in attributes.items()})
    element.extend(children)
    return element


def make_text(text: str) -> Element:
    element = make("t")
    element.text = text
    return element


def make_paragraph(text: str, *properties: Element) -> Element:
    return make("p", make("pPr", *properties), make("r", make_text(text)))


def replace(element: Element, *replacements: Element) -> None:
    for replacement in replacements:
        element.addprevious(replacement)
    element.getparent().remove(element)


def remove_all(element: Element, path: str) -> None:
    for found in find_all(element, path):
        replace(found)
