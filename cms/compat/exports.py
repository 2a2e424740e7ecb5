"""Adapters for earlier releases' outlines, reports and comparisons."""

from collections.abc import Collection
from dataclasses import replace
from datetime import date
from typing import Any

from bs4 import BeautifulSoup
from django.http import HttpRequest
from docx.document import Document as WordFile

from cms.compat.members import OldConstructor
from governance.exports.formatting import format_meeting
from governance.exports.minutes import generate_plain_parts
from governance.models import Meeting, Pin
from governance.reports import pack_pages, sections, selectors
from localoffer.reports.exports import PDF
from signpost.exports import outline
from signpost.exports.letterhead import get_letterhead
from signpost.exports.outline import Outline, Paragraph, Part
from signpost.exports.word.styles import Styles


class Bullets(outline.Bullets, metaclass=OldConstructor):
    def __new__(cls, items: tuple[str, ...], is_numbered: bool = False) -> Any:
        return outline.Bullets(items, is_numbered)


class Report(Outline, metaclass=OldConstructor):
    def __new__(cls, title: str, subtitle: str, summary: str, parts: tuple[Part, ...] = ()) -> Any:
        return Outline(title, subtitle, parts, summary=summary)


def add_missing_styles(template: WordFile) -> WordFile:
    Styles(template)  # adds them to the template
    return template


def without(paper: Outline, gone: Collection[Part]) -> Outline:
    return replace(paper, parts=tuple(part for part in paper.parts if part not in gone))


def recommendations(body: str | None = None, text: str | None = None) -> Part | list[Part]:
    """Release 3 passed a body and text, for a whole section. Release 2 passed only text, for the numbered list."""
    if body is not None and text is not None:
        return sections.build_recommendations(body, text)
    section = sections.build_recommendations("", body or text or "")
    return section[-1] if section else outline.Bullets((), is_numbered=True)


def plan(as_at: date) -> Outline:
    year = selectors.plan_year(as_at)
    if year is None:
        return pack_pages._outline("Action plan", as_at, [Paragraph(sections.NO_PLAN)])
    return pack_pages._outline(f"Action plan {year.label}", as_at, pack_pages._plan(year, as_at))


class BoardsMembers:
    def can_print(self) -> bool:
        return PDF.is_available()

    def pdf(self, paper: Outline, standing: str, request: HttpRequest) -> bytes | None:
        if not PDF.is_available():
            return None
        return PDF.render(replace(paper, standing=standing), get_letterhead(request))


class DraftMembers:
    @property
    def changed_lines(self: Any) -> int:
        return max(len(self.removed), len(self.added))


class CorrectionMembers:
    @property
    def link_changes(self: Any) -> list[str]:
        return describe_link_changes(self.before, self.after)


def describe_link_changes(before: Pin, after: Pin) -> list[str]:
    """List the links and attachments that changed."""
    old = _describe_links(before)
    new = _describe_links(after)
    removed = [f"Removed {link}" for url, link in old.items() if url not in new]
    added = [f"Added {link}" for url, link in new.items() if url not in old]
    return removed + added


def _describe_links(pin: Pin) -> dict[str, str]:
    links = {}
    for link in BeautifulSoup(pin.html, "html.parser").select("a[href]"):
        url = str(link["href"])
        if url.startswith("#file-"):
            links[url] = f"the file “{link.get_text().strip()}”"
        else:
            links[url] = f"a link to {url}"
    return links


def generate_draft(meeting: Meeting) -> str:
    """Return minutes generated from the meeting's data, as plain text."""
    return outline.as_text(Outline("Minutes", format_meeting(meeting), tuple(generate_plain_parts(meeting))))
