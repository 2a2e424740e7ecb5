"""Text with links, marked changes or a background colour. Each is a string, so a plain output gets the plain text."""

import re
from collections.abc import Callable, Iterable, Mapping
from typing import Self

from django.utils.html import format_html, format_html_join

# Pale enough for black text. print.css and the admin's meeting.css have a `fill-` class for each.
FILLS = {"red": "F6B9B3", "amber": "FFDD99", "green": "B9E2C6", "blue": "C4DCF2", "grey": "E5E6E7"}
_WEB_URL = re.compile(r"https?://")
_MARKDOWN_LINK = r"\[(?P<label>[^\[\]]+)\]\((?P<target>https?://(?:[^\s()]|\([^\s()]*\))+)\)"
_BARE_URL = r"(?P<url>https?://[^\s<>]*[^\s<>.,;:!?)”’\"])"
_TYPED_LINK = rf"{_MARKDOWN_LINK}|{_BARE_URL}"


class LinkedText(str):
    """Text made of spans, each a string and its URL or ""."""

    __slots__ = ("spans",)
    spans: tuple[tuple[str, str], ...]

    def __new__(cls, spans: Iterable[tuple[str, str]]) -> Self:
        spans = tuple(spans)
        self = super().__new__(cls, "".join(text for text, _ in spans))
        self.spans = spans
        return self

    def __html__(self) -> str:
        pieces = (
            format_html('<a href="{}">{}</a>', url, text) if _WEB_URL.match(url) else text for text, url in self.spans
        )
        return format_html_join("", "{}", zip(pieces))

    def map(self, transform: Callable[[str], str]) -> "LinkedText":
        return LinkedText((transform(text), transform(url)) for text, url in self.spans)


class MarkedText(str):
    """Text made of runs of words, each a string and its tag: "ins", "del" or ""."""

    __slots__ = ("runs",)
    runs: tuple[tuple[str, str], ...]

    def __new__(cls, runs: Iterable[tuple[str, str]]) -> Self:
        runs = tuple(runs)
        self = super().__new__(cls, " ".join(text for text, _ in runs))
        self.runs = runs
        return self

    def __html__(self) -> str:
        pieces = (format_html("<{0}>{1}</{0}>", tag, text) if tag else text for text, tag in self.runs)
        return format_html_join(" ", "{}", zip(pieces))

    def map(self, transform: Callable[[str], str]) -> "MarkedText":
        return MarkedText((transform(text), tag) for text, tag in self.runs)


class ColouredText(str):
    """The text of a table cell whose background is one of `FILLS`."""

    __slots__ = ("colour",)
    colour: str

    def __new__(cls, text: str, colour: str) -> Self:
        self = super().__new__(cls, text)
        self.colour = colour
        return self

    def map(self, transform: Callable[[str], str]) -> "ColouredText":
        return ColouredText(transform(self), self.colour)


def linkify(text: str, titles: Mapping[str, str], *, is_typed: bool = False) -> LinkedText:
    """Link each of `titles` to its URL. In text that an author typed, also link URLs and `[label](URL)`."""
    patterns = [rf"(?<!\w){re.escape(title)}(?!\w)" for title in sorted(titles, key=len, reverse=True) if title]
    if is_typed:
        patterns.insert(0, _TYPED_LINK)
    spans = []
    end = 0
    for match in re.finditer("|".join(patterns), text) if patterns else ():
        typed = match.groupdict()
        url = typed.get("target") or typed.get("url") or titles[match[0]]
        spans += [(text[end : match.start()], ""), (typed.get("label") or match[0], url)]
        end = match.end()
    return LinkedText([*spans, (text[end:], "")])
