"""Split a snapshot into the sections that people comment on."""

import html
import re
from dataclasses import dataclass

from django.utils.html import strip_tags

from governance.models import Pin

# Snapshot HTML is sanitised, so a heading has no attribute but its direction.
_HEADING = re.compile(r'<h([23])(?: dir="rtl")?>(.*?)</h\1>', re.DOTALL)
_CONTAINER = re.compile(r"<(/?)(?:aside|blockquote|details|div|figure|ol|section|table|ul)\b")


@dataclass(frozen=True, slots=True)
class Section:
    number: int
    heading: str
    html: str
    level: int = 2


def split_sections(markup: str, *, at_subheadings: bool = False) -> list[Section]:
    """Return the sections in order. Section 0 stands for the whole draft and holds any text before the first heading."""
    sections: list[Section] = []
    heading = "The whole draft"
    level = 2
    start = 0
    for match in _HEADING.finditer(markup):
        body = markup[start : match.start()]
        if match[1] == "2" or (at_subheadings and not _ends_inside_block(body)):
            sections.append(Section(len(sections), heading, body, level))
            heading = html.unescape(strip_tags(match[2])).strip()
            level = int(match[1])
            start = match.end()
    return [*sections, Section(len(sections), heading, markup[start:], level)]


def find_section(markup: str, heading: str) -> Section | None:
    """Return the section with this heading, including its subsections. None unless exactly one has it."""
    for at_subheadings in (False, True):
        sections = split_sections(markup, at_subheadings=at_subheadings)[1:]
        found = [section for section in sections if section.heading.split() == heading.split()]
        if len(found) == 1:
            return found[0]
    return None


def section_headings(pin: Pin, *, at_subheadings: bool = False) -> dict[int, str]:
    return {section.number: section.heading for section in split_sections(pin.html, at_subheadings=at_subheadings)}


def select_for_agreement(sections: list[Section]) -> list[Section]:
    """Leave out the notes that a Word import adds. Return the whole draft if it has no other heading."""
    return [section for section in sections[1:] if section.heading not in ("Footnotes", "Endnotes")] or sections[:1]


def _ends_inside_block(markup: str) -> bool:
    return sum(-1 if is_closing else 1 for is_closing in _CONTAINER.findall(markup)) > 0
