"""Parse Markdown (CommonMark with tables, read leniently) into sanitised HTML."""

import re
import string
from typing import Any

import nh3
from markdown import Markdown
from markdown.inlinepatterns import DoubleTagInlineProcessor, SimpleTagInlineProcessor
from markdown_it import MarkdownIt
from markdown_it.rules_block import StateBlock
from markdown_it.rules_core import StateCore
from markdown_it.token import Token

from signpost.inputs.limits import LimitError

TAGS = {
    "p", "br", "h1", "h2", "h3", "h4", "h5", "h6", "ul", "ol", "li", "strong", "em", "b", "i", "a", "blockquote",
    "code", "pre", "hr", "table", "caption", "thead", "tbody", "tr", "th", "td", "img", "sup", "sub", "s",
}  # fmt: skip
ATTRIBUTES = {"a": {"href", "title"}, "ol": {"start"}, "img": {"src", "alt", "title"}, "code": {"class"}}
SCHEMES = {"http", "https", "mailto", "tel"}

MAX_BRACKETS = 2_000
MAX_BACKTICKS = 100
MAX_QUOTE_DEPTH = 20
MAX_LIST_DEPTH = 40
MAX_HTML_DEPTH = 120
_TAG = re.compile(r"<(/?)(\w+)")

# One # is left alone, because "#1" and hashtags are not headings.
_HEADING = re.compile(r"(#{2,6})([^# \t].*)")
# An opening asterisk or a link's brackets. "5* hotel" and "2 * 3" are not markup.
_UNPARSED = re.compile(r"(?<![\w*])\*{1,3}(?![\s*])|(?<!\*)\*\*[^\s*]|\]\(|^#{1,6} ?\w", re.MULTILINE)
# Python-Markdown is slow on a long run of unclosed markup.
MAX_REPARSE_LENGTH = 2_000
# Unlike Python-Markdown's own patterns, these allow a space before the closing asterisks.
EMPHASIS = (
    DoubleTagInlineProcessor(r"(?<![\w*])(\*{3})(?!\s)([^*]+)\1(?!\*)", "strong,em"),
    SimpleTagInlineProcessor(r"(?<!\*)(\*{2})(?![\s*])((?:[^*]|\*[^*]+\*)+?)\1(?!\*)", "strong"),
    SimpleTagInlineProcessor(r"(?<![\w*])(\*)(?!\s)([^*]+)(?:(?<!\s)\1|\1(?=\S))(?!\*)", "em"),
)


def _accept_common_mistakes(parser: MarkdownIt) -> None:
    """Accept `##Heading`, `**Note: **text`, spaces in URLs and Markdown after HTML."""
    parser.block.ruler.after("heading", "unspaced_heading", _read_heading, {"alt": ["paragraph", "blockquote"]})
    # Until "text_join", an escaped character is a token of its own, so it is not taken for markup.
    parser.core.ruler.before("text_join", "reparse", _reparse)


def _read_heading(state: StateBlock, line: int, end: int, silent: bool) -> bool:
    match = _HEADING.match(state.src, state.bMarks[line] + state.tShift[line], state.eMarks[line])
    if match is None or state.is_code_block(line):
        return False
    if not silent:
        tag = f"h{len(match[1])}"
        state.push("heading_open", tag, 1)
        state.push("inline", "", 0).content = match[2].rstrip("# \t").strip()
        state.push("heading_close", tag, -1)
        state.line = line + 1
    return True


def _reparse(state: StateCore) -> None:
    """Give Python-Markdown each piece of text in which CommonMark left markup unparsed."""
    for token in state.tokens:
        if len(token.content) > MAX_REPARSE_LENGTH:
            continue
        if token.type == "html_block" and _UNPARSED.search(token.content):
            token.content = _create_parser(state.env).convert(token.content)
        elif any(child.type == "text" and _UNPARSED.search(child.content) for child in token.children or ()):
            html = _create_parser(state.env).convert(token.content)
            if html.startswith("<p>") and html.endswith("</p>") and html.count("<p>") == 1:
                token.children = [Token("html_inline", "", 0, content=html[3:-4])]


def _create_parser(env: Any) -> Markdown:
    """Return a parser that knows the document's link definitions and CommonMark's escapes."""
    parser = Markdown(extensions=["tables", "sane_lists"])
    parser.ESCAPED_CHARS = list(string.punctuation)
    for number, pattern in enumerate(EMPHASIS):
        parser.inlinePatterns.register(pattern, f"emphasis_{number}", 65 - number)  # just before the built-in one
    for label, link in env.get("references", {}).items():
        parser.references[label.lower()] = (link["href"], link["title"])
    return parser


# The parser drops anything nested deeper than `maxNesting`, so it must be above what `to_bounded_html()` allows.
MAX_NESTING = 2 * MAX_LIST_DEPTH + MAX_QUOTE_DEPTH + 5
PARSER = MarkdownIt("commonmark", {"maxNesting": MAX_NESTING}).enable("table").use(_accept_common_mistakes)
STRICT_PARSER = MarkdownIt("commonmark", {"maxNesting": MAX_NESTING}).enable("table")


def to_html(text: str, parser: MarkdownIt = PARSER) -> str:
    """Return `text` as HTML with only the tags above. Images still have their original `src`."""
    return _sanitise(parser.render(text))


def to_bounded_html(text: str) -> str:
    """Return `to_html(text)` for text that someone else wrote. Raise LimitError if it exceeds a limit."""
    if "`" * (MAX_BACKTICKS + 1) in text:
        raise LimitError(f"has more than {MAX_BACKTICKS} backticks in a row")
    if text.count("[") > MAX_BRACKETS:
        raise LimitError(f"has more than {MAX_BRACKETS:,} square brackets")
    tokens = PARSER.parse(text)
    _check_nesting(tokens)
    html = _sanitise(PARSER.renderer.render(tokens, PARSER.options, {}))
    _check_depth(html)
    return html


def _sanitise(html: str) -> str:
    return nh3.clean(html, tags=TAGS, attributes=ATTRIBUTES, url_schemes=SCHEMES, link_rel=None)


def _check_nesting(tokens: list[Token]) -> None:
    quotes = lists = 0
    for token in tokens:
        quotes += token.nesting if token.tag == "blockquote" else 0
        lists += token.nesting if token.tag in ("ul", "ol") else 0
        if quotes > MAX_QUOTE_DEPTH:
            raise LimitError("has too many quotations within quotations")
        if lists > MAX_LIST_DEPTH:
            raise LimitError(f"has lists nested more than {MAX_LIST_DEPTH} levels deep")


def _check_depth(html: str) -> None:
    depth = 0
    for closes, name in _TAG.findall(html):
        if name not in ("br", "hr", "img"):
            depth += -1 if closes else 1
        if depth > MAX_HTML_DEPTH:
            raise LimitError(f"has formatting nested more than {MAX_HTML_DEPTH} levels deep")
