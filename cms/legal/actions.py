"""Give a page the standard wording in cms/data/pages."""

import re
from typing import Any

import yaml
from markdown_it import MarkdownIt
from wagtail.models import Revision

from cms.models import StandardPage, User
from cms.models.legal import BLOCK_NAME
from signpost.blocks import blocks_from_html
from signpost.resources import package_path

_BLOCK_FENCE = re.compile(r"```(\w+\n[\w-]+)\n```")


def read_standard_fields(slug: str) -> dict[str, Any]:
    """Read `<slug>.md`: YAML front matter with the page's fields, then Markdown."""
    text = package_path("cms", f"data/pages/{slug}.md").read_text("utf-8")
    _, front_matter, markdown = text.split("---\n", 2)
    body: list[dict[str, Any]] = []
    for position, part in enumerate(_BLOCK_FENCE.split(markdown)):
        is_fence = position % 2
        if is_fence:
            body.append(_read_block(part))
        else:
            body.extend(blocks_from_html(MarkdownIt().render(part)))
    return {**yaml.safe_load(front_matter), "body": body}


def _read_block(fence: str) -> dict[str, Any]:
    block_type, value = fence.splitlines()
    if block_type == BLOCK_NAME:
        return {"type": block_type, "value": {"section": value}}
    return {"type": block_type, "value": value}


def draft_standard_wording(page: StandardPage, user: User | None = None) -> Revision:
    """Save the standard wording as a draft, keeping the present wording in the page's history."""
    if page.latest_revision is None:
        page.save_revision(changed=False, log_action=True)
    fields = read_standard_fields(page.slug)
    if page.search_description == page.introduction:
        page.search_description = fields["introduction"]
    page.title = fields["title"]
    page.introduction = fields["introduction"]
    page.body = fields["body"]
    return page.save_revision(user=user, log_action=True)
