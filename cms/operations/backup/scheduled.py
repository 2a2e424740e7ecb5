"""The worker's backups to BACKUP_DIR: one each night, and one after an erasure or redaction."""

from datetime import UTC
from pathlib import Path

from django.conf import settings
from django.utils import timezone

from cms.operations.backup import erasures

# Only files with exactly these kinds of name are ever deleted. They start alike, so that the newest sorts last.
NIGHTLY = "nightly-{time}.zip"
AFTER_ERASURE = "nightly-{time}-after-erasure.zip"
ANY_TIME = "????-??-??T??????Z"


def back_up_nightly() -> str:
    """Make a backup and, only if that succeeds, delete all but the newest BACKUP_KEEP."""
    earlier = _list_archives(NIGHTLY)
    target, summary = _back_up(NIGHTLY)
    kept = [target, *earlier[: settings.BACKUP_KEEP - 1]]
    expired = [path for path in earlier if path not in kept]
    expired += [path for path in _list_archives(AFTER_ERASURE) if path < min(kept)]
    _delete(expired)
    return summary


def back_up_after_erasure() -> str:
    """Make a backup if one is needed. It replaces the last of its kind, so a busy day pushes out no nightly backup."""
    latest = erasures.get_latest()
    if latest == erasures.get_backed_up():
        return "No new erasure or redaction"
    earlier = _list_archives(AFTER_ERASURE)
    _, summary = _back_up(AFTER_ERASURE)
    erasures.record_backup(latest)
    _delete(earlier)
    return summary


def _back_up(name: str) -> tuple[Path, str]:
    """Return the new archive and a summary."""
    from cms.operations.backup.create import create_archive  # noqa: PLC0415 (its libraries are slow to import)

    folder = Path(settings.BACKUP_DIR)
    folder.mkdir(mode=0o700, exist_ok=True)
    target = folder / name.format(time=f"{timezone.now().astimezone(UTC):%Y-%m-%dT%H%M%S}Z")
    return target, create_archive(target)


def _list_archives(name: str) -> list[Path]:
    """Return the archives of one kind, newest first."""
    return sorted(Path(settings.BACKUP_DIR).glob(name.format(time=ANY_TIME)), reverse=True)


def _delete(paths: list[Path]) -> None:
    for path in paths:
        path.unlink(missing_ok=True)
