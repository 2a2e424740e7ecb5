"""Find and run PostgreSQL's client programs."""

import os
import re
import shutil
import subprocess
from dataclasses import dataclass
from pathlib import Path

from django.db import connection
from psycopg import pq
from psycopg.conninfo import make_conninfo

from cms.operations.backup.exceptions import BackupError

# Debian and Red Hat install each major version in its own folder, and put at most one on the PATH.
VERSIONED_FOLDERS = ("usr/lib/postgresql/*/bin", "usr/pgsql-*/bin")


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


def get_server_version() -> int:
    return connection.get_database_version()[0]


def find_all(program: str) -> list[Client]:
    """Return the installed copies of the program, those of the server's major version first. Raises BackupError."""
    folders = [
        *os.get_exec_path(),
        *(str(folder) for pattern in VERSIONED_FOLDERS for folder in Path("/").glob(pattern)),
    ]
    paths = dict.fromkeys(Path(path) for folder in folders if (path := shutil.which(program, path=folder)))
    clients = [Client(path, version) for path in paths if (version := _read_version(path))]
    server = get_server_version()
    if not clients:
        raise BackupError(
            f"{program} is not on the PATH. Install the PostgreSQL {server} client programs.", code="client_missing"
        )
    return sorted(clients, key=lambda client: client.version != server)


def find_matching(program: str) -> Client:
    """Return the program at the server's major version. A newer pg_dump writes SQL that the server rejects."""
    client = find_all(program)[0]
    server = get_server_version()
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
