"""Base classes that allow only single-row saves, so that every change can be written to the ledger.

Updates, bulk writes and deletions would bypass the ledger and history, so they raise an error.
`governance/core/ledger/triggers.py` enforces this in the database.
"""

from collections.abc import Collection, Iterable
from typing import Any, NoReturn, Self

from django.db import models

from governance.models.hiding import reader


class UngovernedWriteError(TypeError):
    """Code tried to change governance data without going through the ledger."""


def _reject_write(model: type[models.Model], verb: str) -> NoReturn:
    raise UngovernedWriteError(
        f"{model.__name__} is audited: {verb} would bypass its history and the ledger. "
        "Use a function from the relevant actions module instead."
    )


class GovernedQuerySet(models.QuerySet):
    """A queryset that rejects every write that skips `save()`."""

    def select_for_update(self, *args: Any, **options: Any) -> Self:
        """Lock only this model's rows. PostgreSQL cannot lock an outer join, such as that to a decision's state."""
        return super().select_for_update(*args, **options | {"of": ("self",)})

    def for_the_public(self) -> Self:
        """Return the same rows with withheld text replaced by notices."""
        queryset = self.all()
        queryset._iterable_class = reader.RedactedIterable
        return queryset

    def update(self, **values: Any) -> NoReturn:
        _reject_write(self.model, "update()")

    def bulk_create(self, objs: Iterable[Any], *args: Any, **options: Any) -> NoReturn:
        _reject_write(self.model, "bulk_create()")

    def bulk_update(self, objs: Iterable[Any], *args: Any, **options: Any) -> NoReturn:
        _reject_write(self.model, "bulk_update()")

    def delete(self) -> NoReturn:
        _reject_write(self.model, "delete()")

    # Django's markers, which stop templates and managers from calling these methods.
    update.alters_data = delete.alters_data = True  # type: ignore[attr-defined]
    delete.queryset_only = True  # type: ignore[attr-defined]


GovernedManager = models.Manager.from_queryset(GovernedQuerySet)


class UndiscardedManager(GovernedManager):
    """Leave out the rows that match the model's `DISCARDED` filter. `_base_manager` and foreign keys reach them."""

    def get_queryset(self) -> Any:
        model: Any = self.model
        return super().get_queryset().exclude(model.DISCARDED)


class Ledgered(models.Model):
    """A model whose changes are each written to the ledger, and whose rows are never deleted."""

    objects = GovernedQuerySet.as_manager()

    # Set on load if all the row's text is withheld from the public (see `models.redaction`).
    is_withheld = False

    class Meta:
        abstract = True

    def save(self, *args: Any, **options: Any) -> None:
        if self.__dict__.get("_held"):
            _reject_write(type(self), "save() of a redacted row")
        super().save(*args, **options)

    @classmethod
    def from_db(cls, db: str | None, field_names: Collection[str], values: Collection[Any], **options: Any) -> Self:
        """Redact the row for the current reader."""
        return reader.redact_for_reader(super().from_db(db, field_names, values, **options))

    def delete(self, *args: Any, **options: Any) -> NoReturn:
        _reject_write(type(self), "delete()")


class AppendOnly(Ledgered):
    """A model whose rows cannot change once saved."""

    class Meta:
        abstract = True

    def save(self, *args: Any, **options: Any) -> None:
        if not self._state.adding:
            _reject_write(type(self), "save() of an existing row")
        super().save(*args, **options)
