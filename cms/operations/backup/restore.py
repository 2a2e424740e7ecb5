"""Restore a backup into an empty site."""

import os
import shutil
import tempfile
import zipfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.core.management import call_command
from django.db import connection
from django.db.migrations.loader import MigrationLoader
from django_tasks_db.models import DBTaskResult

import search.indexing.actions
from cms.bootstrap import static_files
from cms.bootstrap.site import create_initial_data
from cms.models import JobRun
from cms.operations.backup import archive, databases, restore_log, site_files
from cms.operations.backup.create import JOB_NAME
from cms.operations.backup.exceptions import BackupError
from governance.audit import integrity
from search.backends.embedded.checks import get_sqlite_problem
from signpost.background.tasks import EMAIL_QUEUE
from signpost.durable_files import write_durably

Report = Callable[[str], None]


@dataclass(frozen=True, slots=True)
class RestoreResult:
    manifest: archive.Manifest
    ledger: integrity.Report
    warnings: list[str]
    newer_archive: Path | None


def restore(path: Path, report: Report = lambda step: None) -> RestoreResult:
    """Restore the archive, calling `report` with the name of each step. On any error the site is left empty.

    A failed integrity check is returned, not raised: the backup may be the only copy of the evidence.
    """
    _validate_site()
    report("checking the archive")
    manifest = archive.verify(path)
    _validate_compatibility(manifest)
    newer_archive = archive.find_newer(path, manifest.created_at)
    with _remove_files_on_failure(), databases.empty_on_failure():
        with zipfile.ZipFile(path) as zip_file:
            report("files")
            warnings = _restore_files(zip_file, manifest)
            report("database")
            _restore_database(zip_file, manifest)
        warnings += reset_background_work(manifest.created_at)
        report("static files")
        static_files.collect()
        create_initial_data(report)
        restore_log.record_restore(manifest.created_at)
        report("search index")
        warnings += _rebuild_indexes(manifest)
        report("checking the ledger")
        return RestoreResult(manifest, integrity.save_last_check(integrity.verify()).report, warnings, newer_archive)


def _validate_site() -> None:
    if problem := get_sqlite_problem():
        raise BackupError(problem, code="sqlite_unsuitable")
    advice = "Restore needs a new DATA_DIR and an empty database. Do not run `signpost set_up` first."
    if connection.introspection.table_names(include_views=True):
        raise BackupError(f"The database already has tables. {advice}", code="not_empty")
    # Loading the settings has already generated a secret key.
    if existing := site_files.list_files(site_files.BACKED_UP) - {site_files.SECRET_KEY}:
        raise BackupError(f"{settings.DATA_DIR} already holds {min(existing)}. {advice}", code="not_empty")


def _validate_compatibility(manifest: archive.Manifest) -> None:
    if manifest.database == "postgresql" and connection.vendor != "postgresql":
        raise BackupError(
            "A PostgreSQL backup cannot be restored into SQLite. Set DATABASE_URL to an empty PostgreSQL database.",
            code="needs_postgresql",
        )
    if unknown := _find_newer_migrations(manifest):
        raise BackupError(
            f"The backup is from a newer release, which has the migration {'.'.join(min(unknown))}. "
            f"Restore it with Signpost {manifest.version} or later.",
            code="newer_release",
        )


def _find_newer_migrations(manifest: archive.Manifest) -> list[tuple[str, str]]:
    """Return the backup's migrations that come after this release's.

    Compare numbers, not names: a database still lists migrations that have since been squashed and deleted.
    """
    latest = {app: name[:4] for app, name in sorted(MigrationLoader(None).disk_migrations)}
    return [(app, name) for app, name in manifest.migrations if name[:4] > latest.get(app, "")]


def _restore_files(zip_file: zipfile.ZipFile, manifest: archive.Manifest) -> list[str]:
    """Write the files and keys. Return a warning for each key that the environment overrides."""
    site_files.get_path(site_files.SECRET_KEY).unlink(missing_ok=True)
    for name in manifest.data_files:
        archive.extract(zip_file, archive.DATA + name, site_files.get_path(name), site_files.get_mode(name))
    if not os.environ.get("SECRET_KEY"):
        # The remaining steps derive public IDs from the key, as the server will.
        settings.SECRET_KEY = site_files.get_path(site_files.SECRET_KEY).read_text()
    return [
        f"{name.upper()} is set to a different key from the backup's. Unset it to use the restored key."
        for name, key in site_files.read_keys().items()
        if name in manifest.data_files and site_files.get_path(name).read_text().strip() != key.strip()
    ]


def _restore_database(zip_file: zipfile.ZipFile, manifest: archive.Manifest) -> None:
    with tempfile.TemporaryDirectory(dir=settings.DATA_DIR, prefix=".restore-") as folder:
        snapshot = Path(folder) / archive.DATABASE
        archive.extract(zip_file, archive.DATABASE, snapshot)
        databases.load(snapshot, manifest)
    ContentType.objects.clear_cache()
    call_command("migrate", verbosity=0, interactive=False)


def _rebuild_indexes(manifest: archive.Manifest) -> list[str]:
    if manifest.database != connection.vendor:
        call_command("wagtail_update_index", verbosity=0)  # the admin's search
    result = search.indexing.actions.rebuild()
    if result.failures or result.waiting:
        return ["The search index is incomplete. Run `signpost search rebuild` to see why."]
    return []


@contextmanager
def _remove_files_on_failure() -> Iterator[None]:
    """Put DATA_DIR and the secret key back as they were if the block fails."""
    before = set(_list_removable())
    key_file = site_files.get_path(site_files.SECRET_KEY)
    key_in_use = settings.SECRET_KEY
    stored_key = key_file.read_bytes() if key_file.exists() else None
    try:
        yield
    except BaseException:
        for path in sorted(set(_list_removable()) - before, reverse=True):
            if path.is_dir():
                shutil.rmtree(path)
            else:
                path.unlink()
        if stored_key is not None:
            write_durably(key_file, stored_key, mode=0o600)
        settings.SECRET_KEY = key_in_use
        raise


def _list_removable() -> Iterator[Path]:
    """Yield DATA_DIR's entries, and the contents of folders such as `media`, which may be mount points."""
    yield from Path(settings.DATA_DIR).iterdir()
    for name in site_files.BACKED_UP:
        if (folder := site_files.get_path(name)).is_dir():
            yield from folder.rglob("*")


def reset_background_work(backed_up_at: datetime) -> list[str]:
    """Release the old workers' jobs and discard queued email. Return a warning if there was any email."""
    JobRun.objects.update(locked_until=None)
    # The snapshot was taken before its own run had finished.
    JobRun.objects.filter(name=JOB_NAME).update(finished_at=backed_up_at, succeeded_at=backed_up_at, failures=0)
    count, _ = DBTaskResult.objects.filter(queue_name=EMAIL_QUEUE, finished_at=None).delete()
    return [f"Queued emails discarded, because the old site may have sent them: {count}."] if count else []
