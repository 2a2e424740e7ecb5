"""The text of one draft, and the anchors that its headings will have if it is added to a guide."""

import re
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, replace
from html import escape, unescape
from itertools import takewhile
from typing import Any

from bs4 import BeautifulSoup
from django.utils.html import strip_tags
from django.utils.text import slugify
from wagtail.models import Page

from cms.launch.site_import.conversion.blocks import retarget_anchors
from cms.launch.site_import.conversion.parts import convert
from cms.launch.site_import.local_text import get_block_id, list_parts
from cms.launch.site_import.reading import read_content
from cms.launch.site_import.review.nearest import is_advice
from cms.models import OldPage
from cms.starter.local_section import add_blocks
from cms.word.parts import Part

_SUBHEADING = re.compile(r"<h3[^>]*>(.*?)</h3>", re.DOTALL)
_MARKER = "start-of-the-imported-text"


@dataclass(frozen=True, slots=True)
class Draft:
    fields: dict[str, Any]
    parts: list[Part]
    notes: list[str]
    anchors: dict[str, str]


def prepare_draft(old_page: OldPage) -> Draft:
    content = read_content(old_page)
    conversion = convert(content.body)
    notes = [*content.notes, *conversion.left_out]
    fields: dict[str, Any] = {"title": old_page.title}
    if old_page.choice == OldPage.Choice.ADD:
        parts_by_key = list_parts(old_page.title, conversion.parts)
        ticked = [part for key, part in parts_by_key.items() if key not in old_page.unticked_parts]
        return Draft(fields, ticked, notes, conversion.anchors)

    summary = " ".join(content.summary.split())
    opening, parts = _split_opening(summary, conversion.parts)

    if old_page.choice == OldPage.Choice.PAGE:
        fields["is_advice"] = is_advice(old_page)
        fields["introduction"] = opening
        fields["search_description"] = "" if opening else summary
    elif opening or not _is_near_top(summary, parts):
        fields["summary"] = summary
    else:
        fields["summary"] = f"A guide to “{old_page.title}”."
        notes.append("The old page had no separate summary. Write one for this guide.")
    return Draft(fields, parts, notes, conversion.anchors)


def _split_opening(summary: str, parts: list[Part]) -> tuple[str, list[Part]]:
    """Take the summary off the top of the body, so that it is not shown twice. Return "" if it cannot be taken."""
    images = list(takewhile(lambda part: part.type == "image", parts))
    rest = parts[len(images) :]
    if not (summary and rest and rest[0].type == "paragraph"):
        return "", parts
    html = rest.pop(0).value
    if html.startswith("<p>") and "<a " not in html and _get_text(html) == summary:
        return summary, [*images, *rest]
    start = f"<p>{escape(summary, quote=False)} "
    if html.startswith(start) and summary.endswith((".", "?", "!")):
        return summary, [*images, Part("paragraph", f"<p>{html.removeprefix(start)}"), *rest]
    return "", parts


def _is_near_top(summary: str, parts: list[Part]) -> bool:
    top = " ".join(_get_text(part.value) for part in parts[:2] if part.type == "paragraph")
    return summary.rstrip(".…") in top


def _get_text(html: str) -> str:
    return " ".join(unescape(strip_tags(html)).split())


def place_in_guides(drafts: Mapping[OldPage, Draft]) -> dict[OldPage, Draft]:
    """Return the drafts of added pages, with their guide's anchors. The anchor for "" is where the text starts."""
    by_guide: dict[Page, dict[OldPage, Draft]] = defaultdict(dict)
    for old_page, draft in drafts.items():
        if old_page.choice == OldPage.Choice.ADD and old_page.redirect_to:
            by_guide[old_page.redirect_to][old_page] = draft
    placed = {}
    for guide, added in by_guide.items():
        for old_page, anchors in _find_anchors(guide, added).items():
            placed[old_page] = _move_anchors(added[old_page], anchors)
    return placed


def _find_anchors(guide: Page, added: Mapping[OldPage, Draft]) -> dict[OldPage, list[str]]:
    """Render the guide with the new headings, because one that repeats another's text gets a number."""
    headings = {
        old_page: [part.value for part in draft.parts if part.type == "heading"] for old_page, draft in added.items()
    }
    # A part becomes at most three blocks, with a list of its downloads.
    own_ids = {
        get_block_id(old_page, position)
        for old_page, draft in added.items()
        for position in range(3 * len(draft.parts))
    }
    page = guide.specific.get_latest_revision_as_object()
    body = [block for block in page.body.raw_data if block.get("id") not in own_ids]
    titles = [_MARKER, *(title for titles in headings.values() for title in titles)]
    add_blocks(body, [{"type": "heading", "value": title} for title in titles])
    html = page.body.stream_block.to_python(body).render_as_block()
    marker = BeautifulSoup(html, "html.parser").select(f"#{_MARKER}")[0]
    anchors = (str(heading.get("id", "")) for heading in marker.find_all_next("h3"))
    return {old_page: [next(anchors) for _ in titles] for old_page, titles in headings.items()}


def _move_anchors(draft: Draft, heading_anchors: list[str]) -> Draft:
    """A subheading moves down a level and has no anchor there, so its links lead to the heading above it."""
    remaining = iter(heading_anchors)
    anchor = ""
    moved = {}
    for part in draft.parts:
        if part.type == "heading":
            anchor = next(remaining)
            moved[slugify(part.value)] = anchor
        elif part.type == "paragraph" and anchor:
            for subheading in _SUBHEADING.findall(part.value):
                moved[slugify(unescape(strip_tags(subheading)))] = anchor
    anchors = {old: moved[new] for old, new in draft.anchors.items() if new in moved}
    if heading_anchors:
        anchors[""] = heading_anchors[0]
    return replace(draft, parts=retarget_anchors(draft.parts, moved), anchors=anchors)
