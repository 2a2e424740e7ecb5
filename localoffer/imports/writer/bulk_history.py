"""Many rows and their histories into the database at once."""

from collections.abc import Sequence

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import connection, models, transaction
from django.utils import timezone

# Of how many rows the history is written at once.
TOGETHER = 500


def create_with_history(rows: Sequence[models.Model], *, reason: str, by: AbstractBaseUser | None) -> None:
    """Insert `rows`, all of one model, and what their history says of it."""
    with transaction.atomic():
        type(rows[0])._default_manager.bulk_create(rows, batch_size=TOGETHER)
        _keep_as_they_stand(rows, "+", reason, by)


def update_with_history(
    rows: Sequence[models.Model], names: Sequence[str], *, reason: str, by: AbstractBaseUser | None
) -> None:
    """Write the fields called `names` of `rows`, all of one model, and what their history says of it."""
    with transaction.atomic():
        type(rows[0])._default_manager.bulk_update(rows, names, batch_size=TOGETHER)
        _keep_as_they_stand(rows, "~", reason, by)


def _keep_as_they_stand(rows: Sequence[models.Model], act: str, reason: str, by: AbstractBaseUser | None) -> None:
    """Copy `rows` into their history. The database does it itself: to send it all a second time takes an import longer
    than to write the rows."""
    model = type(rows[0])
    history = model.history.model  # type: ignore[attr-defined]  # simple-history's
    said = {
        "history_type": act,
        "history_date": timezone.now(),
        "history_change_reason": reason,
        "history_user_id": by.pk if by else None,
    }
    fields = {field.attname: field for field in history._meta.concrete_fields}
    copied = [field.attname for field in history.tracked_fields]
    added = [models.Value(value, output_field=fields[name]) for name, value in said.items()]
    quote = connection.ops.quote_name
    columns = ", ".join(quote(fields[name].column) for name in (*copied, *said))
    with connection.cursor() as cursor:
        for start in range(0, len(rows), TOGETHER):
            keys = [row.pk for row in rows[start : start + TOGETHER]]
            standing = model._base_manager.filter(pk__in=keys).order_by("pk").values_list(*copied, *added)
            select, values = standing.query.sql_with_params()
            cursor.execute(f"INSERT INTO {quote(history._meta.db_table)} ({columns}) {select}", values)
