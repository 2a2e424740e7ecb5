"""Read a PDF's dictionaries, where any entry may be missing, null or a reference."""

from typing import Any

from pypdf.generic import is_null_or_none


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
