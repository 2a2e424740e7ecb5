"""Convert Markdown into the raw data of StreamField blocks."""

import json
import uuid
from collections import Counter
from collections.abc import Iterator
from html import escape, unescape
from typing import Any

from bs4 import BeautifulSoup, Tag
from django.utils.html import strip_tags

from localoffer.lib.safe_markdown import to_bounded_html
from signpost.inputs.limits import LimitError

RawBlock = dict[str, Any]

# The page title is the only h1, and the rich text editor stops at h4.
RENAMED_TAGS = {"h1": "h2", "h5": "h4", "h6": "h4", "b": "strong", "i": "em"}
BLOCK_TAGS = {"p", "h2", "h3", "h4", "ul", "ol", "blockquote", "pre", "hr", "table"}


class MarkdownConverter:
    """Produces heading, text, table and quote blocks. Override the two hooks to add images and other blocks."""

    def image_block(self, src: str, alt: str, caption: str) -> RawBlock | None:
        """Return the block for an image, or None to keep a reference to it in the text."""
        return None

    def fenced_block(self, name: str, source: str) -> RawBlock | None:
        """Return the block for a code fence labelled `name`, or None to keep it as code."""
        return None

    def blocks(self, text: str) -> list[RawBlock]:
        """Convert Markdown. Text that exceeds a limit is kept as it was typed."""
        try:
            html = to_bounded_html(text)
        except LimitError:
            lines = "<br/>".join(escape(line) for line in text.splitlines())
            return _with_ids([{"type": "paragraph", "value": f"<p>{lines}</p>"}])
        return self.split_html(html)

    def split_html(self, html: str) -> list[RawBlock]:
        """Return the blocks of Markdown that `safe_markdown` has rendered."""
        result: list[RawBlock] = []
        for element in _top_level(_parse(html)):
            for block in self._convert(element):
                if result and block["type"] == result[-1]["type"] == "paragraph":
                    result[-1]["value"] += "\n" + block["value"]
                else:
                    result.append(block)
        return _with_ids(result)

    def rich_text(self, html: str) -> str:
        """Return rendered Markdown as a single rich text value."""
        soup = _parse(html)
        for image in soup.find_all("img"):
            _keep_reference(image)
        _simplify(soup)
        return str(soup).strip()

    def _convert(self, element: Tag) -> Iterator[RawBlock]:
        classes = element.code.get_attribute_list("class") if element.name == "pre" and element.code else []
        if classes and (fenced := self.fenced_block(classes[0].removeprefix("language-"), element.get_text())):
            yield fenced
            return
        # Rich text holds no images, so each one follows the paragraph, list or table that it was in.
        images = [block for image in element.find_all("img") if (block := self._extract_image(image))]
        _simplify(element)
        if element.name == "hr" or element.get_text().strip():
            yield _text_block(element)
        yield from images

    def _extract_image(self, image: Tag) -> RawBlock | None:
        src, alt, caption = (str(image.get(name, "")).strip() for name in ("src", "alt", "title"))
        block = self.image_block(src, alt, caption)
        if block is None:
            _keep_reference(image)
        else:
            image.replace_with(alt if image.find_parent("a") else "")
        return block


def _parse(html: str) -> BeautifulSoup:
    soup = BeautifulSoup(html, "html.parser")
    for tag in soup.find_all(list(RENAMED_TAGS)):
        tag.name = RENAMED_TAGS[tag.name]
    return soup


def _top_level(soup: BeautifulSoup) -> list[Tag]:
    """Return the block-level elements, wrapping any loose text from raw HTML in paragraphs."""
    elements: list[Tag] = []
    loose = None
    for node in list(soup.children):
        if isinstance(node, Tag) and node.name in BLOCK_TAGS:
            elements.append(node)
            loose = None
        elif loose is not None or str(node).strip():
            if loose is None:
                loose = soup.new_tag("p")
                elements.append(loose)
            loose.append(node)
    return elements


def _keep_reference(image: Tag) -> None:
    """Replace an image with a link to it, or with text if its path would not work as a link."""
    src = str(image.get("src", ""))
    alt = str(image.get("alt", ""))
    if src.startswith(("http://", "https://", "/")) and not image.find_parent("a"):
        image.replace_with(_tag("a", alt or src, href=src))
    else:
        image.replace_with(f"(Image: {', '.join(filter(None, (alt, src)))})")


def _tag(name: str, text: str = "", **attributes: Any) -> Tag:
    return BeautifulSoup("", "html.parser").new_tag(name, attrs=attributes, string=text or None)


def _simplify(root: Tag) -> None:
    """Rewrite, in place, the markup that Wagtail's rich text editor would damage."""
    for pre in [root] if root.name == "pre" else root.find_all("pre"):
        code = _tag("code")
        for number, line in enumerate(pre.get_text().splitlines()):
            code.extend([_tag("br"), line] if number else [line])
        pre.name = "p"
        pre.clear()
        pre.append(code)
    for paragraph in root.select("li > p"):
        if paragraph.find_next_sibling("p"):
            paragraph.append(_tag("br"))
        paragraph.unwrap()
    for code in root.find_all("code"):
        code.attrs.clear()


def _text_block(element: Tag) -> RawBlock:
    if element.name == "h2":
        if not element.a:
            return {"type": "heading", "value": _plain_text(element)}
        element.name = "h3"  # a heading block is plain text, but a subheading keeps the link
    if element.name == "blockquote":
        return {"type": "quote", "value": {"text": element.decode_contents().strip(), "attribution": ""}}
    if element.name == "table" and not element.table:
        return {"type": "table", "value": _table(element)}
    return {"type": "paragraph", "value": str(element)}


def _plain_text(tag: Tag) -> str:
    """Return the text on one line, with a space for each line break."""
    return " ".join(unescape(strip_tags(str(tag).replace("<br/>", " "))).split())


def _table(table: Tag) -> dict[str, Any]:
    rows = [list(row.find_all(["th", "td"])) for row in table.find_all("tr")]
    width = max(map(len, rows), default=0)
    rows = [[*row, *(_tag("td") for _ in range(width - len(row)))] for row in rows]
    headings, *body = rows or [[]]
    if any(cell.a for cell in headings):
        body = rows  # column headings are plain text, so repeat the row to keep its links
    is_rich = [any(row[column].find() for row in body) for column in range(width)]

    def value(cell: Tag, rich: bool) -> str:
        if rich:
            return f"<p>{html}</p>" if (html := cell.decode_contents().strip()) else ""
        return cell.get_text().strip()

    return {
        "columns": [
            {"type": "rich" if rich else "text", "heading": _plain_text(cell)}
            for cell, rich in zip(headings, is_rich, strict=True)
        ],
        "rows": [{"values": list(map(value, row, is_rich))} for row in body],
        "caption": _plain_text(table.caption) if table.caption else "",
    }


def _with_ids(blocks: list[RawBlock]) -> list[RawBlock]:
    """Derive each id from the block's content, so that comparing revisions matches up unchanged blocks."""
    seen: Counter[str] = Counter()
    for block in blocks:
        content = json.dumps(block, sort_keys=True, default=str)
        seen[content] += 1
        block["id"] = str(uuid.uuid5(uuid.NAMESPACE_OID, f"{seen[content]} {content}"))
    return blocks
