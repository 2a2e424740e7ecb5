"""Find where an import's pages are, and move them to another parent."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.core.exceptions import ValidationError
from wagtail.actions.move_page import MovePageAction
from wagtail.models import Page

from cms.launch.site_import import selectors
from cms.launch.site_import.drafts import placement
from cms.launch.site_import.old_urls import walk_tree
from cms.models import OldPage, SiteImport, StandardPage
from signpost.transactions import batch_transaction

MAX_NAMED_PAGES = 3


@dataclass(frozen=True)
class TopPage:
    """An imported standard page that is not directly under another of the import's pages."""

    old_page: OldPage
    page: Page
    parent: Page
    is_moved_by_editor: bool

    def __str__(self) -> str:
        return f"“{self.page.draft_title}” is under “{self.parent.draft_title}”"


def find_top_pages(site_import: SiteImport) -> list[TopPage]:
    old_pages = selectors.get_read_pages(site_import)
    pages = {old: old.page for old in old_pages if old.page and old.page.specific_class is StandardPage}
    paths = {page.path for page in pages.values()}
    parents = Page.objects.in_bulk({path[: -Page.steplen] for path in paths} - paths, field_name="path")
    chosen_ids = {related.parent_id for related in (site_import, *selectors.get_related_imports(site_import))}
    top_pages = []
    for old_page, ancestors in walk_tree(list(pages)):
        page = pages[old_page]
        if parent := parents.get(page.path[: -Page.steplen]):
            is_moved = bool(ancestors) or parent.pk not in chosen_ids
            top_pages.append(TopPage(old_page, page, parent, is_moved))
    return top_pages


def describe_pages_elsewhere(site_import: SiteImport) -> str:
    """Name the pages that are not under the import's parent, or return ""."""
    places = [str(top) for top in find_top_pages(site_import) if top.parent.pk != site_import.parent_id]
    if not places:
        return ""
    if len(places) > MAX_NAMED_PAGES:
        places[MAX_NAMED_PAGES:] = [f"and {len(places) - MAX_NAMED_PAGES} more"]
    return f"Pages that were already imported stay where they are, with any new pages below them: {'; '.join(places)}."


def move_pages(site_import: SiteImport, top_pages: Sequence[TopPage], parent: Page, by: Any) -> None:
    """Move none if any is refused. This import, and others of the same pages, get the new parent."""
    for top in top_pages:
        _validate_move(top.page, parent, by)
    slugs = placement.Slugs(selectors.get_read_pages(site_import), moving=[top.page for top in top_pages])
    for top in top_pages:
        with batch_transaction():
            _move_page(top, parent, slugs, by)
    site_import.parent = parent
    site_import.save(update_fields=["parent"])
    for other in selectors.get_related_imports(site_import):
        if {top.parent.pk for top in find_top_pages(other) if not top.is_moved_by_editor} == {parent.pk}:
            SiteImport.objects.filter(pk=other.pk).update(parent=parent)


def _validate_move(page: Page, parent: Page, by: Any) -> None:
    if parent.path.startswith(page.path):
        raise ValidationError(f"Choose a parent outside “{page.draft_title}”.", code="inside_itself")
    if parent.locale_id != page.locale_id:
        raise ValidationError("Choose a parent in the same language as the pages.", code="other_language")
    if page.locked:
        raise ValidationError(f"“{page.draft_title}” is locked. Unlock it first.", code="locked")
    if by and not page.permissions_for_user(by).can_move_to(parent):
        raise ValidationError(f"You do not have permission to move “{page.draft_title}” there.", code="permission")


def _move_page(top: TopPage, parent: Page, slugs: placement.Slugs, by: Any) -> None:
    # Each move changes the tree, so read both again.
    parent = Page.objects.get(pk=parent.pk)
    page = Page.objects.select_for_update().get(pk=top.page.pk)
    # The URL is left for the move to change, so that Wagtail redirects the one that visitors know.
    placement.amend_page(page, "slug", slugs.choose(top.old_page, parent))
    if parent.specific_class is not top.parent.specific_class:
        placement.amend_page(page, "show_in_menus", parent.specific_class is StandardPage)
    MovePageAction(page, parent, "last-child", user=by).execute()
