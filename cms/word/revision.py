"""Merge a Word file into a draft.

Word cannot hold everything about a block, such as its ID or that it is an accordion. So the draft is itself written
to Word and read back, and a block whose parts appear unchanged in the uploaded file is kept exactly as it is.
"""

import re
from base64 import b64decode
from copy import deepcopy
from functools import partial
from hashlib import sha1
from typing import Any
from urllib.parse import urljoin
from uuid import uuid4

from bs4 import BeautifulSoup
from django.conf import settings
from wagtail.models import Page
from wagtail.rich_text import expand_db_html

from cms.downloads.presenters import build_marked_outline, hash_text
from cms.models import ActionPlanPage
from cms.word.parts import KEPT, Part, split_into_parts
from signpost.blocks.raw_data import map_strings
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.word.notices import Notices

RawBlock = dict[str, Any]
MAX_REVISIONS_SEARCHED = 50
_NUMBER = re.compile(r"^\(?(?:\d[\d.]*|[a-zA-Z][.)])\)? ")


class CurrentDraft:
    """The page that is being revised. A new page is an empty one."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.version = hash_text(page)
        self.blocks: dict[str, RawBlock] = {block["id"]: block for block in page.body.get_prep_value()}
        # A plan's download ends with its actions, which are not in the page's body.
        self.marked_ids = {*self.blocks, *(["generated"] if isinstance(page, ActionPlanPage) else [])}
        self._parts = _read_back(page) if self.marked_ids else {}
        self._pictures = self._index_pictures()
        self._parts = {key: [self._reuse_picture(part) for part in parts] for key, parts in self._parts.items()}

    def find_earlier(self, version: str) -> Page | None:
        """Return the page as it was at `version`, if its recent history has that text."""
        revisions = self.page.revisions.order_by("-created_at")[:MAX_REVISIONS_SEARCHED]
        pages = (revision.as_object() for revision in revisions)
        return next((page for page in pages if hash_text(page) == version), None)

    def get_heading_levels(self) -> dict[str, str]:
        """Return "h2" or "h3" for the text of each heading, without its number."""
        levels = {}
        for block in self.blocks.values():
            if block["type"] == "heading":
                levels[strip_number(block["value"] or "")] = "h2"
            elif block["type"] == "paragraph":
                subheadings = BeautifulSoup(block["value"], "html.parser").find_all("h3")
                levels |= {strip_number(subheading.get_text()): "h3" for subheading in subheadings}
        return levels

    def get_priority_titles(self) -> list[str]:
        blocks = [block for block in self.blocks.values() if block["type"] == "priorities"]
        return [row["title"] for block in blocks for row in _list_rows(block)]

    def get_alt_text(self, data_url: str) -> str:
        return self._pictures.get(_hash(data_url), {}).get("alt") or ""

    def merge(self, parts: list[Part]) -> list[RawBlock]:
        """Return the blocks of the next version."""
        parts = [self._reuse_picture(part) for part in parts]
        marked = {part.value for part in parts if part.type == KEPT}
        unused = {key: [Part(KEPT, key)] if key in marked else old_parts for key, old_parts in self._parts.items()}
        blocks: list[RawBlock] = []
        position = 0
        while position < len(parts):
            matches = (key for key, old in unused.items() if old and parts[position : position + len(old)] == old)
            if key := next(matches, None):
                if key in self.blocks:
                    blocks.append(self.blocks[key])
                position += len(unused.pop(key))
            else:
                self._append(blocks, parts[position])
                position += 1
        links = self._get_links()
        blocks = [
            block if block["id"] in self.blocks else map_strings(block, partial(_replace_links, links))
            for block in blocks
        ]
        return self._restore_attachments(self._restore_ids(blocks))

    def _restore_attachments(self, blocks: list[RawBlock]) -> list[RawBlock]:
        """Keep documents and notes, which an author's own file never has. Each goes before the next unchanged block."""
        position = len(blocks)
        for block in reversed(self.blocks.values()):
            if block in blocks:
                position = blocks.index(block)
            elif block["type"] in ("attachment", "editor_note"):
                blocks.insert(position, block)
        return blocks

    def _restore_ids(self, blocks: list[RawBlock]) -> list[RawBlock]:
        """Recognise blocks that came from the author's own file, which can differ from a download in small ways."""
        used = {block["id"] for block in blocks}
        unused = [block for key, block in self.blocks.items() if key not in used]
        for block in blocks:
            same = next((old for old in unused if _get_content(old) == _get_content(block)), None)
            if same and block["id"] not in self.blocks:
                unused.remove(same)
                block.update(same)
        return blocks

    def _append(self, blocks: list[RawBlock], part: Part) -> None:
        if blocks and part.type == blocks[-1]["type"] == "paragraph" and blocks[-1]["id"] not in self.blocks:
            blocks[-1]["value"] += part.value
        elif part.type != KEPT:
            blocks.append({"type": part.type, "value": part.value, "id": str(uuid4())})
        elif part.value in self.blocks:
            blocks.append(self.blocks[part.value] | {"id": str(uuid4())})

    def _index_pictures(self) -> dict[str, dict[str, Any]]:
        """Return the values that have a picture by its hash, both as first imported and as downloaded."""
        pictures = {}
        for child in self.page.body:
            if child.block_type == "image" and child.value["image"]:
                downloaded = [part.value["image"] for part in self._parts.get(child.id, ()) if part.type == "image"]
                for key in (child.value["image"].file_hash, *map(_hash, downloaded)):
                    pictures[key] = self.blocks[child.id]["value"]
            elif child.block_type == "easy_read":
                for image in filter(None, (row["image"] for row in child.value)):
                    pictures.setdefault(image.file_hash, {"image": image.pk})
            elif child.block_type == "foreword" and child.value["portrait"]:
                downloaded = [
                    part.value["portrait"] for part in self._parts.get(child.id, ()) if part.type == "foreword"
                ]
                for url in filter(None, downloaded):
                    pictures.setdefault(_hash(url), {"image": child.value["portrait"].pk})
        return pictures

    def _reuse_picture(self, part: Part) -> Part:
        value = deepcopy(part.value)
        field = get_picture_field(part.type)
        for picture in list_pictures({"type": part.type, "value": value}):
            if known := self._pictures.get(_hash(picture[field])):
                picture[field] = known["image"]
        return Part(part.type, value)

    def _get_links(self) -> dict[str, str]:
        """Map links as they come back from Word to the draft's own, which follow a page when it moves."""
        links = {}
        for tag in re.findall(r'<a [^>]*(?:linktype=|href="/)[^>]*>', repr(self.blocks)):
            if url := re.search(r'href="([^"]+)"', expand_db_html(tag)):
                links[f'<a href="{urljoin(settings.SITE_URL, url[1])}">'] = tag
        return links


