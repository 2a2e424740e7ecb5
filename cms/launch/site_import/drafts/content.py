"""The text of one draft."""

from dataclasses import dataclass
from html import escape, unescape
from itertools import takewhile
from typing import Any

from django.utils.html import strip_tags

from cms.launch.site_import.conversion.parts import convert
from cms.launch.site_import.local_text import list_parts
from cms.launch.site_import.reading import read_content
from cms.launch.site_import.review.topics import is_advice
from cms.models import OldPage
from cms.word.parts import Part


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
