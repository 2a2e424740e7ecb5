"""Erase text from one governed row and its copies, with a receipt and a ledger entry."""

# ruff: noqa: S608 (statements are made of our own names of tables and columns, nothing from outside)

from collections.abc import Mapping, Sequence
from typing import Any

from django.db import connection
from django.db.models import Model
from django.utils import timezone
from wagtail.log_actions import log
from wagtail.models import Comment, CommentReply, ModelLogEntry, Page, PageLogEntry, Revision

from governance.core.ledger import chain, erasure_triggers
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.actors import actor_reference, declare_actor
from governance.core.ledger.serializers import serialize_row, subject_of
from governance.documents.priorities import delete_erased_priorities
from governance.models import Decision, Edition, Erasure, ErasureRequest, LedgerEntry, LedgerPayload, Person, Pin, Risk
from governance.models.bodies import new_salt
from governance.models.hiding.columns import SLUG_COLUMN
from governance.models.hiding.matching import Edit, apply_edits, drop_overlaps
from governance.models.hiding.reader import neutral_slug, unredacted
from governance.privacy.erasure import leftovers
from governance.privacy.erasure.cells import Cell, write_cell
from governance.signals import record_changed
from signpost.database.erasure import ERASED

PAGE_LOG_ACTION = "governance.erase_text"
_PAGE_PARTS = (Page, Revision, PageLogEntry, Comment, CommentReply)


def erase_from_row(
    *, request: ErasureRequest, row: Model, edits: Mapping[Cell, Sequence[Edit]], by: Person, sha256: str = ""
) -> Erasure:
    """Make the edits, and return the receipt. `sha256` is the hash to keep, if the row's file is deleted with it."""
    subject = subject_of(row)
    policy = ledger_registry.get_policy(type(row))
    is_gone = policy.erased_whole and subject == request.subject
    receipt = Erasure(
        request=request,
        subject=subject,
        sha256=sha256 or _get_fingerprint(row),
        up_to=LedgerEntry.objects.order_by("-seq").values_list("seq", flat=True)[0],
        at=timezone.now(),
    )
    chain.save_with_entry(receipt, action="erasure.made", by=by)
    slug_cells = [cell for cell in edits if type(cell.row) is type(row) and cell.field.name == SLUG_COLUMN]
    if isinstance(row, Edition) and any(type(cell.row) is Page and cell.field.name == "slug" for cell in edits):
        leftovers.delete_redirects(row.page)

    with declare_actor(actor_reference(by)), erasure_triggers.declare_erasure(subject):
        for cell in edits.keys() - slug_cells:
            _write(cell, edits[cell], subject)
        if isinstance(row, Person | Risk):
            _rotate_salt(row)
        if is_gone:
            _delete_row(row)

    payload: dict[str, Any] = {name: getattr(row, name) for name in policy.outlasting} if is_gone else {}
    if not is_gone and type(row) in ledger_registry.recorded_models():
        with unredacted():
            row = type(row)._base_manager.get(pk=row.pk)
        if slug_cells:
            setattr(row, SLUG_COLUMN, neutral_slug(row))
            chain.save_with_entry(row, action=f"{row._meta.model_name}.readdressed", by=by)
        payload = {"row": serialize_row(row)}
    if isinstance(row, Pin):
        delete_erased_priorities(row)
    chain.append(actor=actor_reference(by), action=f"{row._meta.model_name}.erased", subject=subject, payload=payload)
    _announce(row, edits, by)
    return receipt


def _write(cell: Cell, edits: Sequence[Edit], subject: str) -> None:
    if cell.model is LedgerPayload:
        _run("DELETE FROM governance_ledgerpayload WHERE entry_id = %s", cell.row.pk)
    elif issubclass(cell.model, (*_PAGE_PARTS, ModelLogEntry)):
        write_cell(cell, apply_edits(cell.text, edits))
    else:
        _write_markers(cell, edits, subject)


def _write_markers(cell: Cell, edits: Sequence[Edit], subject: str) -> None:
    """The triggers let one statement replace one declared spelling, and only with the marker."""
    meta = cell.row._meta
    statement = f'UPDATE "{meta.db_table}" SET "{cell.field.column}" = %s WHERE "{meta.pk.column}" = %s'
    by_spelling: dict[str, list[Edit]] = {}
    for edit in drop_overlaps(edits):
        by_spelling.setdefault(cell.text[edit.start : edit.end], []).append(edit._replace(text=ERASED))
    made: list[Edit] = []
    for spelling, copies in by_spelling.items():
        made += copies
        with erasure_triggers.declare_erasure(subject, spelling):
            _run(statement, apply_edits(cell.text, made)[: cell.field.max_length], cell.row.pk)


def _get_fingerprint(row: Model) -> str:
    """Return the hash to keep as evidence: a snapshot's fingerprint, or the last payload's digest."""
    if isinstance(row, Pin):
        return row.fingerprint
    last = LedgerEntry.objects.filter(subject=subject_of(row)).order_by("-seq").first()
    return last.payload_digest if last else ""


def _rotate_salt(row: Person | Risk) -> None:
    """Replace the row's salt, so that guessed text cannot be tested against the digests in the ledger."""
    salt = new_salt()
    for table, key in _list_tables(type(row)):
        _run(f'UPDATE "{table}" SET salt = %s WHERE "{key}" = %s', salt, row.pk)


def _delete_row(row: Model) -> None:
    entries = LedgerPayload.objects.filter(entry__subject=subject_of(row)).values_list("entry", flat=True)
    for entry in list(entries):
        _run("DELETE FROM governance_ledgerpayload WHERE entry_id = %s", entry)
    for table, key in reversed(_list_tables(type(row))):
        _run(f'DELETE FROM "{table}" WHERE "{key}" = %s', row.pk)


def _list_tables(model: Any) -> list[tuple[str, str]]:
    """Return (table, key column) for a model and its history."""
    models = [model, model.history.model] if hasattr(model, "history") else [model]
    return [(table._meta.db_table, model._meta.pk.column) for table in models]


def _announce(row: Model, edits: Mapping[Cell, Sequence[Edit]], by: Person) -> None:
    """Update the searches, and tell any open editor that the page has changed."""
    edition = row.edition if isinstance(row, Pin) else row
    if isinstance(edition, Edition) and any(isinstance(cell.row, _PAGE_PARTS) for cell in edits):
        page = Page.objects.get(pk=edition.page_id).specific
        page.save(clean=False)
        log(instance=page, action=PAGE_LOG_ACTION, user=by.user)
    if isinstance(row, Decision):
        record_changed.send(sender=Decision, pk=row.pk)
    elif isinstance(row, Pin):
        for pk in Decision.records.filter(pin=row).values_list("pk", flat=True):
            record_changed.send(sender=Decision, pk=pk)


def _run(statement: str, *parameters: Any) -> None:
    with connection.cursor() as cursor:
        cursor.execute(statement, parameters)
