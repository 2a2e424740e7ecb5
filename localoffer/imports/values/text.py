"""Turn a source's text into plain text."""

import html
import re
import unicodedata

import nh3

from localoffer.imports.values.markdown import strip_markdown
from localoffer.lib.text import strip_control_characters

BLOCKS = re.compile(r"<\s*(?:/\s*(?:p|div|ul|ol|h[1-6]|tr|table|section)|br\s*/?)\s*>", re.IGNORECASE)
ITEMS = re.compile(r"<\s*li\b[^>]*>", re.IGNORECASE)
# Evidence that text is HTML: a closing tag, a tag with an attribute, a comment, or a tag that is often left open.
MARKUP = re.compile(
    r"</[a-z][\w:-]*\s*>|<[a-z][\w:-]*\s+[\w:-]+\s*=[^<>]*>|<!--|<(?:br|hr|p|li|ul|div|b|i|em|strong|script|style)\s*/?>",
    re.IGNORECASE,
)
# An angle bracket that does not start a tag, as in "under <5" or "<toys@example.org>".
LITERAL_BRACKET = re.compile(r"<(?!!|\?xml|/?[a-z][\w:-]*(?:\s[^<>]*)?/?>)", re.IGNORECASE)
# The semicolon is required, or "&region=" in a URL would be read as "&reg".
ENTITY = re.compile(r"&#?\w+;")
BARE_AMPERSAND = re.compile(r"&(?!#?\w+;)")


def strip_markup(text: str) -> str:
    """Convert HTML or Markdown to plain text, with paragraphs and list items as lines. Scripts and styles are dropped.

    Text that has angle brackets but no markup is not parsed.
    """
    text = unicodedata.normalize("NFC", text)
    if text.isprintable() and "<" not in text and "&" not in text:
        return strip_markdown(text.strip())
    text = strip_control_characters(text.replace("\r\n", "\n").replace("\r", "\n"))
    text = text.encode("utf-8", "replace").decode("utf-8")
    if MARKUP.search(text):
        text = ITEMS.sub("\n- ", BLOCKS.sub("\n", BARE_AMPERSAND.sub("&amp;", text)))
        text = nh3.clean(LITERAL_BRACKET.sub("&lt;", text), tags=set())
        text = re.sub(r"[ \t]*\n(?:[ \t]*\n)+", "\n\n", html.unescape(text))
    elif "&" in text:
        text = ENTITY.sub(lambda entity: html.unescape(entity[0]), text)
    return strip_markdown(strip_control_characters(text).strip())


def collapse_whitespace(text: str) -> str:
    return " ".join(text.split())
