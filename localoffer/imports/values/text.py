"""Turn a source's HTML or Markdown into plain text.

Most imported text is not Markdown, so a parser would lose too much: the stars of “2*3*4”, a footnote's star, or the
underscores of a URL. Only marks that can be nothing else are removed.
"""

import html
import re
import unicodedata

import nh3

from localoffer.lib.text import strip_control_characters

_WORD_START = r"""(?<![^\s(\["“‘'])"""
_EMPHASIS = (
    re.compile(rf"{_WORD_START}(\*)(?![\s*])(?P<words>[^*\n]+)(?<!\s)\1(?![\w*])"),
    re.compile(rf"{_WORD_START}(\*{{2,3}})(?![\s*])(?P<words>[^*\n]+)\1(?!\*)"),
    re.compile(rf"{_WORD_START}(__?)(?![\s_])(?P<words>[^_\n]+)(?<!\s)\1(?![\w@/])"),
)
_LINK = re.compile(
    r"!?\[(?P<words>[^\[\]\n]*)\]"
    r"\((?:mailto:|tel:|(?=https?://|www\.|/))(?P<address>(?:[^\s()]|\([^\s()]*\))+)"
    r'(?: "[^"\n]*")?\)'
)
_HEADINGS = (
    re.compile(r"^(?:#{2,6} *(?=\w)|# +(?=[A-Z\d]))(?P<words>.*)", re.MULTILINE),
    # Without a space, it must differ from a hashtag: a plain word starts it, it is not a sentence, and text follows.
    re.compile(r"^#(?P<words>(?:[A-Z][a-z]+|[A-Z]+s?)\b[^#.!\n]*)$(?=\s+[^\s#])", re.MULTILINE),
)
# One starred line may be a footnote.
_BULLETS = re.compile(r"(?:^ *\* .*\n?){2,}", re.MULTILINE)
_BULLET = re.compile(r"^( *)\* ", re.MULTILINE)
_ANY_MARK = re.compile(r"[#*_\[]")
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
        return _strip_markdown(text.strip())
    text = strip_control_characters(text.replace("\r\n", "\n").replace("\r", "\n"))
    text = text.encode("utf-8", "replace").decode("utf-8")
    if MARKUP.search(text):
        text = ITEMS.sub("\n- ", BLOCKS.sub("\n", BARE_AMPERSAND.sub("&amp;", text)))
        text = nh3.clean(LITERAL_BRACKET.sub("&lt;", text), tags=set())
        text = re.sub(r"[ \t]*\n(?:[ \t]*\n)+", "\n\n", html.unescape(text))
    elif "&" in text:
        text = ENTITY.sub(lambda entity: html.unescape(entity[0]), text)
    return _strip_markdown(strip_control_characters(text).strip())


def collapse_whitespace(text: str) -> str:
    return " ".join(text.split())


def _strip_markdown(text: str) -> str:
    """Return text without the marks of headings, emphasis and links. A link's address follows its words."""
    if not _ANY_MARK.search(text):
        return text
    for pattern in _EMPHASIS:
        text = pattern.sub(r"\g<words>", text)
    for pattern in _HEADINGS:
        text = pattern.sub(lambda heading: heading["words"].rstrip("# "), text)
    text = _BULLETS.sub(lambda items: _BULLET.sub(r"\1- ", items[0]), text)
    return _LINK.sub(_describe_link, text)


def _describe_link(link: re.Match[str]) -> str:
    words = link["words"].strip()
    address = link["address"]
    if words in ("", address):
        return address
    return f"{words} ({address})"
