"""Choose where an import's pages go in the page tree, and move them to another parent."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.conf import settings
from django.core.exceptions import ValidationError
from django.urls import is_valid_path
from django.utils.text import slugify
from wagtail.actions.move_page import MovePageAction
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Page

from cms.launch.site_import import selectors
from cms.launch.site_import.old_urls import get_query, get_segments, walk_tree
from cms.launch.site_import.redirects import get_old_path
from cms.models import OldPage, SiteImport, StandardPage
from localoffer.models import GuideIndexPage
from signpost.reserved_urls import is_reserved
from signpost.transactions import batch_transaction

MAX_SLUG_LENGTH = 80
MAX_SLUG_NUMBER = 5000
# Nothing is served at these paths, but a child page could clash with what is below them.
_SYSTEM_PATHS = ("/account", "/api", "/documents", "/media", "/pages-in", "/static")
MAX_NAMED_PAGES = 3


def validate_parent(parent: Page | None, by: Any) -> None:
    if parent is None:
        raise ValidationError("The parent page has been deleted. Change the parent first.", code="no_parent")
    if not StandardPage.can_create_at(parent) or parent.url is None:
        raise ValidationError("Choose the home page or a standard page as the parent.", code="invalid_parent")
    _check_can_add(parent, by)


def get_guide_index(by: Any) -> Page:
    """Raises ValidationError if the user cannot add a guide."""
    index = GuideIndexPage.objects.filter(locale__language_code=settings.LANGUAGE_CODE).first()
    if index is None:
        raise ValidationError("This site has no Guides page to put a guide under.", code="no_guide_index")
    _check_can_add(index, by)
    return index


def _check_can_add(parent: Page, by: Any) -> None:
    if by and not parent.permissions_for_user(by).can_add_subpage():
        raise ValidationError(f"You do not have permission to add pages under “{parent.title}”.", code="permission")


def find_parent(old_page: OldPage, ancestors: Sequence[OldPage], by: Any) -> Page:
    """Return the nearest ancestor that became a standard page. It is read again, as its number of children changes."""
    if old_page.choice == OldPage.Choice.GUIDE:
        return get_guide_index(by)
    parent_id = old_page.site_import.parent_id
    for ancestor in ancestors:
        if ancestor.page and ancestor.page.specific_class is StandardPage:
            parent_id = ancestor.page_id
            break
    parent = Page.objects.get(pk=parent_id)
    _check_can_add(parent, by)
    return parent


def amend_page(page: Page, field: str, value: str | bool) -> None:
    """Change a field on the page and on the revisions that agree with it. A new revision would count as an edit."""
    previous = getattr(page, field)
    if previous == value:
        return
    setattr(page, field, value)
    Page.objects.filter(pk=page.pk).update(**{field: value})
    for revision in page.revisions.all():
        if revision.content.get(field) == previous:
            revision.content[field] = value
            revision.save(update_fields=["content"])


class Slugs:
    """Keeps the old slug, unless the new URL would then be one that should lead somewhere else."""

    def __init__(self, old_pages: Sequence[OldPage], moving: Sequence[Page] = ()) -> None:
        self._old_paths = {get_old_path(page.url).lower(): page for page in old_pages}
        self._parent_paths: dict[str, str] = {}
        redirects = Redirect.objects.exclude(redirect_page__in=moving)
        self._taken = {path.lower() for path in redirects.values_list("old_path", flat=True)}
        self._taken.update(_SYSTEM_PATHS)
        self._taken.update(f"/{code}" for code in settings.TRANSLATION_LANGUAGES)

    def choose(self, old_page: OldPage, parent: Page) -> str:
        if parent.url_path not in self._parent_paths:
            self._parent_paths[parent.url_path] = parent.get_url_parts()[2]
        parent_path = self._parent_paths[parent.url_path]
        for slug in _propose_slugs(old_page):
            is_free = self._is_free(f"{parent_path}{slug}", old_page)
            if is_free and not parent.get_children().filter(slug=slug).exists():
                return slug
        raise ValidationError("No address is free under the parent page. Choose another parent.", code="no_slug")

    def _is_free(self, path: str, old_page: OldPage) -> bool:
        is_taken = path in self._taken and path not in old_page.redirects
        if is_taken or is_reserved(path) or self._old_paths.get(path, old_page) != old_page:
            return False
        route = is_valid_path(f"{path}/")
        return not route or route.url_name == "wagtail_serve"


def _propose_slugs(old_page: OldPage) -> Iterator[str]:
    if old_page.page:
        yield old_page.page.slug
    segments = get_segments(old_page.url)
    if segments and not get_query(old_page.url):
        old_slug = _slugify(segments[-1])
        if old_slug and not old_slug.isdigit():
            yield old_slug
    slug = _slugify(old_page.title) or "page"
    yield slug
    for number in range(2, MAX_SLUG_NUMBER):
        yield f"{slug}-{number}"


def _slugify(text: str) -> str:
    return slugify(text.replace("_", "-"))[:MAX_SLUG_LENGTH].strip("-")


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
    slugs = Slugs(selectors.get_read_pages(site_import), moving=[top.page for top in top_pages])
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


def _move_page(top: TopPage, parent: Page, slugs: Slugs, by: Any) -> None:
    # Each move changes the tree, so read both again.
    parent = Page.objects.get(pk=parent.pk)
    page = Page.objects.select_for_update().get(pk=top.page.pk)
    # The URL is left for the move to change, so that Wagtail redirects the one that visitors know.
    amend_page(page, "slug", slugs.choose(top.old_page, parent))
    if parent.specific_class is not top.parent.specific_class:
        amend_page(page, "show_in_menus", parent.specific_class is StandardPage)
    MovePageAction(page, parent, "last-child", user=by).execute()
