"""Write rows together with their ledger entries, and export the hash chain.

The chain holds only IDs and digests. Text is stored outside it, in payloads. `audit/integrity.py` verifies the
chain.
"""

import hashlib
import json
import os
import secrets
from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path
from types import MappingProxyType
from typing import Any, TypeVar

from django.db import connection, models, transaction
from django.utils import timezone
from django.utils.text import capfirst

from governance.core.ledger import registry, visibility
from governance.core.ledger.actors import Actor, actor_reference, declare_actor, person_of
from governance.core.ledger.canonical_json import canonical, digest
from governance.core.ledger.serializers import (
    GENESIS_HASH,
    VERSION,
    changed_columns,
    decision_context,
    format_timestamp,
    hashed_fields,
    serialize_entry,
    serialize_row,
    serialize_unredacted,
    subject_of,
)
from governance.exceptions import ActionError, raise_if_errors
from governance.models import LedgerEntry, LedgerPayload
from governance.models.hiding import reader
from governance.verify import NOT_EXPORTED
from signpost.errors import ErrorDetail

CORRECTED = "record.corrected"
CORRECTED_IN_PUBLIC = "record.corrected_in_public"

# An arbitrary advisory lock ID shared by all writers.
_LOCK = 0x5167_6E70

Row = TypeVar("Row", bound=models.Model)

_EMPTY: Mapping[str, str | None] = MappingProxyType({})
# Payloads loaded by `prefetch_payloads()`. They are fetched in batches because databases limit query parameters.
_prefetched: ContextVar[Mapping[str, str | None]] = ContextVar("governance_ledger_read_together", default=_EMPTY)
_BATCH_SIZE = 5000


@contextmanager
def write_transaction() -> Iterator[None]:
    """Open a transaction that holds the ledger's write lock, so that data read inside it cannot go stale."""
    with transaction.atomic(), reader.unredacted():
        _lock_chain()
        yield


def save_with_entry(row: Row, *, action: str, by: Actor, why: str = "") -> Row:
    """Save `row` and append a ledger entry with its values as stored in the database.

    A redaction notice from an admin form is never saved over the real text. Raise `ActionError` if it was edited.
    """
    if edited := reader.restore_redacted_text(row):
        message = "“{}” contains redacted text that you cannot read. Leave it unchanged, or replace all of it."
        labels = [capfirst(field.verbose_name) for field in row._meta.fields if field.name in edited]
        raise ActionError([ErrorDetail(message.format(label), code="notice_edited") for label in labels])
    person = person_of(by)
    row._history_user = person.user if person else None  # type: ignore[attr-defined]
    row._change_reason = action  # type: ignore[attr-defined]
    with _in_actor_transaction(actor_reference(by)):
        row.save()
        append(actor=actor_reference(by), action=action, subject=subject_of(row), payload=_build_payload(row, why))
    return row


def append_row(row: models.Model, *, action: str, by: Actor, why: str = "") -> LedgerEntry:
    """Append an entry with the values that `row` now reads from the database, without saving it."""
    return append(actor=actor_reference(by), action=action, subject=subject_of(row), payload=_build_payload(row, why))


def _build_payload(row: models.Model, why: str) -> dict[str, Any]:
    payload: dict[str, Any] = {"row": serialize_row(row)}
    if context := decision_context(row):
        payload["reads"] = context
    if why:
        payload["why"] = why
    return payload


def save_correction(row: Row, *, reason: str, was_public: bool, by: Actor) -> Row:
    """Save a changed row inside the caller's transaction. Raise `ActionError` if there is no reason."""
    raise_if_errors(validate_correction_reason(reason))
    action = CORRECTED_IN_PUBLIC if was_public else CORRECTED
    return save_with_entry(row, action=action, by=by, why=reason.strip())


def validate_correction_reason(reason: str) -> list[str]:
    if reason.strip():
        return []
    return [ErrorDetail("Enter a reason for the correction.", code="reason_required")]


@contextmanager
def _in_actor_transaction(actor: str) -> Iterator[None]:
    """Declare `actor`, and require a transaction so that a change and its entry are committed together."""
    if not connection.in_atomic_block:
        raise transaction.TransactionManagementError(
            "A ledger entry must be written in the same transaction as its change."
        )
    with declare_actor(actor):
        yield


def append(*, actor: str, action: str, subject: str, payload: dict[str, Any]) -> LedgerEntry:
    """Append an entry to the chain, inside the caller's transaction.

    `payload` is a JSON object. Raise ValueError if `actor` is not a valid actor reference.
    """
    with _in_actor_transaction(actor):
        return _append(actor, action, subject, payload)


