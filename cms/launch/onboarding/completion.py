"""Record in the site's history that the set-up list was finished or reopened."""

from wagtail.log_actions import LogActionRegistry, log
from wagtail.models import ModelLogEntry, Site

from cms.models import User
from signpost.caching.lookups import cache_until_changed

FINISHED_ACTION = "signpost.launch_checklist.finish"
REOPENED_ACTION = "signpost.launch_checklist.reopen"


def register_log_actions(actions: LogActionRegistry) -> None:
    actions.register_action(FINISHED_ACTION, "Finish setting up", "Set-up list finished")
    actions.register_action(REOPENED_ACTION, "Reopen the set-up list", "Set-up list reopened")


@cache_until_changed
def is_finished() -> bool:
    entries = ModelLogEntry.objects.filter(action__in=[FINISHED_ACTION, REOPENED_ACTION]).order_by("pk")
    return bool(entries.values_list("action", flat=True).last() == FINISHED_ACTION)


def set_finished(*, finished: bool, user: User) -> None:
    action = FINISHED_ACTION if finished else REOPENED_ACTION
    log(Site.objects.get(is_default_site=True), action, user=user)
