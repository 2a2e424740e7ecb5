"""A page's latest draft as a printable document."""

import json
from hashlib import sha256
from typing import Any

from django.conf import settings
from django.utils import timezone
from django.utils.html import format_html, linebreaks
from wagtail.blocks import StreamValue
from wagtail.models import Page

from cms.blocks import SnapshotImageBlock
from governance.documents.exports import get_marking
from governance.documents.pages import GovernedPage
from governance.states import EditionState
from localoffer.models import GuidePage
from signpost.dates import format_date
from signpost.exports.outline import CONTROL_ATTRIBUTE, GENERATED, Outline
from signpost.exports.page_text import prepare_text
from signpost.pages.base import get_summary


def build_outline(page: Page) -> Outline:
    draft = page.get_latest_revision_as_object()
    version = hash_text(draft)
    summary = get_summary(draft)
    blocks = [*getattr(draft, "cover", ()), *draft.body]
    parts = [f'<div class="summary">{linebreaks(summary, autoescape=True)}</div>', *map(_render_block, blocks)]
    status = _describe_status(page) + _describe_date(page)
    if isinstance(draft, GuidePage) and (warning := draft.review_warning):
        status += f" {warning}"
    language = page.locale.language_code
    return Outline(
        draft.title,
        "",
        (prepare_text("\n".join(parts) + _render_generated(draft)),),
        status,
        marking=get_marking(page.pk),
        language="en-GB" if language == settings.LANGUAGE_CODE else language,
        identifier=version,
    )


def hash_text(draft: Page) -> str:
    """Identify the text that a Word file would replace. A revision's ID would not do: autosave overwrites revisions.

    Call this before reading the body's blocks, which fills in their defaults.
    """
    text = json.dumps([get_summary(draft), draft.body.get_prep_value()], sort_keys=True, default=str)
    return sha256(text.encode()).hexdigest()


def build_marked_outline(draft: Page) -> Outline:
    """Return the body with every block marked, to find what each one becomes in Word."""
    parts = (_render_block(child) if _is_marked(child) else _mark(child, _render_block(child)) for child in draft.body)
    return Outline(draft.title, "", (prepare_text("\n".join(parts) + _render_generated(draft)),), "Draft")


def _render_generated(draft: Page) -> str:
    html = draft.generated_html() if isinstance(draft, GovernedPage) else ""
    return html and _wrap(GENERATED, html)


def _describe_status(page: Page) -> str:
    if isinstance(page, GovernedPage):
        edition = page.edition
        if edition is None or edition.state == EditionState.DRAFTING:
            return "Draft, not approved."
        return "Working copy. It may differ from the version that the boards received."
    if not page.live:
        return "Draft, not published."
    if page.has_unpublished_changes:
        return "Draft, with changes that are not published."
    return "Published as a private page." if page.get_view_restrictions().exists() else "Published."


def _describe_date(page: Page) -> str:
    """Published text has the date that the public sees, which for an imported page is the old site's."""
    label = "Last updated"
    moment = page.last_published_at
    if isinstance(page, GovernedPage) or page.has_unpublished_changes or not page.live:
        label = "Last saved"
        moment = page.latest_revision_created_at
    return f" {label} on {format_date(timezone.localdate(moment))}." if moment else ""


def _render_block(child: StreamValue.StreamChild) -> str:
    if child.block_type == "image":
        return SnapshotImageBlock().render(child.value)
    if child.block_type == "easy_read":
        return "".join(map(_render_easy_read_row, child.value))
    html = str(child.render())
    if _is_marked(child):
        empty = format_html("<p>{}: nothing to show yet.</p>", child.block.label)
        return _mark(child, html.strip() or empty)
    return html


def _is_marked(child: StreamValue.StreamChild) -> bool:
    return child.block_type in (*settings.LIVE_BLOCKS, "attachment", "video")


def _mark(child: StreamValue.StreamChild, html: str) -> str:
    return _wrap(f"signpost:block:{child.id}", html)


def _render_easy_read_row(row: Any) -> str:
    picture = SnapshotImageBlock().render({"image": row["image"], "alt": "", "caption": ""})
    small = picture.replace("<img ", '<img class="easy-read" ')
    return small + format_html("<p>{}</p>", row["text"] or "")


def _wrap(tag: str, html: str) -> str:
    return format_html('<div {}="{}">', CONTROL_ATTRIBUTE, tag) + f"{html}</div>"
