"""The columns that hold an import's question about a session's times."""

import json
import re
from collections.abc import Iterable
from typing import Any

from django.db import models

# The end date is kept, so that the listing still ends.
NO_DATES: dict[str, Any] = {
    **dict.fromkeys(("valid_from", "dtstart", "opens_at", "closes_at")),
    **dict.fromkeys(("freq", "byday", "bymonthday"), ""),
    "interval": 1,
}
NO_CHECK: dict[str, Any] = {"time_check": None, "is_unsure": False}
_QUOTE = re.compile("says “(.*?)”", re.DOTALL)


class TimeChecked(models.Model):
    """`time_check` is for editors only. It holds the source's `words`, the `guesses`, the `reason` for asking and the
    session as `imported`. Every session of the answer keeps a copy, by which a later import recognises them.
    It has `is_extra` if the words are from an unpublished note.
    """

    time_check = models.JSONField(null=True, blank=True, editable=False)
    is_unsure = models.BooleanField("times to check", default=False, editable=False)
    description: Any

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Dates answer the question on whichever form they are entered."""
        if self.is_unsure and self.has_set_times:
            self.is_unsure = False
            self.description = remove_words(self.description, self.question["words"])
        super().save(*args, **kwargs)

    @property
    def question(self) -> dict[str, Any]:
        return self.time_check or {}

    @property
    def is_offer(self) -> bool:
        """Whether this is an extra session that no editor has accepted, and that nobody else may see."""
        return self.is_unsure and "is_extra" in self.question

    @property
    def has_set_times(self: Any) -> bool:
        """Whether there is enough to work out dates."""
        has_first_day = self.dtstart or self.valid_from
        has_pattern = self.freq and self.interval == 1 and (self.byday or self.bymonthday)
        return bool(self.opens_at and (has_first_day or has_pattern))


def build_time_check(words: str, guesses: Iterable[dict[str, Any]], reason: str) -> dict[str, Any]:
    """Return a value for `time_check`. Each guess is keyed by the field names of `Schedule`."""
    return {"words": words, "guesses": [serialize_session(guess) for guess in guesses], "reason": reason}


def get_quotes(question: dict[str, Any]) -> list[str]:
    """Return the other text that raised a question, which its reason quotes."""
    words = question["words"].casefold()
    return [quote for quote in _QUOTE.findall(question["reason"]) if quote.casefold() not in words]


def serialize_session(values: dict[str, Any]) -> dict[str, Any]:
    stated = {name: value for name, value in values.items() if value not in (None, "", []) and name not in NO_CHECK}
    if not stated.get("skips_bank_holidays"):
        stated.pop("skips_bank_holidays", None)  # so that a stored question without the key compares equal
    serialized: dict[str, Any] = json.loads(json.dumps(stated, default=str))
    return serialized


def remove_words(description: str, words: str) -> str:
    """Return the rest of a description, such as a note about booking."""
    for line in words.splitlines():
        description = description.replace(line, "", 1)
    lines = (line.strip() for line in description.splitlines())
    return "\n".join(filter(None, lines))
