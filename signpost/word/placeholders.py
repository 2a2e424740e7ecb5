"""Carry our own HTML through mammoth, as bookmarks that are replaced afterwards."""

import re

from signpost.word.elements import Element, make

_BOOKMARK = re.compile(r'<p><a id="block-(\d+)"></a></p>|<a id="inline-(\d+)"></a>')


class Placeholders:
    def __init__(self) -> None:
        self._fragments: list[str] = []

    def add_inline(self, html: str) -> Element:
        return self._add("inline", html)

    def add_block(self, html: str) -> Element:
        return make("p", self._add("block", html))

    def wrap(self, opening_tag: str, children: list[Element]) -> list[Element]:
        """Return the paragraphs and tables between placeholders that put them in a div."""
        return [self.add_block(opening_tag), *children, self.add_block("</div>")]

    def fill(self, html: str) -> str:
        return _BOOKMARK.sub(lambda match: self._fragments[int(match[1] or match[2])], html)

    def _add(self, kind: str, html: str) -> Element:
        self._fragments.append(html)
        return make("bookmarkStart", name=f"{kind}-{len(self._fragments) - 1}")
