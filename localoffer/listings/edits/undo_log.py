"""Undo log entries, which record each row’s state before an import, bulk change or merge as JSON."""

from dataclasses import dataclass
from typing import Any

from django.db import models

from localoffer.listings.diff import field_values

PLAIN = (str, int, float, bool, list, dict, type(None))


@dataclass(slots=True)
class Created:
    """A row that was created."""

    row: models.Model

    def to_json(self) -> list[Any]:
        return ["made", self.row._meta.model_name, _serialize(self.row.pk)]


@dataclass(slots=True)
class Changed:
    """A row that was updated, with its old values by field name."""

    row: models.Model
    old: dict[str, Any]

    def to_json(self) -> list[Any]:
        return ["changed", self.row._meta.model_name, _serialize(self.row.pk), serialize_values(self.old)]


class Removed:
    """A row that was deleted."""

    def __init__(self, row: models.Model) -> None:
        self.row = row
        self.values = serialize_values(field_values(row))

    def to_json(self) -> list[Any]:
        return ["removed", self.row._meta.model_name, self.values]


Entry = Created | Changed | Removed


def serialize_values(values: dict[str, Any]) -> dict[str, Any]:
    return {name: _serialize(value) for name, value in values.items()}


def _serialize(value: Any) -> Any:
    """Return a JSON value that the field's `to_python()` can convert back."""
    return value if isinstance(value, PLAIN) else str(value)


def parse_values(model: type[models.Model], stored: dict[str, Any]) -> dict[str, Any]:
    """Convert JSON values from the undo log to their fields' Python types."""
    fields = {field.attname: field for field in model._meta.concrete_fields}
    return {name: fields[name].to_python(value) for name, value in stored.items() if name in fields}
