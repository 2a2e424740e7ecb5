"""Copy a PostgreSQL database out of and into the site with pg_dump and pg_restore."""

import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from django.db import connection, transaction
from psycopg import pq
from psycopg.conninfo import make_conninfo

from cms.operations.backup.exceptions import BackupError

# The new site may connect as a different role.
_PORTABLE = ("--no-owner", "--no-privileges", "--no-comments", "--no-tablespaces")


def dump(target: Path) -> list[tuple[str, str]]:
    """Write a snapshot of the database and return its applied migrations. Writers are not blocked."""
    with transaction.atomic(durable=True), connection.cursor() as cursor:
        cursor.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY")
        cursor.execute("SET LOCAL idle_in_transaction_session_timeout = 0")
        cursor.execute("SELECT pg_export_snapshot()")
        snapshot = cursor.fetchone()[0]
        _run("pg_dump", *_PORTABLE, "--format=custom", "--compress=0", f"--snapshot={snapshot}", f"--file={target}")
        cursor.execute("SELECT app, name FROM django_migrations ORDER BY id")
        return list(cursor.fetchall())


def load(source: Path) -> None:
    _run("pg_restore", *_PORTABLE, "--single-transaction", str(source))
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE")


@contextmanager
def empty_on_failure() -> Iterator[None]:
    """Drop the tables and functions that the block created if it fails."""
    before = _list_objects()
    try:
        yield
    except BaseException:
        connection.close()  # an interrupt may have left it in the middle of a statement
        with connection.cursor() as cursor:
            for created in _list_objects() - before:
                cursor.execute(f"DROP {created} CASCADE")
        raise


def _list_objects() -> set[str]:
    """Return the schema's tables and functions, each in the form that DROP takes."""
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT 'TABLE IF EXISTS ' || quote_ident(tablename) FROM pg_tables WHERE schemaname = current_schema()"
            " UNION SELECT 'FUNCTION IF EXISTS ' || p.oid::regprocedure FROM pg_proc p"
            " JOIN pg_namespace n ON n.oid = p.pronamespace WHERE n.nspname = current_schema()"
        )
        return {name for (name,) in cursor.fetchall()}


def _run(program: str, *arguments: str) -> None:
    """Run a client program on the site's database. The password stays out of the process list."""
    if not (executable := shutil.which(program)):
        raise BackupError(
            f"{program} is not on the PATH. Install the PostgreSQL client programs, no older than the server.",
            code="client_missing",
        )
    keywords = {option.keyword.decode() for option in pq.Conninfo.get_defaults()}
    parameters = {key: value for key, value in connection.get_connection_params().items() if key in keywords}
    password = parameters.pop("password", "")
    result = subprocess.run(  # noqa: S603 (no shell, and the arguments come from the settings)
        [executable, "--no-password", f"--dbname={make_conninfo(**parameters)}", *arguments],
        env=os.environ | ({"PGPASSWORD": password} if password else {}),
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
    )
    if result.returncode:
        raise BackupError(f"{program} failed: {result.stderr.strip()}", code="client_failed")
