"""The columns that hold an import's question about a session's times."""

import json
from collections.abc import Iterable
from typing import Any

from django.db import models

# The end date is kept, so that the listing still ends.
NO_DATES: dict[str, Any] = {
    **dict.fromkeys(("valid_from", "dtstart", "opens_at", "closes_at")),
    **dict.fromkeys(("freq", "byday", "bymonthday"), ""),
    "interval": 1,
}
_NOT_GUESSED = ("oruk_id", "time_check", "is_unsure")


class TimeChecked(models.Model):
    # For editors only. The sessions that answer the question keep it, so that a later import can recognise them.
    time_check = models.JSONField(null=True, blank=True, editable=False)
    is_unsure = models.BooleanField("times to check", default=False, editable=False)

    class Meta:
        abstract = True


def build_time_check(words: str, guesses: Iterable[dict[str, Any]], reason: str) -> dict[str, Any]:
    """Return a value for `time_check`. Each guess is keyed by the field names of `Schedule`."""
    return {"words": words, "guesses": [_serialize_guess(guess) for guess in guesses], "reason": reason}


def _serialize_guess(guess: dict[str, Any]) -> dict[str, Any]:
    stated = {name: value for name, value in guess.items() if value not in (None, "", []) and name not in _NOT_GUESSED}
    return json.loads(json.dumps(stated, default=str))
