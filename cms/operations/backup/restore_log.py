"""Record each restore in the site's history, and that an officer has repeated the erasures which it undid."""

from dataclasses import dataclass
from datetime import datetime

from wagtail.log_actions import LogActionRegistry, log
from wagtail.models import ModelLogEntry, Site

from cms.models import User
from signpost.caching.lookups import cache_until_changed

RESTORED_ACTION = "signpost.restore.run"
CONFIRMED_ACTION = "signpost.restore.confirm"


@dataclass(frozen=True, slots=True)
class LostPeriod:
    """The time whose changes a restore undid."""

    backed_up_at: datetime
    restored_at: datetime


def register_log_actions(actions: LogActionRegistry) -> None:
    actions.register_action(RESTORED_ACTION, "Restore a backup", "Restored from a backup")
    actions.register_action(
        CONFIRMED_ACTION, "Confirm erasures after a restore", "Confirmed that erasures and redactions were repeated"
    )


def record_restore(backed_up_at: datetime) -> None:
    log(Site.objects.get(is_default_site=True), RESTORED_ACTION, data={"backed_up_at": backed_up_at.isoformat()})


def record_confirmation(user: User) -> None:
    log(Site.objects.get(is_default_site=True), CONFIRMED_ACTION, user=user)


@cache_until_changed
def get_unconfirmed_period() -> LostPeriod | None:
    """Return the period that covers every restore since an officer last confirmed, or None if there was none."""
    restores: list[ModelLogEntry] = []
    for entry in ModelLogEntry.objects.filter(action__in=[RESTORED_ACTION, CONFIRMED_ACTION]).order_by("pk"):
        if entry.action == CONFIRMED_ACTION:
            restores.clear()
        else:
            restores.append(entry)
    if not restores:
        return None
    return LostPeriod(datetime.fromisoformat(restores[0].data["backed_up_at"]), restores[-1].timestamp)
