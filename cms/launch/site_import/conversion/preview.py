"""Show converted parts in the admin, before their images and files are imported."""

from collections.abc import Iterable

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe

from cms.word.parts import Part
from signpost.blocks import ContentStreamBlock
from signpost.exports.direction import add_directions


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
