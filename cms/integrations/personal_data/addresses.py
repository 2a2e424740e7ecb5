"""Choose a new address for a page or listing that is named after someone, so that our own links can follow it."""

from collections.abc import Iterable
from typing import Any, NamedTuple
from urllib.parse import urlsplit

from django.conf import settings
from django.urls import reverse
from wagtail.coreutils import find_available_slug
from wagtail.models import Page, Revision

from cms.integrations.personal_data.places import Places, get_place
from governance.models.hiding.matching import read_address
from governance.privacy.erasure.occurrences import Form, Occurrence
from localoffer.models import Service, ServiceSlug


class NewAddress(NamedTuple):
    place: str
    slug: str


class NewAddresses:
    def __init__(self, occurrences: Iterable[Occurrence], places: Places) -> None:
        self._by_path: dict[str, NewAddress] = {}
        self._by_listing_slug: dict[str, NewAddress] = {}
        for occurrence in occurrences:
            if page := _find_page(occurrence):
                self._add_page(page, occurrence)
            elif occurrence.cell.model is ServiceSlug:
                self._add_listing(occurrence, places)

    def find(self, occurrence: Occurrence) -> NewAddress | None:
        """Return the new address if this is a slug of one of our pages or listings, or a link to one."""
        if page := _find_page(occurrence):
            return self._by_path.get(f"{page.get_parent().url_path}{occurrence.path}")
        if occurrence.form is Form.SLUG and occurrence.path in self._by_listing_slug:
            return self._by_listing_slug[occurrence.path]
        url = urlsplit(occurrence.path.replace("[", ""))
        is_ours = url.netloc in ("", urlsplit(settings.SITE_URL).netloc)
        return self._by_path.get(url.path) if is_ours else None

    def _add_page(self, page: Page, occurrence: Occurrence) -> None:
        parent = page.get_parent()
        slug = page.slug
        if occurrence.matcher.is_in_address(read_address(slug)):
            slug = find_available_slug(parent, f"page-{page.pk}", ignore_page_id=page.pk)
        address = NewAddress(get_place(Page, page.pk), slug)
        self._by_path[f"{parent.url_path}{occurrence.path}"] = address
        if parts := parent.get_url_parts():
            self._by_path[f"{parts[2]}{occurrence.path}"] = address

    def _add_listing(self, occurrence: Occurrence, places: Places) -> None:
        row = occurrence.cell.row
        slug = Service.objects.filter(pk=row.service_id).values_list("slug", flat=True).first()
        if not slug or occurrence.matcher.is_in_address(slug):
            slug = f"listing-{row.service_id.hex[:12]}"
        address = NewAddress(places.locate_cell(occurrence.cell), slug)
        self._by_listing_slug[row.slug] = address
        self._by_path[reverse("localoffer:service", args=[row.slug]).rstrip("/")] = address


def _find_page(occurrence: Occurrence) -> Any:
    """Return the page if this is its slug, now or in a saved version."""
    row = occurrence.cell.row
    if type(row) is Page and occurrence.cell.field.name == "slug":
        return row
    if isinstance(row, Revision) and occurrence.key == "slug" and row.base_content_type.model_class() is Page:
        return Page.objects.filter(pk=row.object_id).first()
    return None
