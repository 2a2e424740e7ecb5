"""Keep the index up to date from a thread in the web process, so that no worker or cron job is needed.

The thread processes waiting outbox entries. It also refreshes the index daily, because documents change without any
edit, as events pass and new dates enter the horizon.
"""

import logging
import threading
from functools import cache

from django.conf import settings
from django.db import connections

from search.backends import embedded_engine
from search.indexing import actions, outbox

POLL_SECONDS = 10

logger = logging.getLogger(__name__)


def start() -> threading.Event:
    """Start the daemon thread, and return an event that stops it."""
    ended = threading.Event()
    threading.Thread(target=_poll, args=(ended,), name="search-renewing", daemon=True).start()
    return ended


@cache
def start_once(process: int) -> threading.Event:
    """Start the thread once per process ID.

    Call this during a request, not at import. Some servers fork after loading, and the child would lose the thread
    but keep any lock it held.
    """
    return start()


def refresh_if_due() -> None:
    """Process the outbox and refresh the replicas that are due today. Errors are logged, and the next poll retries."""
    try:
        outbox.catch_up()
        if actions.replicas_due_for_refresh():
            actions.sync()
    except Exception:
        logger.exception("The search index could not be refreshed.")


def is_filling_the_index() -> bool:
    """Return whether the live index was lost and is still being refilled."""
    return settings.SEARCH_AUTO_REFRESH and not settings.SEARCH_URL and not embedded_engine().renewed_on()


def _poll(ended: threading.Event) -> None:
    while not ended.is_set():
        refresh_if_due()
        connections.close_all()  # Only this thread's connections.
        ended.wait(POLL_SECONDS)
