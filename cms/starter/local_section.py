"""Read and write the "In your area" section of a page's raw body. `actions.add_local_text` also saves the page.

The section is an ordinary heading and the blocks up to the next one, so approval, history, search and the link checker
treat it like the rest of the page.
"""

import re
from collections.abc import Collection
from itertools import pairwise
from typing import Any
from uuid import NAMESPACE_URL, uuid4, uuid5

from django.utils.html import escape

from localoffer.shared_contacts.standard import URGENT

Block = dict[str, Any]

HEADING = "In your area"
# The section is still found after an editor renames it.
_HEADING_ID = str(uuid5(NAMESPACE_URL, "local-section"))
_HEADING_TAG = re.compile(r"(</?h)([23])\b")
_EMERGENCY_NUMBER = re.compile(r"(?<![\w-])999(?![\w-])")


def add_blocks(body: list[Block], blocks: list[Block]) -> None:
    """Add the blocks to the section, which is created if needed. One with a known ID is replaced where it is."""
    blocks = _demote_headings(blocks)
    positions = {block.get("id"): position for position, block in enumerate(body)}
    new_blocks = []
    for block in blocks:
        block_id = block.get("id") or str(uuid4())
        if block_id in positions:
            body[positions[block_id]] = block
        else:
            new_blocks.append(block | {"id": block_id})
    if not new_blocks:
        return
    if not _find_section(body):
        body.insert(_find_new_position(body), {"type": "heading", "value": HEADING, "id": _HEADING_ID})
    position = _find_insertion_point(body, blocks[0])
    body[position:position] = new_blocks


def _find_insertion_point(body: list[Block], first_block: Block) -> int:
    """Return the section's end, unless text with no subheading would there seem to belong to someone else's."""
    section = _find_section(body)
    if _starts_with_subheading(first_block):
        return section.stop
    subheadings = (position for position in section if _starts_with_subheading(body[position]))
    return next(subheadings, section.stop)


def _starts_with_subheading(block: Block) -> bool:
    return bool(block["type"] == "paragraph" and block["value"].startswith("<h3"))


def remove_blocks(body: list[Block], block_ids: Collection[str]) -> None:
    """Remove the blocks from wherever they are, and the section's heading if nothing is left under it."""
    body[:] = [block for block in body if block.get("id") not in block_ids]
    section = _find_section(body)
    if len(section) == 1:
        del body[section.start]


def get_blocks(body: list[Block]) -> list[Block]:
    """Return the blocks under the section's heading."""
    return [body[position] for position in _find_section(body)[1:]]


def copy_section(old_body: list[Block], new_body: list[Block]) -> None:
    position = _find_new_position(new_body)
    new_body[position:position] = [old_body[index] for index in _find_section(old_body)]


def _find_section(body: list[Block]) -> range:
    """Return the positions of the heading and its blocks, which are none if the page has no such section."""
    for section in _split_sections(body):
        heading = body[section.start]
        if heading.get("id") == _HEADING_ID or heading["value"].casefold() == HEADING.casefold():
            return section
    return range(0)


def _split_sections(body: list[Block]) -> list[range]:
    starts = [position for position, block in enumerate(body) if block["type"] == "heading"]
    return [range(start, stop) for start, stop in pairwise([*starts, len(body)])]


def _find_new_position(body: list[Block]) -> int:
    """Return the first place that is below the page's opening text and any urgent help that follows it."""
    for section in _split_sections(body):
        is_opening = section.start == 0
        if not is_opening and not any(_is_urgent(body[position]) for position in section):
            return section.start
    return len(body)


def _is_urgent(block: Block) -> bool:
    if block["type"] == "shared_contact":
        return block["value"] in URGENT
    if block["type"] == "callout" and block["value"].get("style") == "warning":
        return True
    return bool(_EMERGENCY_NUMBER.search(str(block["value"])))


def _demote_headings(blocks: list[Block]) -> list[Block]:
    """Move every heading down a level if there is a main one, which would end the section."""
    as_text = [_convert_heading(block) for block in blocks]
    if not any(block["type"] == "paragraph" and "<h2" in block["value"] for block in as_text):
        return blocks
    return [_demote_tags(block) for block in as_text]


def _convert_heading(block: Block) -> Block:
    if block["type"] != "heading":
        return block
    return block | {"type": "paragraph", "value": f"<h2>{escape(block['value'])}</h2>"}


def _demote_tags(block: Block) -> Block:
    if block["type"] != "paragraph":
        return block
    html = _HEADING_TAG.sub(lambda tag: f"{tag[1]}{int(tag[2]) + 1}", block["value"])
    return block | {"value": html}
