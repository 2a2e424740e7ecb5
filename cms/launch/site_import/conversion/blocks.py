"""List the links in converted parts, and build blocks once it is known where their links and images now lead."""

import re
from collections.abc import Callable, Iterable, Mapping
from copy import deepcopy
from html import escape, unescape
from typing import Any, NamedTuple
from uuid import uuid4

from django.utils.html import format_html_join, strip_tags

from cms.word.parts import Part

LinkResolver = Callable[[str], Mapping[str, Any] | None]
ImageResolver = Callable[[str, str], int | None]

# Conversion writes every link in this form.
_LINK = re.compile(r'<a href="(?P<url>[^"]*)">(?P<text>.*?)</a>', re.DOTALL)


class Link(NamedTuple):
    url: str
    text: str


def get_links(parts: Iterable[Part]) -> list[Link]:
    """Return the links to web addresses, in order and with any repeats."""
    links = []

    def collect(html: str) -> str:
        for match in _LINK.finditer(html):
            if _is_web_address(match["url"]):
                text = strip_tags(match["text"])
                links.append(Link(unescape(match["url"]), unescape(text)))
        return html

    for part in parts:
        _map_rich_text(part, collect)
    return links


def build_blocks(
    parts: Iterable[Part], resolve_link: LinkResolver, resolve_image: ImageResolver
) -> list[dict[str, Any]]:
    """Return raw stream data.

    `resolve_link(url)` is asked about web addresses, and returns the link's attributes, or None for plain text.
    `resolve_image(url, alt)` returns an image's ID, or None to leave the image out.
    """
    blocks: list[dict[str, Any]] = []
    for part in parts:
        resolved = _resolve_image(part, resolve_image) if part.type == "image" else _resolve_links(part, resolve_link)
        if resolved is None:
            continue
        if blocks and _can_join(blocks[-1], resolved):
            blocks[-1]["value"] += resolved.value
        else:
            blocks.append({"type": resolved.type, "value": resolved.value, "id": str(uuid4())})
    return blocks


def retarget_anchors(parts: Iterable[Part], anchors: Mapping[str, str]) -> list[Part]:
    """Return the parts with each link within the page changed to its new anchor, if it has one."""

    def replace(match: re.Match[str]) -> str:
        anchor = anchors.get(match["url"][1:]) if match["url"].startswith("#") else None
        return f'<a href="#{anchor}">{match["text"]}</a>' if anchor else match[0]

    return [_map_rich_text(part, lambda html: _LINK.sub(replace, html)) for part in parts]


def _can_join(block: dict[str, Any], part: Part) -> bool:
    """Two numbered lists meet when the image between them is left out. One block would number them as one."""
    if block["type"] != "paragraph" or part.type != "paragraph":
        return False
    return not (block["value"].endswith("</ol>") and part.value.startswith("<ol>"))


def _resolve_links(part: Part, resolve_link: LinkResolver) -> Part:
    def replace(match: re.Match[str]) -> str:
        if not _is_web_address(match["url"]):
            return match[0]
        attributes = resolve_link(unescape(match["url"]))
        if attributes is None:
            return match["text"]
        attributes_html = format_html_join(" ", '{}="{}"', attributes.items())
        return f"<a {attributes_html}>{match['text']}</a>"

    return _map_rich_text(part, lambda html: _LINK.sub(replace, html))


def _is_web_address(url: str) -> bool:
    return not url.lower().startswith(("#", "mailto:", "tel:"))


def _resolve_image(part: Part, resolve_image: ImageResolver) -> Part | None:
    image_id = resolve_image(part.value["image"], part.value["alt"])
    if image_id is not None:
        return Part("image", part.value | {"image": image_id})
    if part.value["caption"]:
        return Part("paragraph", f"<p>{escape(part.value['caption'], quote=False)}</p>")
    return None


def _map_rich_text(part: Part, change: Callable[[str], str]) -> Part:
    """Return a copy with `change` applied to its HTML, and not to plain text that may look like HTML."""
    value = deepcopy(part.value)
    match part.type:
        case "paragraph":
            value = change(value)
        case "callout" | "quote":
            value["text"] = change(value["text"])
        case "accordion":
            for section in value:
                section["text"] = change(section["text"])
        case "table":
            rich_columns = [x for x, column in enumerate(value["columns"]) if column["type"] == "rich"]
            for row in value["rows"]:
                for x in rich_columns:
                    row["values"][x] = change(row["values"][x])
    return Part(part.type, value)
