"""What guards the record where changes are really committed."""

import contextlib
import sqlite3

import pytest
from django.core.management import call_command
from django.db import connection, transaction

from governance.ledger import chain, triggers
from governance.models import Decision, LedgerEntry
from tests.factories import governance as making


def test_an_entry_is_written_in_the_transaction_of_its_change(committed):
    with pytest.raises(transaction.TransactionManagementError):
        chain.append(actor="command:tests", action="test", subject="test:1", payload={})

    with transaction.atomic():
        chain.append(actor="command:tests", action="test", subject="test:1", payload={})
        transaction.set_rollback(True)

    assert not LedgerEntry.objects.exists()


@pytest.mark.only_on("sqlite", reason="PostgreSQL asks a setting of the transaction")
def test_another_program_that_writes_to_the_file_cannot_say_who_acts(committed):
    making.board()
    columns = "seq, version, at, actor, action, subject, payload_digest, previous, hash"
    link = sqlite3.connect(connection.settings_dict["NAME"])

    with contextlib.closing(link), pytest.raises(sqlite3.OperationalError, match="governance_actor"):
        link.execute(
            f"INSERT INTO governance_ledgerentry ({columns})"
            " VALUES (9999, 1, '', 'command:tests', 'test', 'test:1', '', 'x', 'y')"
        )


def test_a_migration_that_rebuilds_a_table_leaves_it_guarded(committed):
    """SQLite drops a rebuilt table's triggers without a word; PostgreSQL keeps them."""
    field = Decision._meta.get_field("title")
    with connection.schema_editor() as editor:
        longer = type(field)(max_length=300)
        longer.set_attributes_from_name("title")
        editor.alter_field(Decision, field, longer)
    if connection.vendor == "sqlite":
        assert triggers.unprotected_tables() == ["governance_decision"]

    call_command("migrate", verbosity=0, interactive=False)

    assert triggers.unprotected_tables() == []
