"""Refuse a register entry that is identical to an existing one, whether it comes from a form or a script."""

from django.db.models import DateTimeField, Model

from signpost.errors import ErrorDetail

DUPLICATE_ERROR = ErrorDetail(
    "An identical entry has already been saved. If this is a separate one, change the details to tell them apart.",
    code="duplicate",
)


def validate_not_duplicate(row: Model) -> list[str]:
    """Return an error if an existing row has all the same non-empty values, ignoring timestamps."""
    columns = [
        field.attname
        for field in row._meta.concrete_fields
        if not (field.primary_key or isinstance(field, DateTimeField))
    ]
    values = {name: getattr(row, name) for name in columns if getattr(row, name) not in (None, "")}
    return [DUPLICATE_ERROR] if type(row)._base_manager.filter(**values).exists() else []