def _append(actor: str, action: str, subject: str, payload: dict[str, Any]) -> LedgerEntry:
    _lock_chain()
    last = head()
    salted_payload = canonical(payload | {"salt": secrets.token_hex(16)})
    entry = LedgerEntry(
        version=VERSION,
        seq=last.seq + 1 if last else 1,
        at=format_timestamp(timezone.now()),
        actor=actor,
        action=action,
        subject=subject,
        payload_digest=hashlib.sha256(salted_payload).hexdigest(),
        previous=last.hash if last else GENESIS_HASH,
    )
    entry.hash = digest(hashed_fields(entry))
    entry.save(force_insert=True)
    LedgerPayload.objects.create(entry=entry, canonical=salted_payload.decode())
    return entry


def matches_ledger(*rows: models.Model) -> bool:
    """Return whether each row matches its latest ledger entry in the columns that affect publication.

    A row alone is not proof. A withheld or erased payload cannot be compared, and counts as a match.
    """
    subjects = {subject_of(row) for row in rows}
    payloads = _prefetched.get()
    if not subjects <= payloads.keys():
        payloads = _latest_payloads(subjects)
    return all(subject_of(row) in payloads and _matches_payload(row, payloads[subject_of(row)]) for row in rows)


@contextmanager
def prefetch_payloads(rows: Iterable[models.Model]) -> Iterator[None]:
    """Load the latest payloads of `rows` once, for read-only code that calls `matches_ledger()` on each."""
    before = _prefetched.get()
    _prefetched.set({**before, **_latest_payloads({subject_of(row) for row in rows} - before.keys())})
    try:
        yield
    finally:
        _prefetched.set(before)


@reader.unredacted()
def _latest_payloads(subjects: Iterable[str]) -> dict[str, str | None]:
    """Map each subject to its latest payload, or None if it was withheld or erased. Omit subjects with no entry."""
    payloads: dict[str, str | None] = {}
    ordered = sorted(subjects)
    for start in range(0, len(ordered), _BATCH_SIZE):
        entries = LedgerEntry.objects.filter(subject__in=ordered[start : start + _BATCH_SIZE]).order_by("seq")
        payloads |= dict(entries.values_list("subject", "payload__canonical"))
    return payloads


def _matches_payload(row: models.Model, payload: str | None) -> bool:
    if payload is None:
        return True
    current = serialize_unredacted(row)
    recorded = json.loads(payload)["row"]
    publishes = registry.get_policy(type(row)).publishes or recorded
    return not changed_columns(current, {name: value for name, value in recorded.items() if name in publishes})


@reader.unredacted()
def head() -> LedgerEntry | None:
    """Return the last entry of the chain."""
    return LedgerEntry.objects.order_by("seq").last()


def export(
    file: Path,
    *,
    progress: Callable[[Iterator[bytes]], Iterable[bytes]] = iter,
    subjects: Container[str] | None = None,
    up_to: LedgerEntry | None = None,
) -> LedgerEntry | None:
    """Write the chain to `file` atomically, one entry per line followed by a checkpoint, and return the last entry.

    `progress` wraps the iterator of lines. If `subjects` is given, entries about other rows are exported without
    their payloads. Entries after `up_to` are left out. Raise OSError if the file cannot be written.
    """
    last = up_to or head()
    sha256 = hashlib.sha256()
    temporary = file.with_name(f".{file.name}.{os.getpid()}.making")
    try:
        with temporary.open("wb") as out, reader.unredacted():
            for line in progress(_lines(last, subjects)):
                out.write(line)
                sha256.update(line)
            out.write(_checkpoint(last, sha256.hexdigest()))
        temporary.replace(file)
    finally:
        temporary.unlink(missing_ok=True)
    return last


def _lines(last: LedgerEntry | None, subjects: Container[str] | None) -> Iterator[bytes]:
    chain = LedgerEntry.objects.filter(seq__lte=last.seq if last else 0).order_by("seq").select_related("payload")
    redactions = visibility.PayloadFilter()
    for entry in chain.iterator(chunk_size=500):
        is_wanted = subjects is None or entry.subject in subjects
        ground = redactions.ground_of(entry) if is_wanted else NOT_EXPORTED
        yield canonical(serialize_entry(entry, ground=ground)) + b"\n"


def _checkpoint(last: LedgerEntry | None, file_sha256: str) -> bytes:
    line = {
        "checkpoint": {
            "at": format_timestamp(timezone.now()),
            "count": last.seq if last else 0,
            "head": last.hash if last else GENESIS_HASH,
        },
        "file_sha256": file_sha256,
    }
    return canonical(line | {"hash": digest(line)}) + b"\n"


def _lock_chain() -> None:
    # On SQLite, every transaction takes the write lock when it begins (IMMEDIATE mode, in the settings).
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute("SELECT pg_advisory_xact_lock(%s)", [_LOCK])
