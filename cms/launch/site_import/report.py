"""Describe a finished import for the command line."""

from collections.abc import Iterator

from cms.launch.site_import.answers import count_answers
from cms.launch.site_import.drafts.moving import describe_pages_elsewhere
from cms.launch.site_import.files.selectors import get_files_by_host, get_unattached
from cms.launch.site_import.old_urls import format_url
from cms.launch.site_import.review.linked_pages import find_linked_pages
from cms.launch.site_import.review.repeated_text import describe_dropped
from cms.launch.site_import.selectors import describe_similar_pages
from cms.models import SiteImport


def iter_report(site_import: SiteImport) -> Iterator[str]:
    """Yield the notes and next steps, then the closing line."""
    for old_page in site_import.pages.defer("compressed_html"):
        for line in filter(None, (old_page.error, *old_page.notes, old_page.publish_note)):
            yield f"{format_url(old_page.url)}: {line}"

    linked_pages = find_linked_pages(site_import)
    for linked in linked_pages:
        yield f"{format_url(linked.url)}: Not imported, but “{linked.linked_from[0]}” links to it."
    if linked_pages:
        yield "To add linked pages, open this import in the admin and select Review linked pages."

    yield from describe_similar_pages(site_import)
    yield from describe_dropped(site_import)
    if elsewhere := describe_pages_elsewhere(site_import):
        yield f"{elsewhere} To move them, open this import in the admin and select Change parent."
    yield from _iter_file_steps(site_import)

    if site_import.pages.exclude(redirects={}).exists():
        places = ", ".join(f"{place}: {count}" for place, count in count_answers(site_import))
        yield f"Where the old addresses lead. {places}."

    summary = _summarise(site_import)
    if linked_pages:
        summary += f" Linked pages not imported: {len(linked_pages)}."
    yield summary


def _iter_file_steps(site_import: SiteImport) -> Iterator[str]:
    for host in get_files_by_host(site_import):
        yield f"To copy the files on {host}, run this again with --file-host {host}"
    for page in get_unattached(site_import):
        yield f"To attach the old documents to “{page.title}”, open this import in the admin."
    if site_import.files.exclude(error="").exists():
        yield "To accept or replace a file that was left out, open this import in the admin."


def _summarise(site_import: SiteImport) -> str:
    pages = site_import.pages.filter(error="")
    imported = pages.exclude(page=None)
    failed_pages = site_import.pages.exclude(error="").count()
    failed_files = site_import.files.exclude(error="").count()
    return (
        f"Pages: {imported.filter(is_new=True).count()} new, "
        f"{imported.filter(is_new=False).count()} already imported, "
        f"{pages.filter(page=None).count()} skipped or redirected, {failed_pages} failed. "
        f"Files and images: {site_import.files.filter(is_new=True).count()} new, {failed_files} left out. "
        f"Live pages: {imported.filter(page__live=True).count()}. "
        f"Drafts: {imported.filter(page__has_unpublished_changes=True).count()}."
    )
