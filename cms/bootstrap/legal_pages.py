"""Create the legally required pages and the urgent help page. An editor's wording is never overwritten."""

from django.utils import timezone

from cms.legal.actions import read_standard_fields
from cms.models import HomePage, StandardPage

SLUGS = ("accessibility", "privacy", "contact", "open-data", "help-now")


def create_legal_pages(home: HomePage) -> None:
    """Add any missing pages under `home`."""
    present = set(home.get_children().values_list("slug", flat=True))
    for slug in SLUGS:
        if slug not in present:
            home.add_child(instance=_build_page(slug))


def _build_page(slug: str) -> StandardPage:
    fields = read_standard_fields(slug)
    now = timezone.now()
    return StandardPage(
        slug=slug,
        search_description=fields["introduction"],
        first_published_at=now,
        last_published_at=now,
        **fields,
    )
