"""Create and update the drafts. Every page is added before any gets its body, because they link to each other."""

import json
import time
from collections.abc import Sequence
from hashlib import sha256
from typing import Any
from uuid import uuid4

from wagtail.models import Page

from cms.launch.site_import import local_text, redirects, selectors, stored_copies
from cms.launch.site_import.conversion.blocks import build_blocks
from cms.launch.site_import.drafts import placement, removal
from cms.launch.site_import.drafts.content import Draft, place_in_guides, prepare_draft
from cms.launch.site_import.drafts.files import FileImporter
from cms.launch.site_import.drafts.links import PageLinks, SiteLinks
from cms.launch.site_import.old_urls import format_url, walk_tree
from cms.launch.site_import.progress import Progress
from cms.launch.site_import.reading import record_failure
from cms.launch.site_import.sources.downloader import Wait
from cms.models import OldPage, SiteImport, StandardPage
from localoffer.models import GuideTerm, Term
from signpost.caching.sites import get_home_page
from signpost.pages.indexing import skip_wagtail_indexing
from signpost.transactions import batch_transaction, batched

# Converting this many pages takes long enough to give other writers their turn, without a pause.
PAGES_PER_BATCH = 8


class DraftWriter:
    def __init__(self, site_import: SiteImport, by: Any, wait: Wait = time.sleep) -> None:
        placement.validate_parent(site_import.parent, by)
        self.site_import = site_import
        self.by = by
        self.old_pages = selectors.get_read_pages(site_import)
        self.files = FileImporter(site_import, stored_copies.open_source(site_import, wait), by)
        self.slugs = placement.Slugs(self.old_pages)
        self.home = get_home_page()
        self.drafts: dict[OldPage, Draft] = {}

    def run(self, progress: Progress) -> None:
        progress.start(len(self.old_pages))
        for batch in batched(walk_tree(self.old_pages), PAGES_PER_BATCH):
            prepared = {old_page: _prepare(old_page) for old_page, _ in batch}
            for old_page, ancestors in batch:
                if not old_page.error:
                    with record_failure(old_page):
                        self._apply_choice(old_page, prepared[old_page], ancestors)
                progress.advance()

        self.drafts |= place_in_guides(self.drafts)
        site_links = SiteLinks(self.old_pages, self.drafts, self.files)
        progress.start(len(self.drafts))
        for old_page, draft in self.drafts.items():
            with record_failure(old_page):
                if old_page.is_to_import:
                    self._write(old_page, draft, PageLinks(site_links))
                elif old_page.choice == OldPage.Choice.ADD:
                    _prepare_local_text(old_page, draft, PageLinks(site_links))
                else:
                    _keep_files(old_page, draft, PageLinks(site_links))
            progress.advance()
        removal.delete_stale_records(self.site_import)

    def _apply_choice(self, old_page: OldPage, draft: Draft | None, ancestors: Sequence[OldPage]) -> None:
        if removal.is_replaced_by(old_page, old_page.choice):
            removal.remove_page(old_page, self.by)
        with batch_transaction():
            if draft and old_page.is_to_import and old_page.page is None:
                self._add_page(old_page, draft, placement.find_parent(old_page, ancestors, self.by))
            elif old_page.destination is None:
                redirects.remove_file_redirects(old_page)
            elif old_page.choice in OldPage.CHOICES_WITH_TARGET:
                old_page.notes = redirects.check_old_address(old_page, self.home)
            old_page.publish_note = ""
            old_page.save()
        if draft:
            self.drafts[old_page] = draft

    def _add_page(self, old_page: OldPage, draft: Draft, parent: Page) -> None:
        page = selectors.PAGE_TYPES[old_page.choice](
            slug=self.slugs.choose(old_page, parent),
            live=False,
            owner=self.by,
            locale_id=parent.locale_id,
            # A standard page lists such children. Anywhere else they would fill the site's header.
            show_in_menus=parent.specific_class is StandardPage,
            **draft.fields,
        )
        with skip_wagtail_indexing():  # it is indexed when it gets its body
            parent.add_child(instance=page)
        old_page.page = page
        old_page.is_new = True
        old_page.needs_decision = False
        old_page.share_with_other_imports()

    def _write(self, old_page: OldPage, draft: Draft, links: PageLinks) -> None:
        blocks = build_blocks(links.list_downloads(draft.parts), links.resolve_link, links.resolve_image)
        notes = [*draft.notes, *links.notes, *redirects.check_old_address(old_page, self.home)]
        old_page.notes = list(dict.fromkeys(notes))
        content = [draft.fields, old_page.topic_id, [(block["type"], block["value"]) for block in blocks]]
        content_hash = sha256(json.dumps(content).encode()).hexdigest()

        with batch_transaction():
            if content_hash != old_page.content_hash:
                # Read it again, in case someone has edited it since the step began.
                model = selectors.PAGE_TYPES[old_page.choice]
                old_page.page = model.objects.select_for_update().get(pk=old_page.page_id)
                if reason := self._explain_unchangeable(old_page):
                    old_page.notes.insert(0, f"{reason} It was not updated with the latest text, links or files.")
                else:
                    old_page.content_hash = content_hash
                    self._save_revision(old_page, draft.fields | {"body": [_build_note(old_page), *blocks]})
            old_page.files.set(links.files)
            old_page.save(update_fields=["notes"])

    def _explain_unchangeable(self, old_page: OldPage) -> str:
        page: Page = old_page.page
        if self.by and not page.permissions_for_user(self.by).can_edit():
            return "You do not have permission to edit this page."
        return selectors.explain_protected(old_page)

    def _save_revision(self, old_page: OldPage, fields: dict[str, Any]) -> None:
        page: Page = old_page.page
        for name, value in fields.items():
            setattr(page, name, value)
        _list_under_topic(page, old_page.topic)
        if not page.live:
            # The reference index reads the page, not its revision.
            with skip_wagtail_indexing():  # saving the revision indexes it
                page.save(clean=False)
        old_page.revision = page.save_revision(user=self.by, log_action=True, clean=False)
        old_page.share_with_other_imports()


