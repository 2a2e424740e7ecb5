"""Back up a site while it is running."""

import io
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.utils import timezone

from cms.models import JobRun
from cms.operations.backup import JOB_NAME, archive, databases, site_files
from cms.operations.backup.exceptions import BackupError
from cms.operations.jobs.runs import record_run
from governance.models import ErasedFile
from governance.privacy.erasure.leftovers import delete_leftovers
from signpost.background.locks import distributed_lock
from signpost.durable_files import sync_directory
from signpost.version import get_version

ATTEMPTS = 3
LOCK_ID = 0x5EA2C7
WORK_PREFIX = ".backup-"
UNFINISHED = "archive"


def back_up(target: Path) -> str:
    """Write a new archive, record the run for the status page and return a summary."""
    tables = connection.introspection.table_names()
    if "django_migrations" not in tables:
        raise BackupError("There is no site to back up. Check DATA_DIR and DATABASE_URL.", code="no_site")
    # A site that has not been upgraded yet has neither of these tables.
    if ErasedFile._meta.db_table in tables:
        delete_leftovers()
    with record_run(JOB_NAME) if JobRun._meta.db_table in tables else nullcontext(JobRun()) as run:
        run.summary = create_archive(target)
    return run.summary


def create_archive(target: Path) -> str:
    """Write a new archive and return a summary. `target` appears only once it is complete and verified."""
    _validate_target(target)
    with _work_folder(target.parent) as folder:
        unfinished = folder / UNFINISHED
        if not any(_try_to_write(unfinished) for _ in range(ATTEMPTS)):
            raise BackupError("Files kept being deleted during the backup. Try again later.", code="files_changing")
        manifest = archive.verify(unfinished)
        _validate_target(target)
        unfinished.rename(target)
    sync_directory(target.parent)
    megabytes = target.stat().st_size / 1e6
    return f"Backed up the database and {len(manifest.data_files):,} files to {target} ({megabytes:,.1f} MB)."


@contextmanager
def _work_folder(parent: Path) -> Iterator[Path]:
    """Yield a temporary folder, after deleting any that a killed backup left. The lock shows that none is in use."""
    with distributed_lock("backup.lock", LOCK_ID, 0) as is_held:
        if not is_held:
            raise BackupError("Another backup is running. Try again when it has finished.", code="already_running")
        for folder in {*parent.glob(f"{WORK_PREFIX}*"), *Path(settings.DATA_DIR).glob(f"{WORK_PREFIX}*")}:
            with suppress(OSError):  # another user's folder
                if all(file.name.partition("-")[0] in (UNFINISHED, archive.DATABASE) for file in folder.iterdir()):
                    shutil.rmtree(folder)
        with tempfile.TemporaryDirectory(dir=parent, prefix=WORK_PREFIX) as name:
            yield Path(name)


def _validate_target(target: Path) -> None:
    if target.exists() or target.is_symlink():
        raise BackupError(f"{target} already exists. Give the name of a new file.", code="target_exists")
    if not target.parent.is_dir():
        raise BackupError(f"The folder {target.parent} does not exist.", code="no_folder")
    if any(target.resolve().is_relative_to(site_files.get_path(name).resolve()) for name in site_files.BACKED_UP):
        raise BackupError(f"{target} is among the files to back up. Choose another folder.", code="target_in_site")


def _try_to_write(path: Path) -> bool:
    """Write the archive. Return False if a file that the database snapshot may need was deleted meanwhile.

    Checkpoints are read before the snapshot, so none is newer than its ledger. Other files are read after it, because
    a file is stored before the row that refers to it.
    """
    path.unlink(missing_ok=True)
    with archive.open_writer(path) as writer:
        for name, key in site_files.read_keys().items():
            writer.add(archive.DATA + name, io.BytesIO(key.encode()))
        _add_files(writer, site_files.list_files([site_files.CHECKPOINTS]))
        expected = site_files.list_files(site_files.CONTENT)
        created_at = timezone.now()
        # Not beside the archive, which may be on a network share where SQLite cannot lock files.
        with tempfile.TemporaryDirectory(dir=settings.DATA_DIR, prefix=WORK_PREFIX) as folder:
            snapshot = Path(folder) / archive.DATABASE
            migrations = databases.dump(snapshot)
            expected |= site_files.list_files(site_files.CONTENT)
            _add_files(writer, expected)
            with snapshot.open("rb") as file:
                writer.add(archive.DATABASE, file)
        writer.add_manifest(
            archive.Manifest(
                format=archive.FORMAT,
                version=get_version(),
                created_at=created_at,
                database="sqlite" if connection.vendor == "sqlite" else "postgresql",
                migrations=migrations,
                sha256=writer.sha256,
            )
        )
    return all(archive.DATA + name in writer.sha256 for name in expected)


def _add_files(writer: archive.Writer, names: set[str]) -> None:
    for name in sorted(names):
        with suppress(FileNotFoundError), site_files.get_path(name).open("rb") as file:
            writer.add(archive.DATA + name, file)
