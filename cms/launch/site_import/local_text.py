"""Add old pages' text to the "In your area" section of their guides. Each page's text is added once."""

import json
from collections import Counter, defaultdict
from collections.abc import Sequence
from hashlib import sha256
from typing import Any
from uuid import NAMESPACE_URL, uuid5

from django.core.exceptions import PermissionDenied, ValidationError
from wagtail.models import Page

from cms.launch.site_import import selectors
from cms.launch.site_import.progress import Progress
from cms.models import OldPage, SiteImport
from cms.starter.actions import add_local_text
from cms.starter.local_section import Block
from cms.word.parts import Part
from signpost.transactions import batch_transaction


def list_parts(title: str, parts: Sequence[Part]) -> dict[str, Part]:
    """Return the title and the parts, each by a key that outlasts changes to the others."""
    counts: Counter[str] = Counter()
    parts_by_key = {}
    for part in (Part("heading", title), *parts):
        digest = _hash([part.type, part.value])[:12]
        counts[digest] += 1
        parts_by_key[f"{digest}-{counts[digest]}"] = part
    return parts_by_key


def get_block_id(old_page: OldPage, position: int) -> str:
    return str(uuid5(NAMESPACE_URL, f"{old_page.key}/{position}"))


def hash_blocks(blocks: Sequence[Block]) -> str:
    return _hash([(block["type"], block["value"]) for block in blocks])


def _hash(value: Any) -> str:
    return sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()


def add_to_guides(site_import: SiteImport, progress: Progress, by: Any) -> None:
    """Save one revision of each guide, because the first would lock it for approval. Record the reason for a failure."""
    by_guide = defaultdict(list)
    for old_page, _ in selectors.get_tree(site_import):
        if selectors.has_text_to_add(old_page):
            by_guide[old_page.redirect_to].append(old_page)
    progress.start(len(by_guide))
    for guide, old_pages in by_guide.items():
        try:
            with batch_transaction():
                _add_to_guide(guide, old_pages, by)
        except ValidationError as error:
            _record_failure(old_pages, f"{' '.join(error.messages)} Publish these pages again afterwards.")
        except PermissionDenied:
            _record_failure(old_pages, "You do not have permission to change and publish that guide.")
        progress.advance()


def _add_to_guide(guide: Page, old_pages: list[OldPage], by: Any) -> None:
    draft = Page.objects.select_for_update().get(pk=guide.pk).specific.get_latest_revision_as_object()
    known_ids = {block.get("id") for block in draft.body.raw_data}
    blocks = []
    for old_page in old_pages:
        for position, block in enumerate(old_page.local_blocks):
            block_id = get_block_id(old_page, position)
            if block_id not in known_ids:
                blocks.append(block | {"id": block_id})
    if blocks:
        add_local_text(guide, blocks, by=by)
    for old_page in old_pages:
        old_page.added_to = guide
        old_page.added_hash = hash_blocks(old_page.local_blocks)
        old_page.local_blocks = []
        old_page.save(update_fields=["local_blocks"])
        old_page.share_with_other_imports()


def _record_failure(old_pages: list[OldPage], reason: str) -> None:
    rows = OldPage.objects.filter(pk__in=[old_page.pk for old_page in old_pages])
    rows.update(publish_note=f"The text was not added. {reason}")
