"""The parts of the record that the public reads and that can be taken from it: what they are called, and which row
a reference such as `decision:7` means."""

from django.apps import apps
from django.db import models

from governance.exceptions import ActionError
from governance.models.redaction.columns import NAMES, WORDS
from signpost.errors import ErrorDetail

# What people call a column whose own name is a word for those who build the site.
_CALLED = {"html": "Text"}


def kinds() -> list[str]:
    """What can be withheld, as the ledger names it."""
    return [*WORDS, NAMES]


def row_of(subject: str) -> models.Model:
    """The row that the ledger calls so: `decision:7`. Raises ActionError for one that is not there."""
    name, _, number = subject.partition(":")
    if name in kinds() and number.isdecimal():
        model = apps.get_model("governance", name)
        if row := model._default_manager.filter(pk=int(number)).first():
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
    """The columns of the row that can be withheld one by one and hold any words, each with what people call it."""
    columns = WORDS.get(row._meta.model_name or "", ())
    filled = [column for column in columns if getattr(row, column)]
    return [(column, called(row, column)) for column in filled]


def called(row: models.Model, column: str) -> str:
    """What people call a column of the row."""
    return _CALLED.get(column) or str(row._meta.get_field(column).verbose_name).capitalize()  # type: ignore[union-attr]
