"""Work out what erasing a name would change in each page or library file."""

import json
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from html import unescape
from typing import Any

from cms.integrations.personal_data.eraser import Eraser
from cms.integrations.personal_data.mentions import Mention, quote_changes
from cms.integrations.personal_data.website.records import StoredText, get_governed_places, iter_stored_texts
from governance.models.redaction.matching import split_paragraphs

# Columns and JSON keys that Wagtail generates, and those that hold an address.
_GENERATED = ("id", "type", "translation_key", "contentpath", "position")
_ADDRESSES = ("slug", "url_path", "file", "filename", "url", "aliases", "links", "old_path", "redirect_link", "path")
_LINK = re.compile(r'(?<=href=")[^"]+')
_URL = re.compile(r"(?:/|https?://)\S+")

# Takes a string and whether it is an address, and returns its replacement.
_Rewrite = Callable[[str, bool], str]


@dataclass(frozen=True, slots=True)
class Change:
    stored: StoredText
    cleaned: Any


def find_changes(eraser: Eraser) -> list[Change]:
    governed = get_governed_places()
    changes = []
    for stored in iter_stored_texts():
        if stored.place in governed:
            continue
        cleaned = _map_strings(stored.value, stored.column, lambda *string: _clean(eraser, *string))
        if cleaned != stored.value:
            changes.append(Change(stored, cleaned))
    return changes


def preview_changes(eraser: Eraser) -> dict[str, list[Mention]]:
    """Map each place to its distinct mentions, current text first."""
    by_place: dict[str, dict[str, Mention]] = {}
    for change in find_changes(eraser):
        stored = change.stored
        mentions = by_place.setdefault(stored.place, {})
        for text, is_address in iter_paragraphs(stored):
            for before, after in quote_changes(text, _clean(eraser, text, is_address)):
                mentions.setdefault(before, Mention(stored.where, before, after, stored.is_disposable))
    return {place: list(mentions.values()) for place, mentions in by_place.items()}


def iter_paragraphs(stored: StoredText) -> Iterator[tuple[str, bool]]:
    """Yield each paragraph as plain text and each address, with whether it is an address."""
    strings = []

    def collect(text: str, is_address: bool) -> str:
        strings.append((text, is_address))
        return text

    _map_strings(stored.value, stored.column, collect)
    for text, is_address in strings:
        for paragraph in split_paragraphs(text):
            yield unescape(paragraph), is_address
        for link in _LINK.findall(text):
            yield unescape(link), True


def _clean(eraser: Eraser, text: str, is_address: bool) -> str:
    if is_address:
        return eraser.clean_address(text)
    text = _LINK.sub(lambda link: eraser.clean_address(link[0]), text)
    return eraser.clean_joined_names(eraser.clean_text(text))


def _map_strings(value: Any, key: str, rewrite: _Rewrite) -> Any:
    """Rewrite the strings in the JSON value that is stored under `key`, and keep its structure."""
    match value:
        case str() if key not in _GENERATED:
            return _map_string(value, key, rewrite)
        case list():
            return [_map_strings(item, key, rewrite) for item in value]
        case dict() if key == "redirects":  # its keys are old paths
            return {rewrite(path, True): _map_strings(target, "url", rewrite) for path, target in value.items()}
        case dict():
            return {name: _map_strings(item, name, rewrite) for name, item in value.items()}
    return value


def _map_string(text: str, key: str, rewrite: _Rewrite) -> str:
    """A revision holds each field of blocks as JSON inside a string."""
    if text.startswith("[{"):
        with suppress(json.JSONDecodeError):
            blocks = json.loads(text)
            rewritten = _map_strings(blocks, key, rewrite)
            return text if rewritten == blocks else json.dumps(rewritten)
    return rewrite(text, key in _ADDRESSES or bool(_URL.fullmatch(text)))
