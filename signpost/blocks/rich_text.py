"""Convert Wagtail rich text into blocks."""

import re
from html import unescape

from django.utils.html import strip_tags

_H2 = re.compile(r"<h2\b[^>]*>(.*?)</h2>", re.DOTALL)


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
