"""Give every old address somewhere to lead, and count where they lead."""

from collections import Counter

from django.urls import is_valid_path
from wagtail.contrib.redirects.models import Redirect
from wagtail.models import Page

from cms.launch.site_import import redirects
from cms.launch.site_import.old_urls import hash_key
from cms.launch.site_import.progress import Progress
from cms.launch.site_import.review.nearest import NearestPages
from cms.models import OldPage, SiteImport
from cms.redirects.matching import RedirectMap
from localoffer.models import GuidePage, LocalOfferPage, TopicPage
from signpost.caching.sites import get_home_page
from signpost.transactions import batch_transaction

_OWN_PAGE = "Its own new page"
_OTHER_PAGE = "Another page"
_NOWHERE = "Nowhere yet"
_PLACES = {GuidePage: "A guide", TopicPage: "A topic page", LocalOfferPage: "The Local Offer’s front page"}


def answer_remaining(site_import: SiteImport, progress: Progress) -> None:
    """Redirect each address with no published page to the nearest one, until its own is published."""
    nearest = NearestPages(only_live=True)
    old_pages = _get_without_live_page(site_import)
    progress.start(len(old_pages))
    for old_page in old_pages:
        with batch_transaction():
            redirects.redirect_for_now(old_page, nearest.find(old_page))
        progress.advance()


def answer_lost(old_page_ids: list[int]) -> None:
    """Redirect the addresses that led to a page that has been unpublished or deleted."""
    nearest = NearestPages(only_live=True)
    for old_page in OldPage.objects.filter(pk__in=old_page_ids).defer("compressed_html"):
        redirects.redirect_for_now(old_page, nearest.find(old_page))


def get_unanswered(site_import: SiteImport) -> list[OldPage]:
    """Return the pages that `answer_remaining` has never redirected, and would."""
    return [old_page for old_page in _get_without_live_page(site_import) if not old_page.redirects]


def _get_without_live_page(site_import: SiteImport) -> list[OldPage]:
    old_pages = []
    for old_page in _get_old_pages(site_import):
        if old_page.destination and old_page.destination.live and old_page.redirects:
            continue
        # An earlier import may have read a page that this one could not.
        if old_page.key or not OldPage.objects.filter(key=hash_key(old_page.url)).exists():
            old_pages.append(old_page)
    return old_pages


def _get_old_pages(site_import: SiteImport) -> list[OldPage]:
    old_pages = site_import.pages.defer("compressed_html", "local_blocks")
    return list(old_pages.select_related("page", "redirect_to", "suggestion", "topic"))


def count_answers(site_import: SiteImport) -> list[tuple[str, int]]:
    """Return each kind of place that a visitor to the old pages' addresses reaches now, the commonest first."""
    places = _Places()
    return Counter(map(places.describe, _get_old_pages(site_import))).most_common()


class _Places:
    def __init__(self) -> None:
        self._home_path = get_home_page().url_path
        self._live_pages = {page.url_path: page for page in Page.objects.live()}
        self._redirects = RedirectMap(Redirect.objects.select_related("redirect_page"))

    def describe(self, old_page: OldPage) -> str:
        path = redirects.get_old_path(old_page.url)
        folder = f"{path.rstrip('/')}/"
        if occupant := self._live_pages.get(f"{self._home_path}{folder[1:]}"):
            return _describe_page(occupant, old_page)
        route = is_valid_path(folder)
        if route and not (route.args or route.kwargs):
            return _OTHER_PAGE
        redirect = self._redirects.find(path)
        if redirect is None:
            return _NOWHERE
        if redirect.redirect_page is None:
            return _OTHER_PAGE
        return _describe_page(redirect.redirect_page, old_page)


def _describe_page(page: Page, old_page: OldPage) -> str:
    if not page.live:
        return _NOWHERE
    if page.pk == old_page.page_id:
        return _OWN_PAGE
    return _PLACES.get(page.specific_class, _OTHER_PAGE)
