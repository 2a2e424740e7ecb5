"""What is sent twice: by who pressed twice, or went back in the browser and sent the form once more. It is entered once."""

from django.db.models import DateTimeField, Model

from signpost.errors import ErrorDetail

AGAIN = ErrorDetail(
    "An identical entry has already been saved. If this is a separate one, change the details to tell them apart.",
    code="duplicate",
)


def refusals(row: Model) -> list[str]:
    """Why a new row is not entered: one that says all that it says is there."""
    columns = [
        field.attname
        for field in row._meta.concrete_fields
        if not (field.primary_key or isinstance(field, DateTimeField))
    ]
    said = {name: getattr(row, name) for name in columns if getattr(row, name) not in (None, "")}
    return [AGAIN] if type(row)._base_manager.filter(**said).exists() else []