def _prepare(old_page: OldPage) -> Draft | None:
    old_page.skip_if_deleted()
    with record_failure(old_page):
        if old_page.is_to_import or old_page.redirect_to_id:
            return prepare_draft(old_page)
    return None


def _list_under_topic(page: Page, topic: Term | None) -> None:
    if isinstance(page, StandardPage):
        page.topic = topic
        page.is_listed = True
    else:
        page.terms = [GuideTerm(term=topic)] if topic else []


def _prepare_local_text(old_page: OldPage, draft: Draft, links: PageLinks) -> None:
    """Copy the files and keep the blocks for publishing, because a guide may be public already."""
    blocks = build_blocks(links.list_downloads(draft.parts), links.resolve_link, links.resolve_image)
    notes = [*draft.notes, *links.notes, *old_page.notes]
    if old_page.is_added and local_text.hash_blocks(blocks) != old_page.added_hash:
        notes.insert(0, "The text, links or files have changed since they were added. Update the guide yourself.")
    old_page.notes = list(dict.fromkeys(notes))
    old_page.local_blocks = [] if old_page.is_added else blocks
    old_page.save(update_fields=["notes", "local_blocks"])
    old_page.files.set(links.files)


def _keep_files(old_page: OldPage, draft: Draft, links: PageLinks) -> None:
    links.keep_files(draft.parts)
    old_page.notes = list(dict.fromkeys([*old_page.notes, *links.notes]))
    old_page.save(update_fields=["notes"])
    old_page.files.set(links.files)


def _build_note(old_page: OldPage) -> dict[str, str]:
    lines = [f"Imported from {format_url(old_page.url)}", *old_page.notes]
    return {"type": "editor_note", "value": "\n".join(lines), "id": str(uuid4())}
