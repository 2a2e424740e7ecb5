"""The worker's backups to BACKUP_DIR: one each night, and one after an erasure or redaction.

This reads what each erasure records anyway, so the code that erases does not need to know about backups.
"""

from datetime import UTC
from pathlib import Path

from django.conf import settings
from django.utils import timezone
from wagtail.log_actions import LogActionRegistry, log
from wagtail.models import ModelLogEntry, PageLogEntry, Site

from governance.core.redaction.actions import REMOVALS
from governance.models import LedgerEntry
from signpost.database.erasure import ERASURE_ACTION_PART

BACKED_UP_ACTION = "signpost.backup.after_erasure"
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
    latest = _get_latest_erasures()
    if latest == _get_backed_up():
        return "No new erasure or redaction"
    earlier = _list_archives(AFTER_ERASURE)
    _, summary = _back_up(AFTER_ERASURE)
    log(Site.objects.get(is_default_site=True), BACKED_UP_ACTION, data=latest)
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


def register_log_actions(actions: LogActionRegistry) -> None:
    actions.register_action(BACKED_UP_ACTION, "Back up after an erasure", "Backed up after an erasure or redaction")


def _get_latest_erasures() -> dict[str, int]:
    """Return the ID of the latest erasure or redaction in each log that has one.

    Times would not do: an erasure that commits just after a backup starts is dated before it.
    """
    logs = {
        "ledger": LedgerEntry.objects.filter(action__in=REMOVALS),
        "models": ModelLogEntry.objects.filter(action__contains=ERASURE_ACTION_PART),
        "pages": PageLogEntry.objects.filter(action__contains=ERASURE_ACTION_PART),
    }
    latest = {}
    for name, entries in logs.items():
        if pk := entries.order_by("pk").values_list("pk", flat=True).last():
            latest[name] = pk
    return latest


def _get_backed_up() -> dict[str, int]:
    """Return what `_get_latest_erasures()` gave just before the last backup after an erasure."""
    entry = ModelLogEntry.objects.filter(action=BACKED_UP_ACTION).order_by("pk").last()
    return dict(entry.data) if entry else {}
