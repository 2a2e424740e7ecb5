"""Previews and results, prepared for the templates."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe

from cms.launch.site_import import redirects, selectors
from cms.launch.site_import.conversion.parts import convert
from cms.launch.site_import.drafts.placement import describe_pages_elsewhere
from cms.launch.site_import.files import get_files_by_host, get_unattached
from cms.launch.site_import.local_text import list_parts
from cms.models import OldPage, SiteImport
from cms.starter.selectors import get_submitted_page_ids
from cms.word.parts import Part
from signpost.blocks import ContentStreamBlock
from signpost.exports.direction import add_directions


@dataclass(frozen=True)
class Preview:
    title: str
    html: SafeString
    notes: list[str]
    parts: dict[str, Part]


def build_preview(old_page: OldPage) -> Preview:
    content = selectors.get_content(old_page)
    conversion = convert(content.body)
    notes = [*content.notes, *conversion.left_out]
    return Preview(content.title, render_preview(conversion.parts), notes, list_parts(old_page.title, conversion.parts))


def build_result(site_import: SiteImport, *, only_noted: bool = False) -> dict[str, Any]:
    awaiting_approval = get_submitted_page_ids()
    publishable = selectors.get_publishable(site_import)
    rows = []
    for old_page, depth in selectors.get_tree(site_import):
        status = _describe_status(old_page, is_awaiting_approval=str(old_page.page_id) in awaiting_approval)
        rows.append((old_page, depth, status))
    files = site_import.files
    return {
        "rows": [(page, 0, status) for page, _, status in rows if page.notes] if only_noted else rows,
        "only_noted": only_noted,
        "noted_count": selectors.count_pages_with_notes(site_import),
        "elsewhere": describe_pages_elsewhere(site_import),
        "totals": Counter(status for _, _, status in rows).most_common(),
        "document_count": files.exclude(document=None).values("document").distinct().count(),
        "image_count": files.exclude(image=None).values("image").distinct().count(),
        "documents": files.exclude(document=None).select_related("document"),
        "failures": selectors.get_failures(site_import),
        "failed_files": files.exclude(error=""),
        "can_publish": bool(publishable) or bool(redirects.get_unanswered(site_import)),
        "answers": redirects.count_answers(site_import) if site_import.pages.exclude(redirects={}).exists() else [],
        "undecided_count": site_import.pages.filter(needs_decision=True).count(),
        **count_file_questions(site_import),
    }


def count_file_questions(site_import: SiteImport) -> dict[str, int]:
    return {
        "other_host_count": sum(map(len, get_files_by_host(site_import).values())),
        "unattached_count": sum(map(len, get_unattached(site_import).values())),
    }


def _describe_status(old_page: OldPage, *, is_awaiting_approval: bool) -> str:
    if old_page.choice == OldPage.Choice.SKIP:
        return "Skipped"
    if old_page.choice == OldPage.Choice.ADD:
        return "Added" if old_page.is_added else "Not yet added"
    if old_page.choice == OldPage.Choice.REDIRECT:
        is_redirected = old_page.redirects and not redirects.is_due(old_page)
        return "Redirected" if is_redirected else "Not yet redirected"
    if old_page.page is None:
        return "Deleted" if old_page.content_hash else "Not imported"
    if is_awaiting_approval:
        return "Awaiting approval"
    if old_page.page.live:
        return "Published, with a newer draft" if old_page.page.has_unpublished_changes else "Published"
    return "Edited draft" if old_page.is_edited else "Draft"


def render_preview(parts: Iterable[Part]) -> SafeString:
    """Return HTML that loads nothing: images and videos are named, and accordions are open."""
    html = "\n".join(_render_part(part) for part in parts)
    return mark_safe(add_directions(html))  # noqa: S308 (each part escapes its own text)


def _render_part(part: Part) -> SafeString:
    match part.type:
        case "image":
            return format_html("<p><i>[Image: {alt}]</i> {caption}</p>", **part.value)
        case "video":
            return format_html("<p><i>[Video: {title}]</i></p>", **part.value)
        case "accordion":
            sections = [(section["title"], _render_part(Part("paragraph", section["text"]))) for section in part.value]
            return format_html_join("", "<details open><summary>{}</summary>{}</details>", sections)
    block = ContentStreamBlock.base_blocks[part.type]
    return format_html("{}", block.render(block.to_python(part.value)))
