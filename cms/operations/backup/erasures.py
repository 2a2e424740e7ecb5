"""Work out whether an erasure or redaction is missing from the worker's backups.

It reads what each one records anyway, so the code that erases does not need to know about backups.
"""

from wagtail.log_actions import LogActionRegistry, log
from wagtail.models import ModelLogEntry, PageLogEntry, Site

from governance.core.redaction.actions import REMOVALS
from governance.models import LedgerEntry
from signpost.database.erasure import ERASURE_ACTION_PART

BACKED_UP_ACTION = "signpost.backup.after_erasure"


def register_log_actions(actions: LogActionRegistry) -> None:
    actions.register_action(BACKED_UP_ACTION, "Back up after an erasure", "Backed up after an erasure or redaction")


def get_latest() -> dict[str, int]:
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


def get_backed_up() -> dict[str, int]:
    """Return what `get_latest()` gave just before the last backup after an erasure."""
    entry = ModelLogEntry.objects.filter(action=BACKED_UP_ACTION).order_by("pk").last()
    return dict(entry.data) if entry else {}


def record_backup(latest: dict[str, int]) -> None:
    log(Site.objects.get(is_default_site=True), BACKED_UP_ACTION, data=latest)
