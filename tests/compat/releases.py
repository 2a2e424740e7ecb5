"""Restore the site that each release left in its folder."""

import os
import shutil
import subprocess
import tarfile
import zipfile
from pathlib import Path

from django.db import connection

from cms.operations.backup import postgresql
from tests import databases


def get_release_file(release, name):
    return Path(__file__).parent / f"release_{release}" / name


def restore_release(folder, release=1):
    """Unpack the release's site into `folder`, switch to its database and return the database's name."""
    if connection.vendor == "postgresql" and release > 1:
        with zipfile.ZipFile(get_release_file(release, "postgresql-backup.zip")) as archive:
            archive.extractall(folder)
        shutil.copytree(folder / "data", folder, dirs_exist_ok=True)
        name = databases.create(f"signpost_release_{release}_{os.getpid()}")
        postgresql.load(folder / "database")
        return name
    with tarfile.open(get_release_file(release, f"{connection.vendor}-site.tar.xz")) as archive:
        archive.extractall(folder)
    if connection.vendor == "sqlite":
        databases.use(name := str(folder / "signpost.sqlite3"))
        return name
    name = databases.create(f"signpost_release_{release}_{os.getpid()}")
    parameters = connection.get_connection_params()
    environment = {f"PG{key.upper()}": str(parameters.get(key, "")) for key in ("user", "password", "host", "port")}
    command = ["psql", "--quiet", "--set=ON_ERROR_STOP=1", f"--file={folder / 'signpost.sql'}", name]
    subprocess.run(command, env=os.environ | environment, check=True, stdout=subprocess.DEVNULL)
    return name
