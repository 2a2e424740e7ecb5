"""The paging fields around a list of services, in Open Referral UK 3.0, Open Referral UK 1.0 and Outpost."""

from contextlib import suppress
from dataclasses import dataclass
from typing import IO, Any

import ijson

from signpost.inputs.bounded_json import BUFFER_BYTES

# The keys under which a page lists its services.
LIST_KEYS = ("contents", "content", "services")
# Keyed by the publisher's name in lower case without underscores.
FIELDS = {
    "totalitems": "total_items",
    "totalelements": "total_items",
    "totalpages": "total_pages",
    "pagenumber": "number",
    "number": "number",
    "firstpage": "is_first",
    "first": "is_first",
    "lastpage": "is_last",
    "last": "is_last",
}
BOOLEANS = {"true": True, "1": True, "false": False, "0": False}


@dataclass(frozen=True, slots=True)
class Envelope:
    """A page's paging fields. Each is None if it is missing or not valid."""

    total_items: int | None = None
    total_pages: int | None = None
    number: int | None = None
    is_first: bool | None = None
    is_last: bool | None = None

    def has_next(self, position: int) -> bool | None:
        """Return whether another page follows, or None if the fields are missing or disagree.

        `position` is this page's place in the feed, counted from 1.
        """
        answers = set()
        if self.is_last is not None:
            answers.add(not self.is_last)
        if self.total_pages is not None:
            answers.add(position < self.total_pages)
        return answers.pop() if len(answers) == 1 else None

    @property
    def has_other_pages(self) -> bool:
        return False in (self.is_first, self.is_last) or (self.total_pages or 0) > 1 or (self.number or 0) > 1


def read_envelope(file: IO[bytes]) -> Envelope:
    """Read the paging fields of a JSON object that `bounded_json.find_records` has checked."""
    values: dict[str, Any] = {}
    depth = 0
    field = None
    for event, value in ijson.basic_parse(file, buf_size=BUFFER_BYTES):
        if event in ("start_map", "start_array"):
            depth += 1
        elif event in ("end_map", "end_array"):
            depth -= 1
        elif depth == 1 and event == "map_key":
            field = FIELDS.get(value.lower().replace("_", ""))
        elif depth == 1 and field:
            text = str(value).strip().lower()
            with suppress(KeyError, ValueError):
                values[field] = BOOLEANS[text] if field.startswith("is_") else int(text.removesuffix(".0"))
    return Envelope(**values)
