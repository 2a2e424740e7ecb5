"""The preview of an import, and its differences from the current draft."""

from collections import Counter
from collections.abc import Iterable, Iterator

from django.conf import settings
from django.template.defaultfilters import pluralize
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe
from django.utils.text import Truncator, get_text_list
from wagtail.images import get_image_model
from wagtail.images.shortcuts import get_rendition_or_not_found
from wagtail.models import Page

from cms.word.revision import CurrentDraft, RawBlock, is_new_picture, list_pictures
from governance.documents import text_diff
from signpost.blocks.media import EASY_READ_RENDITION
from signpost.comparison.changes import Comparison
from signpost.comparison.engine import compare_html
from signpost.exports.direction import add_directions
from signpost.pages.base import get_summary

# When one of these is edited in Word, it comes back as a new block of the same type.
_EDITABLE_LAYOUTS = {"easy_read", "priorities", "key_figures", "foreword"}


def summarise(blocks: list[RawBlock]) -> str:
    counts = Counter(block["type"] for block in blocks)
    texts = "".join(block["value"] for block in blocks if block["type"] == "paragraph")
    headings = counts["heading"] + texts.count("</h3>") + texts.count("</h4>")
    pictures = sum(len(list_pictures(block)) for block in blocks)
    totals = {"heading": headings, "table": counts["table"], "picture": pictures}
    amounts = [f"{total} {name}{pluralize(total)}" for name, total in totals.items()]
    if priorities := sum(len(block["value"]) for block in blocks if block["type"] == "priorities"):
        amounts.append(f"{priorities} {pluralize(priorities, 'priority,priorities')}")
    return f"The text has {get_text_list(amounts, 'and')}"


def render_block(page: Page, block: RawBlock) -> SafeString:
    if block["type"] == "easy_read":
        rows = [(_get_picture_url(row["image"]), row["text"]) for row in list_pictures(block)]
        return format_html_join("", '<p dir="auto"><img src="{}" width="120" alt=""> {}</p>', rows)
    if block["type"] == "foreword" and is_new_picture(block):
        portrait = format_html(
            '<p class="foreword__portrait"><img src="{portrait}" alt="Portrait of {name}"></p>', **block["value"]
        )
        return portrait + render_block(page, block | {"value": block["value"] | {"portrait": None}})
    if is_new_picture(block):
        return format_html(
            '<figure><img src="{image}" alt="{alt}"><figcaption>{caption}</figcaption></figure>', **block["value"]
        )
    definition = page.body.stream_block.child_blocks[block["type"]]
    html = format_html("{}", definition.render(definition.to_python(block["value"])))
    return mark_safe(add_directions(html))  # noqa: S308 (escaped above)


def _get_picture_url(picture: str | int | None) -> str:
    if isinstance(picture, str):
        return picture
    image = get_image_model().objects.filter(pk=picture).first()
    return get_rendition_or_not_found(image, EASY_READ_RENDITION).url if image else ""


def compare(draft: CurrentDraft, blocks: list[RawBlock], *, title: str, summary: str) -> Comparison:
    return compare_html(_render_page(draft.page, draft.page.title), _render_text(draft.page, title, summary, blocks))


def compare_pages(before: Page, after: Page) -> Comparison:
    """Leave out any change of title, which a Word file does not replace."""
    return compare_html(_render_page(before, after.title), _render_page(after, after.title))


def list_losses(draft: CurrentDraft, blocks: list[RawBlock]) -> Iterator[str]:
    """Name the draft's blocks that Word cannot express, and that the new version does not have."""
    kept = {block["id"] for block in blocks}
    new_types = {block["type"] for block in blocks if block["id"] not in draft.blocks}
    for key, block in draft.blocks.items():
        if block["type"] in new_types & _EDITABLE_LAYOUTS:
            continue
        if key in kept or _word_can_express(block):
            continue
        definition = draft.page.body.stream_block.child_blocks[block["type"]]
        opening = Truncator(" ".join(text_diff.extract_paragraphs(render_block(draft.page, block)))).words(8)
        name = f"{definition.label} (“{opening}”)" if opening else definition.label
        if block["type"] in settings.LIVE_BLOCKS:
            yield f"{name}: this live block is not in the Word file."
        elif block["type"] == "video":
            yield f"{name}: this block is not in the Word file."
        else:
            yield f"{name}: this block was changed or removed in Word. Any remaining text loses its layout."


def _word_can_express(block: RawBlock) -> bool:
    if block["type"] == "callout":
        return block["value"]["style"] == "information"
    return block["type"] in ("heading", "paragraph", "table", "image", "quote")


def _render_page(page: Page, title: str) -> str:
    return _render_text(page, title, get_summary(page), page.body.get_prep_value())


def _render_text(page: Page, title: str, summary: str, blocks: Iterable[RawBlock]) -> str:
    rendered = [render_block(page, block) for block in blocks]
    return "".join([format_html("<p>Title: {}</p><p>Summary: {}</p>", title, summary), *rendered])
