"""Bulk inserts, updates and deletes that also write django-simple-history records."""

from collections.abc import Sequence

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import connection, models, transaction
from django.utils import timezone

BATCH_SIZE = 500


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
