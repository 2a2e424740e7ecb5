"""Find broken links. Those within the site are checked now, and others by the nightly `check_links`."""

from dataclasses import dataclass
from functools import cache

from wagtail.documents import get_document_model
from wagtail.models import Page

from cms.alerts.links import is_dead_link
from cms.links.sources import Link, Source, iter_sources
from cms.media.addresses import find_document
from cms.redirects.matching import find_listing_url
from governance.documents import approval_status, attachments
from governance.documents.pages import GovernedPage
from localoffer.models import WebLink
from signpost.blocks.link_targets import DOCUMENT_PATH, find_page_id, split_own_url
from signpost.caching.page_tree import get_page_tree


@dataclass(frozen=True, slots=True)
class Problem:
    code: str
    message: str


@dataclass(frozen=True, slots=True)
class BrokenLink:
    source: Source
    link: Link
    problem: Problem


def find_broken_links() -> list[BrokenLink]:
    checker = _Checker()
    broken = []
    for source in iter_sources():
        for link in source.links:
            problem = checker.check_link(link)
            if problem is None:
                continue
            if problem.code == "private_page" and checker.is_private(source):
                continue
            broken.append(BrokenLink(source, link, problem))
    return broken


class _Checker:
    def __init__(self) -> None:
        self.tree = get_page_tree()
        self.document_ids = set(get_document_model().objects.values_list("pk", flat=True))
        self.failures = dict(WebLink.objects.broken().values_list("address", "answered"))
        self.check_page = cache(self._check_page)
        self.check_url = cache(self._check_url)

    def is_private(self, source: Source) -> bool:
        return isinstance(source.record, Page) and source.record.get_view_restrictions().exists()

    def check_link(self, link: Link) -> Problem | None:
        if link.page_id:
            return self.check_page(link.page_id)
        if link.document_id and link.document_id not in self.document_ids:
            return Problem("deleted_document", "The document was deleted")
        return self.check_url(link.url)

    def _check_page(self, pk: int) -> Problem | None:
        node = self.tree.by_pk.get(pk)
        if node is None:
            return Problem("deleted_page", "The page was deleted")
        if issubclass(node.specific_class, GovernedPage):
            return _check_governed_page(pk)
        if not node.live:
            return Problem("unpublished_page", f"“{node.title}” is not published")
        if self.tree.is_restricted(node):
            return Problem("private_page", f"“{node.title}” is private")
        return None

    def _check_url(self, url: str) -> Problem | None:
        parts = split_own_url(url)
        if parts is None:
            return Problem("external", self.failures[url]) if url in self.failures else None
        if match := DOCUMENT_PATH.fullmatch(parts.path):
            return _check_document_url(match["pk"], match["filename"])
        if page_id := find_page_id(parts.path):
            return self.check_page(page_id)
        if is_dead_link(url) and not find_listing_url(url):
            return Problem("not_found", "There is no page at this address")
        return None


def _check_governed_page(pk: int) -> Problem | None:
    """An edition can be public before its page is live. Its title is left out because it may be exempt."""
    edition = Page.objects.get(pk=pk).specific.edition
    if edition and approval_status.is_public(edition):
        return None
    return Problem("unpublished_page", "The strategy or plan is not public")


def _check_document_url(pk: str, filename: str) -> Problem | None:
    document = find_document(pk, filename)
    if document is None:
        return Problem("not_found", "There is no document at this address")
    if not attachments.is_shown(document):
        return Problem("private_document", "Only staff can open this document. Choose it in the page editor instead")
    return None
