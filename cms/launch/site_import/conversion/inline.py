"""Collect loose text into lines, in the form that Wagtail's rich text editor saves."""

import re
from dataclasses import dataclass
from html import escape
from itertools import groupby, takewhile

from bs4 import Tag

MARKS = {
    "b": "b",
    "strong": "b",
    "dt": "b",
    "i": "i",
    "em": "i",
    "s": "s",
    "del": "s",
    "strike": "s",
    "sub": "sub",
    "sup": "sup",
}
_CSS_MARKS = {"b": re.compile(r"(?<!-)font-weight:\s*(?:bold|[6-9]00)", re.I), "s": re.compile("line-through", re.I)}
_INVISIBLE = re.compile("[\x00-\x08\x0e-\x1b\u00ad\u200b\ufeff]")
_REOPENED_TAG = re.compile(r"</(\w+)><\1>")
_BREAK = "<br/>"


@dataclass(frozen=True, slots=True)
class Style:
    marks: frozenset[str] = frozenset()
    url: str = ""

    def apply(self, tag: Tag) -> "Style":
        """Return the style of the text inside an element."""
        marks = set(self.marks)
        if tag.name in MARKS:
            marks.add(MARKS[tag.name])
        if css := tag.get("style"):
            marks.update(mark for mark, pattern in _CSS_MARKS.items() if pattern.search(str(css)))
        url = tag.get("href") if tag.name == "a" else None
        return Style(frozenset(marks), str(url or self.url))


class Paragraph:
    """Text that is being collected. White space is written only between words."""

    def __init__(self) -> None:
        self._runs: list[tuple[Style, str]] = []
        self._gap = ""

    @property
    def ends_with_break(self) -> bool:
        return self._gap == _BREAK

    def add_break(self) -> None:
        self._gap = _BREAK

    def add_space(self) -> None:
        self._gap = self._gap or " "

    def add_text(self, text: str, style: Style) -> None:
        text = _INVISIBLE.sub("", text)
        if text[:1].isspace():
            self.add_space()
        if words := text.split():
            if self._runs:
                self._write_gap(self._runs[-1][0], style)
            self._runs.append((style, escape(" ".join(words), quote=False)))
            self._gap = " " if text[-1].isspace() else ""

    def _write_gap(self, before: Style, after: Style) -> None:
        if before.url and after.url and before.url != after.url:
            self.add_space()
        if not self._gap:
            return
        if before.url != after.url:
            self._runs.append((Style(), self._gap))
            return
        # The gap is inside only the tags that stay open across it.
        pairs = zip(sorted(before.marks), sorted(after.marks), strict=False)
        marks = frozenset(mark for mark, _ in takewhile(lambda pair: pair[0] == pair[1], pairs))
        gap = " " if after.url else self._gap  # the editor drops a line break inside a link
        self._runs.append((Style(marks, after.url), gap))

    def render(self) -> str:
        pieces = []
        for url, runs in groupby(self._runs, key=lambda run: run[0].url):
            html = _render_marks(list(runs))
            pieces.append(f'<a href="{escape(url)}">{html}</a>' if url else html)
        return "".join(pieces)


def _render_marks(runs: list[tuple[Style, str]]) -> str:
    pieces = []
    for style, html in runs:
        for mark in sorted(style.marks, reverse=True):
            html = f"<{mark}>{html}</{mark}>"
        pieces.append(html)
    html = "".join(pieces)
    while _REOPENED_TAG.search(html):
        html = _REOPENED_TAG.sub("", html)
    return html
