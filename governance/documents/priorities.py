"""Read a strategy's priorities from a snapshot, as the current reader may see them.

They are in its priorities block, or else are stored beside it (`StoredPriority`) because it has them in ordinary text.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from difflib import SequenceMatcher

from bs4 import BeautifulSoup, Tag

from governance.models import Pin, StoredPriority
from governance.models.hiding.reader import stored_value

_BLOCK_START = "<ol><li><strong>"


@dataclass(frozen=True, slots=True)
class Priority:
    title: str
    text: str = ""


def list_priorities(pin: Pin) -> list[Priority]:
    """Return the priorities in order. Nothing is guessed. For many snapshots, prefetch `stored_priorities`."""
    return _list_stored(pin, pin.html) or read_priorities_blocks(pin.html)


def read_priorities_blocks(markup: str) -> list[Priority]:
    """Return the items of each priorities block in a document's HTML."""
    if _BLOCK_START not in markup:
        return []
    soup = BeautifulSoup(markup, "html.parser")
    blocks = [tag for tag in soup.find_all("ol", recursive=False) if is_priorities_block(tag)]
    return [_read_item(item) for block in blocks for item in block.find_all("li", recursive=False)]


def is_priorities_block(tag: Tag) -> bool:
    """Return whether a top-level element is a priorities block. A list in rich text has `<b>`, not `<strong>`."""
    if tag.name != "ol" or tag.has_attr("class"):
        return False
    items = tag.find_all("li", recursive=False)
    return bool(items) and all(item.select_one(":scope > strong:first-child + br") for item in items)


def _read_item(item: Tag) -> Priority:
    title = item.find_all("strong")[0].get_text()
    text = item.get_text().removeprefix(title)
    return Priority(" ".join(title.split()), " ".join(text.split()))


# Stored priorities


def store_priorities(pin: Pin, priorities: Iterable[Priority]) -> None:
    """Replace the snapshot's stored priorities."""
    rows = [StoredPriority(pin=pin, title=priority.title, text=priority.text) for priority in priorities]
    StoredPriority.objects.filter(pin=pin).delete()
    StoredPriority.objects.bulk_create(rows)


def delete_erased_priorities(pin: Pin) -> None:
    """Delete each stored title or text that the snapshot no longer has."""
    store_priorities(pin, _list_stored(pin, stored_value(pin, "html")))


def copy_to_correction(*, approved: Pin, corrected: Pin) -> None:
    """Give a corrected snapshot the approved one's stored priorities, with any correction to their own words."""
    old_markup = stored_value(approved, "html")
    new_markup = stored_value(corrected, "html")
    priorities = _list_stored(approved, old_markup)
    has_gained_block = read_priorities_blocks(new_markup) and not read_priorities_blocks(old_markup)
    if not priorities or has_gained_block:
        return
    old_text = _read_text(old_markup)
    new_text = _read_text(new_markup)
    copies = []
    for priority in priorities:
        title = _apply_correction(priority.title, old_text, new_text)
        text = _apply_correction(priority.text, old_text, new_text)
        copies.append(Priority(title, text))
    store_priorities(corrected, copies)


def _apply_correction(phrase: str, old_text: str, new_text: str) -> str:
    """Return the part of the new text that stands where `phrase` stood in the old one."""
    whole_words = re.compile(rf"(?<!\w){re.escape(phrase)}(?!\w)")
    found = whole_words.search(old_text)
    if not phrase or found is None or whole_words.search(new_text):
        return phrase
    first = old_text.count(" ", 0, found.start())
    last = old_text.count(" ", 0, found.end())
    old_words = old_text.split()
    new_words = new_text.split()
    words = []
    for change, old_start, old_end, new_start, new_end in SequenceMatcher(None, old_words, new_words).get_opcodes():
        if change == "equal":
            words += old_words[max(old_start, first) : min(old_end, last + 1)]
        elif old_start <= last and old_end > first:
            words += new_words[new_start:new_end]
    return " ".join(words).removesuffix(":")


def _list_stored(pin: Pin, markup: str) -> list[Priority]:
    """Return the stored titles and texts whose words are in `markup`, so that redacting those words hides them."""
    rows = list(pin.stored_priorities.all()) if pin.pk else []
    if not rows:
        return []
    whole_text = _read_text(markup)
    priorities = []
    for row in rows:
        if row.title and row.title in whole_text:
            priorities.append(Priority(row.title, row.text if row.text in whole_text else ""))
    return priorities


def _read_text(markup: str) -> str:
    return " ".join(parse_text(markup).get_text().split())


def parse_text(markup: str) -> BeautifulSoup:
    """Parse HTML without its images, footnote numbers or crossed-out words, and with a space between its blocks."""
    soup = BeautifulSoup(markup, "html.parser")
    for element in soup.select("figure, [data-image], s"):
        element.extract()
    for element in soup.find_all("sup"):
        if element.get_text().strip("[]").isdecimal():
            element.extract()
    for element in soup.find_all(["br", "p", "li", "td", "th", "h2", "h3", "h4"]):
        element.insert_before(" ")
    return soup
