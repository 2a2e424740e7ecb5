"""The one exception to the append-only triggers.

Text in a row's text columns may be replaced with the erasure marker if the transaction has declared an erasure and
an erasure is recorded for that row. No other column may change. The row's ledger payloads may be deleted, and so may
the history of a row that was disposed of.
"""

# ruff: noqa: S608 (conditions are made of our own names of tables and columns, nothing from outside)

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from functools import cache
from typing import Any

from django.db import connection

from governance.core.ledger import registry
from governance.models import Erasure, LedgerEntry, Pin
from governance.models.hiding.columns import text_columns
from signpost.database.erasure import ERASED

# The triggers read the row and the text being erased from these.
POSTGRESQL_SUBJECT = "governance.erasing"
POSTGRESQL_WORDS = "governance.erased_words"
SQLITE_SUBJECT = "governance_erasing"
SQLITE_WORDS = "governance_erased_words"
_subject: ContextVar[str | None] = ContextVar("governance_erasing", default=None)
_words: ContextVar[str | None] = ContextVar("governance_erased_words", default=None)

_ERASURES, _ENTRIES, _PINS = (model._meta.db_table for model in (Erasure, LedgerEntry, Pin))


@contextmanager
def declare_erasure(subject: str, words: str = "") -> Iterator[None]:
    """Declare to the database that the text `words` is being erased from `subject` for the duration of the block."""
    before = _subject.get(), _words.get()
    subject_token = _subject.set(subject)
    words_token = _words.set(words)
    _declare(subject, words)
    try:
        yield
        # Not in `finally`: a failed statement loses the declaration, and PostgreSQL runs nothing else until
        # rollback.
        _declare(before[0] or "", before[1] or "")
    finally:
        _subject.reset(subject_token)
        _words.reset(words_token)


def _declare(subject: str, words: str) -> None:
    if connection.vendor == "postgresql":
        with connection.cursor() as cursor:
            cursor.execute(
                "SELECT set_config(%s, %s, true), set_config(%s, %s, true)",
                [POSTGRESQL_SUBJECT, subject, POSTGRESQL_WORDS, words],
            )


def register_sqlite_functions(*, connection: Any, **kwargs: Any) -> None:
    """Register the functions that the triggers call on each SQLite connection, and zero overwritten content."""
    if connection.vendor == "sqlite":
        connection.connection.create_function(SQLITE_SUBJECT, 0, _subject.get)
        connection.connection.create_function(SQLITE_WORDS, 0, _words.get)
        connection.connection.execute("PRAGMA secure_delete = ON")


@dataclass(frozen=True, slots=True)
class ErasableTable:
    """A protected table: the model and key that its rows refer to, and its text columns."""

    kind: str
    key: str
    columns: tuple[str, ...]
    is_history: bool
    # The salt column. Each erasure changes it, so that guesses cannot be tested against earlier digests.
    salt: str = ""

    @property
    def arguments(self) -> list[str]:
        """The arguments of the PostgreSQL trigger function."""
        return [self.kind, self.key, "history" if self.is_history else "row", self.salt, *self.columns]

    def sqlite_condition(self, verb: str, columns: list[str]) -> str:
        """Return the SQL condition under which an UPDATE or DELETE is part of a declared erasure."""
        declared = sqlite_whole_row_condition(self.kind, self.key)
        if verb == "DELETE":
            return declared if self.is_history else "0"
        unchanged = [
            f'NEW."{column}" IS OLD."{column}"' for column in columns if column not in (*self.columns, self.salt)
        ]
        erased = []
        for column in self.columns:
            old = f'OLD."{column}"'
            new = f'NEW."{column}"'
            erased.append(f"({new} IS {old} OR {_erased_condition(old, new, f'{SQLITE_WORDS}()')})")
        return " AND ".join([declared, *unchanged, *erased])


def _erased_condition(old: str, new: str, words: str) -> str:
    """Return the SQL condition that the marker has replaced all copies of `words`, or some, and nothing else."""
    all_copies = f"{new} = replace({old}, {words}, '{ERASED}')"
    same_with_words = f"replace({new}, '{ERASED}', {words}) = replace({old}, '{ERASED}', {words})"
    less_text = f"length(replace({new}, '{ERASED}', '')) < length(replace({old}, '{ERASED}', ''))"
    return f"coalesce({all_copies} OR ({same_with_words} AND {less_text}), false)"


def sqlite_whole_row_condition(kind: str, key: str) -> str:
    """Return the SQL condition under which a whole row may be deleted by an erasure."""
    return (
        f"{SQLITE_SUBJECT}() IS ('{kind}:' || OLD.\"{key}\")"
        f" AND EXISTS (SELECT 1 FROM {_ERASURES} WHERE subject = {SQLITE_SUBJECT}())"
    )


