"""The stored text of minutes: a series of named sections of HTML.

A section holds a clerk's note or a part of the meeting's record. They share one column, so that a version's ledger
entry, redaction and erasure cover all of it. Minutes written before version 4 are plain text, and have no sections.
"""

import re
from collections.abc import Mapping
from html import unescape

import nh3

from governance.models import AgendaItem, Minutes
from governance.models.hiding.matching import split_paragraphs

# Redaction replaces whole words even in markup, so no name is an ordinary word.
ATTENDANCE = "meeting_attendance"
APOLOGIES = "meeting_apologies"
DECLARATIONS = "meeting_declarations"
SHORTFALLS = "meeting_shortfalls"
OPENING = "note_opening"
CLOSING = "note_closing"
# Minutes that were approved before version 6 lack these.
STANDING_SECTIONS = (APOLOGIES, DECLARATIONS)

_SECTION = re.compile(r'<div data-part="(\w+)">(.*?)</div>', re.DOTALL)
_TAGS = {"h2", "h3", "p", "br", "ul", "ol", "li", "b", "i", "s", "sup", "sub", "a"}
_EMPTY_BLOCK = re.compile(r"<(p|h2|h3)>(?:\s|&nbsp;|</?(?:br|b|i)>)*</\1>")
_BLOCK_END = re.compile(r"(</(?:p|h2|h3|li)>)\s*")


def get_note_name(item: AgendaItem) -> str:
    return f"note_{item.pk}"


def get_decisions_name(item: AgendaItem) -> str:
    return f"decisions_{item.pk}"


def has_sections(text: str) -> bool:
    return _SECTION.match(text) is not None


def follows_record(minutes: Minutes) -> bool:
    """Return whether attendance and decisions are shown as they are now. Approval or signing fixes them."""
    return minutes.state == Minutes.State.DRAFT and minutes.signed_id is None and has_sections(minutes.text)


def clean_html(html: str) -> str:
    """Sanitise a section and put each block on its own line, which is the unit that redaction looks for."""
    html = nh3.clean(html, tags=_TAGS, attributes={"a": {"href"}}, link_rel=None)
    if not split_paragraphs(html):
        return ""
    html = _EMPTY_BLOCK.sub("", html)
    return _BLOCK_END.sub("\\1\n", html).strip()


def join_sections(sections: Mapping[str, str]) -> str:
    return "\n".join(f'<div data-part="{name}">{clean_html(html)}</div>' for name, html in sections.items())


def read_sections(text: str) -> dict[str, str]:
    """Return each section's sanitised HTML by name."""
    return {name: clean_html(html) for name, html in _SECTION.findall(text)}


def read_notes(text: str) -> dict[str, str]:
    return {name: html for name, html in read_sections(text).items() if name.startswith("note_")}


def list_lines(html: str) -> list[str]:
    return [unescape(line) for line in split_paragraphs(html)]


def to_plain_text(text: str) -> str:
    """Return stored minutes of either kind without markup."""
    if has_sections(text):
        return "\n".join(list_lines(text))
    return text
