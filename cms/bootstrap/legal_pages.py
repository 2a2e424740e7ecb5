"""Starter text for the legally required pages and the urgent help page. Existing pages are never overwritten."""

import yaml
from django.utils import timezone
from markdown_it import MarkdownIt

from cms.models import HomePage, StandardPage
from signpost.resources import package_path

FOLDER = package_path("cms", "data/pages")
SLUGS = ("accessibility", "privacy", "contact", "open-data", "help-now")


def create_legal_pages(home: HomePage) -> None:
    """Add any missing pages under `home`."""
    present = set(home.get_children().values_list("slug", flat=True))
    for slug in SLUGS:
        if slug not in present:
            home.add_child(instance=_build_page(slug))


def _build_page(slug: str) -> StandardPage:
    """Build a page from `<slug>.md`: YAML front matter with the page's fields, then Markdown."""
    _, front_matter, markdown = (FOLDER / f"{slug}.md").read_text("utf-8").split("---\n", 2)
    fields = yaml.safe_load(front_matter)
    now = timezone.now()
    return StandardPage(
        slug=slug,
        search_description=fields["introduction"],
        body=MarkdownIt().render(markdown),
        first_published_at=now,
        last_published_at=now,
        **fields,
    )
