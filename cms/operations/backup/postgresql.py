"""Copy a PostgreSQL database out of and into the site with pg_dump and pg_restore."""

import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from django.db import connection, transaction
from psycopg import pq
from psycopg.conninfo import make_conninfo

from cms.operations.backup.exceptions import BackupError

# Debian and Red Hat install each major version in its own folder, and put at most one on the PATH.
VERSIONED_FOLDERS = ("usr/lib/postgresql/*/bin", "usr/pgsql-*/bin")
# The new site may connect as a different role.
_PORTABLE = ("--no-owner", "--no-privileges", "--no-comments", "--no-tablespaces")
_HEADER_BYTES = 4096


@dataclass(frozen=True, slots=True)
class Client:
    path: Path
    version: int

    def run(self, *arguments: str, password: str = "") -> None:
        result = _execute(self.path, *arguments, password=password)
        if result.returncode:
            raise BackupError(f"{self.path.name} failed: {result.stderr.strip()}", code="client_failed")

    def run_on_database(self, *arguments: str) -> None:
        """Run the program on the site's database. The password stays out of the process list."""
        keywords = {option.keyword.decode() for option in pq.Conninfo.get_defaults()}
        parameters = {key: value for key, value in connection.get_connection_params().items() if key in keywords}
        password = parameters.pop("password", "")
        self.run("--no-password", f"--dbname={make_conninfo(**parameters)}", *arguments, password=password)


def _get_server_version() -> int:
    return connection.get_database_version()[0]


def find_all(program: str) -> list[Client]:
    """Return the installed copies of the program, those of the server's major version first. Raises BackupError."""
    folders = [
        *os.get_exec_path(),
        *(str(folder) for pattern in VERSIONED_FOLDERS for folder in Path("/").glob(pattern)),
    ]
    paths = dict.fromkeys(Path(path) for folder in folders if (path := shutil.which(program, path=folder)))
    clients = [Client(path, version) for path in paths if (version := _read_version(path))]
    server = _get_server_version()
    if not clients:
        raise BackupError(
            f"{program} is not on the PATH. Install the PostgreSQL {server} client programs.", code="client_missing"
        )
    return sorted(clients, key=lambda client: client.version != server)


def find_matching(program: str) -> Client:
    """Return the program at the server's major version. A newer pg_dump writes SQL that the server rejects."""
    client = find_all(program)[0]
    server = _get_server_version()
    if client.version != server:
        raise BackupError(
            f"{client.path} is version {client.version}, but the database server is version {server}. "
            f"Install the PostgreSQL {server} client programs.",
            code="client_version",
        )
    return client


def _read_version(path: Path) -> int | None:
    match = re.search(r"\(PostgreSQL\) (\d+)", _execute(path, "--version").stdout)
    return int(match[1]) if match else None


def _execute(path: Path, *arguments: str, password: str = "") -> subprocess.CompletedProcess[str]:
    return subprocess.run(  # noqa: S603 (no shell, and the arguments come from the settings)
        [path, *arguments],
        env=os.environ | ({"PGPASSWORD": password} if password else {}),
        capture_output=True,
        text=True,
        errors="replace",
        check=False,
    )


def dump(target: Path) -> list[tuple[str, str]]:
    """Write a snapshot of the database, read it back and return its applied migrations. Writers are not blocked."""
    pg_dump = find_matching("pg_dump")
    pg_restore = find_matching("pg_restore")
    with transaction.atomic(durable=True), connection.cursor() as cursor:
        cursor.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY")
        cursor.execute("SET LOCAL idle_in_transaction_session_timeout = 0")
        cursor.execute("SELECT pg_export_snapshot()")
        snapshot = cursor.fetchone()[0]
        pg_dump.run_on_database(
            *_PORTABLE, "--format=custom", "--compress=0", f"--snapshot={snapshot}", f"--file={target}"
        )
        cursor.execute("SELECT app, name FROM django_migrations ORDER BY id")
        migrations = list(cursor.fetchall())
    pg_restore.run(f"--file={os.devnull}", str(target))
    return migrations


def load(source: Path) -> None:
    pg_restore = _find_reader(source)
    if pg_restore.version <= _get_server_version():
        pg_restore.run_on_database(*_PORTABLE, "--single-transaction", str(source))
    else:
        _load_with_newer_client(pg_restore, source)
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE")


def _find_reader(source: Path) -> Client:
    """Return a pg_restore that can read the dump, which a newer pg_dump than the server's may have written."""
    errors = []
    for client in find_all("pg_restore"):
        try:
            client.run("--list", str(source))
        except BackupError as error:
            errors.append(error)
        else:
            return client
    raise BackupError(
        f"{errors[0]}. If a newer pg_dump made the backup, install that version's client programs too.",
        code="client_failed",
    )


def _load_with_newer_client(pg_restore: Client, source: Path) -> None:
    """Load the dump as SQL, without the setting that pg_restore 17 and later send and older servers reject."""
    script = source.with_suffix(".sql")
    pg_restore.run(*_PORTABLE, f"--file={script}", str(source))
    with script.open("r+b") as file:
        if (start := file.read(_HEADER_BYTES).find(b"\nSET transaction_timeout")) >= 0:
            file.seek(start + 1)
            file.write(b"--")
    # A psql of the same version understands every command in the script.
    psql = min(find_all("psql"), key=lambda client: client.version != pg_restore.version)
    psql.run_on_database("--no-psqlrc", "--quiet", "--single-transaction", "--set=ON_ERROR_STOP=1", f"--file={script}")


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
