"""Find the pages of the old site that an import's content links to, but that it has not read."""

from dataclasses import dataclass, field

from django.core.exceptions import ValidationError

from cms.launch.site_import.extraction.content import Content
from cms.launch.site_import.old_urls import clean_title, has_origin
from cms.launch.site_import.sources.addresses import UrlMap, get_host, get_key, resolve_url
from cms.launch.site_import.sources.file_links import looks_like_download
from cms.launch.site_import.sources.non_pages import may_be_page
from cms.models import OldPage, SiteImport
from signpost.inputs import limits


@dataclass(frozen=True)
class LinkedPage:
    url: str
    link_text: str
    linked_from: list[OldPage] = field(default_factory=list)


def collect_links(content: Content, page_url: str) -> list[tuple[str, str]]:
    """Return the URL and text of the first link to each page on the same site."""
    links: dict[str, tuple[str, str]] = {}
    for anchor in content.body.select("a[href]"):
        url = resolve_url(page_url, str(anchor["href"]))
        if get_host(url) != get_host(page_url) or not may_be_page(url):
            continue
        key = get_key(url)
        # A card often links its picture before its title.
        _, earlier_text = links.get(key, ("", ""))
        links[key] = (url, earlier_text or clean_title(anchor.get_text(" ")))
    return list(links.values())


def find_linked_pages(site_import: SiteImport) -> list[LinkedPage]:
    known_urls = [*_get_tried_urls(site_import), *_get_imported_urls(site_import)]
    known = UrlMap((url, True) for url in known_urls)
    # Creating the drafts shows whether a link is to a download or to a page.
    awaits_draft = site_import.status == SiteImport.Status.REVIEW
    found: dict[str, LinkedPage] = {}
    for old_page in site_import.pages.exclude(choice=OldPage.Choice.SKIP).defer("compressed_html"):
        for url, text in old_page.links:
            if known.get(url) or (awaits_draft and looks_like_download(url, [text])):
                continue
            linked_page = found.setdefault(get_key(url), LinkedPage(url, text))
            linked_page.linked_from.append(old_page)
    return list(found.values())


def get_unread_urls(site_import: SiteImport) -> list[str]:
    """Return the linked pages that the editor has ticked and that are still to be requested."""
    tried_keys = set(map(get_key, _get_tried_urls(site_import)))
    return [url for url in site_import.added_urls if get_key(url) not in tried_keys]


def validate_additions(site_import: SiteImport, urls: list[str]) -> None:
    """Raise ValidationError unless the import can read these linked pages."""
    if not site_import.is_from_web:
        raise ValidationError("Add these pages to the saved files, and import them again.", code="not_from_web")
    offered = {linked_page.url for linked_page in find_linked_pages(site_import)}
    if not offered.issuperset(urls):
        raise ValidationError("Choose pages from the list.", code="not_linked")
    room = max(limits.MAX_SITE_PAGES - site_import.pages.count(), 0)
    if len(urls) > room:
        message = (
            f"An import reads at most {limits.MAX_SITE_PAGES:,} pages, and this one has room for {room:,} more. "
            "Start another import for the rest."
        )
        raise ValidationError(message, code="too_many_pages")


def _get_tried_urls(site_import: SiteImport) -> list[str]:
    """Include the pages that failed, which have a list of their own."""
    urls = list(site_import.non_page_urls)
    for url, aliases in site_import.pages.values_list("url", "aliases"):
        urls += [url, *aliases]
    return urls


def _get_imported_urls(site_import: SiteImport) -> list[str]:
    """Return the URLs of this import's files, and of the pages that any import has given a destination."""
    urls = []
    for url, aliases in site_import.files.values_list("url", "aliases"):
        urls += [url, *aliases]
    for url, aliases in OldPage.objects.exclude(page=None, redirect_to=None).values_list("url", "aliases"):
        if has_origin(url):
            urls += [url, *aliases]
    return urls
