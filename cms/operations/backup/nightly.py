"""The worker's nightly backup to BACKUP_DIR."""

from datetime import UTC
from pathlib import Path

from django.conf import settings
from django.utils import timezone

# Only files with exactly this kind of name are ever deleted.
PATTERN = "nightly-????-??-??T??????Z.zip"


def back_up_and_prune() -> str:
    """Make a backup and, only if that succeeds, delete all but the newest BACKUP_KEEP."""
    from cms.operations.backup.create import create_archive  # noqa: PLC0415 (its libraries are slow to import)

    folder = Path(settings.BACKUP_DIR)
    folder.mkdir(mode=0o700, exist_ok=True)
    target = folder / f"nightly-{timezone.now().astimezone(UTC):%Y-%m-%dT%H%M%S}Z.zip"
    summary = create_archive(target)
    for old in sorted(set(folder.glob(PATTERN)) - {target}, reverse=True)[settings.BACKUP_KEEP - 1 :]:
        old.unlink(missing_ok=True)
    return summary
