"""Keep the due times and last results that release 2 stored under other names."""

from cms.models import JobRun

_NEW_NAMES = {
    "chase_safeguarding": "send_safeguarding_reminders",
    "look_after_listings": "maintain_listings",
    "share_changes": "send_webhooks",
}


def rename_jobs() -> None:
    for old, new in _NEW_NAMES.items():
        if not JobRun.objects.filter(name=new).exists():
            JobRun.objects.filter(name=old).update(name=new)
