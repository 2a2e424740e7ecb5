"""Moving a site from SQLite to PostgreSQL."""

import os
import sqlite3
import subprocess
import sys
import tarfile
from contextlib import closing
from datetime import UTC, datetime
from decimal import Decimal
from uuid import UUID

import pytest
from django.conf import settings
from django.db import connection

from cms.operations.backup import conversion
from cms.operations.backup.exceptions import BackupError
from governance.models import LedgerEntry
from search.indexing import actions as indexing
from tests import databases
from tests.cms.operations.backup.sites import run
from tests.errors import raises_code

pytestmark = pytest.mark.only_on("postgresql")


@pytest.fixture
def source(db):
    """A SQLite database with a table that PostgreSQL also has."""
    columns = "name varchar(9), at {}, data {}, amount decimal(20, 6), is_on bool, key {}"
    with connection.cursor() as cursor:
        cursor.execute(f"CREATE TABLE sample (id serial PRIMARY KEY, {columns.format('timestamptz', 'jsonb', 'uuid')})")
    with closing(sqlite3.connect(":memory:")) as database:
        types = columns.format("datetime", "text", "char(32)")
        database.execute(f"CREATE TABLE sample (id integer PRIMARY KEY AUTOINCREMENT, {types})")
        yield database


def test_values_are_exact_and_ids_are_not_reused(source):
    row = (1, "é\t\\N\n", "2026-07-01 09:30:00.123456", '{"a": [1.0, null]}', 123456789012.345, 1, UUID(int=7).hex)
    source.execute("INSERT INTO sample VALUES (?, ?, ?, ?, ?, ?, ?)", row)
    source.executescript("INSERT INTO sample (id, data) VALUES (2, 'null'), (9, NULL); DELETE FROM sample WHERE id = 9")

    conversion.copy_tables(source, ["sample"])

    at = datetime(2026, 7, 1, 9, 30, 0, 123456, UTC)
    with connection.cursor() as cursor:
        assert cursor.execute("SELECT * FROM sample ORDER BY id").fetchall() == [
            (1, row[1], at, row[3], Decimal("123456789012.345"), True, UUID(int=7)),
            (2, None, None, "null", None, None, None),
        ]
        assert cursor.execute("INSERT INTO sample DEFAULT VALUES RETURNING id").fetchone() == (10,)


@pytest.mark.parametrize(("column", "value"), [("name", "far too long"), ("name", "a\0b"), ("data", '"\\u0000"')])
def test_value_that_postgresql_rejects_is_located(source, column, value):
    source.executemany(f"INSERT INTO sample (id, {column}) VALUES (?, ?)", [(3, None), (42, value), (50, None)])

    with raises_code(BackupError, "value_rejected") as raised:
        conversion.copy_tables(source, ["sample"])

    assert "id 42 of sample" in str(raised.value)
    assert column in str(raised.value)


@pytest.mark.release
def test_release_1_site_moves_to_postgresql_and_is_upgraded(new_site, tmp_path, client):
    old = tmp_path / "old"
    with tarfile.open(databases.ROOT / "tests/compat/release_1/sqlite-site.tar.xz") as archive:
        archive.extractall(old)
    environment = os.environ | {"DATA_DIR": str(old), "DATABASE_URL": f"sqlite:///{old / 'signpost.sqlite3'}"}
    command = [sys.executable, "-m", "signpost", "backup", tmp_path / "site.zip"]
    subprocess.run(command, env=environment, cwd=databases.ROOT, check=True)
    with closing(sqlite3.connect(old / "signpost.sqlite3")) as database:
        hashes = database.execute("SELECT hash FROM governance_ledgerentry ORDER BY seq").fetchall()

    run("restore", tmp_path / "site.zip")  # fails unless the ledger, its rows and the triggers are intact

    restored = list(LedgerEntry.objects.order_by("seq").values_list("hash"))
    assert restored[: len(hashes)] == hashes
    assert len(restored) > len(hashes) > 0, "the upgrade writes new rows"
    assert (old / "secret_key").read_text() == settings.SECRET_KEY
    assert indexing.check() == []
    assert client.get("/").status_code == 200
