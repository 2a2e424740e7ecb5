"""A markdown-it plugin for mistakes that Python-Markdown, release 1's parser, accepts and CommonMark shows as text.

Examples are `##Heading`, `**Important: **text`, a space in a link's URL, and Markdown straight after a line of HTML.
"""

import re
import string
from typing import Any

from markdown import Markdown
from markdown.inlinepatterns import DoubleTagInlineProcessor, SimpleTagInlineProcessor
from markdown_it import MarkdownIt
from markdown_it.rules_block import StateBlock
from markdown_it.rules_core import StateCore
from markdown_it.token import Token

# One # is left alone, because "#1" and hashtags are not headings.
_HEADING = re.compile(r"(#{2,6})([^# \t].*)")
# An opening asterisk or a link's brackets. "5* hotel" and "2 * 3" are not markup.
_UNPARSED = re.compile(r"(?<![\w*])\*{1,3}(?![\s*])|(?<!\*)\*\*[^\s*]|\]\(|^#{1,6} ?\w", re.MULTILINE)
# Python-Markdown is slow on a long run of unclosed markup.
MAX_LENGTH = 2_000
# Release 1's version of Python-Markdown allowed a space before the closing asterisks. The current one does not.
EMPHASIS = (
    DoubleTagInlineProcessor(r"(?<![\w*])(\*{3})(?!\s)([^*]+)\1(?!\*)", "strong,em"),
    SimpleTagInlineProcessor(r"(?<!\*)(\*{2})(?![\s*])((?:[^*]|\*[^*]+\*)+?)\1(?!\*)", "strong"),
    SimpleTagInlineProcessor(r"(?<![\w*])(\*)(?!\s)([^*]+)(?:(?<!\s)\1|\1(?=\S))(?!\*)", "em"),
)


def lenient_markdown(parser: MarkdownIt) -> None:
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
        if len(token.content) > MAX_LENGTH:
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
