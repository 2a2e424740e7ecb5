"""Work out what an erasure would change, and quote it for the search results and the confirmation screen."""

import json
import re
from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from difflib import SequenceMatcher
from functools import partial
from html import unescape
from typing import Any

from django.db.models import FileField, SlugField
from wagtail.admin.models import FormState
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import ModelLogEntry, PageLogEntry, Revision

from cms.integrations.personal_data.contacts import ContactVersion
from cms.integrations.personal_data.eraser import Eraser
from cms.integrations.personal_data.places import Places, get_noun
from cms.integrations.personal_data.registry import OLD_PAGE_COPY, Cell, find_cells, read_blocks
from cms.integrations.personal_data.rules import Action
from cms.models import OldFile, OldPage
from governance.privacy.hiding.matching import split_paragraphs
from localoffer.models import Location, Organization, PlanRow, Service

_CONTEXT_WORDS = 10
_OWNERS = (Service, Organization, Location)
# The JSON keys that Wagtail generates, and the columns and keys that hold an address.
_GENERATED = ("id", "type", "translation_key", "contentpath", "position")
_ADDRESSES = ("slug", "url_path", "file", "filename", "url", "aliases", "links", "old_path", "redirect_link", "path")
_LINK = re.compile(r'(?<=href=")[^"]+')
_URL = re.compile(r"(?:/|https?://)\S+")
_TABLE_NAMES = {
    PlanRow: "import",
    Revision: "saved version",
    PageLogEntry: "page history",
    ModelLogEntry: "history",
    FormState: "editor’s preview",
    Redirect: "redirect",
    OldPage: "import of the old website",
    OldFile: "import of the old website",
}
_COLUMN_NAMES = {"slug": "address", "file": "file name", "extra": "unpublished imported data"}

# Takes a string and whether it is an address, and returns its replacement.
_Rewrite = Callable[[str, bool], str]


@dataclass(frozen=True, slots=True)
class Change:
    cell: Cell
    place: str
    cleaned: Any


@dataclass(frozen=True, slots=True)
class Mention:
    """Some words around a name, before and after it is erased. `where` names the field or the kind of record."""

    where: str
    before: str
    after: str
    is_deleted: bool = False


def find_changes(eraser: Eraser, places: Places) -> list[Change]:
    """Return all that one officer could erase."""
    changes = []
    for cell in find_cells(eraser.clues):
        if cell.rule.action not in (Action.REPLACE, Action.DELETE):
            continue
        value = eraser.remove_contacts(cell.value) if cell.is_in_directory else cell.value
        cleaned = _map_strings(cell, value, cell.field.name, partial(_clean, eraser))
        if cleaned != cell.value and (place := places.locate_cell(cell)) not in places.governed:
            changes.append(Change(cell, place, cleaned))
    return changes


def preview_changes(
    changes: Iterable[Change], eraser: Eraser, contacts: Collection[ContactVersion]
) -> dict[str, list[Mention]]:
    """Map each place to its distinct mentions. The fields of `contacts` are left out."""
    by_place: dict[str, dict[tuple[str, bool], Mention]] = {}
    for change in changes:
        cell = change.cell
        mentions = by_place.setdefault(change.place, {})
        for text, is_address in iter_texts(cell, change.place, contacts):
            for before, after in _quote_changes(text, _clean(eraser, text, is_address)):
                is_deleted = cell.rule.action is Action.DELETE or cell.field.name == OLD_PAGE_COPY
                mentions.setdefault((before, is_deleted), Mention(describe_cell(cell), before, after, is_deleted))
    return {place: list(mentions.values()) for place, mentions in by_place.items()}


def iter_texts(cell: Cell, place: str, contacts: Collection[ContactVersion]) -> Iterator[tuple[str, bool]]:
    """Yield each paragraph as plain text and each address, with whether it is an address.

    The fields of `contacts` are left out, because they are shown as contacts.
    """
    shown = {text for contact in contacts if contact.place == place for text in contact.texts}
    strings = []

    def collect(text: str, is_address: bool) -> str:
        strings.append((text, is_address))
        return text

    _map_strings(cell, cell.value, cell.field.name, collect)
    for text, is_address in strings:
        if text in shown and type(cell.row) not in _OWNERS:
            continue
        if cell.is_in_directory:
            yield text, is_address
        else:
            yield from ((unescape(paragraph), is_address) for paragraph in split_paragraphs(text))
            yield from ((unescape(link), True) for link in _LINK.findall(text))


def describe_cell(cell: Cell) -> str:
    """Name the column of a record, or the kind of row that holds a copy of it."""
    if cell.is_history:
        return "earlier version"
    if cell.field.name == OLD_PAGE_COPY:
        return "stored copy of the whole old page"
    if cell.model in _TABLE_NAMES:
        return _TABLE_NAMES[cell.model]
    if cell.is_in_directory and cell.model not in _OWNERS:
        return f"{get_noun(cell.model)}, {cell.field.verbose_name}"
    return _COLUMN_NAMES.get(cell.field.name) or str(cell.field.verbose_name)


def _clean(eraser: Eraser, text: str, is_address: bool) -> str:
    if is_address:
        return eraser.clean_address(text)
    text = _LINK.sub(lambda link: eraser.clean_address(link[0]), text)
    return eraser.clean_joined_names(eraser.clean_text(text))


def _map_strings(cell: Cell, value: Any, key: str, rewrite: _Rewrite) -> Any:
    """Rewrite the strings in the JSON value that is stored under `key`, and keep its structure."""
    match value:
        case str() if (blocks := read_blocks(value)) is not None:
            rewritten = _map_strings(cell, blocks, key, rewrite)
            return value if rewritten == blocks else json.dumps(rewritten)
        case str() if isinstance(cell.field, FileField | SlugField):
            return rewrite(value, True)
        case str() if cell.is_in_directory:
            # A listing's link leads to someone else's site, so it is removed and not rewritten.
            return rewrite(value, False)
        case str() if value is cell.value or key not in _GENERATED:
            return rewrite(value, key in _ADDRESSES or bool(_URL.fullmatch(value)))
        case list():
            return [_map_strings(cell, item, key, rewrite) for item in value]
        case dict():
            # A key such as a heading or a path is someone's text. Any other is the code's.
            return {
                name if name.isidentifier() else _map_strings(cell, name, "", rewrite): (
                    _map_strings(cell, item, name, rewrite)
                )
                for name, item in value.items()
            }
    return value


def _quote_changes(text: str, cleaned: str) -> Iterator[tuple[str, str]]:
    old_words = text.split()
    new_words = cleaned.split()
    if old_words == new_words:
        return
    for group in SequenceMatcher(None, old_words, new_words).get_grouped_opcodes(_CONTEXT_WORDS):
        _, old_start, _, new_start, _ = group[0]
        _, _, old_end, _, new_end = group[-1]
        yield _quote(old_words, old_start, old_end), _quote(new_words, new_start, new_end)


def _quote(words: list[str], start: int, end: int) -> str:
    quote = " ".join(words[start:end])
    if start > 0:
        quote = f"… {quote}"
    if end < len(words):
        quote = f"{quote} …"
    return quote
