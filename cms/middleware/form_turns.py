"""Save one edit of a record at a time, so that the next one sees its changes."""

import logging
import time

from django.core.cache import caches
from django.db import DatabaseError
from django.http import HttpRequest

from signpost.forms.concurrent_edits import edits_stored_values

# A turn ends by itself after this long, in case its process was killed.
TURN_SECONDS = 10
_POLL_SECONDS = 0.1
_TURN = "signpost.turn"  # the key in request.META

logger = logging.getLogger(__name__)


def take_turn(request: HttpRequest) -> None:
    """If the request edits a record, wait until no process is saving the same screen."""
    if not edits_stored_values(request.POST):
        return
    key = f"turn:{request.path}"
    while not caches["shared"].add(key, True, TURN_SECONDS):
        time.sleep(_POLL_SECONDS)
    request.META[_TURN] = key


def end_turn(request: HttpRequest) -> None:
    if key := request.META.pop(_TURN, None):
        try:
            caches["shared"].delete(key)
        except DatabaseError:
            logger.warning("A form's turn could not be ended.")
