"""Write changes to many listings in bulk, with their django-simple-history records and undo log."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import connection, models, transaction
from django.utils import timezone

from localoffer.listings.edits.undo_log import Changed, Created, Entry, Removed
from localoffer.models import Service, ServiceTerm
from localoffer.models.services.parts import build_missing_topic

BATCH_SIZE = 500


class EditWriter:
    """Collect changes, each for one listing, until `write()`."""

    def __init__(self) -> None:
        self.entries: dict[UUID, list[Entry]] = defaultdict(list)
        self.created: dict[type[models.Model], list[models.Model]] = defaultdict(list)
        self.removed: dict[type[models.Model], list[models.Model]] = defaultdict(list)
        self.changed: dict[type[models.Model], set[models.Model]] = defaultdict(set)
        self.fields: dict[type[models.Model], set[str]] = defaultdict(set)

    def create(self, service: Service, row: models.Model) -> None:
        self.created[type(row)].append(row)
        self.entries[service.pk].append(Created(row))

    def remove(self, service: Service, row: models.Model) -> None:
        self.removed[type(row)].append(row)
        self.entries[service.pk].append(Removed(row))

    def change(self, service: Service, row: models.Model, name: str, value: Any) -> None:
        self.entries[service.pk].append(Changed(row, {name: getattr(row, name)}))
        setattr(row, name, value)
        self.changed[type(row)].add(row)
        self.fields[type(row)].add(name)

    def add_missing_topic(self, service: Service) -> None:
        """Give a changed place to go the default topic, unless it has or is about to get one."""
        if service.pk not in self.entries or not service.is_place_to_go:
            return
        links = [row for row in self.created.get(ServiceTerm, ()) if isinstance(row, ServiceTerm)]
        if any(link.service_id == service.pk and link.term.vocabulary.code == "topic" for link in links):
            return
        if link := build_missing_topic(service):
            self.create(service, link)

    def write(self, *, reason: str, by: AbstractBaseUser | None) -> dict[UUID, list[Any]]:
        """Save the changes, and return the undo log of each changed listing. Call inside a transaction."""
        for rows in self.removed.values():
            delete_with_history(rows, reason=reason, by=by)
        for rows in self.created.values():
            create_with_history(rows, reason=reason, by=by)
        for model, changed in self.changed.items():
            update_with_history(list(changed), sorted(self.fields[model]), reason=reason, by=by)
        return {key: [entry.to_json() for entry in entries] for key, entries in self.entries.items()}


def create_with_history(rows: Sequence[models.Model], *, reason: str, by: AbstractBaseUser | None) -> None:
    """Insert `rows`, all of one model, and their history records."""
    with transaction.atomic():
        type(rows[0])._default_manager.bulk_create(rows, batch_size=BATCH_SIZE)
        _copy_to_history(rows, "+", reason, by)


def update_with_history(
    rows: Sequence[models.Model], names: Sequence[str], *, reason: str, by: AbstractBaseUser | None
) -> None:
    """Update the fields `names` of `rows`, all of one model, and write their history records."""
    with transaction.atomic():
        type(rows[0])._default_manager.bulk_update(rows, names, batch_size=BATCH_SIZE)
        _copy_to_history(rows, "~", reason, by)


def delete_with_history(rows: Sequence[models.Model], *, reason: str, by: AbstractBaseUser | None) -> None:
    """Delete `rows`, all of one model with integer keys, and write their history. Sends no signals and never cascades."""
    table = connection.ops.quote_name(rows[0]._meta.db_table)
    with transaction.atomic(), connection.cursor() as cursor:
        _copy_to_history(rows, "-", reason, by)
        for start in range(0, len(rows), BATCH_SIZE):
            keys = [row.pk for row in rows[start : start + BATCH_SIZE]]
            placeholders = ", ".join(["%s"] * len(keys))
            cursor.execute(f"DELETE FROM {table} WHERE id IN ({placeholders})", keys)  # noqa: S608  no user text


def _copy_to_history(rows: Sequence[models.Model], history_type: str, reason: str, by: AbstractBaseUser | None) -> None:
    """Copy `rows` to the history table with INSERT ... SELECT, which is much faster than sending the values again."""
    model = type(rows[0])
    history = model.history.model  # type: ignore[attr-defined]  # simple-history's
    history_values = {
        "history_type": history_type,
        "history_date": timezone.now(),
        "history_change_reason": reason,
        "history_user_id": by.pk if by else None,
    }
    fields = {field.attname: field for field in history._meta.concrete_fields}
    copied = [field.attname for field in history.tracked_fields]
    added = [models.Value(value, output_field=fields[name]) for name, value in history_values.items()]
    quote = connection.ops.quote_name
    columns = ", ".join(quote(fields[name].column) for name in (*copied, *history_values))
    with connection.cursor() as cursor:
        for start in range(0, len(rows), BATCH_SIZE):
            keys = [row.pk for row in rows[start : start + BATCH_SIZE]]
            queryset = model._base_manager.filter(pk__in=keys).order_by("pk").values_list(*copied, *added)
            select, values = queryset.query.sql_with_params()
            cursor.execute(f"INSERT INTO {quote(history._meta.db_table)} ({columns}) {select}", values)
