"""Overwrite or delete what the database holds about a row. The triggers allow this only in a declared erasure."""

# ruff: noqa: S608 (statements are made of our own names of tables and columns, nothing from outside)

import json
from collections.abc import Iterable
from typing import Any

from django.core.serializers.json import DjangoJSONEncoder
from django.db import connection
from django.db.models import Model
from wagtail.models import Revision

from governance.core.files import storage
from governance.models import LedgerPayload, Person, Pin, Risk
from governance.models.bodies import new_salt
from governance.privacy.erasure import draft_revisions
from governance.privacy.erasure import repeats as erasure_repeats
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.erasure.scope import ErasureTarget
from governance.privacy.hiding.columns import ERASED, text_columns
from governance.privacy.hiding.matching import map_strings
from governance.privacy.hiding.reader import neutral_slug
from governance.privacy.whole_words import erase_words, has_words


def overwrite(row: Model, words: str) -> None:
    model = type(row)
    for table, key in _tables(model):
        for column in (field.column for field in model._meta.concrete_fields if field.name in text_columns(model)):
            with connection.cursor() as cursor:
                cursor.execute(f'SELECT DISTINCT "{column}" FROM "{table}" WHERE "{key}" = %s', [row.pk])
                stored = [text for (text,) in cursor.fetchall() if text and has_words(text, words)]
            statement = f'UPDATE "{table}" SET "{column}" = %s WHERE "{key}" = %s AND "{column}" = %s'
            for text in stored:
                _run(statement, erase_words(text, words), row.pk, text)


def rotate_salt(row: Person | Risk) -> None:
    """Replace the row's salt, so that guessed text cannot be tested against the digests in the ledger."""
    salt = new_salt()
    for table, key in _tables(type(row)):
        _run(f'UPDATE "{table}" SET salt = %s WHERE "{key}" = %s', salt, row.pk)


def erase_from_revision(pin: Pin, words: Iterable[str]) -> None:
    """Erase the text from the snapshot's Wagtail revision.

    The revision is emptied if the whole snapshot was erased. Otherwise the rest is kept, because the edition may
    still be awaiting approval.
    """
    is_gone = Pin.objects.values_list("content", flat=True).get(pk=pin.pk) == ERASED
    revision = Revision.objects.get(pk=pin.revision_id)
    slug = neutral_slug(pin.edition)  # the page's new slug
    remaining = {} if is_gone else erase_from_json(revision.content, words) | {"slug": slug, "url_path": f"/{slug}/"}
    if is_gone and erasure_scope.is_copy_of_current_draft(pin):
        remaining = draft_revisions.build_blank_content(pin)
    content = json.dumps(remaining, cls=DjangoJSONEncoder)
    statement = "UPDATE wagtailcore_revision SET content = %s, object_str = %s WHERE id = %s"
    _run(statement, content, ERASED if is_gone else erase_from_json(revision.object_str, words), pin.revision_id)


def erase_from_json(value: Any, words: Iterable[str]) -> Any:
    """Replace the text with the erasure marker in a JSON value, including in nested JSON strings such as
    StreamFields.
    """

    def read(text: str) -> str:
        for phrase in words:
            for variant in (phrase, json.dumps(phrase, ensure_ascii=False)[1:-1], json.dumps(phrase)[1:-1]):
                text = erase_words(text, variant)
        return text

    return map_strings(value, read)


def delete_row(row: Model) -> None:
    for table, key in reversed(_tables(type(row))):
        _run(f'DELETE FROM "{table}" WHERE "{key}" = %s', row.pk)


def delete_payloads(target: ErasureTarget, up_to: int, *, everything: bool) -> None:
    payloads = LedgerPayload.objects.filter(entry__subject=target.subject, entry__seq__lte=up_to)
    stored = list(payloads.order_by("entry").values_list("entry", "canonical"))
    for entry in [entry for entry, _ in stored] if everything else erasure_repeats.entries_containing(target, stored):
        _run("DELETE FROM governance_ledgerpayload WHERE entry_id = %s", entry)


def clean_up_after_commit(hashes: set[str]) -> None:
    """After the commit, delete the files and truncate SQLite's write-ahead log, which still holds the old pages."""
    for sha256 in hashes:
        storage.path(sha256).unlink(missing_ok=True)
    if connection.vendor == "sqlite" and not connection.in_atomic_block:
        _run("PRAGMA wal_checkpoint(TRUNCATE)")


def _tables(model: type[Model]) -> list[tuple[str, str]]:
    """Return (table, key column) for a model and its history."""
    key = str(model._meta.pk.column)
    history = getattr(model, "history", None)
    return [(model._meta.db_table, key), *([(history.model._meta.db_table, key)] if history is not None else [])]


def _run(statement: str, *parameters: Any) -> None:
    with connection.cursor() as cursor:
        cursor.execute(statement, parameters)