def get_picture_field(block_type: str) -> str:
    return "portrait" if block_type == "foreword" else "image"


def list_pictures(block: RawBlock) -> list[dict[str, Any]]:
    """Return the block's values that have a picture, which is an ID or a new picture's data URL."""
    if block["type"] == "easy_read":
        return _list_rows(block)
    if block["type"] == "foreword" and block["value"].get("portrait"):
        return [block["value"]]
    return [block["value"]] if block["type"] == "image" else []


def is_new_picture(block: RawBlock) -> bool:
    field = get_picture_field(block["type"])
    return any(isinstance(picture[field], str) for picture in list_pictures(block))


def _list_rows(block: RawBlock) -> list[dict[str, Any]]:
    """Wagtail wraps each row with an ID when it saves a list."""
    return [row.get("value", row) for row in block["value"]]


def _get_content(block: RawBlock) -> tuple[str, Any]:
    return block["type"], list_pictures(block) or block["value"]


def strip_number(text: str) -> str:
    return _NUMBER.sub("", text)


def _read_back(page: Page) -> dict[str, list[Part]]:
    from signpost.word.reader import read_word  # noqa: PLC0415 (slow to import)

    download = FORMATS["docx"].render(build_marked_outline(page), Letterhead(""))
    soup = BeautifulSoup(read_word(download).html, "html.parser")
    return {str(tag["data-block"]): list(split_into_parts(tag, Notices())) for tag in soup.select("[data-block]")}


def _hash(data_url: str) -> str:
    """Return the hash that Wagtail stores for an image file."""
    return sha1(b64decode(data_url.partition(",")[2]), usedforsecurity=False).hexdigest()


def _replace_links(links: dict[str, str], html: str) -> str:
    for old, new in links.items():
        html = html.replace(old, new)
    return html