def get_erasable_table(table: str) -> ErasableTable | None:
    """Return the erasable columns of a protected table, or None if it has none."""
    return _erasable().get(table)


@cache
def _erasable() -> dict[str, ErasableTable]:
    tables = {}
    for name, policy in registry.POLICIES.items():
        model = registry.get_model(name)
        history = getattr(model, "history", None)
        kind = str(model._meta.model_name)
        key = str(model._meta.pk.column)
        columns = text_columns(model)
        if columns and policy.kept is registry.Mutability.APPEND_ONLY:
            tables[model._meta.db_table] = ErasableTable(kind, key, columns, is_history=False)
        if history is not None:
            salt = "salt" if policy.salted else ""
            tables[history.model._meta.db_table] = ErasableTable(kind, key, columns, is_history=True, salt=salt)
    return tables


SQLITE_PAYLOAD = (
    f"EXISTS (SELECT 1 FROM {_ENTRIES} entry JOIN {_ERASURES} erasure ON erasure.subject = entry.subject"
    f" WHERE entry.seq = OLD.entry_id AND entry.subject IS {SQLITE_SUBJECT}() AND entry.seq <= erasure.up_to)"
)
SQLITE_PINNED = (
    f"EXISTS (SELECT 1 FROM {_PINS} pin JOIN {_ERASURES} erasure ON erasure.subject = 'pin:' || pin.id"
    f" WHERE pin.revision_id = OLD.id AND erasure.subject IS {SQLITE_SUBJECT}())"
)

POSTGRESQL_DECLARED = f"nullif(current_setting('{POSTGRESQL_SUBJECT}', true), '')"
POSTGRESQL_PINNED = SQLITE_PINNED.replace(f"IS {SQLITE_SUBJECT}()", f"= {POSTGRESQL_DECLARED}")
# Trigger arguments: model name and key column.
POSTGRESQL_WHOLE_ROW = (
    f"{POSTGRESQL_DECLARED} = TG_ARGV[0] || ':' || (to_jsonb(OLD) ->> TG_ARGV[1])"
    f" AND EXISTS (SELECT 1 FROM {_ERASURES} WHERE subject = {POSTGRESQL_DECLARED})"
)
# Trigger arguments: model name, key column, "history" or "row", salt column, then the text columns.
POSTGRESQL_ROW = f"""
DECLARE
  was jsonb := to_jsonb(OLD);
  is_now jsonb;
  words text := current_setting('{POSTGRESQL_WORDS}', true);
  each text;
BEGIN
  IF {POSTGRESQL_DECLARED} IS DISTINCT FROM TG_ARGV[0] || ':' || (was ->> TG_ARGV[1])
     OR NOT EXISTS (SELECT 1 FROM {_ERASURES} WHERE subject = {POSTGRESQL_DECLARED}) THEN
    RAISE EXCEPTION '% is append-only: % refused', TG_TABLE_NAME, TG_OP USING ERRCODE = 'integrity_constraint_violation';
  END IF;
  IF TG_OP = 'DELETE' THEN
    IF TG_ARGV[2] = 'history' THEN RETURN OLD; END IF;
    RAISE EXCEPTION '% is append-only: % refused', TG_TABLE_NAME, TG_OP USING ERRCODE = 'integrity_constraint_violation';
  END IF;
  was := was - TG_ARGV[3];
  is_now := to_jsonb(NEW) - TG_ARGV[3];
  FOREACH each IN ARRAY TG_ARGV[4:] LOOP
    IF is_now ->> each IS DISTINCT FROM was ->> each
       AND NOT {_erased_condition("(was ->> each)", "(is_now ->> each)", "words")} THEN
      RAISE EXCEPTION '% is append-only: % refused', TG_TABLE_NAME, TG_OP USING ERRCODE = 'integrity_constraint_violation';
    END IF;
    was := was - each;
    is_now := is_now - each;
  END LOOP;
  IF was IS DISTINCT FROM is_now THEN
    RAISE EXCEPTION '% is append-only: % refused', TG_TABLE_NAME, TG_OP USING ERRCODE = 'integrity_constraint_violation';
  END IF;
  RETURN NEW;
END """
POSTGRESQL_PAYLOAD = f"""
BEGIN
  IF TG_OP = 'DELETE' AND {SQLITE_PAYLOAD.replace(f"IS {SQLITE_SUBJECT}()", f"= {POSTGRESQL_DECLARED}")} THEN
    RETURN OLD;
  END IF;
  RAISE EXCEPTION '% is append-only: % refused', TG_TABLE_NAME, TG_OP USING ERRCODE = 'integrity_constraint_violation';
END """
