"""Choose where a new page goes in the page tree."""

from collections.abc import Iterator, Sequence
from typing import Any

from django.conf import settings
from django.core.exceptions import ValidationError
from django.urls import is_valid_path
from django.utils.text import slugify
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Page

from cms.launch.site_import.old_urls import get_query, get_segments
from cms.launch.site_import.redirects import get_old_path
from cms.models import OldPage, StandardPage
from localoffer.models import GuideIndexPage
from signpost.reserved_urls import is_reserved

MAX_SLUG_LENGTH = 80
MAX_SLUG_NUMBER = 5000
# Nothing is served at these paths, but a child page could clash with what is below them.
_SYSTEM_PATHS = ("/account", "/api", "/documents", "/media", "/pages-in", "/static")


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
