"""The blocks of a governed document: the shared blocks, adapted so that a snapshot can store all that they show."""

from typing import Any

from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe
from wagtail import blocks
from wagtail.contrib.typed_table_block.blocks import TypedTable, TypedTableBlock
from wagtail.images.models import AbstractImage

from governance.core.files import images, snapshot_html
from governance.documents import serializers as document_serializers
from signpost.blocks import ContentStreamBlock
from signpost.blocks.choosers import ReadableDocumentBlock, ReadableImageBlock
from signpost.blocks.media import ImageBlock
from signpost.blocks.tables import TableBlock, is_plain_grid
from signpost.blocks.text import (
    AccordionBlock,
    CalloutBlock,
    HeadingBlock,
    LinkedTextBlock,
    ParagraphBlock,
    QuoteBlock,
    StepsBlock,
)

# Earlier migrations refer to HeadingBlock in this module.
__all__ = ["AttachmentBlock", "GovernedStreamBlock", "HeadingBlock", "PrioritiesBlock"]


def _embed(image: AbstractImage | None, alt: str) -> SafeString:
    """Return an image embedded in the HTML, from where the snapshot takes its own copy, or say why there is none."""
    if image is None:
        return mark_safe("This image was deleted.")
    try:
        source = snapshot_html.data_url(*images.web_copy(image))
    except FileNotFoundError:
        return mark_safe("This image’s file is missing.")
    return format_html('<img src="{}" alt="{}">', source, alt)


class SnapshotImageBlock(ImageBlock):
    def render(self, value: Any, context: Any = None) -> SafeString:
        image = _embed(value["image"], value["alt"] or "")
        caption = format_html("<figcaption>{}</figcaption>", value["caption"]) if value["caption"] else ""
        return format_html('<figure class="figure"><p>{}</p>{}</figure>', image, caption)


class SnapshotTableBlock(TableBlock):
    """A table in Wagtail's own markup, which existing snapshots were hashed with, where that can show it."""

    rich = LinkedTextBlock(required=False, is_governed=True, label="Text with bold and links")

    def render_basic(self, value: TypedTable, context: Any = None) -> SafeString:
        if value.columns and not is_plain_grid(value):
            return super().render_basic(value, context)
        return TypedTableBlock.render_basic(self, value, context)


class PriorityBlock(blocks.StructBlock):
    title = blocks.CharBlock()
    text = blocks.TextBlock(required=False, help_text="What will be different for children and young people.")


class PrioritiesBlock(blocks.ListBlock):
    """A strategy's priorities, numbered."""

    def render_basic(self, value: Any, context: Any = None) -> SafeString:
        rows = format_html_join(
            "", "<li><strong>{}</strong><br>{}</li>", ((priority["title"], priority["text"]) for priority in value)
        )
        return format_html("<ol>{}</ol>", rows)

    class Meta:
        icon = "list-ol"
        description = "Numbered cards. Each links to its progress once a plan delivers it."


class KeyFigureBlock(blocks.StructBlock):
    figure = blocks.CharBlock(max_length=12, help_text="For example “3,100” or “1 in 5”.")
    text = blocks.CharBlock(label="What it counts", help_text="For example “children have an EHC plan (2026)”.")


class KeyFiguresBlock(blocks.ListBlock):
    def render_basic(self, value: Any, context: Any = None) -> SafeString:
        rows = format_html_join("", "<li><strong>{}</strong> {}</li>", ((row["figure"], row["text"]) for row in value))
        return format_html('<ul class="key-figures">{}</ul>', rows)

    class Meta:
        icon = "table"
        description = "A row of up to four large numbers."


class ForewordBlock(blocks.StructBlock):
    text = LinkedTextBlock(is_governed=True)
    name = blocks.CharBlock(help_text="Who it is from.")
    role = blocks.CharBlock(required=False, help_text="For example “Chair of the Parent Carer Forum”.")
    portrait = ReadableImageBlock(required=False)

    def render_basic(self, value: Any, context: Any = None) -> SafeString:
        portrait = ""
        if value["portrait"]:
            image = _embed(value["portrait"], f"Portrait of {value['name']}")
            portrait = format_html('<p class="foreword__portrait">{}</p>', image)
        role = format_html("<br>{}", value["role"]) if value["role"] else ""
        author = format_html('<p class="foreword__author"><strong>{}</strong>{}</p>', value["name"] or "", role)
        return format_html('<div class="foreword">{}{}{}</div>', portrait, author, value["text"])

    class Meta:
        icon = "user"
        description = "A message from one person, with their portrait. Put a heading above it."


class CoverPictureBlock(blocks.StructBlock):
    image = ReadableImageBlock()
    alt = blocks.CharBlock(label="Alt text", help_text="Describe the picture for people who cannot see it.")

    def render_basic(self, value: Any, context: Any = None) -> SafeString:
        return format_html('<p class="cover__picture">{}</p>', _embed(value["image"], value["alt"] or ""))

    class Meta:
        icon = "image"


class LogoBlock(blocks.StructBlock):
    image = ReadableImageBlock(label="Logo")
    name = blocks.CharBlock(label="Partner’s name")

    def render_basic(self, value: Any, context: Any = None) -> SafeString:
        return format_html('<p class="cover__logo">{}</p>', _embed(value["image"], value["name"] or ""))

    class Meta:
        icon = "group"
        label = "Partner’s logo"


class CoverBlock(blocks.StreamBlock):
    picture = CoverPictureBlock()
    logo = LogoBlock()

    class Meta:
        block_counts = {"picture": {"max_num": 1}, "logo": {"max_num": 8}}


class AttachmentBlock(ReadableDocumentBlock):
    """A file attached to the text.

    It links to the file list below the text, which serves the snapshot's copy even if the file later changes.
    """

    def render_basic(self, value: Any, context: Any = None) -> SafeString:
        if value is None:
            return format_html("<p>{}</p>", "This document was deleted.")
        try:
            anchor = document_serializers.attachment(value).anchor
        except FileNotFoundError:
            return format_html("<p>{} (this file is missing)</p>", value.title)
        return format_html('<p><a href="#{}">{}</a></p>', anchor, value.title)

    class Meta:
        label = "Document"
        icon = "doc-full"
        description = "A file to download. It is approved with the text."


class GovernedStreamBlock(ContentStreamBlock):
    paragraph = ParagraphBlock(is_governed=True)
    callout = CalloutBlock([("text", LinkedTextBlock(is_governed=True))])
    steps = StepsBlock(is_governed=True)
    accordion = AccordionBlock(is_governed=True)
    quote = QuoteBlock([("text", LinkedTextBlock(is_governed=True, label="Quote"))])
    image = SnapshotImageBlock()
    table = SnapshotTableBlock()
    attachment = AttachmentBlock()
    easy_read = None  # type: ignore[assignment]  # an easy read version is a standard page
    editor_note = None  # type: ignore[assignment]  # everything in a governed document is published
    priorities = PrioritiesBlock(PriorityBlock())
    key_figures = KeyFiguresBlock(KeyFigureBlock(), max_num=4)
    foreword = ForewordBlock()
