"""Read a PDF's dictionaries, where any entry may be missing, null or a reference."""

from typing import Any

from pypdf import PageObject, PdfReader
from pypdf.generic import is_null_or_none

# A widget is a form field, and a pop-up is only the window of another annotation.
HARMLESS = ("/Link", "/Widget", "/Popup", "/PrinterMark", "/TrapNet", "/Watermark")


def get_entry(node: Any, *keys: str) -> Any:
    """Follow the keys through nested dictionaries. Return None if one is missing."""
    for key in keys:
        if not isinstance(node, dict) or is_null_or_none(node.get(key)):
            return None
        node = node[key]
    return node


def list_entry(node: Any, key: str) -> list[Any]:
    items = get_entry(node, key) or []
    return [item.get_object() for item in items if not is_null_or_none(item)]


def list_comments(page: PageObject) -> list[Any]:
    return [
        annotation for annotation in list_entry(page, "/Annots") if get_entry(annotation, "/Subtype") not in HARMLESS
    ]


def list_hidden_layers(reader: PdfReader) -> list[Any]:
    properties = get_entry(reader.root_object, "/OCProperties")
    defaults = get_entry(properties, "/D")
    hidden = list_entry(defaults, "/OFF")
    shown = list_entry(defaults, "/ON")
    for layer in list_entry(properties, "/OCGs"):
        starts_off = get_entry(defaults, "/BaseState") == "/OFF" and layer not in shown
        if starts_off or get_entry(layer, "/Usage", "/View", "/ViewState") == "/OFF":
            hidden.append(layer)
    return hidden
