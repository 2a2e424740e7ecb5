"""Move the pages that an earlier release allowed at URLs that are now reserved, where they are never served."""

from collections.abc import Callable

from django.db import transaction
from wagtail.coreutils import find_available_slug
from wagtail.log_actions import log
from wagtail.models import Page, Revision

from signpost.reserved_urls import PAGE_MOVED_ACTION, is_reserved


def move_reserved_pages(say: Callable[[str], None]) -> None:
    """Give each such page a free slug, and call `say` with a message about it."""
    for page in Page.objects.filter(depth=3):  # the children of a home page
        if is_reserved(page.slug) and not getattr(page.specific_class, "may_use_reserved_urls", False):
            say(_move_page(page.specific))


@transaction.atomic
def _move_page(page: Page) -> str:
    old_url = page.url
    page.slug = find_available_slug(page.get_parent(), f"{page.slug}-page")
    page.save(clean=False)  # also moves its descendants

    # A revision with a reserved slug could not be published, whether it is a draft, scheduled or restored.
    revisions = [revision for revision in page.revisions.all() if is_reserved(revision.content["slug"])]
    for revision in revisions:
        revision.content["slug"] = page.slug
    Revision.objects.bulk_update(revisions, ["content"])

    log(page, PAGE_MOVED_ACTION, data={"old_url": old_url})
    return (
        f"Moved the page “{page.title}” and any pages below it from {old_url} to {page.url}, because {old_url} is now "
        "reserved for governance records. Editors have a task to check it."
    )
