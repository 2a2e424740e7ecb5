"""Test databases: a template that is migrated and set up once, and fresh copies of it.

A copy is a file copy on SQLite and `CREATE DATABASE ... TEMPLATE` on PostgreSQL. The append-only triggers cannot be
disabled, so a test that commits gets a new copy instead of cleaning up.
"""

import fcntl
import hashlib
import os
import shutil
import tempfile
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.db import connection, connections, transaction

from search import backends

ROOT = Path(__file__).resolve().parent.parent
# A cached database is rebuilt when any of these changes, because any of them may change what set_up or demo writes.
TEMPLATE_SOURCES = (
    *(f"{package}/**/*.py" for package in ("cms", "governance", "localoffer", "search", "signpost")),
    *(f"{package}/data/**/*" for package in ("cms", "cms/launch/demo", "cms/starter", "localoffer", "search")),
    "requirements.txt",
)
# Files in DATA_DIR that must be copied with the database.
COMPANION_FILES = ("search.sqlite3*", "pinned", "checkpoints", "checkpoint_key", "media", "demonstration-accounts.txt")
STORE = Path(tempfile.gettempdir()) / f"signpost-templates-{os.getuid()}"


@cache
def _digest() -> str:
    """Hash the template's sources, so that a stale template is never used."""
    digest = hashlib.sha256()
    for pattern in TEMPLATE_SOURCES:
        paths = sorted(ROOT.glob(pattern))
        assert paths, f"{pattern} matches nothing"
        for path in paths:
            if path.is_file() and "__pycache__" not in path.parts:
                digest.update(str(path.relative_to(ROOT)).encode() + path.read_bytes())
    return digest.hexdigest()[:16]


def _is_sqlite() -> bool:
    return connection.vendor == "sqlite"


def use(name: str) -> None:
    """Point Django at the database `name` (a file path on SQLite)."""
    connections.close_all()
    settings.DATABASES["default"]["NAME"] = name
    connection.settings_dict["NAME"] = name
    ContentType.objects.clear_cache()  # each site numbers its content types differently


@contextmanager
def _maintenance() -> Iterator[Callable[[str], bool]]:
    """Yield a function that runs SQL on the `postgres` database and returns whether it produced a row."""
    import psycopg

    parameters = connection.get_connection_params()
    options = {key: parameters[key] for key in ("user", "password", "host", "port") if parameters.get(key)}
    with psycopg.connect(**options, dbname="postgres", autocommit=True) as maintenance_db:

        def run(statement: str) -> bool:
            cursor = maintenance_db.execute(statement)  # type: ignore[call-overload]
            return cursor.description is not None and cursor.fetchone() is not None

        yield run


def template(kind: str, fill: Callable[[], None], *, begins_as: str = "") -> str:
    """Return the name of a template database, building it with `fill` if needed. Workers share a lock.

    It starts empty, or as a copy of the template `begins_as`.
    """
    STORE.mkdir(exist_ok=True)
    name = f"signpost_{kind}_{_digest()}"
    target = str(STORE / f"{name}.sqlite3") if _is_sqlite() else name
    with (STORE / f"{name}.{connection.vendor}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if _exists(target):
            return target
        pending = target + ".making" if _is_sqlite() else f"{target}_making"
        previous = connection.settings_dict["NAME"]
        drop(pending)
        with preserve_files():
            if begins_as:
                copy(begins_as, pending)
            else:
                create(pending)
            fill()
            if _is_sqlite():
                with connection.cursor() as cursor:
                    cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)")
            use(previous)
            _copy_files(Path(settings.DATA_DIR), _files_of(name))
        if _is_sqlite():
            os.replace(pending, target)
        else:
            with _maintenance() as run:
                run(f'ALTER DATABASE "{pending}" RENAME TO "{target}"')
    return target


@contextmanager
def temporary_template(fill: Callable[[], None], *, begins_as: str) -> Iterator[str]:
    """Yield the name of a template that is built afresh, and deleted when the block ends."""
    name = template(uuid.uuid4().hex[:16], fill, begins_as=begins_as)
    yield name
    drop(name)
    shutil.rmtree(_files_of(name))


