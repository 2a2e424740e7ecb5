"""Base classes: change history that survives inline forms and deleted users, and a pre-delete hook that runs once for a
batch."""

from collections.abc import Collection
from functools import cache
from typing import Any, TypeVar

from django.db import models, transaction
from django.dispatch import Signal
from modelcluster.fields import ParentalKey
from simple_history.manager import HistoryManager
from simple_history.models import HistoricalRecords

from localoffer.lib.text import legible


class OneManager(HistoryManager):
    """simple_history makes a manager's class anew each time a history is looked at: at every save, and thirty times for a
    page of the feed. This is made once."""

    @classmethod
    @cache
    def from_queryset(cls, queryset_class: type[models.QuerySet], class_name: str | None = None) -> Any:
        return super().from_queryset(queryset_class, class_name)


class History(HistoricalRecords):
    """The history of a listing's record.

    The editor is kept as a number, so that deleting an account never rewrites history; and a
    ParentalKey becomes a plain key, since a copy in the history is no part of its parent's form.
    """

    def __init__(self, **options: Any) -> None:
        options.setdefault("history_user_id_field", models.IntegerField(null=True))
        options.setdefault("history_manager", OneManager)
        super().__init__(**options)

    def copy_fields(self, model: type[models.Model]) -> dict[str, models.Field]:
        fields = super().copy_fields(model)
        for name, field in fields.items():
            if isinstance(field, ParentalKey):
                fields[name] = models.ForeignKey(
                    field.remote_field.model,
                    on_delete=models.DO_NOTHING,
                    related_name="+",
                    null=True,
                    blank=True,
                    db_constraint=False,
                )
        return fields


class Tracked(models.Model):
    """A row, its history and search's note of it are written together or not at all."""

    # What the next row of the history says of who and why (django-simple-history).
    _history_user: Any
    _change_reason: str
    # Whether its words are those the public may read (`privacy.masking`), which must never replace what it says.
    is_masked = False

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        if self.is_masked:
            raise TypeError("What the public reads of a record is not what it says, and is never saved.")
        with transaction.atomic():
            super().save(*args, **kwargs)

    def delete(self, *args: Any, **kwargs: Any) -> tuple[int, dict[str, int]]:
        with transaction.atomic():
            return super().delete(*args, **kwargs)

    def clean_fields(self, exclude: Collection[str] | None = None) -> None:
        """Also takes out what nobody sees, and what no feed or spreadsheet can hold (`legible`)."""
        for field in self._meta.concrete_fields:
            if isinstance(text := getattr(self, field.attname, None), str):
                setattr(self, field.attname, legible(text))
        super().clean_fields(exclude)


# Sent by the model, with the `keys` of those that leave. Of what is deleted only because it hangs from something else
# Django's own `pre_delete` tells.
leaving = Signal()

Record = TypeVar("Record", bound=models.Model)


class LeavingQuerySet(models.QuerySet[Record]):
    def delete(self) -> tuple[int, dict[str, int]]:
        with transaction.atomic():
            leaving.send(self.model, keys=set(self.order_by().values_list("pk", flat=True)))
            return super().delete()

    # As Django's own: neither for templates nor for managers.
    delete.alters_data = True  # type: ignore[attr-defined]
    delete.queryset_only = True  # type: ignore[attr-defined]


class Leaving(models.Model):
    """Tells also where it is deleted alone."""

    class Meta:
        abstract = True

    def delete(self, *args: Any, **kwargs: Any) -> tuple[int, dict[str, int]]:
        with transaction.atomic():
            leaving.send(type(self), keys={self.pk})
            return super().delete(*args, **kwargs)
