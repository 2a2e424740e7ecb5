"""Convert the Markdown of guides and of their revisions into StreamField data.

The text is parsed as release 1 parsed it, with Python-Markdown, so that each guide looks as it did. The rest is a frozen
copy of `localoffer.lib.markdown_blocks`, so later changes there cannot alter it.
"""

import json
import re
import uuid
from collections import Counter
from html import escape, unescape
from typing import Any

import nh3
from bs4 import BeautifulSoup, Tag
from django.db import migrations
from django.utils.html import strip_tags
from django.utils.text import slugify
from markdown import Markdown
from markdown.inlinepatterns import DoubleTagInlineProcessor, SimpleTagInlineProcessor

TAGS = {
    "p", "br", "h1", "h2", "h3", "h4", "h5", "h6", "ul", "ol", "li", "strong", "em", "b", "i", "a", "blockquote",
    "code", "pre", "hr", "table", "caption", "thead", "tbody", "tr", "th", "td", "img",
}  # fmt: skip
ATTRIBUTES = {"a": {"href", "title"}, "ol": {"start"}, "img": {"src", "alt", "title"}, "*": {"id"}}
SCHEMES = {"http", "https", "mailto", "tel"}

RawBlock = dict[str, Any]

# The page title is the only h1, and the rich text editor stops at h4.
RENAMED_TAGS = {"h1": "h2", "h5": "h4", "h6": "h4", "b": "strong", "i": "em"}
BLOCK_TAGS = {"p", "h2", "h3", "h4", "ul", "ol", "blockquote", "pre", "hr", "table"}
# Release 1's version of Python-Markdown allowed a space before the closing asterisks. The current one does not.
EMPHASIS = (
    DoubleTagInlineProcessor(r"(?<![\w*])(\*{3})(?!\s)([^*]+)\1(?!\*)", "strong,em"),
    SimpleTagInlineProcessor(r"(?<!\*)(\*{2})(?![\s*])((?:[^*]|\*[^*]+\*)+?)\1(?!\*)", "strong"),
    SimpleTagInlineProcessor(r"(?<![\w*])(\*)(?!\s)([^*]+)(?:(?<!\s)\1|\1(?=\S))(?!\*)", "em"),
)


def as_stream(text):
    # Release 1 showed "# Title" as an h2, and "#Title" as ordinary text.
    source = re.sub(r"^#(?=\s)", "##", text, flags=re.MULTILINE)
    source = re.sub(r"^#([^#\s].*)", r"\n\1\n", source, flags=re.MULTILINE)
    parser = Markdown(extensions=["tables", "sane_lists", "toc"], output_format="html")
    for number, pattern in enumerate(EMPHASIS):
        parser.inlinePatterns.register(pattern, f"emphasis_{number}", 65 - number)  # just before the built-in one
    try:
        html = parser.convert(source)
    except RecursionError:
        html = f"<p>{'<br>'.join(map(escape, text.splitlines()))}</p>"
    html = nh3.clean(html, tags=TAGS, attributes=ATTRIBUTES, url_schemes=SCHEMES, link_rel=None)
    soup = BeautifulSoup(html, "html.parser")
    for tag in soup.find_all(list(RENAMED_TAGS)):
        tag.name = RENAMED_TAGS[tag.name]
    for image in soup.find_all("img"):
        _keep_reference(image)
    _update_anchors(soup)
    result = []
    for element in _top_level(soup):
        _simplify(element)
        if element.name != "hr" and not element.get_text().strip():
            continue
        block = _text_block(element)
        if result and block["type"] == result[-1]["type"] == "paragraph":
            result[-1]["value"] += "\n" + block["value"]
        else:
            result.append(block)
    return json.dumps(_with_ids(result))


def _update_anchors(soup: BeautifulSoup) -> None:
    """Point links within the guide at the anchors that their headings get as blocks, where h2s are numbered first."""
    anchors, taken = {}, set()
    headings = soup.find_all(["h2", "h3"])
    for heading in sorted(headings, key=lambda heading: heading.name == "h3" or bool(heading.a)):
        anchor = slug = slugify(heading.get_text()) or "section"
        number = 1
        while anchor in taken:
            number += 1
            anchor = f"{slug}-{number}"
        taken.add(anchor)
        anchors[f"#{heading.get('id')}"] = f"#{anchor}"
    for link in soup.find_all("a", href=True):
        link["href"] = anchors.get(link["href"], link["href"])
    for tag in soup.find_all(id=True):
        del tag["id"]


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
    src, alt = str(image.get("src", "")), str(image.get("alt", ""))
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
    rows = [row.find_all(["th", "td"]) for row in table.find_all("tr")]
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


def convert_guides(apps, schema_editor):
    database = schema_editor.connection.alias
    guides = apps.get_model("localoffer", "GuidePage").objects.using(database)
    for pk, body in list(guides.values_list("pk", "body")):
        guides.filter(pk=pk).update(body=as_stream(body))
    revisions = apps.get_model("wagtailcore", "Revision").objects.using(database)
    of_guides = revisions.filter(content_type__app_label="localoffer", content_type__model="guidepage")
    for pk in list(of_guides.values_list("pk", flat=True)):
        content = revisions.get(pk=pk).content
        revisions.filter(pk=pk).update(content=content | {"body": as_stream(content.get("body") or "")})


class Migration(migrations.Migration):
    dependencies = [("localoffer", "0033_admin_labels")]

    operations = [migrations.RunPython(convert_guides)]
