"""Decode the strings in stored JSON, including JSON inside JSON, and remember where each came from."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

# A string, with its colon if it is a key, or else a bracket.
_TOKEN = re.compile(r'"(?P<body>[^"\\]*(?:\\.[^"\\]*)*)"(?P<colon>\s*:)?|(?P<open>[\[{])|[\]}]')
# One character as JSON writes it. An emoji takes two escapes.
_CHARACTER = re.compile(r"\\ud[89ab]..\\ud[c-f]..|\\u....|\\.|.", re.IGNORECASE | re.DOTALL)


@dataclass(frozen=True)
class StoredString:
    """A column's whole text, or a string inside its JSON. `key` is the key that it is stored under."""

    text: str
    key: str = ""
    is_key: bool = False
    # The JSON that holds it, where it starts there, and how it is written there.
    parent: "StoredString | None" = None
    start: int = 0
    encoded: str = ""

    def locate(self, position: int) -> int:
        """Convert a position in `text` to one in the column's text."""
        if self.parent is None:
            return position
        return self.parent.locate(self.start + self._offsets[position])

    @cached_property
    def _offsets(self) -> list[int]:
        return [*(character.start() for character in _CHARACTER.finditer(self.encoded)), len(self.encoded)]


def iter_strings(stored: str) -> Iterator[StoredString]:
    """Yield each key and string if the text is JSON, or else the text itself."""
    return _iter_strings(StoredString(stored))


def _iter_strings(outer: StoredString) -> Iterator[StoredString]:
    if not _is_json(outer.text):
        yield outer
        return
    keys = [outer.key]
    for token in _TOKEN.finditer(outer.text):
        body = token["body"]
        if token["open"]:
            keys.append(keys[-1])
        elif body is None:
            keys.pop()
        else:
            text = json.loads(f'"{body}"') if "\\" in body else body
            is_key = bool(token["colon"])
            if is_key:
                keys[-1] = text
            yield from _iter_strings(StoredString(text, keys[-1], is_key, outer, token.start("body"), body))


def _is_json(text: str) -> bool:
    if not text.startswith(("{", "[")):
        return False
    try:
        json.loads(text)
    except (ValueError, RecursionError):
        return False
    return True
