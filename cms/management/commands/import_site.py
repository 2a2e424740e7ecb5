"""Import the council's old website as standard pages."""

import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from django.core.exceptions import ValidationError
from django.core.management.base import CommandError, CommandParser

from cms.launch.site_import import reading, tasks
from cms.launch.site_import.drafts.placement import describe_pages_elsewhere
from cms.launch.site_import.extraction.selection import validate_selector
from cms.launch.site_import.files import get_files_by_host, get_unattached
from cms.launch.site_import.old_urls import format_url
from cms.launch.site_import.progress import CancelledError, Progress
from cms.launch.site_import.redirects import count_answers
from cms.launch.site_import.review.linked_pages import find_linked_pages
from cms.launch.site_import.review.repeated_text import describe_dropped
from cms.launch.site_import.selectors import describe_similar_pages
from cms.launch.site_import.sources.addresses import get_host
from cms.launch.site_import.sources.web import clean_url, parse_addresses
from cms.management.commands.import_word import find_parent
from cms.models import SiteImport
from signpost.cli.importing import ImportCommand
from signpost.cli.progress import show_steps
from signpost.inputs.bounded_readers import read_file
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import MAX_ADDRESS_LIST_BYTES, LimitError
from signpost.inputs.text import read_text
from signpost.pages.approval import is_approval_required


class Command(ImportCommand):
    help = "Import an old website's pages and files as drafts. A page that someone has edited is never overwritten."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument(
            "source",
            help="the URL of a section or a sitemap, a .txt file of URLs, or a folder or ZIP file of saved pages",
        )
        parser.add_argument("--parent", required=True, metavar="PATH", help="the parent page's path, such as /")
        parser.add_argument("--address", default="", metavar="URL", help="where the saved pages were on the old site")
        parser.add_argument("--file-host", action="append", default=[], metavar="HOST", help="copy files from here too")
        parser.add_argument("--publish", action="store_true", help="publish the unedited drafts and add redirects")
        parser.add_argument("--area", default="", metavar="CSS", help="a selector for the content of each page")
        parser.add_argument("--remove", default="", metavar="CSS", help="a selector for parts to leave out")

    def handle(self, *args: Any, source: str, parent: str, publish: bool, **options: Any) -> None:
        try:
            if publish and is_approval_required():
                message = "Page approval is on. Leave out --publish, then submit the drafts in the admin."
                raise ValidationError(message, code="approval_required")
            validate_selector(options["area"])
            validate_selector(options["remove"])
            locations = _locate(source)
            site_import = SiteImport.objects.create(
                parent=find_parent(parent),
                source=locations[0],
                listed_urls=locations[1:],
                folder_url=clean_url(options["address"]) if options["address"] else "",
                file_hosts=[get_host(clean_url(host)) for host in options["file_host"]],
                area=options["area"],
                remove=options["remove"],
            )
            with show_steps("Importing", options["verbosity"]) as show:
                _run(site_import, Progress(site_import, show), publish=publish)
        except CancelledError as error:
            raise CommandError("Someone discarded the import in the admin.", returncode=2) from error
        except (OSError, UnreadableInputError, ValidationError) as error:
            reason = " ".join(error.messages) if isinstance(error, ValidationError) else error
            raise CommandError(f"Could not import {source}. {reason}", returncode=2) from error
        for line in _iter_report(site_import):
            self.stdout.write(line)
        if site_import.pages.exclude(error="").exists() or site_import.files.exclude(error="").exists():
            sys.exit(1)


def _locate(source: str) -> list[str]:
    """Return an absolute path, or one or more URLs. A mistyped file name must not be fetched as if it were a host."""
    if source.lower().startswith(("http://", "https://")):
        return [clean_url(source)]
    path = Path(source)
    if path.suffix.lower() == ".txt" and path.is_file():
        try:
            return parse_addresses(read_text(read_file(path, MAX_ADDRESS_LIST_BYTES)))
        except LimitError as error:
            raise ValidationError(f"The file {error}.", code=error.code) from error
    if source and path.exists():
        return [str(path.resolve())]
    raise ValidationError("There is no such folder or file. For a website, start with https://.", code="not_found")


def _run(site_import: SiteImport, progress: Progress, *, publish: bool) -> None:
    try:
        reading.store_pages(site_import, progress)
    except BaseException:
        site_import.delete()
        raise
    steps = [SiteImport.Status.READING, SiteImport.Status.IMPORTING]
    if publish:
        steps.append(SiteImport.Status.PUBLISHING)
    for status in steps:
        site_import.status = status
        site_import.save(update_fields=["status", "updated_at"])
        tasks.run_step(site_import, progress, by=None)


def _iter_report(site_import: SiteImport) -> Iterator[str]:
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
