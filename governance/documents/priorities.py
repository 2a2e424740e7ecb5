"""Read a strategy's priorities from a snapshot, as the current reader may see them."""

from dataclasses import dataclass

from bs4 import BeautifulSoup, Tag

from governance.models import Pin

_BLOCK_START = "<ol><li><strong>"


@dataclass(frozen=True, slots=True)
class Priority:
    title: str
    text: str = ""


def list_priorities(pin: Pin) -> list[Priority]:
    """Return the priorities that an editor marked as such, in order. Nothing is guessed."""
    return read_priorities_blocks(pin.html)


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
