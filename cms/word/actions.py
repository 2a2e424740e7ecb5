"""Save imported blocks as a draft."""

from base64 import b64decode
from copy import deepcopy
from io import BytesIO
from typing import Any

from django.core.files.images import ImageFile
from django.db import transaction
from django.utils.text import slugify
from wagtail.coreutils import find_available_slug
from wagtail.images import get_image_model
from wagtail.models import Page, Revision

from cms.word.revision import RawBlock, get_picture_field, list_pictures
from governance.documents.drafting import comments
from governance.documents.pages import GovernedPage
from signpost.blocks.links import convert_to_references
from signpost.blocks.raw_data import map_strings
from signpost.reserved_urls import is_reserved


def _make_slug(title: str) -> str:
    slug = slugify(title)[:80].strip("-") or "page"
    return f"{slug}-page" if is_reserved(slug) else slug


@transaction.atomic
def save_draft(page: Page, blocks: list[RawBlock], *, parent: Page | None = None, user: Any = None) -> Revision:
    """Save a revision with these blocks, first adding a new page under `parent`. Raises ValidationError."""
    if not isinstance(page, GovernedPage):
        blocks = map_strings(blocks, convert_to_references)
    page.body = _store_pictures(blocks, user)
    if parent is not None:
        page.slug = find_available_slug(parent, _make_slug(page.title))
        page.live = False
        page.owner = user
        parent.add_child(instance=page)
    if isinstance(page, GovernedPage):
        comments.subscribe(page, user)
    for comment in get_displaced_comments(page, blocks):
        comment.contentpath = "title"
        comment.position = ""
        comment.save(update_position=True)
    return page.save_revision(user=user, log_action=True)


def get_displaced_comments(page: Page, blocks: list[RawBlock]) -> list[Any]:
    """Return the open comments on blocks that are being replaced. Wagtail would no longer show them."""
    kept = {block["id"] for block in blocks}
    return [
        comment
        for comment in page.wagtail_admin_comments.all()
        if not comment.resolved_at
        and comment.contentpath.startswith("body.")
        and comment.contentpath.split(".")[1] not in kept
    ]


def _store_pictures(blocks: list[RawBlock], user: Any) -> list[RawBlock]:
    blocks = deepcopy(blocks)
    ids: dict[str, int] = {}
    for block in blocks:
        field = get_picture_field(block["type"])
        for picture in list_pictures(block):
            url = picture[field]
            if not isinstance(url, str):
                continue
            if url not in ids:
                ids[url] = _store_picture(url, len(ids) + 1, user)
            picture[field] = ids[url]
    return blocks


def _store_picture(data_url: str, number: int, user: Any) -> int:
    """Add a picture to the library. Its title has none of the document's text, which may later be redacted."""
    media_type, _, data = data_url.partition(";base64,")
    file = ImageFile(BytesIO(b64decode(data)), name=f"word-picture.{media_type.rpartition('/')[2]}")
    image = get_image_model().objects.create(title=f"Picture {number} from Word", file=file, uploaded_by_user=user)
    image.get_file_hash()
    return int(image.pk)