def create(name: str) -> str:
    """Switch to a new, empty database and return its name."""
    if not _is_sqlite():
        with _maintenance() as run:
            run(f'CREATE DATABASE "{name}"')
    use(name)
    return name


def _files_of(template_name: str) -> Path:
    """Return the folder of a template's files. Each database vendor has its own ledger and checkpoints."""
    return STORE / f"{Path(template_name).stem}.{connection.vendor}.files"


def _exists(name: str) -> bool:
    if _is_sqlite():
        return Path(name).exists()
    with _maintenance() as run:
        return run(f"SELECT 1 FROM pg_database WHERE datname = '{name}'")


def copy(template_name: str, name: str = "") -> str:
    """Switch to a fresh copy of the template and return its name, which is generated unless given."""
    connections.close_all()
    _install_files(_files_of(template_name))
    if _is_sqlite():
        name = name or str(Path(settings.DATA_DIR) / f"{uuid.uuid4().hex}.sqlite3")
        shutil.copyfile(template_name, name)
    else:
        name = name or f"signpost_copy_{uuid.uuid4().hex[:16]}"
        with _maintenance() as run:
            # From version 15, the default is to copy block by block, which takes over twice as long.
            has_strategies = run("SELECT 1 WHERE current_setting('server_version_num')::int >= 150000")
            strategy = "STRATEGY FILE_COPY" if has_strategies else ""
            run(f'CREATE DATABASE "{name}" TEMPLATE "{template_name}" {strategy}')
    use(name)
    return name


@contextmanager
def preserve_files() -> Iterator[None]:
    """Restore the current database's companion files on exit. Another's checkpoints would fail its ledger checks."""
    with tempfile.TemporaryDirectory() as saved:
        _copy_files(Path(settings.DATA_DIR), Path(saved))
        yield
        _install_files(Path(saved))


@contextmanager
def rolled_back() -> Iterator[None]:
    """Run the block in a transaction and roll it back on exit.

    Use it for expensive module-level data. Each test's own rollback returns to that data.
    """
    with transaction.atomic():
        yield
        transaction.set_rollback(True)


def drop(name: str) -> None:
    connections.close_all()
    if _is_sqlite():
        for suffix in ("", "-wal", "-shm"):
            Path(name + suffix).unlink(missing_ok=True)
    else:
        with _maintenance() as run:
            run(f'DROP DATABASE IF EXISTS "{name}" WITH (FORCE)')


def _install_files(source: Path) -> None:
    """Put these companion files in DATA_DIR, and start a new search engine.

    Copies of an index number their changes alike, so the old engine would mistake another test's for this one's.
    """
    _copy_files(source, Path(settings.DATA_DIR))
    backends._embedded.cache_clear()


def _copy_files(source: Path, target: Path) -> None:
    """Replace the companion files in `target` with those in `source`."""
    target.mkdir(exist_ok=True)
    for pattern in COMPANION_FILES:
        for old in target.glob(pattern):
            shutil.rmtree(old) if old.is_dir() else old.unlink()
        for path in source.glob(pattern):
            if path.is_dir():
                shutil.copytree(path, target / path.name)
            else:
                shutil.copyfile(path, target / path.name)


def fill_site() -> None:
    """Create the tables, pages, roles and vocabularies that every site has.

    Tests that need synonyms, places or retention rules load them themselves.
    """
    from cms.accounts.groups import create_roles
    from cms.bootstrap.site import create_home_page, create_legal_pages, create_strategies_page, migrate
    from cms.launch.demo import area
    from cms.news.actions import get_or_create_index
    from localoffer.bootstrap import set_up
    from search.models import Note

    migrate(lambda step: None)
    home = create_home_page()
    create_strategies_page(home)
    get_or_create_index(home)
    create_legal_pages(home)
    set_up()
    Note.objects.all().delete()  # a test starts with an empty index, and nothing queued for it
    create_roles()
    area.build_area().save()
    area.save_name()


def fill_demo() -> None:
    """Add the rest of `set_up`'s data, and the demo, to a copy of the site template."""
    from cms.bootstrap.site import create_initial_data
    from cms.launch.demo.loader import load

    create_initial_data(lambda step: None)
    load(lambda step: None)
