"""Parse Markdown (CommonMark with tables, read leniently) into sanitised HTML."""

import re

import nh3
from markdown_it import MarkdownIt

from localoffer.lib.lenient_markdown import lenient_markdown

TAGS = {
    "p", "br", "h1", "h2", "h3", "h4", "h5", "h6", "ul", "ol", "li", "strong", "em", "b", "i", "a", "blockquote",
    "code", "pre", "hr", "table", "caption", "thead", "tbody", "tr", "th", "td", "img",
}  # fmt: skip
ATTRIBUTES = {"a": {"href", "title"}, "ol": {"start"}, "img": {"src", "alt", "title"}, "code": {"class"}}
SCHEMES = {"http", "https", "mailto", "tel"}

MAX_BRACKETS = 2_000
MAX_BACKTICKS = 100
MAX_QUOTE_DEPTH = 20
MAX_LIST_DEPTH = 40
MAX_HTML_DEPTH = 120
_TAG = re.compile(r"<(/?)(\w+)")

# The parser drops anything nested deeper than `maxNesting`, so it must be above what `validate_markdown()` allows.
MAX_NESTING = 2 * MAX_LIST_DEPTH + MAX_QUOTE_DEPTH + 5
PARSER = MarkdownIt("commonmark", {"maxNesting": MAX_NESTING}).enable("table").use(lenient_markdown)
STRICT_PARSER = MarkdownIt("commonmark", {"maxNesting": MAX_NESTING}).enable("table")


def to_html(text: str, parser: MarkdownIt = PARSER) -> str:
    """Return `text` as HTML with only the tags above. Images still have their original `src`."""
    return nh3.clean(parser.render(text), tags=TAGS, attributes=ATTRIBUTES, url_schemes=SCHEMES, link_rel=None)


def validate_markdown(text: str) -> list[str]:
    """Return the limits that `text` exceeds, as messages."""
    if "`" * (MAX_BACKTICKS + 1) in text:
        return [f"has more than {MAX_BACKTICKS} backticks in a row"]
    if text.count("[") > MAX_BRACKETS:
        return [f"has more than {MAX_BRACKETS:,} square brackets"]
    quotes = lists = 0
    for token in PARSER.parse(text):
        quotes += token.nesting if token.tag == "blockquote" else 0
        lists += token.nesting if token.tag in ("ul", "ol") else 0
        if quotes > MAX_QUOTE_DEPTH:
            return ["has too many quotations within quotations"]
        if lists > MAX_LIST_DEPTH:
            return [f"has lists nested more than {MAX_LIST_DEPTH} levels deep"]
    depth = 0
    for closes, name in _TAG.findall(to_html(text)):
        if name not in ("br", "hr", "img"):
            depth += -1 if closes else 1
        if depth > MAX_HTML_DEPTH:
            return [f"has formatting nested more than {MAX_HTML_DEPTH} levels deep"]
    return []
