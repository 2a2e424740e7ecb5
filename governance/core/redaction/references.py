"""Resolve references such as `decision:7` to rows that can be withheld, and label their fields."""

from django.apps import apps
from django.db import models

from governance.exceptions import ActionError
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS
from governance.models.hiding.kinds import KINDS
from signpost.errors import ErrorDetail

# Labels for columns whose names are technical.
_LABELS = {"html": "Text"}


def kinds() -> list[str]:
    """Return the names of the models that can be withheld."""
    return [name for name, kind in KINDS.items() if kind.is_redactable]


def row_of(subject: str) -> models.Model:
    """Return the row for a reference such as `decision:7`, or raise ActionError."""
    name, _, number = subject.partition(":")
    if name in kinds() and number.isdecimal():
        model = apps.get_model("governance", name)
        if row := model._base_manager.filter(pk=int(number)).first():
            return row
    raise ActionError(
        [
            ErrorDetail(
                f"There is no record “{subject}”. Copy the reference from its page or from the audit trail.",
                code="unknown_reference",
            )
        ]
    )


def choices(row: models.Model) -> list[tuple[str, str]]:
    """Return (name, label) for each non-empty column that can be withheld."""
    columns = PUBLIC_TEXT_COLUMNS.get(row._meta.model_name or "", ())
    filled = [column for column in columns if getattr(row, column)]
    return [(column, column_label(row, column)) for column in filled]


def column_label(row: models.Model, column: str) -> str:
    return _LABELS.get(column) or str(row._meta.get_field(column).verbose_name).capitalize()  # type: ignore[union-attr]
