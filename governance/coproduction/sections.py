"""Split a snapshot into the sections that people comment on."""

import html
import re
from collections import Counter
from dataclasses import dataclass, replace

from django.utils.html import strip_tags
from django.utils.text import Truncator

from governance.models import Pin

WHOLE_DRAFT = "The whole draft"
_MAX_PARENT_LENGTH = 80
# Snapshot HTML is sanitised, so a heading has no attribute but its direction.
_HEADING = re.compile(r'<h([23])(?: dir="rtl")?>(.*?)</h\1>', re.DOTALL)
_CONTAINER = re.compile(r"<(/?)(?:aside|blockquote|details|div|figure|ol|section|table|ul)\b")


@dataclass(frozen=True, slots=True)
class Section:
    """`name` stands for it in a list or an answer. It is the heading, unless another section has the same one."""

    number: int
    heading: str
    html: str
    level: int = 2
    name: str = ""
    # The heading, after that of the main section if this is a subsection.
    path: str = ""


def split_sections(markup: str, *, at_subheadings: bool = False) -> list[Section]:
    """Return the sections in order. Section 0 stands for the whole draft and holds any text before the first heading."""
    sections: list[Section] = []
    heading = WHOLE_DRAFT
    level = 2
    start = 0
    for match in _HEADING.finditer(markup):
        body = markup[start : match.start()]
        if match[1] == "2" or (at_subheadings and not _ends_inside_block(body)):
            sections.append(Section(len(sections), heading, body, level))
            heading = " ".join(html.unescape(strip_tags(match[2])).split())
            level = int(match[1])
            start = match.end()
    sections.append(Section(len(sections), heading, markup[start:], level))
    return _number_repeats(_add_names(sections))


def _add_names(sections: list[Section]) -> list[Section]:
    counts = Counter(section.heading for section in sections)
    named = []
    parent = ""
    for section in sections:
        if section.level == 2:
            parent = Truncator(section.heading).chars(_MAX_PARENT_LENGTH)
            path = section.heading
        else:
            path = f"{parent}: {section.heading}"
        name = path if counts[section.heading] > 1 else section.heading
        named.append(replace(section, name=name, path=path))
    return named


def _number_repeats(sections: list[Section]) -> list[Section]:
    counts = Counter(section.name for section in sections)
    seen: Counter[str] = Counter()
    numbered = sections[:1]
    for section in sections[1:]:
        seen[section.name] += 1
        suffix = f" ({seen[section.name]})" if counts[section.name] > 1 else ""
        numbered.append(replace(section, name=section.name + suffix))
    return numbered


def find_section(markup: str, name: str) -> Section | None:
    """Return the section with this name, including its subsections. None unless exactly one has it.

    The name may come from another version of the text, in which the heading was repeated.
    """
    name = " ".join(name.split())
    for at_subheadings in (False, True):
        sections = split_sections(markup, at_subheadings=at_subheadings)[1:]
        found = [section for section in sections if name in (section.name, section.path)]
        if len(found) == 1:
            return found[0]
    return None


def section_headings(pin: Pin, *, at_subheadings: bool = False) -> dict[int, str]:
    """Return each section's name by its number."""
    return {section.number: section.name for section in split_sections(pin.html, at_subheadings=at_subheadings)}


def select_for_agreement(sections: list[Section]) -> list[Section]:
    """Leave out the notes that a Word import adds. Return the whole draft if it has no other heading."""
    return [section for section in sections[1:] if section.heading not in ("Footnotes", "Endnotes")] or sections[:1]


def _ends_inside_block(markup: str) -> bool:
    return sum(-1 if is_closing else 1 for is_closing in _CONTAINER.findall(markup)) > 0
