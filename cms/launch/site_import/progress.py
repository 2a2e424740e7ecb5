"""Record how far a step has got."""

import time
from collections.abc import Callable

from cms.models import SiteImport

SECONDS_BETWEEN_SAVES = 1


class CancelledError(Exception):
    """The import was discarded while a step was running."""


class Progress:
    def __init__(self, site_import: SiteImport, show: Callable[[str], None] = lambda text: None) -> None:
        self.site_import = site_import
        self._show = show
        self._next_save = 0.0

    def start(self, total: int) -> None:
        self.site_import.done = 0
        self.site_import.total = total
        self._save()

    def advance(self) -> None:
        self.site_import.done += 1
        if time.monotonic() >= self._next_save:
            self._save()

    def wait(self, seconds: int) -> None:
        """Count down while the old site is busy, so that the import does not look stopped and can be discarded."""
        for remaining in range(seconds, 0, -1):
            self._save(wait_seconds=remaining)
            time.sleep(1)
        self._save()

    def _save(self, wait_seconds: int = 0) -> None:
        site_import = self.site_import
        if not SiteImport.objects.filter(pk=site_import.pk, status=site_import.status).exists():
            raise CancelledError
        site_import.wait_seconds = wait_seconds
        site_import.save(update_fields=["done", "total", "wait_seconds", "updated_at"])
        text = f"{site_import.get_status_display()} ({site_import.done} of {site_import.total or '?'})"
        if wait_seconds:
            text += f". The old site is busy: trying again in {wait_seconds} s"
        self._show(text)
        self._next_save = time.monotonic() + SECONDS_BETWEEN_SAVES
