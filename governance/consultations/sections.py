"""Split a snapshot into the sections that people comment on."""

import html
import re
from dataclasses import dataclass

from django.utils.html import strip_tags

from governance.models import Pin

WHOLE_DRAFT = 0
# Snapshot HTML is sanitised, so a heading never has attributes.
_HEADING = re.compile(r"<h2>(.*?)</h2>", re.DOTALL)


@dataclass(frozen=True, slots=True)
class Section:
    number: int
    heading: str
    html: str


def split_sections(markup: str) -> list[Section]:
    """Return the sections in order. Section 0 stands for the whole draft and holds any text before the first heading."""
    preamble, *parts = _HEADING.split(markup)
    sections = [Section(WHOLE_DRAFT, "The whole draft", preamble)]
    for number, (heading, body) in enumerate(zip(parts[::2], parts[1::2], strict=True), start=1):
        sections.append(Section(number, html.unescape(strip_tags(heading)).strip(), body))
    return sections


def section_headings(pin: Pin) -> dict[int, str]:
    return {section.number: section.heading for section in split_sections(pin.html)}
