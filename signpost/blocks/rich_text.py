"""Convert Wagtail rich text into blocks."""

import re
from collections.abc import Iterator
from html import unescape
from typing import Any

from django.utils.html import strip_tags
from wagtail.blocks import StreamValue
from wagtail.rich_text import RichText

_H2 = re.compile(r"<h2\b[^>]*>(.*?)</h2>", re.DOTALL)
_BLANK = re.compile(r"(?:</?(?:p|br|h3|h4)\b[^>]*>|\s)*")


def blocks_from_html(html: str) -> list[dict[str, str]]:
    """Split rich text into raw `heading` blocks, one for each h2, and `paragraph` blocks for the HTML between them."""
    result = []
    for position, part in enumerate(_H2.split(html)):
        is_heading = position % 2
        if is_heading and "<a " in part:
            # A heading block is plain text. A subheading can keep the link.
            result.append({"type": "paragraph", "value": f"<h3>{part}</h3>"})
        elif value := (unescape(strip_tags(re.sub(r"<br\s*/?>", " ", part))) if is_heading else part).strip():
            result.append({"type": "heading" if is_heading else "paragraph", "value": value})
    return result


def split_at_headings(child: StreamValue.StreamChild) -> Iterator[tuple[str, Any, str | None]]:
    """Yield a block as (type, value, ID), or several blocks if it is text in which an h2 was pasted or typed.

    The first text keeps the ID, to which comments refer.
    """
    if child.block_type != "paragraph" or not _H2.search(child.value.source):
        yield child.block_type, child.value, child.id
        return
    unused_id = child.id
    for part in blocks_from_html(child.value.source):
        if part["type"] == "heading":
            yield "heading", part["value"], None
        elif not _BLANK.fullmatch(part["value"]):
            yield "paragraph", RichText(part["value"]), unused_id
            unused_id = None
