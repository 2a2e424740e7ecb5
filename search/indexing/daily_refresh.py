"""Renews the index for each new day from within a web process: an event of yesterday is over, another day has come within
the horizon, and nobody changed a record. So a site that runs nothing else stays right."""

import logging
import threading
from functools import cache

from django.conf import settings
from django.db import connections

from search.backends import embedded_engine
from search.indexing import actions

SECONDS_BETWEEN_LOOKS = 10

logger = logging.getLogger(__name__)


def start() -> threading.Event:
    """Begins to look after the index in a thread of its own, which ends with the process, or when the event is set."""
    ended = threading.Event()
    threading.Thread(target=_until, args=(ended,), name="search-renewing", daemon=True).start()
    return ended


@cache
def started_in(process: int) -> threading.Event:
    """Starts it in this process, once. To be called with a request, not while the site is loaded: some servers load it and
    fork then, and a forked process has no thread but its own, and for ever whatever lock another one held."""
    return start()


def renew_if_due() -> None:
    """Renews what was not renewed today. Never raises: the next look tries again."""
    try:
        if actions.due():
            actions.sync()
    except Exception:
        logger.exception("The search index could not be renewed.")


def is_filling_the_index() -> bool:
    """Whether the index that answers was lost, and is not whole again yet."""
    return settings.SEARCH_RENEWS_ITSELF and not settings.SEARCH_URL and not embedded_engine().renewed_on()


def _until(ended: threading.Event) -> None:
    while not ended.is_set():
        renew_if_due()
        connections.close_all()  # those of this thread
        ended.wait(SECONDS_BETWEEN_LOOKS)
