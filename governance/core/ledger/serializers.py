"""Serialize ledger entries for hashing and export, and rows for payloads."""

import hashlib
import hmac
import json
from collections.abc import Iterator
from datetime import UTC, datetime
from decimal import Decimal
from functools import cache
from typing import Any

from django.db import models
from django.db.models.functions import Coalesce

from governance.core.ledger import registry
from governance.core.ledger.canonical_json import canonical
from governance.models import DateCorrection, Decision, LedgerEntry, LedgerPayload
from governance.models.hiding import reader

VERSION = 1
# Exported in place of a missing payload.
NOT_HELD = "not held"
GENESIS_HASH = "0" * 64
HASHED_FIELDS = ("version", "seq", "at", "actor", "action", "subject", "payload_digest", "previous")


def hashed_fields(entry: LedgerEntry) -> dict[str, Any]:
    """Return the eight fields that an entry's hash covers."""
    return {name: getattr(entry, name) for name in HASHED_FIELDS}


def serialize_entry(entry: LedgerEntry, *, ground: str | None = None) -> dict[str, Any]:
    """Return an entry in the export format. If `ground` is given, the payload is withheld."""
    return hashed_fields(entry) | {"hash": entry.hash} | ({"withheld": ground} if ground else _payload(entry))


def _payload(entry: LedgerEntry) -> dict[str, Any]:
    try:
        return {"payload": json.loads(entry.payload.canonical)}
    except (LedgerPayload.DoesNotExist, ValueError):  # missing, or no longer valid JSON
        return {"withheld": NOT_HELD}


def subject_of(row: models.Model) -> str:
    """Return the ledger's identifier for a row, such as `decision:7`."""
    return f"{row._meta.model_name}:{row.pk}"


@reader.unredacted()
def serialize_row(row: models.Model) -> dict[str, Any]:
    """Read a row from the database and return its values as they appear in a payload."""
    model: Any = type(row)
    (values,) = _select_values(model).filter(pk=row.pk)
    return _serialize(model, values)


@cache
def _select_values(model: type[models.Model]) -> models.QuerySet[Any, Any]:
    """Return a queryset to filter. It is built once, because building it takes longer than running it."""
    return _with_corrected_dates(model._base_manager.order_by()).values(*_columns(model))


def _with_corrected_dates(rows: models.QuerySet[Any, Any]) -> models.QuerySet[Any, Any]:
    """A decision's entry has its date and shortfalls as last corrected. The ledger does not rely on derived state."""
    if rows.model is not Decision:
        return rows
    latest = DateCorrection.objects.filter(decision=models.OuterRef("pk")).order_by("-pk")[:1]
    return rows.annotate(
        decided_on=Coalesce(models.Subquery(latest.values("decided_on")), "first_decided_on"),
        shortfalls=Coalesce(models.Subquery(latest.values("shortfalls")), "first_shortfalls"),
    )


def decision_context(row: models.Model) -> dict[str, Any]:
    """Return the body name and fingerprint that a decision refers to only by ID.

    The verifier compares them with the published decision.
    """
    if not isinstance(row, Decision):
        return {}
    return {"body": row.body_name, "fingerprint": row.pin.fingerprint if row.pin else None}


def serialize_rows(
    queryset: models.QuerySet, *, of: type[models.Model] | None = None
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the subject and values of each row. For a history queryset, pass the original model as `of`."""
    model = of or queryset.model
    for row in _with_corrected_dates(queryset).order_by("pk").values(*_columns(model)).iterator(chunk_size=500):
        yield f"{model._meta.model_name}:{row[model._meta.pk.attname]}", _serialize(model, row)


def serialize_unredacted(row: models.Model) -> dict[str, Any]:
    """Serialize a loaded row's unredacted values without another query."""
    return _serialize(type(row), {name: reader.stored_value(row, name) for name in _columns(type(row))})


def serialize_redacted(row: models.Model) -> dict[str, Any]:
    """Serialize a loaded row as the current reader may see it."""
    return _serialize(type(row), {name: getattr(row, name) for name in _columns(type(row))})


def changed_columns(now: dict[str, Any], then: dict[str, Any]) -> list[str]:
    """Return the columns of `then` that differ in `now`. Older entries lack columns added by later migrations."""
    return sorted(name for name in then if name not in now or canonical(now[name]) != canonical(then[name]))


def _columns(model: type[models.Model]) -> list[str]:
    return [field.column for field in model._meta.concrete_fields if field.column]


def _serialize(model: type[models.Model], row: dict[str, Any]) -> dict[str, Any]:
    policy = registry.get_policy(model)
    serialized = {name: _digested(value) if name in policy.by_digest else _json(value) for name, value in row.items()}
    if policy.salted:
        salt = str(serialized.pop("salt"))
        serialized |= {name: _salted(serialized[name], salt) for name in policy.salted}
    return serialized


def format_timestamp(at: datetime) -> str:
    """Format a time for the ledger: UTC, to the microsecond."""
    return at.astimezone(UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")


def _digested(text: str) -> dict[str, str]:
    return {"sha256": hashlib.sha256(text.encode()).hexdigest()}


def _salted(value: Any, salt: str) -> dict[str, str]:
    """Return an HMAC that can be checked only by someone who has the row's salt."""
    return {"salted": hmac.new(salt.encode(), canonical(value), hashlib.sha256).hexdigest()}


def _json(value: Any) -> Any:
    if isinstance(value, datetime):
        return format_timestamp(value)
    if isinstance(value, Decimal):
        return f"{value.normalize():f}"  # the database adds trailing zeros
    return value.isoformat() if hasattr(value, "isoformat") else value
