"""Compare an edition's draft with the version last submitted."""

import difflib
from dataclasses import dataclass
from html.parser import HTMLParser

from governance.ledger.canonical_json import canonical
from governance.models import Edition, Pin

BLOCKS = frozenset({"h2", "h3", "h4", "p", "br", "hr", "blockquote", "li", "caption", "tr", "figcaption", "summary"})


@dataclass(frozen=True, slots=True)
class Draft:
    """The last submitted snapshot and the lines changed since. Empty if the user may not read the draft."""

    pin: Pin | None
    is_read: bool = True
    is_same: bool = True
    removed: tuple[str, ...] = ()
    added: tuple[str, ...] = ()

    @property
    def changed_lines(self) -> int:
        return max(len(self.removed), len(self.added))


def compare(edition: Edition, *, is_read: bool = True) -> Draft:
    """Compare the latest draft with the last submitted snapshot. `is_read` is whether the user may read the draft."""
    pin = edition.pins.filter(consultation=None).order_by("-pinned_at").first()
    if not is_read:
        return Draft(pin, is_read=False)
    revision = edition.page.latest_revision if edition.page else None
    if pin is None or revision is None:
        return Draft(pin)
    page = revision.as_object()
    if canonical(page.pinned_content()).decode() == pin.content:
        return Draft(pin)
    old_lines, new_lines = [pin.title, *_lines(pin.html)], [page.title, *_lines(page.readable_html())]
    changes = list(difflib.ndiff(old_lines, new_lines))
    return Draft(
        pin,
        is_same=False,
        removed=tuple(line[2:] for line in changes if line.startswith("- ")),
        added=tuple(line[2:] for line in changes if line.startswith("+ ")),
    )


class _TextExtractor(HTMLParser):
    """Extract text from HTML, one line per block element."""

    def __init__(self) -> None:
        super().__init__()
        self.text: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag in BLOCKS:
            self.text.append("\n")
        if image := dict(attrs).get("data-image"):
            self.text.append(f"(file {image[:8]}) ")

    def handle_data(self, data: str) -> None:
        self.text.append(data)


def _lines(html: str) -> list[str]:
    parser = _TextExtractor()
    parser.feed(html)
    parser.close()
    return [" ".join(line.split()) for line in "".join(parser.text).split("\n") if line.strip()]
