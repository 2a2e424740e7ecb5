"""Work out what each save changed.

A history row does not mean a change: saving a listing saves all its child rows, and an import may replace a row with
an equal one.
"""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime
from typing import Any

from django.db import models

from localoffer.models import Location, Organization, Service

Save = tuple[datetime, int | None, str]  # (second, user ID, reason)
Content = dict[str, Any]  # a row's values, by field name

# For these the fields are named. For a child row, such as a price, its type says enough.
MAIN_RECORDS = (Service, Location, Organization)


def find_changes(model: type[models.Model], history: Any) -> Iterator[tuple[Save, list[str]]]:
    """Yield each save in the `history` rows of `model`, with the names of what it changed."""
    fields = [field for field in model._meta.concrete_fields if _is_content(field)]
    saves: dict[Save, list[Any]] = defaultdict(list)
    for entry in history.order_by("history_date", "history_id"):
        second = entry.history_date.replace(microsecond=0)
        saves[second, entry.history_user_id, entry.history_change_reason or ""].append(entry)
    rows: dict[object, Content] = {}
    for save, entries in saves.items():
        before = list(rows.values())
        for entry in entries:
            rows[entry.id] = {field.name: _normalise(getattr(entry, field.attname)) for field in fields}
            if entry.history_type == "-":
                del rows[entry.id]
        yield save, _name_changes(model, fields, before, list(rows.values()))


def _is_content(field: models.Field) -> bool:
    return not field.primary_key and not getattr(field, "auto_now", False)


def _normalise(value: Any) -> Any:
    """Ignore what a form does to text that nobody edited."""
    if isinstance(value, str):
        return value.replace("\r\n", "\n").strip() or None
    return value


def _name_changes(
    model: type[models.Model], fields: list[models.Field], before: list[Content], after: list[Content]
) -> list[str]:
    if len(before) == len(after) and all(before.count(row) == after.count(row) for row in after):
        return []
    if model in MAIN_RECORDS and before and after:
        return [str(field.verbose_name) for field in fields if before[0][field.name] != after[0][field.name]]
    return [str(model._meta.verbose_name)]
