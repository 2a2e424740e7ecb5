"""Shorthand for pypdf's low-level objects."""

from typing import Any

from pypdf import PdfWriter
from pypdf.generic import DictionaryObject, NameObject, NullObject, PdfObject


def entries(**values: PdfObject) -> DictionaryObject:
    return DictionaryObject({NameObject(f"/{name}"): value for name, value in values.items()})


def add_object(writer: PdfWriter, new: PdfObject) -> Any:
    """Return a copy that belongs to the file, so that other objects can use its `indirect_reference`."""
    new.indirect_reference = None  # without this attribute, `clone()` makes a direct object
    return new.clone(writer)


def lookup(parent: Any, key: str) -> Any:
    """Return a dictionary's value, following a reference, or None."""
    value = parent[key] if isinstance(parent, dict) and key in parent else None
    return None if isinstance(value, NullObject) else value


def as_list(parent: Any, key: str) -> list[Any]:
    """Return the objects in an entry that may hold none, one or an array of them."""
    value = lookup(parent, key)
    return [each.get_object() for each in value] if isinstance(value, list) else [] if value is None else [value]
